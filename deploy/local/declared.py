"""Refuse programs that a test run did not declare, so that a warm cache cannot hide a missing set-up step."""

from __future__ import annotations

import os

from .shell import Trouble

VARIABLE = "DECLARED_PROGRAMS"
"""The names of the allowed programs, separated by spaces. If it is not set, every program is allowed."""


def allows(name: str) -> bool:
    """Whether this run may use the program."""
    declared = os.environ.get(VARIABLE)
    return declared is None or name in declared.split()


def check(name: str) -> None:
    """Raise Trouble unless the program is allowed. Call this before looking in the cache."""
    if not allows(name):
        raise Trouble(
            f"This test run does not set up {name}, so this test would fail on a new machine. "
            "Integration tests declare their programs in tests/integration/programs.py, and those that need another "
            "compiled one are marked `compiled`. Unit tests may use none."
        )
