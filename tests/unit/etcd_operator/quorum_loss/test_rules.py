"""Recovery from a permanent loss of quorum."""

from __future__ import annotations

from typing import Any

import msgspec

from common.control.plan import Apply, Delete
from common.kube.compare import APPLIED_HASH, with_applied_hash
from etcd_operator.analyze import analyze
from etcd_operator.cluster.calls import ConfirmLoss, ConfirmStopped, ConfirmVolume, PromoteMember
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.preconditions import unmet_restore_precondition
from etcd_operator.cluster.record import UNKNOWN_MEMBER_ID, desired_replicas, next_record, with_pending_votes
from etcd_operator.cluster.state import ClusterRecord, MemberVolume, decode_record, encode_record
from etcd_operator.membership.observation import DataFault
from etcd_operator.quorum_loss.quorum import count_lost_voters, loss_is_certain, quorum_is_lost
from etcd_operator.restore.observation import ObservedRestoreJob, RestoreObservation, Survivor
from etcd_operator.restore.recovery import ActiveRebuild, RecoveryState
from etcd_operator.restore.result import RestoreResult
from tests.support.etcd.observations import applied, cluster, reasons, spec
from tests.unit.etcd_operator.restore.test_stages import chosen, confirmations, written_by

ALLOWED: dict[str, Any] = {"recovery": {"quorumLoss": "Rebuild"}}
SCHEDULE: dict[str, Any] = {"snapshots": [{"name": "h", "schedule": "@hourly", "destination": {"bucket": "backups"}}]}
A = Survivor(pod="db-0", id=0x100, raft_index=10, revision=5)
B = Survivor(pod="db-1", id=0x101, raft_index=12, revision=7)


def lost(which: str, *survivors: Survivor, since: float = 0.0, now: float = 1000.0, **fields: Any) -> Observation:
    observed = cluster(fields.pop("members", "abc"), lost=which, known=False, **fields)
    assert observed.record is not None
    record = msgspec.structs.replace(observed.record, recovery=RecoveryState(doubted_since=since))
    return msgspec.structs.replace(
        observed, record=record, now=now, restores=RestoreObservation(survivors=survivors, image="ours")
    )


def test_quorum_loss_is_only_reported_by_default() -> None:
    assert reasons(lost("bc", A, since=900.0))[0] == "QuorumLost"
    assert confirmations(analyze(lost("bc", A, since=900.0))) == []


def test_members_that_are_merely_down_are_waited_for() -> None:
    observed = cluster("abc", down="abc", known=False, **ALLOWED)
    assert reasons(observed) == ["WaitingForMembers"]
    assert not next_record(observed).recovery.doubted_since


def test_a_minority_that_lost_its_volumes_is_no_lost_quorum() -> None:
    assert reasons(lost("c", A, B, **ALLOWED)) == ["WaitingForMembers"]


def test_unrecorded_voter_that_finds_no_data_may_count_as_lost() -> None:
    observed = cluster("abc", lost="c", silent="b", known=False, **ALLOWED)
    assert count_lost_voters(observed) == (1, 3)
    assert count_lost_voters(finding_no_data(observed, "db-1")) == (1, 2)
    learner = cluster("abcd", lost="c", silent="d", down="ab", known=False, **ALLOWED)
    assert reasons(finding_no_data(learner, "db-3")) == ["WaitingForMembers"]  # two of three voters are merely down


def test_removed_member_does_not_count_although_its_volume_remains() -> None:
    shrunk = cluster("a", size=1, dirty="b", replicas=2, **ALLOWED)
    record = next_record(shrunk)
    assert record.volumes["db-1"] == MemberVolume(0x101 + 900, "claim-b", voter=False)
    down = msgspec.structs.replace(shrunk, record=record, members=(), claims=shrunk.claims[:1])
    assert count_lost_voters(down) == (0, 1)
    assert reasons(down)[0] == "WaitingForMembers"
    replaced = cluster("abc", dirty="b")
    assert replaced.record is not None
    anybody = {**replaced.record.volumes, "db-1": MemberVolume(UNKNOWN_MEMBER_ID, "claim-b")}
    silent = msgspec.structs.replace(replaced, record=msgspec.structs.replace(replaced.record, volumes=anybody))
    members = tuple(msgspec.structs.replace(m, alive=m.pod != "db-1") for m in silent.members)
    assert next_record(msgspec.structs.replace(silent, members=members)).volumes["db-1"].voter


def promised(observed: Observation, pod: str) -> Observation:
    assert observed.record is not None
    volumes = {
        **observed.record.volumes,
        pod: msgspec.structs.replace(observed.record.volumes[pod], vote_uncertain=True),
    }
    return msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, volumes=volumes))


