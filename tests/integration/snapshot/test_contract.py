"""What the Jobs and the streamer rely on from every kind of storage."""

import os
import signal
import time
from concurrent.futures import ThreadPoolExecutor

import msgspec
import pytest

from common.storage.backends import open_storage
from common.storage.failure import Failure
from common.storage.runtime.termination import Terminated, raise_on_sigterm
from common.storage.transfer.multipart import content_md5
from tests.support.s3_fixtures import MinIOBucket
from tests.support.storages import s3_destination, volume

PART = 5 << 20


@pytest.fixture(params=["s3", "seaweedfs", "azure", pytest.param("gcs", marks=pytest.mark.compiled), "volume"])
def config(request, tmp_path):
    match request.param:
        case "s3":
            return s3_destination(MinIOBucket(request.getfixturevalue("minio")))
        case "seaweedfs":
            return request.getfixturevalue("seaweedfs").destination()
        case "azure":
            return request.getfixturevalue("azurite").destination()
        case "gcs":
            return request.getfixturevalue("fake_gcs").destination()
    return volume(tmp_path / "backups")


@pytest.fixture
def storage(config):
    return open_storage(config)


not_on_fake_gcs = pytest.mark.parametrize("config", ["s3", "seaweedfs", "azure", "volume"], indirect=True)
"""For what the emulator lacks. test_cloud_access.py checks the requests that Google would get."""


def keys(listed):
    return [stored.key for stored in listed]


def fill(storage, *names):
    for name in names:
        storage.write(name, name.encode())


def test_an_object_is_read_whole_in_ranges_and_as_a_stream(storage):
    body = os.urandom(300_000)
    storage.write("a/b", body)
    assert storage.size("a/b") == len(body)
    assert storage.read("a/b") == b"".join(storage.stream("a/b", 100_000)) == body
    assert storage.read("a/b", 10, 5) == body[10:15]
    assert storage.read("a/b", 299_990, 100) == body[299_990:]


def test_an_empty_object_exists(storage):
    storage.write("a/empty", b"")
    assert (storage.size("a/empty"), storage.read("a/empty"), b"".join(storage.stream("a/empty"))) == (0, b"", b"")


def test_every_character_of_a_prefix_is_kept(storage):
    key = "a!_.*'()-/KeyVault/db_v12_2026-01-01-10:00:00"
    fill(storage, key)
    assert keys(storage.list_("a!")) == [key]
    assert storage.read(key) == key.encode()
    storage.delete(key)
    with pytest.raises(Failure, match=r"^ObjectMissing"):
        storage.read(key)


def test_a_missing_object(storage):
    fill(storage, "a/b/c")
    assert storage.size("a/x") is storage.size("a/b") is None
    for read in (lambda: storage.read("a/x"), lambda: list(storage.stream("a/x")), lambda: storage.read("a/x", 0, 1)):
        with pytest.raises(Failure, match=r"^ObjectMissing"):
            read()
    storage.delete("a/x")
    assert storage.delete_unless_locked("a/x", time.time()) is None


@not_on_fake_gcs
def test_a_missing_bucket_is_not_an_empty_one(config):
    with pytest.raises(Failure, match=r"^BucketMissing"):
        open_storage(msgspec.structs.replace(config, bucket="absent", directory=config.directory + "x")).list_("a/")


def test_writes_and_deletions_are_listed_at_once(storage):
    fill(storage, "a/1", "a/2")
    storage.write("a/1", b"longer now")
    first, _ = storage.list_("a/")
    assert (first.key, first.size, abs(first.modified - time.time()) < 60) == ("a/1", 10, True)
    assert storage.delete_unless_locked("a/1", time.time()) is None
    assert keys(storage.list_("a/")) == ["a/2"]


def test_a_prefix_is_a_string_and_not_a_folder(storage):
    names = ["n/db-2/x", "n/db.json", "n/db/.owner.json", "n/db/1", "n/db/deep/er/2", "n/db_v1"]
    fill(storage, *reversed(names), "n/da", "n/dc/x", "n/db/.stream/timelines/1-a", "other")
    assert keys(storage.list_("n/db")) == names
    assert keys(storage.list_("n/db/")) == names[2:5]
    assert keys(storage.scan("n/db", recursive=False)) == ["n/db.json", "n/db_v1"]
    assert keys(storage.scan("n/db/.stream/")) == ["n/db/.stream/timelines/1-a"]
    assert storage.folders("n/db") == ["n/db-2/", "n/db/"]
    assert storage.folders("") == ["n/"]
    storage.delete("n/db-2/x")
    assert storage.folders("n/db") == ["n/db/"]


