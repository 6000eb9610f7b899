"""A record of test outcomes that survives a killed run and spans several runs of pytest.

With TEST_REPORT=<file> in the environment, pytest appends one JSON line for each event of each test.
"""

import json
from pathlib import Path

import pytest

VARIABLE = "TEST_REPORT"
PASSED = "passed"
FAILED = "failed"
SKIPPED = "skipped"
NOT_RUN = "did not run"
UNFINISHED = "did not finish"
DEFERRED = "deferred"
"""The test needs a program that this run may not compile."""
OTHER_SHARE = "left to the other share"
"""`-m rare` and `-m "not rare"` together run every test, so each may skip those of the other."""
PRECEDENCE = (NOT_RUN, OTHER_SHARE, DEFERRED, UNFINISHED, PASSED, SKIPPED, FAILED)
"""A test has the last of these that was recorded for it, so no later pass clears a failure."""


class Recorder:
    """The pytest plugin. Under xdist, the workers collect and the controller receives the results."""

    def __init__(self, file: Path) -> None:
        self._file = file

    def pytest_itemcollected(self, item: pytest.Item) -> None:
        other_share = "not rare" if item.get_closest_marker("rare") else "rare"
        self._write(item.nodeid, OTHER_SHARE if item.config.option.markexpr == other_share else NOT_RUN)

    def defer(self, item: pytest.Item) -> None:
        self._write(item.nodeid, DEFERRED)

    def pytest_runtest_logstart(self, nodeid: str) -> None:
        self._write(nodeid, UNFINISHED)

    def pytest_collectreport(self, report: pytest.CollectReport) -> None:
        if not report.passed:
            self._write(report.nodeid, report.outcome, report.longrepr)

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if not report.passed:
            crash = getattr(report.longrepr, "reprcrash", None)
            self._write(report.nodeid, report.outcome, crash.message if crash else report.longrepr)
        elif report.when == "call":
            self._write(report.nodeid, PASSED)

    def _write(self, test: str, outcome: str, detail: object = "") -> None:
        line = json.dumps([test, outcome, " ".join(str(detail).split())[:200]]) + "\n"
        with self._file.open("ab", buffering=0) as file:  # a single append, as several processes share the file
            file.write(line.encode())


def outcomes(file: Path) -> dict[str, tuple[str, str]]:
    """Outcome and detail by test ID."""
    events = map(json.loads, file.read_text().splitlines())
    ordered = sorted(events, key=lambda event: PRECEDENCE.index(event[1]))
    return {test: (outcome, detail) for test, outcome, detail in ordered}
