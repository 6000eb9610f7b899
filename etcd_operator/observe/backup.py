"""Converts the results of snapshot Jobs to status entries, and observes the search for earlier backups."""

from __future__ import annotations

from common.sdk import CustomResource, Key, SnapshotOutcome, World
from common.snapshot.job_pods import with_container_user
from common.snapshot.observe import SnapshotJobFormat, snapshot_outcome
from common.snapshot.result import decode_result
from common.snapshot.search import BackupSearch
from common.snapshot.search_observe import observe_search, schedule_locations
from common.workload import names
from etcd_operator.api import v1
from etcd_operator.api.v1 import SnapshotTaken
from etcd_operator.objects.backup import SNAPSHOT_APPLICATION
from etcd_operator.objects.names import CONTAINER, OPERATOR
from etcd_operator.observation.backup_result import SnapshotResult, SnapshotSummary


def _parse_report(message: str, schedule: str) -> SnapshotOutcome[SnapshotTaken] | None:
    def to_status(entry: SnapshotSummary) -> SnapshotTaken:
        return SnapshotTaken(
            key=entry.key, schedule=schedule, time=entry.time, revision=entry.revision, size=entry.size,
            version=entry.version, hash=entry.sha256, verified=True,
        )  # fmt: skip

    return snapshot_outcome(decode_result(message, SnapshotResult), to_status)


SNAPSHOT_FORMAT = SnapshotJobFormat(SNAPSHOT_APPLICATION, SnapshotTaken, _parse_report)


def observe_backup_search(key: Key, resource: CustomResource, spec: v1.EtcdClusterSpec, world: World) -> BackupSearch:
    """The status of the legacy kinds has no room for the result."""
    if key.kind != v1.KIND.key:
        return BackupSearch()
    labels = names.labels(OPERATOR, SNAPSHOT_APPLICATION, key.kind, key.name)
    pod = with_container_user(spec.pod_template, CONTAINER)
    return observe_search(key, resource, world, schedule_locations(key, spec.snapshots, labels, pod, spec.jobs))
