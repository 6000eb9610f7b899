"""What a CronJob takes as its schedule, and what is said of anything else."""

from __future__ import annotations

import pytest

from common.snapshot.schedule import every_seconds, schedule_error


@pytest.mark.parametrize(
    "schedule",
    [
        "* * * * *", "*/5 * * * *", "0 3 * * *", "0 3 * * sun", "15,45 8-18/2 1 jan-jun MON-FRI", "5/15 * ? * *",
        "@hourly", "@daily", "@midnight", "@weekly", "@monthly", "@yearly", "@annually", "@every 2m", "@every 1h30m",
        "@every 1.5s",
    ],
)  # fmt: skip
def test_schedules_that_a_cron_job_takes(schedule: str) -> None:
    assert schedule_error(schedule) == ""


@pytest.mark.parametrize(
    ("schedule", "says"),
    [
        ("daily", "1 fields instead of 5"),
        ("* * * * * *", "6 fields instead of 5"),
        ("60 * * * *", "minute: '60' is not between 0 and 59"),
        ("* 24 * * *", "hour: '24' is not between 0 and 23"),
        ("* * 0 * *", "day of the month: '0' is not between 1 and 31"),
        ("* * * 13 *", "month: '13' is not between 1 and 12"),
        ("* * * * 7", "day of the week: '7' is not between 0 and 6"),
        ("* * L * *", "day of the month: 'L' is not between"),
        ("* * * * mon#1", "'mon#1' is no number"),
        ("5-1 * * * *", "'5-1' ends before it begins"),
        ("*/0 * * * *", "the step of '*/0' is no number above 0"),
        ("1,, * * * *", "minute: '' is no number"),
        ("-1 * * * *", "'-1' is no number"),
        ("@often", "@often is none of"),
        ("@every", "@every is none of"),
        ("@every day", "'day' is no duration"),
        ("@every 0s", "less than a second"),
        ("@every 2600000h", "longer than 292 years"),
        ("@every  5m", "' 5m' is no duration"),
        ("@every 5m ", "'5m ' is no duration"),
        ("*/٣ * * * *", "the step of '*/٣' is no number above 0"),
        ("*/99999999999999999999 * * * *", "is no number above 0"),
        ("TZ=Europe/Berlin 0 3 * * *", "schedules are in UTC"),
        ("²3 * * * *", "'²3' is no"),
        ("", "0 fields"),
    ],
)
def test_what_is_wrong_is_named(schedule: str, says: str) -> None:
    assert says in schedule_error(schedule)


def test_the_period_of_every() -> None:
    assert every_seconds("@every 1h30m") == 5400
    assert every_seconds("@hourly") is None
