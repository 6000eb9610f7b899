"""Property tests of snapshot retention."""

from __future__ import annotations

from hypothesis import given
from hypothesis import strategies as st
from msgspec import Struct

from common.features.backups.retention import expired_snapshots


class Snapshot(Struct, frozen=True):
    taken: float


SNAPSHOTS = st.lists(st.integers(0, 10_000).map(lambda t: Snapshot(float(t))), unique=True, max_size=30)
COUNTS = st.none() | st.integers(1, 10)
AGES = st.none() | st.floats(0, 10_000)
NOW = 10_000.0


@given(SNAPSHOTS, COUNTS, AGES)
def test_newest_snapshot_never_expires(all_: list[Snapshot], count: int | None, age: float | None) -> None:
    gone = expired_snapshots(all_, count, age, NOW)
    if all_:
        assert max(all_, key=lambda s: s.taken) not in gone


@given(SNAPSHOTS, COUNTS, AGES)
def test_kept_snapshots_are_within_both_limits(all_: list[Snapshot], count: int | None, age: float | None) -> None:
    gone = expired_snapshots(all_, count, age, NOW)
    newest = max((s.taken for s in all_), default=0)
    stay = [s for s in all_ if s not in gone]
    assert count is None or len(stay) <= count
    assert age is None or all(NOW - s.taken <= age or s.taken == newest for s in stay)


@given(SNAPSHOTS, COUNTS, AGES)
def test_expired_snapshots_are_older_than_kept_ones(all_: list[Snapshot], count: int | None, age: float | None) -> None:
    gone = expired_snapshots(all_, count, age, NOW)
    stay = [s for s in all_ if s not in gone]
    assert all(g.taken < s.taken for g in gone for s in stay)
    assert gone == sorted(gone, key=lambda s: s.taken)


@given(SNAPSHOTS, st.integers(1, 10))
def test_as_many_snapshots_are_kept_as_the_count_allows(all_: list[Snapshot], count: int) -> None:
    assert len(all_) - len(expired_snapshots(all_, count, None, NOW)) == min(count, len(all_))


@given(SNAPSHOTS)
def test_nothing_expires_without_limits(all_: list[Snapshot]) -> None:
    assert expired_snapshots(all_, None, None, NOW) == []


def test_a_second_run_deletes_nothing() -> None:
    all_ = [Snapshot(float(t)) for t in range(10)]
    stay = [s for s in all_ if s not in expired_snapshots(all_, 3, None, NOW)]
    assert expired_snapshots(stay, 3, None, NOW) == []
