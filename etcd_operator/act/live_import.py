"""The preconditions that a live import adds to the membership calls."""

from __future__ import annotations

from common.control.plan import Call
from etcd_operator.observation import calls
from etcd_operator.observation.cluster import Observation
from etcd_operator.rules.live_import.checks import promotion_blocker, removal_blocker


def import_blocker(call: Call, observed: Observation) -> str:
    """Return why the live state of the import forbids the call, or "" if it does not."""
    state = observed.import_state
    if state is None or not state.active:
        return ""
    if isinstance(call, calls.AddLearner) and state.stage not in ("Joining", "Promoting", "Removing"):
        return f"the import is {state.stage.lower()}"
    if isinstance(call, calls.PromoteMember | calls.RemoveMember):
        member = next((m for m in observed.members if m.id == call.id), None)
        if member is not None and isinstance(call, calls.PromoteMember):
            return promotion_blocker(observed, member)
        if member is not None and not member.pod:
            return removal_blocker(observed, member)
    return ""
