"""A snapshot of each release, in each of its formats, gives a new server the same samples."""

import time

import msgspec
import pytest

from deploy.install.waiting import State, eventually
from tests.integration.prom.loopback import Prometheus
from tests.support.prom.snapshots import source
from tests.support.storages import s3_destination
from tests.upgrade.release import RELEASES

CASES = [
    *(pytest.param(commit, None, id=commit) for commit in RELEASES),
    *(pytest.param(commit, "Incremental", id=f"{commit}-incremental") for commit in ("e8eea342", "299cecc9")),
]


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    server = Prometheus(tmp_path_factory.mktemp("server"), admin=True)
    server.start()
    eventually(lambda: State(bool(server.samples(time.time() - 3, "up")), "no samples yet"), 60)
    yield server
    server.stop()


@pytest.mark.parametrize(("commit", "format"), CASES)
def test_a_snapshot_is_recovered(commit, format, releases, today, server, s3, tmp_path):
    prefix = f"{commit}/{format or 'default'}".lower()
    until = time.time() - 3  # later scrapes may still be under way
    options = {"url": server.url, "data": server.data, "owner": prefix, "owner_uid": "old", "format": format}
    releases[commit].run("prom_operator", "snapshot", prefix=f"{prefix}/shard-0", label="s", schedule="s", **options)

    restored = Prometheus(tmp_path, scrapes=False)
    sources = msgspec.json.encode(source(s3_destination(s3), prefix=prefix)).decode()
    today.run("prom_operator", "restore", data=restored.data, prefix=prefix, source=sources)
    restored.start()
    try:
        samples = restored.samples(until)
    finally:
        restored.stop()
    assert samples
    assert samples == server.samples(until)
