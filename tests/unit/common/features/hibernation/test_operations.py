"""When a cluster may stop, and for how long it resumes."""

from common.features.hibernation.operations import hibernation_blocker, hibernation_operation, resume_operation
from common.operations.gate import Gate
from common.operations.settings import Hibernation
from common.workload.pvc import ObservedPVC


def blocker(pvcs, *, persistent):
    return hibernation_blocker(Gate((hibernation_operation(Hibernation(requested=True), pvcs, persistent=persistent),)))


def test_pods_keep_running_while_their_data_would_go_with_them():
    pvc = ObservedPVC(name="data-db-0", uid="1", terminating=True)
    assert blocker([], persistent=False).code == "HibernationRefused"
    assert "data-db-0" in blocker([pvc], persistent=True).message
    assert blocker([], persistent=True) is None


def test_a_resume_lasts_until_the_cluster_serves_or_is_stopped_again():
    interrupted = Hibernation(requested=True, resuming=True)
    assert resume_operation(interrupted, serving=False)
    assert not resume_operation(interrupted, serving=True)
    assert not resume_operation(Hibernation(requested=True, stopped=True), serving=False)
