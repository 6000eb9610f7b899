"""Adding, promoting, replacing and removing members."""

from __future__ import annotations

import msgspec
import pytest

from etcd_operator.analyze import analyze
from etcd_operator.api.versions import parse_version
from etcd_operator.cluster.calls import AddLearner
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.record import UNKNOWN_MEMBER_ID, next_record
from etcd_operator.cluster.state import MemberVolume, decode_record
from etcd_operator.membership.observation import ClusterProtocol, ObservedPvc
from tests.support.etcd.observations import applied, cluster, next_actions, non_apply_steps, reasons

HOURLY = {"name": "hourly", "schedule": "@hourly", "destination": {"bucket": "snapshots"}}


def test_settled_cluster_only_requeues() -> None:
    plan = analyze(cluster("abc"))
    assert non_apply_steps(plan) == []
    assert plan.reasons == ()
    assert plan.requeue_after == 30


def test_requeue_is_short_until_the_cluster_version_is_known() -> None:
    assert analyze(msgspec.structs.replace(cluster("abc"), protocol=ClusterProtocol())).requeue_after == 4
    before_they_tell = cluster("abc", version="3.4.23", made="3.4.23")
    assert analyze(msgspec.structs.replace(before_they_tell, protocol=ClusterProtocol())).requeue_after == 30


def test_member_with_a_lost_volume_is_removed_first() -> None:
    assert next_actions(cluster("abc", lost="b")) == ["RemoveMember db-1"]


def test_lost_member_is_not_replaced_without_quorum() -> None:
    observed = cluster("abcde", lost="b", down="cd")
    assert next_actions(observed) == []
    assert reasons(observed) == ["QuorumAtRisk"]


def test_lost_member_is_replaced_while_the_stateful_set_is_rejected() -> None:
    """Scale-ups and restarts do not continue, because they depend on the rejected StatefulSet."""
    for observed in (cluster("abc", lost="b"), cluster("ac", size=3, dirty="b"), cluster("ac", size=3)):
        assert all(step.healing for step in non_apply_steps(analyze(observed)))
    for observed in (cluster("abc", size=5), cluster("abc", outdated="b")):
        assert not any(step.healing for step in non_apply_steps(analyze(observed)))


def test_member_that_is_only_down_is_not_replaced() -> None:
    observed = cluster("abc", down="b")
    assert next_actions(observed) == []
    assert reasons(observed) == ["MembersDown"]


def test_unresponsive_member_without_a_recorded_volume_is_not_replaced() -> None:
    observed = cluster("abc", silent="c")
    assert (next_actions(observed), reasons(observed)) == ([], ["MembersDown"])


def test_unrecorded_volume_of_an_unresponsive_member_counts_as_used() -> None:
    observed = cluster("abc", silent="c")
    record = decode_record(applied(observed, "ConfigMap")["data"])
    assert record.volumes["db-2"].id == UNKNOWN_MEMBER_ID
    removed = msgspec.structs.replace(cluster("ab", size=3, replicas=3), record=record)
    assert next_actions(removed) == ["Delete PersistentVolumeClaim data-db-2", "Delete Pod db-2"]


def test_member_is_recorded_once_it_responds() -> None:
    record = decode_record(applied(cluster("abc", silent="c"), "ConfigMap")["data"])
    data = applied(msgspec.structs.replace(cluster("abc"), record=record), "ConfigMap")["data"]
    assert decode_record(data).volumes["db-2"].id == 0x102


def test_volume_of_a_removed_member_is_cleared_before_it_rejoins() -> None:
    observed = cluster("ac", size=3, dirty="b")
    assert next_actions(observed) == ["Delete PersistentVolumeClaim data-db-1", "Delete Pod db-1"]


def test_empty_dir_is_cleared_by_deleting_the_pod() -> None:
    assert next_actions(cluster("ac", size=3, dirty="b", ephemeral=True)) == ["Delete Pod db-1"]


def test_pod_that_uses_a_terminating_pvc_is_deleted() -> None:
    observed = cluster("ac", size=3, dirty="b")
    leaving = tuple(msgspec.structs.replace(c, terminating=c.ordinal == 1) for c in observed.claims)
    assert next_actions(msgspec.structs.replace(observed, claims=leaving)) == ["Delete Pod db-1"]


def test_a_missing_member_is_added_as_a_learner_on_a_clean_volume() -> None:
    observed = cluster("ac", size=3)
    (step,) = non_apply_steps(analyze(observed))
    assert step.action == AddLearner("db-1", "http://db-1.db.default.svc:2380")


def test_no_second_member_joins_at_the_same_time() -> None:
    observed = cluster("abcd", size=5, learner="d", unstarted="d")
    assert next_actions(observed) == []
    assert reasons(observed) == ["Joining"]


def test_scale_up_adds_the_next_ordinal() -> None:
    assert next_actions(cluster("abc", size=5)) == ["AddLearner db-3"]


