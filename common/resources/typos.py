"""Tells a mistyped name from a different one. Pure.

Similarity is not enough: minShards is close to maxShards, and db1 to db2.
"""

from __future__ import annotations

import re
from collections.abc import Iterable

_MAX_LENGTH = 100
_SHORT_WORD_LENGTH = 4  # replacing a letter of such a word tends to give another one, as with node and mode
_LONG_WORD_LENGTH = 9
_SEPARATOR = re.compile(r"[_./ ]|-(?![0-9])")
_WORD = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])|[0-9]+")
_LETTER = re.compile("[a-z]")


def letters(name: str) -> str:
    """Return a name without its case and its separators."""
    return _SEPARATOR.sub("", name[:_MAX_LENGTH].lower())


def corrected(written: str, names: Iterable[str]) -> str | None:
    """Return the name of which the written one is another spelling or an evident typo, if there is exactly one."""
    known = set(names)
    same = [name for name in known if letters(name) == letters(written)]
    found = same or [name for name in known if _is_typo(written[:_MAX_LENGTH], name)]
    return found[0] if len(found) == 1 else None


def _is_typo(written: str, name: str) -> bool:
    typed = letters(written)
    meant = letters(name)
    if abs(len(typed) - len(meant)) > 2 or _LETTER.sub("", typed) != _LETTER.sub("", meant):
        return False
    if sorted(typed) == sorted(meant) and _within_edits(typed, meant, 1):
        return True
    end = 0
    for word in map(str.lower, _WORD.findall(name[:_MAX_LENGTH])):
        start = meant.index(word, end)
        end = start + len(word)
        rest_is_equal = typed.startswith(meant[:start]) and typed[start:].endswith(meant[end:])
        if rest_is_equal and _is_mistyped_word(typed[start:].removesuffix(meant[end:]), word):
            return True
    return False


def _is_mistyped_word(typed: str, word: str) -> bool:
    """The start must be right, because a prefix makes an opposite, as in async and insecure."""
    if typed[:1] != word[:1] or min(len(typed), len(word)) < 3:
        return False
    if len(typed) == len(word) <= _SHORT_WORD_LENGTH or {typed, word} == {"http", "https"}:
        return False
    is_long = len(word) >= _LONG_WORD_LENGTH and typed[:3] == word[:3]
    return _within_edits(typed, word, 2 if is_long else 1)


def _within_edits(one: str, other: str, edits: int) -> bool:
    """An edit adds, drops or replaces a letter, or swaps two adjacent ones."""
    if one == other or edits == 0:
        return one == other
    if one[:1] == other[:1]:
        return _within_edits(one[1:], other[1:], edits)
    rests = [(one[1:], other), (one, other[1:]), (one[1:], other[1:])]
    if one[:2] == other[:2][::-1]:
        rests.append((one[2:], other[2:]))
    return any(_within_edits(*rest, edits - 1) for rest in rests)
