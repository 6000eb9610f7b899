"""When the streamer takes a full snapshot."""

import pytest

from common.features.backups.formats.manifest import Manifest, Owner
from etcd_operator.stream.jobs.format.store import Base, Segment
from etcd_operator.stream.jobs.streamer.bases import Backoff, snapshot_reason

MANIFEST = Manifest(key="k", time="2026-01-01T00:00:00Z", size=1, sha256="", owner=Owner(uid="u"), revision=10)
BASE = Base(timeline="1-a", manifest=MANIFEST, digest=0, observed=0, auth="enabled/3")


@pytest.mark.parametrize(
    ("runs", "stored", "auth", "reason"),
    [
        ([], 10, "enabled/3", ""),
        ([(5, 20, 1)], 20, "", ""),
        ([(12, 20, 1)], 20, "enabled/3", "NoBase"),
        ([(11, 14, 1), (16, 20, 1)], 20, "enabled/3", "NoBase"),
        ([], 10, "enabled/4", "AuthChanged"),
        ([(11, 110, 1)], 110, "enabled/3", "LongReplay"),
        ([(11, 20, 2 << 30)], 20, "enabled/3", "LongReplay"),
    ],
)
def test_reason_for_a_snapshot(runs, stored, auth, reason) -> None:
    tail = [Segment("", size, first, last, 0) for first, last, size in runs]
    assert snapshot_reason([BASE], tail, stored, auth, max_replay=100) == reason


def test_frequent_snapshots_are_spaced_out_until_they_stop() -> None:
    backoff = Backoff(10)
    taken = []
    for now in [*range(0, 2000, 30), *range(5000, 5015)]:
        if backoff.is_due(now):
            backoff.record(now)
            taken.append(now)
    assert taken == [0, 30, 60, 120, 210, 390, 720, 1380, 5000, 5010]
