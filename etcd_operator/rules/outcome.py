"""Helpers that build the plan a rule returns."""

from __future__ import annotations

from collections.abc import Iterable

import msgspec

from common.control.plan import Action, Apply, Plan, Reason, Step
from etcd_operator.objects.cluster import maintenance_config_map
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.state import MaintenanceState

REQUEUE_SOON_SECONDS = 1.0  # seconds; for what only etcd itself can tell, such as how far a learner is
REQUEUE_WAIT_SECONDS = 5.0  # seconds between looks at a cluster of which a member does not answer


def steps(code: str, message: str, *actions: Action) -> Plan:
    """Take these steps, one after the other, and look again at once."""
    return Plan(
        tuple(Step(a, message) for a in actions), reasons=(Reason(code, message),), requeue_after=REQUEUE_SOON_SECONDS
    )


def wait(code: str, message: str, seconds: float = REQUEUE_WAIT_SECONDS) -> Plan:
    """Nothing can be done now; no later rule may do anything either."""
    return Plan(reasons=(Reason(code, message),), requeue_after=seconds)


def join_names(pods: Iterable[str]) -> str:
    """Names in a sentence."""
    return ", ".join(sorted(pods))


def save_state_before(observed: Observation, state: MaintenanceState, plan: Plan) -> Plan:
    """Note it, then do it: for what must not be tried too often, whatever becomes of it."""
    return msgspec.structs.replace(plan, steps=(_save_state_step(observed, state), *plan.steps))


def save_state_after(observed: Observation, plan: Plan, state: MaintenanceState) -> Plan:
    """Do it, then note it: for what counts only when it was done."""
    return msgspec.structs.replace(plan, steps=(*plan.steps, _save_state_step(observed, state)))


def _save_state_step(observed: Observation, state: MaintenanceState) -> Step:
    return Step(Apply(maintenance_config_map(observed, state)), "noted for later looks", alone=True, quiet=True)
