"""Incremental snapshots, coverage and drills, with a real Prometheus and real storage servers on loopback."""

import io
import json
import re
import shutil
import subprocess
import sys
import tarfile
import time
from contextlib import ExitStack
from pathlib import Path
from urllib.request import urlopen

import msgspec
import pytest

from common.features.backups.programs.entrypoint import retry_failures
from common.storage.backends import open_storage
from common.storage.failure import Failure
from prom_operator.client.replica import PrometheusClient
from prom_operator.restore.jobs import drill
from prom_operator.restore.jobs.volume import STAGING_DIR
from tests.integration.prom.loopback import Prometheus
from tests.support import storages
from tests.support.job_programs import ROOT, Jobs, failed_checks
from tests.support.prom.promtool import create_blocks
from tests.support.prom.snapshots import (
    FOLDER,
    FORMATS,
    PREFIX,
    START,
    FakeServer,
    block_keys,
    files_of,
    floats,
    records_of,
    recover,
    source,
    write_block,
    write_segment,
)
from tests.support.s3_fixtures import MinIOBucket, minio, s3, versitygw_only
from tests.support.storages import azurite, fake_gcs

__all__ = ["azurite", "fake_gcs", "minio", "s3"]


def minutes(start, end):
    return list(range(START + start * 3600, START + end * 3600, 60))


@pytest.fixture
def start(tmp_path):
    """Starts a server on <name>/data, after adding the series `a` and `b` for a range of hours."""

    def started(name, *flags, hours=None):
        server = Prometheus(tmp_path / name, scrapes=False, admin=True)
        if hours:
            create_blocks(server.data, (f"{series} {at} {at}" for series in "ab" for at in minutes(*hours)))
        stack.callback(server.stop)
        server.start("--storage.tsdb.max-block-duration=2h", *flags)
        retry_failures(PrometheusClient(server.url).version, 60)
        return server

    (tmp_path / "restored/data").mkdir(parents=True)
    with ExitStack() as stack:
        yield started


@pytest.fixture
def jobs(tmp_path):
    return Jobs("prom_operator", tmp_path, storages.volume(tmp_path / "bucket"), PREFIX)


def snapshot(jobs, server, format="Incremental"):
    time.sleep(1 - time.time() % 1)  # keys have a resolution of one second
    options = {"owner": "m/p", "owner_uid": "u", "label": "s", "schedule": "s", "keep": 1, "shards": 1}
    result = jobs.run("snapshot", url=server.url, data=server.data, prefix=FOLDER, format=format, **options)
    assert result["exit"] == 0, result
    return result


def times(server, series):
    found = PrometheusClient(server.url).get("/api/v1/query", {"query": f"{series}[2d]", "time": START + 86400})
    return [at for one in found["result"] for at, _ in one["values"]]


def admin(server, call):
    urlopen(f"{server.url}/api/v1/admin/tsdb/{call}", b"", timeout=30).close()


@versitygw_only
def test_encrypted_snapshot_with_deleted_series_is_copied_downloaded_and_drilled(s3, start, tmp_path):
    keys = storages.secret_folder(tmp_path / "age", key__txt=storages.age_key())
    jobs = Jobs("prom_operator", tmp_path, storages.encrypted(storages.s3_destination(s3), keys), PREFIX)
    server = start("server", hours=(0, 4))
    snapshot(jobs, server)
    before = set(block_keys(jobs.config))
    admin(server, "delete_series?match[]=a")
    key = snapshot(jobs, server)["taken"][0]
    changed = {key for key in before ^ set(block_keys(jobs.config)) if "/wal-" not in key}
    assert {re.search(r"/\w{26}-(\w+)", key)[1] for key in changed} == {"meta", "tombstones"}
    assert [result for result, _ in jobs.verify().values()] == ["OK"]

    copies = jobs.at(storages.encrypted(storages.volume(tmp_path / "copy"), keys))
    assert failed_checks(jobs.copy(copies.config, PREFIX)) == []
    with tarfile.open(fileobj=io.BytesIO(copies.download()[1][0])) as archive:
        blocks = [member for member in archive if not member.name.startswith("wal/")]
        assert {member.name: archive.extractfile(member).read() for member in blocks} == files_of(server.data)

    sources = msgspec.json.encode(source(copies.config)).decode()
    assert copies.run("restore", data=tmp_path / "restored/data", source=sources, no_hold=True)["key"] == key
    restored = start("restored")
    assert (times(restored, "a"), times(restored, "b")) == ([], minutes(0, 4))
    message = tmp_path / "drill"
    command = [sys.executable, "-m", "prom_operator", "drill", f"--data={restored.data}", f"--url={restored.url}"]
    subprocess.run([*command, f"--termination-log={message}"], cwd=ROOT, check=True)
    assert "returned samples for 2 of 2 blocks" in json.loads(message.read_text())["note"]
    with pytest.raises(Failure, match="returns no samples"):
        drill.run_drill(restored.data, PrometheusClient(start("empty").url))


