"""Snapshots of the samples that a real Prometheus has only in its write-ahead logs. Its admin API is off."""

import shutil
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from itertools import count
from urllib.request import urlopen

import pytest

from common.features.backups.formats.manifest import Owner
from common.features.backups.programs.entrypoint import retry_failures
from common.sdk import Failure
from common.storage.backends import open_storage
from deploy.install.waiting import State, eventually
from prom_operator.backup.jobs import backup, capture
from prom_operator.backup.jobs.listing import all_snapshots
from prom_operator.client.replica import PrometheusClient
from prom_operator.restore.jobs.drill import run_drill
from tests.integration.prom.loopback import Prometheus
from tests.support import storages
from tests.support.job_programs import Jobs, failed_checks
from tests.support.prom.remote_write import send
from tests.support.prom.snapshots import FOLDER, FORMATS, PREFIX, START, recover, restore

ALL_SERIES = '{__name__=~".+"}'


class Server(Prometheus):
    """Remembers the samples that it has acknowledged."""

    def __init__(self, folder, **options):
        super().__init__(folder, scrapes=False, **options)
        self.client = PrometheusClient(self.url)
        self.written = []

    def start(self, *flags):
        super().start(*flags)
        retry_failures(self.client.version, 60)

    def write(self, minutes, *metrics):
        """Send a sample of each metric for each minute after START, in one request."""
        samples = [(metric, START + 60 * minute, len(metric) + minute) for minute in minutes for metric in metrics]
        send(self.url, samples)
        self.written += samples

    def advance(self, hour):
        """Write an hour of samples, of which every other one is late."""
        self.write(range(60 * hour + 1, 60 * hour + 60, 2), "steady", f"only_in_hour_{hour}")
        self.write(range(60 * hour, 60 * hour + 60, 2), "steady")

    def stored(self):
        query = {"query": f"{ALL_SERIES}[14d]", "time": START + 13 * 86400}
        found = self.client.get("/api/v1/query", query, 60)["result"]
        return {(one["metric"]["__name__"], at, float(value)) for one in found for at, value in one["values"]}

    def metric(self, name):
        metric = f"prometheus_tsdb_{name}"
        return self.client.metrics(metric)[metric]

    def head_hours(self):
        return (self.metric("head_max_time") - self.metric("head_min_time")) / 3600_000

    def wait_for(self, done, what):
        eventually(lambda: State(done(), what), 60)

    def back_up(self, config, second, format="Incremental"):
        request = backup.SnapshotRequest(
            place=config, owner=Owner(uid="u"), url=self.url, data=self.data, prefix=FOLDER, label="s", format=format
        )
        return backup.take_snapshot(request, lambda: START + second)[0]


@pytest.fixture
def start(tmp_path):
    def started(name, *flags, receives=True, admin=False):
        server = Server(tmp_path / name, receives=receives, admin=admin)
        stack.callback(server.stop)
        server.start(*flags)
        return server

    (tmp_path / "restored/data").mkdir(parents=True)
    with ExitStack() as stack:
        yield started


@pytest.fixture
def config(tmp_path):
    return storages.volume(tmp_path / "bucket")


def state_of(data):
    """The server updates its list of active queries by itself."""
    return {path: path.stat().st_mtime_ns for path in (data, *data.rglob("*")) if path.name != "queries.active"}


@pytest.mark.parametrize("format", FORMATS)
def test_late_samples_survive_an_encrypted_snapshot_its_copy_and_two_starts(start, config, tmp_path, format):
    server = start("server")
    server.write([110], "meter")
    for minute in range(10, 110):  # fills three chunks, which the server maps to chunks_head
        server.write([minute], "meter")
    before = state_of(server.data)
    keys = storages.secret_folder(tmp_path / "age", key__txt=storages.age_key())
    jobs = Jobs("prom_operator", tmp_path, storages.encrypted(config, keys), PREFIX)
    options = {"owner": "m/p", "owner_uid": "u", "volume_uid": "v", "label": "s", "format": format}
    result = jobs.run("snapshot", url=server.url, data=server.data, prefix=FOLDER, **options)
    assert result["exit"] == 0, result
    assert state_of(server.data) == before
    (snapshot,) = all_snapshots(open_storage(jobs.config), PREFIX)
    assert snapshot.covers.parts[0].ranges == (((START + 600) * 1000, (START + 6600) * 1000 + 1),)

    copy = storages.encrypted(storages.volume(tmp_path / "copy"), keys)
    assert failed_checks(jobs.copy(copy, PREFIX)) == []
    assert [result for result, _ in jobs.at(copy).verify().values()] == ["OK"]
    restore(copy, tmp_path / "restored/data")
    restored = start("restored", receives=False)
    assert restored.stored() == set(server.written)
    restored.stop()
    restored.start()
    assert restored.stored() == set(server.written)


@pytest.mark.parametrize(
    "flag",
    ["--storage.tsdb.wal-compression", "--no-storage.tsdb.wal-compression", "--storage.tsdb.wal-compression-type=zstd"],
)
def test_records_of_several_pages_are_read_with_each_compression(start, config, tmp_path, flag):
    server = start("server", flag)
    metrics = [f"metric_{number**5}" for number in range(3000)]
    server.write([5, 6], *metrics)
    server.write([1, 2], *metrics)
    server.back_up(config, 1)
    restore(config, tmp_path / "restored/data")
    assert start("restored").stored() == set(server.written)


