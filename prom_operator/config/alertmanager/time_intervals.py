"""Convert, validate and evaluate time intervals. One invalid range makes Alertmanager reject the whole configuration.

Source: Alertmanager, timeinterval/timeinterval.go.
"""

from __future__ import annotations

import calendar
import re
from collections.abc import Callable
from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from common.sdk import JsonMapping, Version
from prom_operator.api.alertmanager_config import DayOfMonthRange, TimeInterval, TimePeriod, TimeRange
from prom_operator.config.errors import ConfigError

_TIME = re.compile(r"(?:[01][0-9]|2[0-3]):[0-5][0-9]|24:00")
_NUMBER = re.compile(r"[0-9]{1,9}")
_WEEKDAYS = ("sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday")
_MONTHS = (
    "", "january", "february", "march", "april", "may", "june", "july", "august", "september", "october", "november",
    "december",
)  # fmt: skip
MIN_MONTH_DAYS = 28
WRAPPING_WEEKDAYS_SINCE = (0, 35)
"""The first version that accepts a range such as saturday:sunday."""


def time_intervals(spec: TimeInterval, version: Version, path: str) -> list[dict[str, object]]:
    """Convert the periods of a time interval, or raise ConfigError for an invalid range."""
    return [_period(item, version, f"{path}.timeIntervals[{i}]") for i, item in enumerate(spec.time_intervals)]


def _period(spec: TimePeriod, version: Version, path: str) -> dict[str, object]:
    config: dict[str, object] = {
        "times": [_times(item, f"{path}.times[{i}]") for i, item in enumerate(spec.times)],
        "weekdays": [_weekdays(item, version, f"{path}.weekdays[{i}]") for i, item in enumerate(spec.weekdays)],
        "days_of_month": [_days(item, f"{path}.daysOfMonth[{i}]") for i, item in enumerate(spec.days_of_month)],
        "months": [_numeric_range(item, _month, f"{path}.months[{i}]") for i, item in enumerate(spec.months)],
        "years": [_numeric_range(item, _year, f"{path}.years[{i}]") for i, item in enumerate(spec.years)],
    }
    return {name: ranges for name, ranges in config.items() if ranges}


def check_period(version: Version, spec: JsonMapping, path: str) -> None:
    """Raise ConfigError for an invalid period in Alertmanager's own format. It has no numbers for weekdays."""
    for i, item in enumerate(spec.get("times", ())):
        if item is not None:
            _times(
                TimeRange(start_time=item.get("start_time", ""), end_time=item.get("end_time", "")),
                f"{path}.times[{i}]",
            )
    for name, read in (
        ("weekdays", _weekday_name),
        ("months", _any_month),
        ("years", _integer),
        ("days_of_month", _integer),
    ):
        for i, text in enumerate(spec.get(name, ())):
            if text is not None:
                wraps = name == "days_of_month" or (name == "weekdays" and version >= WRAPPING_WEEKDAYS_SINCE)
                first, last = _bounds(text, read, f"{path}.{name}[{i}]", wraps=wraps)
                if name == "days_of_month":
                    _days(DayOfMonthRange(start=first, end=last), f"{path}.{name}[{i}]")


def period_contains(spec: JsonMapping, moment: datetime) -> bool:
    """Whether a period in Alertmanager's own format contains a UTC time. Raises KeyError for an unknown location."""
    if location := spec.get("location"):
        moment = moment.astimezone(ZoneInfo(location))
    month_days = calendar.monthrange(moment.year, moment.month)[1]

    def day(word: str) -> int:
        return int(word) if int(word) > 0 else month_days + int(word) + 1

    def is_within(text: str, read: Callable[[str], int | None], current: int, *, wraps: bool = False) -> bool:
        first, last = _bounds(text, read, "", wraps=True)
        return not last < current < first if wraps and first > last else first <= current <= last

    contains: dict[str, Callable[[Any], bool]] = {
        "times": lambda item: item["start_time"] <= f"{moment:%H:%M}" < item["end_time"],
        "weekdays": lambda text: is_within(text, _weekday_name, moment.isoweekday() % 7, wraps=True),
        "days_of_month": lambda text: is_within(text, day, moment.day),
        "months": lambda text: is_within(text, _any_month, moment.month, wraps=True),
        "years": lambda text: is_within(text, _integer, moment.year),
    }
    return all(any(map(contains[name], filter(None, spec[name]))) for name in contains if name in spec)


def _weekday_name(word: str) -> int | None:
    return _WEEKDAYS.index(word) if word in _WEEKDAYS else None


def _any_month(word: str) -> int | None:
    return _month(word) or _integer(word)


def _integer(word: str) -> int | None:
    return int(word) if re.fullmatch(r"[-+]?[0-9]{1,18}", word) else None


def _times(spec: TimeRange, path: str) -> dict[str, object]:
    for text in (spec.start_time, spec.end_time):
        if not _TIME.fullmatch(text):
            raise _invalid(path, text, "a time such as 08:30")
    if spec.start_time >= spec.end_time:
        raise ConfigError.at("InvalidTimeInterval", path, f"endTime {spec.end_time} must be after {spec.start_time}")
    return {"start_time": spec.start_time, "end_time": spec.end_time}


def _weekdays(text: str, version: Version, path: str) -> str:
    first, last = _bounds(text, _weekday, path, wraps=version >= WRAPPING_WEEKDAYS_SINCE)
    return _WEEKDAYS[first] if first == last else f"{_WEEKDAYS[first]}:{_WEEKDAYS[last]}"


def _days(spec: DayOfMonthRange, path: str) -> str:
    first = spec.start
    last = spec.end
    if not (0 < abs(first) <= 31 and 0 < abs(last) <= 31) or first < 0 < last:
        raise _invalid(path, f"{first}:{last}", "a range of days from 1 to 31, or from -31 to -1")
    first_from_start = first + MIN_MONTH_DAYS if first < 0 else first
    last_from_start = last + MIN_MONTH_DAYS if last < 0 else last
    if first_from_start > last_from_start:
        raise ConfigError.at("InvalidTimeInterval", path, f"end day {last} is before start day {first}")
    return str(first) if first == last else f"{first}:{last}"


def _numeric_range(text: str, read: Callable[[str], int | None], path: str) -> str:
    first, last = _bounds(text, read, path)
    return str(first) if first == last else f"{first}:{last}"


def _bounds(text: str, read: Callable[[str], int | None], path: str, *, wraps: bool = False) -> tuple[int, int]:
    words = text.lower().split(":")
    first = read(words[0])
    last = read(words[-1])
    if len(words) > 2 or first is None or last is None:
        raise _invalid(path, text, "a range such as monday:friday, january:march or 2026:2028")
    if first > last and not wraps:
        raise ConfigError.at("InvalidTimeInterval", path, f"range end {words[-1]} is before its start {words[0]}")
    return first, last


def _weekday(word: str) -> int | None:
    if word in ("0", "1", "2", "3", "4", "5", "6"):
        return int(word)
    return _weekday_name(word)


def _month(word: str) -> int | None:
    number = _year(word)
    if number is not None:
        return number if 1 <= number <= 12 else None
    return _MONTHS.index(word) if word in _MONTHS[1:] else None


def _year(word: str) -> int | None:
    return int(word) if _NUMBER.fullmatch(word) else None


def _invalid(path: str, text: str, expected: str) -> ConfigError:
    return ConfigError.at("InvalidTimeInterval", path, f"{text!r} is not {expected}")
