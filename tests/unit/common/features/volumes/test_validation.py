"""Which sizes and classes are rejected."""

import pytest

from common.control.plan import Refused
from common.features.volumes.moves import has_outdated_template, move_problem, planned_move
from common.features.volumes.observation import StorageClasses, Volumes
from common.features.volumes.validation import validate_volumes
from common.workload.volume_spec import VolumeSpec
from tests.support.volumes import GI, group, moving

MISSING = StorageClasses(missing=frozenset({"fast"}))


def test_edit_that_moves_data_to_a_missing_class_is_rejected():
    with pytest.raises(Refused, match="StorageClass fast does not exist") as refused:
        validate_volumes(Volumes(groups=[moving(8)], classes=MISSING))
    assert refused.value.requeue_after is not None, "no watch reports that it was created"


@pytest.mark.parametrize("accepted", [moving(8, edited=False), moving(8, recorded_move=planned_move(moving(8)))])
def test_accepted_move_to_a_missing_class_is_stopped_but_not_rejected(accepted):
    validate_volumes(Volumes(groups=[accepted], classes=MISSING))
    assert move_problem(accepted, MISSING).code == "StorageClassMissing"


def test_pvc_without_data_can_be_replaced_by_one_of_any_class():
    validate_volumes(Volumes(groups=[moving((8, 0))], classes=MISSING))
    assert move_problem(moving((8, 0)), MISSING) is None


def lowered(*sizes, template=8, **fields):
    """A group whose spec asks for 4Gi."""
    return group(*sizes, size=4, template=VolumeSpec("slow", template * GI), **{"may_shrink": False} | fields)


@pytest.mark.parametrize(("movable", "remedy"), [(True, "lower it again"), (False, "restore a snapshot")])
@pytest.mark.parametrize("sizes", [(8, 8), ()])
def test_smaller_size_that_starts_no_move_is_rejected(sizes, movable, remedy):
    smaller = lowered(*sizes, movable=movable)
    with pytest.raises(Refused, match=f"have 8Gi, and cannot shrink.*{remedy}") as refused:
        validate_volumes(Volumes(groups=[smaller]))
    assert (refused.value.reason.code, refused.value.reason.field) == ("StorageShrinks", "spec.storage.size")
    assert not has_outdated_template(smaller)


@pytest.mark.parametrize("accepted", [lowered(8, may_shrink=True), lowered(8, 8, template=4)])
def test_larger_pvcs_are_accepted_if_they_can_move_or_were_not_requested(accepted):
    validate_volumes(Volumes(groups=[accepted]))


def test_size_that_the_volumes_never_reached_can_be_withdrawn():
    withdrawn = lowered((8, 4), (8, 4))
    validate_volumes(Volumes(groups=[withdrawn]))
    assert has_outdated_template(withdrawn)
