"""Runs the real rules against random faults. `make world` and `make chaos` run many more seeds."""

from __future__ import annotations

from tests.support.simulation.es.scenario import ES
from tests.support.simulation.run import run


def test_no_seed_breaks_an_invariant() -> None:
    broken = run(ES, range(60), steps=100)
    assert not broken, "\n".join(f"python -m tests.world es --seed {seed}: {error}" for seed, error in broken.items())
