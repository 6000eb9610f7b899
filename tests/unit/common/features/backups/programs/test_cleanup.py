"""What a run removes besides expired snapshots, and that it succeeds whatever happens to that."""

import os
import time
from itertools import count

import pytest

from common.features.backups.formats.manifest import Owner
from common.features.backups.programs.catalog import add_snapshot, upload_object
from common.features.backups.programs.entrypoint import UploadRequest
from common.features.backups.programs.holds import hold_snapshot
from common.storage.backends import open_storage
from common.storage.failure import Failure
from tests.support.storages import volume

KILLED = "db/20200101T000000Z-nightly.tar"


class Prefix:
    def __init__(self, folder):
        self.folder = folder
        self.config = volume(folder)
        self.storage = open_storage(self.config)
        self._moments = count(time.time())

    def snapshot(self, uid="1", chunks=(b"data",), keep=1):
        request = UploadRequest(place=self.config, owner=Owner(uid=uid), prefix="db", schedule="nightly", count=keep)

        def upload():
            return upload_object(self.storage, request, "nightly.tar", chunks, next(self._moments))

        return add_snapshot(self.storage, request, upload, names=r"nightly\.tar")

    def leave(self, *keys):
        for key in keys:
            self.storage.write(key, b"old")
            os.utime(self.folder / key, (0, 0))

    def has(self, key):
        return (self.folder / key).exists()

    def fail(self, method, key, error):
        works = getattr(self.storage, method)

        def call(given, *arguments):
            if given == key:
                raise error
            return works(given, *arguments)

        setattr(self.storage, method, call)


@pytest.fixture
def prefix(tmp_path):
    return Prefix(tmp_path / "backups")


def test_only_the_schedule_s_own_archives_without_a_manifest_expire(prefix):
    others = ["db/nightly.tar", "db/20200101T000000Z-mine.tar", f"{KILLED}.bak", "db/old/20200101T000000Z-nightly.tar"]
    prefix.leave(KILLED, f"{KILLED}.age", *others)
    prefix.snapshot()
    assert list(filter(prefix.has, [KILLED, f"{KILLED}.age", *others])) == others


@pytest.mark.parametrize(
    "protect",
    [
        lambda prefix: prefix.storage.write(KILLED, b"its run may still write the manifest"),
        lambda prefix: prefix.leave(f"{KILLED}.json"),
        lambda prefix: hold_snapshot(prefix.storage, KILLED),
        lambda prefix: prefix.fail("size", f"{KILLED}.json", Failure("StorageError", "Busy")),
    ],
    ids=["recent", "damaged manifest", "held", "manifest unknown"],
)
def test_an_archive_that_may_be_needed_stays(prefix, protect):
    prefix.leave(KILLED)
    protect(prefix)
    prefix.snapshot()
    assert prefix.has(KILLED)


def test_an_archive_stays_without_retention_and_after_a_failed_run(prefix):
    prefix.leave(KILLED)
    prefix.snapshot(keep=None)
    for options in ({"uid": "other"}, {"chunks": ()}):
        with pytest.raises(Failure):
            prefix.snapshot(**options)
    assert prefix.has(KILLED)


def test_only_uploads_of_backups_are_aborted(prefix):
    parts = [f"db/.{name}.0123456789abcdef.part" for name in ("20200101T000000Z-nightly.tar", "video.mp4")]
    prefix.leave(*parts)
    prefix.snapshot()
    assert list(map(prefix.has, parts)) == [False, True]


def test_an_unexpected_answer_to_clean_up_does_not_fail_the_snapshot(prefix):
    expired, *_ = prefix.snapshot()
    prefix.fail("unfinished", "db/", KeyError("Initiated"))
    prefix.fail("lock", expired.key, KeyError("Mode"))
    taken, _, newest, warning = prefix.snapshot()
    assert (newest, warning) == ([taken, expired], "Unexpected: KeyError: 'Mode'")


def test_a_snapshot_that_cannot_be_deleted_does_not_keep_later_ones(prefix):
    stuck, *_ = prefix.snapshot()
    prefix.fail("delete", stuck.key, Failure("StorageError", "SnapshotsPresent"))
    prefix.snapshot()
    taken, *result = prefix.snapshot()
    assert result == [1, [taken, stuck], "StorageError: SnapshotsPresent"]


def test_somebody_s_unreadable_file_is_ignored_but_an_unreadable_manifest_is_not(prefix):
    prefix.leave("db/notes.json")
    prefix.fail("read", "db/notes.json", Failure("AccessDenied", "Denied"))
    taken, *result = prefix.snapshot()
    assert result == [0, [taken], ""]
    prefix.fail("read", f"{taken.key}.json", Failure("AccessDenied", "Denied"))
    assert prefix.snapshot()[3] == "AccessDenied: Denied"
