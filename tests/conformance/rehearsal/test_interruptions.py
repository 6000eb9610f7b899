"""A rehearsal ends with a true result and without its copy, whatever happens meanwhile."""

import pytest

from common.kube.errors import Forbidden
from common.kube.resource import JOB, NODE, POD, PVC, SERVICE, STATEFUL_SET, STORAGE_CLASS
from common.testing.kubernetes.documents import merged, name_of
from tests.conformance.etcd.members import NAME
from tests.conformance.rehearsal.stage import CHECK, CLUSTER, NEW, OLD, PHASES, REHEARSAL


@pytest.mark.parametrize(("crashes", "reason"), [({}, "Rehearsed"), ({NEW: "unknown flag"}, "EditFailed")])
def test_the_operator_is_killed_after_each_write(stage, crashes, reason):
    original = stage.api.get(POD, f"{NAME}-0")
    stage.crashes = crashes
    stage.kills_operator = lambda change: change.resource in (REHEARSAL, CLUSTER, JOB)
    stage.rehearse(check=CHECK)
    assert stage.result() == reason
    assert stage.kills > 12
    assert len(stage.checks) == (0 if crashes else 1)
    assert stage.api.get(POD, f"{NAME}-0") == original


@pytest.mark.parametrize("kind", [CLUSTER, REHEARSAL, POD, STATEFUL_SET], ids=lambda kind: kind.kind)
def test_a_stale_cache_lets_no_bad_edit_pass(stage, kind):
    stage.crashes = {NEW: "unknown flag"}
    stage.rehearse()
    stage.reach("Applying")
    stage.manager.stall_watch(kind, 200)
    assert stage.result() == "EditFailed"


def test_a_stale_status_does_not_recreate_the_copy(stage):
    stage.rehearse()
    assert stage.result() == "Rehearsed"
    final = stage.status
    early = next(c.new for c in stage.changes if c.resource == REHEARSAL and "steps" in c.new.get("status", {}))
    stage.stop_operator()
    with pytest.MonkeyPatch.context() as patch:
        patch.setitem(stage.api._of(REHEARSAL), "try", early)
        stage.start_operator()
    later = stage.kubernetes.now + 60
    stage.wait(lambda: stage.kubernetes.now > later)
    assert stage.result() == "Rehearsed"
    assert stage.status == final


@pytest.mark.parametrize("phase", PHASES)
def test_the_deadline_applies_in_each_phase(stage, phase):
    stage.rehearse(check=CHECK, deadlineSeconds=600)
    stage.reach(phase)
    stage.stop_operator()
    stage.kubernetes.loop.advance(600)
    stage.start_operator()
    assert stage.result() == "DeadlineExceeded"
    assert stage.steps.split().index("Failed") == PHASES.index(phase)


@pytest.mark.parametrize("phase", PHASES)
def test_deleting_the_rehearsal_removes_the_copy_without_the_operator(stage, phase):
    stage.rehearse(check=CHECK)
    stage.reach(phase)
    stage.stop_operator()
    stage.api.delete(REHEARSAL, "try")
    stage.wait(lambda: not stage.leftovers())


@pytest.mark.parametrize("phase", ["Restoring", "Verifying"])
def test_a_deleted_copy_is_not_recreated(stage, phase):
    stage.rehearse()
    stage.reach(phase)
    stage.api.delete(CLUSTER, stage.copy)
    assert stage.result() == "RehearsalInterrupted"


def test_a_copy_that_someone_else_edits_proves_nothing(stage):
    stage.rehearse()
    stage.reach("Verifying")
    stage.api.patch(CLUSTER, stage.copy, {"spec": {"version": OLD}})
    assert stage.result() == "RehearsalInterrupted"


@pytest.mark.parametrize("edit", [{"paused": True}, {"hibernated": True}, {"version": NEW}, None], ids=str)
def test_the_copy_does_not_follow_the_original(stage, edit):
    stage.rehearse()
    stage.wait(lambda: stage.status.get("phase") == "Restoring")
    if edit is None:
        stage.api.delete(CLUSTER, NAME)
    else:
        stage.edit_original(edit)
    assert stage.result() == "Rehearsed"
    assert stage.status["fromVersion"] == OLD
    assert "The original was edited or deleted after the rehearsal had started" in stage.status["unchecked"]


def test_it_does_not_start_under_a_pause(stage):
    stage.edit_original({"paused": True})
    stage.rehearse(deadlineSeconds=60)
    assert stage.result() == "DeadlineExceeded"
    assert "pause" in stage.status["message"]
    assert "steps" not in stage.status


def test_an_imported_rehearsal_keeps_its_result(stage):
    stage.rehearse()
    assert stage.result() == "Rehearsed"
    exported = stage.api.get(REHEARSAL, "try")
    stage.api.delete(REHEARSAL, "try")
    stage.create(REHEARSAL, "try", exported["spec"], annotations=exported["metadata"]["annotations"])
    assert stage.result() == "Rehearsed"
    assert stage.status["steps"] == exported["status"]["steps"]


def test_cleanup_deletes_an_ownerless_pvc_but_not_the_users_clone(stage):
    stage.rehearse()
    stage.reach("Verifying")
    pvc = stage.api.get(PVC, f"data-{stage.copy}-0")
    spec = merged(pvc["spec"], {"volumeName": None})
    stage.create(PVC, f"{name_of(pvc)}-clone-1", spec, labels=pvc["metadata"]["labels"])
    stage.wait(lambda: stage.status["phase"] == "CleaningUp")
    stage.create(PVC, f"data-{stage.copy}-1", spec, labels=pvc["metadata"]["labels"])
    assert stage.result(kept=[f"{name_of(pvc)}-clone-1"]) == "Rehearsed"


def test_a_retained_volume_is_reported(stage):
    stage.api.patch(STORAGE_CLASS, "standard", {"reclaimPolicy": "Retain"})
    stage.rehearse()
    assert stage.result() == "Rehearsed"
    (volume,) = stage.status["retainedVolumes"]
    assert volume in stage.status["steps"][-1]["message"]


def test_an_orphaned_copy_is_removed_at_the_deadline(stage):
    deadline = stage.kubernetes.now + 300
    stage.rehearse(deadlineSeconds=300)
    stage.reach("Applying")
    stage.api.delete(REHEARSAL, "try", "Orphan")
    stage.wait(lambda: not stage.leftovers())
    assert stage.kubernetes.now >= deadline


def test_the_copy_gives_up_its_node_for_the_original(stage):
    stage.rehearse(check=CHECK)
    stage.reach("Verifying")
    for node in stage.api.all(NODE):
        stage.api.patch(NODE, name_of(node), {"spec": {"unschedulable": True}})
    stage.api.delete(POD, f"{NAME}-0")
    assert stage.result() == "OriginalNeedsCapacity"


def test_the_copy_gives_up_its_quota_for_the_original(stage):
    def quota(manifest):
        if manifest["kind"] == "Service":
            raise Forbidden(403, "Forbidden", "it is forbidden: exceeded quota: team")
        return manifest

    stage.rehearse()
    stage.reach("Applying")
    stage.api.policies.append(quota)
    stage.api.delete(SERVICE, f"{NAME}-client")
    assert stage.result() == "OriginalNeedsCapacity"