def test_loss_that_depends_on_an_uncertain_vote_waits_for_all_others() -> None:
    """The vote was recorded, the promotion may have failed, and then the learner lost its volume."""
    known = cluster("abc", lost="c", known=False, **ALLOWED)
    assert not loss_is_certain(promised(cluster("ab", lost="b", known=False, **ALLOWED), "db-1"))
    assert loss_is_certain(promised(lost("bc", A), "db-2"))
    assert not quorum_is_lost(known)
    silent = promised(lost("b", members="ab", **ALLOWED), "db-1")
    assert not next_record(silent).recovery.doubted_since
    assert confirmations(analyze(promised(lost("b", members="ab", since=900.0, **ALLOWED), "db-1"))) == []
    assert confirmations(analyze(promised(lost("b", A, members="ab", since=985.0, **ALLOWED), "db-1"))) == []
    assert confirmations(analyze(promised(lost("b", A, members="ab", since=960.0, **ALLOWED), "db-1"))) == [
        ConfirmLoss(("db-1",))
    ]


def test_uncertain_vote_is_recorded_until_the_member_list_settles_it() -> None:
    observed = cluster("abc", learner="c")
    record = with_pending_votes(next_record(observed), [PromoteMember("db-2", 0x102)])
    assert record.volumes["db-2"].vote_uncertain
    assert decode_record(encode_record(record)).volumes == record.volumes
    again = next_record(msgspec.structs.replace(cluster("abc", down="c"), record=record))
    assert again.volumes["db-2"] == msgspec.structs.replace(record.volumes["db-2"], vote_uncertain=False)


def finding_no_data(observed: Observation, pod: str) -> Observation:
    pods = tuple(msgspec.structs.replace(p, sign=DataFault.EMPTY) if p.name == pod else p for p in observed.pods)
    return msgspec.structs.replace(observed, pods=pods)


def test_loss_is_recorded_and_confirmed_twice() -> None:
    first = analyze(lost("bc", A, **ALLOWED))
    assert written_by(first).doubted_since == 1000.0
    assert confirmations(first) == []
    assert confirmations(analyze(lost("bc", A, since=995.0, **ALLOWED))) == []
    assert confirmations(analyze(lost("bc", A, since=900.0, **ALLOWED))) == [ConfirmLoss(("db-1", "db-2"))]


def test_suspected_loss_is_dropped_when_a_volume_returns() -> None:
    assert next_record(lost("c", A, since=900.0, **ALLOWED)).recovery.doubted_since == 0.0


def test_survivors_with_a_quorum_by_their_own_list_are_not_rebuilt() -> None:
    """db-2 and db-3 were removed before that was recorded, so the record counts them as lost."""
    listing = [msgspec.structs.replace(s, voters=frozenset({0x100, 0x101, 0x104})) for s in (A, B)]
    assert quorum_is_lost(lost("cde", A, B, members="abcde"))
    assert not quorum_is_lost(lost("cde", *listing, members="abcde"))
    assert reasons(lost("cde", *listing, since=900.0, members="abcde", **ALLOWED))[0] == "WaitingForMembers"


def test_a_member_that_answers_has_its_data_on_whatever_volume() -> None:
    listing = [msgspec.structs.replace(s, voters=frozenset({0x100, 0x101, 0x102})) for s in (A, B)]
    assert quorum_is_lost(lost("bc", *listing[:1], **ALLOWED))
    assert not quorum_is_lost(lost("bc", *listing, **ALLOWED))


def test_rebuild_is_cancelled_if_quorum_returns_before_all_members_stop() -> None:
    one = ActiveRebuild(
        id="x", stage="Stopping", survivor="db-0", member=0x100, volume="claim-a", before=5, lost=("db-1",)
    )
    observed = cluster("abc", **ALLOWED)
    assert observed.record is not None
    record = msgspec.structs.replace(observed.record, recovery=RecoveryState(rebuild=one))
    back = msgspec.structs.replace(observed, record=record)
    assert written_by(analyze(back)).rebuild is None
    assert desired_replicas(back) == 3
    silent = msgspec.structs.replace(cluster("abc", down="abc", known=False, **ALLOWED), record=record)
    assert desired_replicas(silent) == 0


def test_most_up_to_date_survivor_is_selected() -> None:
    observed = lost("cde", A, B, since=900.0, members="abcde", **ALLOWED)
    one = written_by(analyze(observed)).rebuild
    assert one is not None
    assert (one.survivor, one.member, one.volume, one.before) == ("db-1", 0x101, "claim-b", 7)


def test_survivor_whose_database_is_ahead_of_its_commit_index_is_selected() -> None:
    crashed = Survivor(pod="db-0", id=0x100, raft_index=B.raft_index - 1, revision=B.revision + 1)
    one = written_by(analyze(lost("cde", crashed, B, since=900.0, members="abcde", **ALLOWED))).rebuild
    assert one is not None
    assert one.survivor == "db-0"


