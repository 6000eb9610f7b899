"""Reads what earlier releases recorded about restores and drills."""

from __future__ import annotations

from collections.abc import Collection

from common.sdk import CustomResource, JsonDict
from common.sdk.control import RUN_ANNOTATION, is_tool_managed
from etcd_operator.restore.observation import RestoreSource
from etcd_operator.restore.recovery import FinishedRecovery, RecoveryState


def reported_drill(status: JsonDict) -> JsonDict | None:
    """Return the last drill in a status. Up to release 0.3.0, only its message said what it had not compared."""
    reported: JsonDict | None = status.get("drill")
    if not reported or not reported.get("succeeded"):
        return reported
    _, start, rest = str(reported.get("message", "")).partition("Only the revision was compared")
    return {**reported, "unchecked": start + rest} if start else reported


def find_earlier_run(
    resource: CustomResource, source: RestoreSource | None, progress: RecoveryState, existing: Collection[str]
) -> FinishedRecovery | None:
    """Return the finished restore that this resource would repeat. `existing` holds the namespace's restore IDs.

    Release 0.1.0 recorded the snapshot but not the resource's name, so only the source can be compared.
    """
    if source is None or not is_tool_managed(resource) or resource.metadata.annotations.get(RUN_ANNOTATION):
        return None
    unclaimed = (done for done in progress.finished if done.snapshot and not done.asked_by and done.id not in existing)
    return next((done for done in unclaimed if _could_have_selected(source, done)), None)


def _could_have_selected(source: RestoreSource, done: FinishedRecovery) -> bool:
    if source.target is not None:
        return False
    if source.key:
        return source.key == done.source
    within = source.before_revision is None or done.snapshot <= source.before_revision
    return within and done.source.rpartition("/")[0] == source.prefix
