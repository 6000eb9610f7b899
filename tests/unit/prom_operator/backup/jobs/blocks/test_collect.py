import os
import shutil
from pathlib import Path

import pytest

from common.storage.backends.volume import Volume
from common.storage.failure import Failure
from prom_operator.backup.jobs.blocks.collect import collect_blocks
from tests.support.prom.snapshots import FOLDER, FakeServer, block_keys, files_of, restore, write_block


def compact(server):
    for block in server.blocks:
        shutil.rmtree(block)
    return write_block(server.data, 0, 4)


def test_block_goes_with_the_last_snapshot_of_any_schedule(config, server):
    server.back_up(config, 4)
    server.back_up(config, 5, schedule="other")
    compacted = compact(server)
    assert server.back_up(config, 6, count=1).deleted == 1
    assert len(block_keys(config)) == 12
    server.back_up(config, 7, "Archive", schedule="other", count=1)
    assert block_keys(config) == block_keys(config, compacted)


def test_blocks_of_a_former_owner_stay(config, bucket, server, tmp_path):
    server.back_up(config, 4)
    bucket.delete(f"{FOLDER}/.owner.json")
    FakeServer(tmp_path / "next", (0, 5), uid="next").back_up(config, 5, count=1)
    assert len(block_keys(config)) == 12


def test_blocks_of_an_unreadable_manifest_stay(config, bucket, server):
    bucket.write(server.back_up(config, 4).taken.key + ".json", b"{")
    compact(server)
    server.back_up(config, 1_000_000, count=1)
    assert len(block_keys(config)) == 12


def test_unreadable_index_stops_deletion_with_a_warning_but_not_the_backup(config, bucket, server):
    key = server.back_up(config, 4).taken.key
    bucket.write(key, b"{")
    compact(server)
    assert f"Cannot delete unused blocks: {key} is damaged" in server.back_up(config, 5, count=1).warning
    assert len(block_keys(config)) == 12


def test_hold_protects_the_blocks_until_it_expires_even_without_its_index(config, bucket, server, into):
    server.back_up(config, 4)
    key = restore(config, into).key
    bucket.delete(key)
    collect_blocks(bucket, FOLDER)
    assert len(block_keys(config)) == 8
    os.utime(f"{config.directory}/{key}.held", (0, 0))
    collect_blocks(bucket, FOLDER)
    assert block_keys(config) == []


def test_other_objects_are_left_alone(config, bucket, server):
    bucket.delete(server.back_up(config, 4).taken.key)
    others = [f"{FOLDER}/.blocks/deleting.txt", f"{FOLDER}/.blocks/notes"]
    for key in (*others, f"{FOLDER}/my.blocks"):
        bucket.write(key, b"mine")
    assert collect_blocks(bucket, FOLDER, lambda: 1e10) == ""
    assert block_keys(config) == others


def test_full_bucket_gets_room_although_it_takes_no_deletion_record(config, server, monkeypatch):
    def refuse(*_, **__):
        raise Failure("StorageFull", "quota")

    server.back_up(config, 4)
    compacted = compact(server)
    server.back_up(config, 5)
    monkeypatch.setattr(Volume, "write", refuse)
    with pytest.raises(Failure, match="Retention deleted 1"):
        server.back_up(config, 6, count=1)
    assert block_keys(config) == block_keys(config, compacted)


@pytest.mark.parametrize("label", ["s", "single"])
def test_blocks_of_an_abandoned_run_expire(config, bucket, server, label):
    key = server.back_up(config, 4, label=label).taken.key
    unfinished = Path(config.directory, FOLDER, ".blocks/.file.0123456789abcdef.part")
    unfinished.touch()
    bucket.delete(f"{key}.json")
    compacted = compact(server)
    server.back_up(config, 1_000_000, count=1)
    assert block_keys(config) == block_keys(config, compacted)
    assert not unfinished.exists()


@pytest.mark.parametrize("other_collector", [False, True])
def test_run_that_overtakes_a_deletion_without_a_record_loses_no_file(
    config, bucket, server, into, monkeypatch, other_collector
):
    def refuse(*_, **__):
        raise Failure("StorageFull", "quota")

    def delete_late(self, key):
        monkeypatch.undo()
        if other_collector:
            collect_blocks(bucket, FOLDER)
        server.back_up(config, 5, count=1)
        self.delete(key)

    bucket.delete(server.back_up(config, 4).taken.key)
    for key in block_keys(config):
        os.utime(f"{config.directory}/{key}", (0, 0))
    monkeypatch.setattr(Volume, "write", refuse)
    monkeypatch.setattr(Volume, "delete", delete_late)
    assert collect_blocks(bucket, FOLDER) == ""
    restore(config, into)
    assert files_of(into) == files_of(server.data)
