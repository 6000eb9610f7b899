"""`python -m tests.mutations`: break each listed safety decision in a copy of the tree, and expect a test to fail."""

import argparse
import os
import re
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from enum import StrEnum
from pathlib import Path
from queue import SimpleQueue

from tests.mutations import entries
from tests.mutations.entries import Mutation, NotApplicable
from tests.mutations.search import catching_test, catching_test_among
from tests.mutations.workspace import PytestError, Workspace


class Verdict(StrEnum):
    CAUGHT = "caught"
    SURVIVED = "survived"
    STALE = "stale"
    """An edit no longer applies."""
    ERROR = "error"
    """pytest could not run the tests."""


def main(checkout: Path, arguments: Sequence[str]) -> int:
    """Run the selected mutations, and return the exit code."""
    parser = argparse.ArgumentParser(prog="python -m tests.mutations", description=__doc__)
    parser.add_argument("pattern", nargs="?", default="", help="a regular expression to search for in 'area: name'")
    parser.add_argument("--tests", nargs="+", default=[], metavar="PATH", help="ask what these tests catch alone")
    parser.add_argument("--record", action="store_true", help="write the test that caught each mutation to the list")
    parser.add_argument("--jobs", type=int, default=os.process_cpu_count(), help="default: the number of cores")
    given = parser.parse_args(arguments)

    areas = entries.load(checkout)
    labeled = ((f"{area}: {mutation.name}", mutation) for area, mutations in areas.items() for mutation in mutations)
    selected = {label: mutation for label, mutation in labeled if re.search(given.pattern, label, re.IGNORECASE)}
    if not selected:
        parser.error(f"no mutation matches {given.pattern!r}")
    if given.jobs < 1:
        parser.error("--jobs must be at least 1")

    tests = [os.path.relpath(checkout / path, checkout) for path in given.tests]
    results = _judge_all(checkout, list(selected.values()), tests, min(given.jobs, len(selected)))
    counts = Counter()
    for (label, mutation), (verdict, detail) in zip(selected.items(), results, strict=True):
        print(f"{verdict:8}  {label}  {detail}".rstrip(), flush=True)
        counts[verdict] += 1
        if verdict is Verdict.CAUGHT:
            mutation.caught_by = detail
    if given.record:
        for area, mutations in areas.items():
            entries.save(checkout, area, mutations)
    print(f"{len(selected)} mutations:", ", ".join(f"{counts[verdict]} {verdict}" for verdict in Verdict))
    return 0 if counts[Verdict.CAUGHT] == len(selected) else 1


def _judge_all(
    checkout: Path, mutations: Sequence[Mutation], tests: Sequence[str], jobs: int
) -> Iterator[tuple[Verdict, str]]:
    """Yield the results in the order of the mutations. Each job has a copy of its own."""
    idle = SimpleQueue()

    def judge(mutation: Mutation) -> tuple[Verdict, str]:
        workspace = idle.get()
        try:
            return _judge(workspace, mutation, tests)
        finally:
            idle.put(workspace)

    with tempfile.TemporaryDirectory(prefix="mutations-") as directory, ThreadPoolExecutor(jobs) as pool:
        for number in range(jobs):
            idle.put(Workspace(checkout, Path(directory, str(number)).resolve()))
        yield from pool.map(judge, mutations)


def _judge(workspace: Workspace, mutation: Mutation, tests: Sequence[str]) -> tuple[Verdict, str]:
    """Return the verdict, with the ID of the test that caught the mutation or with the problem."""
    try:
        test = catching_test_among(workspace, mutation, tests) if tests else catching_test(workspace, mutation)
    except NotApplicable as error:
        return Verdict.STALE, str(error)
    except PytestError as error:
        return Verdict.ERROR, str(error)
    return Verdict.CAUGHT if test else Verdict.SURVIVED, test


if __name__ == "__main__":
    sys.exit(main(Path(__file__).parents[2], sys.argv[1:]))
