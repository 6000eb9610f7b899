"""Nothing that triad sends to an upgraded member makes the members that still run etcd 3.4.23 panic."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from contextlib import suppress

import pytest

from etcd_operator.client.auth import apply_auth_change, read_auth_state
from etcd_operator.client.cluster import EtcdError, session
from etcd_operator.client.members import query_cluster
from etcd_operator.cluster import calls
from tests.integration.snapshot.conftest import Run
from tests.integration.snapshot.streaming import Rig, rig
from tests.support.etcd.ensemble import Ensemble
from tests.support.s3_fixtures import versitygw_only
from tests.support.versions import etcd_release
from tests.support.waiting import eventually

__all__ = ["rig"]
pytestmark = versitygw_only
OLD = "etcd-3.4.23"
NEW = etcd_release("etcd-3.5.35")
FIRST = "127.0.0.1"
SECOND = "127.0.0.2"


@pytest.fixture
def cluster(rig: Rig) -> Iterator[Ensemble]:
    """The first member leads and runs 3.4. The others run 3.5, so the streamer watches one of them."""
    ensemble = Ensemble(rig.folder, OLD)
    try:
        ensemble.start()
        ensemble.ctl("put", "a", "1")
        ensemble.start_voter(NEW)
        ensemble.start_voter(NEW)
        yield ensemble
    finally:
        ensemble.stop()


def assert_old_member_applies_the_log(cluster: Ensemble) -> None:
    def panic() -> list[str]:
        return [line for line in (cluster.folder / f"{FIRST}.log").read_text().splitlines() if "panic:" in line]

    try:
        cluster.ctl("put", "after", "1")
    finally:
        assert not panic()


def test_the_streamer_asks_for_the_auth_status_only_after_the_last_member_is_upgraded(rig: Rig, cluster: Ensemble):
    streamer = rig.streamer(cluster.url(SECOND))
    timeline = streamer.wait_until_recoverable(2).timeline
    assert Run(rig.folder, cluster.url(SECOND), rig.s3).end()["exit"] == 0
    assert_old_member_applies_the_log(cluster)

    cluster.upgrade(FIRST, NEW)
    eventually(lambda: any(base.auth for base in rig.store.bases(timeline)), streamer.report, 60)


@pytest.mark.parametrize("down", [False, True])
async def test_the_operator_logs_no_request_of_3_5_whether_or_not_the_old_member_responds(cluster: Ensemble, down):
    if down:
        cluster.members[FIRST].stop()
    addresses = {address: address for address in cluster.members}
    async with asyncio.timeout(60):
        while True:
            if (await query_cluster(addresses, 0, cluster.port, may_authenticate=True)).listed:
                break
            await asyncio.sleep(0.2)
    async with session(SECOND, cluster.port) as member:
        for call in (
            apply_auth_change(member, calls.AddUser("app"), lambda _: "secret"),
            read_auth_state(member),
            member.enable_downgrade("3.3.0"),
            member.cancel_downgrade(),
        ):
            with suppress(EtcdError):
                await call
    if down:
        cluster.members[FIRST].start()
    assert_old_member_applies_the_log(cluster)
    assert cluster.ctl("user", "list") == "", "3.4 would store the user with an empty password"
