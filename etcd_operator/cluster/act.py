"""Executes calls after checking their preconditions live. Every call is idempotent and safe to interrupt."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence

from common.sdk import POD, Call, Client, CustomResource, Key, Pod, World
from common.sdk.control import require_resource, set_secret_owner
from common.sdk.kube import REVISION_LABEL
from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.auth.act import AuthExecutor
from etcd_operator.auth.observe_watches import voter_addresses
from etcd_operator.client.cluster import Session, UnhealthyClusterError, session
from etcd_operator.cluster import calls
from etcd_operator.cluster.calls import TlsSwitchCall
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.observe import observe_live
from etcd_operator.cluster.preconditions import (
    PreconditionError,
    is_done,
    unmet_precondition,
    unmet_restore_precondition,
)
from etcd_operator.live_import.observation import SourceAddress
from etcd_operator.maintenance.act import act_maintenance
from etcd_operator.membership.learner_observation import SERVING_LABEL
from etcd_operator.membership.scaling import must_join_as_voter
from etcd_operator.rollout.rebalancing import MIN_VOTERS
from etcd_operator.tls.act import act_tls_switch
from etcd_operator.tls.act_cert_manager import renew_certificates
from etcd_operator.users.rules import auth_goal

MAX_LOG_ENTRIES_PER_CALL = 5000
"""Limits how far one reconcile advances the raft log, so that more urgent rules can run in between."""
UNHEALTHY_REMEDY = (
    "etcd considers a member disconnected. Check the traffic between the members on port 2380. If all are ready and "
    "their data is on PVCs, delete one pod at a time, and wait until it is ready again"
)


async def act(call: Call, key: Key, world: World, client: Client) -> None:
    """Execute one call. Raises PreconditionError or EtcdError if that is not possible now."""
    resource = require_resource(key, world)
    if isinstance(call, calls.RenewCertificates):
        await renew_certificates(call, resource, world.now, client)
        return
    if isinstance(call, calls.SetSecretOwner):
        await set_secret_owner(call.secret, call.resource_version, resource, world, client, owned=call.owned)
        return
    if isinstance(call, calls.SetServing | calls.SetRevision):
        await _label_pod(call, key, world, client)
        return
    await _act_on_live_cluster(call, key, resource, world, client)


async def _act_on_live_cluster(call: Call, key: Key, resource: CustomResource, world: World, client: Client) -> None:
    observed = await observe_live(key, resource, world, client)
    if isinstance(call, calls.RestoreCall):
        if blocker := unmet_restore_precondition(call, observed):
            raise PreconditionError(blocker)
        return
    if isinstance(call, calls.AuthCall):
        leader = "" if isinstance(call, calls.CreateRootPassword) else _leader_address(observed)
        executor = AuthExecutor(key, resource, world, client, auth_goal(observed))
        logs_in = observed.auth.login is not None
        voters = voter_addresses(observed, world)
        await executor.execute(call, leader, observed.credentials, logs_in=logs_in, voters=voters)
        return
    if isinstance(call, TlsSwitchCall):
        await act_tls_switch(call, observed, world, client)
        return
    await _check_and_act(call, observed, world, client)


async def _label_pod(call: calls.SetServing | calls.SetRevision, key: Key, world: World, client: Client) -> None:
    """Label a pod, unless an earlier step of the same plan has deleted it."""
    pod = await client.get_as(POD, key.namespace, call.pod, Pod)
    if pod is None or pod.metadata.uid != call.uid or pod.metadata.deletion_timestamp:
        return
    if isinstance(call, calls.SetRevision):
        labels = {REVISION_LABEL: call.revision}
    else:
        labels = {SERVING_LABEL: "true" if call.serving else "false"}
    patch = {"metadata": {"uid": call.uid, "labels": labels}}
    world.remember(POD, await client.merge_patch(POD, key.namespace, call.pod, patch))


async def _check_and_act(call: Call, observed: Observation, world: World, client: Client) -> None:
    if is_done(call, observed):
        return
    if blocker := unmet_precondition(call, observed):
        raise PreconditionError(blocker)
    if isinstance(call, calls.RestartMember):
        await _restart(call, observed, world, client)
        return
    if isinstance(call, calls.MaintenanceCall):
        await act_maintenance(call, observed)
        return
    try:
        await _call_leader(call, observed)
    except UnhealthyClusterError as error:
        raise PreconditionError(f"{error}. {UNHEALTHY_REMEDY}") from None


async def _restart(call: calls.RestartMember, observed: Observation, world: World, client: Client) -> None:
    """Delete the pod. If that is an outage, cache it at once, so that no snapshot starts before the watch event."""
    await client.delete(POD, observed.key.namespace, call.pod, uid=call.uid)
    if len(observed.voters) < MIN_VOTERS and (pod := await client.get_as(POD, observed.key.namespace, call.pod, Pod)):
        world.store(POD).put(pod)


async def _call_leader(call: Call, observed: Observation) -> None:
    source = observed.source.addresses.get(observed.leader.id) if observed.leader is not None else None
    address = source or SourceAddress(_leader_address(observed), CLIENT_PORT, observed.credentials)
    if isinstance(call, calls.AddLearner):
        await add_member(call.url, [address, *_followers(observed)], learner=not must_join_as_voter(observed))
        return
    if isinstance(call, calls.RemoveMember):
        await remove_member(call.id, [address, *_followers(observed, leaving=call.id)])
        return
    async with session(address.host, address.port, address.credentials) as leader:
        match call:
            case calls.PromoteMember(id=id_):
                await leader.promote(id_)
            case calls.MoveLeader(to_id=to):
                await leader.move_leader(to)
            case calls.AdvanceRaftLog(until=until):
                current = observed.leader.raft_index if observed.leader is not None else until
                await leader.advance_log(min(until - current, MAX_LOG_ENTRIES_PER_CALL))
            case calls.EnableDowngrade(major=major, minor=minor):
                await leader.enable_downgrade(f"{major}.{minor}.0")
            case calls.CancelDowngrade():
                await leader.cancel_downgrade()


def _leader_address(observed: Observation) -> str:
    leader = observed.leader
    pod = None if leader is None else observed.pod(leader.pod)
    if pod is None or not pod.address:
        raise PreconditionError("the leader has no running pod")
    return pod.address


def _followers(observed: Observation, leaving: int | None = None) -> list[SourceAddress]:
    queried = (member for member in observed.voters if member.alive and not member.leader and member.id != leaving)
    pods = (observed.pod(member.pod) for member in queried)
    return [SourceAddress(pod.address, CLIENT_PORT, observed.credentials) for pod in pods if pod and pod.address]


async def add_member(url: str, voters: Sequence[SourceAddress], *, learner: bool) -> None:
    """Add a member through the first of these voters that agrees."""
    await _ask_in_order(voters, lambda voter: voter.add_learner(url) if learner else voter.add_voter(url))


async def remove_member(member_id: int, voters: Sequence[SourceAddress]) -> None:
    """Remove a member through the first of these voters that agrees."""
    await _ask_in_order(voters, lambda voter: voter.remove(member_id))


async def _ask_in_order(voters: Sequence[SourceAddress], change: Callable[[Session], Awaitable[object]]) -> None:
    """Raises UnhealthyClusterError if all voters refuse the membership change.

    A voter judges by its own connections. After one failed request to a peer, it considers that peer disconnected until
    a new connection succeeds, which may be never while the existing ones work. Source: etcd, rafthttp, peerStatus.
    """
    for position, voter in enumerate(voters, 1):
        try:
            async with session(voter.host, voter.port, voter.credentials) as member:
                await change(member)
        except UnhealthyClusterError:
            if position == len(voters):
                raise
        else:
            return
