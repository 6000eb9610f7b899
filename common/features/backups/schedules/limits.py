"""Converts the retention of schedules to the limits that the core enforces on their workloads. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping

from common.control.spec.retained import COUNT_FLAG, MAX_AGE_FLAG, BackupLimits
from common.features.backups.api import Retention, SnapshotSchedule
from common.features.backups.schedules.copy_names import COPY_LABEL
from common.features.backups.schedules.observation import SCHEDULE_LABEL


def backup_limits(retention: Retention) -> BackupLimits:
    """Return the values of the flags that carry out a retention policy."""
    return {COUNT_FLAG: retention.count, MAX_AGE_FLAG: retention.oldest}


def schedule_limits(schedules: Iterable[SnapshotSchedule]) -> Callable[[Mapping[str, str]], BackupLimits | None]:
    """Return the `Retained.backups` of a cluster with these schedules."""
    schedules = list(schedules)
    limits = {schedule.name: backup_limits(schedule.retention) for schedule in schedules}
    copies = {schedule.name: backup_limits(schedule.copy.retention) for schedule in schedules if schedule.copy}
    return lambda labels: copies.get(labels.get(COPY_LABEL, "")) or limits.get(labels.get(SCHEDULE_LABEL, ""))
