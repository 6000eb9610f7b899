"""Reading a real etcd member that restarted without a quorum."""

import asyncio
import json

import pytest

from etcd_operator.client.cluster import fetch_statuses
from etcd_operator.membership.observe_leaderless import read_leaderless
from etcd_operator.tls.observation import Credentials
from tests.support.certificates import CLIENT, SERVER, ca, certificate, secret_data, write_secret
from tests.support.etcd.ensemble import Ensemble
from tests.support.ports import free_port
from tests.support.versions import ETCD, PACKAGED_ETCD, etcd_releases

SURVIVOR = "127.0.0.1"
PLAINTEXT = (None,)
PEER_NAME = "db-0.db.default.svc"
MINORS = etcd_releases("etcd-3.4.23", "etcd-3.5.21", "etcd-3.5.35", "etcd-3.6.16", "etcd-3.7.3")


@pytest.fixture
def cluster(request, tmp_path):
    """Two voters that have stored a key."""
    ensemble = Ensemble(tmp_path, getattr(request, "param", ETCD))
    try:
        ensemble.start()
        ensemble.start()
        (learner,) = (m for m in json.loads(ensemble.ctl("member", "list", "-wjson"))["members"] if m.get("isLearner"))
        ensemble.ctl("member", "promote", f"{learner['ID']:x}")
        ensemble.ctl("put", "kept", "yes")
        ensemble.ctl("put", "last", "may not be known to be committed after a crash")
        yield ensemble
    finally:
        ensemble.stop()


async def await_leaderless(cluster, credentials, peer_port):
    async with asyncio.timeout(60):
        while True:
            if found := await read_leaderless(SURVIVOR, credentials, cluster.metrics_port, peer_port):
                return found
            await asyncio.sleep(0.2)


@pytest.mark.parametrize("cluster", MINORS, indirect=True)
async def test_restarted_survivor_reports_the_data_that_a_rebuild_keeps(cluster):
    before = (await fetch_statuses([SURVIVOR], cluster.port))[SURVIVOR]
    assert await read_leaderless(SURVIVOR, PLAINTEXT, cluster.metrics_port, cluster.peer_port) is None
    cluster.stop()
    cluster.members[SURVIVOR].start()

    status, members = await await_leaderless(cluster, PLAINTEXT, cluster.peer_port)
    assert await fetch_statuses([SURVIVOR], cluster.port) == {}
    assert (status.member_id, status.cluster_id, status.version) == (
        before.member_id,
        before.cluster_id,
        before.version,
    )
    assert before.revision - 1 <= status.revision <= before.revision
    assert [member.learner for member in members] == [False, False]

    cluster.stop()
    cluster.members[SURVIVOR].start("--force-new-cluster")
    rebuilt = json.loads(cluster.ctl("get", "kept", "-wjson"))
    assert rebuilt["count"] == 1
    assert rebuilt["header"]["revision"] >= status.revision
    assert len(json.loads(cluster.ctl("member", "list", "-wjson"))["members"]) == 1


async def test_peer_port_with_tls_is_read_only_with_a_member_certificate(cluster):
    authority = ca("etcd")
    port = free_port()
    peer = certificate("etcd-peer", authority, names=["*.db.default.svc"], usages=(SERVER, CLIENT))
    write_secret(cluster.folder, secret_data(peer, authority))
    prefix = "experimental-" if ETCD == PACKAGED_ETCD else ""
    cluster.stop()
    cluster.members[SURVIVOR].start(
        f"--listen-peer-urls=https://{SURVIVOR}:{port}",
        f"--peer-cert-file={cluster.folder}/tls.crt",
        f"--peer-key-file={cluster.folder}/tls.key",
        f"--peer-trusted-ca-file={cluster.folder}/ca.crt",
        "--peer-client-cert-auth",
        f"--peer-cert-allowed-hostname={PEER_NAME}",
        f"--{prefix}peer-skip-client-san-verification",
    )
    member, client = (
        Credentials(ca_bundle=authority.certificate, server_name=PEER_NAME, certificate=c.certificate, key=c.key)
        for c in (peer, certificate("root", authority, usages=(CLIENT,)))
    )

    _, members = await await_leaderless(cluster, (None, member), port)
    assert len(members) == 2
    assert await read_leaderless(SURVIVOR, (client, None), cluster.metrics_port, port) is None
