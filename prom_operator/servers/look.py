"""What the caches know of a resource's servers."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import datetime
from typing import Any, TypeVar

import msgspec
from msgspec import Raw
from msgspec.structs import replace

from common.control import accepted_spec
from common.control.operator import Key, World
from common.control.plan import Condition
from common.kube.objects import Body, Claim, Pod, StatefulSet
from common.kube.resource import CLAIM, CONFIG_MAP, NAMESPACE, POD, SECRET, SERVICE, STATEFUL_SET
from common.resources.kind import CustomResource
from common.workload import told
from common.workload.claims import volume_claim
from common.workload.names import KIND
from common.workload.volumes import may_grow
from prom_operator import names
from prom_operator.configuration.references import NOT_READ, Reference, Value
from prom_operator.reads import Reads
from prom_operator.seen import referred
from prom_operator.servers.inherited import inherited, pod_version, version_label
from prom_operator.servers.seen import OwnedSeen, PodSeen, RunningVersion, ServersSeen, ServiceSeen, ShardSeen
from prom_operator.servers.storage import requested

Seen = TypeVar("Seen", bound=ServersSeen)


def seconds(timestamp: str) -> float:
    """Seconds since the epoch."""
    try:
        return datetime.fromisoformat(timestamp).timestamp()
    except ValueError:
        return 0.0  # an object from a file


def ends(namespace: str, world: World) -> bool:
    """The namespace is being deleted."""
    place = world.store(NAMESPACE).get("", namespace)
    return place is not None and place.metadata.deletion_timestamp is not None


def reported(resource: CustomResource) -> Iterator[Condition]:
    """The conditions of the status; Accepted and SpecRecorded are the core's."""
    for one in resource.status.get("conditions") or ():
        status = one.get("status")
        if status in ("True", "False", "Unknown") and one.get("type") not in (
            None,
            "Accepted",
            accepted_spec.CONDITION,
        ):
            yield Condition(one["type"], status, one.get("reason", ""), one.get("message", ""))


def carried_out(resource: CustomResource) -> bool:
    """Whether the status tells of the resource as it is now that all is made so. A paused one is only looked at."""
    generation = resource.metadata.generation
    return not resource.status.get("paused") and any(
        (c.get("type"), c.get("status"), c.get("observedGeneration")) == ("Reconciled", "True", generation)
        for c in resource.status.get("conditions") or ()
    )


def servers(
    key: Key, resource: CustomResource, world: World, reads: Reads, references: Iterable[Reference], service_name: str
) -> dict[str, Any]:
    """The fields of ServersSeen that are seen alike, whatever the servers are."""
    # Until an edit is accepted, a reconcile may need the references of both specs.
    two_specs = resource.submitted is not None or accepted_spec.fallback(resource) is not None
    known, unread = values(key, references, world, reads, keep_previous=two_specs)
    return {
        "key": key,
        "meta": resource.metadata,
        "now": world.now,
        "created": seconds(resource.metadata.creation_timestamp),
        "namespace_ends": ends(key.namespace, world),
        "registry": world.registry,
        "values": known,
        "unread": unread,
        "shards": tuple(shards(key, world)),
        "pods": tuple(pods(key, world)),
        "pod_versions": frozenset(
            RunningVersion(pod_version(pod.metadata.labels), KIND not in pod.metadata.labels)
            for pod in world.owned(key, POD)
        ),
        "owned": tuple(owned(key, world)),
        "service": service(key, world, service_name),
        "terminating_claims": tuple(c.metadata.name for c in world.owned(key, CLAIM) if c.metadata.deletion_timestamp),
        "edit_rejected": resource.submitted is not None,
        "carried_out": carried_out(resource),
        "reported": tuple(reported(resource)),
    }


def values(
    key: Key, references: Iterable[Reference], world: World, reads: Reads, *, keep_previous: bool = False
) -> tuple[dict[Reference, Value], tuple[Reference, ...]]:
    """What is known of the keys that a resource refers to, and which of them have to be read first."""
    wanted = frozenset(references)
    reads.refers(key, wanted, keep_previous=keep_previous)
    if len(reads) > sum(map(len, world.custom.values())):
        reads.only(Key(k, c.metadata.namespace, c.metadata.name) for k, s in world.custom.items() for c in s.all())
    if world.offline:
        return dict.fromkeys(wanted, NOT_READ), ()
    known: dict[Reference, Value] = {}
    unread: list[Reference] = []
    for reference in sorted(wanted):
        seen = referred(reference.source, reference.namespace, reference.name, world)
        if seen is None:
            known[reference] = None
            continue
        held = reads.value(reference, seen)
        if held is None:
            unread.append(reference)
        else:
            known[reference] = held.value
    return known, tuple(unread)


