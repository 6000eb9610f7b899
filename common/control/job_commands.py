"""Further commands of an operator's package, which its Jobs run: each a module of its own with a `main`.

They are run before the operator is imported. A Job pays for what it uses, and not for kopf and a client of Kubernetes.
"""

from __future__ import annotations

import sys
from collections.abc import Sequence
from importlib import import_module
from typing import NamedTuple


class JobCommand(NamedTuple):
    """One command."""

    command: str
    help: str
    module: str
    """It has `main(arguments) -> exit code`."""


def run_job_command(programs: Sequence[JobCommand], arguments: Sequence[str] | None = None) -> int | None:
    """Run the one that is asked for; None where another command is."""
    argv = sys.argv[1:] if arguments is None else arguments
    module = next((p.module for p in programs if argv and p.command == argv[0]), None)
    if module is None:
        return None
    code: int = import_module(module).main(argv[1:])
    return code
