"""Reports the progress of a live import."""

from __future__ import annotations

from common.sdk import Plan, Reason
from etcd_operator.cluster.observation import Observation
from etcd_operator.live_import.differences import differences
from etcd_operator.live_import.observation import IMPORT_ANNOTATION, annotation_prefix, encode_import_state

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


def import_status(observed: Observation, plan: Plan) -> dict[str, object]:
    """Return `status.import`, if the cluster began with one."""
    state = observed.import_state
    if state is None or state.stage == "Unknown":
        return {}
    snapshot = {"snapshotKey": state.snapshot_key} if state.snapshot_key else {}
    if not state.active:
        return {"import": {"phase": "Completed", "message": _COMPLETED, **snapshot}}
    reason = plan.reasons[0] if plan.reasons else Reason("", "")
    phase = _PHASE_BY_REASON.get(reason.code) or _PHASE_BY_STAGE.get(state.stage, state.stage)
    message = reason.message
    if state.stage in ("Joining", "Aborting") and observed.own_members:
        ids = ", ".join(f"{member.id:x}" for member in observed.own_members)
        message += f". If you delete this resource now, run etcdctl member remove on the source for {ids}"
    sources = sorted(member.label for member in observed.source_members)
    progress = {"phase": phase, "message": message, "sourceMembers": sources, **snapshot}
    if found := differences(observed):
        progress["differences"] = [str(difference) for difference in found]
    return {"import": progress}


def import_annotations(observed: Observation) -> dict[str, str | None]:
    """Return the copy of the progress that the resource carries."""
    state = observed.import_state
    if state is None or state.stage in ("Checking", "Unknown"):
        return {IMPORT_ANNOTATION: None} if IMPORT_ANNOTATION in observed.meta.annotations else {}
    return {IMPORT_ANNOTATION: annotation_prefix(observed.meta) + encode_import_state(state)}


def ignored_import_fields(observed: Observation) -> str:
    """Report the parts of `spec.importFrom` that come too late."""
    state = observed.import_state
    requested = observed.spec.import_from
    if requested is None:
        return ""
    if state is None:
        return "spec.importFrom (it applies only to a new cluster, and this one had data)"
    late = requested.abort and state.stage in ("Promoting", "Removing", "Completed")
    return "spec.importFrom.abort (the cutover had already begun)" if late else ""
