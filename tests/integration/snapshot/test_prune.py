"""`triad backups prune` with its real Jobs, on the backups of real etcd clusters."""

import json
import time
from contextlib import ExitStack

import pytest

from common.cli import terminal
from common.cli.backup import bucket
from common.cli.errors import CommandError
from common.features.backups.programs.list_program import ListRequest
from common.features.backups.workloads.arguments import format_args
from common.storage.backends import open_storage
from etcd_operator.backup.jobs.backups import FORMAT
from tests.integration.snapshot.test_replay_histories import Restores
from tests.support.cli.local_jobs import LocalJobs
from tests.support.etcd.history import running
from tests.support.pruning import Pruner
from tests.support.s3_fixtures import MinIOBucket
from tests.support.servers import Etcd
from tests.support.storages import job_options, s3_destination, stored_keys, volume
from tests.support.streamer import PREFIX, QUICK, Streamer
from tests.support.versions import ETCD

PRUNE = ("backups", "prune", "db", "--min-age=0")


class Succession:
    """The cluster `old` has a snapshot and a continuous backup. `new` was restored from that, and has the same."""

    def __init__(self, folder, config, destination):
        self.api = LocalJobs(folder)
        self.storage = open_storage(config)
        self._folder = folder
        self._config = config
        self._live(Etcd(folder / "old"), "old")
        self.old_keys = {key for key in self.stored_keys() if not key.endswith((".branch", ".owner.json"))}
        time.sleep(1)  # times have whole seconds
        ancestry = Restores(folder, config).choose({"to-latest": True, "read-only": True})["chosen"]["ancestry"]
        self.expected = self._live(Etcd(folder / "new"), "new", ancestry=json.dumps(ancestry))
        schedule = {"name": "hourly", "schedule": "@hourly", "destination": destination}
        self.cluster = self.api.add("EtcdCluster", "db", {"version": "3.6.16", "snapshots": [schedule]}, uid="new")

    def _live(self, etcd, uid, **options):
        with running(etcd) as client, ExitStack() as stack:
            client.put(uid.encode())
            given = {"endpoint": etcd.url, "prefix": PREFIX, "owner": PREFIX, "owner-uid": uid, "schedule": "hourly"}
            done, _ = self.api.run(
                "etcd_operator", "snapshot", *format_args(job_options(self._config) | given | options)
            )
            assert done.returncode == 0, done.stderr
            streamer = Streamer(self._folder, etcd.url, self._config, **QUICK, owner_uid=uid, **options)
            stack.callback(streamer.stop)
            streamer.start()
            streamer.wait_until_recoverable(client.revision())
            streamer.wait_until_recoverable(revision := client.put(b"only in the continuous backup"))
            return client.keys(revision)

    def stored_keys(self):
        return {stored.key for stored in self.storage.scan("")}

    def assert_restorable(self, config=None):
        restores = Restores(self._folder, config or self._config)
        with restores.restored(restores.choose({"to-latest": True}), ETCD, 0) as client:
            assert client.keys(client.revision()) == self.expected


def on_s3(s3):
    return s3_destination(s3), {"bucket": s3.bucket, "endpoint": s3.url, "pathStyle": True, "secretName": "s3"}


@pytest.fixture(autouse=True)
def quick_polls(monkeypatch):
    monkeypatch.setattr(bucket, "POLL_SECONDS", 0)


@pytest.fixture
def in_bucket(tmp_path, s3):
    succession = Succession(tmp_path, *on_s3(s3))
    succession.api.mount("Secret", "s3", s3.keys)
    return succession


@pytest.fixture
def on_volume(tmp_path):
    config = volume(tmp_path / "backups")
    succession = Succession(tmp_path, config, {"volume": {"claimName": "backups"}})
    succession.api.mount("PersistentVolumeClaim", "backups", config.directory)
    return succession


@pytest.mark.parametrize("s3", ["versitygw", pytest.param("minio", marks=pytest.mark.compiled)], indirect=True)
def test_the_predecessor_goes_as_previewed_and_the_successor_restores(in_bucket, capsys):
    api = in_bucket.api
    sizes = {stored.key: stored.size for stored in in_bucket.storage.scan("")}
    assert api.triad(*PRUNE, "-o", "json") == 0
    shown = [item for item in json.loads(capsys.readouterr().out)["items"] if item["action"] == "Delete"]
    assert {(item["branch"], item["kind"]) for item in shown} == {("old", "snapshot"), ("old", "timeline")}
    assert in_bucket.stored_keys() == sizes.keys()

    assert api.triad(*PRUNE, "--delete", "--yes") == 0
    assert sizes.keys() - in_bucket.stored_keys() == in_bucket.old_keys
    assert sum(item["size"] for item in shown) == sum(sizes[key] for key in in_bucket.old_keys)
    in_bucket.assert_restorable()


