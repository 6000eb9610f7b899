"""Run a stage once, and pass it only on evidence that all of it ran. An exit code of 0 is not enough."""

import os
import re
import signal
import subprocess
import time
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from tests.stages import report

GRACE_SECONDS = 30
SHOWN_PROBLEMS = 25
IN_BACKGROUND = "renice -n 19 -p $$ >/dev/null; echo 19 2>/dev/null >/proc/self/autogroup; exec >/dev/null; "
"""With autogroups, Linux compares the priority of sessions before that of their processes."""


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
    may_defer: tuple[str, ...] = ()
    """Files whose tests marked `compiled` need not run, because another stage runs these files in full."""
    timeout_seconds: float = 3600
    background: bool = False
    """It needs no cluster and has no deadlines, so it runs during the other stages, on the CPU time that they leave."""

    def test_files(self, root: Path) -> set[str]:
        paths = [root / name for name in self.tests]
        files = (file for path in paths for file in (path.rglob("test_*.py") if path.is_dir() else [path]))
        return {str(file.relative_to(root)) for file in files}


@dataclass(frozen=True)
class Result:
    problems: list[str]
    seconds: float = 0
    tests_passed: int = 0

    def summary(self, name: str, note: str = "") -> str:
        count = f", {self.tests_passed} tests passed" if self.tests_passed else ""
        suffix = f" ({note})" if note else ""
        lines = [f"{name:<20} {'FAILED' if self.problems else 'passed'} in {self.seconds:.0f} s{count}{suffix}"]
        lines += self.problems[:SHOWN_PROBLEMS]
        if len(self.problems) > SHOWN_PROBLEMS:
            lines.append(f"and {len(self.problems) - SHOWN_PROBLEMS} more")
        return "\n    ".join(lines)


def run(stage: Stage, root: Path, environment: Mapping[str, str]) -> Result:
    """Run the command in `root`. Its output also goes to .out/stages/<name>.log."""
    with started(stage, root, environment) as finish:
        return finish()


@contextmanager
def started(stage: Stage, root: Path, environment: Mapping[str, str]) -> Iterator[Callable[[], Result]]:
    """Start the command, and yield a function that waits for its result. Its processes are stopped afterwards."""
    log = root / ".out/stages" / f"{stage.name}.log"
    record = log.with_suffix(".jsonl")
    log.parent.mkdir(parents=True, exist_ok=True)
    for file in (log, record):
        file.write_text("")
    began = time.monotonic()
    script = f'{IN_BACKGROUND if stage.background else ""}({stage.command}) 2>&1 | tee "$0"'
    process = subprocess.Popen(
        ["bash", "-o", "pipefail", "-c", script, log],
        cwd=root,
        env={**environment, report.VARIABLE: str(record)},
        stdin=subprocess.DEVNULL,
        start_new_session=True,
    )

    def finish() -> Result:
        problems = _wait(process, stage.timeout_seconds)
        outcomes = report.outcomes(record)
        output = log.read_text(errors="replace")
        if stage.background:
            print(output, end="", flush=True)
        problems += _test_problems(outcomes, stage.test_files(root), stage.may_defer)
        problems += [f"missing from the output: {text}" for text in stage.output if not re.search(text, output, re.M)]
        passed = sum(outcome == report.PASSED for outcome, _ in outcomes.values())
        return Result(problems, time.monotonic() - began, passed)

    try:
        yield finish
    finally:
        if process.returncode is None:
            _stop(process)


def _wait(process: subprocess.Popen[bytes], seconds: float) -> list[str]:
    try:
        return [f"exit code {code}"] if (code := process.wait(seconds)) else []
    except subprocess.TimeoutExpired:
        return [f"timed out after {seconds:g} s"]
    finally:
        _stop(process)


def _stop(process: subprocess.Popen[bytes]) -> None:
    for stop in (signal.SIGTERM, signal.SIGKILL):
        with suppress(ProcessLookupError, subprocess.TimeoutExpired):
            os.killpg(process.pid, stop)
            process.wait(GRACE_SECONDS)


def _test_problems(
    outcomes: Mapping[str, tuple[str, str]], files: set[str], may_defer: Collection[str]
) -> Iterator[str]:
    for test, (outcome, detail) in sorted(outcomes.items(), key=lambda item: -report.PRECEDENCE.index(item[1][0])):
        if outcome == report.DEFERRED and test.partition("::")[0] in may_defer:
            continue
        if outcome not in (report.PASSED, report.OTHER_SHARE):
            yield f"{outcome}: {test} {detail}".rstrip()
    for file in sorted(files - {test.partition("::")[0] for test in outcomes}):
        yield f"{report.NOT_RUN}: {file}"
