"""Runs the real rules against random faults. `make world` and `make chaos` run many more seeds."""

from __future__ import annotations

import pytest

from tests.support.simulation.etcd.scenario import ETCD
from tests.support.simulation.run import run


@pytest.mark.timeout(600)
def test_no_seed_breaks_an_invariant() -> None:
    broken = run(ETCD, range(60), steps=100)
    assert not broken, "\n".join(f"python -m tests.world etcd --seed {seed}: {error}" for seed, error in broken.items())
