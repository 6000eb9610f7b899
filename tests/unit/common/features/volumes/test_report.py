"""The conditions of the volumes, and the metric behind the alert."""

import pytest

from common.control.verdict import condition_findings
from common.features.volumes.moves import move_problem
from common.features.volumes.observation import StorageClasses, Volumes
from common.features.volumes.report import report
from tests.support.volumes import FIXED, group, moving, nearly_full

MISSING = StorageClasses(missing=frozenset({"fast"}))


def verdict(volumes):
    return [(finding.reason, finding.error) for finding in condition_findings(report(volumes).conditions)]


@pytest.mark.parametrize(
    "volumes",
    [
        nearly_full(group(8)),
        nearly_full(group(8, max_size=100)),
        nearly_full(group((9, 8), max_size=9)),
        nearly_full(group(8, size=16, max_size=16)),
    ],
)
def test_volume_that_can_grow_or_need_not_is_not_reported(volumes):
    assert verdict(volumes) == []


@pytest.mark.parametrize(
    ("volumes", "remedy"),
    [
        (nearly_full(group(8, max_size=8)), "Raise spec.storage.maxSize"),
        (nearly_full(group(8, max_size=100), classes=FIXED), "StorageClass slow"),
    ],
)
def test_volume_that_cannot_grow_is_reported(volumes, remedy):
    (condition,) = report(volumes).conditions
    assert (condition.type, condition.reason) == ("VolumesHaveRoom", "MaxSizeReached")
    assert remedy in condition.message


def test_size_that_the_class_does_not_allow_is_a_warning():
    assert verdict(Volumes(groups=[group(8, size=16)], classes=FIXED)) == [("VolumesCannotGrow", False)]


def test_max_size_is_reported_only_below_the_size():
    assert verdict(Volumes(groups=[group(8, max_size=7)])) == [("MaxSizeBelowSize", False)]
    assert verdict(Volumes(groups=[group(8, max_size=8)])) == []


def test_missing_class_is_an_error_only_if_it_stops_a_move():
    new = group((8, 0), storage_class="fast")
    assert verdict(Volumes(groups=[new], classes=MISSING)) == [("StorageClassMissing", False)]
    stopped = moving(8, (8, 0))
    volumes = Volumes(groups=[stopped], classes=MISSING, move_problems=[move_problem(stopped, MISSING)])
    assert verdict(volumes) == [("StorageClassMissing", True)]


def test_usage_is_relative_to_the_size_that_a_volume_can_reach():
    growing = group(8, max_size=16)
    found = (nearly_full(group(8), 4), nearly_full(growing, 4), nearly_full(growing, 4, classes=FIXED))
    assert [report(one).metrics["volume_usage_ratio"] for one in found] == [0.5, 0.25, 0.5]
    assert report(Volumes(groups=[growing])).metrics == {}
