"""What `python -m <operator's package>` runs."""

from __future__ import annotations

import atexit
import gc
from collections.abc import Sequence
from importlib import import_module

from common.control.commands.job_commands import JobCommand, run_job_command


def run_package(package: str, programs: Sequence[JobCommand]) -> int:
    """Run the command line of an operator's package and return its exit code."""
    atexit.register(gc.freeze)  # or the interpreter first collects every imported module
    code = run_job_command(programs)
    if code is not None:
        return code
    from common.control.commands.cli import main  # a Job does not load the operator

    return main(import_module(f"{package}.operator").OPERATOR, programs=programs)
