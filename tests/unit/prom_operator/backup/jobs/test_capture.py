"""The files of a TSDB are read as they were at one moment."""

import json
import shutil

import pytest

from common.sdk import Failure
from prom_operator.backup.jobs import capture as module
from prom_operator.backup.jobs.capture import capture
from tests.support.prom.snapshots import files_of, floats, write_block, write_segment


def contents(files):
    return {file.name: b"".join(file.read()) for file in files}


def test_files_that_are_deleted_or_grow_later_are_read_as_they_were(server):
    segment = server.data / "wal/00000000"
    write_segment(segment, floats(5))
    before = files_of(server.data) | {"wal/00000000": segment.read_bytes()}
    with capture(server.data) as tsdb:
        shutil.rmtree(server.blocks[0])
        with segment.open("ab") as log:
            log.write(b"more")
        assert contents([*tsdb.block_files, *tsdb.wal]) == before


def test_block_that_replaces_a_segment_during_the_listing_is_not_missed(server, monkeypatch):
    def compact_after_listing(data):
        monkeypatch.undo()
        listed = module.block_files(data)
        write_block(data, 4, 6)
        return listed

    monkeypatch.setattr(module, "block_files", compact_after_listing)
    with capture(server.data) as tsdb:
        assert len(tsdb.blocks) == 3


def test_what_the_server_has_replaced_or_not_finished_is_skipped(server):
    child = write_block(server.data, 0, 4)
    meta = json.loads((child / "meta.json").read_text())
    parents = [json.loads((block / "meta.json").read_text()) for block in server.blocks]
    (child / "meta.json").write_text(json.dumps(meta | {"compaction": {"level": 2, "parents": parents}}))
    unfinished = write_block(server.data, 4, 6)
    unfinished.rename(unfinished.with_suffix(".tmp-for-creation"))
    for name in ("checkpoint.00000001/0", "checkpoint.00000002/0", "checkpoint.00000003.tmp/0", "2", "3", "10"):
        write_segment(server.data / "wal" / name)
    with capture(server.data) as tsdb:
        assert {file.name.partition("/")[0] for file in tsdb.block_files} == {child.name}
        assert [file.name for file in tsdb.wal] == ["wal/checkpoint.00000002/0", "wal/3", "wal/10"]


def test_on_nfs_no_file_stays_open_and_none_is_read_during_a_compaction(server, tmp_path, monkeypatch):
    monkeypatch.setattr(module, "MOUNTS", tmp_path / "mounts")
    module.MOUNTS.write_text(f"/dev/a / ext4 rw 0 0\nhost:/export {server.data} nfs4 ro 0 0\n")
    compacting = server.data / "block.tmp-for-creation"
    monkeypatch.setattr(module.time, "sleep", lambda _: compacting.rmdir())
    with capture(server.data) as tsdb:
        compacting.mkdir()
        assert contents(tsdb.block_files) == files_of(server.data)
        assert not compacting.exists()
        shutil.rmtree(server.blocks[0])
        with pytest.raises(Failure, match="SnapshotChanged"):
            contents(tsdb.block_files)
