import shutil

import pytest

from common.features.backups.programs.copy_retention import CopyRetention
from common.features.backups.programs.copying import Copier
from common.storage.backends import open_storage
from common.storage.backends.volume import Volume
from common.storage.transfer.object_lock import Lock
from prom_operator.backup.jobs import backups
from prom_operator.backup.jobs.listing import all_snapshots
from tests.support.prom.snapshots import PREFIX, block_keys, files_of, flip_byte, restore, write_block
from tests.support.storages import volume

COPIES = "q/shard-0"


@pytest.fixture
def target(tmp_path):
    return volume(tmp_path / "target")


def copy(bucket, target, **retention):
    """Return the results of the snapshots that were not copied."""
    copier = Copier(bucket, PREFIX, open_storage(target), "q", CopyRetention(**retention))
    copier.claim()
    return [check.result for check in backups.copy(copier, all_snapshots(bucket, PREFIX))]


def test_rerun_reads_only_the_new_block(config, bucket, server, target, into, monkeypatch):
    server.back_up(config, 3, "Archive")
    server.back_up(config, 4)
    assert copy(bucket, target) == []
    block = write_block(server.data, 4, 6)
    server.back_up(config, 6)
    server.back_up(config, 7)
    read = []
    for method in (Volume.stream, Volume.read):
        monkeypatch.setattr(Volume, method.__name__, lambda self, key, m=method: read.append(key) or m(self, key))
    assert copy(bucket, target) == []
    assert sorted(key for key in read if "/.blocks/" in key) == block_keys(config, block) + block_keys(
        target, block, COPIES
    )
    restore(target, into, prefix="q")
    assert files_of(into) == files_of(server.data)


def test_object_of_a_killed_run_is_verified_before_the_copy_is_listed(config, bucket, server, target):
    server.back_up(config, 4)
    copy(bucket, target)
    copies = open_storage(target)
    copies.delete(all_snapshots(copies, "q")[0].key + ".json")
    flip_byte(target, block_keys(target, folder=COPIES)[0])
    assert (copy(bucket, target), all_snapshots(copies, "q")) == (["Failed"], [])
    assert copy(bucket, target) == []


def test_file_that_the_target_has_lost_is_copied_again(config, bucket, server, target, into):
    server.back_up(config, 4)
    copy(bucket, target)
    open_storage(target).delete(block_keys(target, folder=COPIES)[0])
    assert copy(bucket, target) == []
    restore(target, into, prefix="q")
    assert files_of(into) == files_of(server.data)


def test_retention_of_the_copy_deletes_only_its_own_unused_blocks(config, bucket, server, target):
    server.back_up(config, 4)
    copy(bucket, target)
    shutil.rmtree(server.blocks[1])
    write_block(server.data, 2, 6)
    server.back_up(config, 6)
    assert (copy(bucket, target, count=1), backups.collect(open_storage(target), "q")) == ([], "")
    assert (len(block_keys(config)), len(block_keys(target, folder=COPIES))) == (12, 8)


def test_blocks_whose_lock_was_not_extended_are_a_warning(config, bucket, server, target, monkeypatch):
    server.back_up(config, 4)
    copy(bucket, target)
    server.back_up(config, 5)
    monkeypatch.setattr(Volume, "lock", lambda *_: Lock("unreadable"))
    copier = Copier(bucket, PREFIX, open_storage(target), "q")
    assert list(backups.copy(copier, all_snapshots(bucket, PREFIX))) == []
    assert "may lose their lock" in "".join(copier.warnings)
