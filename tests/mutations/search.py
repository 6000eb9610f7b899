"""Finds a test that fails with a mutation and passes without it."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path

import pytest

from tests.mutations.entries import Mutation
from tests.mutations.workspace import PytestError, Workspace

UNIT = Path("tests/unit")
SUITES = (UNIT, Path("tests/world"), Path("tests/conformance"))
"""The tests of `make test`."""

SOURCE_TEXT_TESTS = (
    "tests/unit/repository/",
    "tests/unit/common/cli/test_reasons.py",
    "tests/unit/common/test_keys.py",
    "tests/unit/common/test_sdk.py",
)
"""These read the source or compare it with the docs, so they can notice an edit without noticing its harm."""


def catching_test(workspace: Workspace, mutation: Mutation) -> str:
    """Try the recorded test, and then all of `make test`. Return the ID of the test, or "" if the mutation survives."""
    if mutation.caught_by:
        with suppress(PytestError):  # the test may no longer exist
            if test := catching_test_among(workspace, mutation, [mutation.caught_by]):
                return test
    searched = []
    for folder in _folders(workspace.root, mutation):
        if test := catching_test_among(workspace, mutation, [str(folder), *searched]):
            return test
        searched.append(f"--ignore={folder}")
    return ""


def catching_test_among(workspace: Workspace, mutation: Mutation, arguments: Sequence[str]) -> str:
    """Try only the tests that these arguments select, unless rare. Raises NotApplicable and PytestError."""
    selection = ["-m", "not rare", *arguments, *(f"--deselect={prefix}" for prefix in SOURCE_TEXT_TESTS)]
    failing_anyway = []
    while True:
        with workspace.mutated(mutation):
            test = workspace.pytest(selection, failing_anyway).failed
        if not test or _passes(workspace, test):
            return test
        failing_anyway.append(test)


def _passes(workspace: Workspace, test: str) -> bool:
    run = workspace.pytest([test])
    return run.exit_code == pytest.ExitCode.OK and run.passed > 0


def _folders(root: Path, mutation: Mutation) -> Iterator[Path]:
    """Unit tests mirror the source, so those in the folder of the first edit are the most likely to catch it."""
    mirrors = (UNIT / parent for parent in Path(mutation.edits[0].file).parents)
    return (folder for folder in dict.fromkeys((*mirrors, *SUITES)) if (root / folder).is_dir())
