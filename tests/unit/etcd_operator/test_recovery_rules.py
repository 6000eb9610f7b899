"""A quorum that is truly lost."""

from __future__ import annotations

from typing import Any

import msgspec

from common.control.plan import Apply, Delete
from common.kube.compare import HASH, stamped
from etcd_operator.analyze import analyze
from etcd_operator.care.signs import Sign
from etcd_operator.membership import (
    NOBODY,
    loss_is_certain,
    lost_for_good,
    next_record,
    quorum_is_lost,
    replicas,
    with_votes,
)  # fmt: skip
from etcd_operator.observation import Observation
from etcd_operator.record import Held, Record, read, written
from etcd_operator.restore.calls import ConfirmLoss, ConfirmStopped, ConfirmVolume
from etcd_operator.restore.outcome import Outcome
from etcd_operator.restore.preconditions import objection
from etcd_operator.restore.progress import Progress, Rebuild
from etcd_operator.restore.seen import RestoreSeen, RunSeen, Survivor
from tests.support.etcd.observations import applied, cluster, reasons, spec
from tests.unit.etcd_operator.test_restore_rules import chosen, looks, written_by

ALLOWED: dict[str, Any] = {"recovery": {"quorumLoss": "Rebuild"}}
SCHEDULE: dict[str, Any] = {"snapshots": [{"name": "h", "schedule": "@hourly", "destination": {"bucket": "backups"}}]}
A, B = (
    Survivor(pod="db-0", id=0x100, raft_index=10, revision=5),
    Survivor(pod="db-1", id=0x101, raft_index=12, revision=7),
)


def lost(which: str, *survivors: Survivor, since: float = 0.0, now: float = 1000.0, **fields: Any) -> Observation:
    seen = cluster(fields.pop("members", "abc"), lost=which, known=False, **fields)
    assert seen.record is not None
    record = msgspec.structs.replace(seen.record, recovery=Progress(doubted_since=since))
    return msgspec.structs.replace(
        seen, record=record, now=now, restores=RestoreSeen(survivors=survivors, image="ours")
    )


def test_it_is_only_reported_unless_the_resource_allows_more() -> None:
    assert reasons(lost("bc", A, since=900.0))[0] == "QuorumLost"
    assert looks(analyze(lost("bc", A, since=900.0))) == []


def test_members_that_are_merely_down_are_waited_for() -> None:
    seen = cluster("abc", down="abc", known=False, **ALLOWED)
    assert reasons(seen) == ["WaitingForMembers"]
    assert not next_record(seen).recovery.doubted_since


def test_a_minority_that_lost_its_volumes_is_no_lost_quorum() -> None:
    assert reasons(lost("c", A, B, **ALLOWED)) == ["WaitingForMembers"]


def test_a_voter_never_seen_with_data_that_finds_none_may_be_counted_out() -> None:
    seen = cluster("abc", lost="c", silent="b", known=False, **ALLOWED)
    assert lost_for_good(seen) == (1, 3)
    assert lost_for_good(finding_no_data(seen, "db-1")) == (1, 2)
    learner = cluster("abcd", lost="c", silent="d", down="ab", known=False, **ALLOWED)
    assert reasons(finding_no_data(learner, "db-3")) == ["WaitingForMembers"]  # two of three voters are merely down


def test_a_member_that_was_taken_out_counts_for_no_quorum_though_its_volume_is_still_there() -> None:
    shrunk = cluster("a", size=1, dirty="b", replicas=2, **ALLOWED)
    record = next_record(shrunk)
    assert record.held["db-1"] == Held(0x101 + 900, "claim-b", voter=False)
    down = msgspec.structs.replace(shrunk, record=record, members=(), claims=shrunk.claims[:1])
    assert lost_for_good(down) == (0, 1)
    assert reasons(down)[0] == "WaitingForMembers"
    replaced = cluster("abc", dirty="b")
    assert replaced.record is not None
    anybody = {**replaced.record.held, "db-1": Held(NOBODY, "claim-b")}
    silent = msgspec.structs.replace(replaced, record=msgspec.structs.replace(replaced.record, held=anybody))
    members = tuple(msgspec.structs.replace(m, alive=m.pod != "db-1") for m in silent.members)
    assert next_record(msgspec.structs.replace(silent, members=members)).held["db-1"].voter


