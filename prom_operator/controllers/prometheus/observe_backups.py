"""Observe the search for the backups of an earlier Prometheus, and the restore that follows it."""

from __future__ import annotations

from collections.abc import Iterator

from common.control.key import Key
from common.control.operator import World
from common.kube.objects import ObjectMeta
from common.kube.resource import PVC
from common.resources.kind import CustomResource
from common.snapshot.arguments import key_prefix
from common.snapshot.restore import CREATED_BY_RESTORE, initial_restore_name
from common.snapshot.search import BackupSearch, Location
from common.snapshot.search_observe import observe_search
from common.workload import names as common_names
from prom_operator.api import v1, v1_restore, v1_snapshot
from prom_operator.controllers.prometheus.observation import InitialRestore
from prom_operator.controllers.snapshot.objects import APPLICATION
from prom_operator.controllers.snapshot.replica import Replica, volume_blocker
from prom_operator.server import names


def observe_backup_search(key: Key, resource: CustomResource, world: World) -> BackupSearch:
    """The schedules of a Prometheus are the PrometheusSnapshots that name it."""
    if key.kind != v1.KIND.key:
        return BackupSearch()
    return observe_search(key, resource, world, _locations(key, resource.spec, world))


def _locations(key: Key, spec: v1.PrometheusSpec, world: World) -> Iterator[Location]:
    for snapshot in world.custom[v1_snapshot.KIND.key].of(key.namespace):
        name, schedule = snapshot.metadata.name, snapshot.spec
        if schedule is None or schedule.schedule is None or schedule.prometheus_name != key.name:
            continue
        if volume_blocker(key.name, spec) is None:
            labels = common_names.labels(names.OPERATOR, APPLICATION, v1_snapshot.KIND.key, name[:63])
            prefix = key_prefix(schedule.destination, key.namespace, key.name)
            pod = Replica(key.name, spec, assigned_uids=world.assigns_uids).pod_template
            yield Location(name, schedule.destination, prefix, labels, pod, schedule.jobs)


def observe_initial_restore(key: Key, meta: ObjectMeta, world: World) -> InitialRestore:
    """The PVCs of an earlier attempt to restore this Prometheus do not count as existing data."""
    restore = world.custom[v1_restore.KIND.key].get(key.namespace, initial_restore_name(meta))
    pvcs = (pvc.metadata for pvc in world.owned(key, PVC) if pvc.metadata.deletion_timestamp is None)
    return InitialRestore(
        phase="" if restore is None else restore.status.get("phase", "Pending"),
        message="" if restore is None else restore.status.get("message", ""),
        other_pvcs=any(
            CREATED_BY_RESTORE not in pvc.annotations or pvc.creation_timestamp < meta.creation_timestamp
            for pvc in pvcs
        ),
    )
