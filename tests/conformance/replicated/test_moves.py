import pytest
from msgspec.structs import replace

from common.kube.resource import PVC, STATEFUL_SET
from common.replicated import moves
from common.replicated.objects import STORAGE_SIZE
from common.testing.conformance.suite import check_pair
from common.testing.kubernetes.documents import is_terminating, merged
from tests.conformance.replicated.adapter import Cache, empty_namespace, running_cluster


def with_another_class(manifest):
    return merged(manifest, {"spec": {"storageClassName": "faster"}}) if manifest["kind"] == PVC.kind else manifest


def deleted_pvcs(scenario):
    """Collect each deleted PVC, with the number of copies that remain."""
    adapter = scenario.adapter
    deleted = []

    def note(change):
        if change.resource == PVC and change.begins_deletion:
            copies = sum(pod.ready and not is_terminating(adapter.pvcs_of(pod)[0]) for pod in adapter.members())
            deleted.append((change.object["metadata"]["name"], copies))

    adapter.api.listeners.append(note)
    return deleted


@pytest.mark.parametrize("size", [1, 2, 9])
def test_a_move_never_has_fewer_copies_than_the_size(size):
    with running_cluster({"size": size}, leader=None) as scenario:
        deleted = deleted_pvcs(scenario)
        scenario.request("move")
        scenario.finish()
        assert deleted == [(f"data-db-{ordinal}", size) for ordinal in (*reversed(range(size)), size)]


def test_a_smaller_size_moves_the_volumes():
    with running_cluster() as scenario:
        scenario.adapter.retains = lambda pvc: False
        scenario.user.set("storage-size", "512Mi")
        scenario.finish()
        assert [pvc["status"]["capacity"]["storage"] for pvc in scenario.adapter.api.all(PVC)] == ["512Mi"] * 3


def test_an_impossible_move_changes_nothing_and_delays_no_rollout():
    with running_cluster() as scenario:
        adapter = scenario.adapter
        adapter.used_bytes = 100 << 20
        before = adapter.uids()
        previous = scenario.user.get("storage-size")
        scenario.user.set("storage-size", "10Mi")
        scenario.hold()
        assert adapter.condition("Stalled")["reason"] == "DataDoesNotFit"
        assert adapter.uids() == before
        scenario.request("upgrade")
        scenario.hold()
        assert set(map(adapter.version_of, adapter.members())) == {"1.1"}
        scenario.user.set("storage-size", previous)
        scenario.finish()


def test_a_class_from_a_policy_moves_nothing_and_its_remedy_works():
    with empty_namespace(leader=None) as scenario:
        adapter = scenario.adapter
        adapter.mismatches = lambda: iter(())
        adapter.api.policies.append(with_another_class)
        deleted = deleted_pvcs(scenario)
        scenario.request("move")
        scenario.user.submit()
        scenario.settle()
        assert "remove the field" in adapter.condition("FieldsNotActedOn")["message"]
        scenario.user.set("storage-class", None)
        scenario.settle()
        assert deleted == []
        scenario.request("move")
        scenario.finish()
        assert len(deleted) == 4  # once, although the policy changes the new PVCs too


@pytest.mark.parametrize("size", ["512Mi", "2Gi"])
def test_a_size_that_was_edited_under_an_earlier_release_replaces_nothing(size):
    with running_cluster() as scenario:
        before = scenario.adapter.uids()
        scenario.request("pause")
        scenario.user.set("storage-size", size)
        scenario.hold()
        scenario.adapter.api.patch(STATEFUL_SET, "db", {"metadata": {"annotations": {STORAGE_SIZE: None}}})
        scenario.finish()
        assert scenario.adapter.uids() == before


def test_a_move_whose_extra_member_does_not_start_can_be_reverted():
    with running_cluster() as scenario:
        before = scenario.adapter.uids()
        scenario.adapter.is_ready = lambda pod: pod.name != "db-3"
        scenario.request("move")
        scenario.hold()
        assert "db-3 is not ready" in scenario.adapter.condition("Progressing")["message"]
        scenario.user.set("storage-class", None)
        scenario.finish()
        assert {name for name, _ in scenario.adapter.uids().items() ^ before.items()} == {"db"}  # the StatefulSet


def test_a_move_can_be_reverted_right_after_it_has_deleted_a_pvc():
    with running_cluster() as scenario:
        deleted = deleted_pvcs(scenario)
        scenario.request("move")
        assert scenario.wait(600, lambda: deleted)
        scenario.user.set("storage-class", "standard")
        scenario.finish()
        assert {name for name, _ in deleted} == {"data-db-2", "data-db-3"}


@pytest.mark.parametrize("pair", ["recreate.with.move", "move.with.recreate"])
def test_a_resource_that_is_recreated_with_another_class_moves(pair):
    check_pair(Cache, pair)


def test_a_move_finishes_although_each_plan_is_interrupted_after_its_first_step(monkeypatch):
    next_step = moves._next_step

    def interrupted(app, observed):
        plan = next_step(app, observed)
        return replace(plan, steps=plan.steps[:1])

    monkeypatch.setattr(moves, "_next_step", interrupted)
    with running_cluster(leader=None) as scenario:
        scenario.request("move")
        scenario.finish()