def promised(seen: Observation, pod: str) -> Observation:
    assert seen.record is not None
    held = {**seen.record.held, pod: msgspec.structs.replace(seen.record.held[pod], promised=True)}
    return msgspec.structs.replace(seen, record=msgspec.structs.replace(seen.record, held=held))


def test_a_loss_that_rests_on_a_vote_that_was_only_promised_waits_for_all_others() -> None:
    """The vote was written down, the promotion may have failed, and then the learner's volume went."""
    known = cluster("abc", lost="c", known=False, **ALLOWED)
    assert not loss_is_certain(promised(cluster("ab", lost="b", known=False, **ALLOWED), "db-1"))
    assert loss_is_certain(promised(lost("bc", A), "db-2"))
    assert not quorum_is_lost(known)
    silent = promised(lost("b", members="ab", **ALLOWED), "db-1")
    assert not next_record(silent).recovery.doubted_since
    assert looks(analyze(promised(lost("b", members="ab", since=900.0, **ALLOWED), "db-1"))) == []
    assert looks(analyze(promised(lost("b", A, members="ab", since=985.0, **ALLOWED), "db-1"))) == []
    assert looks(analyze(promised(lost("b", A, members="ab", since=960.0, **ALLOWED), "db-1"))) == [
        ConfirmLoss(("db-1",))
    ]


def test_a_promise_is_written_down_until_the_list_tells() -> None:
    seen = cluster("abc", learner="c")
    record = with_votes(next_record(seen), ["db-2"])
    assert record.held["db-2"].promised
    assert read(written(record)).held == record.held
    again = next_record(msgspec.structs.replace(cluster("abc", down="c"), record=record))
    assert again.held["db-2"] == msgspec.structs.replace(record.held["db-2"], promised=False)


def finding_no_data(seen: Observation, pod: str) -> Observation:
    pods = tuple(msgspec.structs.replace(p, sign=Sign.EMPTY) if p.name == pod else p for p in seen.pods)
    return msgspec.structs.replace(seen, pods=pods)


def test_a_loss_is_noted_and_looked_at_twice() -> None:
    first = analyze(lost("bc", A, **ALLOWED))
    assert written_by(first).doubted_since == 1000.0
    assert looks(first) == []
    assert looks(analyze(lost("bc", A, since=995.0, **ALLOWED))) == []
    assert looks(analyze(lost("bc", A, since=900.0, **ALLOWED))) == [ConfirmLoss(("db-1", "db-2"))]


def test_a_doubt_is_forgotten_when_a_volume_is_there_again() -> None:
    assert next_record(lost("c", A, since=900.0, **ALLOWED)).recovery.doubted_since == 0.0


def test_survivors_that_could_decide_by_their_own_list_are_no_lost_quorum() -> None:
    """db-2 and db-3 were taken out before that could be written down; the record counts them among the lost."""
    listing = [msgspec.structs.replace(s, voters=frozenset({0x100, 0x101, 0x104})) for s in (A, B)]
    assert quorum_is_lost(lost("cde", A, B, members="abcde"))
    assert not quorum_is_lost(lost("cde", *listing, members="abcde"))
    assert reasons(lost("cde", *listing, since=900.0, members="abcde", **ALLOWED))[0] == "WaitingForMembers"


def test_a_member_that_answers_has_its_data_on_whatever_volume() -> None:
    listing = [msgspec.structs.replace(s, voters=frozenset({0x100, 0x101, 0x102})) for s in (A, B)]
    assert quorum_is_lost(lost("bc", *listing[:1], **ALLOWED))
    assert not quorum_is_lost(lost("bc", *listing, **ALLOWED))


def test_a_rebuild_is_called_off_when_a_quorum_answers_before_all_members_stopped() -> None:
    one = Rebuild(id="x", stage="Stopping", survivor="db-0", member=0x100, volume="claim-a", before=5, lost=("db-1",))
    seen = cluster("abc", **ALLOWED)
    assert seen.record is not None
    record = msgspec.structs.replace(seen.record, recovery=Progress(rebuild=one))
    back = msgspec.structs.replace(seen, record=record)
    assert written_by(analyze(back)).rebuild is None
    assert replicas(back) == 3
    silent = msgspec.structs.replace(cluster("abc", down="abc", known=False, **ALLOWED), record=record)
    assert replicas(silent) == 0


