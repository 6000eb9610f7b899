"""The snapshot Job deletes its own snapshot directories, and releases the volume if the server is down."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from common.snapshot.failure import Failure
from prom_operator.jobs.backup import MAX_DOWN_SECONDS, VOLUME_RELEASED, HealthGuard
from prom_operator.jobs.volume import SNAPSHOTS_DIR, remove_leftovers, temporary_snapshot

NOW = 1_767_322_985.6  # 2026-01-02T03:03:05.6Z
OURS = "20260102T030305Z-1f2e3d4c5b6a7988"
THEIRS = "20260102T020000Z-0000000000000001"


class Killed(BaseException):
    """Simulates SIGKILL."""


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


def test_snapshot_directory_is_removed_on_success_and_failure(data: Path) -> None:
    with temporary_snapshot(data, "job", taking(data), NOW) as folder:
        assert folder.name == OURS
    assert left(data) == [THEIRS]
    with pytest.raises(Failure), temporary_snapshot(data, "job", taking(data), NOW):
        raise Failure("EndpointUnreachable", "")
    assert left(data) == [THEIRS]


@pytest.mark.parametrize("answered", [True, False])
def test_next_pod_removes_the_snapshot_of_a_killed_one(
    data: Path, answered: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Prometheus finishes a snapshot after the client disconnects, so only its time identifies it."""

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
    assert len(left(data)) == 3, "the other Job may still be running"
    remove_leftovers(data, "job", before=NOW - 100)
    assert left(data) == [THEIRS]


def test_any_job_removes_a_snapshot_older_than_the_deadline(data: Path) -> None:
    taking(data)()
    (data / SNAPSHOTS_DIR / ".triad-job.json").write_text(f'{{"run": "job", "began": {NOW}}}')
    remove_leftovers(data, "another", before=NOW + 1)
    assert left(data) == [THEIRS]


def test_volume_is_released_when_the_server_stays_down() -> None:
    now = 0.0
    down_since = 100.0

    def clock() -> float:
        nonlocal now
        now += 1
        return now

    given = 0
    with pytest.raises(Failure) as gave_way:
        for _ in HealthGuard(lambda: now < down_since, clock).watch(iter(lambda: b"x", b"")):
            given += 1
    assert gave_way.value.reason == VOLUME_RELEASED
    assert down_since + MAX_DOWN_SECONDS <= now < down_since + 2 * MAX_DOWN_SECONDS
