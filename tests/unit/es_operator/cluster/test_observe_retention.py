"""The retention policies of a node set that was removed from the spec."""

import pytest

from common.control.operator import World
from common.control.spec.retained import WHEN_DELETED, WHEN_SCALED_DOWN_ANNOTATION
from es_operator.cluster.observe_retention import retained
from es_operator.operator import OPERATOR
from tests.support.es.observations import new, node_set, resource, spec_of

KEEP = {"whenDeleted": "Retain", "whenScaledDown": "Retain"}
DELETE = {"whenDeleted": "Delete", "whenScaledDown": "Delete"}


@pytest.mark.parametrize(
    ("remaining", "when_deleted", "when_scaled_down"),
    [([KEEP, KEEP], True, True), ([KEEP, DELETE], True, False), ([DELETE, DELETE], False, False)],
)
def test_removed_node_set_follows_the_remaining_ones(remaining, when_deleted, when_scaled_down):
    spec = spec_of(*(node_set(f"set-{index}", storage=storage) for index, storage in enumerate(remaining)))
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
    policies = retained(new(spec).key, resource(spec), world).volumes("c-es-removed")
    assert (WHEN_DELETED in policies, WHEN_SCALED_DOWN_ANNOTATION in policies) == (when_deleted, when_scaled_down)
