"""The size that a nearly full volume grows to, and the metric behind the alert."""

import pytest

from common.operations.growth import VolumeUsage, grow_volumes, growth_condition, usage_metrics
from common.workload.pvc import ObservedPVC

GIB = 1 << 30


def usage(used=7, requested=8, max_size=100, **fields):
    pvc = ObservedPVC(name="data", uid="1", requested=requested * GIB, capacity=8 * GIB, storage_class="slow")
    return VolumeUsage(pvc=pvc, used=used * GIB, max_size=max_size * GIB, **{"nearly_full": True, **fields})


@pytest.mark.parametrize(
    ("found", "size"), [(usage(), "12288Mi"), (usage(max_size=10), "10240Mi"), (usage(used=20), "30720Mi")]
)
def test_volume_grows_by_half_up_to_the_limit(found, size):
    assert [step.action.size for step in grow_volumes([found]).steps] == [size]


@pytest.mark.parametrize("found", [usage(nearly_full=False), usage(max_size=0), usage(requested=9)])
def test_other_volumes_are_neither_expanded_nor_reported(found):
    assert (grow_volumes([found]), growth_condition([found], "maxSize")) == (None, None)


@pytest.mark.parametrize(("found", "remedy"), [(usage(max_size=8), "Raise maxSize"), (usage(expandable=False), "slow")])
def test_volume_that_cannot_grow_is_reported(found, remedy):
    assert grow_volumes([found]) is None
    assert remedy in growth_condition([found], "maxSize").message


def test_usage_is_relative_to_the_size_that_a_volume_can_reach():
    found = (usage(used=4, max_size=0), usage(used=4, max_size=16), usage(used=4, expandable=False))
    assert [usage_metrics([one])["volume_usage_ratio"] for one in found] == [0.5, 0.25, 0.5]
    assert usage_metrics([]) == {}