def test_each_guard_keeps_the_predecessor(on_volume, capsys, monkeypatch):
    api = on_volume.api
    before = on_volume.stored_keys()
    assert api.triad("backups", "prune", "db", "--delete", "--yes") == 0
    assert "within --min-age" in capsys.readouterr().out
    with pytest.raises(CommandError, match="Confirmation is required"):
        api.triad(*PRUNE, "--delete")

    with monkeypatch.context() as patch:
        patch.setattr(terminal, "confirm", lambda *_: api.add("EtcdRestore", "late", {"clusterName": "db"}))
        with pytest.raises(CommandError, match="have changed, so nothing was deleted"):
            api.triad(*PRUNE, "--delete")
    api.objects[-1]["status"] = {"phase": "Failed"}

    for key in (key for key in before - on_volume.old_keys if key.endswith(".db")):
        on_volume.storage.write(key, on_volume.storage.read(key)[::-1])
    with pytest.raises(CommandError, match="could not be verified"):
        api.triad(*PRUNE, "--delete", "--yes")
    assert on_volume.stored_keys() == before


@pytest.mark.compiled
def test_a_deleted_cluster_goes_only_if_it_is_abandoned_and_a_kill_leaves_true_listings(on_volume, capsys):
    on_volume.api.objects.remove(on_volume.cluster)
    assert on_volume.api.triad("backups", "prune", "etcd/db", "--destination=pvc://backups", "--min-age=0") == 0
    assert "If nobody will recover it, add --abandon new" in capsys.readouterr().out
    pruner = Pruner(FORMAT, on_volume.storage, PREFIX)
    for _ in pruner.prune_in_steps(abandoned=("old", "new")):
        snapshots = [backup for backup in pruner.inventory().backups if backup.key]
        request = ListRequest(place=None, prefix=PREFIX)
        checks = FORMAT.verify(on_volume.storage, request, snapshots, False)
        assert [check for check in checks if check.result != "OK"] == []
    assert {key.split("/")[2] for key in on_volume.stored_keys()} == {".owner.json", ".lineage"}


@pytest.mark.compiled
def test_a_second_copy_is_pruned_only_by_name_and_after_its_source(on_volume, tmp_path, capsys):
    api = on_volume.api
    copy = {"schedule": "@daily", "destination": {"volume": {"claimName": "second"}}}
    on_volume.cluster["spec"]["snapshots"][0]["copy"] = copy
    with pytest.raises(CommandError, match="second does not exist"):
        api.triad(*PRUNE, "--delete", "--yes")
    second = volume(tmp_path / "second")
    api.mount("PersistentVolumeClaim", "second", second.directory)
    assert api.triad("backups", "copy", "db", "--to=pvc://second") == 0
    copied = set(stored_keys(second))

    assert api.triad(*PRUNE, "--schedule=hourly.copy", "--delete", "--yes") == 0
    assert "Prune the original first" in capsys.readouterr().out
    assert api.triad(*PRUNE, "--delete", "--yes") == 0
    assert set(stored_keys(second)) == copied
    assert api.triad(*PRUNE, "--schedule=hourly.copy", "--delete", "--yes") == 0
    assert [key for key in stored_keys(second) if key in on_volume.old_keys or "/.stream/1-" in key] == []
    assert api.triad("backups", "copy", "db", "--to=pvc://second") == 0
    on_volume.assert_restorable(second)


@pytest.mark.compiled
def test_one_locked_object_keeps_a_timeline_and_its_snapshots(tmp_path, minio, capsys):
    s3 = MinIOBucket(minio, lock="ENABLED")
    succession = Succession(tmp_path, *on_s3(s3))
    succession.api.mount("Secret", "s3", s3.keys)
    before_the_timeline = {key for key in succession.old_keys if key.endswith(("hourly.db", "hourly.db.json"))}
    for kind in ("/timelines/", ".db"):
        key = min(key for key in succession.old_keys - before_the_timeline if kind in key and "/bases/" not in key)
        s3.call("put_object_legal_hold", Key=key, LegalHold={"Status": "ON"})
        code = succession.api.triad(*PRUNE, "--delete", "--yes")
        assert "It has a legal hold" in capsys.readouterr().out
        assert code == (1 if kind == "/timelines/" else 0), "only the Job that deletes reads every lock"
        assert set(s3.delete_markers()) == before_the_timeline
