"""Verifying, copying and downloading the backups of a real etcd, across the kinds of storage."""

import hashlib
import json
import os
import shutil
import subprocess
import time
from contextlib import ExitStack

import pytest

from common.features.backups.programs.copying import Copier
from common.storage.backends import open_storage
from common.storage.transfer.storage import PART_BYTES
from etcd_operator.stream.jobs.streamer.merge import merge_segments
from tests.integration.snapshot.streaming import Rig
from tests.support.job_programs import TOKEN, Jobs, failed_checks
from tests.support.s3_fixtures import versitygw_only
from tests.support.storages import age_key, encrypted, s3_destination, secret_folder, stored_keys, volume
from tests.support.streamer import stream_store


def backed_up(folder, config, cleanup):
    """Return an etcd with a scheduled snapshot in the middle of a continuous backup, one revision to a segment."""
    rig = Rig(folder, config, cleanup)
    rig.start_etcd()
    rig.jobs, rig.running = Jobs("etcd_operator", folder, config), rig.streamer()
    rig.first = rig.running.wait_until_recoverable(1).stored_revision
    stream(rig, 3)
    result = rig.jobs.run("snapshot", endpoint=rig.url, owner_uid="uid-1", owner="default/db", schedule="hourly")
    assert result["exit"] == 0, result
    stream(rig, 3)
    (rig.timeline,) = rig.store.timeline_ids()
    rig.running.wait_for(lambda _: len(rig.store.bases(rig.timeline)) == 2)
    return rig


def stream(rig, count):
    for _ in range(count):
        rig.running.wait_until_recoverable(rig.write((os.urandom(4).hex().encode(), b"value")))


@pytest.fixture(scope="module")
def original(tmp_path_factory):
    folder = tmp_path_factory.mktemp("original")
    with ExitStack() as cleanup:
        return backed_up(folder, volume(folder / "backups"), cleanup)


@pytest.fixture
def jobs(original, tmp_path):
    """The Jobs for a private copy of the original's files, which are in `files`."""
    jobs = Jobs("etcd_operator", tmp_path, volume(tmp_path / "source"))
    jobs.files = shutil.copytree(original.s3.directory, tmp_path / "source", dirs_exist_ok=True) / "default/db"
    return jobs


def flip(file, at=-40):
    data = bytearray(file.read_bytes())
    data[at] ^= 1
    file.write_bytes(data)


def failures(checks):
    return {name: message for name, (result, message) in checks.items() if result != "OK"}


def test_intact_backups_pass_and_nothing_is_written(jobs, original):
    before = stored_keys(jobs.config)
    checks = jobs.verify()
    assert (len(checks), failures(checks), stored_keys(jobs.config)) == (3, {}, before)
    assert f"revisions {original.first} to {original.revision}," in checks[f"timeline {original.timeline}"][1]
    assert len(jobs.verify(select="latest")) == 1


def test_finding_nothing_is_no_success(jobs):
    for result in (
        jobs.run("backups", action="verify", prefix="other"),
        jobs.run("backups", action="verify", select="x"),
    ):
        assert (result["exit"], result["reason"]) == (1, "SnapshotMissing")


@pytest.mark.parametrize(
    ("pattern", "damage", "expected"),
    [
        ("*-hourly.db", flip, "ChecksumMismatch"),
        ("*-hourly.db", lambda file: os.truncate(file, 5000), "ChecksumMismatch"),
        ("*-hourly.db", os.unlink, "The snapshot is missing"),
        ("*-hourly.db.json", lambda file: file.write_text("{"), "The manifest is unreadable"),
        (".stream/*/recent/*/*5-5-*.seg", os.unlink, "no segment contains revision 5"),
        (".stream/*/recent/*/*3-3-*.seg", flip, "does not match its checksum"),
        (".stream/timelines/*", lambda file: file.write_text(""), "Its record is unreadable"),
    ],
)
def test_damage_is_found(jobs, pattern, damage, expected):
    (file,) = jobs.files.glob(pattern)
    damage(file)
    (message,) = failures(jobs.verify()).values()
    assert expected in message


@versitygw_only
@pytest.mark.compiled
def test_a_live_encrypted_backup_travels_through_every_storage_and_is_restored(tmp_path, azurite, fake_gcs, s3):
    keys = secret_folder(tmp_path / "age", key__txt=age_key())
    with ExitStack() as cleanup:
        rig = backed_up(tmp_path, encrypted(azurite.destination(), keys), cleanup)
        jobs = rig.jobs
        for number, target in enumerate((fake_gcs.destination(), s3_destination(s3), volume(tmp_path / "last"))):
            result = jobs.copy(target, f"copy-{number}")
            assert (failed_checks(result), len(result["report"].checks)) == ([], 3)
            jobs = jobs.at(encrypted(target, keys), f"copy-{number}")
        rig.store = stream_store(jobs.config, jobs.prefix)
        rig.assert_stored(rig.timeline, rig.first)
    chosen = jobs.run("restore", "choose", to_revision=rig.revision - 1)["chosen"]
    assert (chosen["key"].startswith("copy-2/"), chosen["key"].endswith("-hourly.db.age")) == (True, True)
    assert chosen["replay"]["revision"] == rig.revision - 1


