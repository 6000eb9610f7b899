"""Snapshots, retention and restores take turns at each request in a seeded order, and can be killed at any."""

import random
import shutil
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial

import pytest

from common.features.backups.formats.manifest import Owner
from common.features.backups.programs.catalog import Catalog, write_manifest
from common.features.backups.programs.entrypoint import UploadRequest
from common.features.backups.programs.holds import hold_snapshot
from common.storage.failure import OBJECT_MISSING, Failure, Ignoring
from common.storage.transfer.storage import BucketConfig, Storage, StoredObject
from prom_operator.backup.jobs.blocks import collect
from prom_operator.backup.jobs.blocks.index import decode_index
from prom_operator.backup.jobs.blocks.store import BlockStore
from prom_operator.backup.jobs.blocks.upload import BlockUpload
from prom_operator.backup.jobs.capture import capture
from tests.support.prom.snapshots import FOLDER, START, write_block

SEEDS = range(200)
CONFIG = BucketConfig(bucket="memory")
REQUEST = UploadRequest(place=CONFIG, owner=Owner(uid="u"), prefix=FOLDER)


class Killed(BaseException):
    pass


class FakeBucket(Storage):
    """Objects in memory. A listing has pages of four keys, so it is not atomic."""

    def __init__(self, objects, before_request=lambda: None):
        super().__init__(CONFIG)
        self._objects = objects
        self._before_request = before_request

    def _request(self):
        self._before_request()
        return self._objects

    def scan(self, prefix, after="", *, recursive=True):
        keys = sorted(key for key in self._request() if key.startswith(prefix) and key > after)
        keys = [key for key in keys if recursive or "/" not in key.removeprefix(prefix)]
        yield from [StoredObject(key, len(self._objects[key]), START) for key in keys[:4]]
        if keys[4:]:
            yield from self.scan(prefix, keys[3], recursive=recursive)

    def list_(self, prefix):
        return list(self.scan(prefix))

    def size(self, key):
        return len(self._objects[key]) if key in self._request() else None

    def read(self, key):
        if key not in self._request():
            raise Failure(OBJECT_MISSING, key)
        return self._objects[key]

    def stream(self, key):
        yield self.read(key)

    def write(self, key, body, *, only_new=False, content_type=""):
        if key in self._request() and only_new:
            return False
        self._objects[key] = body
        return True

    def delete(self, key):
        self._request().pop(key, None)

    folders = upload = None


class History:
    def __init__(self, seed, directories):
        self.random = random.Random(seed)
        self.directories = directories
        self.objects = {}
        self.manifests = []
        self.held = []
        self.turns = []

    def snapshot(self, bucket):
        with capture(self.random.choice(self.directories)) as tsdb:
            manifest = BlockUpload(bucket, REQUEST, tsdb, ()).run(str(self.random.getrandbits(32)), START)
        write_manifest(bucket, manifest)
        self.manifests.append(manifest)

    def expire(self, bucket):
        Catalog(bucket, "none").delete(self.manifests[: self.random.randint(1, 2)], START)
        assert collect.collect_blocks(bucket, FOLDER, lambda: START) == ""

    def restore(self, bucket):
        key = self.manifests[-1].key
        index = None
        with Ignoring(OBJECT_MISSING):
            body = bucket.read(key)
            hold_snapshot(bucket, key, body)
            index = decode_index(key, body)
        if index is not None:
            self.held.append(index)
            store = BlockStore(bucket, FOLDER)
            assert all(len(b"".join(store.contents(file))) == file.size for file in index.files)

    def take_turn(self, own):
        if self.random.random() < 0.004:
            raise Killed
        if self.random.random() < 0.15:
            # The later actors are stalled for long.
            self.turns.remove(own)
            self.turns.insert(self.random.choice([0, 1, len(self.turns)]), own)
            self.turns[0].release()
            own.acquire()

    def act(self, action, own):
        own.acquire()
        try:
            with suppress(Killed):
                action(FakeBucket(self.objects, partial(self.take_turn, own)))
        finally:
            self.turns.remove(own)
            if self.turns:
                self.turns[0].release()

    def run(self):
        bucket = FakeBucket(self.objects)
        self.snapshot(bucket)
        actions = [self.expire, *self.random.choices([self.snapshot, self.snapshot, self.expire, self.restore], k=3)]
        self.turns = [threading.Semaphore(0) for _ in actions]
        with ThreadPoolExecutor(len(actions)) as pool:
            results = pool.map(self.act, actions, list(self.turns))
            self.turns[0].release()
            list(results)
        kept = [decode_index(m.key, self.objects[m.key]) for m in self.manifests if m.key in self.objects]
        store = BlockStore(bucket, FOLDER)
        assert [file.path for index in (*kept, *self.held) for file in store.missing(index)] == []

        for stored in list(bucket.scan(f"{FOLDER}/", recursive=False)):
            bucket.delete(stored.key)
        collect.collect_blocks(bucket, FOLDER, lambda: START + 86400)
        assert self.objects == {}


@pytest.fixture
def directories(tmp_path):
    """Two states of one replica, and another replica."""
    write_block(tmp_path / "a", 0, 2)
    shutil.copytree(tmp_path / "a", tmp_path / "b")
    write_block(tmp_path / "b", 2, 4)
    write_block(tmp_path / "c", 0, 2)
    return [tmp_path / name for name in "aabc"]


def run_all(directories):
    for seed in SEEDS:
        print("seed", seed)
        History(seed, directories).run()


def test_no_snapshot_or_restore_loses_a_file_and_no_file_stays_forever(directories):
    run_all(directories)


def trust_the_first_reading(bucket, folder, files, now, unused=collect._unused):
    if hasattr(bucket, "has_read") and now == START:
        return files
    bucket.has_read = True
    return unused(bucket, folder, files, now)


@pytest.mark.parametrize(
    ("name", "mutant"), [("_announce", lambda *_: True), ("_unused", trust_the_first_reading), ("HOLD_SECONDS", 0)]
)
def test_each_safeguard_is_needed(directories, monkeypatch, name, mutant):
    monkeypatch.setattr(collect, name, mutant)
    with pytest.raises((AssertionError, Failure), match=r"\d{26}/"):
        run_all(directories)
