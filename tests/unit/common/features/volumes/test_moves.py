"""Which PVCs an edit, a revert or a second edit replaces."""

import pytest
from msgspec.structs import replace

from common.features.volumes.moves import awaits_template, may_replace_pvcs, move_problem, planned_move
from common.features.volumes.observation import StorageClasses
from common.kube.objects import ObjectMeta
from common.workload.group import Group, GroupMember
from common.workload.move_record import ANNOTATION, moves_annotation, pending_move_record, recorded_moves
from common.workload.pvc import ObservedPVC
from common.workload.volume_spec import VolumeSpec
from tests.support.volumes import GI, moving

DEFAULT = VolumeSpec("", 8)
FAST = VolumeSpec("fast", 8)
SMALL = VolumeSpec("", 4)


def pvc(uid, storage_class="standard", size=8, requested=None):
    return ObservedPVC(name=uid, uid=uid, storage_class=storage_class, capacity=size, requested=requested or size)


def next_move(recorded, template, desired, pvcs):
    members = tuple(GroupMember(ordinal=n, name=f"db-{n}", pvc=one) for n, one in enumerate(pvcs))
    group = Group(name="db", count=len(members), members=members, volume=desired, movable=True)
    return planned_move(replace(group, template=template, previous=template, recorded_move=recorded))


@pytest.mark.parametrize("desired", [DEFAULT, VolumeSpec("", 16)])
def test_pvcs_that_differ_without_an_edit_stay(desired):
    assert next_move(None, DEFAULT, desired, [pvc("a", "other"), pvc("b", size=100)]) is None


def test_naming_the_default_class_replaces_nothing():
    assert next_move(None, DEFAULT, VolumeSpec("standard", 8), [pvc("a")]).pvcs == ()


def test_correcting_a_size_that_was_never_reached_replaces_nothing():
    assert next_move(None, VolumeSpec("", 800), DEFAULT, [pvc("a", requested=800)]).pvcs == ()


def test_move_ends_even_if_a_webhook_gives_the_replacements_another_class():
    move = next_move(None, DEFAULT, FAST, [pvc("a"), pvc("b")])
    assert move.pvcs == ("a", "b")
    move = next_move(move, FAST, FAST, [pvc("a2", "forced"), pvc("b")])
    assert move.pvcs == ("b",)
    assert next_move(move, FAST, FAST, [pvc("a2", "forced"), pvc("b2", "forced")]) is None


@pytest.mark.parametrize("template", [DEFAULT, None])
def test_pvc_from_the_old_template_joins_the_move(template):
    move = next_move(None, DEFAULT, FAST, [pvc("a")])
    assert next_move(move, template, FAST, [pvc("a"), pvc("b")]).pvcs == ("a", "b")


@pytest.mark.parametrize(("target", "moved"), [(FAST, pvc("a2", "fast")), (SMALL, pvc("a2", size=4))])
def test_revert_moves_back_only_what_has_moved(target, moved):
    grown = pvc("b", size=12)
    move = next_move(None, DEFAULT, target, [pvc("a"), grown])
    assert next_move(move, target, DEFAULT, [moved, grown]).pvcs == ("a2",)


def test_size_that_is_raised_and_lowered_during_a_move_replaces_the_larger_pvcs():
    larger = VolumeSpec("fast", 16)
    pvcs = [pvc("a2", "fast", size=16), pvc("b2", "fast"), pvc("c")]
    move = next_move(None, DEFAULT, FAST, [pvc("a"), pvc("b"), pvc("c")])
    move = next_move(move, FAST, larger, pvcs)
    assert move.pvcs == ("c",)
    move = next_move(move, larger, FAST, pvcs)
    assert move.pvcs == next_move(move, FAST, FAST, pvcs).pvcs == ("a2", "c")


def test_record_survives_the_recreation_of_the_stateful_set():
    move = next_move(None, DEFAULT, SMALL, [pvc("a")])
    stored = recorded_moves(moves_annotation({"db": move}))["db"]
    assert next_move(stored, None, SMALL, [pvc("a")]) == move
    assert recorded_moves({ANNOTATION: "{"}) == {}


FIRST = ObjectMeta(name="db", uid="first")


def marked(one):
    move = next_move(None, DEFAULT, SMALL, [one])
    return replace(one, pending_move=pending_move_record(FIRST, [move], one))


def test_lost_move_continues_only_with_the_pvcs_that_record_it():
    pvcs = [marked(pvc("a")), pvc("moved-and-grown", size=6), pvc("moved", size=4)]
    move = next_move(None, SMALL, SMALL, pvcs)
    assert move.pvcs == next_move(move, SMALL, SMALL, pvcs).pvcs == ("a",)
    assert next_move(replace(move, pvcs=("exported",)), SMALL, SMALL, pvcs).pvcs == ("a",)
    assert next_move(None, None, SMALL, pvcs) is None


@pytest.mark.parametrize("desired", [DEFAULT, VolumeSpec("", 2), VolumeSpec("", 6), VolumeSpec("fast", 4)])
def test_lost_move_does_not_continue_with_another_spec(desired):
    assert next_move(None, desired, desired, [marked(pvc("a"))]) is None


def test_only_the_resource_that_recorded_a_move_withdraws_it():
    one = marked(pvc("a"))
    assert pending_move_record(FIRST, [], one) == ""
    assert pending_move_record(ObjectMeta(name="db", uid="second"), [], one) == one.pending_move != ""


def test_a_move_to_another_class_marks_no_grown_pvc():
    grown = pvc("a", size=12)
    assert pending_move_record(FIRST, [next_move(None, DEFAULT, FAST, [grown])], grown) == ""


def test_data_must_fit_the_new_size():
    assert move_problem(moving(8, size=4), StorageClasses(), needed=4 * GI) is None
    assert "needs 4097Mi" in move_problem(moving(8, size=4), StorageClasses(), needed=4 * GI + 1).message


def test_move_is_recorded_before_the_template_changes_and_that_before_any_pvc():
    def phase(group):
        return awaits_template(group), may_replace_pvcs(group)

    edited = moving(8, 8, template=VolumeSpec("slow", 8 * GI))
    recorded = replace(edited, recorded_move=planned_move(edited))
    assert phase(edited) == (False, False)
    assert phase(recorded) == (True, False)
    assert phase(replace(recorded, volume=VolumeSpec("faster", 8 * GI))) == (False, False)
    assert phase(replace(recorded, template=None)) == (False, False)
    assert phase(replace(recorded, template=recorded.volume)) == (False, True)
