"""ElasticsearchSnapshot: one Job, and what became of it."""

from __future__ import annotations

from typing import Any

import msgspec
from msgspec import Struct

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Apply, Call, Plan, Reason, Refused, Step
from common.kube.client import Client
from common.kube.objects import ObjectMeta
from common.resources.kind import MAX_LABEL_LENGTH, CustomResource
from common.snapshot.api import Destination
from common.snapshot.jobs import build_job, on_demand_job_name
from common.snapshot.observation import SnapshotOutcome
from common.snapshot.observe import find_missing_secrets, job_image, observe_runs
from common.snapshot.on_demand import FINAL_PHASES, pending_plan, snapshot_job_plan, snapshot_result_condition
from common.workload.manifests import owner_reference
from es_operator.act.keystore import write_keystore
from es_operator.api.snapshots import SnapshotSummary
from es_operator.api.v1_snapshot import KIND, ElasticsearchSnapshotSpec
from es_operator.objects.backup import default_destination, job_target, repository_for, snapshot_task
from es_operator.objects.names import layout_of
from es_operator.observation.backup import JobTarget, SnapshotJobSpec, SnapshotRun
from es_operator.observation.calls import KeepKeys
from es_operator.observation.state import KeystoreState
from es_operator.observe.cache import find_cluster
from es_operator.observe.cluster import is_tls_enabled, keystore_blocker, observe_keystore
from es_operator.observe.jobs import SNAPSHOT_JOBS
from es_operator.rules.keystore import await_s3_keys

JOB_SUFFIX = "essnapshot"


class SnapshotObservation(Struct, frozen=True, kw_only=True):
    """An ElasticsearchSnapshot, its cluster and its Job."""

    key: Key
    meta: ObjectMeta
    spec: ElasticsearchSnapshotSpec
    status: dict[str, Any]
    """What was said of it before: once it is over, that stands for ever."""
    unreadable: bool = False
    """The cluster's own resource has to be mended first."""
    source: JobTarget | None = None
    """How the cluster is reached; None where there is none."""
    destination: Destination | None = None
    keystore: KeystoreState | None = None
    keys_withheld: Reason | None = None
    run: SnapshotRun | None = None
    missing_secrets: tuple[str, ...] = ()


async def observe(key: Key, resource: CustomResource, world: World) -> SnapshotObservation:
    """See the cluster, and the Job where there is one."""
    spec: ElasticsearchSnapshotSpec = resource.spec
    observed = SnapshotObservation(key=key, meta=resource.metadata, spec=spec, status=resource.status)
    found = find_cluster(world, key.namespace, spec.cluster_name)
    if found is None:
        return observed
    cluster_key, cluster = found
    if cluster.spec is None:
        return msgspec.structs.replace(observed, unreadable=True)
    hub, layout = cluster.hub, layout_of(cluster_key, cluster, cluster.hub)
    owner = owner_reference(KIND.resource, resource.metadata)
    destination = spec.destination or default_destination(hub.snapshots)
    secret = destination.secret_name if destination is not None else None
    pending = resource.status.get("phase") not in FINAL_PHASES
    return SnapshotObservation(
        key=key,
        meta=resource.metadata,
        spec=spec,
        status=resource.status,
        source=job_target(
            cluster_key,
            cluster.metadata,
            hub,
            layout,
            job_image(),
            owner,
            secured=is_tls_enabled(cluster_key, cluster, world),
        ),
        destination=destination,
        keystore=observe_keystore(world, key.namespace, layout.keystore),
        keys_withheld=await keystore_blocker(cluster_key, cluster, secret, world) if pending else None,
        run=next(
            (
                r
                for r in observe_runs(cluster_key, world, SNAPSHOT_JOBS)
                if r.name == on_demand_job_name(resource.metadata, JOB_SUFFIX)
            ),
            None,
        ),
        missing_secrets=find_missing_secrets(key, world, [secret] if secret else []),
    )


def analyze(observed: SnapshotObservation) -> Plan:
    """Make the Job once, and report it. Raises Refused where only a person can go on."""
    if observed.status.get("phase") in FINAL_PHASES:
        return Plan(status=observed.status, conditions=(snapshot_result_condition(observed.status),))
    if observed.run is not None:
        return snapshot_job_plan(observed.run, _status_fields)
    if len(observed.key.name) > MAX_LABEL_LENGTH:
        raise Refused("NameTooLong", f"metadata.name is a label's value: {MAX_LABEL_LENGTH} characters at most")
    if observed.unreadable:
        return pending_plan(
            "ClusterInvalid", f"the cluster {observed.spec.cluster_name} cannot be read; see its own conditions"
        )
    if observed.source is None:
        return pending_plan(
            "ClusterMissing", f"there is no Elasticsearch cluster {observed.spec.cluster_name} in this namespace"
        )
    if observed.destination is None:
        return pending_plan(
            "NoDestination", f"say where to: in spec.destination, or in {observed.spec.cluster_name}'s schedules"
        )
    if observed.missing_secrets:
        return pending_plan("SecretMissing", f"the Secret {observed.missing_secrets[0]} is not there; create it")
    if (later := await_s3_keys(observed.keystore, observed.destination, observed.keys_withheld)) is not None:
        return later
    client = observed.keystore.client(observed.destination.secret_name) if observed.keystore is not None else None
    desired = SnapshotJobSpec(
        repository=repository_for(observed.source.key, observed.source.uid, observed.destination),
        client=client or "",
        indices=observed.spec.indices,
        on_demand=observed.key.name,
    )
    manifest = build_job(on_demand_job_name(observed.meta, JOB_SUFFIX), snapshot_task(observed.source, desired))
    return pending_plan("Starting", "its Job is made", Step(Apply(manifest), "a snapshot is taken"))


async def act(call: Call, key: Key, world: World, client: Client) -> None:
    """Bring the keys into the cluster's keystore."""
    resource = world.resource(key)
    found = find_cluster(world, key.namespace, resource.spec.cluster_name) if resource is not None else None
    if not isinstance(call, KeepKeys):
        raise TypeError(f"{key.kind} has no call {type(call).__name__}")
    if found is not None:
        await write_keystore(call, *found, world, client)


def _status_fields(_: SnapshotOutcome[SnapshotSummary], taken: SnapshotSummary) -> dict[str, Any]:
    return {"repository": taken.repository, "indices": taken.indices, "version": taken.version}
