"""Membership changes in a real etcd cluster whose leader considers a working member disconnected."""

import asyncio

import pytest

from etcd_operator.client.cluster import UnhealthyClusterError, session
from etcd_operator.cluster.act import add_member, remove_member
from etcd_operator.live_import.observation import SourceAddress
from tests.support.etcd.ensemble import Ensemble
from tests.support.ports import free_port
from tests.support.versions import ETCD

NEW = "http://127.0.0.4:2380"


@pytest.fixture
def ensemble(tmp_path):
    """The last member connects to the others, but they cannot connect to it."""
    ensemble = Ensemble(tmp_path, ETCD)
    try:
        ensemble.start()
        ensemble.start_voter()
        last = ensemble.start_voter()
        listed = next(line for line in ensemble.ctl("member", "list").splitlines() if f"//{last}:" in line)
        ensemble.ctl("member", "update", listed.partition(",")[0], f"--peer-urls=http://{last}:{free_port()}")
        ensemble.upgrade(last, ETCD)
        yield ensemble
    finally:
        ensemble.stop()


async def test_another_voter_adds_the_member_that_the_leader_refuses(ensemble):
    voters = [SourceAddress(address, ensemble.port, None) for address in ensemble.members]
    async with asyncio.timeout(60):
        while True:
            with pytest.raises(UnhealthyClusterError):
                await add_member(NEW, voters[:1], learner=True)
            try:
                await add_member(NEW, voters, learner=True)
                break
            except UnhealthyClusterError:
                await asyncio.sleep(0.5)
    async with session(voters[0].host, ensemble.port) as leader:
        assert [member.peer_urls for member in await leader.members() if member.learner] == [(NEW,)]


async def test_another_voter_removes_the_member_that_the_leader_refuses(ensemble):
    leader, leaving, last = (SourceAddress(address, ensemble.port, None) for address in ensemble.members)
    async with session(leader.host, ensemble.port) as member:
        (member_id,) = (one.id for one in await member.members() if f"//{leaving.host}:" in one.peer_urls[0])
    async with asyncio.timeout(60):
        while True:
            with pytest.raises(UnhealthyClusterError):
                await remove_member(member_id, [leader])
            try:
                await remove_member(member_id, [leader, last])
                break
            except UnhealthyClusterError:
                await asyncio.sleep(0.5)
    async with session(leader.host, ensemble.port) as member:
        assert await member.reaches_leader()
        assert member_id not in [one.id for one in await member.members()]
