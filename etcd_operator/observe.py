"""From caches and members to an Observation. Reads only."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from typing import Any

import msgspec
from msgspec import Struct, UnsetType

from common.control.claim_protection import template_annotations
from common.control.condition import epoch
from common.control.operator import Key, World
from common.control.predecessor import made_by_another
from common.control.snapshots.look import snapshots_of
from common.kube.client import Client
from common.kube.lookup import Lookup
from common.kube.objects import Body, Claim, Meta, Pod, StatefulSet
from common.kube.resource import CLAIM, CONFIG_MAP, CRD, POD, POD_MONITOR, SECRET, SERVICE, STATEFUL_SET
from common.resources.kind import CustomResource
from common.workload.claims import volume_claim
from common.workload.names import selector
from common.workload.owner import is_of_former
from etcd_operator import record as records
from etcd_operator.api import v1
from etcd_operator.api.hub import hub_of
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.auth.look import look as auth_seen
from etcd_operator.care import notes
from etcd_operator.care.complaints import complaint, is_overdue
from etcd_operator.care.nodes import stranded
from etcd_operator.care.signs import last_start_found_no_data, needed_by, sign_of
from etcd_operator.care.volumes import expandable
from etcd_operator.clusters import cluster_named
from etcd_operator.consult import Consultation, consult
from etcd_operator.evidence import volume_is_empty
from etcd_operator.membership import volume_of
from etcd_operator.objects import APPLICATION, CLAIM_NOTE, IMAGE_NOTE, VERSION_NOTE
from etcd_operator.objects import CLAIM as CLAIM_NAME
from etcd_operator.observation import MOST_MEMBERS, ClaimSeen, Member, Observation, PodSeen, SetSeen, Volume
from etcd_operator.references import secrets_for_snapshots, secrets_of
from etcd_operator.restore.containers import has_tidied, restore_image
from etcd_operator.restore.look import restores_of
from etcd_operator.restore.progress import Restoration
from etcd_operator.snapshots.look import WORDS
from etcd_operator.tls import terms
from etcd_operator.tls.look import look, with_stale
from etcd_operator.tls.pods import TRUST_NOTE
from etcd_operator.tls.terms import Terms
from etcd_operator.versions import AUTH_LOG_CHANGED, parse

POD_MONITORS = f"{POD_MONITOR.plural}.{POD_MONITOR.group}"
_NUMBER = re.compile(r"0|[1-9]\d{0,3}")


class Objects(Struct):
    """The objects of one cluster as the API server has them."""

    stateful_set: StatefulSet | None = None
    members: Body | None = None
    notes: Body | None = None
    pods: Sequence[Pod] = ()
    claims: Sequence[Claim] = ()


async def observe(key: Key, resource: CustomResource, world: World) -> Observation:
    """See the cluster through the caches, and ask its members how they are."""
    namespace, name = key.namespace, key.name
    claims = (world.store(CLAIM).get(namespace, f"{CLAIM_NAME}-{name}-{i}") for i in range(MOST_MEMBERS))
    there = Objects(
        world.store(STATEFUL_SET).get(namespace, name),
        world.store(CONFIG_MAP).get(namespace, f"{name}-members"),
        world.store(CONFIG_MAP).get(namespace, notes.name_of(name)),
        world.owned(key, POD),
        [c for c in claims if c is not None],
    )
    return await _seen(key, resource, world, there, world.lookup)


async def observe_live(key: Key, resource: CustomResource, world: World, client: Client) -> Observation:
    """The same, past the caches: what a disruptive step rests on is read anew right before it."""
    namespace, name = key.namespace, key.name
    owned = ",".join(f"{k}={v}" for k, v in selector(APPLICATION, key.kind, name).items())
    pods, _ = await client.list_(POD, namespace, Pod, label_selector=owned)
    claims, _ = await client.list_(CLAIM, namespace, Claim)
    names = {f"{CLAIM_NAME}-{name}-{i}" for i in range(MOST_MEMBERS)}
    there = Objects(
        await client.get_as(STATEFUL_SET, namespace, name, StatefulSet),
        await client.get_as(CONFIG_MAP, namespace, f"{name}-members", Body),
        await client.get_as(CONFIG_MAP, namespace, notes.name_of(name), Body),
        pods,
        [c for c in claims if c.metadata.name in names],
    )
    # What was looked up some seconds ago is a cache too.
    return await _seen(key, resource, world, there, None if world.lookup is None else Lookup(client))


async def _seen(key: Key, resource: CustomResource, world: World, there: Objects, lookup: Lookup | None) -> Observation:
    hub = hub_of(resource)
    former = _former(key.name, resource.metadata, there)
    there = Objects() if former else there
    made = _set_seen(there.stateful_set)
    record = records.read(_data(there.members)) if there.members is not None else None
    members = [p for p in there.pods if _ordinal(key.name, p.metadata.name) >= 0]
    pods = tuple(_pod_seen(p, there.stateful_set, world.now) for p in members)
    claims = tuple(_claim_seen(key.name, c) for c in there.claims)
    ours = {p.name for p in pods}
    running = {
        p.metadata.name: p.status.pod_ip
        for p in there.pods
        if p.metadata.name in ours and p.status.pod_ip and p.status.phase == "Running"
    }
    version, said = parse(hub.spec.version), Consultation()
    holding = _terms(key, hub.spec, made, record, claims)
    tls = await look(key, resource, hub.spec, holding, made.trust if made else "", world)
    if running and tls.can_ask and not world.offline:
        leaves_3_4 = version is not None and version.line >= AUTH_LOG_CHANGED
        said = await consult(
            running, record.cluster_id if record else 0, may_authenticate=leaves_3_4, credentials=tls.credentials
        )
        if record is not None and _is_former(record.recovery.restoring, said.cluster_id):
            said = Consultation()
    seen = Observation(
        key=key,
        resource=resource.kind.resource,
        meta=resource.metadata,
        spec=hub.spec,
        not_acted_on=hub.not_acted_on,
        former=former,
        rival=_rival(key, resource.metadata, world),
        now=world.now,
        unsettled_since=_unsettled_since(resource.status),
        was_short_of_members=_was_short_of_members(resource.status),
        stateful_set=made,
        record=record,
        pods=pods,
        claims=claims,
        cluster_id=said.cluster_id,
        foreign=said.foreign,
        denying=said.denying,
        alarms=said.alarms,
        outvoted=said.outvoted,
        alike=said.alike,
        protocol=said.protocol,
        notes=notes.read(_data(there.notes)) if there.notes is not None else notes.Notes(),
        missing_secrets=() if world.offline else _missing_secrets(key, hub.spec.pod_template, world),
        secrets=tuple(secret.metadata for secret in world.owned(key, SECRET)),
        snapshots=snapshots_of(key, resource, world, secrets_for_snapshots(hub.spec), WORDS),
        restores=restores_of(
            key, resource, world, hub.spec.snapshots, there.stateful_set, said, sum(p.overdue for p in pods)
        ),
        monitored=world.store(CRD).get("", POD_MONITORS) is not None,
        tls=await with_stale(tls.certificates, running),
        credentials=tls.credentials,
    )
    growth = await expandable(claims, hub.spec.storage, lookup)
    before = seen.untouched and await _has_predecessor(key, resource, world, lookup)
    seen = msgspec.structs.replace(seen, expandable=growth, has_predecessor=before)
    ages = {p.metadata.name: world.now - epoch(p.metadata.creation_timestamp) for p in there.pods}
    gone = await stranded(there.pods, there.claims, world.now, lookup)
    seen = msgspec.structs.replace(seen, members=_members(seen, said, ages, gone))
    leader = running.get(seen.leader.pod, "") if seen.leader is not None else ""
    return msgspec.structs.replace(seen, auth=await auth_seen(key, hub.spec, leader, tls.credentials, world))


async def _has_predecessor(key: Key, resource: CustomResource, world: World, lookup: Lookup | None) -> bool:
    """Whether coreos/etcd-operator made the Service for clients. Its members are bare pods with names of their own.

    Asked only of a cluster of which nothing of ours is there, and whose status says that there was something.
    """
    if key.kind == v1.KIND.key or not resource.status.get("phase"):
        return False
    found = await made_by_another(SERVICE, key.namespace, f"{key.name}-client", world, lookup)
    return found is not None and any(o.uid == resource.metadata.uid for o in found.metadata.owner_references)


def _former(cluster: str, meta: Meta, there: Objects) -> tuple[str, ...]:
    """Names of what a deleted resource of this name has left and will take along. Volumes that stay have no owner."""
    own = [o.metadata for o in (there.stateful_set, there.members, there.notes) if o is not None]
    if own:
        return tuple(o.name for o in own if is_of_former(o, meta))
    members = [p.metadata for p in there.pods if _ordinal(cluster, p.metadata.name) >= 0]
    left = (*members, *(c.metadata for c in there.claims))
    return tuple(o.name for o in left if o.owner_references and o.creation_timestamp < meta.creation_timestamp)


def _rival(key: Key, meta: Meta, world: World) -> str:
    """The Service of `db` for clients has the name of the one by which members of `db-client` find each other."""
    for name in sorted({f"{key.name}-client", key.name.removesuffix("-client")} - {key.name}):
        other = cluster_named(world, key.namespace, name)
        if other is not None and (other[1].metadata.creation_timestamp, name) < (meta.creation_timestamp, key.name):
            return name
    return ""


def _unsettled_since(status: dict[str, Any]) -> float:
    """By what was said of it before; 0 where all was as wanted."""
    busy = [c for c in status.get("conditions") or () if c.get("type") in ("Progressing", "Degraded")]
    return min((epoch(c.get("lastTransitionTime")) for c in busy if c.get("status") == "True"), default=0.0)


def _was_short_of_members(status: dict[str, Any]) -> bool:
    degraded = (c.get("reason") for c in status.get("conditions") or () if c.get("type") == "Degraded")
    return next(degraded, "") in ("MembersDown", "QuorumLost", "LearnerStuck")


def _is_former(restoring: Restoration | None, cluster_id: int) -> bool:
    """Who answers is the cluster from before the restore."""
    return restoring is not None and restoring.stage == "Restoring" and cluster_id == restoring.old_cluster


def _terms(
    key: Key, spec: EtcdClusterSpec, made: SetSeen | None, record: records.Record | None, claims: Sequence[ClaimSeen]
) -> Terms:
    """What the cluster was made with; before it is made, what is asked for.

    While its StatefulSet is made anew, or only its volumes are left, those say how its members call each other.
    """
    by_tls: bool | None = None
    if record is not None and record.initial:
        by_tls = any(url.startswith("https:") for _, url in record.initial)
    elif claims:
        by_tls = any(c.peers_by_tls for c in claims)
    return terms.agreed(terms.wished(key.name, spec.tls), made.terms if made is not None else None, by_tls)


def _members(
    seen: Observation, said: Consultation, ages: dict[str, float], stranded: Collection[str]
) -> tuple[Member, ...]:
    members = []
    for listed in said.listed:
        url = listed.peer_urls[0] if listed.peer_urls else ""
        pod = pod_at(seen.key, url) or _pod_known(seen, said, listed.id)
        answer = said.answers.get(pod)
        alive = answer is not None and answer.member_id == listed.id and answer.leader_id != 0
        empty = volume_is_empty(seen, pod, listed.id)
        volume = volume_of(
            seen.record, pod, listed.id, seen.volume_uid(pod), started=listed.started, alive=alive, empty=empty
        )
        if volume is not Volume.GONE and pod in stranded and not alive and listed.started:
            volume = Volume.STRANDED
        members.append(
            Member(
                id=listed.id,
                pod=pod,
                url=url,
                ordinal=_ordinal(seen.key.name, pod),
                learner=listed.learner,
                started=listed.started,
                alive=alive,
                leader=answer is not None and answer.leader_id == listed.id and alive,
                raft_index=answer.raft_index if answer is not None else 0,
                revision=answer.revision if answer is not None else 0,
                db_size=answer.db_size if answer is not None else 0,
                db_size_in_use=answer.db_size_in_use if answer is not None else 0,
                version=parse(answer.version) if answer is not None else None,
                storage=parse(answer.storage_version) if answer is not None else None,
                volume=volume,
                pod_seconds=ages.get(pod, 0.0),
            )
        )
    return tuple(members)


def _pod_known(seen: Observation, said: Consultation, member_id: int) -> str:
    """The pod of a member whose URL somebody changed (`etcdctl member update`): it answers there, or was seen there."""
    held = seen.record.held if seen.record is not None else {}
    answering = (pod for pod, answer in said.answers.items() if answer.member_id == member_id)
    return next(answering, "") or next((pod for pod, one in held.items() if one.id == member_id), "")


def pod_at(key: Key, url: str) -> str:
    """The pod of this cluster that a peer URL leads to; empty for a member that is not ours.

    The cluster domain may have changed since it was added; a cluster elsewhere may have the same name.
    """
    pod, _, domain = re.sub(r"^https?://", "", url).partition(".")
    ours = domain.startswith(f"{key.name}.{key.namespace}.svc") and _ordinal(key.name, pod) >= 0
    return pod if ours else ""


def _set_seen(found: StatefulSet | None) -> SetSeen | None:
    if found is None:
        return None
    spec: dict[str, Any] = {} if isinstance(found.spec, UnsetType) else msgspec.json.decode(found.spec)
    templates = spec.get("volumeClaimTemplates") or []
    notes = found.metadata.annotations
    return SetSeen(
        uid=found.metadata.uid,
        replicas=spec.get("replicas", 1),
        version=parse(notes.get(VERSION_NOTE, "")),
        image=notes.get(IMAGE_NOTE, ""),
        restore_image=restore_image(spec.get("template", {})),
        claim_spec=templates[0].get("spec") if templates else None,
        asked=_asked(notes.get(CLAIM_NOTE, "")),
        prune_protection=template_annotations(found),
        token=_token(spec.get("template", {})),
        settled=_template_seen(found),
        service_name=spec.get("serviceName", ""),
        pod_management=spec.get("podManagementPolicy", ""),
        terminating=found.metadata.deletion_timestamp is not None,
        resource_version=found.metadata.resource_version,
        terms=terms.read(notes.get(terms.NOTE, "")),
        trust=_template_notes(spec).get(TRUST_NOTE, ""),
    )


def _token(template: dict[str, Any]) -> str:
    containers = template.get("spec", {}).get("containers") or ()
    flags = (arg.partition("=") for c in containers if c["name"] == "etcd" for arg in c.get("args") or ())
    return next((value for flag, _, value in flags if flag == "--initial-cluster-token"), "")


def _asked(note: str) -> dict[str, Any] | None:
    try:
        return msgspec.json.decode(note, type=dict[str, Any]) if note else None
    except msgspec.MsgspecError:
        return None


def _template_notes(spec: dict[str, Any]) -> dict[str, str]:
    return spec.get("template", {}).get("metadata", {}).get("annotations") or {}


def _pod_seen(pod: Pod, stateful_set: StatefulSet | None, now: float) -> PodSeen:
    return PodSeen(
        name=pod.metadata.name,
        ordinal=int(pod.metadata.name.rpartition("-")[2]),
        uid=pod.metadata.uid,
        ready=pod.ready,
        outdated=stateful_set is not None and _outdated(pod, stateful_set),
        terminating=pod.metadata.deletion_timestamp is not None,
        complaint=complaint(pod, now),
        overdue=is_overdue(pod, now),
        address=pod.status.pod_ip,
        resource_version=pod.metadata.resource_version,
        sign=sign_of(pod),
        found_no_data=last_start_found_no_data(pod),
        tidied=has_tidied(pod),
        needs=needed_by(pod),
        trust=pod.metadata.annotations.get(TRUST_NOTE, ""),
    )


def _outdated(pod: Pod, stateful_set: StatefulSet) -> bool:
    return _template_seen(stateful_set) and pod.revision != stateful_set.status.update_revision


def _template_seen(stateful_set: StatefulSet) -> bool:
    """Its controller has seen the present template: only then it is known whose pods are of an older one."""
    status = stateful_set.status
    return status.observed_generation >= stateful_set.metadata.generation and bool(status.update_revision)


def _claim_seen(cluster: str, claim: Claim) -> ClaimSeen:
    pod = claim.metadata.name.removeprefix(f"{CLAIM_NAME}-")
    return ClaimSeen(
        **msgspec.structs.asdict(volume_claim(claim)),
        pod=pod,
        ordinal=_ordinal(cluster, pod),
        peers_by_tls=claim.metadata.annotations.get(terms.NOTE) == terms.PEERS,
    )


def _missing_secrets(key: Key, pod_template: dict[str, Any], world: World) -> tuple[str, ...]:
    secrets = world.store(SECRET)
    return tuple(name for name in secrets_of(pod_template) if secrets.get(key.namespace, name) is None)


def _data(config_map: Body) -> dict[str, str]:
    return {} if isinstance(config_map.data, UnsetType) else msgspec.json.decode(config_map.data, type=dict[str, str])


def _ordinal(cluster: str, pod: str) -> int:
    """Number of a pod of the cluster; -1 for any other name."""
    name, _, number = pod.rpartition("-")
    ours = name == cluster and _NUMBER.fullmatch(number) is not None
    return int(number) if ours else -1
