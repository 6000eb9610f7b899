"""Check a regular expression as Go's regexp/syntax does, without compiling it.

RE2 is not used for this: it refuses patterns that Go accepts, and takes milliseconds to compile a few bytes such as
`\\pL{200}`. Source of the syntax: https://pkg.go.dev/regexp/syntax.
"""

from __future__ import annotations

import re
from dataclasses import dataclass

from prom_operator.config.regexp.unicode_classes import is_unicode_class

MAX_REPEAT = 1000
"""Go's limit on a repeat count, and on the product of nested ones."""
MAX_GROUP_DEPTH = 200
MAX_SIZE = 1_000_000
"""With MAX_GROUP_DEPTH, keeps a pattern within Go's limits, which depend on how it simplifies the pattern."""
_UNICODE_CLASS_SIZE = 100

_COUNT = r"0|[1-9][0-9]*+"
_CHARACTER = r"\\(?:0[0-7]{0,2}|[1-7][0-7]{1,2}|x[0-9a-fA-F]{2}|x\{[0-9a-fA-F]++\}|[afnrtv]|(?![0-9a-zA-Z])[\0-\x7f])"
_UNICODE_CLASS = r"\\[pP](?:\{[^}]{0,64}\}|[^{])"
TOKEN = re.compile(
    rf"""(?P<text>[^\\()\[{{|*+?^$]++)
    |(?P<repeat>(?:[*+?]|\{{(?P<least>{_COUNT})(?P<comma>,(?P<most>{_COUNT})?)?\}})\??)
    |(?P<bar>\|)
    |(?P<flags>\(\?[imsU]*+(?:-[imsU]++)?\))
    |(?P<open>\((?:\?[imsU]*+(?:-[imsU]++)?:|\?P?<\w++>|(?!\?)))
    |(?P<close>\))
    |(?P<set>\[\^?)
    |(?P<anchor>[\^$]|\\[ABz])
    |(?P<quoted>\\Q(?P<literal>.*?)(?:\\E|\Z))
    |(?P<unicode>{_UNICODE_CLASS})
    |(?P<escape>{_CHARACTER})
    |(?P<other>\\[bdDsSwW]|\{{)""",
    re.VERBOSE | re.DOTALL | re.ASCII,
)
SET_MEMBER = re.compile(
    rf"(?P<unicode>{_UNICODE_CLASS})|\\[dDsSwW]|(?P<low>{_CHARACTER}|[^\\])(?:-(?!\])(?P<high>{_CHARACTER}|.))?",
    re.DOTALL,
)
_POSIX_CLASS = re.compile(
    r"\[:\^?(?:alnum|alpha|ascii|blank|cntrl|digit|graph|lower|print|punct|space|upper|word|xdigit):\]"
)
_CONTROLS = dict(zip("afnrtv", "\a\f\n\r\t\v", strict=True))


class RegexError(Exception):
    """A regular expression is invalid."""


@dataclass(slots=True)
class _Part:
    """What matters about a part of a pattern."""

    empty: bool
    """Whether it matches the empty string."""
    size: int = 1
    """The number of characters and operators once repeats are written out."""
    repeats: int = 1
    """The largest product of nested repeat counts."""


def matches_empty(pattern: str, go: tuple[int, int]) -> bool:
    """Return whether a pattern matches the empty string, or raise RegexError if that Go release rejects it."""
    groups: list[tuple[list[_Part], list[_Part]]] = []
    branches: list[_Part] = []
    parts: list[_Part] = []
    at = 0
    kind = ""
    last_posix_end = pattern.rfind(":]")
    while at < len(pattern):
        token = TOKEN.match(pattern, at)
        if token is None:
            raise RegexError(f"invalid {'group' if pattern[at] == '(' else 'escape sequence'} {pattern[at : at + 3]}")
        previous = kind
        kind = str(token.lastgroup)
        at = token.end()
        if kind == "repeat":
            if previous == "repeat" or not parts:
                raise RegexError(f"bad repetition operator {token[0][:20]}: nothing to repeat")
            _repeat(parts[-1], token)
        elif kind == "bar":
            branches.append(_sequence(parts))
            parts = []
        elif kind == "open":
            _check_group(token[0], len(groups), go)
            groups.append((branches, parts))
            branches = []
            parts = []
        elif kind == "close":
            if not groups:
                raise RegexError("unexpected )")
            group = _choice([*branches, _sequence(parts)])
            branches, parts = groups.pop()
            parts.append(group)
        elif kind == "set":
            at, size = _set(pattern, at, last_posix_end, go)
            parts.append(_Part(False, size))
        elif kind != "flags":
            parts += _atoms(token, go)
    if groups:
        raise RegexError("missing closing )")
    return _checked(_choice([*branches, _sequence(parts)])).empty


