"""Carrying out calls. Each looks anew, live, at what it rests on, and raises to be tried again where that changed."""

from __future__ import annotations

import json
from contextlib import suppress

import msgspec

from common.certificates.calls import TlsCall
from common.control.operator import Key, World
from common.control.plan import Call
from common.kube.client import Client as Kubernetes
from common.kube.errors import Conflict
from common.kube.objects import Claim, Object, Pod, StatefulSet
from common.kube.rehearse import rehearse
from common.kube.resource import CLAIM, POD, STATEFUL_SET, Resource
from common.resources.kind import CustomResource
from common.workload import names
from common.workload.names import selector
from common.workload.volumes import ask_for_more
from es_operator.api.v1_restore import KIND as RESTORE
from es_operator.auth.calls import WriteUsers
from es_operator.caches import claim_seen, from_caches
from es_operator.calls import (
    AskForRestore,
    ClearVotingExclusions,
    DeleteDrainedClaim,
    EnableAllocation,
    ExcludeFromAllocation,
    ExcludeFromVoting,
    Flush,
    GiveUpMasters,
    GrowClaim,
    KeepClaim,
    KeepVolumes,
    LetWriteAgain,
    LowerReplicas,
    MigrateFeatures,
    RecordOnClaims,
    RenewStatefulSet,
    ReplaceBrokenPod,
    ReplaceShutOutNode,
    RestartNode,
    RetryAllocation,
    SetAwareness,
    SetMinimumMasters,
    SetSecretOwners,
    TellPods,
)  # fmt: skip
from es_operator.claims import mark_drained, record
from es_operator.client import Client, connected
from es_operator.exclusions import exclusions
from es_operator.keystore.calls import KeepKeys, MoveKeys
from es_operator.keystore.plain_text import look_after_keys
from es_operator.layout import APPLICATION, OPERATOR
from es_operator.observation import ALLOCATION, AWARENESS, EXCLUDED, MINIMUM_MASTERS, Cluster, Observation
from es_operator.observe import ask, credentials_now
from es_operator.pods import pod_seen
from es_operator.rules.claims import claims_in_deletion
from es_operator.rules.drain import joined_twice
from es_operator.rules.heal import PATIENCE
from es_operator.rules.restart import holds
from es_operator.rules.together import along_with
from es_operator.rules.volumes import parts
from es_operator.secret_owners import set_owners
from es_operator.secure import secure
from es_operator.tls.calls import CopyCertificate
from es_operator.versions import Version, versions_of


class Changed(Conflict):
    """What a step rests on is no longer so: look again."""

    def __init__(self, message: str) -> None:
        super().__init__(409, "Changed", message)


async def act(call: Call, key: Key, world: World, kubernetes: Kubernetes) -> None:
    """Carry out one call; raises when it could not be, and then the next look decides anew."""
    match call:
        case ReplaceBrokenPod(pod=name, uid=uid):
            await _replace_broken(kubernetes, key, world, name, uid)
        case AskForRestore(manifest=manifest):
            with suppress(Conflict):
                await kubernetes.create(json.loads(manifest), RESTORE.resource)
        case RenewStatefulSet() | GiveUpMasters() | KeepVolumes():
            await _change_stateful_set(kubernetes, key, world, call)
        case GrowClaim(claim=name, uid=uid, size=size):
            await ask_for_more(kubernetes, world.store(CLAIM), key.namespace, name, uid, size)
        case KeepClaim(claim=name, uid=uid):
            await mark_drained(kubernetes, key, world, name, uid, drained=False)
        case RecordOnClaims():
            await record(kubernetes, key, world, call)
        case KeepKeys() | MoveKeys():
            await look_after_keys(call, key, _resource(key, world), world, kubernetes)
        case SetSecretOwners():
            await set_owners(call, key, _resource(key, world), world, kubernetes)
        case TlsCall() | CopyCertificate() | WriteUsers() | TellPods():
            await secure(call, key, _resource(key, world), world, kubernetes)
        case _:
            await _with_elasticsearch(call, key, world, kubernetes)


