"""Tells the workloads that triad has created from those that only have its labels."""

from __future__ import annotations

from common.control.key import Key
from common.control.operator import World
from common.kube.objects import ObjectMeta
from common.kube.ownership import may_delete
from common.kube.resource import CRON_JOB

_MANUAL_JOB = "cronjob.kubernetes.io/instantiate"


def is_managed(key: Key, meta: ObjectMeta, world: World) -> bool:
    """Users copy labels to their own workloads, and create Jobs from the operator's CronJobs."""
    if meta.deletion_timestamp is not None or _MANUAL_JOB in meta.annotations:
        return False
    if meta.controller is None or meta.controller.kind != CRON_JOB.kind or CRON_JOB not in world.stores:
        return may_delete(meta)
    schedules = (found.metadata for found in world.owned(key, CRON_JOB))
    return any(schedule.uid == meta.controller.uid and may_delete(schedule) for schedule in schedules)