def _checked(whole: _Part) -> _Part:
    if whole.size > MAX_SIZE:
        raise RegexError(f"longer than {MAX_SIZE:,} characters once its repeats are written out")
    return whole


def _check_group(opening: str, depth: int, go: tuple[int, int]) -> None:
    if depth >= MAX_GROUP_DEPTH:
        raise RegexError(f"more than {MAX_GROUP_DEPTH} nested groups")
    if opening.startswith("(?<") and go < (1, 22):
        raise RegexError("this version needs (?P<name> instead of (?<name>")


def _atoms(token: re.Match[str], go: tuple[int, int]) -> list[_Part]:
    kind = token.lastgroup
    text = token[0]
    if kind == "unicode":
        _check_unicode_class(text, go)
        return [_Part(False, _UNICODE_CLASS_SIZE)]
    if kind == "escape":
        code_point(text)
    elif kind == "quoted":
        text = token["literal"]
    if kind not in ("text", "quoted") or len(text) == 1:
        return [_Part(kind == "anchor")]
    return [_Part(False, len(text) - 1), _Part(False)] if text else []  # a repeat applies to the last character


def _sequence(parts: list[_Part]) -> _Part:
    return _joined(all(part.empty for part in parts), parts)


def _choice(branches: list[_Part]) -> _Part:
    return branches[0] if len(branches) == 1 else _joined(any(branch.empty for branch in branches), branches)


def _joined(empty: bool, parts: list[_Part]) -> _Part:
    size = repeats = 1
    for part in parts:
        size += part.size
        repeats = max(repeats, part.repeats)
    return _Part(empty, size + 1, repeats)


def _repeat(part: _Part, token: re.Match[str]) -> None:
    if token["least"] is None:
        part.empty |= token[0][0] != "+"
        part.size += 2
        return
    least = int(token["least"][:5])
    most = int(token["most"][:5]) if token["most"] else max(least, 1) if token["comma"] else least
    part.empty |= least == 0
    part.size = (part.size + 1) * max(most, 1)
    part.repeats = part.repeats * most or 1
    if least > most or part.repeats > MAX_REPEAT:
        raise RegexError(f"invalid repeat count {token[0][:20]}: counts must ascend, up to {MAX_REPEAT} in all")


def _set(pattern: str, start: int, last_posix_end: int, go: tuple[int, int]) -> tuple[int, int]:
    """Check the members of a set such as `[a-z]`. Return its end and size."""
    at = start
    size = 1
    while at == start or not pattern.startswith("]", at):
        if pattern.startswith("[:", at) and last_posix_end >= at + 2:
            found = _POSIX_CLASS.match(pattern, at)
            if found is None:
                raise RegexError(f"unknown character class {pattern[at : at + 10]}")
            at = found.end()
            continue
        member = SET_MEMBER.match(pattern, at)
        if member is None:
            raise RegexError(f"invalid escape sequence {pattern[at : at + 2]}" if pattern[at:] else "missing closing ]")
        if member["unicode"]:
            _check_unicode_class(member[0], go)
            size += _UNICODE_CLASS_SIZE
        elif member["low"] and code_point(member["low"]) > code_point(member["high"] or member["low"]):
            raise RegexError(f"invalid character range {member[0][:20]}")
        at = member.end()
    return at + 1, size


def code_point(character: str) -> int:
    """Return the code point of a character or of an escape sequence."""
    if character == "\\":
        raise RegexError("a character range must end with a single character")
    if len(character) == 1:
        return ord(character)
    body = character[1:]
    if body[0] != "x":
        return int(body, 8) if body.isdigit() else ord(_CONTROLS.get(body, body))
    value = int(body[1:].strip("{}"), 16)
    if value > 0x10FFFF:
        raise RegexError(f"invalid escape sequence {character[:20]}")
    return value


def _check_unicode_class(text: str, go: tuple[int, int]) -> None:
    name = text[2:].removeprefix("{").removesuffix("}").removeprefix("^")
    if not is_unicode_class(name, go):
        raise RegexError(f"unknown Unicode class {text}")
