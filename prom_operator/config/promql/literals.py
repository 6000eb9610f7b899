"""Read numbers, durations and strings."""

from __future__ import annotations

import math
import re

from prom_operator.config.promql.dialect import Syntax
from prom_operator.config.promql.lexer import Tokens, shown
from prom_operator.config.syntax import duration_ms

QUOTES = frozenset("\"'`")
SIGNS = ("+", "-")
_DIGITS = r"[0-9]++(?:_[0-9]++)*+"
_DECIMAL = re.compile(rf"(?:{_DIGITS}(?:\.(?:{_DIGITS})?)?|\.{_DIGITS})(?:[eE][+-]?{_DIGITS})?")
_OCTAL = re.compile(r"0(?:_?[0-7]){1,21}")
_HEXADECIMAL = re.compile(r"0[xX](?:_?[0-9a-fA-F])++")
_MISREAD_HEXADECIMAL = re.compile(r"0[xX]_?+\w(?:[eE](?:[eE_+-]|\Z)|\w*?_[eE])")
"""Since it allows underscores, Prometheus mistakes some digits e for an exponent."""
_NUMBER = re.compile(r"\.?[0-9]|(?ai:inf|nan)\Z")
_COMPOUND = re.compile(r"[a-z][0-9]")
_QUOTED = re.compile(
    r"""`[^`\ufffd\ud800-\udfff]*+`|(["'])(?:[^"'\\\ufffd\ud800-\udfff]++|(?!\1)["']|\\(?:[abfnrtv\\]|\1|[0-3][0-7]{2}"""
    r"|x[0-9a-fA-F]{2}|(?:u|U0000)(?![dD][89a-fA-F])[0-9a-fA-F]{4}|U00(?:0[1-9a-fA-F]|10)[0-9a-fA-F]{4}))*+\1"
)
_ESCAPE = re.compile(rb"\\(?:[0-7]{3}|x..|u.{4}|U.{8}|.)")
_NOT_UTF8 = re.compile(r"[\ud800-\udfff]")


def is_number(token: str) -> bool:
    """Whether a token is meant as a number or a duration."""
    return _NUMBER.match(token) is not None


def number(tokens: Tokens, *, as_duration: bool = False) -> float:
    """Read a number or a duration, in seconds."""
    token = tokens.items[tokens.at]
    if not is_number(token):
        raise tokens.unexpected("a duration such as 5m" if as_duration else "a number")
    if token[-1] in "smhdwy" and token[:2].lower() != "0x":
        value = _seconds(tokens, token)
        if not as_duration:
            tokens.require(Syntax.DURATION_AS_NUMBER)
    else:
        value = _float(tokens, token)
        if as_duration:
            tokens.require(Syntax.NUMBER_AS_DURATION)
    tokens.at += 1
    return value


def signed_number(tokens: Tokens) -> float:
    """Read a number with an optional sign, and return its magnitude."""
    tokens.at += tokens.items[tokens.at] in SIGNS
    return number(tokens)


def _seconds(tokens: Tokens, token: str) -> float:
    milliseconds = duration_ms(token)
    if milliseconds is None:
        raise tokens.error(f"bad number or duration {shown(token)}; write it like 1h30m, up to 292y")
    if not milliseconds:
        tokens.require(Syntax.ZERO_DURATION)
    if _COMPOUND.search(token):
        tokens.require(Syntax.COMPOUND_DURATION)
    return milliseconds / 1000


def _float(tokens: Tokens, token: str) -> float:
    if token.isalpha():
        return float(token)
    if "_" in token:
        tokens.require(Syntax.UNDERSCORE)
    if _OCTAL.fullmatch(token):
        return int(token, 8)
    if _DECIMAL.fullmatch(token) and math.isfinite(value := float(token)):
        return value
    if _HEXADECIMAL.fullmatch(token) and int(token, 16) < 2**63:
        if tokens.dialect.has(Syntax.UNDERSCORE) and _MISREAD_HEXADECIMAL.match(tokens.text, tokens.starts[tokens.at]):
            raise tokens.error(f"Prometheus cannot read the number {shown(token)}; write it in decimal")
        return int(token, 16)
    raise tokens.error(f"bad number or duration {shown(token)}")


def string(tokens: Tokens) -> str:
    """Read a string. Bytes that are not UTF-8 become surrogates."""
    token = tokens.items[tokens.at]
    if not _QUOTED.fullmatch(token):
        if token[:1] not in QUOTES:
            raise tokens.unexpected("a quoted string")
        if len(token) == 1 or token[-1] != token[0]:
            raise tokens.error("the string has no closing quote")
        raise tokens.error(rf"invalid escape sequence or character in {shown(token)}; write a backslash as \\")
    tokens.at += 1
    if "\\" not in token or token[0] == "`":
        return token[1:-1]
    return _ESCAPE.sub(_unescape, token[1:-1].encode()).decode(errors="surrogateescape")


def _unescape(escape: re.Match[bytes]) -> bytes:
    """Python has the same escapes, but its octal and \\x escapes give characters instead of bytes."""
    return escape[0].decode("unicode_escape").encode("utf-8" if escape[0][1] in b"uU" else "latin-1")


def is_utf8(value: str) -> bool:
    """Whether the value of a string is valid UTF-8."""
    return value.isascii() or not _NOT_UTF8.search(value)
