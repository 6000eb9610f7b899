"""A restore that replays a continuous backup, and the drills and automatic recoveries that use one."""

from __future__ import annotations

import json

import msgspec
import pytest
from msgspec.structs import replace

from common.features.backups.one_time.target import RecoveryTarget
from common.features.backups.workloads.jobs import drill_name
from common.resources.decode import decode
from etcd_operator.analyze import analyze
from etcd_operator.api import v1_restore
from etcd_operator.cluster.calls import ConfirmLoss
from etcd_operator.restore.arguments import fetch_args
from etcd_operator.restore.jobs.restore import parser
from etcd_operator.restore.observation import ObservedRestoreJob, make_restore_id, resolve_source, restore_from_id
from etcd_operator.restore.observe import observe_drill
from etcd_operator.restore.recovery import (
    FinishedRecovery,
    RecoveryState,
    decode_recovery_state,
    encode_recovery_state,
)
from etcd_operator.restore.report import describe_recovery, recovery_status
from etcd_operator.restore.result import Replay, RestoreResult
from tests.support.etcd.observations import applied, cluster, new, reasons, spec
from tests.unit.etcd_operator.quorum_loss.test_rules import ALLOWED, A, lost
from tests.unit.etcd_operator.restore.test_stages import (
    CHOSEN,
    REQUEST,
    asked,
    confirmations,
    under_way,
    written_by,
)

BILLION = 1_000_000_000
TIME = "2026-11-25T03:00:00.250Z"
REPLAY = Replay(prefix="default/db", timeline="1-ab", revision=50, time=TIME, cluster_id="7", highest_revision=57)
DAILY = {"name": "daily", "schedule": "@daily", "destination": {"bucket": "cold"}, "drill": "@daily"}
STREAM = DAILY | {"name": "stream", "destination": {"bucket": "hot"}, "continuous": True}
REBUILD = {"snapshots": [STREAM], **ALLOWED}
AUTOMATIC = make_restore_id("uid-of-db", "snapshot", "900.0")


def selected(id_="r1", warning="", **replay):
    chosen = replace(CHOSEN, replay=replace(REPLAY, **replay), warning=warning)
    outcome = RestoreResult(chosen=chosen)
    return ObservedRestoreJob(name="j", id=id_, part="choose", ended=True, succeeded=True, outcome=outcome)


def with_job(observed, run):
    return replace(observed, restores=replace(observed.restores, runs=(run,)))


def with_state(observed, **changes):
    return replace(observed, record=replace(observed.record, recovery=replace(observed.recovery_state, **changes)))


def options_of(observed):
    """Parse the selection Job's arguments as its program does."""
    return parser().parse_args(applied(observed, "Job")["spec"]["template"]["spec"]["containers"][0]["args"][2:])


@pytest.mark.parametrize(
    ("source", "problem"),
    [
        ({"toRevision": 5, "toLatest": True}, "toRevision cannot be combined with toLatest"),
        ({"toTime": TIME, "before": TIME}, "toTime cannot be combined with before"),
        ({"toLatest": True, "snapshotName": "one"}, "toLatest cannot be combined with snapshotName"),
        ({"toLatest": True, "key": "k"}, "toLatest cannot be combined with key"),
        ({"timeline": "1-ab"}, "timeline requires toRevision, toTime or toLatest"),
        ({"toTime": "2026-02-30T03:00:00Z"}, "toTime is not a valid time"),
        ({"toTime": "2026-11-25T03:00:00"}, "an RFC 3339 time"),
        ({"toRevision": 0}, "toRevision"),
    ],
)
def test_contradictory_source_is_rejected(source, problem):
    manifest = {"metadata": {"name": "back", "namespace": "ns"}, "spec": {"clusterName": "db", "source": source}}
    message = decode(v1_restore.KIND, manifest).problem.message
    assert message.startswith("spec.source")
    assert problem in message


def test_only_a_point_in_time_defaults_to_the_continuous_schedule():
    def source(**fields):
        desired = spec(snapshots=[DAILY, STREAM], restoreFrom=fields)
        found = resolve_source(desired.restore_from, "ns/db", desired.snapshots, {})
        return found.destination.bucket, found.target

    assert source() == source(toLatest=False, beforeRevision=5) == ("cold", None)
    assert source(toRevision=5, timeline="1-ab") == ("hot", RecoveryTarget(revision=5, timeline="1-ab"))


