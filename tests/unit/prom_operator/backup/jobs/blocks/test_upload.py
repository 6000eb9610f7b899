import json
import os

import pytest
from msgspec.structs import replace
from pyrage.x25519 import Identity

from common.storage.backends.volume import Volume
from common.storage.failure import Failure
from common.storage.transfer.storage import ExpiryRule
from prom_operator.backup.jobs.listing import all_snapshots
from tests.support.prom.snapshots import PREFIX, block_keys, files_of, restore, write_block
from tests.support.storages import encrypted, secret_folder


def data_bytes(bucket, result):
    return result.uploaded - bucket.size(result.taken.key)


def test_second_snapshot_uploads_only_the_new_block_even_for_another_schedule(config, bucket, server, into):
    first = server.back_up(config, 4)
    write_block(server.data, 4, 6, size=3 << 20)
    second = server.back_up(config, 6, schedule="other")
    assert data_bytes(bucket, second) == second.taken.size - first.taken.size
    restore(config, into)
    assert files_of(into) == files_of(server.data)


def test_a_lifecycle_rule_that_expires_shared_blocks_is_reported(config, server, monkeypatch):
    rule = ExpiryRule(name="old", prefix="", when="after 1 day", only_large_objects=True)
    monkeypatch.setattr(Volume, "expiry_rules", lambda _: [rule])
    assert "objects that newer backups still need after 1 day" in server.back_up(config, 4).expiry


def test_each_snapshot_keeps_its_own_tombstones_of_the_same_size(config, bucket, server, tmp_path):
    first = server.back_up(config, 4)
    before = files_of(server.data)
    (server.blocks[0] / "tombstones").write_text("some")
    assert data_bytes(bucket, server.back_up(config, 5)) == len("some")
    restore(config, tmp_path / "old", key=first.taken.key)
    restore(config, tmp_path / "new")
    assert files_of(tmp_path / "old") == before
    assert files_of(tmp_path / "new") == files_of(server.data)


def test_killed_run_is_not_listed_and_the_next_one_resumes(config, bucket, server, into, monkeypatch):
    def write(self, key, *arguments, write=Volume.write, **options):
        if server.blocks[1].name in key:
            raise KeyboardInterrupt
        return write(self, key, *arguments, **options)

    with monkeypatch.context() as killed, pytest.raises(KeyboardInterrupt):
        killed.setattr(Volume, "write", write)
        server.back_up(config, 4)
    assert all_snapshots(bucket, PREFIX) == []
    server.back_up(config, 4.5, "Archive", schedule="other", count=1)
    resumed = server.back_up(config, 5)
    assert data_bytes(bucket, resumed) == resumed.taken.size / 2
    restore(config, into)
    assert files_of(into) == files_of(server.data)


@pytest.mark.parametrize("damage", [Volume.delete, lambda bucket, key: bucket.write(key, b"cut")])
def test_lost_file_is_stored_again_which_repairs_earlier_snapshots(config, bucket, server, into, damage):
    first = server.back_up(config, 4)
    damage(bucket, block_keys(config)[0])
    assert [snapshot.state for snapshot in all_snapshots(bucket, PREFIX)] == ["Corrupt"]
    with pytest.raises(Failure, match=r"ChecksumMismatch: .* is missing or truncated"):
        restore(config, into)
    server.back_up(config, 5)
    restore(config, into, key=first.taken.key)
    assert files_of(into) == files_of(server.data)


def test_archived_file_is_stored_again(config, bucket, server, monkeypatch):
    def scan(self, *arguments, scan=Volume.scan, **options):
        return (replace(stored, archived=stored.key == offline) for stored in scan(self, *arguments, **options))

    server.back_up(config, 4)
    offline = block_keys(config)[0]
    monkeypatch.setattr(Volume, "scan", scan)
    assert [data_bytes(bucket, server.back_up(config, hour)) for hour in (5, 6)] == [bucket.size(offline), 0]


def test_snapshot_after_a_rotation_needs_only_the_new_key(config, bucket, server, into, tmp_path):
    old, new = (encrypted(config, secret_folder(tmp_path / n, key__txt=str(Identity.generate()))) for n in "ab")
    server.back_up(config, 4)
    earlier = server.back_up(old, 5)
    server.back_up(new, 6)
    with pytest.raises(Failure, match="EncryptionKeyMissing"):
        restore(new, into, key=earlier.taken.key, hold=False)
    assert data_bytes(bucket, server.back_up(new, 7, count=1)) == 0
    assert [bucket.read(key)[:14] for key in block_keys(config)] == [b"age-encryption"] * 8
    restore(new, into)
    assert files_of(into) == files_of(server.data)


def test_reader_that_knows_only_archives_finds_a_wrong_size_and_checksum(config, bucket, server):
    key = server.back_up(config, 4).taken.key
    manifest = json.loads(bucket.read(f"{key}.json"))
    assert manifest["size"] != bucket.size(key)
    assert manifest["sha256"] == ""


def test_files_that_an_old_unfinished_run_had_reused_are_not_stored_again(config, bucket, server):
    index = server.back_up(config, 4).taken.key
    bucket.delete(f"{index}.json")
    for modified, key in enumerate((*block_keys(config), index)):
        os.utime(f"{config.directory}/{key}", (modified, modified))
    assert data_bytes(bucket, server.back_up(config, 5)) == 0