def test_no_member_is_added_while_etcd_would_reject_it() -> None:
    """The call would fail and block the steps after it, such as snapshots and PVC expansion."""
    observed = cluster("abc", size=5, down="c", snapshots=[HOURLY])
    assert next_actions(observed) == []
    (reason,) = analyze(observed).reasons
    assert (reason.code, reason.message) == ("Joining", "Cannot add db-3 until db-2 responds")
    assert applied(observed, "CronJob")


def test_newer_releases_add_a_member_while_another_is_down() -> None:
    """They need a quorum of the enlarged cluster. Releases before 3.5.30 and 3.6.11 need all voters."""
    for version in ("3.5.30", "3.6.16", "3.7.0"):
        assert next_actions(cluster("abce", size=5, down="e", made=version, version=version)) == ["AddLearner db-3"]
    for version in ("3.3.27", "3.4.34", "3.5.29", "3.6.10"):
        observed = cluster("abce", size=5, down="e", made=version, version=version)
        assert next_actions(observed) == []
        assert reasons(observed)[0] == "Joining"


def test_unreachable_member_with_a_ready_pod_does_not_block_a_join() -> None:
    """Two voters are both needed for a quorum, so a response from one proves that the other is up."""
    observed = cluster("ab", size=3, down="b")
    assert next_actions(observed) == []
    pods = tuple(msgspec.structs.replace(p, ready=True) for p in observed.pods)
    assert next_actions(msgspec.structs.replace(observed, pods=pods)) == ["AddLearner db-2"]


def test_outdated_member_that_is_down_is_restarted_before_others_join() -> None:
    observed = cluster("abc", size=5, down="c", outdated="c")
    assert next_actions(observed) == ["RestartMember db-2"]


def test_leftover_pvc_is_deleted_before_its_ordinal_joins() -> None:
    observed = cluster("abc", size=5)
    stray = ObservedPvc(name="data-db-3", pod="db-3", ordinal=3, uid="stray")
    observed = msgspec.structs.replace(observed, claims=(*observed.claims, stray))
    assert next_actions(observed) == ["Delete PersistentVolumeClaim data-db-3"]


def test_replicas_follow_the_member_list_during_scale_up() -> None:
    before = cluster("abc", size=5)
    after = cluster("abcd", size=5, learner="d", unstarted="d", replicas=3)
    assert _replicas(before) == 3
    assert _replicas(after) == 4


def test_a_learner_is_promoted_when_it_has_caught_up() -> None:
    assert next_actions(cluster("abcd", learner="d")) == ["PromoteMember db-3"]


def test_learner_is_recorded_as_a_voter_before_promotion() -> None:
    learns = decode_record(applied(cluster("abc", learner="c", behind="c"), "ConfigMap")["data"])
    assert not learns.volumes["db-2"].voter
    gets_its_vote = decode_record(applied(cluster("abc", learner="c"), "ConfigMap")["data"])
    assert gets_its_vote.volumes["db-2"].voter


def test_lagging_learner_is_not_promoted() -> None:
    observed = cluster("abcd", learner="d", behind="d")
    assert next_actions(observed) == []
    assert reasons(observed) == ["Joining"]


def test_a_learner_that_never_starts_is_removed() -> None:
    assert next_actions(cluster("abcd", learner="d", silent="d")) == ["RemoveMember db-3"]


def test_surplus_learner_is_removed() -> None:
    assert next_actions(cluster("abcd", size=3, learner="d")) == ["RemoveMember db-3"]


def test_scale_down_removes_the_highest_ordinal() -> None:
    assert next_actions(cluster("abcde", size=3)) == ["RemoveMember db-4"]


def test_surplus_member_stays_while_a_desired_one_cannot_join() -> None:
    observed = cluster("abcef", size=5, down="c", outdated="c", made="3.5.26", version="3.5.26")
    assert "RemoveMember db-5" not in next_actions(observed)


def test_leader_that_cannot_transfer_leadership_is_removed_directly() -> None:
    observed = cluster("abcde", size=3, leader="e")
    old = tuple(msgspec.structs.replace(m, version=parse_version("3.2.32")) for m in observed.members)
    assert next_actions(msgspec.structs.replace(observed, members=old)) == ["RemoveMember db-4"]


def test_scale_down_first_moves_leadership_to_a_remaining_member() -> None:
    assert next_actions(cluster("abcde", size=3, leader="e")) == ["MoveLeader db-0"]


def test_scale_down_waits_for_stable_connections() -> None:
    observed = cluster("abcde", size=3, young="b")
    assert next_actions(observed) == []
    assert reasons(observed) == ["Resizing"]


def test_scale_down_never_loses_quorum() -> None:
    observed = cluster("abcd", size=3, down="bc")
    assert next_actions(observed) == []
    assert reasons(observed) == ["QuorumAtRisk"]


