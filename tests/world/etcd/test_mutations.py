"""The world bites: whichever lesson the operator forgets, some seed turns red."""

from __future__ import annotations

import pytest

from tests.support.simulation.etcd.course import ETCD
from tests.support.simulation.etcd.mutations import MUTATIONS
from tests.support.simulation.etcd.raft import Forked
from tests.support.simulation.invariants import InvariantViolation

pytestmark = pytest.mark.timeout(600)
RARELY_NEEDED = {"keep_a_learner_that_never_starts": 123, "restart_pods_on_terminating_claims": 130}
"""A seed that notices, where few do: it is played first, and the others if the world has changed since."""


@pytest.mark.parametrize("name", MUTATIONS)
def test_a_forgotten_lesson_is_found_out(name: str) -> None:
    harm = MUTATIONS.harm(name, ETCD, [RARELY_NEEDED[name]] if name in RARELY_NEEDED else [])
    assert isinstance(harm, InvariantViolation | Forked), f"it fell over instead of doing harm: {harm!r}"


def test_there_are_enough_of_them() -> None:
    assert len(MUTATIONS) >= 12
