"""A temporary copy of the working tree, in which source is mutated and tests are run."""

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

import pytest

from tests.mutations.entries import Mutation

SCRIPT = Path(__file__).with_name("first_failure.py")
NOT_COPIED = shutil.ignore_patterns(".git", ".venv", ".out", ".hypothesis", ".*_cache", "__pycache__")
UNSET_VARIABLES = ("PYTHONDONTWRITEBYTECODE", "PYTHONPYCACHEPREFIX", "PYTEST_ADDOPTS")
COMPLETED = (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED, pytest.ExitCode.NO_TESTS_COLLECTED)


class PytestError(Exception):
    """pytest could not run the tests, as after a collection error or a usage error."""


class Run(NamedTuple):
    """The outcome of pytest."""

    exit_code: int
    failed: str
    """The ID of the first test that really failed, if any."""
    passed: int


class Workspace:
    """One copy, which takes one mutation at a time. The bytecode of the other files stays cached."""

    def __init__(self, checkout: Path, directory: Path) -> None:
        self.root = shutil.copytree(checkout, directory / "tree", symlinks=True, ignore=NOT_COPIED)
        self._directory = directory

    @contextmanager
    def mutated(self, mutation: Mutation) -> Iterator[None]:
        """Apply a mutation, and restore the source afterwards. Raises NotApplicable."""
        sources = mutation.sources(self.root)
        originals = {path: path.read_text(encoding="utf-8") for path in sources}
        try:
            _write(sources)
            yield
        finally:
            _write(originals)

    def pytest(self, arguments: Sequence[str], ignored: Sequence[str] = ()) -> Run:
        """Run tests until one really fails, other than the ignored ones. Raises PytestError."""
        result = self._directory / "result.json"
        result.unlink(missing_ok=True)
        options = ["-q", "--tb=line", f"--rootdir={self.root}", f"--basetemp={self._directory / 'tmp'}"]
        command = [sys.executable, "-P", SCRIPT, result, json.dumps(ignored), *options, *arguments]
        environment = {name: value for name, value in os.environ.items() if name not in UNSET_VARIABLES}
        environment["PYTHONPATH"] = str(self.root)  # ahead of an installed checkout, also for a test's subprocesses
        process = subprocess.run(command, cwd=self.root, env=environment, capture_output=True, text=True)
        run = Run(**json.loads(result.read_text())) if result.exists() else None
        if run is None or run.exit_code not in COMPLETED:
            raise PytestError(f"pytest could not run the tests:\n{process.stdout}{process.stderr}")
        return run


def _write(sources: dict[Path, str]) -> None:
    for path, text in sources.items():
        path.write_text(text, encoding="utf-8")
        # Python would reuse the bytecode of a file that has the same size and was written in the same second.
        for bytecode in path.parent.glob(f"__pycache__/{path.stem}.*.pyc"):
            bytecode.unlink()