def shards(key: Key, world: World) -> Iterator[ShardSeen]:
    """Its StatefulSets."""
    own: list[StatefulSet] = world.owned(key, STATEFUL_SET)
    for one in own:
        number = one.metadata.labels.get(names.SHARD, "0")
        if not number.isdecimal():
            continue
        spec = msgspec.json.decode(one.spec) if isinstance(one.spec, Raw) else {}
        status, notes = one.status, one.metadata.annotations
        template = spec.get("template") or {}
        left = inherited(notes, template)
        partition = notes.get(names.PAUSED_ROLLOUT, "")
        yield ShardSeen(
            number=int(number),
            name=one.metadata.name,
            uid=one.metadata.uid,
            resource_version=one.metadata.resource_version,
            deleting=one.metadata.deletion_timestamp is not None,
            wanted=spec.get("replicas", 1),
            replicas=status.replicas,
            updated=status.updated_replicas,
            available=status.available_replicas,
            settled=status.observed_generation >= one.metadata.generation,
            claim_templates=tuple(spec.get("volumeClaimTemplates") or ()),
            service_name=spec.get("serviceName", ""),
            management=spec.get("podManagementPolicy", ""),
            version=notes.get(names.VERSION, "") if left is None else version_label(template),
            template=notes.get(names.TEMPLATE, "") if left is None else "",
            claim=notes.get(names.CLAIM, "") if left is None else "",
            inherited=left,
            update_strategy=spec.get("updateStrategy") or {},
            partition_before_pause=int(partition) if partition.isdecimal() else None,
            deletes_claims=(spec.get("persistentVolumeClaimRetentionPolicy") or {}).get("whenDeleted") == "Delete",
        )


def pods(key: Key, world: World) -> Iterator[PodSeen]:
    """Its pods that run."""
    own: list[Pod] = world.owned(key, POD)
    for pod in own:
        meta = pod.metadata
        if pod.status.phase == "Running" and meta.deletion_timestamp is None:
            last_told = told.parse(meta.annotations.get(names.CONFIGURATION, ""))
            yield PodSeen(name=meta.name, uid=meta.uid, ready=pod.ready, told=last_told)


async def with_claims(seen: Seen, world: World) -> Seen:
    """The same with the claims of the replicas that are wanted, and whether they can grow."""
    template = seen.claim
    if template is None:
        return seen
    names_ = (f"{template['metadata']['name']}-{s}-{i}" for s in seen.stateful_sets for i in range(seen.spec.replicas))
    found: Iterable[Claim | None] = [world.store(CLAIM).get(seen.key.namespace, name) for name in names_]
    claims = tuple(volume_claim(one) for one in found if one is not None and one.metadata.deletion_timestamp is None)
    wanted = requested(template)
    small = next((c for c in claims if wanted is not None and c.requested < wanted), None)
    expandable = None if small is None else await may_grow(small.storage_class, world.lookup)
    return replace(seen, claims=claims, expandable=expandable)


def owned(key: Key, world: World) -> Iterator[OwnedSeen]:
    """Its files."""
    for resource in (CONFIG_MAP, SECRET):
        for one in world.owned(key, resource):
            yield OwnedSeen(resource.api_version, resource.kind, one.metadata.name, one.metadata.uid, _keys(one))


def _keys(one: Body) -> frozenset[str]:
    if names.MADE_BY not in one.metadata.labels or not isinstance(one.data, Raw):
        return frozenset()
    return frozenset(msgspec.json.decode(one.data, type=dict[str, Raw]))


def service(key: Key, world: World, name: str) -> ServiceSeen:
    """The Service that all resources of its kind and namespace share."""
    sharing = [
        (one.metadata.name, one.metadata.uid)
        for one in world.custom[key.kind].all()
        if one.metadata.namespace == key.namespace and one.metadata.deletion_timestamp is None
    ]
    live = world.store(SERVICE).get(key.namespace, name)
    owners = live.metadata.owner_references if live is not None else ()
    return ServiceSeen(tuple(sorted(sharing)), tuple((o.name, o.uid) for o in owners))