def test_the_survivor_that_knows_most_is_chosen() -> None:
    seen = lost("cde", A, B, since=900.0, members="abcde", **ALLOWED)
    one = written_by(analyze(seen)).rebuild
    assert one is not None
    assert (one.survivor, one.member, one.volume, one.before) == ("db-1", 0x101, "claim-b", 7)


def test_a_silent_survivor_may_know_more_and_is_waited_for_a_while() -> None:
    assert looks(analyze(lost("cde", A, since=950.0, members="abcde", **ALLOWED))) == []
    assert looks(analyze(lost("cde", A, since=800.0, members="abcde", **ALLOWED)))


def test_without_any_that_answers_nothing_is_done() -> None:
    assert reasons(lost("bc", since=10.0, **ALLOWED))[0] == "QuorumLost"
    assert looks(analyze(lost("bc", since=10.0, **ALLOWED))) == []


def test_a_survivor_that_was_never_seen_before_is_known_by_the_member_list() -> None:
    seen = lost("bc", A, since=100.0, **ALLOWED)
    assert seen.record is not None
    unseen = {pod: one for pod, one in seen.record.held.items() if pod != "db-0"}
    for held in (unseen, {**unseen, "db-0": Held(NOBODY, "claim-a")}):
        known = msgspec.structs.replace(seen, record=msgspec.structs.replace(seen.record, held=held))
        one = written_by(analyze(known)).rebuild
        assert one is not None
        assert (one.survivor, one.member, one.volume) == ("db-0", 0x100, "claim-a")
        stranger = msgspec.structs.replace(A, id=0x999)
        other = msgspec.structs.replace(known, restores=msgspec.structs.replace(seen.restores, survivors=(stranger,)))
        assert "db-0 has to answer first" in analyze(other).reasons[0].message


def test_a_pod_that_has_yet_to_join_is_no_member_whatever_the_cluster_is_called() -> None:
    record = Record(
        (("member-0", "http://member-0.member.default.svc:2380"), ("member-1f", "http://member-1.member:1"))
    )
    assert record.joined() == {"member-1": 0x1F}


def test_what_lives_in_empty_dirs_is_not_stopped() -> None:
    seen = lost("bc", A, since=900.0, ephemeral=True, **ALLOWED)
    assert reasons(seen)[0] == "QuorumLost"
    assert looks(analyze(seen)) == []


def test_the_live_look_finds_volumes_that_are_back() -> None:
    assert objection(ConfirmLoss(("db-1", "db-2")), lost("b", A)) == "the volume of db-2 is there again"
    assert objection(ConfirmLoss(("db-1", "db-2")), lost("bc", A)) == ""


def rebuilding(
    stage: Any, *runs: RunSeen, pods: bool = False, stopped: bool = True, known: bool = False
) -> Observation:
    seen = lost("bc", **ALLOWED) if not known else cluster("a", size=3, replicas=3, **ALLOWED)
    one = Rebuild(id="q", stage=stage, survivor="db-0", member=0x100, volume="claim-a", before=9, lost=("db-1", "db-2"))
    assert seen.record is not None
    record = msgspec.structs.replace(seen.record, recovery=Progress(rebuild=one))
    restores = RestoreSeen(runs=runs, image="ours", stopped=stopped)
    return msgspec.structs.replace(seen, record=record, restores=restores, pods=seen.pods if pods or known else ())


def test_all_members_stop_before_the_volume_is_used() -> None:
    assert replicas(rebuilding("Stopping")) == 0
    assert looks(analyze(rebuilding("Stopping", pods=True))) == []
    assert looks(analyze(rebuilding("Stopping", stopped=False))) == []
    assert looks(analyze(rebuilding("Stopping"))) == [ConfirmStopped("q")]


def test_a_job_makes_a_cluster_of_one_of_it() -> None:
    seen = rebuilding("Forcing")
    assert replicas(seen) == 0
    pod = applied(seen, "Job")["spec"]["template"]["spec"]
    keep, etcd = pod["initContainers"]
    assert keep["args"] == ["etcd_operator", "restore", "keep", "--folder=/var/etcd", "--id=q"]  # it is the last copy
    assert keep["volumeMounts"] == etcd["volumeMounts"]
    assert "--force-new-cluster" in etcd["args"]
    assert "--data-dir=/var/etcd/data" in etcd["args"]
    assert etcd["restartPolicy"] == "Always"
    assert pod["volumes"] == [{"name": "data", "persistentVolumeClaim": {"claimName": "data-db-0"}}]
    assert pod["containers"][0]["args"][2:] == ["check", "--member=100", "--folder=/var/etcd", "--id=q"]
    plan = analyze(rebuilding("Forcing", RunSeen(name="j", id="q", part="rebuild")))
    assert "Job" not in [s.action.object["kind"] for s in plan.steps if isinstance(s.action, Apply)], "it is there"


