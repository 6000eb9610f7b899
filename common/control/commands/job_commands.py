"""Dispatches the commands that Jobs run, before the operator is imported, so that they load neither it nor kopf."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from importlib import import_module
from typing import NamedTuple


class JobCommand(NamedTuple):
    """A command that a Job runs."""

    command: str
    help: str
    module: str
    """The name of a module with `main(arguments) -> exit code`."""


def run_job_command(programs: Sequence[JobCommand], arguments: Sequence[str] | None = None) -> int | None:
    """Run the requested Job command and return its exit code, or return None for any other command."""
    argv = sys.argv[1:] if arguments is None else arguments
    module = next((p.module for p in programs if argv and p.command == argv[0]), None)
    if module is None:
        return None
    code: int = import_module(module).main(argv[1:])
    return code
