"""Observes the scheduled copy of a PrometheusSnapshot."""

from __future__ import annotations

from common.sdk import CopyPod, CustomResource, Key, World
from common.sdk.backups import with_copies
from common.sdk.workload import standard_labels
from prom_operator.api.v1 import KIND as PROMETHEUS
from prom_operator.api.v1_snapshot import PrometheusSnapshotSpec
from prom_operator.backup.observation import Snapshots
from prom_operator.backup.observe_sources import observe_sources
from prom_operator.server.names import OPERATOR, SNAPSHOT_APPLICATION


def with_copy(snapshots: Snapshots, key: Key, resource: CustomResource, world: World) -> Snapshots:
    """Add the copy. One Job copies all shards, and mounts no volume of the Prometheus."""
    spec: PrometheusSnapshotSpec = resource.spec
    name = spec.prometheus_name
    server_key = Key(PROMETHEUS.key, key.namespace, name)
    server = world.resource(server_key)
    source = None
    if spec.copy is not None and server is not None and server.spec is not None:
        source = next(observe_sources(server_key, server, 1, world, removal_waits=False), None)
    pod_labels = standard_labels(OPERATOR, SNAPSHOT_APPLICATION, key.kind, key.name)
    pod = CopyPod("prom_operator", pod_labels, source.replica.pod_template if source else {}, spec.jobs)
    return with_copies(snapshots, resource, world, spec.as_schedules(key.name), pod, cluster=name, path="spec")
