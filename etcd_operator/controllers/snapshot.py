"""EtcdSnapshot: one Job, and what became of it."""

from __future__ import annotations

from typing import Any

import msgspec
from msgspec import Struct

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Apply, Plan, Refused, Step
from common.kube.objects import ObjectMeta
from common.kube.resource import STATEFUL_SET
from common.resources.kind import MAX_LABEL_LENGTH, CustomResource
from common.snapshot.api import Destination
from common.snapshot.arguments import default_destination
from common.snapshot.jobs import build_job, on_demand_job_name
from common.snapshot.observation import SnapshotOutcome
from common.snapshot.observe import find_missing_secrets, job_image, observe_runs
from common.snapshot.on_demand import FINAL_PHASES, pending_plan, snapshot_job_plan, snapshot_result_condition
from common.workload.manifests import owner_reference
from etcd_operator.api.hub import spec_of
from etcd_operator.api.v1 import EtcdClusterSpec, SnapshotTaken
from etcd_operator.api.v1_snapshot import KIND, EtcdSnapshotSpec
from etcd_operator.objects.backup import ClusterInfo, SnapshotSource, cluster_source, snapshot_options, snapshot_task
from etcd_operator.observation.backup import ObservedSnapshotJob
from etcd_operator.observation.tls import TLS_ANNOTATION, TlsObservation, decode_tls_config, desired_tls_config
from etcd_operator.observe.backup import SNAPSHOT_FORMAT
from etcd_operator.observe.resources import find_cluster
from etcd_operator.observe.tls import TlsAccess, observe_tls

JOB_PREFIX = "etcdsnapshot"


class EtcdSnapshotObservation(Struct, frozen=True, kw_only=True):
    """An EtcdSnapshot, its cluster and its Job."""

    key: Key
    meta: ObjectMeta
    spec: EtcdSnapshotSpec
    status: dict[str, Any]
    """What was said of it before: once it is over, that stands for ever."""
    cluster_invalid: bool = False
    """The cluster's own resource has to be mended first."""
    source: SnapshotSource | None = None
    """How the cluster is reached; None where there is none."""
    destination: Destination | None = None
    run: ObservedSnapshotJob | None = None
    missing_secrets: tuple[str, ...] = ()


async def observe(key: Key, resource: CustomResource, world: World) -> EtcdSnapshotObservation:
    """See the cluster, and the Job where there is one."""
    observed = EtcdSnapshotObservation(key=key, meta=resource.metadata, spec=resource.spec, status=resource.status)
    found = find_cluster(world, key.namespace, observed.spec.cluster_name)
    if found is None:
        return observed
    cluster_key, cluster = found
    spec = spec_of(cluster)
    if spec is None:
        return msgspec.structs.replace(observed, cluster_invalid=True)
    owner = owner_reference(KIND.resource, resource.metadata)
    destination = observed.spec.destination or default_destination(spec.snapshots)
    secret = destination.secret_name if destination is not None else None
    tls = await _observe_cluster_tls(cluster_key, cluster, spec, world)
    return EtcdSnapshotObservation(
        key=key,
        meta=resource.metadata,
        spec=resource.spec,
        status=resource.status,
        source=cluster_source(
            ClusterInfo(cluster_key, cluster.kind.resource, cluster.metadata, spec, tls.certificates, tls.credentials),
            job_image(),
            owner,
        ),
        destination=destination,
        run=next(
            (
                r
                for r in observe_runs(cluster_key, world, SNAPSHOT_FORMAT)
                if r.name == on_demand_job_name(resource.metadata, JOB_PREFIX)
            ),
            None,
        ),
        missing_secrets=find_missing_secrets(key, world, [secret] if secret else []),
    )


async def _observe_cluster_tls(key: Key, cluster: CustomResource, spec: EtcdClusterSpec, world: World) -> TlsAccess:
    """How the members speak: as they were made, else as is asked for. Only what others certified has to be read."""
    manifest = world.store(STATEFUL_SET).get(key.namespace, key.name)
    observed = desired_tls_config(key.name, spec.tls)
    effective = (
        observed if manifest is None else decode_tls_config(manifest.metadata.annotations.get(TLS_ANNOTATION, ""))
    )
    if effective.mode != "Secrets":
        return TlsAccess(TlsObservation(config=effective))
    return await observe_tls(key, cluster, spec, effective, "", world)


def analyze(observed: EtcdSnapshotObservation) -> Plan:
    """Make the Job once, and report it. Raises Refused where only a person can go on."""
    if observed.status.get("phase") in FINAL_PHASES:
        return Plan(status=observed.status, conditions=(snapshot_result_condition(observed.status),))
    if observed.run is not None:
        return snapshot_job_plan(observed.run, _status_fields)
    if len(observed.key.name) > MAX_LABEL_LENGTH:
        raise Refused("NameTooLong", f"metadata.name is a label's value: {MAX_LABEL_LENGTH} characters at most")
    if observed.cluster_invalid:
        return pending_plan(
            "ClusterInvalid", f"the cluster {observed.spec.cluster_name} cannot be read; see its own conditions"
        )
    if observed.source is None:
        return pending_plan(
            "ClusterMissing", f"there is no etcd cluster {observed.spec.cluster_name} in this namespace"
        )
    if observed.destination is None:
        return pending_plan(
            "NoDestination", f"say where to: in spec.destination, or in {observed.spec.cluster_name}'s schedules"
        )
    if observed.missing_secrets:
        return pending_plan("SecretMissing", f"the Secret {observed.missing_secrets[0]} is not there; create it")
    options = snapshot_options(observed.source.key, observed.destination, resource_name=observed.key.name)
    manifest = build_job(on_demand_job_name(observed.meta, JOB_PREFIX), snapshot_task(observed.source, options))
    return pending_plan("Starting", "its Job is made", Step(Apply(manifest), "a snapshot is taken"))


def _status_fields(_: SnapshotOutcome[SnapshotTaken], taken: SnapshotTaken) -> dict[str, Any]:
    return {"revision": taken.revision, "version": taken.version, "hash": taken.hash}
