"""Which PVCs are expanded, in which order and to which size."""

import pytest
from msgspec.structs import replace

from common.features.volumes.expansion import expand, expansion_operation
from common.features.volumes.observation import Usage, Volumes
from tests.support.volumes import FIXED, GI, group, moving, nearly_full


def expansions(volumes):
    plan = expand(volumes)
    return {step.action.claim: step.action.size for step in plan.steps} if plan else {}


@pytest.mark.parametrize(("finished", "batch"), [(0, 1), (1, 1), (2, 2), (4, 4), (5, 4), (8, 2), (10, 0)])
def test_as_many_pvcs_are_expanded_at_once_as_have_the_size_already(finished, batch):
    sizes = [16] * finished + [8] * (10 - finished)
    expected = {f"db-{ordinal}": "16Gi" for ordinal in range(finished, finished + batch)}
    assert expansions(Volumes(groups=[group(*sizes, size=16)])) == expected


def test_each_group_starts_with_one_pvc():
    groups = [group(16, 16, size=16), group(8, 8, size=16, name="warm"), group(8, size=16, name="cold")]
    assert expansions(Volumes(groups=groups)) == {"warm-0": "16Gi"}


@pytest.mark.parametrize(("type_", "code"), [("Resizing", "GrowingVolumes"), ("NodeResizeError", "VolumesDoNotGrow")])
def test_pending_expansion_is_awaited_and_reported(type_, code):
    pvc = {"conditions": frozenset({type_}), "complaint": type_}
    plan = expand(Volumes(groups=[group((16, 8), 8, size=16, pvc=pvc)]))
    assert plan.steps == ()
    assert [(r.code, r.message) for r in plan.reasons] == [(code, f"Waiting for PVC db-0 to expand; db-0: {type_}")]


def test_request_that_the_spec_has_withdrawn_delays_nothing():
    assert expansions(Volumes(groups=[group((800, 8), 8, size=16)])) == {"db-1": "16Gi"}
    assert expansion_operation(Volumes(groups=[group((800, 8), 8)]), stopped=False) is None


@pytest.mark.parametrize("first", [8, (16, 8)])
@pytest.mark.parametrize(("usage", "max_size"), [(Usage(full=True), 0), (Usage(nearly_full=True), 100)])
def test_full_volume_waits_for_no_other(first, usage, max_size):
    volumes = Volumes(groups=[group(first, 8, 8, size=16, max_size=max_size)], usage={"db-2": usage})
    assert expansions(volumes) == {"db-2": "16Gi"}


def test_pvc_that_a_move_replaces_is_expanded_only_if_it_is_full():
    groups = [moving(8, 8, size=16)]
    assert expand(Volumes(groups=groups)) is None
    assert expansions(Volumes(groups=groups, usage={"db-1": Usage(full=True)})) == {"db-1": "16Gi"}
    assert expand(Volumes(groups=groups, usage={"db-1": Usage(full=True)}, classes=FIXED)) is None


def test_pvc_of_a_removed_member_is_not_expanded():
    assert expand(Volumes(groups=[group(16, 8, size=16, count=1)])) is None


def test_class_without_expansion_is_reported_and_not_tried():
    plan = expand(Volumes(groups=[group(8, size=16)], classes=FIXED))
    assert plan.steps == ()
    assert [(reason.code, reason.field) for reason in plan.reasons] == [("VolumesCannotGrow", "spec.storage.size")]


@pytest.mark.parametrize(("max_size", "used", "size"), [(100, 7, "12Gi"), (10, 7, "10Gi"), (100, 20, "30Gi")])
def test_nearly_full_volume_grows_by_half_up_to_the_limit(max_size, used, size):
    assert expansions(nearly_full(group(8, 8, max_size=max_size), used)) == {"db-0": size}


@pytest.mark.parametrize(("limit", "expected"), [(9, {"db-0": "9Gi"}), (4, {}), (200, {"db-0": "12Gi"})])
def test_growth_stops_at_the_limit_of_the_class(limit, expected):
    assert expansions(replace(nearly_full(group(8, 8, max_size=100), 7), size_limit=limit * GI)) == expected


def all_nearly_full(one, used=6):
    return Volumes(groups=[one], usage={pvc.name: Usage(used=used * GI, nearly_full=True) for pvc in one.pvcs})


def test_nearly_full_volumes_grow_together_without_a_quorum_to_keep():
    assert list(expansions(all_nearly_full(group(8, (12, 8), 8, max_size=100)))) == ["db-0", "db-2"]


@pytest.mark.parametrize(
    ("sizes", "size", "expected"),
    [
        ((8,), 8, ["db-0"]),
        ((9, 8, 9), 8, ["db-1"]),
        ((8, (12, 8), 8), 8, []),
        ((8, (800, 8), 8), 8, ["db-0"]),
        ((8, 8, 8, 8, 8), 8, ["db-0", "db-1"]),
        ((8, 8, 8, 8, (12, 8)), 8, ["db-0"]),
        ((8, 8, 8), 9, ["db-0"]),
        ((9, 8, 8), 9, ["db-1"]),
    ],
)
def test_a_minority_grows_at_a_time_if_writes_need_a_majority(sizes, size, expected):
    assert list(expansions(all_nearly_full(group(*sizes, size=size, max_size=100, needs_majority=True)))) == expected


@pytest.mark.parametrize("usage", [Usage(used=8 * GI, nearly_full=True), Usage(nearly_full=True, full=True)])
def test_volume_without_room_does_not_wait_for_a_stuck_expansion(usage):
    stuck = group((12, 8), 8, 8, max_size=100, needs_majority=True)
    assert list(expansions(Volumes(groups=[stuck], usage={"db-2": usage}))) == ["db-2"]


@pytest.mark.parametrize(
    "volumes",
    [
        nearly_full(group(8)),
        nearly_full(group(8, max_size=8)),
        nearly_full(group((9, 8), max_size=100)),
        nearly_full(group(8, max_size=100), classes=FIXED),
    ],
)
def test_other_volumes_do_not_grow(volumes):
    assert expand(volumes) is None


@pytest.mark.parametrize(("max_size", "expected"), [(100, {"db-0": "20Gi"}), (12, {"db-0": "12Gi"}), (0, {})])
def test_new_volume_gets_the_size_of_its_predecessor(max_size, expected):
    volumes = Volumes(groups=[group(8, max_size=max_size)], usage={"db-0": Usage(required=20 * GI)})
    assert expansions(volumes) == expected


@pytest.mark.parametrize(
    ("volumes", "stopped", "obstacle"),
    [
        (Volumes(groups=[group(8, size=16)]), False, ""),
        (nearly_full(group(8, max_size=16)), False, ""),
        (Volumes(groups=[group((12, 8), max_size=16)]), False, ""),
        (Volumes(groups=[group(8, size=16)]), True, "the cluster to resume"),
        (Volumes(groups=[group(8, size=16)], classes=FIXED), False, "StorageClass slow to allow it"),
        (Volumes(groups=[group((8, 0), size=16)]), False, "PVC db-0 to be bound"),
        (Volumes(groups=[group(8, size=16, pvc={"terminating": True})]), False, "PVC db-0, which is being deleted"),
    ],
)
def test_operation_names_its_obstacle(volumes, stopped, obstacle):
    found = expansion_operation(volumes, stopped=stopped)
    assert (found.description, found.obstacle) == ("the expansion of PVC db-0", obstacle)
