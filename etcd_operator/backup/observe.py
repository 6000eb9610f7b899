"""Converts the results of snapshot Jobs to status entries, and observes the search for earlier backups."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import CopyPod, CustomResource, Key, SnapshotOutcome, World
from common.sdk.backups import SnapshotJobFormat, snapshot_outcome, with_container_user
from common.sdk.jobs import decode_result
from common.sdk.recovery import BackupSearch, Location, observe_search, schedule_locations
from common.sdk.workload import standard_labels
from etcd_operator.api import v1
from etcd_operator.api.v1 import SnapshotTaken
from etcd_operator.backup.objects import SNAPSHOT_APPLICATION
from etcd_operator.backup.result import SnapshotResult, SnapshotSummary
from etcd_operator.cluster.observation import Observation
from etcd_operator.restore.first_data import awaits_restore
from etcd_operator.standby.objects import source_prefix
from etcd_operator.workload.names import CONTAINER, OPERATOR


def _parse_report(message: str, schedule: str) -> SnapshotOutcome[SnapshotTaken] | None:
    def to_status(entry: SnapshotSummary) -> SnapshotTaken:
        return SnapshotTaken(
            key=entry.key,
            schedule=schedule,
            time=entry.time,
            revision=entry.revision,
            size=entry.size,
            version=entry.version,
            hash=entry.sha256,
            verified=True,
        )

    return snapshot_outcome(decode_result(message, SnapshotResult), to_status)


SNAPSHOT_FORMAT = SnapshotJobFormat(SNAPSHOT_APPLICATION, SnapshotTaken, _parse_report)


def copy_pod(key: Key, spec: v1.EtcdClusterSpec) -> CopyPod:
    """Return how the Jobs of scheduled copies and of the search run."""
    labels = standard_labels(OPERATOR, SNAPSHOT_APPLICATION, key.kind, key.name)
    return CopyPod("etcd_operator", labels, with_container_user(spec.pod_template, CONTAINER), spec.jobs)


def observe_backup_search(observed: Observation, resource: CustomResource, world: World) -> BackupSearch:
    """The status of the legacy kinds has no room for the result."""
    key = observed.key
    spec = observed.spec
    if key.kind != v1.KIND.key:
        return BackupSearch()
    pod = copy_pod(key, spec)
    locations = list(schedule_locations(key, spec.snapshots, pod))
    standby = spec.standby
    if standby is not None and (locations or awaits_restore(observed)):
        prefix = source_prefix(observed, standby)
        locations.append(
            Location("", standby.destination, prefix, pod.labels, pod.pod_template, pod.settings, "followed")
        )
    search = observe_search(key, resource, world, locations, pod=lambda: pod)
    has_own_data = search.inherits_data and not observed.recovery_state.empty_volumes and not observed.is_standby
    return replace(search, promote=standby is not None and standby.promote, inherits_data=has_own_data)
