"""Observes the search for the backups of an earlier cluster."""

from __future__ import annotations

from common.control.key import Key
from common.control.operator import World
from common.resources.kind import CustomResource
from common.snapshot.job_pods import with_container_user
from common.snapshot.search import BackupSearch
from common.snapshot.search_observe import observe_search, schedule_locations
from common.workload import names
from etcd_operator.api import v1
from etcd_operator.objects.backup import SNAPSHOT_APPLICATION
from etcd_operator.objects.names import CONTAINER, OPERATOR


def observe_backup_search(key: Key, resource: CustomResource, spec: v1.EtcdClusterSpec, world: World) -> BackupSearch:
    """The status of the legacy kinds has no room for the result."""
    if key.kind != v1.KIND.key:
        return BackupSearch()
    labels = names.labels(OPERATOR, SNAPSHOT_APPLICATION, key.kind, key.name)
    pod = with_container_user(spec.pod_template, CONTAINER)
    return observe_search(key, resource, world, schedule_locations(key, spec.snapshots, labels, pod, spec.jobs))
