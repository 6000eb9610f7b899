"""A quorum loss after the members ConfigMap was deleted, as by recreating the resource."""

import pytest
from msgspec.structs import replace

from etcd_operator.analyze import analyze
from etcd_operator.cluster.record import desired_replicas, next_record
from etcd_operator.cluster.state import decode_record, encode_record
from etcd_operator.membership.observation import DataFault
from etcd_operator.quorum_loss.quorum import count_lost_voters, quorum_is_lost
from etcd_operator.restore.recovery import RecoveryState
from tests.support.etcd.observations import cluster
from tests.unit.etcd_operator.quorum_loss.test_rules import ALLOWED, A, B, lost
from tests.unit.etcd_operator.restore.test_stages import written_by


def listing(survivor, names="abc", **last_member):
    *others, last = cluster(names).members
    members = (*others, replace(last, **last_member))
    return replace(survivor, members=members, voters=frozenset(m.id for m in members if not m.learner))


def reconciled(observed):
    return replace(observed, record=decode_record(encode_record(next_record(observed))))


def recreated(empty, *survivors, **fields):
    observed = lost(empty, *survivors, **fields)
    pods = tuple(replace(pod, sign=DataFault.EMPTY) if pod.found_no_data else pod for pod in observed.pods)
    return reconciled(replace(observed, record=None, pods=pods, cluster_id=0xC1))


def test_cluster_is_rebuilt_from_the_best_survivor():
    observed = reconciled(recreated("cde", listing(A), listing(B, "abcde"), members="abcde", **ALLOWED))
    assert count_lost_voters(observed) == (3, 5)
    assert not any(observed.record.may_start_empty(pod.name) for pod in observed.pods)
    doubted = replace(observed.record, recovery=RecoveryState(doubted_since=900.0))
    assert written_by(analyze(replace(observed, record=doubted))).rebuild.survivor == "db-1"


def test_default_names_the_remedy_that_keeps_the_data():
    reason = analyze(reconciled(recreated("bc", listing(A)))).reasons[0]
    assert reason.code == "QuorumLost"
    assert "set spec.recovery.quorumLoss to Rebuild" in reason.message


def test_outdated_member_list_is_not_used_while_other_volumes_may_hold_data():
    observed = reconciled(recreated("bc", listing(A), members="abcde", **ALLOWED))
    assert observed.record.is_placeholder
    message = analyze(observed).reasons[0].message
    assert "db-4, which may have newer data" in message
    assert "EtcdRestore" not in message


@pytest.mark.parametrize(
    "observed",
    [recreated("c", listing(A), listing(B)), recreated("abc"), recreated("bc", A), recreated("bc", listing(A, pod=""))],
    ids=["majority-survives", "no-survivor", "no-member-list", "unmanaged-member"],
)
def test_record_is_not_reconstructed(observed):
    assert next_record(observed).is_placeholder


def test_member_without_a_pvc_gets_a_pod_before_it_counts_as_lost():
    observed = reconciled(recreated("", listing(A), members="a", **ALLOWED))
    assert desired_replicas(observed) == 3
    assert not quorum_is_lost(observed)


def test_learner_accounts_for_its_volume_but_has_no_vote():
    observed = recreated("bc", listing(A, "abcd", learner=True), members="abcd")
    observed = replace(observed, restores=replace(observed.restores, learners={"db-3": 0x103}))
    assert count_lost_voters(reconciled(observed)) == (2, 3)


@pytest.mark.parametrize(("complaint", "counted"), [("", (2, 4)), ("ImagePullBackOff", (0, 2))])
def test_silent_learner_is_a_possible_voter_if_its_pod_runs(complaint, counted):
    observed = recreated("bc", listing(A, "abcd", learner=True), members="abcd")
    learner = replace(observed.pods[3], address="127.0.0.4", failure_reason=complaint)
    observed = replace(observed, pods=(*observed.pods[:3], learner))
    assert count_lost_voters(reconciled(observed)) == counted