def test_a_job_that_does_not_start_is_made_anew_when_its_cause_was_corrected() -> None:
    """It had the pull secrets of the moment at which it was made, and waited with all members stopped."""
    made = stamped(applied(rebuilding("Forcing"), "Job"))["metadata"]["annotations"][HASH]
    stuck = RunSeen(name="j", uid="7", id="q", part="rebuild", applied=made, complaint="ErrImagePull: no such image")
    seen = rebuilding("Forcing", stuck)
    assert looks(analyze(seen)) == []
    wish = {"podTemplate": {"spec": {"imagePullSecrets": [{"name": "registry"}]}}, **ALLOWED}
    corrected = msgspec.structs.replace(seen, spec=spec(size=3, **wish))
    plan = analyze(corrected)
    # In the foreground: the next one may not work on the survivor's volume while a pod of this one still does.
    assert looks(plan) == [Delete("batch/v1", "Job", "default", "j", "7", propagation="Foreground")]
    assert "ErrImagePull" in plan.reasons[0].message
    going = RestoreSeen(runs=(msgspec.structs.replace(stuck, ending=True),), image="ours", stopped=True)
    assert looks(analyze(msgspec.structs.replace(corrected, restores=going))) == []


def test_no_job_is_made_on_another_volume_than_the_survivors() -> None:
    seen = rebuilding("Forcing")
    other = tuple(msgspec.structs.replace(c, uid="new") if c.pod == "db-0" else c for c in seen.claims)
    plan = analyze(msgspec.structs.replace(seen, claims=other))
    assert written_by(plan).rebuild is None
    assert "Job" not in [s.action.object["kind"] for s in plan.steps if isinstance(s.action, Apply)]
    running = rebuilding("Forcing", RunSeen(name="j", uid="7", id="q", part="rebuild"))
    plan = analyze(msgspec.structs.replace(running, claims=other))
    assert looks(plan) == [Delete("batch/v1", "Job", "default", "j", "7", propagation="Foreground")]
    assert written_by(plan).rebuild is not None


def test_a_failed_job_leaves_all_as_it_is() -> None:
    failed = RunSeen(name="j", id="q", part="rebuild", ended=True, outcome=Outcome(reason="EtcdUnreachable"))
    (reason, *_) = analyze(rebuilding("Forcing", failed)).reasons
    assert reason.code == "RebuildFailed"
    assert "before-q on its volume" in reason.message


def test_the_survivor_starts_when_the_job_is_done() -> None:
    done = RunSeen(name="j", id="q", part="rebuild", ended=True, succeeded=True, outcome=Outcome(revision=8))
    plan = analyze(rebuilding("Forcing", done))
    assert looks(plan) == [ConfirmVolume("db-0", "claim-a")]
    one = written_by(plan).rebuild
    assert one is not None
    assert (one.stage, one.after) == ("Starting", 8)
    assert replicas(rebuilding("Starting")) == 1


def test_the_end_says_what_was_lost_and_the_usual_rules_go_on() -> None:
    plan = analyze(rebuilding("Starting", known=True))
    after = written_by(plan)
    assert after.rebuild is None
    assert (after.leftovers, after.last_id) == (("db-0",), "q")  # its copy
    assert (after.finished[0].source, after.finished[0].before) == ("db-0", 9)
    assert "9 revisions are lost" in plan.reasons[0].message


def test_without_a_survivor_the_last_snapshot_is_put_back() -> None:
    seen = lost("abc", since=900.0, **ALLOWED, **SCHEDULE)
    assert reasons(seen)[0] == "Verifying"
    id_ = applied(seen, "Job")["metadata"]["labels"]["triad.dev/restore-id"]
    done = msgspec.structs.replace(seen, restores=RestoreSeen(runs=(chosen(id_),), image="ours"))
    assert ConfirmLoss(("db-0", "db-1", "db-2")) in looks(analyze(done))
    assert written_by(analyze(done)).restoring is not None


def test_without_survivor_and_schedule_a_person_is_told() -> None:
    assert reasons(lost("abc", since=900.0, **ALLOWED))[0] == "DataLost"
