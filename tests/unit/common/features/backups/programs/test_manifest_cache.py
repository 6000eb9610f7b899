"""A large folder is read through its cache, which never changes the result."""

import os

import pytest
from msgspec.structs import replace

from common.features.backups.formats.manifest import Manifest, Owner
from common.features.backups.programs.catalog import Catalog, prune_and_list, write_manifest
from common.features.backups.programs.manifest_cache import CACHE_NAME, MIN_MANIFESTS
from common.storage.backends import open_storage
from common.text import timestamp
from tests.support.storages import volume

OWNER = Owner(uid="uid")
CACHE = f"db/{CACHE_NAME}"


@pytest.fixture
def config(tmp_path):
    return volume(tmp_path / "backups")


def store(config, numbers):
    """Add snapshots, and finish as their Job does."""
    bucket = open_storage(config)
    manifests = [Manifest(key=f"db/{n:04}.db", time=timestamp(n), size=1, sha256="a", owner=OWNER) for n in numbers]
    for manifest in manifests:
        bucket.write(manifest.key, b"x")
        write_manifest(bucket, manifest)
    _, newest, warning = prune_and_list(lambda: Catalog.directly_under(bucket, "db"), OWNER, "", None, None, 0)
    assert newest and not warning
    return manifests


def read_all(config):
    """Return the snapshots as a new process finds them twice, and the objects that it reads for that."""
    bucket = open_storage(config)
    reads = []
    read = bucket.read
    bucket.read = lambda key, *range_: reads.append(key) or read(key, *range_)
    first, second = (sorted(Catalog.directly_under(bucket, "db").good(), key=lambda m: m.key) for _ in range(2))
    assert first == second
    return first, sorted(reads)


def test_small_folder_gets_no_cache(config):
    store(config, range(MIN_MANIFESTS - 1))

    assert open_storage(config).size(CACHE) is None


def test_only_the_manifests_that_the_cache_lacks_are_read(config):
    manifests = store(config, range(150)) + store(config, range(150, 152))

    assert read_all(config) == (manifests, [CACHE, "db/0150.db.json", "db/0151.db.json"])
    manifests += store(config, range(152, 150 + MIN_MANIFESTS))
    assert read_all(config) == (manifests, [CACHE])


def test_deleted_and_replaced_manifests_are_not_taken_from_it(config):
    deleted, replaced, *others = store(config, range(150))
    bucket = open_storage(config)
    bucket.delete(f"{deleted.key}.json")
    write_manifest(bucket, replaced := replace(replaced, sha256="b"))
    os.utime(f"{config.directory}/{replaced.key}.json", (1, 1))

    assert read_all(config)[0] == [replaced, *others]


def test_damaged_cache_is_ignored_and_then_written_again(config):
    manifests = store(config, range(150))
    open_storage(config).write(CACHE, b"damaged")

    found, reads = read_all(config)

    assert (found, len(reads)) == (manifests, 151)
    store(config, ())
    assert read_all(config) == (manifests, [CACHE])


def test_nothing_is_written_outside_the_prefix(config):
    store(config, range(150))
    bucket = open_storage(config)
    bucket.delete(CACHE)

    Catalog(bucket, "db/0").update_caches()

    assert bucket.size(CACHE) is None