async def _with_elasticsearch(call: Call, key: Key, world: World, kubernetes: Kubernetes) -> None:
    async with connected(_addresses(key, world), await credentials_now(key, _resource(key, world), world)) as client:
        match call:
            case RestartNode():
                await _restart(client, kubernetes, key, world, call)
            case ReplaceShutOutNode():
                await _replace_shut_out(client, kubernetes, key, world, call)
            case LowerReplicas():
                await _lower(client, kubernetes, key, world, call)
            case DeleteDrainedClaim():
                await _delete_drained(client, kubernetes, key, world, call)
            case _:
                await _tell(client, call)


async def _tell(client: Client, call: Call) -> None:
    """The calls that change nothing but Elasticsearch's own mind."""
    match call:
        case ExcludeFromAllocation(nodes=nodes):
            now = exclusions((await client.settings()).get(EXCLUDED, ""))
            await client.put_setting(EXCLUDED, now.emptying(nodes))
        case ExcludeFromVoting(node=node):
            await client.exclude_from_voting(node, min(await _versions(client)))
        case ClearVotingExclusions():
            await client.clear_voting_exclusions()
        case EnableAllocation(shards=shards):
            await client.put_setting(ALLOCATION, shards)
        case SetAwareness(attribute=attribute):
            await client.put_setting(AWARENESS, attribute)
        case SetMinimumMasters(count=count):
            await client.put_setting(MINIMUM_MASTERS, count)
        case Flush():
            await client.flush(max(await _versions(client)))
        case MigrateFeatures():
            await client.migrate_features()
        case LetWriteAgain():
            await client.let_write_again()
        case RetryAllocation():
            await client.retry_allocation()
        case _:
            raise TypeError(f"no such call: {call!r}")


async def _restart(client: Client, kubernetes: Kubernetes, key: Key, world: World, call: RestartNode) -> None:
    """Only if no rule holds the node back when everything is looked at anew: the caches may not know yet that another
    pod was deleted a moment ago, and that one's node still answers.
    """
    seen = await _pods_and_claims(kubernetes, key, world)
    seen = msgspec.structs.replace(seen, cluster=await ask(client, seen))
    if call.uid not in [p.uid for p in seen.outdated]:
        raise Changed(f"{call.pod} need not restart any more")
    held = holds(seen).get(call.pod)
    if held is not None:
        raise Changed(f"{call.pod} is not restarted: {held.message}")
    await _delete(kubernetes, key, world, call.pod, call.uid)
    for pod in along_with(seen, call.pod):
        if pod.name in call.along:
            await _delete(kubernetes, key, world, pod.name, pod.uid)


async def _replace_shut_out(
    client: Client, kubernetes: Kubernetes, key: Key, world: World, call: ReplaceShutOutNode
) -> None:
    if (await _live(client)).node(call.pod) is not None:
        raise Changed(f"{call.pod} has joined")
    await _delete(kubernetes, key, world, call.pod, call.uid)


async def _lower(client: Client, kubernetes: Kubernetes, key: Key, world: World, call: LowerReplicas) -> None:
    """Only while the nodes that go hold nothing, by a live look, and the StatefulSet is the one that was seen.

    A cache that lagged behind once scaled a cluster down (ECK #5274).
    """
    cluster = await _live(client)
    for name in call.nodes:
        held = cluster.copies_on(name)
        if held:
            raise Changed(f"{name} is not taken away: it holds {len(held)} shards")
        if cluster.may_hold_what_is_missing(name):
            raise Changed(f"{name} is not taken away: a shard is missing, and may be on its volume")
        if joined_twice(cluster, name):
            raise Changed(f"{name} is not taken away: another node of its name has not left yet")
    staying = [n.name for n in cluster.nodes if n.master and n.name not in call.nodes]
    if not staying:
        raise Changed("the last master is not taken away")
    seen = await _pods_and_claims(kubernetes, key, world)
    if (terminating := claims_in_deletion(seen)) is not None:
        raise Changed(terminating.message)
    for claim in seen.claims:
        if claim.node in call.nodes and claim.drained != call.volumes_go:
            await mark_drained(kubernetes, key, world, claim.name, claim.uid, drained=call.volumes_go)
    await _scale(kubernetes, key, world, call)


