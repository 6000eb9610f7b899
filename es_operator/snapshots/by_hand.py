"""ElasticsearchSnapshot: one Job, and what became of it."""

from __future__ import annotations

from typing import Any

import msgspec
from msgspec import Struct

from common.control.operator import Key, World
from common.control.plan import Apply, Call, Plan, Reason, Refused, Step
from common.control.snapshots.by_hand import OVER, reported, said, waits
from common.control.snapshots.look import missing, runs_of
from common.control.snapshots.seen import Said
from common.kube.client import Client
from common.kube.objects import Meta
from common.kube.resource import SECRET
from common.resources.kind import LONGEST_LABEL, CustomResource
from common.snapshot.spec import Destination
from common.workload.image import operators_image
from common.workload.jobs import job, job_of
from common.workload.owner import owner_reference
from es_operator.api.snapshots import SnapshotTaken
from es_operator.api.v1_snapshot import KIND, ElasticsearchSnapshotSpec
from es_operator.clusters import cluster_named
from es_operator.keystore import notes
from es_operator.keystore.calls import KeepKeys
from es_operator.keystore.effects import keep_keys
from es_operator.keystore.notes import KeystoreSeen
from es_operator.layout import layout_of
from es_operator.observe import is_secured, s3_keys_withheld
from es_operator.snapshots.jobs import Errand, Source, task
from es_operator.snapshots.look import WORDS
from es_operator.snapshots.of_cluster import default_destination, source_of
from es_operator.snapshots.place import repository_of
from es_operator.snapshots.seen import RunSeen

JOB = "essnapshot"


class Wish(Struct, frozen=True, kw_only=True):
    """An ElasticsearchSnapshot, its cluster and its Job."""

    key: Key
    meta: Meta
    spec: ElasticsearchSnapshotSpec
    status: dict[str, Any]
    """What was said of it before: once it is over, that stands for ever."""
    unreadable: bool = False
    """The cluster's own resource has to be mended first."""
    source: Source | None = None
    """How the cluster is reached; None where there is none."""
    destination: Destination | None = None
    keystore: KeystoreSeen | None = None
    keys_withheld: Reason | None = None
    run: RunSeen | None = None
    missing_secrets: tuple[str, ...] = ()


async def observe(key: Key, resource: CustomResource, world: World) -> Wish:
    """See the cluster, and the Job where there is one."""
    spec: ElasticsearchSnapshotSpec = resource.spec
    wish = Wish(key=key, meta=resource.metadata, spec=spec, status=resource.status)
    found = cluster_named(world, key.namespace, spec.cluster_name)
    if found is None:
        return wish
    cluster_key, cluster = found
    if cluster.spec is None:
        return msgspec.structs.replace(wish, unreadable=True)
    hub, layout = cluster.hub, layout_of(cluster_key, cluster, cluster.hub)
    owner = owner_reference(KIND.resource, resource.metadata)
    destination = spec.destination or default_destination(hub.snapshots)
    secret = destination.secret_name if destination is not None else None
    pending = resource.status.get("phase") not in OVER
    return Wish(
        key=key,
        meta=resource.metadata,
        spec=spec,
        status=resource.status,
        source=source_of(
            cluster_key,
            cluster.metadata,
            hub,
            layout,
            operators_image(),
            owner,
            secured=is_secured(cluster_key, cluster, world),
        ),
        destination=destination,
        keystore=keystore_in(world, key.namespace, layout.keystore),
        keys_withheld=await withheld_from(cluster_key, cluster, secret, world) if pending else None,
        run=next((r for r in runs_of(cluster_key, world, WORDS) if r.name == job_of(resource.metadata, JOB)), None),
        missing_secrets=missing(key, world, [secret] if secret else []),
    )