def test_id_of_restore_from_changes_only_with_a_target():
    def id_of(**fields):
        return restore_from_id("uid", spec(restoreFrom=fields).restore_from)

    released = (
        '{"snapshotName":null,"destination":null,"key":null,"before":null,"beforeRevision":null,"bumpRevision":0}'
    )
    assert id_of(bumpRevision=0) == make_restore_id("uid", released)
    assert len({id_of(), id_of(toLatest=True), id_of(toRevision=1), id_of(toRevision=1, timeline="1-a")}) == 4


def test_new_cluster_passes_its_target_to_the_job():
    time = "2026-11-25T04:00:00.123456789+01:00"
    options = options_of(new(restoreFrom={"toTime": time, "timeline": "1-ab"}, snapshots=[DAILY, STREAM]))
    assert (options.bucket, options.to_time, options.timeline, options.best_effort) == ("hot", time, "1-ab", False)


@pytest.mark.parametrize(
    ("source", "succeeds"),
    [
        ({"toLatest": True}, True),
        ({"key": "default/db/1.db"}, True),
        ({"key": "default/other/1.db"}, False),
        ({"destination": {"bucket": "hot", "prefix": "default/other"}}, False),
        ({"destination": {"bucket": "hot", "endpoint": "https://elsewhere"}}, False),
        ({"destination": {"bucket": "cold"}}, False),
    ],
)
def test_new_cluster_asks_for_the_prefix_only_if_it_is_restored_from_its_own(source, succeeds):
    options = options_of(new(restoreFrom=source, snapshots=[STREAM]))
    assert (options.owner, options.owner_uid) == (("default/db", "uid-of-db") if succeeds else ("", ""))


def test_members_replay_what_was_verified():
    active = written_by(analyze(asked(cluster("abc"), selected()))).restoring
    options = parser().parse_args(fetch_args(active)[2:])
    assert (options.sha256, msgspec.json.decode(options.replay, type=Replay)) == (CHOSEN.sha256, REPLAY)


def test_release_0_1_0_keeps_the_replay_and_cannot_restore_the_base_alone():
    state = written_by(analyze(asked(cluster("abc"), selected())))
    stored = json.loads(encode_recovery_state(state))
    known = ("bucket", "key", "size", "sha256", "revision", "version", "time", "hashKv", "compactRevision")
    rewritten = {name: value for name, value in stored["restoring"]["chosen"].items() if name in known}
    assert rewritten["sha256"] != CHOSEN.sha256
    stored["restoring"]["chosen"] = rewritten
    assert decode_recovery_state(json.dumps(stored)) == state


def test_restore_needs_space_for_the_replayed_revisions():
    assert written_by(analyze(asked(cluster("abc"), selected(size=4 << 30)))).restoring is None


def test_bump_exceeds_the_revisions_that_followed_an_earlier_restore():
    def bump(observed, run):
        return written_by(analyze(asked(observed, run))).restoring.bump

    first = cluster("abc")
    serving = replace(first, members=tuple(replace(m, revision=BILLION + 45) for m in first.members))
    recorded = with_state(first, finished=(FinishedRecovery(id="r0", time=TIME, source="k", after=2 * BILLION + 9),))
    assert bump(first, selected()) is None
    assert bump(serving, selected()) == 2 * BILLION
    assert bump(serving, selected(revision=BILLION + 40)) is None
    assert bump(serving, replace(selected(), outcome=RestoreResult(chosen=CHOSEN))) == 2 * BILLION
    assert bump(recorded, selected()) == 3 * BILLION
    assert bump(first, selected(highest_revision=BILLION + 45)) == 2 * BILLION
    explicit = asked(serving, selected())
    request = replace(REQUEST, source=replace(REQUEST.source, bump=0))
    explicit = replace(explicit, restores=replace(explicit.restores, requests=(request,)))
    assert written_by(analyze(explicit)).restoring.bump == 0


def test_result_names_the_revision_the_time_and_the_loss():
    observed = under_way(cluster("abc"), "Restoring")
    chosen = selected(warning="The backup ends before that time").outcome.chosen
    plan = analyze(with_state(observed, restoring=replace(observed.recovery_state.restoring, chosen=chosen)))
    message = next(event.note for event in plan.events if event.reason == "DataRolledBack")
    assert f"timeline 1-ab up to revision 50 ({TIME})" in message
    assert message.endswith("so 7 revisions are lost. The backup ends before that time")
    assert recovery_status(written_by(plan))["recovery"]["message"] == message


@pytest.mark.parametrize(
    ("before", "loss"),
    [
        (0, "later writes are not restored"),
        (40, "later writes are not restored"),
        (51, "so 1 revision is lost"),
        (BILLION + 9, "all later revisions are lost"),
    ],
)
def test_loss_is_counted_only_if_it_is_known(before, loss):
    done = FinishedRecovery(id="r", time=TIME, source="k", snapshot=50, timeline="1-ab", before=before)
    assert describe_recovery(done).endswith(loss)


