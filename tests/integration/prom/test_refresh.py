"""A real clone gets the newer samples of its source again and again, while it takes samples of its own."""

import pytest

from deploy.install.waiting import State, eventually
from prom_operator.backup.jobs.tsdb import read_blocks
from prom_operator.restore.backfill_objects import SERVER_FLAGS
from prom_operator.restore.jobs.backfill import backfill
from tests.integration.prom.test_snapshot_logs import config, start  # noqa: F401
from tests.support.prom.snapshots import START, recover

AHEAD_MINUTES = 3
"""The clone's samples after the source's last share a record with earlier ones, so a block gets them too."""


@pytest.mark.compiled
@pytest.mark.timeout(900)  # a server compacts and loads new blocks only once a minute
def test_refreshes_store_each_sample_once(start, config, tmp_path):  # noqa: F811
    source = start("source")
    for hour in range(4):
        source.advance(hour)
    source.wait_for(lambda: source.head_hours() < 3, "a block")
    source.back_up(config, 240 * 60)
    (tmp_path / "clone").mkdir()
    recover(config, tmp_path / "clone/data")
    clone = start("clone")

    def stores_each_sample_once():
        expected = {*source.written, *clone.written}
        blocks = sorted(read_blocks(clone.data), key=lambda block: block.min_time)
        in_blocks = sum(at * 1000 < blocks[-1].max_time for _, at, _ in expected)
        surplus = sum(block.stats.num_samples for block in blocks) - in_blocks
        return State(clone.stored() == expected and 0 <= surplus <= AHEAD_MINUTES, f"{surplus} samples too many")

    for minute in (260, 280):
        source.write(range(minute - 20, minute), "steady", f"new_at_{minute}")
        source.back_up(config, minute * 60, "Incremental" if minute == 260 else "Archive")
        clone.write(range(minute - 15, minute + AHEAD_MINUTES), "own")
        data = tmp_path / f"temporary-{minute}/data"
        data.parent.mkdir()
        recover(config, data, flush_head=True, head_of=clone.data, only_newer=True)
        assert not {block.ulid for block in read_blocks(data)} & {block.ulid for block in read_blocks(clone.data)}
        temporary = start(data.parent.name, *SERVER_FLAGS, "--storage.tsdb.retention.time=100y", receives=False)
        backfill(data, temporary.client, clone.data, START + (minute + 2) * 60)
        temporary.stop()
        eventually(stores_each_sample_once, 200)

    clone.stop()
    clone.start()
    assert clone.stored() == {*source.written, *clone.written}
