"""The hook through which part of a valid edit is kept from an operator's rules.

See `common.features.rehearsal.upgrade`.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from common.control.key import Key
from common.control.plan import Plan
from common.resources.kind import CustomResource


class SpecHold:
    """Decides which part of a submitted spec is in effect. This default holds nothing back."""

    def in_effect(self, key: Key, resource: CustomResource) -> CustomResource:
        """Return a resource without the part of its edit that waits, or the same object if nothing does."""
        return resource

    async def plan(
        self, key: Key, resource: CustomResource, analyze: Callable[[CustomResource], Awaitable[Plan]]
    ) -> Plan:
        """Return the plan for the spec in effect."""
        return await analyze(resource)

    def with_operations(self, key: Key, plan: Plan) -> Plan:
        """Add the operations that the rules do not know."""
        return plan