def test_unresponsive_survivor_is_awaited_until_a_timeout() -> None:
    assert confirmations(analyze(lost("cde", A, since=950.0, members="abcde", **ALLOWED))) == []
    assert confirmations(analyze(lost("cde", A, since=800.0, members="abcde", **ALLOWED)))


def test_rebuild_needs_a_responding_survivor() -> None:
    assert reasons(lost("bc", since=10.0, **ALLOWED))[0] == "QuorumLost"
    assert confirmations(analyze(lost("bc", since=10.0, **ALLOWED))) == []


def test_unrecorded_survivor_is_identified_by_the_member_list() -> None:
    observed = lost("bc", A, since=100.0, **ALLOWED)
    assert observed.record is not None
    recorded = {pod: one for pod, one in observed.record.volumes.items() if pod != "db-0"}
    for volumes in (recorded, {**recorded, "db-0": MemberVolume(UNKNOWN_MEMBER_ID, "claim-a")}):
        known = msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, volumes=volumes))
        one = written_by(analyze(known)).rebuild
        assert one is not None
        assert (one.survivor, one.member, one.volume) == ("db-0", 0x100, "claim-a")
        unmanaged = msgspec.structs.replace(A, id=0x999)
        other = msgspec.structs.replace(
            known, restores=msgspec.structs.replace(observed.restores, survivors=(unmanaged,))
        )
        assert "waiting for db-0 to respond" in analyze(other).reasons[0].message


def test_a_pod_that_has_yet_to_join_is_no_member_whatever_the_cluster_is_called() -> None:
    record = ClusterRecord(
        (("member-0", "http://member-0.member.default.svc:2380"), ("member-1f", "http://member-1.member:1"))
    )
    assert record.joined_members() == {"member-1": 0x1F}


def test_ephemeral_members_are_not_stopped() -> None:
    observed = lost("bc", A, since=900.0, ephemeral=True, **ALLOWED)
    assert reasons(observed)[0] == "QuorumLost"
    assert confirmations(analyze(observed)) == []


def test_live_check_finds_volumes_that_are_back() -> None:
    assert unmet_restore_precondition(ConfirmLoss(("db-1", "db-2")), lost("b", A)) == "the volume of db-2 is not lost"
    assert unmet_restore_precondition(ConfirmLoss(("db-1", "db-2")), lost("bc", A)) == ""


def rebuilding(
    stage: Any, *runs: ObservedRestoreJob, pods: bool = False, stopped: bool = True, known: bool = False
) -> Observation:
    observed = lost("bc", **ALLOWED) if not known else cluster("a", size=3, replicas=3, **ALLOWED)
    one = ActiveRebuild(
        id="q", stage=stage, survivor="db-0", member=0x100, volume="claim-a", before=9, lost=("db-1", "db-2")
    )
    assert observed.record is not None
    record = msgspec.structs.replace(observed.record, recovery=RecoveryState(rebuild=one))
    restores = RestoreObservation(runs=runs, image="ours", stopped=stopped)
    return msgspec.structs.replace(
        observed, record=record, restores=restores, pods=observed.pods if pods or known else ()
    )


def test_all_members_stop_before_the_volume_is_used() -> None:
    assert desired_replicas(rebuilding("Stopping")) == 0
    assert confirmations(analyze(rebuilding("Stopping", pods=True))) == []
    assert confirmations(analyze(rebuilding("Stopping", stopped=False))) == []
    assert confirmations(analyze(rebuilding("Stopping"))) == [ConfirmStopped("q")]


def test_job_rebuilds_the_survivor_as_a_single_member_cluster() -> None:
    observed = rebuilding("Forcing")
    assert desired_replicas(observed) == 0
    pod = applied(observed, "Job")["spec"]["template"]["spec"]
    keep, etcd = pod["initContainers"]
    assert keep["args"] == ["etcd_operator", "restore", "keep", "--folder=/var/etcd", "--id=q"]  # it is the last copy
    assert keep["volumeMounts"] == etcd["volumeMounts"]
    assert "--force-new-cluster" in etcd["args"]
    assert "--data-dir=/var/etcd/data" in etcd["args"]
    assert etcd["restartPolicy"] == "Always"
    assert pod["volumes"] == [{"name": "data", "persistentVolumeClaim": {"claimName": "data-db-0"}}]
    assert pod["containers"][0]["args"][2:] == ["check", "--member=100", "--folder=/var/etcd", "--id=q"]
    plan = analyze(rebuilding("Forcing", ObservedRestoreJob(name="j", id="q", part="rebuild")))
    assert "Job" not in [s.action.object["kind"] for s in plan.steps if isinstance(s.action, Apply)], "it is there"


