"""Work for a resource that must go on while it is paused, is rejected or cannot be observed."""

from __future__ import annotations

from common.control.combine import combine
from common.control.key import Key
from common.control.plan import Plan
from common.resources.kind import CustomResource


class Upkeep:
    """The controller calls this before each observation. `triad plan` does not, so it may write."""

    async def maintain(self, key: Key, resource: CustomResource) -> Plan | None:
        """Do or start the work, and return its conditions and the time of its next turn."""
        return None

    def forget(self, key: Key) -> None:
        """Stop the work for a resource that is deleted, or is no longer this operator's."""


def with_upkeep(plan: Plan, upkeep: Plan | None) -> Plan:
    """Add the result of `maintain` to a plan. One without conditions writes no status, and must stay so."""
    if upkeep is None:
        return plan
    return combine(plan, upkeep if plan.conditions else Plan(requeue_after=upkeep.requeue_after))
