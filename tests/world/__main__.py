"""`python -m tests.world`: many seeds, and the story of the first that broke something."""

from __future__ import annotations

import argparse
import os
import sys
import time
import traceback
from concurrent.futures import ProcessPoolExecutor
from itertools import repeat
from typing import Any

from tests.support.simulation.es.course import ES
from tests.support.simulation.etcd.course import ETCD
from tests.support.simulation.play import Course
from tests.support.simulation.run import replay, run

COURSES: dict[str, Course[Any]] = {course.name: course for course in (ETCD, ES)}


def main() -> int:
    """Returns the process's exit code."""
    parser = argparse.ArgumentParser(prog="tests.world", description=__doc__)
    parser.add_argument("course", nargs="*", default=list(COURSES), help="of which applications; all if none is named")
    parser.add_argument("--seeds", type=int, default=500, help="how many")
    parser.add_argument("--first", type=int, default=0, help="the first of them")
    parser.add_argument("--steps", type=int, default=100, help="steps of each")
    parser.add_argument("--seed", type=int, help="replay this one, and tell its story")
    given = parser.parse_args()
    courses = [COURSES[name] for name in given.course]
    if given.seed is not None:
        return max([_tell(course, given.seed, given.steps) for course in courses])
    return max([_try(course, range(given.first, given.first + given.seeds), given.steps) for course in courses])


def _tell(course: Course[Any], seed: int, steps: int) -> int:
    story, error = replay(course, seed, steps)
    print(story)
    if error is not None:
        traceback.print_exception(error)
    return error is not None


def _try(course: Course[Any], seeds: range, steps: int) -> int:
    began, processes = time.perf_counter(), os.cpu_count() or 1
    with ProcessPoolExecutor(processes) as pool:
        shares = [seeds[i::processes] for i in range(processes)]
        broken = {
            k: v for share in pool.map(_share, repeat(course.name), shares, repeat(steps)) for k, v in share.items()
        }
    took = time.perf_counter() - began
    print(f"{course.name}: {len(seeds)} seeds of {steps} steps in {took:.1f} s; {len(broken)} broke an invariant")
    if broken:
        first = min(broken)
        print(f"\nThe story of seed {first} (python -m tests.world {course.name} --seed {first} --steps {steps}):")
        print(replay(course, first, steps)[0])
        print(f"\n{len(broken)} of {len(seeds)} seeds broke an invariant:")
    for seed, error in sorted(broken.items())[:20]:
        print(f"  {course.name} --seed {seed}: {error}")
    return bool(broken)


def _share(course: str, seeds: range, steps: int) -> dict[int, str]:
    """What broke, by seed, in words: an error with its whole world does not travel between processes."""
    return {seed: f"{type(e).__name__}: {e}" for seed, e in run(COURSES[course], seeds, steps).items()}


if __name__ == "__main__":
    sys.exit(main())