async def _delete_drained(
    client: Client, kubernetes: Kubernetes, key: Key, world: World, call: DeleteDrainedClaim
) -> None:
    """The mark says what was true when the node was removed. What is true now is read again."""
    seen = await _pods_and_claims(kubernetes, key, world)
    claim = next((c for c in seen.claims if c.uid == call.uid and c.drained), None)
    if claim is not None:
        owner = await kubernetes.get_as(STATEFUL_SET, key.namespace, claim.group, StatefulSet)
        if seen.pod(call.node) is not None or (
            owner is not None and int(call.node.rpartition("-")[2]) < owner.replicas
        ):
            raise Changed(f"PVC {call.claim} is not deleted: {call.node} is running again")
        if claims_in_deletion(seen) is not None or not (await _live(client)).is_complete_without(call.node):
            raise Changed(f"PVC {call.claim} is not deleted: the cluster may still need its data")
        await kubernetes.delete(CLAIM, key.namespace, call.claim, uid=call.uid, resource_version=claim.resource_version)
    await _look_at(CLAIM, Claim, kubernetes, key, world, call.claim)


async def _pods_and_claims(kubernetes: Kubernetes, key: Key, world: World) -> Observation:
    """The cached observation, with pods and PVCs from a live read."""
    seen = from_caches(key, _resource(key, world), world)
    pods, _ = await kubernetes.list_(POD, key.namespace, Pod, label_selector=_selector(key))
    claims, _ = await kubernetes.list_(CLAIM, key.namespace, Claim, label_selector=_selector(key))
    return msgspec.structs.replace(
        seen, pods=tuple(map(pod_seen, pods)), claims=tuple(claim_seen(c, seen.layout.claim) for c in claims)
    )


async def _keep_volumes(kubernetes: Kubernetes, key: Key, world: World, call: KeepVolumes) -> None:
    """Only if no drained node is there any more, by a live look: its volume goes by the policy that this one ends."""
    seen = await _pods_and_claims(kubernetes, key, world)
    if parts(call.workload, call.replicas, seen.pods, seen.claims):
        raise Changed(f"a node of {call.workload} is still on its way out")
    await _scale(kubernetes, key, world, call)


async def _scale(kubernetes: Kubernetes, key: Key, world: World, call: LowerReplicas | KeepVolumes) -> None:
    policy = {"whenScaled": "Retain"}
    patch = {
        "metadata": {"uid": call.uid, "resourceVersion": call.resource_version},
        "spec": {"replicas": call.replicas, "persistentVolumeClaimRetentionPolicy": policy},
    }
    written = await kubernetes.merge_patch(STATEFUL_SET, key.namespace, call.workload, patch)
    # into the cache at once: the next look would otherwise ask for the old number again
    world.store(STATEFUL_SET).put(msgspec.json.decode(written, type=StatefulSet))


async def _live(client: Client) -> Cluster:
    health = await client.health()
    state = await client.state()
    return Cluster(
        uuid=state.uuid,
        votes=state.votes,
        health=health,
        nodes=await client.nodes(),
        settings=await client.settings(),
        copies=await client.copies(),
    )


