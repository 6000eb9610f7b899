"""Recreated and terminating PVCs: nothing is destroyed without proof that the data is gone or safe elsewhere."""

import pytest
from msgspec.structs import replace

from common.kube.objects import ContainerState, ContainerStates, ContainerStatus, Meta, Pod, PodStatus
from etcd_operator.analyze import analyze
from etcd_operator.calls import RemoveMember, RestartMember
from etcd_operator.care.calls import ConfirmClaimsStay
from etcd_operator.care.signs import Sign, last_start_found_no_data
from etcd_operator.client import Listed
from etcd_operator.consult import Consultation
from etcd_operator.membership import dirty, next_record
from etcd_operator.observation import Volume
from etcd_operator.observe import _members
from etcd_operator.preconditions import unmet
from etcd_operator.record import read
from etcd_operator.restore.calls import ConfirmLoss, ConfirmRestore
from etcd_operator.restore.preconditions import objection
from tests.support.etcd.observations import applied, cluster, next_actions, reasons, spec, terminating
from tests.unit.etcd_operator.test_recovery_rules import ALLOWED, SCHEDULE, A, lost
from tests.unit.etcd_operator.test_restore_rules import asked, chosen, looks


def not_started(seen):
    """No pod has run etcd on its new PVC yet."""
    return replace(seen, pods=tuple(replace(pod, found_no_data=False) for pod in seen.pods))


def observed_volume(seen, stranded=()):
    listed = Listed(0x101, ("http://db-1.db.default.svc:2380",), False, True)
    (member,) = _members(seen, Consultation(listed=(listed,)), {}, stranded)
    return member.volume


@pytest.mark.parametrize("fields", [{}, {**ALLOWED, **SCHEDULE}])
@pytest.mark.parametrize("recreated", ["bc", "abc"])
def test_new_claim_uids_are_no_lost_quorum(recreated, fields):
    seen = not_started(lost(recreated, A, since=1.0, **fields))
    plan = analyze(seen)
    assert (reasons(seen), looks(plan)) == (["WaitingForMembers"], [])
    assert "db-1, db-2 was deleted or recreated" in plan.reasons[0].message
    assert objection(ConfirmLoss(("db-1", "db-2")), seen)


def test_missing_claims_are_no_lost_quorum():
    seen = replace(lost("abc", since=1.0, **ALLOWED, **SCHEDULE), claims=())
    assert reasons(seen) == ["WaitingForMembers"]


def test_member_on_a_new_claim_is_lost_only_after_it_found_no_data():
    seen = cluster("abc", lost="b")
    assert observed_volume(seen) is Volume.GONE
    assert observed_volume(not_started(seen)) is Volume.REPLACED
    assert observed_volume(not_started(seen), stranded=["db-1"]) is Volume.STRANDED
    assert observed_volume(not_started(cluster("abc", lost="b", ephemeral=True))) is Volume.GONE


def test_exit_from_before_a_member_joined_is_no_evidence():
    seen = cluster("abc", down="b")
    seen = replace(seen, pods=tuple(replace(pod, found_no_data=True) for pod in seen.pods))
    assert observed_volume(seen) is Volume.THERE


def test_evidence_lasts_while_the_kubelet_starts_the_container_again():
    def pod(message):
        ended = ContainerStates(terminated=ContainerState("Error", message, 1))
        status = ContainerStatus("etcd", state=ContainerStates(running=ContainerState()), last_state=ended)
        return Pod(metadata=Meta(name="db-1"), status=PodStatus(container_statuses=(status,)))

    assert last_start_found_no_data(pod('couldn\'t find local name "db-1" in the initial cluster configuration'))
    assert not last_start_found_no_data(pod("signal: killed"))


def test_corrupt_data_on_a_recreated_claim_is_cleared_with_its_member():
    seen = not_started(cluster("abc", lost="b"))
    members = tuple(replace(m, volume=Volume.REPLACED) if m.pod == "db-1" else m for m in seen.members)
    pods = tuple(replace(p, sign=Sign.BROKEN) if p.name == "db-1" else p for p in seen.pods)
    record = next_record(replace(seen, members=members, pods=pods))
    assert dirty(replace(cluster("ac", size=3), record=record), "db-1")


