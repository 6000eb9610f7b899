"""A real Prometheus that has started empty gets the samples of a lost one while it runs."""

import pytest

from deploy.install.waiting import State, eventually
from prom_operator.restore.backfill_objects import SERVER_FLAGS
from prom_operator.restore.jobs.backfill import backfill
from tests.integration.prom.test_snapshot_logs import config, start  # noqa: F401
from tests.support.prom.snapshots import START, recover


@pytest.mark.timeout(400)  # a server compacts and loads new blocks only once a minute
def test_running_server_gets_each_sample_once_and_keeps_its_own(start, config, tmp_path):  # noqa: F811
    lost = start("lost")
    for hour in range(4):
        lost.advance(hour)
    lost.wait_for(lambda: lost.head_hours() < 3, "a block")
    lost.write([250], "steady")
    lost.write([245], "steady")  # only in the WBL
    lost.back_up(config, 251 * 60)
    successor = start("successor")
    successor.write(range(255, 270), "steady", "new")  # within the two hours of the lost server's last block

    attempts = []
    for name in ("first", "repeated"):
        (tmp_path / name).mkdir()
        recover(config, tmp_path / name / "data", flush_head=True)
        attempts.append(start(name, *SERVER_FLAGS, "--storage.tsdb.retention.time=100y", receives=False))
    for temporary in attempts:
        assert backfill(temporary.data, temporary.client, successor.data, START + 254 * 60).parts
    successor.write([271], "steady")

    expected = {*lost.written, *successor.written}
    eventually(lambda: State(successor.stored() == expected, f"differs in {successor.stored() ^ expected}"), 90)
    successor.stop()
    successor.start()
    assert successor.stored() == expected
    query = {"query": "sum(count_over_time(steady[1d]))", "time": START + 300 * 60}
    (counted,) = successor.client.get("/api/v1/query", query)["result"]
    assert int(counted["value"][1]) == sum(metric == "steady" for metric, *_ in expected)


@pytest.mark.timeout(400)
def test_restored_server_keeps_the_samples_that_are_only_in_its_head(start, config, tmp_path):  # noqa: F811
    lost = start("lost")
    lost.write(range(200, 251), "steady", "unrelated")
    lost.back_up(config, 251 * 60)
    seeded = start("seeded")
    seeded.write(range(110, 130), "steady", "seed")  # the head of its source, in two future blocks
    seeded.write(range(255, 270), "steady", "new")

    (tmp_path / "temporary").mkdir()
    recover(config, tmp_path / "temporary/data", flush_head=True, head_of=seeded.data)
    temporary = start("temporary", *SERVER_FLAGS, "--storage.tsdb.retention.time=100y", receives=False)
    assert backfill(temporary.data, temporary.client, seeded.data, START + 254 * 60).parts

    expected = {*lost.written, *seeded.written}
    eventually(lambda: State(seeded.stored() >= set(lost.written), "the server loads the blocks"), 90)
    assert seeded.stored() == expected
    seeded.stop()
    seeded.start()
    assert seeded.stored() == expected
