"""The plans for expanding PVCs and recreating StatefulSets that all operators share."""

from common.control.objects.storage import (
    GrowClaim,
    await_expansion,
    expansion_unsupported,
    orphan_stateful_set,
    start_expansion,
)
from common.control.plan import Delete, Reason
from common.workload.pvc import ObservedPVC

PVC = ObservedPVC(name="data-0", uid="u0", storage_class="fast")


def test_an_expansion_names_the_pvc_by_its_uid():
    plan = start_expansion(PVC, "2Gi", 15.0)
    assert [step.action for step in plan.steps] == [GrowClaim("data-0", "u0", "2Gi")]
    assert (plan.reasons, plan.requeue_after) == ((Reason("GrowingVolumes", "Expanding PVC data-0 to 2Gi"),), 15.0)


def test_waiting_for_an_expansion_reports_the_pvc_conditions():
    plan = await_expansion([PVC, ObservedPVC(name="data-1", uid="u1", complaint="Resizing")], 5.0)
    assert plan.reasons == (Reason("GrowingVolumes", "Waiting for PVC data-0, data-1 to expand; data-1: Resizing"),)
    assert (plan.steps, plan.requeue_after) == ((), 5.0)


def test_an_unsupported_expansion_names_the_field_and_the_storage_class():
    assert expansion_unsupported("spec.storage", PVC).message.startswith("spec.storage: StorageClass fast does not")


def test_an_orphaned_stateful_set_keeps_its_preconditions_and_its_successor():
    successor = {"kind": "StatefulSet"}
    expected = Delete("apps/v1", "StatefulSet", "ns", "db", "u", "7", "Orphan", successor)
    assert orphan_stateful_set("ns", "db", "u", "7", successor) == expected
