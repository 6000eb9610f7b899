"""Rules of membership, by example."""

from __future__ import annotations

import msgspec
import pytest

from etcd_operator.analyze import analyze
from etcd_operator.api.versions import parse_version
from etcd_operator.observation.calls import AddLearner
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.members import ClusterProtocol, ObservedPvc
from etcd_operator.observation.state import MemberVolume, decode_record
from etcd_operator.rules.state import UNKNOWN_MEMBER_ID, next_record
from tests.support.etcd.observations import applied, cluster, next_actions, non_apply_steps, reasons

HOURLY = {"name": "hourly", "schedule": "@hourly", "destination": {"bucket": "snapshots"}}


def test_a_settled_cluster_does_nothing_and_looks_again() -> None:
    plan = analyze(cluster("abc"))
    assert non_apply_steps(plan) == []
    assert plan.reasons == ()
    assert plan.requeue_after == 30


def test_it_looks_again_soon_until_the_members_have_agreed_on_their_version() -> None:
    assert analyze(msgspec.structs.replace(cluster("abc"), protocol=ClusterProtocol())).requeue_after == 4
    before_they_tell = cluster("abc", version="3.4.23", made="3.4.23")
    assert analyze(msgspec.structs.replace(before_they_tell, protocol=ClusterProtocol())).requeue_after == 30


def test_a_lost_volume_is_replaced_by_removing_its_member_first() -> None:
    assert next_actions(cluster("abc", lost="b")) == ["RemoveMember db-1"]


def test_a_lost_volume_waits_while_the_rest_could_not_decide() -> None:
    observed = cluster("abcde", lost="b", down="cd")
    assert next_actions(observed) == []
    assert reasons(observed) == ["QuorumAtRisk"]


def test_a_lost_member_is_replaced_also_while_the_api_server_refuses_the_stateful_set() -> None:
    """But nothing is added for a pod that does not come then, and no restart carries over what was refused."""
    for observed in (cluster("abc", lost="b"), cluster("ac", size=3, dirty="b"), cluster("ac", size=3)):
        assert all(step.healing for step in non_apply_steps(analyze(observed)))
    for observed in (cluster("abc", size=5), cluster("abc", outdated="b")):
        assert not any(step.healing for step in non_apply_steps(analyze(observed)))


def test_a_member_that_is_only_down_is_waited_for() -> None:
    observed = cluster("abc", down="b")
    assert next_actions(observed) == []
    assert reasons(observed) == ["MembersDown"]


def test_a_member_never_seen_with_data_is_not_replaced_for_being_silent() -> None:
    observed = cluster("abc", silent="c")
    assert (next_actions(observed), reasons(observed)) == ([], ["MembersDown"])


def test_the_volume_of_a_member_never_seen_with_data_counts_as_used() -> None:
    observed = cluster("abc", silent="c")
    record = decode_record(applied(observed, "ConfigMap")["data"])
    assert record.volumes["db-2"].id == UNKNOWN_MEMBER_ID
    removed = msgspec.structs.replace(cluster("ab", size=3, replicas=3), record=record)
    assert next_actions(removed) == ["Delete PersistentVolumeClaim data-db-2", "Delete Pod db-2"]


def test_a_member_that_answers_after_all_is_written_down() -> None:
    record = decode_record(applied(cluster("abc", silent="c"), "ConfigMap")["data"])
    data = applied(msgspec.structs.replace(cluster("abc"), record=record), "ConfigMap")["data"]
    assert decode_record(data).volumes["db-2"].id == 0x102


def test_a_removed_members_volume_is_cleared_before_its_pod_may_join_again() -> None:
    observed = cluster("ac", size=3, dirty="b")
    assert next_actions(observed) == ["Delete PersistentVolumeClaim data-db-1", "Delete Pod db-1"]


def test_with_an_empty_dir_clearing_is_deleting_the_pod() -> None:
    assert next_actions(cluster("ac", size=3, dirty="b", ephemeral=True)) == ["Delete Pod db-1"]


def test_a_pod_that_holds_on_to_a_volume_that_is_being_deleted_goes_too() -> None:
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


def test_growing_adds_the_next_number() -> None:
    assert next_actions(cluster("abc", size=5)) == ["AddLearner db-3"]