@pytest.mark.parametrize("format", FORMATS)
def test_samples_from_before_a_lost_disk_are_kept_and_recovered(jobs, start, tmp_path, format):
    snapshot(jobs, start("lost", hours=(0, 4)), format)
    assert snapshot(jobs, start("new", hours=(3, 6)), format)["warning"].startswith("CoverageShrank: ")
    assert len(recover(jobs.config, tmp_path / "restored/data").parts) == 2
    restored = start("restored")
    assert times(restored, "a") == minutes(0, 6)
    assert "warning" not in snapshot(jobs, restored, format)


@pytest.mark.parametrize("cause", ["time", "size", "user"])
def test_what_the_server_deletes_on_purpose_is_not_missing(jobs, start, cause):
    server = start("server", hours=(0, 4))
    size = snapshot(jobs, server)["taken"][2]
    if cause == "user":
        admin(server, f"delete_series?match[]=a&match[]=b&end={START + 7199}")
        admin(server, "clean_tombstones")
    else:
        limit = "1h" if cause == "time" else f"{size * 3 // 4}B"
        server = start("other", f"--storage.tsdb.retention.{cause}={limit}", hours=(0, 4))
    assert times(server, "a") == minutes(2, 4)
    result = snapshot(jobs, server)
    assert (result.get("warning"), result["deleted"]) == (None, 1)


def test_server_starts_on_the_volume_of_a_killed_restore(start, tmp_path):
    write_block(tmp_path / "restored/data" / STAGING_DIR, 0, 2)
    assert not (start("restored").data / STAGING_DIR).exists()


@pytest.mark.parametrize("service", ["azurite", pytest.param("fake_gcs", marks=pytest.mark.compiled)])
def test_blocks_are_shared_and_deleted_on_other_backends(request, tmp_path, service):
    config = request.getfixturevalue(service).destination()
    server = FakeServer(tmp_path / "server", (0, 2, 2 << 20), (2, 4))
    server.back_up(config, 4)
    shutil.rmtree(server.blocks[1])
    write_block(server.data, 2, 6)
    assert server.back_up(config, 6, count=1).uploaded < 10_000
    assert len(block_keys(config)) == 8
    recover(config, tmp_path / "restored")
    assert files_of(tmp_path / "restored") == files_of(server.data)


def test_shared_block_is_locked_as_long_as_its_newest_snapshot(minio, tmp_path):
    locked = MinIOBucket(minio, lock="COMPLIANCE")
    config = storages.s3_destination(locked)
    server = FakeServer(tmp_path / "server", (0, 2))
    server.back_up(config, 2)
    time.sleep(1)  # locks have a resolution of one second
    result = server.back_up(config, 3)
    assert result.warning == ""
    bucket = open_storage(config)
    ends = [int(bucket.lock(key, START).until) for key in (result.taken.key, *block_keys(config))]
    assert ends[0] <= min(ends[1:])
    assert server.back_up(config, 4, count=1).warning.startswith("ObjectLocked: Retention kept 2")
    assert locked.delete_markers() == []


def test_manual_restores_a_snapshot_without_triad(jobs, tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", str(Path(sys.executable).parent), prepend=":")
    server = FakeServer(tmp_path / "server", (0, 2), (2, 4))
    write_segment(server.data / "wal/00000000", floats(4.5))
    server.back_up(jobs.config, 4, label="nightly")
    script = re.search(r"```bash\n(.*?)```", (ROOT / "docs/prometheus/snapshot-format.md").read_text(), re.DOTALL)[1]
    subprocess.run(["bash", "-ec", script], cwd=tmp_path / "bucket" / FOLDER, check=True)
    assert files_of(tmp_path / "bucket" / FOLDER / "data") == files_of(server.data)
    assert records_of(tmp_path / "bucket" / FOLDER / "data") == [floats(4.5)]
