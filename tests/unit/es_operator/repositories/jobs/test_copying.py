"""Copies of a fake repository, whose data files are named by single letters."""

import itertools
import shutil

import pytest

from es_operator.api.versions import Version
from es_operator.backup.jobs import backups
from es_operator.repositories.jobs.files import RepositoryFiles
from es_operator.repositories.jobs.settings import with_fixed_paths
from tests.support.copies import Copy, flip_byte
from tests.support.es.repository import FakeRepository, data_name, with_footer

SHARD = "q/indices/i/0"


@pytest.fixture
def copy(tmp_path, monkeypatch):
    return Copy(backups.main, tmp_path, monkeypatch)


@pytest.fixture
def source(copy):
    repository = FakeRepository(copy.source)
    repository.take(1, "ab")
    repository.take(2, "bc")
    return repository


def days(copy):
    files = RepositoryFiles(copy.target, "q")
    assert [check.result for check in files.check()] == ["OK"]
    return sorted(int(uuid[1:]) for uuid in files.index.snapshots)


def letters(keys):
    return "".join(sorted({key[-1] for key in keys if "/__" in key}))


def stored(copy):
    return letters(one.key for one in copy.target.scan("q/"))


def test_the_newest_snapshot_is_restorable_first(copy, source):
    assert copy.run_failing(lambda _, key: key.endswith(data_name("a")))["reason"] == "StorageError"
    assert days(copy) == [2]


@pytest.mark.parametrize("options", [{}, {"keep": 1}, {"scheduled": False}])
def test_a_rerun_reads_only_what_is_new(copy, source, options):
    copy.run(**options)
    assert "reason" not in copy.run(**options)
    assert (copy.used("read", "stream", containing="/indices/"), copy.used("write", "upload", "delete")) == ([], [])
    source.take(3, "cd")
    copy.run(**options)
    assert letters(copy.used("read", "stream")) == "d"


def test_what_an_interrupted_run_left_is_verified(copy, source):
    key = f"{SHARD}/{data_name('c')}"
    copy.run_failing(lambda *call: call == ("stream", key))
    flip_byte(copy.target, key)
    assert (list(copy.run()), days(copy)) == (["newest"], [1, 2])


def test_the_copy_is_intact_wherever_a_run_stops_and_the_next_one_finishes(copy, source, tmp_path):
    copy.run(keep=2)
    source.take(3, "d")
    source.delete(1)
    source.delete(2)
    shutil.copytree(tmp_path / "target", tmp_path / "saved")
    for allowed in itertools.count():
        shutil.rmtree(tmp_path / "target/q")
        shutil.copytree(tmp_path / "saved/q", tmp_path / "target/q")
        budget = iter([False] * allowed)
        result = copy.run_failing(
            lambda call, _, left=budget: call not in ("read", "stream") and next(left, True), keep=2
        )
        assert len(days(copy)) >= 2
        copy.run(keep=2)
        assert (days(copy), stored(copy)) == ([2, 3], "bcd")
        if list(result) == ["newest"]:
            break
    assert copy.target.size("q/.read-only")


@pytest.mark.parametrize("file", [data_name("d"), "snap-u3.dat"])
@pytest.mark.parametrize("damage", [flip_byte, lambda storage, key: storage.delete(key)])
def test_a_damaged_snapshot_displaces_no_good_one(copy, source, file, damage):
    source.take(3, "cd")
    damage(copy.source, f"{source.shard}/{file}")
    assert (copy.run(keep=1)["reason"], days(copy)) == ("CopyIncomplete", [2])


def test_a_truncated_original_does_not_replace_its_copy(copy, source):
    copy.run()
    copy.source.write(f"{source.shard}/{data_name('b')}", b"x")
    copy.run()
    assert days(copy) == [1, 2]


@pytest.mark.parametrize("scheduled", [True, False])
def test_a_repository_that_starts_again_is_added_to_the_copy(copy, source, scheduled):
    copy.run(scheduled)
    copy.empty_source()
    restarted = FakeRepository(copy.source, index="new-id")
    for day in (3, 4):
        restarted.take(day, "x")
        copy.run(scheduled)
    assert days(copy) == [1, 2, 3, 4]


def test_the_command_keeps_a_mirror_that_a_cluster_may_write_to(copy, source):
    copy.run(scheduled=False)
    source.take(3, "d")
    source.delete(1)
    copy.run(scheduled=False)
    assert (days(copy), stored(copy), copy.target.size("q/.read-only")) == ([2, 3], "abcd", None)


def test_a_snapshot_during_the_copy_is_copied_too(copy, source):
    def take_once(method, key):
        if (method, key) == ("upload", "q/snap-u2.dat"):
            source.take(3, "d")

    copy.before = take_once
    assert (list(copy.run()), days(copy)) == (["newest"], [1, 2, 3])


def test_no_data_is_deleted_from_a_shard_whose_list_is_illegible(copy, source):
    copy.source.write(f"{source.shard}/snap-u2.dat", with_footer(b"another codec segments_2"))
    copy.run()
    copy.run(keep=1)
    assert (list(RepositoryFiles(copy.target, "q").index.snapshots), stored(copy)) == (["u2"], "abc")


def test_hashed_paths_in_a_bucket_are_moved_below_the_copy(copy, source):
    for one in list(copy.source.scan(source.shard)):
        copy.source.write(f"h01/{one.key}", copy.source.read(one.key))
        copy.source.delete(one.key)
    copy.source.write("p/snapshot_shard_paths/snapshot_path_i.logs.1.1.1", b'{"paths":["h01/p/indices/i/0/"]}')
    copy.source.write("p/index-1", copy.source.read("p/index-1").replace(b'"id"', b'"shard_path_type": 1, "id"'))
    assert (list(copy.run()), days(copy), stored(copy)) == (["newest"], [1, 2], "abc")


def test_only_opensearch_3_is_told_to_use_fixed_paths():
    found = [with_fixed_paths({}, Version(major, 0, 0)) for major in (2, 3, 8)]
    assert found == [{}, {"shard_path_type": "FIXED"}, {}]


def test_a_snapshot_that_can_no_longer_be_repaired_displaces_no_good_one(copy, source):
    copy.run()
    copy.target.delete("q/snap-u2.dat")
    flip_byte(copy.source, "p/snap-u2.dat")
    assert (copy.run(keep=1)["reason"], stored(copy)) == ("CopyIncomplete", "abc")


def test_an_immutable_container_gets_every_snapshot(copy, source):
    def is_refused(method, key):
        return method in ("write", "upload", "delete") and copy.target.size(key) is not None

    copy.run_failing(is_refused, "ObjectLocked")
    source.take(3, "d")
    assert (list(copy.run_failing(is_refused, "ObjectLocked")), days(copy)) == (["newest"], [1, 2, 3])


def test_a_file_that_a_kept_snapshot_may_need_survives_the_loss_of_its_list(copy, source):
    copy.run()
    source.take(3, "d")
    source.delete(2)
    copy.target.delete(f"{SHARD}/snap-u2.dat")
    copy.run(keep=2)
    assert set(stored(copy)) >= set("bcd")
