"""The EtcdSnapshot controller: runs one Job and reports its result."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import CustomResource, Destination, Key, Plan, SnapshotOutcome, World
from common.sdk.backups import (
    JobTemplate,
    OnDemandSnapshot,
    analyze_on_demand_snapshot,
    default_destination,
    observe_snapshot_request,
    observe_snapshot_run,
)
from common.sdk.workload import owner_reference
from etcd_operator.api.hub import spec_of
from etcd_operator.api.v1 import SnapshotTaken
from etcd_operator.api.v1_snapshot import KIND
from etcd_operator.backup.objects import (
    SnapshotSource,
    snapshot_options,
    snapshot_task,
)
from etcd_operator.backup.observe import SNAPSHOT_FORMAT
from etcd_operator.backup.observe_source import observe_source
from etcd_operator.cluster.observe_resources import effective_spec, find_cluster
from etcd_operator.operations.observe import cached_gate

JOB_SUFFIX = "etcdsnapshot"
EtcdSnapshotObservation = OnDemandSnapshot[SnapshotTaken, SnapshotSource]


async def observe(key: Key, resource: CustomResource, world: World) -> EtcdSnapshotObservation:
    """Observe the cluster and the snapshot Job, if they exist."""
    observed: EtcdSnapshotObservation = observe_snapshot_request(key, resource, JOB_SUFFIX)
    found = find_cluster(world, key.namespace, observed.spec.cluster_name)
    if found is None:
        return observed
    cluster_key, cluster = found
    spec = spec_of(cluster)
    if spec is None:
        return replace(observed, cluster_invalid=True)
    spec = effective_spec(cluster_key, cluster, spec, world)
    source = await observe_source(cluster_key, cluster, spec, world, owner_reference(KIND.resource, resource.metadata))
    destination = observed.spec.destination or default_destination(spec.snapshots)
    observed = replace(observed, source=source, destination=destination)
    return observe_snapshot_run(observed, cluster_key, world, SNAPSHOT_FORMAT, cached_gate(cluster_key, world))


def analyze(observed: EtcdSnapshotObservation) -> Plan:
    """Plan the Job, which runs once, and report its result. Raises Refused if manual action is required."""

    def job(source: SnapshotSource, destination: Destination) -> JobTemplate:
        return snapshot_task(source, snapshot_options(source.key, destination, resource_name=observed.key.name))

    return analyze_on_demand_snapshot(observed, "etcd", job, _status_fields)


def _status_fields(_: SnapshotOutcome[SnapshotTaken], taken: SnapshotTaken) -> dict[str, object]:
    return {"revision": taken.revision, "version": taken.version, "hash": taken.hash}
