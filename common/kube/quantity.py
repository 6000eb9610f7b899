"""Parses Kubernetes quantities such as `500m` and `1Gi`, and converts them to bytes and millicores."""

from __future__ import annotations

import re
from decimal import ROUND_CEILING, Context, Decimal
from functools import lru_cache
from typing import Final

MEBIBYTE: Final = 1 << 20
_PATTERN: Final = re.compile(
    r"(?P<number>[+-]?(?:[0-9]+(?:\.[0-9]*)?|\.[0-9]+))(?:(?P<suffix>[KMGTPE]i|[numkMGTPE])|[eE](?P<exponent>[+-]?[0-9]{1,3}))?"
)
_BINARY: Final = {f"{letter}i": Decimal(1024) ** power for power, letter in enumerate("KMGTPE", start=1)}
_DECIMAL: Final = {letter: Decimal(10) ** (3 * power) for power, letter in enumerate("kMGTPE", start=1)}
_FRACTIONS: Final = {letter: Decimal(10) ** (-3 * power) for power, letter in enumerate("mun", start=1)}
_SUFFIX: Final = {**_BINARY, **_DECIMAL, **_FRACTIONS}
_NANO: Final = Decimal("1e-9")
_MAX_LENGTH: Final = 64
_HIGH_PRECISION: Final = Context(prec=100)  # the default 28 digits cannot hold 8.7Ei with nano precision


class QuantityError(ValueError):
    """The value is not a valid Kubernetes quantity."""


def parse_quantity(quantity: str | int | float) -> Decimal:
    """Return the value, rounded up to nano precision as in the API server. Raises QuantityError."""
    text = str(quantity)
    if len(text) > _MAX_LENGTH or (value := _value(text)) is None:
        raise QuantityError(f"{text[:_MAX_LENGTH]!r} is not a quantity; use a value such as 10Gi, or 500m for CPU")
    return value


@lru_cache(maxsize=1024)  # every reconcile parses the same few values
def _value(text: str) -> Decimal | None:
    if (found := _PATTERN.fullmatch(text)) is None:
        return None
    value = Decimal(found["number"])
    if found["suffix"]:
        value *= _SUFFIX[found["suffix"]]
    elif found["exponent"]:
        value = value.scaleb(int(found["exponent"]))
    is_whole = value == value.to_integral_value()
    return value if is_whole else value.quantize(_NANO, rounding=ROUND_CEILING, context=_HIGH_PRECISION)


def to_bytes(quantity: int | str) -> int:
    """Return the quantity in bytes, rounded up as in Kubernetes. Raises QuantityError."""
    return int(parse_quantity(quantity).to_integral_value(ROUND_CEILING))


def format_bytes(size: int) -> str:
    """Return a number of bytes as a quantity, in the largest unit from megabytes up that keeps it exact."""
    exact = [unit for unit, factor in _SUFFIX.items() if _SUFFIX["M"] <= factor <= size and size % int(factor) == 0]
    unit = max(exact, key=_SUFFIX.__getitem__, default=None)
    return str(size) if unit is None else f"{size // int(_SUFFIX[unit])}{unit}"


def to_millis(quantity: int | str) -> int:
    """Return the quantity in thousandths (millicores for CPU), rounded up. Raises QuantityError."""
    return int((parse_quantity(quantity) * 1000).to_integral_value(ROUND_CEILING))
