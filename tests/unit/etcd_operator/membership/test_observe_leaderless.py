"""Members without a leader. The server stands in for one that is replaying its log, which is too brief to catch."""

from contextlib import asynccontextmanager
from unittest.mock import AsyncMock

import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer
from msgspec.structs import replace

from etcd_operator.client.members import ClusterReport
from etcd_operator.membership import observe_leaderless
from etcd_operator.membership.observe_leaderless import read_leaderless

HOST = "127.0.0.1"


@asynccontextmanager
async def member(*applied_indexes, members='[{"id": 10}]', revision="etcd_debugging_mvcc_current_revision 7"):
    """Yield a port that serves the peer API, and metrics with the next applied index on each request."""
    indexes = iter(applied_indexes)

    async def handle(request):
        if request.path == "/members":
            return web.Response(text=members, headers={"X-Etcd-Cluster-ID": "c1"})
        applied = f"etcd_server_proposals_applied_total {next(indexes)}"
        return web.Response(text=f'etcd_server_id{{server_id="a"}} 1\n{applied}\n{revision}\n')

    async with RawTestServer(handle, host=HOST) as server:
        yield server.port


@pytest.fixture(autouse=True)
def _no_delay(monkeypatch):
    monkeypatch.setattr(observe_leaderless, "REPLAY_CHECK_SECONDS", 0)


async def test_member_is_reported_only_after_it_has_replayed_its_log():
    async with member(0, 4000, 8000, 9000, 9000) as port:
        assert await read_leaderless(HOST, (None,), port, port) is None
        assert await read_leaderless(HOST, (None,), port, port) is None
        status, _ = await read_leaderless(HOST, (None,), port, port)
    assert (status.member_id, status.cluster_id, status.raft_index) == (0xA, 0xC1, 9000)


@pytest.mark.parametrize("fault", [{"members": "<html>"}, {"revision": ""}])
async def test_member_without_a_member_list_or_a_revision_is_not_reported(fault):
    async with member(9000, 9000, **fault) as port:
        assert await read_leaderless(HOST, (None,), port, port) is None


@pytest.mark.parametrize(("clusters", "expected"), [((1, 1), {"db-0", "db-1"}), ((1, 2), set())])
async def test_members_of_an_unknown_cluster_count_only_if_they_agree_on_it(monkeypatch, clusters, expected):
    async with member(9000, 9000) as port:
        status, listed = await read_leaderless(HOST, (None,), port, port)
    answers = [(replace(status, cluster_id=cluster), listed) for cluster in clusters]
    monkeypatch.setattr(observe_leaderless, "read_leaderless", AsyncMock(side_effect=answers))
    report = await observe_leaderless.with_leaderless_members(
        ClusterReport(), {"db-0": HOST, "db-1": HOST}, 0, AsyncMock()
    )
    assert report.answers.keys() == expected
