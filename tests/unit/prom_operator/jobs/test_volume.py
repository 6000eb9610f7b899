"""A snapshot's folder goes again whatever happens, and nobody else's does; and the volume is given free in time."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from common.snapshot.failure import Failure
from prom_operator.jobs.backup import MAX_DOWN_SECONDS, VOLUME_RELEASED, while_healthy
from prom_operator.jobs.volume import SNAPSHOTS_DIR, remove_leftovers, temporary_snapshot

NOW = 1_767_322_985.6  # 2026-01-02T03:03:05.6Z
OURS, THEIRS = "20260102T030305Z-1f2e3d4c5b6a7988", "20260102T020000Z-0000000000000001"


class Killed(BaseException):
    """Nothing is done any more."""


def taking(data: Path, name: str = OURS) -> Callable[[], str]:
    def take() -> str:
        (data / SNAPSHOTS_DIR / name / "01KDXXXXXXXXXXXXXXXXXXXXXX").mkdir(parents=True)
        return name

    return take


def left(data: Path) -> list[str]:
    return sorted(p.name for p in (data / SNAPSHOTS_DIR).iterdir())


@pytest.fixture
def data(tmp_path: Path) -> Path:
    (tmp_path / SNAPSHOTS_DIR / THEIRS).mkdir(parents=True)
    return tmp_path


def test_it_is_gone_afterwards_also_when_that_goes_wrong(data: Path) -> None:
    with temporary_snapshot(data, "job", taking(data), NOW) as folder:
        assert folder.name == OURS
    assert left(data) == [THEIRS]
    with pytest.raises(Failure), temporary_snapshot(data, "job", taking(data), NOW):
        raise Failure("EndpointUnreachable", "")
    assert left(data) == [THEIRS]


@pytest.mark.parametrize("answered", [True, False])
def test_what_a_killed_run_left_goes_with_the_next_one(
    data: Path, answered: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Prometheus goes on writing a snapshot when nobody waits for it any more: it is known by its time alone."""

    def cut_off() -> str:
        name = taking(data)()
        if not answered:
            raise Killed
        return name

    monkeypatch.setattr("prom_operator.jobs.volume._remove_snapshot", lambda *_: None)
    with pytest.raises(Killed), temporary_snapshot(data, "job", cut_off, NOW):
        raise Killed
    monkeypatch.undo()
    assert left(data) == [".triad-job.json", THEIRS, OURS]
    remove_leftovers(data, "another", before=NOW - 100)
    assert len(left(data)) == 3, "that one may still be at it"
    remove_leftovers(data, "job", before=NOW - 100)
    assert left(data) == [THEIRS]


def test_one_that_is_older_than_any_run_goes_whoever_comes(data: Path) -> None:
    taking(data)()
    (data / SNAPSHOTS_DIR / ".triad-job.json").write_text(f'{{"run": "job", "began": {NOW}}}')
    remove_leftovers(data, "another", before=NOW + 1)
    assert left(data) == [THEIRS]


def test_a_server_that_is_gone_gets_its_volume_back() -> None:
    now, down_since = 0.0, 100.0

    def clock() -> float:
        nonlocal now
        now += 1
        return now

    given = 0
    with pytest.raises(Failure) as gave_way:
        for _ in while_healthy(iter(lambda: b"x", b""), lambda: now < down_since, clock):
            given += 1
    assert gave_way.value.reason == VOLUME_RELEASED
    assert down_since + MAX_DOWN_SECONDS <= now < down_since + 2 * MAX_DOWN_SECONDS