def test_pods_of_removed_members_are_deleted_before_their_pvcs() -> None:
    observed = cluster("abc", replicas=5)
    assert _replicas(observed) == 3
    assert reasons(observed) == ["Resizing"]  # the pods are terminating
    assert observed.stateful_set is not None
    ended = msgspec.structs.replace(
        observed, pods=observed.pods[:3], stateful_set=msgspec.structs.replace(observed.stateful_set, replicas=3)
    )
    assert next_actions(ended) == ["Delete PersistentVolumeClaim data-db-3", "Delete PersistentVolumeClaim data-db-4"]


def test_pod_that_started_before_its_member_was_added_is_recreated() -> None:
    assert next_actions(cluster("abc", learner="b", unstarted="b", unlisted="b")) == ["Delete Pod db-1"]


def test_ephemeral_pod_is_recreated_only_if_it_cannot_be_joining() -> None:
    """A container that is just starting reads the new member list and joins. Its data would go with the pod."""
    joining = {"learner": "b", "unstarted": "b", "unlisted": "b", "ephemeral": True}
    assert next_actions(cluster("abc", **joining)) == []
    assert next_actions(cluster("abc", **joining, complaints={"b": "CrashLoopBackOff"})) == ["Delete Pod db-1"]


def test_initial_voter_keeps_its_pod_because_it_may_have_data() -> None:
    assert next_actions(cluster("abc", unstarted="b", unlisted="b", ephemeral=True)) == []


@pytest.mark.parametrize(("lost", "code"), [("abc", "DataLost"), ("ab", "QuorumLost"), ("a", "WaitingForMembers")])
def test_membership_is_not_changed_without_quorum(lost: str, code: str) -> None:
    observed = cluster("abc", lost=lost, down="abc", known=False)
    assert next_actions(observed) == []
    assert reasons(observed) == [code]


def test_member_without_a_recorded_volume_counts_as_having_data() -> None:
    observed = cluster("abc", lost="a", down="abc", known=False)
    assert observed.record is not None
    volumes = {pod: kept for pod, kept in observed.record.volumes.items() if pod != "db-2"}
    unrecorded = msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, volumes=volumes))
    assert reasons(unrecorded) == ["WaitingForMembers"]


def test_losing_all_pods_is_no_data_loss_with_persistent_volumes() -> None:
    observed = msgspec.structs.replace(cluster("abc", known=False), pods=())
    assert reasons(observed) == ["WaitingForMembers"]


def test_manually_restored_members_can_be_adopted() -> None:
    """Their cluster ID differs from the recorded one, so the message must say how to end the wait."""
    observed = msgspec.structs.replace(cluster("abc", known=False), foreign=("db-0", "db-1", "db-2"))
    (reason,) = analyze(observed).reasons
    assert reason.code == "ForeignData"
    assert "delete ConfigMap db-members" in reason.message
    taken_on = next_record(msgspec.structs.replace(cluster("abc"), record=None, cluster_id=9))
    assert (taken_on.cluster_id, len(taken_on.volumes)) == (9, 3)


def test_losing_all_pods_is_reported_as_data_loss_with_empty_dirs() -> None:
    observed = msgspec.structs.replace(cluster("abc", ephemeral=True, known=False), pods=())
    plan = analyze(observed)
    assert [r.code for r in plan.reasons] == ["DataLost"]
    assert ("DataLost", "True") in [(c.type, c.status) for c in plan.conditions]


def test_stale_volume_is_distinguished_from_a_new_one_by_uid() -> None:
    observed = cluster("ac", size=3)
    assert observed.record is not None
    volumes = {**observed.record.volumes, "db-1": MemberVolume(0x999, "claim-that-was")}
    observed = msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, volumes=volumes))
    assert next_actions(observed) == ["AddLearner db-1"]


def test_terminating_pvc_from_a_stale_cache_is_not_recorded() -> None:
    def volumes(observed: Observation) -> dict[str, MemberVolume]:
        leaving = tuple(msgspec.structs.replace(c, terminating=c.ordinal == 1) for c in observed.claims)
        return next_record(msgspec.structs.replace(observed, claims=leaving)).volumes

    observed = cluster("abc")
    assert observed.record is not None
    assert volumes(observed)["db-1"] == MemberVolume(0x101, "claim-b")
    unrecorded = {pod: one for pod, one in observed.record.volumes.items() if pod != "db-1"}
    first = msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, volumes=unrecorded))
    assert next_record(first).volumes["db-1"] == MemberVolume(0x101, "claim-b")
    assert volumes(first) == unrecorded


def _replicas(observed: Observation) -> int:
    return int(applied(observed, "StatefulSet")["spec"]["replicas"])


@pytest.mark.parametrize("lost", ["abc", "ab"])
def test_data_loss_advises_a_restore_in_place_or_deleting_the_pvcs_too(lost: str) -> None:
    message = analyze(cluster("abc", lost=lost, down="abc", known=False)).reasons[0].message
    assert "in place with an EtcdRestore" in message
    assert "delete this resource and its PVCs" in message
