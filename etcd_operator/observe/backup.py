"""Converts the results of snapshot Jobs to status entries."""

from __future__ import annotations

from common.snapshot.observation import SnapshotOutcome
from common.snapshot.observe import SnapshotJobFormat, snapshot_outcome
from common.snapshot.result import decode_result
from etcd_operator.api.v1 import SnapshotTaken
from etcd_operator.objects.backup import SNAPSHOT_APPLICATION
from etcd_operator.observation.backup_result import SnapshotResult, SnapshotSummary


def _parse_report(message: str, schedule: str) -> SnapshotOutcome[SnapshotTaken] | None:
    return snapshot_outcome(decode_result(message, SnapshotResult), lambda entry: _to_status(entry, schedule))


def _to_status(entry: SnapshotSummary, schedule: str) -> SnapshotTaken:
    return SnapshotTaken(
        key=entry.key, schedule=schedule, time=entry.time, revision=entry.revision, size=entry.size,
        version=entry.version, hash=entry.sha256, verified=True,
    )  # fmt: skip


SNAPSHOT_FORMAT = SnapshotJobFormat(SNAPSHOT_APPLICATION, SnapshotTaken, _parse_report)
