"""Calls of etcd's API, each after a fresh look at what it rests on.

Every call can be cut off anywhere and made again: what is done already is left as it is.
"""

from __future__ import annotations

from collections.abc import Mapping

from common.certificates.calls import DropAuthority, TlsCall
from common.certificates.desk import Desk
from common.control.operator import Key, World
from common.control.plan import Call
from common.control.secret_owner import set_secret_owner
from common.kube.client import Client
from common.kube.errors import Conflict
from common.kube.resource import CLAIM, POD
from common.resources.kind import CustomResource
from etcd_operator.api.hub import hub_of
from etcd_operator.auth.calls import AuthCall, MakeRootPassword
from etcd_operator.auth.effects import Registrar
from etcd_operator.calls import (
    AddLearner,
    CancelDowngrade,
    EnableDowngrade,
    MoveLeader,
    PromoteMember,
    RemoveMember,
    RestartMember,
    SetSecretOwner,
    TurnLog,
)  # fmt: skip
from etcd_operator.care.act import carry_out
from etcd_operator.care.calls import CareCall
from etcd_operator.client import TooSoon, session
from etcd_operator.objects import OPERATOR, Manifest, certificate_secret
from etcd_operator.observation import Observation
from etcd_operator.observe import observe_live
from etcd_operator.ownership import secret_owner
from etcd_operator.preconditions import done, unmet
from etcd_operator.restore.calls import RestoreCall
from etcd_operator.restore.preconditions import objection
from etcd_operator.rules.certificates import may_drop
from etcd_operator.tls.subjects import wanted

MOST_ENTRIES = 5000
"""That one look has the log go on by; the next one looks after the cluster first."""


class Unmet(Conflict):
    """What a call rests on is not so (any more). Nothing was done; the next look decides anew."""

    def __init__(self, message: str) -> None:
        super().__init__(409, "Unmet", message)


async def act(call: Call, key: Key, world: World, client: Client) -> None:
    """Carry one call out. Raises Unmet or client.Unanswered where it cannot be done now."""
    resource = world.resource(key)
    if resource is None or resource.spec is None:
        raise Unmet(f"{key} is gone")
    if isinstance(call, TlsCall):
        await _certify(call, key, resource, world, client)
        return
    if isinstance(call, SetSecretOwner):
        await set_secret_owner(call.secret, call.resource_version, resource, world, client, owned=call.owned)
        return
    seen = await observe_live(key, resource, world, client)
    if isinstance(call, RestoreCall):
        if why_not := objection(call, seen):
            raise Unmet(why_not)
        return
    if isinstance(call, AuthCall):
        leader = "" if isinstance(call, MakeRootPassword) else _leader_address(seen)
        await Registrar(key, resource, world, client).do(call, leader, seen.credentials)
        return
    if done(call, seen):
        return
    if why_not := unmet(call, seen):
        raise Unmet(why_not)
    if isinstance(call, RestartMember):
        await client.delete(POD, key.namespace, call.pod, uid=call.uid)
        return
    if isinstance(call, CareCall):
        await carry_out(call, seen, client, world.store(CLAIM))
        return
    try:
        await _tell_leader(call, seen)
    except TooSoon as error:
        raise Unmet(str(error)) from None


async def _certify(call: TlsCall, key: Key, resource: CustomResource, world: World, client: Client) -> None:
    """Without a look at the members, who need not be there yet; but where trust is to end, past the caches."""
    if isinstance(call, DropAuthority) and not may_drop(await observe_live(key, resource, world, client)):
        raise Unmet("the former authority is still needed")
    await desk(key, resource, world, client).do(call)


def desk(key: Key, resource: CustomResource, world: World, client: Client) -> Desk:
    """Where the certificates of one cluster are made."""

    def shape(name: str, annotations: Mapping[str, str], data: Mapping[str, str]) -> Manifest:
        return certificate_secret(key, secret_owner(resource, name), name, annotations, data)

    return Desk(OPERATOR, key, resource, wanted(key, hub_of(resource).spec), shape, world, client)


async def _tell_leader(call: Call, seen: Observation) -> None:
    async with session(_leader_address(seen), credentials=seen.credentials) as leader:
        match call:
            case AddLearner(url=url):
                await leader.add_learner(url)
            case PromoteMember(id=id_):
                await leader.promote(id_)
            case RemoveMember(id=id_):
                await leader.remove(id_)
            case MoveLeader(to_id=to):
                await leader.move_leader(to)
            case TurnLog(until=until):
                now = seen.leader.raft_index if seen.leader is not None else until
                await leader.turn_log(min(until - now, MOST_ENTRIES))
            case EnableDowngrade(major=major, minor=minor):
                await leader.enable_downgrade(f"{major}.{minor}.0")
            case CancelDowngrade():
                await leader.cancel_downgrade()


def _leader_address(seen: Observation) -> str:
    leader = seen.leader
    pod = None if leader is None else seen.pod(leader.pod)
    if pod is None or not pod.address:
        raise Unmet("the leader has no pod")
    return pod.address
