"""`python -m tests.world`: run many seeded simulations and print the trace of the first that breaks an invariant."""

from __future__ import annotations

import argparse
import os
import sys
import time
import traceback
from collections.abc import Sequence
from concurrent.futures import ProcessPoolExecutor
from itertools import repeat
from multiprocessing import get_context
from typing import Any

from tests.support.simulation.es.scenario import ES
from tests.support.simulation.etcd.import_scenario import IMPORT
from tests.support.simulation.etcd.scenario import ETCD
from tests.support.simulation.etcd_tls import ETCD_TLS
from tests.support.simulation.run import replay, run
from tests.support.simulation.scenario import Scenario

SCENARIOS: dict[str, Scenario[Any]] = {scenario.name: scenario for scenario in (ETCD, ETCD_TLS, IMPORT, ES)}


def main() -> int:
    """Run the simulations and return the exit code."""
    parser = argparse.ArgumentParser(prog="tests.world", description=__doc__)
    parser.add_argument("scenario", nargs="*", default=["etcd", "es"], help=f"of {list(SCENARIOS)} (default: etcd es)")
    parser.add_argument("--seeds", type=int, default=500, help="number of seeds")
    parser.add_argument("--first", type=int, default=0, help="first seed")
    parser.add_argument("--steps", type=int, default=100, help="number of steps per seed")
    parser.add_argument("--seed", type=int, help="replay this seed and print its trace")
    parser.add_argument("--faults", nargs="+", default=[], help="inject only these faults, by function name")
    given = parser.parse_args()
    if given.seed is not None:
        scenarios = [SCENARIOS[name].focused(*given.faults) for name in given.scenario]
        return max([_replay(scenario, given.seed, given.steps) for scenario in scenarios])
    seeds = range(given.first, given.first + given.seeds)
    return max([_run_seeds(name, given.faults, seeds, given.steps) for name in given.scenario])


def replay_command(name: str, seed: int, steps: int, faults: Sequence[str]) -> str:
    """Return the command that prints the trace of a seed."""
    command = f"python -m tests.world {name} --seed {seed} --steps {steps}"
    return f"{command} --faults {' '.join(faults)}" if faults else command


def _replay(scenario: Scenario[Any], seed: int, steps: int) -> int:
    trace, error = replay(scenario, seed, steps)
    print(trace)
    if error is not None:
        traceback.print_exception(error)
    return error is not None


def _run_seeds(name: str, faults: list[str], seeds: range, steps: int) -> int:
    scenario = SCENARIOS[name].focused(*faults)
    began = time.perf_counter()
    processes = os.cpu_count() or 1
    with ProcessPoolExecutor(processes, get_context("fork")) as pool:  # other workers do not import `__main__`
        shares = [seeds[i::processes] for i in range(processes)]
        broken = {
            k: v
            for share in pool.map(_run_batch, repeat(name), repeat(faults), shares, repeat(steps))
            for k, v in share.items()
        }
    took = time.perf_counter() - began
    print(f"{scenario.name}: {len(seeds)} seeds of {steps} steps in {took:.1f} s; {len(broken)} broke an invariant")
    if broken:
        first = min(broken)
        print(f"\nTrace of seed {first} ({replay_command(name, first, steps, faults)}):")
        print(replay(scenario, first, steps)[0])
        print(f"\n{len(broken)} of {len(seeds)} seeds broke an invariant:")
    for seed, error in sorted(broken.items())[:20]:
        print(f"  {scenario.name} --seed {seed}: {error}")
    return bool(broken)


def _run_batch(name: str, faults: list[str], seeds: range, steps: int) -> dict[int, str]:
    """Return the failures by seed as text, because an error that holds its world cannot be pickled."""
    broken = run(SCENARIOS[name].focused(*faults), seeds, steps)
    return {seed: f"{type(error).__name__}: {error}" for seed, error in broken.items()}


if __name__ == "__main__":
    sys.exit(main())