def test_job_that_cannot_start_is_recreated_after_a_fix() -> None:
    """Otherwise it would keep its old pull secrets and wait forever, with all members stopped."""
    made = with_applied_hash(applied(rebuilding("Forcing"), "Job"))["metadata"]["annotations"][APPLIED_HASH]
    stuck = ObservedRestoreJob(
        name="j", uid="7", id="q", part="rebuild", applied=made, stall_reason="ErrImagePull: no such image"
    )
    observed = rebuilding("Forcing", stuck)
    assert confirmations(analyze(observed)) == []
    desired = {"podTemplate": {"spec": {"imagePullSecrets": [{"name": "registry"}]}}, **ALLOWED}
    corrected = msgspec.structs.replace(observed, spec=spec(size=3, **desired))
    plan = analyze(corrected)
    # In the foreground: the next one may not work on the survivor's volume while a pod of this one still does.
    assert confirmations(plan) == [Delete("batch/v1", "Job", "default", "j", "7", propagation="Foreground")]
    assert "ErrImagePull" in plan.reasons[0].message
    going = RestoreObservation(runs=(msgspec.structs.replace(stuck, terminating=True),), image="ours", stopped=True)
    assert confirmations(analyze(msgspec.structs.replace(corrected, restores=going))) == []


def test_job_runs_only_on_the_recorded_volume_of_the_survivor() -> None:
    observed = rebuilding("Forcing")
    other = tuple(msgspec.structs.replace(c, uid="new") if c.pod == "db-0" else c for c in observed.claims)
    plan = analyze(msgspec.structs.replace(observed, claims=other))
    assert written_by(plan).rebuild is None
    assert "Job" not in [s.action.object["kind"] for s in plan.steps if isinstance(s.action, Apply)]
    running = rebuilding("Forcing", ObservedRestoreJob(name="j", uid="7", id="q", part="rebuild"))
    plan = analyze(msgspec.structs.replace(running, claims=other))
    assert confirmations(plan) == [Delete("batch/v1", "Job", "default", "j", "7", propagation="Foreground")]
    assert written_by(plan).rebuild is not None


def test_a_failed_job_leaves_all_as_it_is() -> None:
    failed = ObservedRestoreJob(
        name="j", id="q", part="rebuild", ended=True, outcome=RestoreResult(reason="EtcdUnreachable")
    )
    (reason, *_) = analyze(rebuilding("Forcing", failed)).reasons
    assert reason.code == "RebuildFailed"
    assert "before-q on its volume" in reason.message


def test_the_survivor_starts_when_the_job_is_done() -> None:
    done = ObservedRestoreJob(
        name="j", id="q", part="rebuild", ended=True, succeeded=True, outcome=RestoreResult(revision=8)
    )
    plan = analyze(rebuilding("Forcing", done))
    assert confirmations(plan) == [ConfirmVolume("db-0", "claim-a")]
    one = written_by(plan).rebuild
    assert one is not None
    assert (one.stage, one.after) == ("Starting", 8)
    assert desired_replicas(rebuilding("Starting")) == 1


def test_finished_rebuild_reports_the_loss_and_resumes_normal_rules() -> None:
    plan = analyze(rebuilding("Starting", known=True))
    after = written_by(plan)
    assert after.rebuild is None
    assert (after.leftovers, after.last_id) == (("db-0",), "q")  # its copy
    assert (after.finished[0].source, after.finished[0].before) == ("db-0", 9)
    assert "9 revisions are lost" in plan.reasons[0].message


def test_newest_snapshot_is_restored_without_a_survivor() -> None:
    observed = lost("abc", since=900.0, **ALLOWED, **SCHEDULE)
    assert reasons(observed)[0] == "Verifying"
    id_ = applied(observed, "Job")["metadata"]["labels"]["triad.dev/restore-id"]
    done = msgspec.structs.replace(observed, restores=RestoreObservation(runs=(chosen(id_),), image="ours"))
    assert ConfirmLoss(("db-0", "db-1", "db-2")) in confirmations(analyze(done))
    assert written_by(analyze(done)).restoring is not None


def test_manual_action_is_required_without_survivor_and_schedule() -> None:
    assert reasons(lost("abc", since=900.0, **ALLOWED))[0] == "DataLost"


def test_all_volumes_get_a_pod_if_the_record_is_deleted_while_the_members_are_stopped() -> None:
    observed = cluster("abc", down="abc", known=False)
    stopped = msgspec.structs.replace(observed.stateful_set, replicas=0)
    observed = msgspec.structs.replace(observed, record=None, stateful_set=stopped, pods=())
    assert desired_replicas(msgspec.structs.replace(observed, record=next_record(observed))) == 3