@pytest.mark.parametrize("format", FORMATS)
def test_server_deletes_every_file_during_the_upload(start, config, tmp_path, monkeypatch, format):
    server = start("server", "--storage.tsdb.retention.time=1d")
    hours = count()

    def advance_until(done):
        def step():
            if not done():
                server.advance(next(hours))
            return State(done(), "the server is compacting")

        eventually(step, 90)

    def read_head(tsdb):
        files = [server.data / file.name for file in (*tsdb.block_files, *tsdb.wal, *tsdb.wbl)]
        for _ in range(30):
            server.advance(next(hours))
        advance_until(lambda: not any(path.exists() for path in files))
        return head(tsdb)

    advance_until(lambda: any(server.data.glob("wal/checkpoint.*[0-9]")))
    acknowledged = set(server.written)
    head = backup.Head
    monkeypatch.setattr(backup, "Head", read_head)
    assert server.back_up(config, 1, format).warning == ""
    restore(config, tmp_path / "restored/data")
    assert start("restored").stored() == acknowledged


def test_snapshots_during_constant_compaction_have_every_acknowledged_sample(start, config, tmp_path, monkeypatch):
    """On a busy machine, this server changes its files faster than they can be listed. It then lets a Job catch up."""
    server = start("server")
    server.advance(0)
    stop = threading.Event()
    open_all = capture._open_all
    lost_races = 0

    def count_lost_races(*arguments):
        nonlocal lost_races
        tsdb = open_all(*arguments)
        lost_races = lost_races + 1 if tsdb is None else 0
        return tsdb

    monkeypatch.setattr(capture, "_open_all", count_lost_races)

    def write():
        for hour in range(1, 280):
            server.advance(hour)
            # A server that falls behind compacts many blocks before it truncates its logs once.
            while not stop.wait(0.02) and (server.head_hours() > 4 or lost_races >= 5):
                pass
            if stop.is_set():
                return

    snapshots = {}
    with ThreadPoolExecutor() as pool:
        writing = pool.submit(write)
        try:
            for number in range(6):
                server.wait_for(lambda n=number: server.metric("checkpoint_creations_total") > n, "no new checkpoint")
                acknowledged = set(server.written)
                result = server.back_up(config, number, FORMATS[number % 2])
                assert result.warning == ""
                snapshots[result.taken.key] = acknowledged
        finally:
            stop.set()
        writing.result()
    server.stop()
    for number, (key, acknowledged) in enumerate(snapshots.items()):
        (tmp_path / str(number)).mkdir()
        restore(config, tmp_path / f"{number}/data", key=key)
        restored = start(str(number))
        assert acknowledged <= restored.stored() <= set(server.written)
        restored.stop()


@pytest.mark.parametrize("format", FORMATS)
def test_recovery_has_the_heads_of_all_lost_disks_and_makes_blocks_of_them(start, config, tmp_path, format):
    expected = set()
    for disk, hours in enumerate([range(5), [6], range(8, 13)]):
        server = start(f"disk-{disk}", admin=True)
        server.write([60 * hours[0]], f"only_on_disk_{disk}")
        for hour in hours:
            server.advance(hour)
        server.write([60 * hours[-1] + 58], "deleted")
        urlopen(f"{server.url}/api/v1/admin/tsdb/delete_series?match[]=deleted", b"", timeout=30).close()
        server.back_up(config, disk, format)
        expected |= {sample for sample in server.written if sample[0] != "deleted"}
        server.stop()
    assert len(recover(config, tmp_path / "restored/data").parts) == 3
    restored = start("restored", receives=False)
    assert restored.stored() == expected
    assert "compared samples of the logs" in run_drill(restored.data, restored.client).note
    restored.stop()

    again = storages.volume(tmp_path / "second-bucket")
    restored = start("restored")
    restored.back_up(again, 1, format)
    (tmp_path / "second").mkdir()
    restore(again, tmp_path / "second/data")
    assert start("second").stored() == expected

    restored.write(range(13 * 60, 18 * 60), "steady")
    restored.wait_for(lambda: not (restored.data / "wbl/00000000").exists(), "the WBL is not compacted yet")
    restored.stop()
    restored.start()
    assert restored.stored() == expected | set(restored.written)


def test_block_of_another_replica_does_not_hide_the_newest_head(start, config, tmp_path):
    first = start("first")
    first.write(range(200), "old")
    first.wait_for(lambda: any(first.data.glob("*[0-9A-Z]/meta.json")), "there is no block yet")
    first.back_up(config, 1)
    second = start("second")
    second.write(range(100, 210), "new")
    second.back_up(config, 2)
    recover(config, tmp_path / "restored/data")
    assert start("restored", receives=False).stored() == {*first.written, *second.written}


def test_drill_fails_if_the_server_lacks_the_late_samples_or_has_other_values(start, config, tmp_path):
    server = start("server")
    server.advance(0)
    server.back_up(config, 1)
    data = tmp_path / "restored/data"
    restore(config, data)
    shutil.copytree(data, tmp_path / "partial/data", ignore=shutil.ignore_patterns("wbl"))
    assert run_drill(data, start("restored").client).note.endswith("returned 9 of 9 compared samples of the logs")
    with pytest.raises(Failure, match=r"returns \d of \d compared samples of w[ab]l/"):
        run_drill(data, start("partial").client)
    altered = start("altered")
    send(altered.url, [(metric, at, value + 1) for metric, at, value in sorted(server.written)])
    with pytest.raises(Failure, match="returns 0 of 6 compared samples of wal/"):
        run_drill(data, altered.client)
