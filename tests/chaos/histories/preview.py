"""Runs `triad plan` in a fork of a process that has imported the operators.

On a busy machine, the imports take so long that an operation could finish before the next edit is planned.
"""

from __future__ import annotations

import io
import multiprocessing
import sys
from concurrent.futures import ProcessPoolExecutor
from contextlib import redirect_stderr, redirect_stdout
from pathlib import Path

from common.cli.main import main
from tests.support.cli.imports import PACKAGES

PRELOADED = [
    __name__,
    "aetcd",
    "psycopg",
    "cryptography.x509",
    "common.cli.tunnel",
    "common.sdk",
    "common.cli.commands.plan",
    *(f"common.cli.preview.{module}" for module in ("files", "live", "render", "review")),
    *(f"{package}.{module}" for package in PACKAGES for module in ("operator", "cli.forecast")),
]


def triad_plan(arguments: list[str], search_path: list[Path]) -> tuple[str, str]:
    """Return the command's output and its errors. `search_path` has the packages of further applications."""
    context = multiprocessing.get_context("forkserver")
    context.set_forkserver_preload(PRELOADED)
    with ProcessPoolExecutor(1, context) as process:
        return process.submit(_plan, arguments, search_path).result()


def _plan(arguments: list[str], search_path: list[Path]) -> tuple[str, str]:
    sys.path.extend(map(str, search_path))
    with redirect_stdout(io.StringIO()) as output, redirect_stderr(io.StringIO()) as errors:
        main(["plan", *arguments])
    return output.getvalue(), errors.getvalue()
