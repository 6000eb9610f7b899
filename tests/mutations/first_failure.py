"""A script that runs pytest until a test really fails: `first_failure.py RESULT_FILE IGNORED_IDS_AS_JSON ARGUMENT...`.

It writes the outcome to the result file, and imports nothing from the project, whose copy it tests.
"""

import json
import sys
from pathlib import Path

import pytest


def is_real_failure(error: BaseException) -> bool:
    """Whether a test has judged a behavior, as opposed to meeting broken code or running out of time."""
    is_timeout = isinstance(error, pytest.fail.Exception) and "pytest-timeout" in str(error)
    return not is_timeout and not isinstance(error, NameError | ImportError)


class FirstFailure:
    """A plugin that ends the session at the first real failure of a test that is not ignored."""

    def __init__(self, ignored: list[str]) -> None:
        self.ignored = ignored
        self.failed = ""
        self.passed = 0

    @pytest.hookimpl(wrapper=True, tryfirst=True)
    def pytest_runtest_makereport(self, item, call):
        report = yield
        if call.when == "call":
            self.passed += report.passed
            if report.failed and call.excinfo and is_real_failure(call.excinfo.value):
                self._stop_at(item)
        return report

    def _stop_at(self, item) -> None:
        if item.nodeid not in self.ignored:
            self.failed = item.nodeid
            item.session.shouldfail = "a test has failed"


if __name__ == "__main__":
    result_file, ignored, *arguments = sys.argv[1:]
    plugin = FirstFailure(json.loads(ignored))
    exit_code = pytest.main(arguments, plugins=[plugin])
    Path(result_file).write_text(json.dumps({"exit_code": exit_code, "failed": plugin.failed, "passed": plugin.passed}))
