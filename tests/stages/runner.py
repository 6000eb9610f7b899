"""Run a stage once, and pass it only on evidence that all of it ran. An exit code of 0 is not enough."""

import os
import re
import signal
import subprocess
import time
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from tests.stages import report

GRACE_SECONDS = 30
SHOWN_PROBLEMS = 25


@dataclass(frozen=True)
class Stage:
    name: str
    command: str
    tests: tuple[str, ...] = ()
    """Files and folders. Every test in them must pass."""
    output: tuple[str, ...] = ()
    """Regular expressions that the output must contain, for checks that do not use pytest."""
    builds: tuple[str, ...] = ()
    """Programs to build before the timeout of a release slice starts."""
    timeout_seconds: float = 1800

    def test_files(self, root: Path) -> set[str]:
        paths = [root / name for name in self.tests]
        files = (file for path in paths for file in (path.rglob("test_*.py") if path.is_dir() else [path]))
        return {str(file.relative_to(root)) for file in files}


@dataclass(frozen=True)
class Result:
    problems: list[str]
    seconds: float = 0
    tests_passed: int = 0

    def summary(self, name: str) -> str:
        count = f", {self.tests_passed} tests passed" if self.tests_passed else ""
        lines = [f"{name:<20} {'FAILED' if self.problems else 'passed'} in {self.seconds:.0f} s{count}"]
        lines += self.problems[:SHOWN_PROBLEMS]
        if len(self.problems) > SHOWN_PROBLEMS:
            lines.append(f"and {len(self.problems) - SHOWN_PROBLEMS} more")
        return "\n    ".join(lines)


def run(stage: Stage, root: Path, environment: Mapping[str, str]) -> Result:
    """Run the command in `root`. Its output also goes to .out/stages/<name>.log."""
    log = root / ".out/stages" / f"{stage.name}.log"
    record = log.with_suffix(".jsonl")
    log.parent.mkdir(parents=True, exist_ok=True)
    for file in (log, record):
        file.write_text("")
    began = time.monotonic()
    problems = _execute(stage, root, {**environment, report.VARIABLE: str(record)}, log)
    outcomes = report.outcomes(record)
    problems += _test_problems(outcomes, stage.test_files(root))
    output = log.read_text(errors="replace")
    problems += [f"missing from the output: {text}" for text in stage.output if not re.search(text, output, re.M)]
    return Result(problems, time.monotonic() - began, sum(outcome == report.PASSED for outcome, _ in outcomes.values()))


def _execute(stage: Stage, root: Path, environment: Mapping[str, str], log: Path) -> list[str]:
    process = subprocess.Popen(
        ["bash", "-o", "pipefail", "-c", f'({stage.command}) 2>&1 | tee "$0"', log],
        cwd=root,
        env=environment,
        stdin=subprocess.DEVNULL,
        start_new_session=True,
    )
    try:
        return [f"exit code {code}"] if (code := process.wait(stage.timeout_seconds)) else []
    except subprocess.TimeoutExpired:
        return [f"timed out after {stage.timeout_seconds:g} s"]
    finally:
        for stop in (signal.SIGTERM, signal.SIGKILL):
            with suppress(ProcessLookupError, subprocess.TimeoutExpired):
                os.killpg(process.pid, stop)
                process.wait(GRACE_SECONDS)


def _test_problems(outcomes: Mapping[str, tuple[str, str]], files: set[str]) -> Iterator[str]:
    for test, (outcome, detail) in sorted(outcomes.items(), key=lambda item: -report.PRECEDENCE.index(item[1][0])):
        if outcome != report.PASSED:
            yield f"{outcome}: {test} {detail}".rstrip()
    for file in sorted(files - {test.partition("::")[0] for test in outcomes}):
        yield f"{report.NOT_RUN}: {file}"
