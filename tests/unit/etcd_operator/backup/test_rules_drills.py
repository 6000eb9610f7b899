"""Restore drills run in a CronJob and are reported in the status."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.plan import Delete
from common.features.backups.formats.result import MAX_LISTED_SNAPSHOTS
from common.features.backups.schedules.observation import ObservedCronJob, ObservedDrills, ObservedRun
from etcd_operator.analyze import analyze
from etcd_operator.api.v1 import SnapshotTaken
from etcd_operator.api.v1_stream import ContinuousBackupStatus
from etcd_operator.cluster.observation import Observation
from etcd_operator.restore.observation import ObservedRestoreJob, RestoreObservation
from etcd_operator.restore.observe import observe_drill
from etcd_operator.restore.observe_earlier_formats import reported_drill
from etcd_operator.restore.result import RestoreResult, SelectedSnapshot
from tests.support.etcd import streams
from tests.support.etcd.observations import applied, cluster

CHOSEN = SelectedSnapshot(bucket="b", key="default/db/1.db", size=1, sha256="s", revision=41)


def drilled(*runs: ObservedRestoreJob, drill: str | None = "@daily", **observed: Any) -> Observation:
    schedule: dict[str, Any] = {
        "name": "h",
        "schedule": "@hourly",
        "destination": {"bucket": "backups", "secretName": "s3"},
    }
    if drill is not None:
        schedule["drill"] = drill
    restores = RestoreObservation(
        image="ours", drills=ObservedDrills(ended=tuple(map(observe_drill, runs)), **observed)
    )
    return msgspec.structs.replace(cluster("abc", snapshots=[schedule]), restores=restores)


def run(at: float, **fields: Any) -> ObservedRestoreJob:
    return ObservedRestoreJob(name=f"d{at}", id="", part="drill", schedule="h", ended=True, ended_at=at, **fields)


def condition(observed: Observation) -> tuple[str, str]:
    found = next(c for c in analyze(observed).conditions if c.type == "DrillFailed")
    return found.status, found.reason


def test_etcd_of_a_drill_gets_the_resources_of_a_member_if_the_job_has_some() -> None:
    member = {"limits": {"cpu": "2", "memory": "4Gi"}}
    job = {"limits": {"cpu": "1", "memory": "256Mi"}}

    def limits(**jobs: Any) -> dict[str, Any]:
        schedules = msgspec.to_builtins(drilled().spec.snapshots)
        observed = cluster("abc", snapshots=schedules, resources=member, jobs=jobs)
        (drill,) = (
            step.action.object
            for step in analyze(msgspec.structs.replace(observed, restores=drilled().restores)).steps
            if step.action.object["kind"] == "CronJob" and "drill" in step.action.object["metadata"]["name"]
        )
        pod = drill["spec"]["jobTemplate"]["spec"]["template"]["spec"]
        return {c["name"]: c["resources"].get("limits") for c in (*pod["initContainers"], *pod["containers"])}

    assert not any(limits().values())
    assert limits(podTemplate={"spec": {"containers": [{"name": "job", "resources": job}]}}) == {
        **dict.fromkeys(("bring", "access", "restore"), job["limits"]),
        **dict.fromkeys(("put", "etcd"), member["limits"]),
    }


def test_the_newest_snapshot_is_restored_by_the_version_of_the_cluster_and_compared() -> None:
    spec = applied(drilled(), "CronJob", ["db-drill-snapshot-h"])["spec"]
    assert spec["schedule"] == "@daily"
    pod = spec["jobTemplate"]["spec"]["template"]["spec"]
    bring, put, access, etcd = pod["initContainers"]
    assert access["args"][:3] == ["etcd_operator", "restore", "access"]
    assert "--prefix=default/db" in bring["args"]
    assert put["image"] == etcd["image"] == "quay.io/coreos/etcd:v3.6.16"
    assert put["args"][:2] == ["snapshot", "restore"]
    assert etcd["restartPolicy"] == "Always"
    assert pod["containers"][0]["args"][:3] == ["etcd_operator", "restore", "compare"]
    assert pod["volumes"][0] == {"name": "data", "emptyDir": {}}


def test_drill_cron_job_exists_only_while_it_is_requested() -> None:
    observed = drilled(drill=None, cron_jobs=(ObservedCronJob("db-drill-snapshot-h", "u", "h"),))
    gone = [s.action for s in analyze(observed).steps if isinstance(s.action, Delete)]
    assert [(g.kind, g.name) for g in gone] == [("CronJob", "db-drill-snapshot-h")]
    assert not any(c.type == "DrillFailed" for c in analyze(observed).conditions)


def test_last_drill_is_reported() -> None:
    failed = run(100.0, outcome=RestoreResult(reason="ChecksumMismatch", message="it is cut"))
    good = run(200.0, succeeded=True, outcome=RestoreResult(chosen=CHOSEN, revision=41))
    assert condition(drilled()) == ("Unknown", "NoneYet")
    assert condition(drilled(failed)) == ("True", "ChecksumMismatch")
    assert condition(drilled(failed, good)) == ("False", "Restored")
    assert analyze(drilled(good)).status["drill"]["key"] == "default/db/1.db"


@pytest.mark.parametrize("succeeded", [True, False])
def test_drill_result_outlives_its_job(succeeded: bool) -> None:
    reported = {"time": "2026-11-25T03:00:00Z", "key": "k", "succeeded": succeeded, "message": "Reason: words"}
    assert analyze(drilled(reported=reported)).status["drill"] == reported
    assert condition(drilled(reported=reported))[0] == ("False" if succeeded else "True")


def test_invalid_drill_schedule_is_reported_and_not_applied() -> None:
    observed = drilled(drill="whenever")
    assert condition(observed) == ("Unknown", "InvalidSchedule")
    assert "db-drill-snapshot-h" not in str(analyze(observed).steps)


def test_the_status_says_what_a_successful_drill_did_not_compare() -> None:
    outcome = RestoreResult(chosen=CHOSEN, revision=41, message="Only the revision was compared")
    plan = analyze(drilled(run(100.0, succeeded=True, outcome=outcome)))
    assert (plan.status["drill"]["succeeded"], plan.status["drill"]["unchecked"]) == (True, outcome.message)
    (message,) = (c.message for c in plan.conditions if c.type == "DrillFailed")
    assert message.endswith("the drill was incomplete: Only the revision was compared")


def test_stored_result_of_an_earlier_release_says_what_it_did_not_compare() -> None:
    stored = {"succeeded": True, "message": "Restored 1.db. Only the revision was compared: no credentials"}
    assert reported_drill({"drill": stored}) == stored | {"unchecked": "Only the revision was compared: no credentials"}
    assert "unchecked" not in reported_drill({"drill": stored | {"message": "Restored 1.db"}})


def drill_waits(observed, **snapshots):
    observed = msgspec.structs.replace(observed, snapshots=msgspec.structs.replace(observed.snapshots, **snapshots))
    return applied(observed, "CronJob", ["db-drill-snapshot-h"])["spec"]["suspend"]


@pytest.mark.parametrize(
    ("catalogue", "waits"),
    [
        ([], True),
        ([SnapshotTaken(key="default/db/1.db", schedule="h")], False),
        ([SnapshotTaken(key="default/db/1.db")], False),
        ([SnapshotTaken(key="elsewhere/1.db")], True),
        ([SnapshotTaken(key="default/db/1.db", schedule="other")], True),
        ([SnapshotTaken(key="default/db/1.db", schedule="other")] * MAX_LISTED_SNAPSHOTS, False),
    ],
)
def test_drill_waits_for_the_first_snapshot(catalogue, waits):
    assert drill_waits(drilled(), catalogue=tuple(catalogue)) is waits


def test_drill_does_not_wait_for_a_schedule_that_fails_or_is_suspended():
    assert not drill_waits(drilled(), runs=(ObservedRun(name="failed", schedule="h", ended=1.0),))
    assert not drill_waits(cluster(snapshots=[streams.schedule("h", drill="@daily", suspend=True)]))


def test_drill_of_a_continuous_backup_waits_for_a_recoverable_window():
    observed = streams.streaming(streams.schedule("h", drill="@daily"))
    assert drill_waits(observed)
    reported = msgspec.convert(analyze(observed).status["continuousBackup"], tuple[ContinuousBackupStatus, ...])
    recoverable = msgspec.structs.replace(observed.streams, previous=reported)
    assert not drill_waits(msgspec.structs.replace(observed, streams=recoverable))
