"""What a live import reads from real members: their list and status, and which peers reach each other."""

from __future__ import annotations

import asyncio

import pytest

from etcd_operator.auth.login import with_passwords
from etcd_operator.live_import.observe_source import DENIED, SourceClient
from etcd_operator.membership.observe_metrics import read_metrics
from tests.support.etcd.ensemble import Ensemble
from tests.support.ports import free_port
from tests.support.servers import Process, program
from tests.support.versions import ETCD, etcd_releases

FIRST = "127.0.0.1"
LEARNER = "127.0.0.2"


@pytest.fixture
def start(tmp_path):
    started = []

    def start(module):
        folder = tmp_path / str(len(started))
        folder.mkdir()
        started.append(Ensemble(folder, module))
        started[-1].start()
        return started[-1]

    yield start
    for ensemble in started:
        ensemble.stop()


async def until(read, wanted):
    async with asyncio.timeout(90):
        while not wanted(found := await read()):  # noqa: ASYNC110 - another process changes it
            await asyncio.sleep(0.3)
    return found


async def query(sources, password=None, wanted=lambda report: report.listed):
    endpoints = [source.url(FIRST) for source in sources]
    credentials = password and with_passwords(None, f"{sources[0].folder}{password}", [password])
    return await until(lambda: SourceClient(endpoints, "default", credentials).query(check_auth=True), wanted)


@pytest.mark.parametrize("module", etcd_releases("etcd-3.4.23", "etcd-3.7.3"))
async def test_metrics_show_that_a_learner_that_keeps_up_cannot_be_reached(start, module):
    """Its peer URL has a port on which nothing listens. Raft needs only the connections that the learner opens."""
    source = start(module)
    (voter,) = (await query([source])).listed
    advertised = f"http://{LEARNER}:{free_port()}"
    source.ctl("member", "add", "new", "--learner", f"--peer-urls={advertised}")
    flags = {
        "name": "new", "data-dir": source.folder / "new", "initial-cluster-state": "existing",
        "listen-client-urls": source.url(LEARNER), "advertise-client-urls": source.url(LEARNER),
        "listen-peer-urls": f"http://{LEARNER}:{free_port()}", "initial-advertise-peer-urls": advertised,
        "initial-cluster": f"source.{voter.id:x}={voter.peer_urls[0]},new={advertised}",
    }  # fmt: skip
    words = [str(program(module, "server")), *(f"--{name}={value}" for name, value in flags.items())]
    learner = source.members[LEARNER] = Process(words, source.port, source.folder / "new.log", address=LEARNER)
    learner.start()

    ours = await until(lambda: read_metrics(LEARNER, source.port), lambda m: m and m.reached and m.has_leader)
    assert (ours.reached, ours.version) == ({voter.id}, module.removeprefix("etcd-"))
    assert ours.applied_index > 0
    theirs = await until(lambda: read_metrics(FIRST, source.port), bool)
    assert (theirs.id, theirs.reached) == (voter.id, set())

    learner.stop()
    words = [word if not word.startswith("--listen-peer") else f"--listen-peer-urls={advertised}" for word in words]
    source.members[LEARNER] = Process(words, source.port, source.folder / "new.log", address=LEARNER)
    source.members[LEARNER].start()
    await until(lambda: read_metrics(FIRST, source.port), lambda m: m and m.reached == {ours.id})


@pytest.mark.parametrize("module", etcd_releases("etcd-3.5.21", "etcd-3.6.16"))
async def test_source_with_authentication_needs_the_right_password(start, module):
    """3.5.21 gives its status and member list to anyone."""
    source = start(module)
    assert (await query([source], "unused")).tokens == ""
    source.enable_auth("right")
    for password in (None, "wrong"):
        assert not (await query([source], password, lambda report: report.problem == DENIED)).listed
    report = await query([source], "right")
    assert report.tokens == "simple"

    client = SourceClient([source.url(FIRST)], "default", with_passwords(None, str(source.folder), ["right"]))
    assert await client.find(report.listed, report.cluster_id + 1) == {}
    found = await until(lambda: client.find(report.listed, report.cluster_id), bool)
    assert [(a.address.host, a.address.port) for a in found.values()] == [(FIRST, source.port)]


async def test_endpoints_of_two_clusters_give_no_member_list(start):
    sources = [start(ETCD), start(ETCD)]
    report = await query(sources, wanted=lambda report: "different clusters" in report.problem)
    assert not report.listed
