import json
import shutil

import pytest

from prom_operator.backup.jobs.coverage import History, Retention, next_history
from prom_operator.backup.jobs.listing import all_snapshots
from prom_operator.backup.jobs.tsdb import BlockMeta, Compaction, TimeSpan
from tests.support.prom.snapshots import FORMATS, PREFIX, FakeServer, ms, write_block


def spans(*hours):
    return tuple((ms(start), ms(end)) for start, end in hours)


def blocks(*hours):
    return [BlockMeta(*span) for span in spans(*hours)]


def test_gap_is_recorded_unless_it_is_a_scrape_interval():
    assert next_history(History(), blocks((0, 2), (2.01, 4), (6, 8)), Retention()).ranges == spans((0, 4), (6, 8))


def test_gap_survives_two_compactions_and_ends_with_a_backfill():
    history = History()
    for level, parents in enumerate([spans((0, 2), (4, 6)), spans((0, 6), (6, 18))], 2):
        block = BlockMeta(ms(0), parents[-1][1], compaction=Compaction(level, tuple(TimeSpan(*p) for p in parents)))
        history = next_history(history, [block], Retention())
    assert history.ranges == spans((0, 2), (4, 18))
    assert next_history(history, [block, *blocks((2, 4))], Retention()).ranges == spans((0, 18))


@pytest.mark.parametrize(("resumed", "expected"), [(2.5, [(0, 4)]), (3.5, [(0, 2), (3.5, 4)])])
def test_outage_that_a_stored_head_block_spanned_is_no_loss_but_a_lost_wal_is(
    config, bucket, tmp_path, resumed, expected
):
    server = FakeServer(tmp_path / "server", (0, 2), (resumed, 4))
    history = {"ranges": spans((0, 3)), "empty": [], "head": spans((0, 3))[0], "horizon": 0}
    (server.data / "triad-coverage.json").write_text(json.dumps(history))
    for hour in (4, 5):
        server.back_up(config, hour)
        assert all_snapshots(bucket, PREFIX)[0].covers.parts[0].ranges == spans(*expected)


def test_counter_shows_retention_by_size_at_the_first_snapshot_and_a_restart_does_not_undo_it():
    history = next_history(History(), blocks((4, 6)), Retention(by_size=True, deleted_by_size=True))
    assert next_history(history, blocks((4, 8)), Retention(by_size=True)).horizon == ms(4)


def test_manifest_of_a_server_with_many_gaps_stays_readable(config, bucket, tmp_path):
    FakeServer(tmp_path / "sparse", *((2 * n, 2 * n + 1, 1) for n in range(250))).back_up(config, 500, "Archive")
    (snapshot,) = all_snapshots(bucket, PREFIX)
    assert len(snapshot.covers.parts[0].ranges) <= 200


@pytest.mark.parametrize("format", FORMATS)
@pytest.mark.parametrize("end", ["expiry", "release"])
def test_last_snapshot_from_before_a_lost_disk_is_kept(config, bucket, server, tmp_path, format, end):
    server.back_up(config, 4, format)
    last = server.back_up(config, 4.5, format).taken.key
    empty = FakeServer(tmp_path / "new", (5, 6), retention="1d or 1GiB")
    for hour in (6, 7):
        result = empty.back_up(config, hour, format, count=1)
        assert result.warning.startswith("CoverageShrank: ")
        assert "shard-0 from 2026-01-01T00:00:00Z to 2026-01-01T04:00:00Z" in result.warning
        assert [snapshot.key for snapshot in all_snapshots(bucket, PREFIX)] == [result.taken.key, last]
    if end == "expiry":
        write_block(empty.data, 6, 28)
    result = empty.back_up(config, 28, format, count=1, released_until=ms(4.5) / 1000 if end == "release" else 0)
    assert (result.warning, result.deleted) == ("", 2)


@pytest.mark.parametrize(
    ("retention", "reported"), [("2h", False), ("1GiB", False), ("15d or 80%", False), ("15d", True)]
)
def test_loss_of_the_oldest_block_is_reported_unless_retention_explains_it(config, server, retention, reported):
    server.retention = retention
    server.back_up(config, 4)
    shutil.rmtree(server.blocks[0])
    assert bool(server.back_up(config, 5, count=1).warning) == reported


def test_other_replica_that_started_seconds_later_lacks_nothing(config, server, tmp_path):
    server.back_up(config, 4)
    result = FakeServer(tmp_path / "other", (0.01, 5)).back_up(config, 5, count=1)
    assert (result.warning, result.deleted) == ("", 1)


def test_lost_history_of_seconds_is_reported(config, tmp_path):
    FakeServer(tmp_path / "old", (0, 0.005)).back_up(config, 0.005)
    assert FakeServer(tmp_path / "new", (0.01, 0.015)).back_up(config, 0.015).warning.startswith("CoverageShrank")
