import json
import shutil

import pytest

from common.storage.failure import Failure
from prom_operator.backup.jobs.tsdb import read_blocks
from prom_operator.backup.jobs.wal.records import encode_series, sample_times
from prom_operator.restore.jobs.backfill import backfill
from tests.support.prom.snapshots import (
    FakeServer,
    files_of,
    floats,
    ms,
    records_of,
    recover,
    write_block,
    write_segment,
)


class Temporary(FakeServer):
    """It has finished its first compaction."""

    failed = 0

    def metrics(self, *names):
        return dict(zip(names, (2, self.failed, ms(100)), strict=True))


@pytest.fixture
def temporary(config, server, into):
    server.back_up(config, 4)
    recover(config, into, flush_head=True)
    return Temporary(into)


@pytest.fixture
def running(tmp_path):
    return FakeServer(tmp_path / "running", (5, 6))


def add(temporary, running):
    return backfill(temporary.data, temporary, running.data, ms(5) / 1000)


def test_no_added_block_ends_after_the_last_sample_of_the_snapshot(temporary, running):
    own = files_of(running.data)
    flushed = write_block(temporary.data, 3, 6)
    write_block(temporary.data, 8, 10)
    for _ in range(2):
        add(temporary, running)
    assert json.loads((running.data / flushed.name / "meta.json").read_text())["maxTime"] == ms(4)
    assert sorted(block.max_time for block in read_blocks(running.data)) == [ms(2), ms(4), ms(4), ms(6)]
    assert own.items() <= files_of(running.data).items()


def test_failed_compaction_adds_nothing(temporary, running):
    temporary.failed = 1
    with pytest.raises(Failure, match="NotBlocks"):
        add(temporary, running)
    assert list(running.data.iterdir()) == running.blocks


def test_room_stays_free_for_the_running_server(temporary, running, monkeypatch):
    usage = shutil.disk_usage(running.data)._replace(total=100_000, free=16_000)
    monkeypatch.setattr(shutil, "disk_usage", lambda _: usage)
    with pytest.raises(Failure, match="VolumeTooSmall"):
        add(temporary, running)
    assert list(running.data.iterdir()) == running.blocks


@pytest.fixture
def restored(tmp_path):
    """Its head has samples of its source, and one that it has scraped."""
    server = FakeServer(tmp_path / "seeded")
    write_segment(server.data / "wal/00000000", encode_series(1, "seed"), floats(1), floats(3), floats(5.5))
    return server


def test_the_blocks_get_the_samples_that_the_running_server_would_discard(config, server, into, restored):
    server.back_up(config, 4)
    recover(config, into, flush_head=True, head_of=restored.data)
    assert [time for record in records_of(into, "wbl") for time in sample_times(record)] == [ms(1), ms(3)]


def test_an_attempt_that_fails_halfway_replaces_only_the_oldest_part_of_the_head(temporary, restored, monkeypatch):
    usage = shutil.disk_usage(restored.data)
    answers = iter([usage._replace(free=usage.total), usage._replace(free=0)])
    monkeypatch.setattr(shutil, "disk_usage", lambda _: next(answers))
    with pytest.raises(Failure, match="VolumeTooSmall"):
        add(temporary, restored)
    assert [block.max_time for block in read_blocks(restored.data)] == [ms(2)]
