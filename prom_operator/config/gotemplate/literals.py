"""Validate the string, character and number literals of Go templates. Source: https://go.dev/ref/spec."""

from __future__ import annotations

import math
import re

_ESCAPE = re.compile(
    r"\\(?:x(?P<hex>[0-9a-fA-F]{2})|(?P<octal>[0-3][0-7]{2})|(?P<rune>u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8})|.)", re.DOTALL
)
_CONTROLS = dict(zip("abfnrtv\\", "\a\b\f\n\r\t\v\\", strict=True))
_DECIMAL = r"[0-9]++(?:_[0-9]++)*+"
_HEX = r"[0-9a-f]++(?:_[0-9a-f]++)*+"
_INTEGER = re.compile(rf"[+-]?(?:0x_?{_HEX}|0b(?:_?[01])++|0o(?:_?[0-7])++|(?P<octal>0(?:_?[0-7])*+)|(?!0){_DECIMAL})")
_FLOAT = (
    rf"(?:0x(?:_?{_HEX}(?:\.(?:{_HEX})?)?|\.{_HEX})p[+-]?{_DECIMAL}"
    rf"|(?:{_DECIMAL}(?:\.(?:{_DECIMAL})?)?|\.{_DECIMAL})(?:e[+-]?{_DECIMAL})?)"
)
_REAL_OR_COMPLEX = re.compile(rf"([+-]?{_FLOAT})(?:([+-]{_FLOAT})?(i))?")


def unquote(literal: str) -> bytes:
    """Return the value of a literal in any of the three kinds of quotes. Raises ValueError with an invalid escape."""
    quote = literal[0]
    body = literal[1:-1]
    if quote == "`":
        return body.replace("\r", "").encode(errors="replace")
    value = bytearray()
    at = 0
    for escape in _ESCAPE.finditer(body):
        value += body[at : escape.start()].encode(errors="replace") + _unescape(escape, quote)
        at = escape.end()
    return bytes(value + body[at:].encode(errors="replace"))


def _unescape(escape: re.Match[str], quote: str) -> bytes:
    if escape["hex"] or escape["octal"]:
        return bytes([int(escape["hex"], 16) if escape["hex"] else int(escape["octal"], 8)])
    if escape["rune"]:
        point = int(escape["rune"][1:], 16)
        if point <= 0x10FFFF and not 0xD800 <= point <= 0xDFFF:
            return chr(point).encode()
    elif escape[0][1] == quote or escape[0][1] in _CONTROLS:
        return _CONTROLS.get(escape[0][1], quote).encode()
    raise ValueError(escape[0])


def is_one_character(literal: str) -> bool:
    """Whether a literal in single quotes has exactly one character or escape."""
    return len(literal) == 3 or _ESCAPE.fullmatch(literal[1:-1]) is not None


def is_number(literal: str) -> bool:
    """Whether the literal is an integer, a floating-point or a complex number that fits in 64 bits a part."""
    text = literal.lower()
    if integer := _INTEGER.fullmatch(text):
        try:
            value = int(text, 8 if integer["octal"] else 0)
        except ValueError:  # more digits than Python converts
            return False
        return -(2**63) <= value < (2**63 if text[0] == "+" else 2**64)
    parts = _REAL_OR_COMPLEX.fullmatch(text)
    if parts is None or not any(mark in text for mark in ".epi"):  # such as 089, an invalid octal number
        return False
    return all(_is_finite(part.replace("_", "")) for part in parts.group(1, 2) if part)


def _is_finite(text: str) -> bool:
    try:
        return math.isfinite(float.fromhex(text) if "x" in text else float(text))
    except OverflowError:
        return False
