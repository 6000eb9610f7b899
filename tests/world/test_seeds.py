"""Seeds of random faults that break no invariant. `python -m tests.world` runs many more."""

import pytest

from tests.support.simulation.scenario import run_seed
from tests.world.__main__ import SCENARIOS, replay_command

FIRST_SEEDS = [(name, seed, 100, "") for name in SCENARIOS for seed in range(2)]


@pytest.mark.parametrize(("name", "seed", "steps", "faults"), FIRST_SEEDS)
async def test_seed_breaks_no_invariant(name, seed, steps, faults):
    print(f"For the trace, run: {replay_command(name, seed, steps, faults.split())}")
    await run_seed(SCENARIOS[name].focused(*faults.split()), seed, steps)
