"""Which PVC gets the VolumeAttributesClass next."""

import pytest
from msgspec.structs import replace

from common.features.volumes.attributes import ModifyClaim, modify
from common.features.volumes.observation import Volumes
from common.features.volumes.rules import update_pvcs
from tests.support.volumes import group, moving


def asking_for(name, one, **first):
    """The volumes of a group with this class in its spec, and these fields in its first PVC."""
    members = (replace(one.members[0], pvc=replace(one.members[0].pvc, **first)), *one.members[1:])
    return Volumes(groups=[replace(one, members=members, volume=replace(one.volume, attributes_class=name))])


def calls(plan):
    return [step.action for step in plan.steps]


def test_the_next_pvc_is_changed_once_the_driver_has_changed_the_previous_one():
    assert calls(modify(asking_for("gold", group(8, 8)))) == [ModifyClaim("db-0", "uid-db-0", "gold")]
    waiting = modify(asking_for("gold", group(8, 8), attributes_class="gold"))
    assert (calls(waiting), waiting.reasons[0].code) == ([], "ModifyingVolumes")
    changed = asking_for("gold", group(8, 8), attributes_class="gold", current_attributes_class="gold")
    assert calls(modify(changed)) == [ModifyClaim("db-1", "uid-db-1", "gold")]


@pytest.mark.parametrize("status", ["Pending", "Infeasible"])
def test_a_change_that_fails_is_reported_and_can_be_reverted(status):
    stuck = {"attributes_class": "glod", "current_attributes_class": "gold", "modification_status": status}
    plan = modify(asking_for("glod", group(8, 8), **stuck))
    assert (calls(plan), plan.reasons[0].code) == ([], "VolumesNotModified")
    assert calls(modify(asking_for("gold", group(8), **stuck))) == [ModifyClaim("db-0", "uid-db-0", "gold")]


@pytest.mark.parametrize(
    "volumes",
    [
        asking_for("", group(8), attributes_class="gold"),
        asking_for("gold", group((8, 0))),
        asking_for("gold", group(8), terminating=True),
        asking_for("gold", moving(8)),
    ],
    ids=["unset", "unbound", "terminating", "replaced"],
)
def test_other_pvcs_are_left_alone(volumes):
    assert modify(volumes) is None


def test_an_expansion_comes_first_because_a_rejected_step_skips_the_later_ones():
    plan = update_pvcs(asking_for("gold", group(8, size=16)))
    assert [type(call).__name__ for call in calls(plan)] == ["GrowClaim", "ModifyClaim"]