def keystore_in(world: World, namespace: str, name: str) -> KeystoreSeen | None:
    """What the keystore's Secret says of itself; None where it is not there.

    But for keys of Secrets that changed since: a cluster looks after those of its own schedules alone.
    """
    store = world.store(SECRET)
    found = store.get(namespace, name)
    if found is None:
        return None
    known = notes.read(found.metadata.annotations)
    now = {secret: seen.metadata.resource_version for secret in known.origins if (seen := store.get(namespace, secret))}
    origins = {secret: origin for secret, origin in known.origins.items() if now.get(secret) in (None, origin.version)}
    return msgspec.structs.replace(known, origins=origins)


async def withheld_from(key: Key, cluster: CustomResource, secret: str | None, world: World) -> Reason | None:
    """Why the keys of a Secret cannot be added to a cluster's keystore; None if they can, or are there already."""
    keystore = keystore_in(world, key.namespace, layout_of(key, cluster, cluster.hub).keystore)
    if keystore is None or keystore.client(secret) is not None:
        return None
    return await s3_keys_withheld(key, cluster, world)


def analyze(seen: Wish) -> Plan:
    """Make the Job once, and report it. Raises Refused where only a person can go on."""
    if seen.status.get("phase") in OVER:
        return Plan(status=seen.status, conditions=(said(seen.status),))
    if seen.run is not None:
        return reported(seen.run, _shown)
    if len(seen.key.name) > LONGEST_LABEL:
        raise Refused("NameTooLong", f"metadata.name is a label's value: {LONGEST_LABEL} characters at most")
    if seen.unreadable:
        return waits("ClusterInvalid", f"the cluster {seen.spec.cluster_name} cannot be read; see its own conditions")
    if seen.source is None:
        return waits("ClusterMissing", f"there is no Elasticsearch cluster {seen.spec.cluster_name} in this namespace")
    if seen.destination is None:
        return waits("NoDestination", f"say where to: in spec.destination, or in {seen.spec.cluster_name}'s schedules")
    if seen.missing_secrets:
        return waits("SecretMissing", f"the Secret {seen.missing_secrets[0]} is not there; create it")
    if (later := keys_first(seen.keystore, seen.destination, seen.keys_withheld)) is not None:
        return later
    client = seen.keystore.client(seen.destination.secret_name) if seen.keystore is not None else None
    wanted = Errand(
        repository=repository_of(seen.source.key, seen.source.uid, seen.destination),
        client=client or "",
        indices=seen.spec.indices,
        by_hand=seen.key.name,
    )
    made = job(job_of(seen.meta, JOB), task(seen.source, wanted))
    return waits("Starting", "its Job is made", Step(Apply(made), "a snapshot is taken"))


def keys_first(keystore: KeystoreSeen | None, destination: Destination, withheld: Reason | None = None) -> Plan | None:
    """Wait until the nodes' keystore has the destination's keys; None where it does."""
    secret = destination.secret_name
    if keystore is None:
        return waits("ClusterStarts", "the cluster has no keystore yet")
    if secret is None or keystore.client(secret) is not None:
        return None
    origin = keystore.origins.get(secret)
    if origin is not None:
        return waits("SecretIncomplete", origin.complaint)
    if withheld is not None:
        return waits(withheld.code, withheld.message)
    step = Step(KeepKeys((secret,), ()), "keys for the snapshot go into the nodes' keystore")
    return waits("KeysMissing", f"the keys of {secret} go into the nodes' keystore", step)


async def act(call: Call, key: Key, world: World, client: Client) -> None:
    """Bring the keys into the cluster's keystore."""
    resource = world.resource(key)
    found = cluster_named(world, key.namespace, resource.spec.cluster_name) if resource is not None else None
    if not isinstance(call, KeepKeys):
        raise TypeError(f"{key.kind} has no call {type(call).__name__}")
    if found is not None:
        await keep_keys(call, *found, world, client)


def _shown(_: Said[SnapshotTaken], taken: SnapshotTaken) -> dict[str, Any]:
    return {"repository": taken.repository, "indices": taken.indices, "version": taken.version}
