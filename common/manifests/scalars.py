"""The types of YAML scalars as kubectl sees them: resolved by go-yaml v2, then converted to JSON."""

from __future__ import annotations

import base64
import math
import re

from common.json_types import JsonDict

_TAG = "tag:yaml.org,2002:"
_WORDS: JsonDict = {
    spelling: value
    for value, words in (
        (True, "y yes true on"),
        (False, "n no false off"),
        (None, "null ~"),
        (math.inf, ".inf +.inf -.inf"),
    )
    for word in words.split()
    for spelling in (word, word.title(), word.upper())
} | {"": None, ".nan": math.nan, ".NaN": math.nan, ".NAN": math.nan}
_INTEGER = re.compile(r"[-+]?(?:0[xX][0-9a-fA-F]{1,64}|0[oO]?[0-7]{1,64}|0[bB][01]{1,64}|0|[1-9][0-9]{0,19})")
_OCTAL = re.compile(r"[-+]?0[0-7]+")
_FLOAT = re.compile(r"[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?")
_TAGGED_TYPES = {
    f"{_TAG}bool": (bool,),
    f"{_TAG}int": (int,),
    f"{_TAG}float": (int, float),
    f"{_TAG}null": (type(None),),
}


def resolve(text: str, tag: str | None, *, plain: bool) -> object:
    """Return the JSON value of a scalar. Raises ValueError, without the text, which may be a secret."""
    if tag == f"{_TAG}binary":
        try:
            return base64.b64decode(text).decode(errors="replace")
        except ValueError:
            raise ValueError("The value is tagged !!binary, but is not base64") from None
    if tag not in _TAGGED_TYPES and not (plain and tag is None):
        return text
    value = _WORDS[text] if text in _WORDS else number(text)
    if tag is not None and type(value) not in _TAGGED_TYPES[tag]:
        raise ValueError(f"The value does not match its tag !!{tag.removeprefix(_TAG)}. Remove the tag")
    if isinstance(value, float) and not math.isfinite(value):
        raise ValueError("Kubernetes has no infinite or undefined numbers. Put the value in quotes")
    return value


def number(text: str) -> int | float | str:
    """Return the number that the text spells, or else the text. JSON does not tell 3.0 from 3."""
    if text[0] not in "+-.0123456789":
        return text
    digits = text if text[0] == "." else text.replace("_", "")
    if _INTEGER.fullmatch(digits):
        integer = int(digits, 8 if _OCTAL.fullmatch(digits) else 0)
        if -(2**63) <= integer < 2**64:
            return integer
    if not _FLOAT.fullmatch(digits) or math.isinf(real := float(digits)):
        return text
    return int(real) if real.is_integer() and abs(real) < 2**63 else real


def key_text(key: object) -> str:
    """Return the JSON key for a YAML key. Raises ValueError if there is none."""
    if isinstance(key, dict | list):
        raise ValueError("A key cannot be a list or a mapping. If this is a template, render it first")
    if key is None:
        raise ValueError("A key cannot be empty or null. Put it in quotes")
    return str(key).lower() if isinstance(key, bool) else str(key)
