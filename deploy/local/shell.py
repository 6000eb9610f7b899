"""Run external commands, showing their output only if they fail."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path


class Trouble(Exception):
    """An error that requires manual action. The CLI prints its message without a traceback."""


def run(
    command: Sequence[str | Path],
    *,
    stdin: str | bytes | None = None,
    env: Mapping[str, str] | None = None,
    cwd: Path | None = None,
    timeout: float | None = None,
) -> str:
    """Run a command and return its standard output. On failure, raise Trouble with the last lines of its output."""
    argv = [str(argument) for argument in command]
    data = stdin.encode() if isinstance(stdin, str) else stdin
    try:
        result = subprocess.run(
            argv,
            input=data if data is not None else b"",
            capture_output=True,
            env={**os.environ, **env} if env else None,
            cwd=cwd,
            timeout=timeout,
            check=False,
        )
    except FileNotFoundError as error:
        raise Trouble(f"{argv[0]} is not installed") from error
    except subprocess.TimeoutExpired as error:
        raise Trouble(f"{' '.join(argv[:4])} … timed out after {error.timeout:.0f} s") from error
    if result.returncode:
        output = (result.stderr or result.stdout).decode(errors="replace").strip().splitlines()
        raise Trouble(f"{' '.join(argv[:6])} … failed ({result.returncode}):\n  " + "\n  ".join(output[-15:]))
    return result.stdout.decode(errors="replace")


def succeeds(command: Sequence[str | Path]) -> bool:
    """Return whether a command exits with status 0."""
    argv = [str(argument) for argument in command]
    try:
        return subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, check=False).returncode == 0
    except FileNotFoundError:
        return False
