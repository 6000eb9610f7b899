"""Split a Go template into its actions, and each action into tokens."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple

from prom_operator.config.gotemplate.literals import is_number, is_one_character, unquote

MAX_QUOTED_CHARS = 40  # how much of a token a message includes
_SPACE = r"[ \t\r\n]"
_OPEN = re.compile(rf"\{{\{{(?:-{_SPACE})?(/\*)?")
_CLOSE = re.compile(rf"(?:{_SPACE}-)?\}}\}}")
_NAME_END = r"(?=[ \t\r\n.,|:()}]|\Z)"
_TOKEN = re.compile(
    rf"""(?P<space>{_SPACE}++)?
    (?:(?P<close>(?(space)-?)\}}\}})
      |(?P<number>(?:[+\-0-9]|\.[0-9])(?:[\w+-]|\.)*+)
      |(?P<field>\.\w++){_NAME_END}
      |(?P<dot>\.){_NAME_END}
      |(?P<variable>\$\w*+){_NAME_END}
      |(?P<word>\w++){_NAME_END}
      |(?P<string>"(?:[^"\\\n]++|\\.)*+"|`[^`]*+`)
      |(?P<character>'(?:[^'\\\n]++|\\.)*+')
      |(?P<sign>:=|[=,|()])
      |(?P<invalid>[.$]?\w*+(?s:.)?))""",
    re.VERBOSE,
)
"""A number extends over everything that could continue it: whatever Go would split off is an error there too."""
_VISIBLE = re.compile(r"[\S\x1c-\x1f]")  # unlike Python, Go does not count the four separators as whitespace
_UNICODE_14_SINCE = (1, 21)
_UNICODE_14_LETTER = (
    r"[\u0870-\u088e\u08b5\u08c8-\u08c9\u0c5d\u0cdd\u170d\u171f\u1b4c\u2c2f\u2c5f\u9ffd-\u9fff\ua7c0-\ua7c1"
    r"\ua7d0-\ua7f4\U00010570-\U000105bc\U00010780-\U000107ba\U00010f70-\U00010f81\U00011071-\U00011075"
    r"\U00011740-\U00011746\U00011ab0-\U00011abf\U00012f90-\U00012ff0\U00016a70-\U00016ac9\U0001aff0-\U0001affe"
    r"\U0001b11f-\U0001b122\U0001df00-\U0001df1e\U0001e290-\U0001e2ad\U0001e7e0-\U0001e7fe\U0002a6de-\U0002a6df"
    r"\U0002b735-\U0002b738]"
)
"""The letters and digits that Python 3.11 knows and older Go releases do not."""


class TemplateError(Exception):
    """A syntax error at an offset in the template."""

    def __init__(self, message: str, at: int) -> None:
        super().__init__(message)
        self.at = at


class Token(NamedTuple):
    """A token of an action. `spaced` says whether whitespace precedes it."""

    kind: str
    text: str
    at: int
    spaced: bool

    def __str__(self) -> str:
        return self.text if len(self.text) <= MAX_QUOTED_CHARS else f"{self.text[:MAX_QUOTED_CHARS]}…"


def lex(text: str, go: tuple[int, int]) -> Iterator[list[Token] | None]:
    """Yield the tokens of each action, the last of which is `close`, and None for text that is not only whitespace."""
    at = 0
    while True:
        opened = _OPEN.search(text, at)
        if _VISIBLE.search(text, at, opened.start() if opened else len(text)):
            yield None
        if opened is None:
            return
        if opened[1]:
            at = _skip_comment(text, opened.end())
        else:
            tokens = _action(text, opened.end(), go)
            yield tokens
            at = tokens[-1].at + len(tokens[-1].text)


def _skip_comment(text: str, start: int) -> int:
    end = text.find("*/", start)
    closed = _CLOSE.match(text, end + 2) if end >= 0 else None
    if closed is None:
        raise TemplateError("unclosed comment: it must end with */}} or */ -}}", start)
    return closed.end()


def _action(text: str, start: int, go: tuple[int, int]) -> list[Token]:
    tokens: list[Token] = []
    for found in _TOKEN.finditer(text, start):
        kind = str(found.lastgroup)
        token = Token(kind, found[kind], found.start(kind), bool(found["space"]))
        if problem := _problem(token, go):
            raise TemplateError(problem, token.at if token.text else start)
        tokens.append(token)
        if kind == "close":
            break
    return tokens


def _problem(token: Token, go: tuple[int, int]) -> str | None:
    match token.kind:
        case "invalid" if token.text[:1] in ('"', "'", "`"):
            return f"unclosed quote {token}"
        case "invalid" if token.text in ("", "{", "}"):
            return "unclosed action: {{ has no matching }}"
        case "invalid":
            return f"invalid syntax at {str(token)!r}"
        case "number" if not is_number(token.text):
            return f"invalid number {token}"
        case "character" if not is_one_character(token.text):
            return f"invalid character constant {token}; put strings in double quotes"
        case "string" | "character" if "\\" in token.text:
            try:
                unquote(token.text)
            except ValueError as error:
                return f"invalid escape {error} in {token}; double the backslash or use backquotes"
        case "field" | "variable" if not token.text.isascii() and not _is_name(token.text[1:], go):
            return f"invalid character in name {token}"
    return None


def _is_name(text: str, go: tuple[int, int]) -> bool:
    if go < _UNICODE_14_SINCE and re.search(_UNICODE_14_LETTER, text):
        return False
    return all(character == "_" or character.isalpha() or character.isdecimal() for character in text)
