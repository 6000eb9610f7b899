"""Retention keeps the snapshots that it should, whatever else a listing contains or lacks."""

import hashlib

import pytest

from common.features.backups.formats.manifest import Manifest, Owner
from common.features.backups.programs.catalog import Catalog, write_manifest
from common.storage.backends import open_storage
from common.text import timestamp
from tests.support.storages import volume

OWNER = Owner(uid="1")


def store(storage, key, moment, data=b"data", header=b""):
    """Store a snapshot. An encrypted one has a header that its checksum does not cover."""
    storage.write(key, header + data)
    contents = {"size": len(header + data), "sha256": hashlib.sha256(data).hexdigest()}
    manifest = Manifest(key=key, time=timestamp(moment), owner=OWNER, schedule="often", **contents)
    write_manifest(storage, manifest)
    return manifest


@pytest.fixture
def storage(tmp_path):
    return open_storage(volume(tmp_path / "backups"))


def prune(storage, count):
    Catalog(storage, "db/").prune(OWNER, "often", count, None, 100)
    return [stored.key for stored in storage.scan("db/")]


def test_snapshot_that_is_listed_twice_counts_once(storage):
    store(storage, "db/1", 1)
    listed = storage.list_("db/")
    storage.list_ = lambda _: listed * 2
    assert prune(storage, 1) == ["db/1", "db/1.json"]


def test_manifest_stays_if_only_the_listing_lacks_its_snapshot(storage):
    store(storage, "db/1", 1)
    listed = storage.list_("db/1.json")
    storage.list_ = lambda _: listed
    assert prune(storage, 1) == ["db/1", "db/1.json"]


@pytest.mark.parametrize("header", [b"", b"age-encryption.org/v1"])
def test_empty_snapshot_displaces_nothing_and_goes_once_a_real_one_follows(storage, header):
    store(storage, "db/1", 1)
    store(storage, "db/2", 2, b"", header)
    assert "db/1" in prune(storage, 1)
    store(storage, "db/3", 3)
    assert prune(storage, 2) == ["db/1", "db/1.json", "db/3", "db/3.json"]
