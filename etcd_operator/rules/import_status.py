"""Reports the progress of a live import."""

from __future__ import annotations

from typing import Any

from common.control.plan import Plan
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.live_import import IMPORT_ANNOTATION, encode_import_state

_PHASE_BY_STAGE = {"Promoting": "CuttingOver", "Removing": "CuttingOver"}
_PHASE_BY_REASON = {
    "ImportSnapshot": "Snapshotting",
    "ImportSnapshotFailed": "Snapshotting",
    "ReadyForCutover": "ReadyForCutover",
    "ImportAborted": "Aborted",
}
_COMPLETED = (
    "The source's members were removed. Stop its pods now: they may otherwise form a new cluster behind the old Service"
)


def import_status(observed: Observation, plan: Plan) -> dict[str, Any]:
    """Return `status.import`, if the cluster began with one."""
    state = observed.import_state
    if state is None or state.stage == "Unknown":
        return {}
    status: dict[str, Any] = {"phase": _PHASE_BY_STAGE.get(state.stage, state.stage), "message": _COMPLETED}
    if state.active:
        status["message"] = plan.reasons[0].message if plan.reasons else ""
        status["phase"] = next(
            (_PHASE_BY_REASON[r.code] for r in plan.reasons if r.code in _PHASE_BY_REASON), status["phase"]
        )
        status["sourceMembers"] = sorted(member.label for member in observed.source_members)
    return {"import": {**status, **({"snapshotKey": state.snapshot_key} if state.snapshot_key else {})}}


def import_annotations(observed: Observation) -> dict[str, str | None]:
    """Return the copy of the progress that the resource carries."""
    state = observed.import_state
    if state is None or state.stage in ("Checking", "Unknown"):
        return {IMPORT_ANNOTATION: None} if IMPORT_ANNOTATION in observed.meta.annotations else {}
    return {IMPORT_ANNOTATION: encode_import_state(state)}


def ignored_import_fields(observed: Observation) -> str:
    """Report the parts of `spec.importFrom` that come too late."""
    state, requested = observed.import_state, observed.spec.import_from
    if requested is None:
        return ""
    if state is None:
        return "spec.importFrom (it applies only to a new cluster, and this one had data)"
    late = requested.abort and state.stage in ("Promoting", "Removing", "Completed")
    return "spec.importFrom.abort (the cutover had already begun)" if late else ""
