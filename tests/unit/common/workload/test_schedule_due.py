"""When a cron schedule is due, in UTC."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from common.workload.schedule import is_due

HOUR = 3600.0


def at(text: str) -> float:
    return datetime.fromisoformat(text).replace(tzinfo=UTC).timestamp()


@pytest.mark.parametrize(
    ("schedule", "time"),
    [
        ("30 3 * * *", "2026-03-02T03:30:00"),
        ("30 3 * * *", "2026-03-02T04:29:59"),
        ("*/15 * * * *", "2026-03-02T03:45:30"),
        ("5/20 * * * *", "2026-03-02T03:25:00"),
        ("0-10/5 3 * * *", "2026-03-02T03:10:00"),
        ("0 3 * * mon", "2026-03-02T03:00:00"),
        ("0 3 * mar 1-5", "2026-03-02T03:00:00"),
        ("0 3 1 * 1", "2026-03-02T03:00:00"),  # the first of the month, or a Monday
        ("0 3 */2 * mon", "2026-03-02T03:00:00"),  # every other day, or a Monday, as in Kubernetes
        ("0 3 1 * */2", "2026-03-03T03:00:00"),
        ("0 3 ? * 1", "2026-03-02T03:00:00"),
        ("0 3 2,4 * *", "2026-03-02T03:00:00"),
        ("0 3 1-31/3 * sun", "2026-03-01T03:00:00"),
        ("0 3 * * 7", "2026-03-01T03:00:00"),
        ("@daily", "2026-03-02T00:10:00"),
        ("@weekly", "2026-03-01T00:10:00"),
        ("@monthly", "2026-03-01T00:10:00"),
        ("@hourly", "2026-03-02T07:59:00"),
    ],
)
def test_schedule_is_due_once_within_the_deadline(schedule: str, time: str) -> None:
    now = at(time)
    assert is_due(schedule, now, 0, HOUR)
    assert not is_due(schedule, now, now, HOUR)


@pytest.mark.parametrize(
    ("schedule", "time"),
    [
        ("30 3 * * *", "2026-03-02T03:29:59"),
        ("30 3 * * *", "2026-03-02T04:30:00"),
        ("0 3 * * tue", "2026-03-02T03:00:00"),
        ("0 3 1 * *", "2026-03-02T03:00:00"),
        ("0 3 * apr *", "2026-03-02T03:00:00"),
        ("0 3 */1 * tue", "2026-03-02T03:00:00"),  # */1 is unrestricted, so the weekday must match
        ("@daily", "2026-03-02T01:00:00"),
        ("@yearly", "2026-03-02T00:00:00"),
    ],
)
def test_schedule_is_not_due_at_other_times(schedule: str, time: str) -> None:
    assert not is_due(schedule, at(time), 0, HOUR)


def test_period_counts_from_the_last_run() -> None:
    assert is_due("@every 90m", 5400, 0, HOUR)
    assert not is_due("@every 90m", 5399, 0, HOUR)
