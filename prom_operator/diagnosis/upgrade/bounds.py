"""Prometheus 3 rewrites the labels `le` and `quantile` of scraped series, such as "1" to "1.0"."""

from __future__ import annotations

import math
import re
from decimal import Decimal

from prom_operator.config.regexp.matching import full_match

BOUND_LABELS = ("le", "quantile")
MAX_NUMBERS = 200
_NUMBER = re.compile(r"-?[0-9]{1,30}(?:\.[0-9]{1,30})?(?:[eE][+-]?[0-9]{1,3})?")
_COMMON_BOUNDS = ("1", "5", "10")
"""For a pattern such as `\\d+`, which spells out no number."""


def normalized(value: str) -> str:
    """Return the label value that Prometheus 3 stores. Source: prometheus/prometheus, FormatOpenMetricsFloat."""
    if not _NUMBER.fullmatch(value) or math.isinf(number := float(value)):
        return value
    if number == 0:
        return "0.0"
    shortest = Decimal(repr(number)).normalize()
    exponent = shortest.adjusted()
    if -4 <= exponent < 6:
        return repr(number)
    return f"{shortest.scaleb(-exponent):f}e{exponent:+03}"


def lost_bound(pattern: str) -> str | None:
    """Return a value that a valid pattern matches only until it is rewritten. Raises Undecided."""
    numbers = dict.fromkeys((*_NUMBER.findall(pattern.replace("\\", ""))[:MAX_NUMBERS], *_COMMON_BOUNDS))
    changed = (number for number in numbers if normalized(number) != number)
    return next((old for old in changed if full_match(pattern, old) and not full_match(pattern, normalized(old))), None)


def both_forms(value: str) -> str:
    """Return a pattern that matches a value before and after it is rewritten."""
    new = normalized(value)
    return rf"{value}(\.0)?" if new == f"{value}.0" else re.sub(r"[.+]", r"\\\g<0>", f"({value}|{new})")
