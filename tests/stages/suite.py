"""Run several stages in turn, and print their summary. A failed stage does not stop the later ones."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import ExitStack
from pathlib import Path

from tests.stages.history import History, clean_commit
from tests.stages.runner import Result, Stage, run, started

Prepare = Callable[[Stage], None]
UNFINISHED = Result(["did not run to its end"])
NARROWING_VARIABLES = ("CASES", "MUTATIONS", "REPLAY_SEEDS")
"""With one of these, a slice may check less than it normally does."""


def run_ci(stages: Sequence[Stage], root: Path, environment: Mapping[str, str], prepare: Prepare) -> bool:
    """Run every stage, and return whether all passed."""
    results = {stage.name: UNFINISHED for stage in stages}
    try:
        with ExitStack() as background:
            running = {s.name: background.enter_context(started(s, root, environment)) for s in stages if s.background}
            for stage in stages:
                prepare(stage)
                _print_heading(stage)
                results[stage.name] = running[stage.name]() if stage.background else run(stage, root, environment)
    finally:
        _print_summary(result.summary(name) for name, result in results.items())
    return not any(result.problems for result in results.values())


def run_slices(
    stages: Sequence[Stage], root: Path, environment: Mapping[str, str], prepare: Prepare, *, resume: bool
) -> bool:
    """Run and record the slices, and return whether all passed. `resume` skips those that passed at this commit."""
    history = History(root)
    narrowing = [name for name in NARROWING_VARIABLES if environment.get(name)]
    commit = None if narrowing else clean_commit(root)
    unrecorded = f"{narrowing[0]} is set" if narrowing else "the working tree has uncommitted changes or has changed"
    if commit is None:
        print(f"This run is not recorded and cannot be resumed: {unrecorded}", flush=True)

    earlier = {stage.name: result for stage in stages if resume and (result := history.passed(stage.name, commit))}
    if earlier:
        print(f"Skipping what has passed at this commit; AGAIN=1 repeats it: {', '.join(earlier)}", flush=True)
    results = {stage.name: UNFINISHED for stage in stages} | earlier
    lines = {name: history.summary(name, commit) if name in earlier else UNFINISHED.summary(name) for name in results}
    try:
        for stage in stages:
            if stage.name in earlier:
                continue
            prepare(stage)
            _print_heading(stage)
            commit_at_start = clean_commit(root)
            result = results[stage.name] = run(stage, root, environment)
            if commit is not None and commit == commit_at_start == clean_commit(root):
                history.add(stage.name, commit, result)
                lines[stage.name] = history.summary(stage.name, commit)
            else:
                lines[stage.name] = result.summary(stage.name, f"not recorded: {unrecorded}")
    finally:
        passed = sum(not result.problems for result in results.values())
        minutes = sum(result.seconds for result in results.values()) / 60
        _print_summary([*lines.values(), f"{passed} of {len(results)} slices passed, in {minutes:.0f} min in total"])
    return passed == len(results)


def _print_heading(stage: Stage) -> None:
    print(f"\n=== {stage.name}: {stage.command} ===", flush=True)


def _print_summary(lines: Iterable[str]) -> None:
    print("\n=== summary ===", *lines, sep="\n", flush=True)
