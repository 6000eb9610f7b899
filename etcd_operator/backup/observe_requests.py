"""Finds the EtcdSnapshots and legacy EtcdBackups that read a cluster."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import CustomResource, Key, Operation, World
from common.sdk.backups import observe_runs, snapshot_operations
from common.sdk.control import may_run
from etcd_operator.api import coreos_v1beta2_backup, v1_snapshot
from etcd_operator.api.coreos_v1beta2_backup import BackupSpec
from etcd_operator.backup.observe import SNAPSHOT_FORMAT


def snapshot_requests(key: Key, world: World) -> tuple[CustomResource, ...]:
    """Return the cluster's EtcdSnapshots that have not started."""
    found = world.runs(v1_snapshot.KIND, key.namespace, key.name)
    return tuple(one for one in found if one.status.get("phase", "Pending") == "Pending" and may_run(one, world))


def legacy_backups(world: World, namespace: str, cluster: str) -> Iterator[tuple[Key, CustomResource]]:
    """Yield the EtcdBackups of a cluster."""
    kind = coreos_v1beta2_backup.KIND.key
    for backup in world.custom[kind].of(namespace):
        if backup.spec is not None and local_cluster_name(backup.spec, namespace) == cluster:
            yield Key(kind, namespace, backup.metadata.name), backup


def legacy_backup_operations(cluster: Key, world: World) -> Iterator[Operation]:
    """Yield the running Jobs of the cluster's EtcdBackups, and the one-time backups that have none yet."""
    for key, backup in legacy_backups(world, cluster.namespace, cluster.name):
        runs = observe_runs(key, world, SNAPSHOT_FORMAT)
        policy = backup.spec.backup_policy
        periodic = policy is not None and policy.interval
        pending = not (periodic or runs or is_backup_finished(backup.status)) and may_run(backup, world)
        yield from snapshot_operations(runs, [backup] if pending else [], world.now)


def local_cluster_name(spec: BackupSpec, namespace: str) -> str | None:
    """Return the cluster in this namespace that the backup names, or whose client Service it dials."""
    if not spec.etcd_endpoints:
        return spec.cluster_name
    service, _, domain = spec.etcd_endpoints[0].rpartition("//")[2].partition(":")[0].partition(".")
    return service.removesuffix("-client") if domain.partition(".")[0] in ("", namespace) else None


def is_backup_finished(status: dict[str, object]) -> bool:
    """Whether a one-time backup has ended. It never runs again, even after its Job is deleted."""
    return bool(status.get("succeeded") or status.get("Reason"))
