"""Split PromQL into tokens.

A token is just its text. Positions are computed only for an error message or an edit. No pattern backtracks, and an
unclosed string or bracket is one token, so that the time is linear for any input.
"""

from __future__ import annotations

import re
from functools import cached_property

from prom_operator.config.letters import has_unknown_letter
from prom_operator.config.promql.dialect import Dialect, Feature, Syntax

END = ""
MAX_SHOWN_CHARS = 40
_NUMBER = r"0[xX][0-9a-zA-Z_.]*+|\.?[0-9](?:[eE][+-]|[0-9a-zA-Z_.])*+"
_STRING = r""""(?:[^"\\\n]++|\\.)*+"?|'(?:[^'\\\n]++|\\.)*+'?|`[^`]*+`?"""
_BRACKETS = r"\[(?:[^\]#]++|#[^\r\n]*+)*+\]?"


def _pattern(*tokens: str) -> re.Pattern[str]:
    return re.compile(rf"[ \t\r\n]*+(?:#[^\r\n]*+[ \t\r\n]*+)*+({'|'.join(tokens)}|.|\Z)", re.DOTALL)


_AFTER_NAME = ("[(){},]", _STRING, _BRACKETS, _NUMBER, "[=!][=~]|[<>][=/]")
_ASCII_NAMES = _pattern("[a-zA-Z_:][a-zA-Z0-9_:]*+", *_AFTER_NAME)
_UTF8_NAMES = _pattern(r"(?:[^\W\d]|:)[\w:.]*+", *_AFTER_NAME)
IN_BRACKETS = _pattern(_NUMBER, "(?ai:step|range|min_of|max_of|min|max)")
"""Splits a token such as `[5m:1m]`, in which a colon does not start a name."""
_ASCII_PART = re.compile(r"[0-9_:.]")


class PromQLError(Exception):
    """An expression is invalid."""

    def __init__(self, problem: str, offset: int) -> None:
        super().__init__(problem)
        self.problem = problem
        self.offset = offset

    def located(self, expression: str) -> str:
        """Return the problem with its line and column."""
        line = expression.count("\n", 0, self.offset) + 1
        column = self.offset - expression.rfind("\n", 0, self.offset)
        return f"line {line}, column {column}: {self.problem}"


class Tokens:
    """The tokens of a text without whitespace and comments, followed by END, and a cursor."""

    def __init__(self, text: str, dialect: Dialect, pattern: re.Pattern[str] | None = None) -> None:
        self.text = text
        self.dialect = dialect
        self._pattern = pattern or (_UTF8_NAMES if dialect.has(Syntax.UNQUOTED_UTF8) else _ASCII_NAMES)
        self.items: list[str] = [*self._pattern.findall(text), END]
        self.at = 0

    @cached_property
    def starts(self) -> list[int]:
        """The offset of each token in the text."""
        return [*(found.start(1) for found in self._pattern.finditer(self.text)), len(self.text)]

    def end_of(self, index: int) -> int:
        """Return the offset after a token."""
        return self.starts[index] + len(self.items[index])

    def accept(self, token: str) -> bool:
        """Skip a token if it is next."""
        found = self.items[self.at] == token
        self.at += found
        return found

    def expect(self, token: str) -> None:
        """Skip a token that must be next."""
        if self.items[self.at] != token:
            raise self.unexpected(f'"{token}"')
        self.at += 1

    def is_name(self, token: str) -> bool:
        """Whether a token is a metric name or a keyword."""
        if token.isascii():
            return token[:1].isalpha() or token.startswith(("_", ":"))
        return self._pattern is _UTF8_NAMES and _ASCII_PART.sub("", token).isalpha() and not has_unknown_letter(token)

    def require(self, feature: Feature, index: int | None = None) -> None:
        """Raise an error at a token, by default the next one, unless the dialect has a feature."""
        if not self.dialect.has(feature):
            raise self.error(self.dialect.remedy(feature), index)

    def error(self, problem: str, index: int | None = None) -> PromQLError:
        """Return an error at a token, by default the next one."""
        return PromQLError(problem, self.starts[self.at if index is None else index])

    def unexpected(self, expected: str) -> PromQLError:
        """Return an error about the next token."""
        token = self.items[self.at]
        problem = f"unexpected {shown(token) if token else 'end of input'}, expected {expected}"
        if self._pattern is _ASCII_NAMES and (token == "." or (token.isalpha() and not token.isascii())):  # noqa: S105
            problem += f"; {self.dialect.remedy(Syntax.UNQUOTED_UTF8)}, or quote the name"
        return self.error(problem)


def shown(text: str) -> str:
    """Quote and shorten a part of an expression for a message."""
    if len(text) > MAX_SHOWN_CHARS:
        return f"{text[:MAX_SHOWN_CHARS]!r}..."
    return repr(text)
