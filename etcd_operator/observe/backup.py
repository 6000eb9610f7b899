"""What the Jobs of snapshots say of etcd, in the words of the status."""

from __future__ import annotations

from common.snapshot.observation import SnapshotOutcome
from common.snapshot.observe import SnapshotJobFormat
from etcd_operator.api.v1 import SnapshotTaken
from etcd_operator.objects.backup import SNAPSHOT_APPLICATION
from etcd_operator.observation.backup_result import SnapshotSummary, decode_snapshot_result


def _parse_report(message: str, schedule: str) -> SnapshotOutcome[SnapshotTaken] | None:
    result = decode_snapshot_result(message)
    if result is None:
        return None
    return SnapshotOutcome(
        reason=result.reason,
        message=result.message,
        bucket=result.bucket,
        taken=_to_status(result.taken, schedule) if result.taken is not None else None,
        warning=result.warning,
        newest=tuple(_to_status(entry, schedule) for entry in result.newest),
    )


def _to_status(entry: SnapshotSummary, schedule: str) -> SnapshotTaken:
    return SnapshotTaken(
        key=entry.key, schedule=schedule, time=entry.time, revision=entry.revision, size=entry.size,
        version=entry.version, hash=entry.sha256, verified=True,
    )  # fmt: skip


SNAPSHOT_FORMAT = SnapshotJobFormat(SNAPSHOT_APPLICATION, SnapshotTaken, _parse_report)