def test_a_scan_continues_after_a_position_in_order(storage):
    names = [f"s/{folder:02d}/{number:03d}.seg" for folder in (1, 2, 10) for number in (5, 50, 500)]
    fill(storage, *reversed(names))
    assert keys(storage.scan("s/")) == names
    assert keys(storage.scan("s/", after=names[3])) == names[4:]
    assert keys(storage.scan("s/", after="s/02/050")) == names[4:]
    assert keys(storage.scan("s/", after="s/03/000")) == names[6:]


@not_on_fake_gcs
def test_a_listing_is_longer_than_a_page(storage):
    """A page of S3 has 1,000 keys."""
    names = [f"s/{number:04d}" for number in range(1010)]
    with ThreadPoolExecutor(4) as writers:
        list(writers.map(lambda name: storage.write(name, b""), names))
    assert keys(storage.scan("s/")) == keys(storage.scan("s/", recursive=False)) == names


@not_on_fake_gcs
def test_a_conditional_write_never_replaces_an_object(storage):
    assert storage.write("a/owner", b"first", only_new=True)
    assert not storage.write("a/owner", b"second", only_new=True)
    assert storage.read("a/owner") == b"first"


@not_on_fake_gcs
def test_one_of_several_concurrent_conditional_writes_wins(storage):
    with ThreadPoolExecutor(6) as writers:
        won = list(writers.map(lambda n: storage.write("a/owner", b"%d" % n, only_new=True), range(6)))
    assert (won.count(True), storage.read("a/owner")) == (1, b"%d" % won.index(True))


def test_a_small_stream_is_uploaded(storage):
    assert storage.upload("a/small", [b"one", b"", b"two"]) == 6
    assert storage.read("a/small") == b"onetwo"


@not_on_fake_gcs
def test_a_large_stream_appears_only_when_it_is_complete(storage):
    chunks = [os.urandom(3 << 20) for _ in range(4)]

    def watched():
        for chunk in chunks:
            yield chunk
            assert storage.list_("a/") == []

    assert storage.upload("a/large", watched(), PART) == 12 << 20
    assert b"".join(storage.stream("a/large")) == b"".join(chunks)


@not_on_fake_gcs
def test_a_large_object_is_copied_within_one_storage(storage):
    storage.upload("a/large", [body := os.urandom(2 * PART + 1)], PART)
    storage.upload("b/large", storage.stream("a/large"), PART)
    assert storage.read("b/large") == body


@not_on_fake_gcs
@pytest.mark.parametrize("error", [Failure("StreamCut", "cut"), FileNotFoundError("of the source"), Terminated()])
def test_a_failed_stream_leaves_the_object_unchanged(storage, error):
    def cut():
        yield bytes(PART + 1)
        if isinstance(error, Terminated):
            signal.raise_signal(signal.SIGTERM)
        raise error

    storage.write("a/large", b"before")
    with raise_on_sigterm(), pytest.raises(type(error)) as raised:
        storage.upload("a/large", cut(), PART)
    assert str(raised.value) == str(error)
    assert (storage.read("a/large"), keys(storage.list_("a/"))) == (b"before", ["a/large"])
    assert storage.unfinished("a/", time.time() + 60) == []


def test_an_empty_stream_is_uploaded(storage):
    assert storage.upload("a/empty", []) == storage.size("a/empty") == 0


def test_sixteen_threads_share_a_storage(storage):
    def round_trip(number):
        body = os.urandom(number * 3000)
        storage.upload(f"a/{number}", [body])
        return storage.read(f"a/{number}") == body

    with ThreadPoolExecutor(16) as threads:
        assert all(threads.map(round_trip, range(32)))


@pytest.mark.parametrize("config", ["seaweedfs"], indirect=True)
def test_a_killed_upload_is_found_by_its_age_although_the_server_lists_none(storage):
    storage.begin("a/without-parts")
    upload = storage.begin("a/killed")
    storage.put_part("a/killed", upload, 1, b"part", content_md5(b"part"))
    assert storage.unfinished("a/", time.time() - 3600) == storage.unfinished("b/", time.time() + 60) == []
    assert storage.unfinished("a/", time.time() + 60) == [("a/killed", upload)]
    storage.abort("a/killed", upload)
    assert storage.unfinished("a/", time.time() + 60) == []
