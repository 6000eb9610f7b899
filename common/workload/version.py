"""The version of an application."""

from __future__ import annotations

from typing import NamedTuple


class Version(NamedTuple):
    """A release, ordered by its numbers. Each application has its own syntax, and so its own parser."""

    major: int
    minor: int
    patch: int

    def __str__(self) -> str:
        return f"{self.major}.{self.minor}.{self.patch}"
