"""The ElasticsearchSnapshot controller: runs one snapshot Job and reports its result."""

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
from es_operator.api.snapshots import SnapshotSummary
from es_operator.backup.objects import repository_for, snapshot_task
from es_operator.backup.observation import SnapshotJobSpec
from es_operator.backup.observe import SNAPSHOT_JOBS
from es_operator.cluster.observe_cache import find_cluster
from es_operator.repositories.controller_access import ClusterAccess, add_repository_keys, observe_access

JOB_SUFFIX = "essnapshot"
SnapshotObservation = OnDemandSnapshot[SnapshotSummary, ClusterAccess]
act = add_repository_keys


async def observe(key: Key, resource: CustomResource, world: World) -> SnapshotObservation:
    """Observe the cluster and the snapshot Job."""
    observed: SnapshotObservation = observe_snapshot_request(key, resource, JOB_SUFFIX)
    found = find_cluster(world, key.namespace, observed.spec.cluster_name)
    if found is None:
        return observed
    cluster_key, cluster = found
    if cluster.spec is None:
        return replace(observed, cluster_invalid=True)
    destination = observed.spec.destination or default_destination(cluster.hub.snapshots)
    access = await observe_access(resource, cluster_key, cluster, destination, world)
    observed = replace(observed, source=access, destination=destination)
    return observe_snapshot_run(observed, cluster_key, world, SNAPSHOT_JOBS, access.gate)


def analyze(observed: SnapshotObservation) -> Plan:
    """Create the snapshot Job once and report its state. Raises Refused if manual action is required."""

    def job(access: ClusterAccess, destination: Destination) -> JobTemplate | Plan:
        client = access.repository_client(destination)
        if isinstance(client, Plan):
            return client
        repository = repository_for(access.target.key, access.target.uid, destination)
        name = observed.key.name
        indices = observed.spec.indices
        job_spec = SnapshotJobSpec(repository=repository, client=client, indices=indices, on_demand=name)
        return snapshot_task(access.target, job_spec)

    return analyze_on_demand_snapshot(observed, "Elasticsearch", job, _status_fields)


def _status_fields(_: SnapshotOutcome[SnapshotSummary], taken: SnapshotSummary) -> dict[str, object]:
    return {"repository": taken.repository, "indices": taken.indices, "version": taken.version}
