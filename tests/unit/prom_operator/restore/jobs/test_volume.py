import os

import pytest

from common.storage.backends.volume import Volume
from common.storage.failure import Failure
from prom_operator.restore.jobs.volume import DONE_FILE, IN_PROGRESS_FILE
from tests.support.prom.snapshots import (
    FORMATS,
    FakeServer,
    files_of,
    floats,
    recover,
    restore,
    write_block,
    write_segment,
)


@pytest.mark.parametrize("format", FORMATS)
def test_everything_is_synced_before_the_restore_counts_as_done(config, server, into, monkeypatch, format):
    def fsync(descriptor):
        if (into / IN_PROGRESS_FILE).exists():
            synced.add(os.fstat(descriptor).st_ino)

    server.back_up(config, 4, format)
    synced = set()
    monkeypatch.setattr(os, "fsync", fsync)
    restore(config, into)
    assert [path for path in (into, *into.rglob("*")) if path.stat().st_ino not in synced] == []


@pytest.mark.parametrize("format", FORMATS)
def test_retention_during_the_download_spares_the_snapshot(config, server, into, tmp_path, monkeypatch, format):
    def stream(self, key):
        monkeypatch.undo()
        assert FakeServer(tmp_path / "other", (0, 5)).back_up(config, 5, format, count=1).deleted == 0
        return self.stream(key)

    server.back_up(config, 4, format)
    monkeypatch.setattr(Volume, "stream", stream)
    restore(config, into)
    assert files_of(into) == files_of(server.data)


def test_drill_does_not_delay_retention(config, server, into):
    server.back_up(config, 4)
    recover(config, into, hold=False)
    assert server.back_up(config, 5, count=1).deleted == 1


def test_restore_that_was_killed_while_writing_its_record_starts_over(config, server, into):
    server.back_up(config, 4, "Archive")
    write_block(into, 0, 2)
    (into / IN_PROGRESS_FILE).touch()
    (into / DONE_FILE).touch()
    restore(config, into)
    assert files_of(into) == files_of(server.data)


def test_another_restore_replaces_the_data_only_on_request_and_before_a_server_has_run(config, server, into):
    server.back_up(config, 4)
    first = recover(config, into, restore_id="1")
    newest = server.back_up(config, 5).taken.key
    assert recover(config, into, restore_id="1", replace=True) == first
    with pytest.raises(Failure, match="VolumeNotEmpty"):
        recover(config, into, restore_id="2")
    with pytest.raises(Failure, match="SnapshotMissing"):
        recover(config, into, restore_id="2", replace=True, schedule="none")
    assert files_of(into) == files_of(server.data)
    assert recover(config, into, restore_id="2", replace=True).key == newest
    (into / "wal").mkdir()
    with pytest.raises(Failure, match="VolumeNotEmpty"):
        recover(config, into, restore_id="3", replace=True)


def test_restored_logs_are_replaced_until_a_server_has_added_a_segment(config, server, into):
    write_segment(server.data / "wal/00000000", floats(5))
    server.back_up(config, 5)
    recover(config, into, restore_id="1")
    (into / IN_PROGRESS_FILE).touch()
    assert recover(config, into, restore_id="1").key
    assert recover(config, into, restore_id="2", replace=True).key
    (into / "wal/00000001").touch()
    for restore_id in "23":
        with pytest.raises(Failure, match="VolumeNotEmpty"):
            recover(config, into, restore_id=restore_id, replace=True)
