"""Every mutation of the etcd operator makes some seed violate an invariant."""

from __future__ import annotations

import pytest

from tests.support.simulation.etcd.mutations import MUTATIONS
from tests.support.simulation.etcd.raft import LogDiverged
from tests.support.simulation.etcd.scenario import ETCD
from tests.support.simulation.invariants import InvariantViolation

pytestmark = pytest.mark.timeout(600)
KNOWN_SEEDS = {
    "keep_a_learner_that_never_starts": 255,
    "count_a_member_that_cannot_send": 92,
    "create_objects_in_the_middle_of_an_import": 110,
    "restart_pods_on_terminating_claims": 70,
    "ignore_the_maintenance_window": 76,
}
"""A seed that detects a mutation that few seeds do. It runs first; the others run if it no longer does."""


@pytest.mark.parametrize("name", MUTATIONS)
def test_mutation_is_detected(name: str) -> None:
    error = MUTATIONS.first_failure(name, ETCD, [KNOWN_SEEDS[name]] if name in KNOWN_SEEDS else [])
    assert isinstance(error, InvariantViolation | LogDiverged), (
        f"the mutation caused a crash, not an invariant violation: {error!r}"
    )


def test_there_are_at_least_twelve_mutations() -> None:
    assert len(MUTATIONS) >= 12
