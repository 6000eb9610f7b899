"""A snapshot's folder goes again whatever happens, and nobody else's does; and the volume is given free in time."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from common.snapshot.failure import Failure
from prom_operator.snapshots.folder import SNAPSHOTS, borrowed, sweep
from prom_operator.snapshots.take import GAVE_WAY, GONE_SECONDS, giving_way

NOW = 1_767_322_985.6  # 2026-01-02T03:03:05.6Z
OURS, THEIRS = "20260102T030305Z-1f2e3d4c5b6a7988", "20260102T020000Z-0000000000000001"


class Killed(BaseException):
    """Nothing is done any more."""


def taking(data: Path, name: str = OURS) -> Callable[[], str]:
    def take() -> str:
        (data / SNAPSHOTS / name / "01KDXXXXXXXXXXXXXXXXXXXXXX").mkdir(parents=True)
        return name

    return take


def left(data: Path) -> list[str]:
    return sorted(p.name for p in (data / SNAPSHOTS).iterdir())


@pytest.fixture
def data(tmp_path: Path) -> Path:
    (tmp_path / SNAPSHOTS / THEIRS).mkdir(parents=True)
    return tmp_path


def test_it_is_gone_afterwards_also_when_that_goes_wrong(data: Path) -> None:
    with borrowed(data, "job", taking(data), NOW) as folder:
        assert folder.name == OURS
    assert left(data) == [THEIRS]
    with pytest.raises(Failure), borrowed(data, "job", taking(data), NOW):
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

    monkeypatch.setattr("prom_operator.snapshots.folder._clean", lambda *_: None)
    with pytest.raises(Killed), borrowed(data, "job", cut_off, NOW):
        raise Killed
    monkeypatch.undo()
    assert left(data) == [".triad-job.json", THEIRS, OURS]
    sweep(data, "another", before=NOW - 100)
    assert len(left(data)) == 3, "that one may still be at it"
    sweep(data, "job", before=NOW - 100)
    assert left(data) == [THEIRS]


def test_one_that_is_older_than_any_run_goes_whoever_comes(data: Path) -> None:
    taking(data)()
    (data / SNAPSHOTS / ".triad-job.json").write_text(f'{{"run": "job", "began": {NOW}}}')
    sweep(data, "another", before=NOW + 1)
    assert left(data) == [THEIRS]


def test_a_server_that_is_gone_gets_its_volume_back() -> None:
    now, down_since = 0.0, 100.0

    def clock() -> float:
        nonlocal now
        now += 1
        return now

    given = 0
    with pytest.raises(Failure) as gave_way:
        for _ in giving_way(iter(lambda: b"x", b""), lambda: now < down_since, clock):
            given += 1
    assert gave_way.value.reason == GAVE_WAY
    assert down_since + GONE_SECONDS <= now < down_since + 2 * GONE_SECONDS
