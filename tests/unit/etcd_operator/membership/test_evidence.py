"""Recreated and terminating PVCs: nothing is destroyed without proof that the data is gone or safe elsewhere."""

import pytest
from msgspec.structs import replace

from common.kube.objects import ContainerState, ContainerStates, ContainerStatus, ObjectMeta, Pod, PodStatus
from etcd_operator.analyze import analyze
from etcd_operator.client.members import ClusterReport
from etcd_operator.client.responses import MemberListEntry
from etcd_operator.cluster.calls import (
    ConfirmClaimsNotDeleted,
    ConfirmLoss,
    ConfirmRestore,
    RemoveMember,
    RestartMember,
)
from etcd_operator.cluster.observe import _observe_members
from etcd_operator.cluster.preconditions import unmet_precondition, unmet_restore_precondition
from etcd_operator.cluster.record import holds_removed_member_data, next_record
from etcd_operator.cluster.state import decode_record
from etcd_operator.membership.observation import DataFault, VolumeState
from etcd_operator.workload.observe_pods import last_start_found_no_data
from tests.support.etcd.observations import applied, cluster, next_actions, reasons, spec, terminating
from tests.unit.etcd_operator.quorum_loss.test_rules import ALLOWED, SCHEDULE, A, lost
from tests.unit.etcd_operator.restore.test_stages import asked, chosen, confirmations


def not_started(observed):
    """No pod has run etcd on its new PVC yet."""
    return replace(observed, pods=tuple(replace(pod, found_no_data=False) for pod in observed.pods))


def observed_volume(observed, stranded=()):
    listed = MemberListEntry(0x101, ("http://db-1.db.default.svc:2380",), False, True)
    (member,) = _observe_members(observed, ClusterReport(listed=(listed,)), {}, stranded)
    return member.volume


@pytest.mark.parametrize("fields", [{}, {**ALLOWED, **SCHEDULE}])
@pytest.mark.parametrize("recreated", ["bc", "abc"])
def test_new_pvc_uids_do_not_prove_quorum_loss(recreated, fields):
    observed = not_started(lost(recreated, A, since=1.0, **fields))
    plan = analyze(observed)
    assert (reasons(observed), confirmations(plan)) == (["WaitingForMembers"], [])
    assert "db-1, db-2 was deleted or recreated" in plan.reasons[0].message
    assert unmet_restore_precondition(ConfirmLoss(("db-1", "db-2")), observed)


def test_missing_pvcs_do_not_prove_quorum_loss():
    observed = replace(lost("abc", since=1.0, **ALLOWED, **SCHEDULE), claims=())
    assert reasons(observed) == ["WaitingForMembers"]


def test_member_on_a_new_pvc_is_lost_only_after_it_found_no_data():
    observed = cluster("abc", lost="b")
    assert observed_volume(observed) is VolumeState.GONE
    assert observed_volume(not_started(observed)) is VolumeState.REPLACED
    assert observed_volume(not_started(observed), stranded=["db-1"]) is VolumeState.STRANDED
    assert observed_volume(not_started(cluster("abc", lost="b", ephemeral=True))) is VolumeState.GONE


def test_exit_from_before_a_member_joined_is_no_evidence():
    observed = cluster("abc", down="b")
    observed = replace(observed, pods=tuple(replace(pod, found_no_data=True) for pod in observed.pods))
    assert observed_volume(observed) is VolumeState.THERE


def test_evidence_lasts_while_the_kubelet_starts_the_container_again():
    def pod(message):
        ended = ContainerStates(terminated=ContainerState("Error", message, 1))
        status = ContainerStatus("etcd", state=ContainerStates(running=ContainerState()), last_state=ended)
        return Pod(metadata=ObjectMeta(name="db-1"), status=PodStatus(container_statuses=(status,)))

    assert last_start_found_no_data(pod('couldn\'t find local name "db-1" in the initial cluster configuration'))
    assert not last_start_found_no_data(pod("signal: killed"))


def test_corrupt_data_on_a_recreated_pvc_is_cleared_with_its_member():
    observed = not_started(cluster("abc", lost="b"))
    members = tuple(replace(m, volume=VolumeState.REPLACED) if m.pod == "db-1" else m for m in observed.members)
    pods = tuple(replace(p, sign=DataFault.BROKEN) if p.name == "db-1" else p for p in observed.pods)
    record = next_record(replace(observed, members=members, pods=pods))
    assert holds_removed_member_data(replace(cluster("ac", size=3), record=record), "db-1")


