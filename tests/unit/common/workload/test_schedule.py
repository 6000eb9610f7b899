"""Validation of CronJob schedules."""

from __future__ import annotations

import pytest

from common.workload.schedule import cron_job_schedule, every_seconds, schedule_error


@pytest.mark.parametrize(
    "schedule",
    [
        "* * * * *", "*/5 * * * *", "0 3 * * *", "0 3 * * sun", "15,45 8-18/2 1 jan-jun MON-FRI", "5/15 * ? * *",
        "@hourly", "@daily", "@midnight", "@weekly", "@monthly", "@yearly", "@annually", "@every 2m", "@every 1h30m",
        "@every 1.5s",
    ],
)  # fmt: skip
def test_valid_schedule_is_accepted(schedule: str) -> None:
    assert schedule_error(schedule) == ""


@pytest.mark.parametrize(
    ("schedule", "expected"),
    [
        ("daily", "expected 5 fields, found 1"),
        ("* * * * * *", "expected 5 fields, found 6"),
        ("60 * * * *", "minute: '60' is not between 0 and 59"),
        ("* 24 * * *", "hour: '24' is not between 0 and 23"),
        ("* * 0 * *", "day of the month: '0' is not between 1 and 31"),
        ("* * * 13 *", "month: '13' is not between 1 and 12"),
        ("* * * * 8", "day of the week: '8' is not between 0 and 7"),
        ("* * L * *", "day of the month: 'L' is not between"),
        ("* * * * mon#1", "'mon#1' is not a number"),
        ("5-1 * * * *", "'5-1' ends before it begins"),
        ("*/0 * * * *", "the step of '*/0' is not a positive number"),
        ("1,, * * * *", "minute: '' is not a number"),
        ("-1 * * * *", "'-1' is not a number"),
        ("@often", "@often is not one of"),
        ("@every", "@every is not one of"),
        ("@every day", "'day' is not a duration"),
        ("@every 0s", "less than a second"),
        ("@every 2600000h", "longer than 292 years"),
        ("@every  5m", "' 5m' is not a duration"),
        ("@every 5m ", "'5m ' is not a duration"),
        ("*/٣ * * * *", "the step of '*/٣' is not a positive number"),
        ("*/99999999999999999999 * * * *", "is not a positive number"),
        ("TZ=Europe/Berlin 0 3 * * *", "have the field timeZone"),
        ("²3 * * * *", "'²3' is not"),
        ("", "expected 5 fields, found 0"),
    ],
)
def test_invalid_schedule_is_explained(schedule: str, expected: str) -> None:
    assert expected in schedule_error(schedule)


def test_only_every_has_a_period() -> None:
    assert every_seconds("@every 1h30m") == 5400
    assert every_seconds("@hourly") is None


@pytest.mark.parametrize(
    ("weekdays", "written"),
    [("7", "0"), ("5-7", "0,5,6"), ("fri-sun", "0,5,6"), ("1,7", "1,0"), ("1-7/2", "0,1,3,5"), ("*/7", "*/7")],
)
def test_cron_job_gets_sunday_as_0(weekdays: str, written: str) -> None:
    assert schedule_error(f"0 3 7 * {weekdays}") == ""
    assert cron_job_schedule(f"0 3 7 * {weekdays}") == f"0 3 7 * {written}"
