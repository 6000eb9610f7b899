"""The operator's view of real etcd members, one of which hears the leader but cannot send to it."""

import asyncio

import pytest
from aetcd import rpc
from msgspec.structs import replace

from etcd_operator.analyze import analyze
from etcd_operator.auth.login import with_passwords
from etcd_operator.backup.jobs.source import SnapshotClient, select_member
from etcd_operator.client.cluster import EtcdError, session
from etcd_operator.client.login import token_of
from etcd_operator.client.members import query_cluster
from etcd_operator.cluster import calls
from etcd_operator.cluster.observe import _observe_members
from etcd_operator.cluster.preconditions import unmet_precondition
from tests.support.etcd.observations import cluster, next_actions
from tests.support.etcd.partitions import RelayedEnsemble
from tests.support.versions import ETCD, etcd_releases

TIMEOUT_SECONDS = 60
ADDRESSES = {"db-0": "127.0.0.1", "db-1": "127.0.0.2", "db-2": "127.0.0.3"}


@pytest.fixture(params=etcd_releases("etcd-3.4.23", "etcd-3.5.35", "etcd-3.7.3"))
def etcd(request, tmp_path):
    ensemble = RelayedEnsemble(tmp_path, request.param)
    try:
        ensemble.start()
        yield ensemble
    finally:
        ensemble.stop()


async def observe(etcd, credentials=None, **state):
    """Return the real members, in pods that the kubelet still reports as ready."""
    running = {pod: address for pod, address in ADDRESSES.items() if address in etcd.members}
    report = await query_cluster(running, port=etcd.port, credentials=credentials)
    version = next((answer.version for answer in report.answers.values()), "3.6.16")
    observed = cluster("abc"[: len(running)], version=version, made=version, **state)
    members = _observe_members(observed, report, dict.fromkeys(running, 60.0), ())
    return replace(observed, members=members, alarms=report.alarms)


async def observe_until(condition, etcd, credentials=None):
    async with asyncio.timeout(TIMEOUT_SECONDS):
        while True:
            observed = await observe(etcd, credentials)
            if condition(observed):
                return observed
            await asyncio.sleep(0.2)


def all_alive(observed):
    return observed.has_quorum and all(member.alive for member in observed.members)


def degraded(observed):
    return next(condition for condition in analyze(observed).conditions if condition.type == "Degraded")


async def start_followers(etcd):
    etcd.start_voter()
    etcd.start_voter()
    observed = await observe_until(all_alive, etcd)
    return sorted((member for member in observed.members if not member.leader), key=lambda member: member.ordinal)


async def test_no_step_relies_on_a_follower_that_cannot_send(etcd):
    muted, other = await start_followers(etcd)
    etcd.mute(ADDRESSES[muted.pod])

    observed = await observe(etcd, outdated="abc")
    async with session(ADDRESSES[muted.pod], etcd.port) as member:
        assert (await member.status()).leader_id == observed.leader.id
    assert next_actions(observed) == []
    for call in (
        calls.RestartMember(other.pod, "uid", other.id),
        calls.RemoveMember(other.pod, other.id),
        calls.Defragment(other.pod, other.id),
        calls.MoveLeader(observed.leader.id, muted.id, muted.pod),
    ):
        assert unmet_precondition(call, observed), call
    assert degraded(observed).status == "True"
    assert f"{muted.pod} cannot complete a linearizable read" in degraded(observed).message

    # This is what the restart would have done. Reading the alarms takes a Raft entry.
    etcd.members[ADDRESSES[other.pod]].stop()
    async with session(ADDRESSES[observed.leader.pod], etcd.port) as leader:
        with pytest.raises(EtcdError):
            await leader.alarms()

    etcd.heal()
    etcd.members[ADDRESSES[other.pod]].start()
    assert degraded(await observe_until(all_alive, etcd)).reason == "Healthy"


@pytest.mark.parametrize("etcd", [ETCD], indirect=True)
async def test_snapshot_is_not_taken_from_a_follower_that_cannot_send(etcd):
    muted, other = await start_followers(etcd)
    etcd.mute(ADDRESSES[muted.pod])
    candidates = SnapshotClient([etcd.url(address) for address in etcd.members]).candidates()
    assert select_member(c for c in candidates if c.id != other.id).id != muted.id


async def test_learner_that_cannot_send_is_not_promoted(etcd):
    """As the second voter, it would stop all writes."""
    learner = etcd.start()
    await observe_until(lambda observed: next_actions(observed) == ["PromoteMember db-1"], etcd)
    etcd.mute(learner)
    observed = await observe(etcd)
    assert next_actions(observed) == []
    assert unmet_precondition(calls.PromoteMember("db-1", observed.learner.id), observed)
    assert "db-1 cannot complete a linearizable read" in analyze(observed).reasons[0].message


async def test_alarms_and_authentication_neither_fake_nor_hide_the_partition(etcd, tmp_path):
    muted, other = await start_followers(etcd)
    async with rpc.insecure_channel(f"127.0.0.1:{etcd.port}") as channel:
        alarm = rpc.AlarmRequest(action="ACTIVATE", memberID=other.id, alarm="NOSPACE")
        await rpc.MaintenanceStub(channel).Alarm(alarm)
    etcd.enable_auth("secret")
    root = with_passwords(None, str(tmp_path), ["secret"])
    assert (await observe_until(all_alive, etcd, root)).alarms
    etcd.mute(ADDRESSES[muted.pod])
    observed = await observe(etcd, root)
    assert [member.pod for member in observed.members if not member.alive] == [muted.pod]


async def test_corrupt_alarm_does_not_make_a_member_count_as_down(etcd):
    """The healthy members must have a quorum for the corrupt one to be replaced."""
    await observe_until(all_alive, etcd)
    async with rpc.insecure_channel(f"127.0.0.1:{etcd.port}") as channel:
        await rpc.MaintenanceStub(channel).Alarm(rpc.AlarmRequest(action="ACTIVATE", memberID=1, alarm="CORRUPT"))
    assert (await observe_until(all_alive, etcd)).alarms


@pytest.mark.parametrize("etcd", etcd_releases("etcd-3.5.21"), indirect=True)
async def test_token_from_before_a_restore_does_not_make_a_member_count_as_down(etcd, tmp_path):
    """This release ignores the token of a status request, but a read waits for the Raft index in it."""
    etcd.enable_auth("secret")
    root = with_passwords(None, str(tmp_path), ["secret"])
    token_of(root).value = "abcdefghijklmnop.1000000"
    assert all_alive(await observe(etcd, root))
