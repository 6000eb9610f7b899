"""A restore that names no source searches all destinations of its cluster, whoever requests it."""

import pytest
from msgspec.structs import replace

from common.control.plan import Apply
from common.features.backups.schedules.observation import ObservedSnapshots
from etcd_operator.analyze import analyze
from etcd_operator.api import v1, v1_restore, v1_snapshot
from etcd_operator.api.v1 import RestoreFrom, SnapshotTaken
from etcd_operator.restore import controller
from etcd_operator.restore.jobs.restore import parser
from etcd_operator.restore.objects import RESTORE_ID_LABEL, RESTORE_PART_LABEL, RESTORE_SOURCE_LABEL
from etcd_operator.restore.observation import ObservedRestoreJob, resolve_source
from etcd_operator.restore.result import RestoreResult
from tests.support.etcd.observations import cluster, new
from tests.support.etcd.resources import Cluster
from tests.unit.etcd_operator.quorum_loss.test_rules import ALLOWED, A, lost
from tests.unit.etcd_operator.restore.test_stages import CHOSEN, REQUEST, asked, past_staging, written_by

COPY = {"schedule": "@daily", "destination": {"bucket": "far"}}
DAILY = {"name": "daily", "schedule": "@daily", "destination": {"bucket": "cold"}, "copy": COPY}
STREAM = {"name": "stream", "schedule": "@hourly", "destination": {"bucket": "hot"}, "continuous": True}
SCHEDULES = [DAILY, STREAM, STREAM | {"name": "same-place", "continuous": False}]
NOTHING = RestoreResult(reason="SnapshotMissing", message="No usable snapshot")
DENIED = RestoreResult(reason="AccessDenied", message="Access denied")


def at(hour):
    return f"2026-11-25T{hour:02}:00:00Z"


def data(hour, warning=""):
    return RestoreResult(chosen=replace(CHOSEN, time=at(hour), revision=hour * 10, cluster_id="7", warning=warning))


def selection_jobs(plan):
    """Return the labels and the parsed options of each Job, by bucket."""
    manifests = (step.action.object for step in plan.steps if isinstance(step.action, Apply))
    jobs = (job for job in manifests if job["metadata"].get("labels", {}).get(RESTORE_PART_LABEL) == "choose")
    found = {}
    for job in jobs:
        options = parser().parse_args(job["spec"]["template"]["spec"]["containers"][0]["args"][2:])
        found[options.bucket] = job["metadata"]["labels"], options
    return found


def finish(plan, **results):
    """Return the plan's Jobs for these buckets, after they have ended."""
    jobs = selection_jobs(plan)
    return tuple(
        ObservedRestoreJob(
            name=bucket,
            id=jobs[bucket][0][RESTORE_ID_LABEL],
            source_digest=jobs[bucket][0][RESTORE_SOURCE_LABEL],
            part="choose",
            ended=True,
            succeeded=result.chosen is not None,
            outcome=result,
        )
        for bucket, result in results.items()
    )


def after(observed, **results):
    runs = finish(analyze(observed), **results)
    return analyze(replace(observed, restores=replace(observed.restores, runs=runs)))


NEW_CLUSTER = new(restoreFrom={}, snapshots=SCHEDULES)
ALL_LOST = lost("abc", since=900.0, snapshots=SCHEDULES, **ALLOWED)
ONE_SURVIVOR = lost("bc", A, since=900.0, snapshots=SCHEDULES, **ALLOWED)


@pytest.mark.parametrize("observed", [NEW_CLUSTER, ALL_LOST, ONE_SURVIVOR], ids=["new", "all lost", "survivor"])
@pytest.mark.parametrize("newest", ["cold", "hot", "far"])
def test_cluster_restores_from_the_destination_with_the_most_recent_data(observed, newest):
    assert selection_jobs(analyze(observed)).keys() == {"cold", "hot", "far"}
    active = written_by(after(observed, **{"cold": data(2), "hot": data(3), "far": NOTHING, newest: data(5)})).restoring
    assert (active.destination.bucket, active.chosen.revision, active.chosen.warning) == (newest, 50, "")


@pytest.mark.parametrize("observed", [NEW_CLUSTER, ALL_LOST], ids=["new", "all lost"])
def test_cluster_waits_for_every_destination(observed):
    assert after(observed, cold=data(2), hot=data(3)).reasons[0].code == "Verifying"
    reason = after(observed, cold=data(2), hot=data(3), far=DENIED).reasons[0]
    assert reason.code == "RestoreFailed"
    assert "Cannot tell whether s3://far/default/db has the most recent data: Access denied" in reason.message


def test_damage_in_a_destination_that_lost_is_reported():
    plan = after(ALL_LOST, cold=data(4), hot=data(3, "The chain is broken"), far=NOTHING)
    assert written_by(plan).restoring.chosen.warning == "In s3://hot/default/db: The chain is broken"