def test_recreated_pvcs_stay_in_use_when_the_spec_asks_for_empty_dirs():
    observed = replace(cluster("abc", lost="abc"), stateful_set=None, spec=spec(size=3, storage={"ephemeral": True}))
    assert not observed.ephemeral


@pytest.mark.parametrize(("members", "deleted"), [("a", "a"), ("abc", "abc"), ("abc", "bc")])
def test_last_copies_are_not_restarted(members, deleted):
    observed = terminating(cluster(members, outdated=deleted), deleted)
    assert (next_actions(observed), reasons(observed)) == ([], ["RestartWouldLoseData"])
    last = observed.members[-1]
    assert "is being deleted" in unmet_precondition(RestartMember(last.pod, "uid", last.id), observed)


def test_terminating_pvc_does_not_block_a_restart_while_a_majority_keeps_its_pvcs():
    assert next_actions(terminating(cluster("abc", outdated="c"), "c")) == ["RestartMember db-2"]


def test_rollout_that_cannot_finish_restarts_no_healthy_member():
    assert next_actions(terminating(cluster("abc", outdated="abc"), "ac")) == []


@pytest.mark.parametrize("known", [True, False])
def test_stuck_pod_keeps_its_terminating_pvc(known):
    observed = cluster("abc", down="c", outdated="c", complaints={"c": "ImagePullBackOff"}, known=known)
    assert next_actions(observed)
    assert next_actions(terminating(observed, "abc")) == []


def test_stuck_pods_are_deleted_only_after_a_live_read_of_their_pvcs():
    observed = cluster("a", down="a", known=False)
    assert not unmet_precondition(ConfirmClaimsNotDeleted(("db-0",)), observed)
    assert unmet_precondition(ConfirmClaimsNotDeleted(("db-0",)), terminating(observed, "a"))


def test_cluster_does_not_shrink_onto_terminating_pvcs():
    observed = terminating(cluster("abc", size=1), "a")
    assert (next_actions(observed), reasons(observed)) == ([], ["QuorumAtRisk"])
    assert unmet_precondition(RemoveMember("db-2", 0x102), observed)
    assert next_actions(terminating(cluster("abc", size=1), "c")) == ["RemoveMember db-2"]


def test_pvc_of_a_removed_member_stays_while_the_remaining_pvcs_are_terminating():
    observed = replace(cluster("a"), claims=cluster("ab").claims)
    assert next_actions(observed) == ["Delete PersistentVolumeClaim data-db-1"]
    assert next_actions(terminating(observed, "a")) == []


def test_last_copy_cannot_be_evicted():
    budget = applied(terminating(cluster("a"), "a"), "PodDisruptionBudget")["spec"]
    assert (budget["maxUnavailable"], budget.get("unhealthyPodEvictionPolicy")) == (0, None)


def test_survivor_on_a_terminating_pvc_is_not_stopped_for_a_rebuild():
    observed = terminating(lost("bc", A, since=900.0, **ALLOWED), "a")
    assert (confirmations(analyze(observed)), reasons(observed)) == ([], ["QuorumLost"])
    assert unmet_restore_precondition(ConfirmLoss(("db-1", "db-2")), observed) == "the PVC of db-0 is being deleted"


def test_restore_does_not_stop_members_on_terminating_pvcs():
    observed = terminating(asked(cluster("abc"), chosen()), "b")
    assert confirmations(analyze(observed)) == []
    assert unmet_restore_precondition(ConfirmRestore("r1"), observed) == "the PVC of db-1 is being deleted"


def test_member_that_may_have_been_removed_proves_no_lost_quorum():
    removing = cluster("abcd", lost="d", **ALLOWED)
    record = decode_record(applied(removing, "ConfigMap")["data"])
    volumes = {**record.volumes, "db-2": replace(record.volumes["db-2"], volume="old")}
    observed = replace(lost("cd", members="abcd", since=1.0, **ALLOWED), record=replace(record, volumes=volumes))
    assert reasons(observed) == ["WaitingForMembers"]


def test_snapshot_does_not_overwrite_pvcs_that_an_outdated_record_lacks():
    observed = replace(lost("a", members="a", size=3, since=1.0, **ALLOWED, **SCHEDULE), claims=cluster("abc").claims)
    assert reasons(observed) == ["QuorumLost"]
    assert "data-db-1, data-db-2 may hold newer data" in analyze(observed).reasons[0].message