def test_nobody_is_asked_in_while_etcd_would_refuse_for_a_member_that_is_down() -> None:
    """Each such call fails, and what comes after it in a look is not tried: new snapshots, and larger volumes."""
    observed = cluster("abc", size=5, down="c", snapshots=[HOURLY])
    assert next_actions(observed) == []
    (reason,) = analyze(observed).reasons
    assert (reason.code, reason.message) == ("Joining", "db-2 must answer before etcd lets db-3 join")
    assert applied(observed, "CronJob")


def test_beside_a_member_that_is_down_others_join_where_the_release_knows_how() -> None:
    """As many must be there as decide with one more; before 3.5.30 and 3.6.11 it was all."""
    for version in ("3.5.30", "3.6.16", "3.7.0"):
        assert next_actions(cluster("abce", size=5, down="e", made=version, version=version)) == ["AddLearner db-3"]
    for version in ("3.3.27", "3.4.34", "3.5.29", "3.6.10"):
        observed = cluster("abce", size=5, down="e", made=version, version=version)
        assert next_actions(observed) == []
        assert reasons(observed)[0] == "Joining"


def test_a_member_that_is_only_out_of_our_reach_keeps_nobody_out() -> None:
    """Of two that vote both are needed for a quorum: that one answers proves that the other is there."""
    observed = cluster("ab", size=3, down="b")
    assert next_actions(observed) == []
    pods = tuple(msgspec.structs.replace(p, ready=True) for p in observed.pods)
    assert next_actions(msgspec.structs.replace(observed, pods=pods)) == ["AddLearner db-2"]


def test_a_member_that_its_new_template_may_bring_back_is_restarted_before_others_join() -> None:
    observed = cluster("abc", size=5, down="c", outdated="c")
    assert next_actions(observed) == ["RestartMember db-2"]


def test_a_claim_left_over_from_before_is_deleted_before_its_number_joins() -> None:
    observed = cluster("abc", size=5)
    stray = ObservedPvc(name="data-db-3", pod="db-3", ordinal=3, uid="stray")
    observed = msgspec.structs.replace(observed, claims=(*observed.claims, stray))
    assert next_actions(observed) == ["Delete PersistentVolumeClaim data-db-3"]


def test_the_pods_follow_the_member_list_when_growing() -> None:
    before = cluster("abc", size=5)
    after = cluster("abcd", size=5, learner="d", unstarted="d", replicas=3)
    assert _replicas(before) == 3
    assert _replicas(after) == 4


def test_a_learner_is_promoted_when_it_has_caught_up() -> None:
    assert next_actions(cluster("abcd", learner="d")) == ["PromoteMember db-3"]


def test_a_learner_stands_as_a_voter_in_the_record_before_it_is_promoted() -> None:
    learns = decode_record(applied(cluster("abc", learner="c", behind="c"), "ConfigMap")["data"])
    assert not learns.volumes["db-2"].voter
    gets_its_vote = decode_record(applied(cluster("abc", learner="c"), "ConfigMap")["data"])
    assert gets_its_vote.volumes["db-2"].voter


def test_a_learner_that_lags_is_waited_for() -> None:
    observed = cluster("abcd", learner="d", behind="d")
    assert next_actions(observed) == []
    assert reasons(observed) == ["Joining"]


def test_a_learner_that_never_starts_is_removed() -> None:
    assert next_actions(cluster("abcd", learner="d", silent="d")) == ["RemoveMember db-3"]


def test_a_learner_that_is_no_longer_wanted_is_removed() -> None:
    assert next_actions(cluster("abcd", size=3, learner="d")) == ["RemoveMember db-3"]


def test_shrinking_removes_the_highest_number() -> None:
    assert next_actions(cluster("abcde", size=3)) == ["RemoveMember db-4"]


def test_a_leader_that_cannot_hand_over_is_taken_out_as_it_is() -> None:
    observed = cluster("abcde", size=3, leader="e")
    old = tuple(msgspec.structs.replace(m, version=parse_version("3.2.32")) for m in observed.members)
    assert next_actions(msgspec.structs.replace(observed, members=old)) == ["RemoveMember db-4"]


def test_shrinking_moves_the_leadership_first_to_a_member_that_stays() -> None:
    assert next_actions(cluster("abcde", size=3, leader="e")) == ["MoveLeader db-0"]


def test_shrinking_waits_until_members_were_connected() -> None:
    observed = cluster("abcde", size=3, young="b")
    assert next_actions(observed) == []
    assert reasons(observed) == ["Resizing"]