def test_a_copy_resumes_and_adds_only_what_is_missing(jobs, original, tmp_path):
    target = volume(tmp_path / "target")
    first = jobs.copy(target, "x")["report"]
    complete = stored_keys(target)
    assert (first.copied, first.present) == (len(complete) - 2, 0)  # without the two markers
    for key in complete:
        if key.endswith((".base", "hourly.db", "hourly.db.json")) or "6-6-" in key:
            open_storage(target).delete(key)

    again = jobs.copy(target, "x")
    assert (again["report"].copied, failed_checks(again), stored_keys(target)) == (5, [], complete)
    store = stream_store(jobs.config)
    merge_segments(store, original.timeline, merge_segments(store, original.timeline, 0, 0), 0)
    assert jobs.copy(target, "x")["report"].copied == 0


@pytest.mark.parametrize("kind", ["s3", "volume"])
def test_simultaneous_copies_both_succeed_and_leave_no_parts(kind, s3, tmp_path, monkeypatch):
    source, slow = map(open_storage, [volume(tmp_path / "source")] * 2)
    target = open_storage(s3_destination(s3) if kind == "s3" else volume(tmp_path / "target"))
    size = source.upload("db/large", [body := os.urandom(2 * PART_BYTES + 2)])

    def overtaken(key):
        yield body[:-1]
        time.sleep(1)  # servers record the start of an upload in whole seconds
        assert Copier(source, "db", target, "x").object(key, size)
        yield body[-1:]

    monkeypatch.setattr(slow, "stream", overtaken)
    assert Copier(slow, "db", target, "x").object("db/large", size)
    assert (target.read("x/large") == body, target.unfinished("x/", time.time() + 60)) == (True, [])


def test_a_restore_refuses_a_snapshot_whose_manifest_has_another_size(jobs):
    (file,) = jobs.files.glob("*-hourly.db")
    manifest = file.with_name(f"{file.name}.json")
    size = file.stat().st_size
    manifest.write_text(json.dumps(json.loads(manifest.read_text()) | {"size": size + 1}))
    result = jobs.run("restore", "choose", key=f"default/db/{file.name}")
    assert (result["exit"], result["reason"]) == (2, "ChecksumMismatch")
    assert f"{size} bytes, {size + 1} in" in result["message"]


def test_a_damaged_original_fails_the_copy_and_does_not_replace_a_good_one(jobs, tmp_path):
    (file,) = jobs.files.glob("*-hourly.db")
    jobs.copy(good := volume(tmp_path / "good"), "x")
    flip(file)
    assert "ChecksumMismatch" in failed_checks(jobs.copy(volume(tmp_path / "new"), "x"))[0]
    os.truncate(file, 100)
    assert "Not copied" in failed_checks(jobs.copy(good, "x"))[0]
    assert failures(jobs.at(good, "x").verify()) == {}


def test_a_prefix_with_other_objects_or_another_owner_is_left_alone(jobs, tmp_path):
    target = volume(tmp_path / "target")
    storage = open_storage(target)
    storage.write("used/theirs", b"")
    assert (jobs.copy(target, "used")["reason"], stored_keys(target)) == ("PrefixTaken", ["used/theirs"])

    jobs.copy(target, "x")
    chosen = jobs.at(target, "x").run("restore", "choose", owner="default/db", owner_uid="uid-2")
    assert chosen["exit"] == 0
    owner = storage.read("x/.owner.json")
    assert (jobs.copy(target, "x")["reason"], storage.read("x/.owner.json")) == ("PrefixTaken", owner)


def test_a_download_goes_only_to_the_holder_of_the_token_and_etcdutl_reads_it(jobs, original, tmp_path):
    result, (stranger, file) = jobs.download(bytes(32), TOKEN)
    assert (stranger, result["report"].sha256) == (None, hashlib.sha256(file).hexdigest())
    (tmp_path / "snapshot.db").write_bytes(file)
    command = [original.etcd.etcdutl, "snapshot", "restore", "snapshot.db", "--data-dir=restored"]
    subprocess.run(command, cwd=tmp_path, check=True, capture_output=True)


def test_a_damaged_download_never_ends_as_complete(jobs):
    flip(next(jobs.files.glob("*-hourly.db")))
    result, (file,) = jobs.download()
    assert (result["reason"], file) == ("ChecksumMismatch", None)
