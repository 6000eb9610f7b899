"""Observes the scheduled copy and the former locations of a PrometheusSnapshot."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import CopyPod, CustomResource, Key, World
from common.sdk.backups import ServerHistory, with_copies, with_locations
from common.sdk.workload import standard_labels
from prom_operator.api.v1 import KIND as PROMETHEUS
from prom_operator.api.v1_snapshot import PrometheusSnapshotSpec, shard_name
from prom_operator.backup.observation import SnapshotObservation, Snapshots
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


def with_former_locations(observed: SnapshotObservation, resource: CustomResource, world: World) -> SnapshotObservation:
    """Add the locations. As for a copy, one Job serves all shards."""
    if observed.spec.schedule is None:
        return observed
    key = observed.key
    source = next(iter(observed.sources), None)
    labels = standard_labels(OPERATOR, SNAPSHOT_APPLICATION, key.kind, key.name)
    pod = CopyPod("prom_operator", labels, source.replica.pod_template if source else {}, observed.spec.jobs)
    shards = [shard_name(one.replica.shard) for one in observed.sources]
    cluster = source.meta if source else None
    server = world.resource(Key(PROMETHEUS.key, key.namespace, observed.spec.prometheus_name))
    history = None if server is None else ServerHistory(server, world.custom[key.kind].of(key.namespace), world.now)
    snapshots = with_locations(observed.snapshots, resource, world, pod, cluster=cluster, shards=shards, server=history)
    return replace(observed, snapshots=snapshots)