def test_status_says_what_a_rebuild_has_lost():
    done = FinishedRecovery(id="r", time=TIME, source="db-1", before=52, after=50)
    assert recovery_status(RecoveryState(finished=(done,)))["recovery"]["message"].endswith("2 revisions are lost")


def test_drill_replays_only_a_continuous_schedule():
    def replays(schedule):
        job = applied(cluster("abc", snapshots=[schedule]), "CronJob", [drill_name("db", schedule["name"])])
        arguments = job["spec"]["jobTemplate"]["spec"]["template"]["spec"]["initContainers"][0]["args"]
        return parser().parse_args(arguments[2:]).to_latest

    assert [replays(s) for s in (DAILY, STREAM, STREAM | {"suspend": True})] == [False, True, False]
    assert "up to revision 50" in observe_drill(selected()).note


def test_loss_of_all_volumes_recovers_as_much_of_the_stream_as_possible():
    observed = lost("abc", since=900.0, **REBUILD)
    options = options_of(observed)
    assert (options.bucket, options.to_latest, options.best_effort) == ("hot", True, True)
    assert written_by(analyze(with_job(observed, selected(AUTOMATIC)))).restoring.chosen.replay == REPLAY


def test_stream_that_is_ahead_of_the_survivor_is_restored():
    observed = lost("bc", A, since=900.0, **REBUILD)
    assert (reasons(observed)[0], options_of(observed).to_latest) == ("Verifying", True)
    plan = analyze(with_job(observed, selected(AUTOMATIC)))
    assert ConfirmLoss(("db-1", "db-2")) in confirmations(plan)
    assert (written_by(plan).rebuild, written_by(plan).restoring.chosen.restored_revision) == (None, 50)


def test_full_snapshot_that_is_newer_than_the_stream_and_the_survivor_is_restored():
    newer = msgspec.convert(
        msgspec.to_builtins(CHOSEN) | {"revision": 60, "time": TIME, "clusterId": "7"}, type(CHOSEN)
    )
    run = replace(selected(AUTOMATIC), outcome=RestoreResult(chosen=newer))
    state = written_by(analyze(with_job(lost("bc", A, since=900.0, **REBUILD), run)))
    assert (state.rebuild, state.restoring and state.restoring.chosen) == (None, newer)


RUNNING = ObservedRestoreJob(name="j", id=AUTOMATIC, part="choose", started_at=870.0)


@pytest.mark.parametrize(
    ("run", "warning"),
    [
        (selected(AUTOMATIC, revision=A.revision), ""),
        (selected(AUTOMATIC, cluster_id="8"), ""),
        (replace(selected(AUTOMATIC), outcome=RestoreResult(chosen=CHOSEN)), ""),
        (selected(AUTOMATIC, size=4 << 30), "reaches revision 50, but the volumes are too small"),
        (replace(RUNNING, ended=True, outcome=RestoreResult(message="Access denied")), "be read: Access denied"),
        (replace(RUNNING, stall_reason="ErrImagePull"), "no result in 120 s: ErrImagePull"),
        (replace(RUNNING, started_at=300.0), "no result in 600 s"),
    ],
    ids=["not ahead", "other cluster", "no stream", "too large", "failed", "cannot start", "hangs"],
)
def test_survivor_is_rebuilt_unless_the_stream_is_better(run, warning):
    state = written_by(analyze(with_job(lost("bc", A, since=900.0, **REBUILD), run)))
    assert (state.restoring, state.rebuild.survivor) == (None, "db-0")
    assert warning in state.rebuild.warning if warning else not state.rebuild.warning


def test_rebuild_waits_for_the_job_that_reads_the_stream():
    assert reasons(with_job(lost("bc", A, since=900.0, **REBUILD), RUNNING))[0] == "Verifying"


def test_revisions_that_an_earlier_rebuild_discarded_do_not_replace_the_survivor():
    earlier = FinishedRecovery(id="r0", time="2026-11-25T04:00:00Z", source="db-0", after=3)
    observed = with_state(lost("bc", A, since=900.0, **REBUILD), finished=(earlier,))
    assert written_by(analyze(with_job(observed, selected(AUTOMATIC)))).rebuild is not None


def test_survivor_that_does_not_respond_is_not_replaced_by_the_stream():
    plan = analyze(with_job(lost("bc", since=900.0, now=9000.0, **REBUILD), selected(AUTOMATIC)))
    assert (plan.reasons[0].code, confirmations(plan)) == ("QuorumLost", [])
    assert plan.reasons[0].message.endswith("run `triad restore`, or create an EtcdRestore")
