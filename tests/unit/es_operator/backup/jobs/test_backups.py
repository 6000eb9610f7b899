"""Verifying and copying a repository that these tests lay out. test_destinations.py does so with a real one."""

import json
import zlib

import pytest

from common.features.backups.programs.copying import Copier
from common.features.backups.programs.list_program import ListRequest
from common.storage.backends import open_storage
from common.storage.failure import Failure
from es_operator.backup.jobs import backups
from es_operator.backup.jobs.listing import read_snapshots
from es_operator.repositories.jobs.files import RepositoryFiles
from tests.support.storages import volume

DATA = "__" + "d" * 22
SHARD = "p/indices/i/0"


def with_footer(body):
    return body + zlib.crc32(body).to_bytes(8, "big")


def shard_snapshot(*names):
    """Return a shard's list of files as Elasticsearch encodes it: compressed SMILE, with repeated keys as one byte."""
    files = b"".join(b"\xfa\x40%c%s\x47\x49segments_2\xfb" % (0x3F + len(name), name.encode()) for name in names)
    deflater = zlib.compressobj(wbits=-zlib.MAX_WBITS)
    return with_footer(b"header DFL\0" + deflater.compress(files) + deflater.flush())


def index(*names, **fields):
    snapshots = [{"name": name, "uuid": name, "start_time_millis": 1000} for name in names]
    return json.dumps({"snapshots": snapshots, "indices": {"logs": {"id": "i", "snapshots": names, **fields}}}).encode()


@pytest.fixture
def source(tmp_path):
    storage = open_storage(volume(tmp_path / "source"))
    data = with_footer(b"documents" * 10)
    parts = {f"{SHARD}/{DATA}.part{number}": data[number * 9 : number * 9 + 9] for number in range(11)}
    files = {"p/snap-a.dat": with_footer(b"a"), f"{SHARD}/snap-a.dat": shard_snapshot(DATA), **parts}
    for key, body in (files | {"p/index-3": index("a")}).items():
        storage.write(key, body)
    return storage


def results(storage):
    return [(check.name, check.result) for check in RepositoryFiles(storage, "p").check()]


def listed(storage, prefix="p"):
    return read_snapshots(storage, ListRequest(place=None, prefix=prefix))


def test_a_missing_or_altered_file_is_found_but_not_one_that_is_being_written(source):
    source.write(f"{SHARD}/__{'n' * 22}", b"of a running snapshot")
    assert results(source) == [("repository p", "OK")]
    source.write(f"{SHARD}/{DATA}.part3", b"different")
    assert results(source) == [(f"{SHARD}/{DATA}", "Failed")]
    for number in range(11):
        source.delete(f"{SHARD}/{DATA}.part{number}")
    source.delete("p/snap-a.dat")
    assert results(source) == [(f"{SHARD}/{DATA}", "Failed"), ("p/snap-a.dat", "Failed")]


def test_part_of_a_random_name_is_not_taken_for_a_file(source):
    """`W` is also the byte that starts a string of 24 characters. A file named `v__...` is not stored."""
    source.write(f"{SHARD}/snap-a.dat", shard_snapshot(DATA, "v__abcW__SlQZ6-75eJiHpv2Q"))
    assert results(source) == [("repository p", "OK")]


def test_an_unknown_format_of_the_list_of_files_is_reported(source):
    source.write(f"{SHARD}/snap-a.dat", with_footer(json.dumps({"files": [{"name": DATA}]}).encode()))
    assert results(source) == [("repository p", "OK"), ("repository p", "Skipped")]


def test_a_copy_gets_no_index_if_the_repository_changes_meanwhile(source, tmp_path, monkeypatch):
    copier = Copier(source, "p", target := open_storage(volume(tmp_path / "target")), "q")
    with monkeypatch.context() as patched:
        patched.setattr(target, "upload", lambda *_: source.write("p/index-4", index("a")))
        with pytest.raises(Failure, match=r"^RepositoryChanged"):
            backups.copy(copier, listed(source))
    assert listed(target, "q") == []

    backups.copy(copier, listed(source))
    assert ([one.name for one in listed(target, "q")], target.read("q/index.latest")[-1]) == (["a"], 4)
    target.write("q/index-5", index("a", "of-a-restored-cluster"))
    with pytest.raises(Failure, match=r"^CopyDiffers"):
        backups.copy(copier, listed(source))


def test_shards_under_hashed_paths_are_refused(source):
    source.write("p/index-4", index("a", shard_path_type=1))
    with pytest.raises(Failure, match=r"^DestinationUnsupported"):
        results(source)


def test_a_cluster_may_be_named_indices(source):
    for stored in source.list_("p/"):
        source.write(f"default/indices/{stored.key}", source.read(stored.key))
    assert [check.result for check in RepositoryFiles(source, "default/indices/p").check()] == ["OK"]
