"""Reports what a finished restore or rebuild reached and what it lost."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Event, Plan
from etcd_operator.restore.arguments import DEFAULT_REVISION_BUMP
from etcd_operator.restore.observation import REFRESH_FIELD
from etcd_operator.restore.recovery import FinishedRecovery, RecoveryState, describe_data
from etcd_operator.restore.safety import undo_advice

STUCK_REFRESH_ADVICE = (
    "The pods keep retrying, which needs spec.restoreFrom.schedule and the consent of the source. If the snapshot is "
    "gone or the consent stays withdrawn, delete this resource and its PVCs, and create it again. It then starts from "
    "its own backups if it has any"
)


def with_loss_event(plan: Plan, done: FinishedRecovery) -> Plan:
    """Add a Warning event about the lost writes to the plan that finishes a restore or rebuild."""
    return replace(plan, events=(Event("Warning", "DataRolledBack", describe_recovery(done)),))


def describe_recovery(done: FinishedRecovery) -> str:
    """Describe the result of a restore or rebuild, including the lost revisions."""
    message = f"Rebuilt from {done.source}"
    if done.snapshot:
        message = f"Restored from {describe_data(done.source, done.snapshot, done.timeline, done.revision_time)}"
    if done.snapshot_time and not done.timeline:
        message += f" ({done.snapshot_time})"
    if done.after != done.snapshot:
        message += f"; the cluster continues from revision {done.after}"
    if done.asked_by == REFRESH_FIELD:  # the revisions of two clusters cannot be compared
        message += "; its own writes are discarded"
    elif done.timeline and done.before < done.snapshot:
        message += "; later writes are not restored"
    elif done.before:
        lost = max(0, done.before - (done.snapshot or done.after))
        # A difference this large includes the bump of an earlier restore, so it does not count writes.
        count = "all later" if lost > DEFAULT_REVISION_BUMP // 2 else lost or "no"
        revisions = "1 revision is" if lost == 1 else f"{count} revisions are"
        message += f"; it was at revision {done.before} before, so {revisions} lost"
    if done.warning:
        message += f". {done.warning}"
    return message + undo_advice(done.safety)


def recovery_status(state: RecoveryState) -> dict[str, object]:
    """Return the cluster's status field for the last restore or rebuild."""
    done = next(reversed(state.finished), None)
    if done is None:
        return {}
    status = {"time": done.time, "source": done.source, "revisionBefore": done.before, "revisionAfter": done.after}
    return {"recovery": status | {"message": describe_recovery(done)}}