def test_shrinking_never_goes_below_a_quorum() -> None:
    observed = cluster("abcd", size=3, down="bc")
    assert next_actions(observed) == []
    assert reasons(observed) == ["QuorumAtRisk"]


def test_the_pods_of_removed_members_go_and_then_their_claims() -> None:
    observed = cluster("abc", replicas=5)
    assert _replicas(observed) == 3
    assert reasons(observed) == ["Resizing"]  # the pods end
    assert observed.stateful_set is not None
    ended = msgspec.structs.replace(
        observed, pods=observed.pods[:3], stateful_set=msgspec.structs.replace(observed.stateful_set, replicas=3)
    )
    assert next_actions(ended) == ["Delete PersistentVolumeClaim data-db-3", "Delete PersistentVolumeClaim data-db-4"]


def test_a_pod_from_before_its_member_was_added_is_made_anew() -> None:
    assert next_actions(cluster("abc", learner="b", unstarted="b", unlisted="b")) == ["Delete Pod db-1"]


def test_a_voter_of_the_first_start_keeps_its_pod_since_it_may_have_data() -> None:
    assert next_actions(cluster("abc", unstarted="b", unlisted="b", ephemeral=True)) == []


@pytest.mark.parametrize(("lost", "code"), [("abc", "DataLost"), ("ab", "QuorumLost"), ("a", "WaitingForMembers")])
def test_without_a_quorum_nothing_is_done_whatever_was_lost(lost: str, code: str) -> None:
    observed = cluster("abc", lost=lost, down="abc", known=False)
    assert next_actions(observed) == []
    assert reasons(observed) == [code]


def test_a_member_whose_volume_was_never_seen_counts_as_one_that_has_its_data() -> None:
    observed = cluster("abc", lost="a", down="abc", known=False)
    assert observed.record is not None
    held = {pod: kept for pod, kept in observed.record.volumes.items() if pod != "db-2"}
    unseen = msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, volumes=held))
    assert reasons(unseen) == ["WaitingForMembers"]


def test_all_pods_gone_at_once_is_no_loss_where_there_are_volumes() -> None:
    observed = msgspec.structs.replace(cluster("abc", known=False), pods=())
    assert reasons(observed) == ["WaitingForMembers"]


def test_members_that_a_person_restored_by_hand_can_be_taken_on() -> None:
    """They run as another cluster than the one that was written down, and nothing else would ever end the wait."""
    observed = msgspec.structs.replace(cluster("abc", known=False), foreign=("db-0", "db-1", "db-2"))
    (reason,) = analyze(observed).reasons
    assert reason.code == "ForeignData"
    assert "delete the ConfigMap db-members" in reason.message
    taken_on = next_record(msgspec.structs.replace(cluster("abc"), record=None, cluster_id=9))
    assert (taken_on.cluster_id, len(taken_on.volumes)) == (9, 3)


def test_all_pods_gone_at_once_is_the_end_of_data_in_empty_dirs_and_said_so() -> None:
    observed = msgspec.structs.replace(cluster("abc", ephemeral=True, known=False), pods=())
    plan = analyze(observed)
    assert [r.code for r in plan.reasons] == ["DataLost"]
    assert ("DataLost", "True") in [(c.type, c.status) for c in plan.conditions]


def test_a_former_members_volume_is_told_from_a_new_one_by_its_uid() -> None:
    observed = cluster("ac", size=3)
    assert observed.record is not None
    held = {**observed.record.volumes, "db-1": MemberVolume(0x999, "claim-that-was")}
    observed = msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, volumes=held))
    assert next_actions(observed) == ["AddLearner db-1"]


def test_a_member_is_not_bound_to_a_claim_that_goes_since_a_late_cache_may_still_show_that_one() -> None:
    def held(observed: Observation) -> dict[str, MemberVolume]:
        leaving = tuple(msgspec.structs.replace(c, terminating=c.ordinal == 1) for c in observed.claims)
        return next_record(msgspec.structs.replace(observed, claims=leaving)).volumes

    observed = cluster("abc")
    assert observed.record is not None
    assert held(observed)["db-1"] == MemberVolume(0x101, "claim-b")
    unseen = {pod: one for pod, one in observed.record.volumes.items() if pod != "db-1"}
    first = msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, volumes=unseen))
    assert next_record(first).volumes["db-1"] == MemberVolume(0x101, "claim-b")
    assert held(first) == unseen


def _replicas(observed: Observation) -> int:
    return int(applied(observed, "StatefulSet")["spec"]["replicas"])
