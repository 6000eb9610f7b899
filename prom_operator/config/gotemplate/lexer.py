"""Split a Go template into its actions, and each action into tokens."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple

from prom_operator.config.gotemplate.literals import is_number, is_one_character, unquote
from prom_operator.config.letters import has_unknown_letter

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
    if has_unknown_letter(text, go):
        return False
    return all(character == "_" or character.isalpha() or character.isdecimal() for character in text)
