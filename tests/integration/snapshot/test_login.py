"""Password login against real members. 3.5.16 and 3.5.21 report their status to anyone; the others only to root."""

from __future__ import annotations

import asyncio
import shutil
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path

import pytest
from aetcd import rpc

from common.storage.failure import Failure
from etcd_operator.auth.login import PasswordCredentials, with_passwords
from etcd_operator.backup.jobs.source import SnapshotClient
from etcd_operator.client.auth import read_auth_status
from etcd_operator.client.cluster import EtcdError, PermissionDeniedError, session
from etcd_operator.client.members import ClusterReport, query_cluster
from etcd_operator.membership.observe_leaderless import read_leaderless
from etcd_operator.tls.observation import Credentials
from tests.integration.snapshot.conftest import Run
from tests.support.certificates import CLIENT, SERVER, ca, certificate, secret_data, write_secret
from tests.support.etcd.ensemble import Ensemble
from tests.support.ports import free_port
from tests.support.s3_fixtures import Store
from tests.support.versions import ETCD, etcd_releases

FIRST = "127.0.0.1"
PASSWORD = "pä ss:word"
MINORS = etcd_releases("etcd-3.5.21", "etcd-3.5.35", "etcd-3.6.16", "etcd-3.7.3")


@pytest.fixture(params=MINORS)
def cluster(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Ensemble]:
    ensemble = Ensemble(tmp_path, request.param)
    try:
        ensemble.start()
        ensemble.enable_auth(PASSWORD)
        yield ensemble
    finally:
        ensemble.stop()


def root(cluster: Ensemble, *passwords: str, scope: str = "") -> PasswordCredentials:
    return with_passwords(None, f"{cluster.folder}{scope}", passwords)


async def observe(
    cluster: Ensemble, credentials: PasswordCredentials, until: Callable[[ClusterReport], object]
) -> ClusterReport:
    async with asyncio.timeout(60):
        while True:
            report = await query_cluster({a: a for a in cluster.members}, 0, cluster.port, credentials)
            if until(report):
                return report
            await asyncio.sleep(0.2)


async def is_enabled(cluster: Ensemble, credentials: PasswordCredentials) -> bool:
    async with session(FIRST, cluster.port, credentials) as member:
        return (await read_auth_status(member)).enabled


async def test_operator_reuses_its_token_and_follows_password_changes(cluster: Ensemble) -> None:
    credentials = root(cluster, "next", PASSWORD)
    assert await is_enabled(cluster, credentials)
    before = await observe(cluster, credentials, lambda report: report.listed)
    after = await observe(cluster, credentials, lambda report: report.listed)
    assert before.answers[FIRST].raft_index == after.answers[FIRST].raft_index, "each login is a Raft entry"

    async with session(FIRST, cluster.port, credentials) as member:
        await member.auth("UserChangePassword", name="root", password="next")
    with pytest.raises(PermissionDeniedError) as denied:
        await is_enabled(cluster, root(cluster, PASSWORD))
    assert PASSWORD not in f"{denied.value} {credentials!r}"
    report = await query_cluster({FIRST: FIRST}, 0, cluster.port, root(cluster, PASSWORD))
    assert report.denying or report.answers[FIRST].version in ("3.5.16", "3.5.21")
    assert await is_enabled(cluster, credentials)

    cluster.password = "next"
    cluster.ctl("auth", "disable")
    assert not await is_enabled(cluster, credentials)


@pytest.mark.parametrize("cluster", [ETCD], indirect=True)
async def test_learner_is_observed_and_lost_quorum_is_not_taken_for_a_denial(cluster: Ensemble) -> None:
    learner = cluster.start()
    credentials = root(cluster, PASSWORD)
    report = await observe(cluster, credentials, lambda report: len(report.answers) == 2 and report.listed)
    assert report.answers[learner].learner

    cluster.ctl("member", "promote", f"{report.answers[learner].member_id:x}")
    cluster.members[learner].stop()
    report = await observe(
        cluster, credentials, lambda report: report.local_lists and not report.answers[FIRST].leader_id
    )
    assert (report.listed, report.denying) == ((), ())
    restarted = await query_cluster({FIRST: FIRST}, 0, cluster.port, root(cluster, PASSWORD, scope="restarted"))
    assert (restarted.listed, restarted.denying) == ((), ())

    found = await read_leaderless(FIRST, (None,), cluster.metrics_port, cluster.peer_port)
    assert found is not None
    for name in ("member_id", "cluster_id", "raft_index", "revision", "version", "learner"):
        assert getattr(found[0], name) == getattr(report.answers[FIRST], name), name
    assert {(m.id, m.learner) for m in found[1]} == {(m.id, m.learner) for m in report.local_lists[FIRST]}


