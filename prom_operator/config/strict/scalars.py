"""The scalar types of the configuration formats. Each converts a scalar, or raises ValueError with what it expects.

Source: the behavior of go-yaml 2 and of each type, as promtool and amtool show it.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from typing import NamedTuple

from common.sdk.operations import time_zone_error
from common.sdk.resources import duration_seconds
from prom_operator.config.strict.connections import is_url, split_host_port
from prom_operator.config.syntax import duration_ms, size_bytes


class Scalar(NamedTuple):
    """A scalar as it is written."""

    text: str
    plain: bool
    """Whether it has neither quotes nor a tag, so that it can be a number or a boolean."""


Convert = Callable[[Scalar], object]

_BOOLEANS = {
    spelling: value
    for value, words in ((True, "y yes true on"), (False, "n no false off"))
    for word in words.split()
    for spelling in (word, word.upper(), word.capitalize())
}
_INTEGER = re.compile(r"([-+]?)(?:(0[xX][0-9a-fA-F]+|0[bB][01]+|0[oO][0-7]+)|(0[0-7]*))")
_FLOAT = re.compile(r"[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?")


def _number(scalar: Scalar) -> float | None:
    digits = scalar.text.replace("_", "")
    if not scalar.plain or scalar.text.startswith("_"):
        return None
    if integer := _INTEGER.fullmatch(digits):
        return (int(integer[2], 0) if integer[2] else int(integer[3], 8)) * (-1 if integer[1] == "-" else 1)
    if not _FLOAT.fullmatch(digits):
        return None
    return int(digits) if len(digits) < 40 and digits.lstrip("+-").isdecimal() else float(digits)


def _ranged(least: float, most: float, expected: str) -> Convert:
    def convert(scalar: Scalar) -> float:
        if (number := _number(scalar)) is None or not least <= number <= most:
            raise ValueError(f"{expected}, without quotes")
        return number

    return convert


def _boolean(scalar: Scalar) -> bool:
    if not scalar.plain or scalar.text not in _BOOLEANS:
        raise ValueError("true or false, without quotes")
    return _BOOLEANS[scalar.text]


def text_that(is_valid: Callable[[str], object], expected: str) -> Convert:
    """Return the type of the strings that pass a test."""

    def convert(scalar: Scalar) -> str:
        if not is_valid(scalar.text):
            raise ValueError(expected)
        return scalar.text

    return convert


def one_of(*values: str) -> Convert:
    """Return the type of an enumeration."""
    return text_that(values.__contains__, f"one of {', '.join(filter(None, values))}")


def _is_go_duration(text: str) -> bool:
    seconds = duration_seconds(text[text.startswith(("+", "-")) :])
    return seconds is not None and seconds < 2**63 / 1e9


def _go_duration(scalar: Scalar) -> str:
    if _number(scalar) is None and not _is_go_duration(scalar.text):
        raise ValueError("a duration such as 30s or 1h30m")
    return scalar.text


_INT = _ranged(-(2**63), 2**63 - 1, "an integer")
_UINT = _ranged(0, 2**64 - 1, "an integer of at least 0")
_HTTP_URL = text_that(is_url, "a URL such as https://host/path")
TYPES: Mapping[str, Convert] = {
    "bool": _boolean,
    "int": _INT,
    "int64": _INT,
    "uint": _UINT,
    "uint64": _UINT,
    "float64": _ranged(-1e308, 1e308, "a number"),
    "model.Duration": text_that(lambda text: duration_ms(text) is not None, "a duration such as 30s or 1h30m"),
    "time.Duration": _go_duration,
    "duration": text_that(_is_go_duration, "a duration such as 30s or 1h30m"),
    "Base2Bytes": text_that(lambda text: size_bytes(text.removeprefix("-")) is not None, "a size such as 10MB"),
    "TLSVersion": one_of("TLS10", "TLS11", "TLS12", "TLS13"),
    "URL": _HTTP_URL,
    "SecretURL": text_that(lambda text: text == "<secret>" or is_url(text), "a URL such as https://host/path"),
    "AnyURL": text_that(lambda text: is_url(text, absolute=False), "a URL such as http://host:3128"),
    "HostPort": text_that(lambda text: not text or split_host_port(text), "an address such as mail.example.com:587"),
    "Location": text_that(
        lambda text: text in ("", "Local") or not time_zone_error(text), "a time zone such as Europe/Berlin"
    ),
    "TracingClientType": one_of("grpc", "http"),
    "ValidationScheme": one_of("", "legacy", "utf8"),
}
"""By the name of the Go type, with or without its package. Any other type takes every scalar."""
