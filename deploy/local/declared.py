"""Refuse programs that a test run did not declare, so that a warm cache cannot hide a missing set-up step."""

from __future__ import annotations

import os

from .shell import Trouble

VARIABLE = "DECLARED_PROGRAMS"
"""The names of the allowed programs, separated by spaces. If it is not set, every program is allowed."""


def check(name: str) -> None:
    """Raise Trouble unless the program is allowed. Call this before looking in the cache."""
    declared = os.environ.get(VARIABLE)
    if declared is not None and name not in declared.split():
        raise Trouble(
            f"`make test` does not set up {name}, so this test would fail on a new machine. "
            "Integration tests declare their programs in tests/integration/programs.py; unit tests may use none."
        )