@pytest.mark.parametrize("cluster", etcd_releases("etcd-3.5.21", "etcd-3.7.3"), indirect=True)
async def test_token_from_before_a_restore_is_replaced(cluster: Ensemble) -> None:
    """Such a token names a Raft index that the new cluster has not reached, so calls hang."""
    async with session(FIRST, cluster.port, root(cluster, PASSWORD, scope="other")) as member:
        await member.advance_log(100)
    credentials = root(cluster, PASSWORD)
    assert await is_enabled(cluster, credentials)
    cluster.stop()
    shutil.rmtree(cluster.folder / FIRST)
    cluster.members[FIRST].start()
    cluster.password = ""
    cluster.enable_auth(PASSWORD)

    await observe(cluster, credentials, lambda report: report.listed)
    for _ in range(2):
        with suppress(EtcdError):
            await is_enabled(cluster, credentials)
    assert await is_enabled(cluster, credentials)


async def test_certificate_that_names_no_user_leads_to_a_login(cluster: Ensemble) -> None:
    """The Bitnami chart uses its server certificate for clients too."""
    authority = ca("corp")
    port = free_port()
    files = secret_data(certificate("etcd", authority, names=["etcd"], usages=(SERVER, CLIENT)), authority)
    write_secret(cluster.folder, files)
    cluster.stop()
    cluster.members[FIRST].start(
        f"--listen-client-urls={cluster.url(FIRST)},https://{FIRST}:{port}",
        f"--cert-file={cluster.folder}/tls.crt",
        f"--key-file={cluster.folder}/tls.key",
        f"--trusted-ca-file={cluster.folder}/ca.crt",
        "--client-cert-auth",
    )
    cluster.ctl("get", "a")
    tls = Credentials(ca_bundle=files["ca.crt"], server_name="etcd", certificate=files["tls.crt"], key=files["tls.key"])
    async with session(FIRST, port, with_passwords(tls, f"{cluster.folder}/hash", [PASSWORD])) as member:
        assert (await member.hash_kv(0))[0]
    async with session(FIRST, port, with_passwords(tls, f"{cluster.folder}/add", [PASSWORD])) as member:
        assert await member.add_learner(f"http://127.0.0.2:{cluster.peer_port}")


@pytest.mark.parametrize("cluster", etcd_releases("etcd-3.5.35"), indirect=True)
def test_snapshot_job_logs_in(cluster: Ensemble, s3: Store, tmp_path: Path) -> None:
    url = cluster.url(FIRST)
    file = tmp_path / "password"
    file.write_text(PASSWORD)
    assert Run(tmp_path, url, s3).end()["reason"] == "EtcdRefused"
    taken = Run(tmp_path, url, s3, user="root", password_file=file).end()
    assert taken["exit"] == 0, taken
    assert any(key.endswith(".db") for key in s3.files())


def test_blocking_client_rereads_the_password_file_and_watches(cluster: Ensemble, tmp_path: Path) -> None:
    url = cluster.url(FIRST)
    file = tmp_path / "password"
    file.write_text(PASSWORD)
    cluster.ctl("put", "a", "1")
    with SnapshotClient([url], password_file=str(file)).channel(url) as channel:
        assert rpc.KVStub(channel).Range(rpc.RangeRequest(key=b"a"), timeout=30).count == 1
        change = rpc.AuthUserChangePasswordRequest(name="root", password="next")
        rpc.AuthStub(channel).UserChangePassword(change, timeout=30)
        with pytest.raises(Failure, match="rejects the password of user root"):
            rpc.KVStub(channel).Range(rpc.RangeRequest(key=b"a"), timeout=30)
        file.write_text("next")
        request = rpc.WatchRequest(create_request=rpc.WatchCreateRequest(key=b"a", start_revision=1))
        responses = rpc.WatchStub(channel).Watch(iter([request]), timeout=30)
        assert next(r for r in responses if r.events or r.canceled).events[0].kv.value == b"1"
        responses.cancel()