def test_recreated_claims_keep_a_cluster_on_volumes_when_the_spec_asks_for_empty_dirs():
    seen = replace(cluster("abc", lost="abc"), stateful_set=None, spec=spec(size=3, storage={"ephemeral": True}))
    assert not seen.ephemeral


@pytest.mark.parametrize(("members", "deleted"), [("a", "a"), ("abc", "abc"), ("abc", "bc")])
def test_last_copies_are_not_restarted(members, deleted):
    seen = terminating(cluster(members, outdated=deleted), deleted)
    assert (next_actions(seen), reasons(seen)) == ([], ["RestartWouldLoseData"])
    last = seen.members[-1]
    assert "is being deleted" in unmet(RestartMember(last.pod, "uid", last.id), seen)


def test_terminating_claim_does_not_block_a_restart_while_a_majority_keeps_its_claims():
    assert next_actions(terminating(cluster("abc", outdated="c"), "c")) == ["RestartMember db-2"]


def test_rollout_that_cannot_finish_restarts_no_healthy_member():
    assert next_actions(terminating(cluster("abc", outdated="abc"), "ac")) == []


@pytest.mark.parametrize("known", [True, False])
def test_stuck_pod_keeps_its_terminating_claim(known):
    seen = cluster("abc", down="c", outdated="c", complaints={"c": "ImagePullBackOff"}, known=known)
    assert next_actions(seen)
    assert next_actions(terminating(seen, "abc")) == []


def test_stuck_pods_are_deleted_only_after_a_live_read_of_their_claims():
    seen = cluster("a", down="a", known=False)
    assert not unmet(ConfirmClaimsStay(("db-0",)), seen)
    assert unmet(ConfirmClaimsStay(("db-0",)), terminating(seen, "a"))


def test_cluster_does_not_shrink_onto_terminating_claims():
    seen = terminating(cluster("abc", size=1), "a")
    assert (next_actions(seen), reasons(seen)) == ([], ["QuorumAtRisk"])
    assert unmet(RemoveMember("db-2", 0x102), seen)
    assert next_actions(terminating(cluster("abc", size=1), "c")) == ["RemoveMember db-2"]


def test_claim_of_a_removed_member_stays_while_the_remaining_claims_are_terminating():
    seen = replace(cluster("a"), claims=cluster("ab").claims)
    assert next_actions(seen) == ["Delete PersistentVolumeClaim data-db-1"]
    assert next_actions(terminating(seen, "a")) == []


def test_last_copy_cannot_be_evicted():
    budget = applied(terminating(cluster("a"), "a"), "PodDisruptionBudget")["spec"]
    assert (budget["maxUnavailable"], budget.get("unhealthyPodEvictionPolicy")) == (0, None)


def test_survivor_on_a_terminating_claim_is_not_stopped_for_a_rebuild():
    seen = terminating(lost("bc", A, since=900.0, **ALLOWED), "a")
    assert (looks(analyze(seen)), reasons(seen)) == ([], ["QuorumLost"])
    assert objection(ConfirmLoss(("db-1", "db-2")), seen) == "the PVC of db-0 is being deleted"


def test_restore_does_not_stop_members_on_terminating_claims():
    seen = terminating(asked(cluster("abc"), chosen()), "b")
    assert looks(analyze(seen)) == []
    assert objection(ConfirmRestore("r1"), seen) == "the PVC of db-1 is being deleted"


def test_member_that_may_have_been_removed_proves_no_lost_quorum():
    removing = cluster("abcd", lost="d", **ALLOWED)
    record = read(applied(removing, "ConfigMap")["data"])
    held = {**record.held, "db-2": replace(record.held["db-2"], volume="old")}
    seen = replace(lost("cd", members="abcd", since=1.0, **ALLOWED), record=replace(record, held=held))
    assert reasons(seen) == ["WaitingForMembers"]


def test_snapshot_does_not_overwrite_claims_that_an_outdated_record_lacks():
    seen = replace(lost("a", members="a", size=3, since=1.0, **ALLOWED, **SCHEDULE), claims=cluster("abc").claims)
    assert reasons(seen) == ["QuorumLost"]
    assert "data-db-1, data-db-2 may hold newer data" in analyze(seen).reasons[0].message