def test_unreadable_destination_does_not_keep_a_survivor_from_the_backup_that_is_ahead():
    assert after(ONE_SURVIVOR, cold=DENIED, far=NOTHING).reasons[0].code == "Verifying"
    active = written_by(after(ONE_SURVIVOR, cold=DENIED, far=NOTHING, hot=data(3))).restoring
    assert (active.destination.bucket, active.chosen.revision) == ("hot", 30)
    assert active.chosen.warning == "s3://cold/default/db could not be read, and may have later writes"
    rebuild = written_by(after(ONE_SURVIVOR, cold=DENIED, far=DENIED, hot=DENIED)).rebuild
    assert rebuild.warning.endswith("could not be read: Access denied")


def test_snapshot_that_is_ahead_of_the_survivor_is_restored_without_a_continuous_backup():
    observed = lost("bc", A, since=900.0, snapshots=[STREAM | {"continuous": False}], **ALLOWED)
    assert written_by(analyze(observed)).rebuild.survivor == "db-0"
    observed = replace(observed, snapshots=ObservedSnapshots(catalogue=(SnapshotTaken(key="k", revision=30),)))
    assert written_by(after(observed, hot=data(3))).restoring.chosen.revision == 30


async def etcd_restore(source, *snapshots, schedules=SCHEDULES):
    there = Cluster()
    there.add(v1.KIND, "db", {"version": "3.6.16", "snapshots": schedules})
    for bucket, hour in snapshots:
        status = {"phase": "Succeeded", "key": f"default/db/{hour}.db", "completionTime": at(hour)}
        there.add(v1_snapshot.KIND, bucket, {"clusterName": "db", "destination": {"bucket": bucket}}, status)
    key = there.add(v1_restore.KIND, "back", {"clusterName": "db", "source": source})
    return await controller.observe(key, there.world.resource(key), there.world)


def with_results(observed, **results):
    return replace(observed, runs=(*observed.runs, *finish(controller.analyze(observed), **results)))


async def test_etcd_restore_and_its_cluster_agree_on_the_most_recent_data():
    observed = with_results(await etcd_restore({}), cold=data(2), hot=data(5, "The chain is broken"), far=data(1))
    status = controller.analyze(observed).status
    assert (status["revision"], "The chain is broken" in status["message"]) == (50, True)
    running = past_staging(asked(cluster("abc", snapshots=SCHEDULES), *observed.runs), observed.request.id)
    request = replace(observed.request, skip_safety_snapshot=True)
    active = written_by(analyze(replace(running, restores=replace(running.restores, requests=(request,))))).restoring
    assert (active.id, active.destination.bucket, active.chosen.revision) == (request.id, "hot", 50)


async def test_etcd_restore_fails_if_a_destination_is_unreadable_or_all_are_empty():
    observed = await etcd_restore({})
    unreadable = controller.analyze(with_results(observed, cold=data(2), hot=DENIED)).status
    assert unreadable["message"].startswith("AccessDenied: Cannot tell whether s3://hot/default/db")
    empty = controller.analyze(with_results(observed, cold=NOTHING, hot=NOTHING, far=NOTHING)).status
    assert (unreadable["phase"], empty["message"]) == ("Failed", "SnapshotMissing: No usable snapshot")


@pytest.mark.parametrize("source", [{"key": "k"}, {"beforeRevision": 5}, {"destination": {"bucket": "cold"}}])
async def test_named_source_is_looked_up_in_one_destination(source):
    assert selection_jobs(controller.analyze(await etcd_restore(source, ("manual", 9)))).keys() == {"cold"}


async def test_on_demand_snapshot_elsewhere_is_read_only_if_it_is_newer():
    observed = await etcd_restore({}, ("older", 1), ("manual", 4), schedules=[STREAM])
    assert controller.analyze(with_results(observed, hot=data(5))).status["revision"] == 50
    behind = with_results(observed, hot=data(3))
    assert selection_jobs(controller.analyze(behind))["manual"][1].key == "default/db/4.db"
    assert controller.analyze(with_results(behind, manual=data(4))).status["revision"] == 40


async def test_cluster_without_a_schedule_is_restored_from_its_newest_on_demand_snapshot():
    observed = await etcd_restore({}, ("older", 1), ("manual", 4), schedules=[])
    assert selection_jobs(controller.analyze(observed)).keys() == {"manual"}


def test_snapshot_that_an_earlier_release_has_verified_is_still_restored():
    """Its Job has the ID of the restore, and its result has no cluster ID."""
    running = cluster("abc", snapshots=[STREAM])
    source = resolve_source(RestoreFrom(), "default/db", running.spec.snapshots, {})
    run = ObservedRestoreJob(
        name="j", id="r1", part="choose", ended=True, succeeded=True, outcome=RestoreResult(chosen=CHOSEN)
    )
    observed = asked(running, run)
    observed = replace(observed, restores=replace(observed.restores, requests=(replace(REQUEST, source=source),)))
    assert written_by(analyze(observed)).restoring.chosen == CHOSEN
