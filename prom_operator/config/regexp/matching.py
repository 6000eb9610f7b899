"""Match a text with a valid Go regular expression, in bounded time.

Python's `re` backtracks, so a tenant's pattern could stall the operator. It is used only for single characters, literal
text and anchors. Everything else works on the set of positions that the text can have reached.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from functools import lru_cache
from typing import NamedTuple

from prom_operator.config.regexp.parser import SET_MEMBER, TOKEN, code_point

MAX_STEPS = 20_000
MAX_PATTERN_CHARS = 5000
_SYMBOLS = {
    r"\d": "[0-9]", r"\D": "[^0-9]", r"\s": r"[\t\n\f\r ]", r"\S": r"[^\t\n\f\r ]", r"\w": "[0-9A-Za-z_]",
    r"\W": r"(?a:\W)", r"\b": r"(?a:\b)", r"\B": r"(?a:\B)", r"\A": r"\A", r"\z": r"\Z", "{": r"\{", "^": "^",
}  # fmt: skip
_COUNTS = {"*": (0, None), "+": (1, None), "?": (0, 1)}


class Undecided(Exception):
    """The pattern has a named character class, or takes too long to match."""


class _Repeat(NamedTuple):
    part: _Part
    least: int
    most: int | None


class _Choice(NamedTuple):
    branches: list[list[_Part]]


type _Part = re.Pattern[str] | _Repeat | _Choice


def full_match(pattern: str, text: str) -> bool:
    """Whether the pattern matches the whole text, anchored as by Alertmanager. Raises Undecided."""
    if len(pattern) > MAX_PATTERN_CHARS:
        raise Undecided(f"a regular expression has more than {MAX_PATTERN_CHARS} characters")
    return bool(_Search(text).ends(_parse(f"^(?:{pattern})$"), set(range(len(text) + 1))))


@dataclass
class _Search:
    text: str
    steps: int = 0

    def ends(self, part: _Part, starts: set[int]) -> set[int]:
        """Return where the part can end if it begins at one of `starts`."""
        self.steps += 1 + len(starts)
        if self.steps > MAX_STEPS:
            raise Undecided("a regular expression takes too long to match")
        if isinstance(part, _Repeat):
            return self._repeat(part, starts)
        if isinstance(part, re.Pattern):
            return {found.end() for start in starts if (found := part.match(self.text, start))}
        ends: set[int] = set()
        for branch in part.branches:
            reached = starts
            for item in branch:
                if not (reached := self.ends(item, reached)):
                    break
            ends |= reached
        return ends

    def _repeat(self, repeat: _Repeat, starts: set[int]) -> set[int]:
        for _ in range(repeat.least):
            starts = self.ends(repeat.part, starts)
        ends = set(starts)
        count = repeat.least
        while starts and count != repeat.most:
            starts = self.ends(repeat.part, starts) - ends
            ends |= starts
            count += 1
        return ends


@lru_cache(maxsize=128)
def _parse(pattern: str) -> _Choice:
    group = _Choice([[]])
    flags: frozenset[str] = frozenset()
    enclosing: list[tuple[_Choice, frozenset[str]]] = []
    at = 0
    while token := TOKEN.match(pattern, at):
        at = token.end()
        parts = group.branches[-1]
        match token.lastgroup:
            case "repeat":
                parts.append(_Repeat(parts.pop(), *_counts(token)))
            case "bar":
                group.branches.append([])
            case "flags":
                flags = _with_flags(flags, token[0])
            case "open":
                enclosing.append((group, flags))
                group = _Choice([[]])
                parts.append(group)
                flags = _with_flags(flags, token[0]) if token[0].endswith(":") else flags
            case "close":
                group, flags = enclosing.pop()
            case "set":
                at, source = _set(pattern, at, negated="^" in token[0])
                parts.append(_compile(source, flags))
            case _:
                parts += (_compile(source, flags) for source in _atoms(token, flags))
    return group


def _compile(source: str, flags: frozenset[str]) -> re.Pattern[str]:
    return re.compile(f"(?{''.join(sorted(flags))}:{source})")


def _with_flags(flags: frozenset[str], text: str) -> frozenset[str]:
    """The flag U only changes which match is preferred."""
    added, _, removed = text.partition("-")
    return (flags | set(added) & set("ims")) - set(removed)


def _counts(token: re.Match[str]) -> tuple[int, int | None]:
    if token["least"] is None:
        return _COUNTS[token[0][0]]
    most = token["most"] if token["comma"] else token["least"]
    return int(token["least"]), None if most is None else int(most)


def _atoms(token: re.Match[str], flags: frozenset[str]) -> list[str]:
    """Return the token in Python's syntax. Its last character is separate, because a repeat applies only to that."""
    text = token[0]
    match token.lastgroup:
        case "unicode":
            raise Undecided(f"a regular expression has the class {text}")
        case "escape":
            return [_character(text)]
        case "quoted":
            return [re.escape(part) for part in (token["literal"][:-1], token["literal"][-1:]) if part]
        case "text":
            return [".".join(map(re.escape, part.split("."))) for part in (text[:-1], text[-1]) if part]
    if text == "$":
        return ["$" if "m" in flags else r"\Z"]
    return [_SYMBOLS[text]]


def _set(pattern: str, start: int, *, negated: bool) -> tuple[int, str]:
    """Return the end of a set such as `[a-z]`, and the set in Python's syntax."""
    members = []
    at = start
    while (at == start or pattern[at] != "]") and (member := SET_MEMBER.match(pattern, at)):
        if member["unicode"] or (pattern.startswith("[:", at) and ":]" in pattern[at + 2 :]):
            raise Undecided("a regular expression has a named character class")
        if member["low"]:
            members.append(f"[{_character(member['low'])}-{_character(member['high'] or member['low'])}]")
        else:
            members.append(_SYMBOLS[member[0]])
        at = member.end()
    either = "|".join(members)
    return at + 1, f"(?!{either})(?s:.)" if negated else either


def _character(text: str) -> str:
    return rf"\U{code_point(text):08x}"
