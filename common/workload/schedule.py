"""Validates CronJob schedules, and computes when they are due. Pure.

The API server uses robfig/cron (ParseStandard), whose grammar is implemented here. Python libraries use other dialects:
most accept `L`, `#` or a sixth field, which it rejects, and none accepts `@every`. It also rejects crontab's 7 for
Sunday, which `cron_job_schedule` therefore rewrites.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta, tzinfo
from functools import lru_cache
from itertools import product
from typing import NamedTuple
from zoneinfo import ZoneInfo, available_timezones

from common.resources.fields import duration_seconds, go_duration
from common.resources.typos import corrected

DEFAULT_TIME_ZONE = "Etc/UTC"
_FULL_NAMES = (
    " monday tuesday wednesday thursday friday saturday sunday"
    " january february march april june july august september october november december"
)
_MAX_INT64 = 2**63 - 1
_MAX_PERIOD_SECONDS = _MAX_INT64 / 1e9  # Go counts durations in nanoseconds
_MONTHS = {
    "jan": 1, "feb": 2, "mar": 3, "apr": 4, "may": 5, "jun": 6,
    "jul": 7, "aug": 8, "sep": 9, "oct": 10, "nov": 11, "dec": 12,
}  # fmt: skip
_DAYS = {"sun": 0, "mon": 1, "tue": 2, "wed": 3, "thu": 4, "fri": 5, "sat": 6}


class CronField(NamedTuple):
    """The name and allowed values of a cron field."""

    what: str
    minimum: int
    maximum: int
    names: dict[str, int]


CRON_FIELDS = (
    CronField("minute", 0, 59, {}),
    CronField("hour", 0, 23, {}),
    CronField("day of the month", 1, 31, {}),
    CronField("month", 1, 12, _MONTHS),
    CronField("day of the week", 0, 6, _DAYS),
)
RANGE = re.compile(r"(?P<first>\*|\?|\w+)(?:-(?P<last>\w+))?(?:/(?P<step>\w+))?")


_SUNDAY = 7
_WEEK_TO_SUNDAY = CronField("day of the week", 0, _SUNDAY, _DAYS)
_MONTH_DAYS = (31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31)


def cron_job_schedule(schedule: str) -> str:
    """Return a schedule in the form that the API server accepts. One that it accepts as written does not change."""
    fields = schedule.split()
    if schedule.startswith("@") or len(fields) != len(CRON_FIELDS):
        return go_duration(schedule)
    weekdays = ",".join(map(_with_sunday_as_0, fields[-1].split(",")))
    return schedule if weekdays == fields[-1] else " ".join((*fields[:-1], weekdays))


def _with_sunday_as_0(part: str) -> str:
    """Rewrite a range that ends on Sunday, such as 7, 5-7 or fri-sun, as a list."""
    ending = re.sub(r"(?i)-sun\b", f"-{_SUNDAY}", part)
    if not _range_error(part, CRON_FIELDS[-1]) or _range_error(ending, _WEEK_TO_SUNDAY):
        return part
    return ",".join(map(str, sorted({day % _SUNDAY for day in _expand_field(ending, _WEEK_TO_SUNDAY)})))


def is_never_due(schedule: str) -> bool:
    """Whether a valid schedule names only days that do not exist, such as February 30. The API server accepts it."""
    if schedule.startswith("@") or not _is_any((fields := schedule.split())[4]):
        return False
    days, months = (_expand_field(fields[index], CRON_FIELDS[index]) for index in (2, 3))
    return all(min(days) > _MONTH_DAYS[month - 1] for month in months)


@lru_cache(maxsize=256)
def time_zone_error(name: str | None) -> str:
    """Return why a time zone is invalid, as a fragment of a message; empty if it is valid or unset."""
    if name is None or _is_time_zone(name):
        return ""
    zones = sorted(zone for zone in available_timezones() if _is_time_zone(zone))
    cities = {zone.rpartition("/")[2].lower(): zone for zone in zones}
    meant = None if name.lower().startswith("local") else cities.get(name.lower()) or corrected(name, zones)
    return f"timeZone {name!r} is not a time zone" + (f". Did you mean {meant}?" if meant else " such as Europe/Berlin")


def schedule_error(schedule: str, time_zone: str | None = None) -> str:
    """Return why a schedule is invalid, as a fragment of a message; empty if it is valid."""
    if problem := time_zone_error(time_zone):
        return problem
    if schedule.startswith("@"):
        return _descriptor_error(schedule)
    if "TZ=" in schedule:
        return "TZ= is not supported; snapshot schedules have the field timeZone, and others are in UTC"
    fields = cron_job_schedule(schedule).split()
    if len(fields) != len(CRON_FIELDS):
        return f"expected {len(CRON_FIELDS)} fields, found {len(fields)}; examples are '30 2 * * *', @daily, @every 2m"
    for text, field in zip(fields, CRON_FIELDS, strict=True):
        for part in text.split(","):
            if problem := _range_error(part, field):
                return f"{field.what}: {problem}"
    return ""


def _is_time_zone(name: str) -> bool:
    """Without a time zone database, the check is left to the API server."""
    return name.lower() not in ("local", "localtime") and (_in_database(name) or not _in_database(DEFAULT_TIME_ZONE))


def _in_database(name: str) -> bool:
    try:
        ZoneInfo(name)
    except KeyError, ValueError, OSError:
        return False
    return True


def every_seconds(schedule: str) -> float | None:
    """Return the period of a schedule such as `@every 2m`, or None for any other form."""
    if not schedule.startswith("@every "):
        return None
    return duration_seconds(go_duration(schedule.removeprefix("@every ")))


def _descriptor_error(schedule: str) -> str:
    if schedule in _DESCRIPTORS:
        return ""
    period = every_seconds(schedule)
    if schedule.startswith("@every "):
        if period is None:
            return f"{schedule.removeprefix('@every ')!r} is not a duration such as 2m or 1h30m"
        if period > _MAX_PERIOD_SECONDS:
            return "the period is longer than 292 years"
        return "" if period >= 1 else "the period is less than a second"
    if (meant := corrected(schedule, _DESCRIPTORS)) is not None:
        return f"{schedule!r} is not a macro. Did you mean {meant}?"
    return f"{schedule.split()[0]} is not one of {', '.join(sorted(_DESCRIPTORS))} or @every <duration>"


def _range_error(part: str, field: CronField) -> str:
    found = RANGE.fullmatch(part)
    if found is None:
        return f"{part!r} is not a number or range such as 5 or 1-5"
    step = found["step"]
    if step is not None and not (step.isascii() and step.isdecimal() and 0 < int(step) <= _MAX_INT64):
        return f"the step of {part!r} is not a positive number"
    if found["first"] in ("*", "?"):
        return f"{part!r} is not a range such as 1-5" if found["last"] is not None else ""
    first = parse_field_value(found["first"], field)
    last = first if found["last"] is None else parse_field_value(found["last"], field)
    for text, number in ((found["first"], first), (found["last"], last)):
        if number is None:
            short = str(text)[:3].lower()
            most = _SUNDAY if field.names is _DAYS else field.maximum
            is_spelled_out = short in field.names and f" {text}".lower() in _FULL_NAMES
            hint = f". Did you mean {short}?" if is_spelled_out else ""
            return f"{text!r} is not between {field.minimum} and {most}{hint}"
    assert first is not None and last is not None  # noqa: S101
    return f"{part!r} ends before it begins" if last < first else ""


def parse_field_value(text: str, field: CronField) -> int | None:
    """Return the value of a number or name, or None if the field does not allow it."""
    number = field.names.get(text.lower())
    if number is None and text.isascii() and text.isdecimal():
        number = int(text)
    return number if number is not None and field.minimum <= number <= field.maximum else None


MINUTE_SECONDS = 60
_DESCRIPTORS = {
    "@yearly": "0 0 1 1 *", "@annually": "0 0 1 1 *", "@monthly": "0 0 1 * *", "@weekly": "0 0 * * 0",
    "@daily": "0 0 * * *", "@midnight": "0 0 * * *", "@hourly": "0 * * * *",
}  # fmt: skip


def is_due(schedule: str, now: float, last: float, within: float, time_zone: str | None = None) -> bool:
    """Whether a valid schedule was due after `last` (seconds since the epoch) and in the past `within` seconds.

    Older runs are skipped, as with a CronJob's `startingDeadlineSeconds`.
    """
    period = every_seconds(schedule)
    if period is not None:
        return now - last >= period
    cron = _parse(schedule)
    zone = _zone(time_zone)
    minute = now // MINUTE_SECONDS * MINUTE_SECONDS
    while minute > max(last, now - within):
        when = datetime.fromtimestamp(minute, zone)
        if when.minute in cron.minutes and when.hour in cron.hours and cron.includes(when):
            return True
        minute -= MINUTE_SECONDS
    return False


def next_due(schedule: str, after: float, time_zone: str | None = None) -> float:
    """Return the first time after `after` of a valid cron expression or macro that is not `is_never_due`.

    A time that a change of the clocks skips is due that much later, and a repeated one only once.
    """
    return next(due_times(schedule, after, time_zone))


def due_times(schedule: str, after: float, time_zone: str | None = None) -> Iterator[float]:
    """Yield the time of `next_due`, and all later ones."""
    cron = _parse(schedule)
    zone = _zone(time_zone)
    day = datetime.fromtimestamp(after, zone).date()
    while True:
        times = product(cron.hours, cron.minutes) if cron.includes(day) else ()
        starts = (
            datetime(day.year, day.month, day.day, hour, minute, tzinfo=zone).timestamp() for hour, minute in times
        )
        yield from sorted({start for start in starts if start > after})
        day += timedelta(days=1)


class _Cron(NamedTuple):
    minutes: frozenset[int]
    hours: frozenset[int]
    days: frozenset[int]
    months: frozenset[int]
    weekdays: frozenset[int]
    either_day: bool
    """As in cron, either day field may match if both are restricted."""

    def includes(self, day: date) -> bool:
        of_month = day.day in self.days
        of_week = day.isoweekday() % 7 in self.weekdays
        return day.month in self.months and (of_month or of_week if self.either_day else of_month and of_week)


@lru_cache(maxsize=256)
def _parse(schedule: str) -> _Cron:
    fields = cron_job_schedule(_DESCRIPTORS.get(schedule, schedule)).split()
    minutes, hours, days, months, weekdays = map(_expand_field, fields, CRON_FIELDS, strict=True)
    return _Cron(minutes, hours, days, months, weekdays, not (_is_any(fields[2]) or _is_any(fields[4])))


def _zone(name: str | None) -> tzinfo:
    return ZoneInfo(name) if name and _in_database(name) else UTC


def _is_any(days: str) -> bool:
    """Whether a day field is unrestricted. Unlike cron, robfig/cron v3 treats `*/2` as a restriction."""
    return any(part in ("*", "?", "*/1", "?/1") for part in days.split(","))


def _expand_field(text: str, field: CronField) -> frozenset[int]:
    found: set[int] = set()
    for part in text.split(","):
        match = RANGE.fullmatch(part)
        if match is None:
            continue
        step = int(match["step"] or 1)
        first = field.minimum
        last = field.maximum
        if match["first"] not in ("*", "?"):
            first = parse_field_value(match["first"], field) or 0
            alone = match["last"] is None and match["step"] is None
            last = first if alone else parse_field_value(match["last"] or str(field.maximum), field) or 0
        found.update(range(first, last + 1, step))
    return frozenset(found)
