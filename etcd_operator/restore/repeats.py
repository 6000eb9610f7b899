"""Recognizing a restore that release 0.1.0 ran and that a backup or GitOps tool has created again. Pure."""

from __future__ import annotations

from collections.abc import Collection

from common.control.one_shot import RUN, is_tool_managed
from common.resources.kind import CustomResource
from etcd_operator.restore.progress import Finished, Progress
from etcd_operator.restore.seen import Source


def earlier_run(
    resource: CustomResource, source: Source | None, progress: Progress, existing: Collection[str]
) -> Finished | None:
    """The finished restore that this resource would repeat. `existing` are the IDs of the namespace's restores.

    Release 0.1.0 recorded the snapshot but not the resource's name, so the source is all that can be compared.
    """
    if source is None or not is_tool_managed(resource) or resource.metadata.annotations.get(RUN):
        return None
    unclaimed = (done for done in progress.finished if done.snapshot and not done.asked_by and done.id not in existing)
    return next((done for done in unclaimed if _could_have_chosen(source, done)), None)


def _could_have_chosen(source: Source, done: Finished) -> bool:
    if source.key:
        return source.key == done.source
    within = source.before_revision is None or done.snapshot <= source.before_revision
    return within and done.source.rpartition("/")[0] == source.prefix
