"""The Jobs of a shard agree on one replica without the operator."""

import json
import time

import pytest

from common.sdk import Failure
from prom_operator.backup.jobs import backup, replica_choice

DOWN = None
EMPTY = []
WEEK = [(168, 0)]


class FakeServer:
    """A fake of a replica that has scraped during some periods, each in hours before now."""

    def __init__(self, periods):
        self.ready = periods is not DOWN
        self.periods = [(time.time() - first * 3600, time.time() - last * 3600) for first, last in periods or ()]

    def version(self):
        if not self.ready:
            raise Failure("PrometheusUnreachable", "HTTP 503")

    def metrics(self, *names):
        return {"prometheus_tsdb_lowest_timestamp": self.periods[0][0] * 1000 if self.periods else 2.0**63}

    def get(self, path, query):
        probes = range(query["start"], query["end"] + 1, query["step"])
        assert len(probes) <= 11000
        values = [[at, "1"] for at in probes if any(first <= at <= last + 300 for first, last in self.periods)]
        return {"result": [{"values": values}] if values else []}


@pytest.mark.parametrize(
    ("replicas", "outcomes"),
    [
        ([WEEK, WEEK], ["uploads", "skips"]),
        ([[(168, 5), (4.9, 0)], WEEK], ["uploads", "skips"]),
        ([WEEK, DOWN], ["uploads", "skips"]),
        ([DOWN, DOWN], ["uploads", "skips"]),
        ([[(1, 0)], WEEK], [1, "uploads"]),
        ([EMPTY, [(0.001, 0)]], [1, "uploads"]),
        ([DOWN, WEEK, WEEK], [1, "uploads", "skips"]),
        ([DOWN, [(1, 0)], WEEK], [2, "skips", "uploads"]),
        ([[(168, 100), (20, 0)], [(150, 0)]], [1, "uploads"]),
        ([[(0.01, 0)], [(0.02, 0)]], ["uploads", "uploads"]),
    ],
)
def test_the_running_replica_with_the_fullest_history_uploads(replicas, outcomes, monkeypatch, tmp_path):
    servers = {f"replica-{ordinal}": FakeServer(periods) for ordinal, periods in enumerate(replicas)}
    monkeypatch.setattr(replica_choice, "PrometheusClient", servers.get)
    monkeypatch.setattr(replica_choice, "configure_logging", lambda *_: None)
    result = tmp_path / "result"
    arguments = ["--bucket=b", "--owner=a/p", "--owner-uid=u", "--prefix=p", "--label=s", "--patience=0"]
    arguments += [f"--data={tmp_path}", f"--termination-log={result}"]
    arguments += [f"--peer={ordinal}={url}" for ordinal, url in enumerate(servers)]

    def outcome(url):
        code = replica_choice.leave_to_other_replica(backup.parser().parse_args([*arguments, f"--url={url}"]))
        return json.loads(result.read_text())["fuller"] if code == 2 else {None: "uploads", 0: "skips"}[code]

    assert list(map(outcome, servers)) == outcomes
