"""Guesses the value that was meant by one that does not match its pattern. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator
from decimal import Decimal

from common.resources.fields import QUANTITY_PATTERN

MAX_LENGTH = 100
_AMOUNT = re.compile(r"([0-9]{1,18}(?:[.,][0-9]{1,9})?) ?([A-Za-z]*)")
_SIZE_UNIT = re.compile(r"([kmgtp])(i?)(b?)", re.IGNORECASE)
_TIME_UNITS = {
    word + plural: unit
    for unit, words in (
        ("s", "s sec second"), ("m", "min minute"), ("h", "h hr hour"), ("d", "d day"), ("w", "w wk week"),
        ("y", "y yr year"),
    )
    for word in words.split()
    for plural in (("", "s") if len(word) > 1 else ("",))
}  # fmt: skip
_CPU_UNITS = ("", "core", "cores", "m", "mcpu", "millicores")
_HOURS = {"d": 24, "w": 168, "y": 8760}


def did_you_mean(value: object, pattern: str, name: object = "") -> str:
    """Return a sentence with the spellings of the value that match the pattern, or "". `name` is that of its field."""
    text = str(value).strip()
    groups = () if len(text) > MAX_LENGTH or isinstance(value, bool) else _candidates(text, pattern, name)
    for group in groups:
        if meant := [candidate for candidate in dict.fromkeys(group) if re.search(pattern, candidate)]:
            return f"Did you mean {' or '.join(meant)}?" if meant != [value] else ""
    return ""


def _candidates(text: str, pattern: str, name: object) -> Iterator[list[str]]:
    """Yield groups of equally likely spellings, the likeliest first."""
    if (amount := _AMOUNT.fullmatch(text)) is not None:
        if re.search(r",[0-9]{3}\Z", amount[1]):
            return  # 1,500 is a fraction in some countries, and not in others
        number = amount[1].replace(",", ".")
        unit = amount[2]
        if pattern == QUANTITY_PATTERN and not Decimal(number):
            return  # no unit makes it enough
        if name == "cpu":
            millicores = number if unit.startswith("m") else f"{Decimal(number) * 1000:.0f}"
            yield [f"{millicores}m"] if unit in _CPU_UNITS else []
        else:
            yield from _amounts(number, unit, pattern)
    elif pattern != QUANTITY_PATTERN and "@" not in text:  # an @ may follow a password
        yield [text]
        yield [text.lower().replace("_", "-")]
        yield [text.removeprefix("s3://").partition("/")[0]] if text.startswith("s3://") else []
        yield [text.strip("/")]
        yield [re.sub(r"^https?://", "", text)]
        yield [f"https://{text}"] if "://" not in text else []


def _amounts(number: str, unit: str, pattern: str) -> Iterator[list[str]]:
    quantity = pattern == QUANTITY_PATTERN
    is_duration = re.search(pattern, "1h")  # neither 1M, a month, nor 1MB is a minute
    if (size := _SIZE_UNIT.fullmatch(unit)) and not is_duration:
        letter = size[1].upper()
        decimal = [f"{number}{letter.replace('K', 'k')}"] if size[3] and not size[2] else []
        yield [*decimal, f"{number}{letter}i"]
        yield [f"{number}{letter}iB" if size[2] else f"{number}{letter}B"]
        yield [f"{number}{letter.lower()}"]
    if time := _TIME_UNITS.get(unit.lower()):
        yield [] if quantity else [f"{number}{time}"]
        yield [f"{Decimal(number) * _HOURS[time]:f}h"] if time in _HOURS else []
    if not unit:
        yield [f"{number}Gi"] if quantity else [f"{number}{time}" for time in "smhd"]