async def _change_stateful_set(
    kubernetes: Kubernetes, key: Key, world: World, call: RenewStatefulSet | GiveUpMasters | KeepVolumes
) -> None:
    """Where no node has to be asked."""
    match call:
        case GiveUpMasters():
            await _give_up(kubernetes, key, world, call)
        case KeepVolumes():
            await _keep_volumes(kubernetes, key, world, call)
        case RenewStatefulSet(name=name, uid=uid, resource_version=version, successor=successor):
            if successor:
                await rehearse(kubernetes, json.loads(successor), OPERATOR)
            await kubernetes.delete(
                STATEFUL_SET, key.namespace, name, uid=uid, resource_version=version, propagation="Orphan"
            )
            await _look_at(STATEFUL_SET, StatefulSet, kubernetes, key, world, name)


async def _give_up(kubernetes: Kubernetes, key: Key, world: World, call: GiveUpMasters) -> None:
    """A master that had no place a moment ago may form the cluster now; its volume would keep others off the list."""
    pods, _ = await kubernetes.list_(POD, key.namespace, Pod, label_selector=_selector(key))
    for pod in map(pod_seen, pods):
        waits = pod.trouble or pod.leaving or world.now - pod.created > PATIENCE
        if pod.group == call.name and (pod.started or not waits):
            raise Changed(f"{pod.name} starts after all")
    await kubernetes.delete(
        STATEFUL_SET, key.namespace, call.name, uid=call.uid, resource_version=call.resource_version
    )
    await _look_at(STATEFUL_SET, StatefulSet, kubernetes, key, world, call.name)


async def _replace_broken(kubernetes: Kubernetes, key: Key, world: World, name: str, uid: str) -> None:
    pod = await kubernetes.get_as(POD, key.namespace, name, Pod)
    if pod is None or pod.metadata.uid != uid:
        return
    now = pod_seen(pod)
    if now.ready or (now.started and not now.trouble):
        raise Changed(f"{name} runs")  # it may be a master already, for whose vote the others wait
    await _delete(kubernetes, key, world, name, uid)


async def _delete(kubernetes: Kubernetes, key: Key, world: World, name: str, uid: str) -> None:
    """Delete a pod, and know at once that it goes.

    Its node answers for some seconds more. A look that saw it ready and joined would take the restart for done, and let
    its shards be built elsewhere.
    """
    claims, _ = await kubernetes.list_(CLAIM, key.namespace, Claim, label_selector=_selector(key))
    for claim in (found.metadata for found in claims):
        if claim.deletion_timestamp is not None and claim.name.endswith(f"-{name}"):
            raise Changed(f"{name} is not restarted: PVC {claim.name} is being deleted, and would go with it")
    await kubernetes.delete(POD, key.namespace, name, uid=uid)
    await _look_at(POD, Pod, kubernetes, key, world, name)


async def _look_at(
    kind: Resource, type_: type[Object], kubernetes: Kubernetes, key: Key, world: World, name: str
) -> None:
    """Bring the cache up to date with something that was deleted: it is gone, or on its way."""
    going, known = await kubernetes.get_as(kind, key.namespace, name, type_), world.store(kind)
    if going is None:
        known.discard(key.namespace, name)
    else:
        known.put(going)


def _addresses(key: Key, world: World) -> list[str]:
    pods = [p for p in world.owned(key, POD) if p.metadata.labels.get(names.APPLICATION) == APPLICATION]
    addresses = [p.status.pod_ip for p in pods if p.ready]
    if not addresses:
        raise Changed("no node of the cluster is ready")
    return addresses


def _resource(key: Key, world: World) -> CustomResource:
    resource = world.resource(key)
    if resource is None or resource.spec is None:
        raise Changed("the resource is gone")
    return resource


def _selector(key: Key) -> str:
    return ",".join(f"{name}={value}" for name, value in selector(APPLICATION, key.kind, key.name).items())


async def _versions(client: Client) -> list[Version]:
    """Of the nodes that have joined: a path that one of them does not know is no path."""
    versions = versions_of(n.version for n in await client.nodes())
    if not versions:
        raise Changed("no master is elected")
    return versions
