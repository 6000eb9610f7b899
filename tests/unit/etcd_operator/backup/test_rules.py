"""Snapshot schedules, and their conditions and events."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from common.control.plan import Apply, Condition, Delete, Event
from common.features.backups.formats.result import MAX_LISTED_SNAPSHOTS
from common.features.backups.schedules import rules
from common.features.backups.schedules.observation import ObservedCronJob, SnapshotOutcome
from common.features.backups.schedules.rules import snapshot_metrics, snapshot_status
from common.features.backups.workloads.jobs import (
    MAX_CRON_JOB_NAME_LENGTH,
    MAX_JOB_NAME_LENGTH,
    cron_job_name,
    drill_name,
    job_name,
)
from common.text import epoch
from etcd_operator.analyze import analyze
from etcd_operator.api.v1 import SnapshotTaken
from etcd_operator.backup.objects import snapshot_job
from etcd_operator.backup.observation import BackupObservation, ObservedSnapshotJob
from etcd_operator.backup.rules import etcd_backups
from etcd_operator.cluster.observation import Observation
from tests.support.etcd.observations import cluster

NOON = "2026-11-25T12:00:00Z"
ONE = "2026-11-25T13:00:00Z"


def schedule(name: str = "hourly", when: str = "@hourly", **fields: Any) -> dict[str, Any]:
    return {"name": name, "schedule": when, "destination": {"bucket": "snaps", "secretName": "s3"}, **fields}


def taken(time: str = NOON, revision: int = 7, name: str = "hourly") -> SnapshotTaken:
    return SnapshotTaken(key=f"default/db/{time}-{revision}.db", schedule=name, time=time, revision=revision, size=99)


def good(time: str = NOON, name: str = "hourly", **fields: Any) -> ObservedSnapshotJob:
    at = epoch(time)
    return ObservedSnapshotJob(
        name=f"db-{name}-{time[11:13]}", schedule=name, started=at, ended=at + 5, succeeded=True,
        taken=taken(time, name=name), outcome=SnapshotOutcome(), **fields,
    )  # fmt: skip


def bad(time: str = NOON, reason: str = "AccessDenied", name: str = "hourly") -> ObservedSnapshotJob:
    at = epoch(time)
    return ObservedSnapshotJob(
        name=f"db-{name}-{time[11:13]}", schedule=name, started=at, ended=at + 5, reason=reason, message="no",
    )  # fmt: skip


def observation(*schedules: dict[str, Any], now: str = ONE, **snapshots: Any) -> Observation:
    world = cluster("abc", snapshots=list(schedules))
    return msgspec.structs.replace(world, now=epoch(now), snapshots=BackupObservation(**snapshots))


def snapshot_condition(world: Observation) -> Condition | None:
    return rules.snapshot_condition(world.snapshots, world.spec.snapshots, world.now)


def events_of(world: Observation) -> tuple[Event, ...]:
    return rules.snapshot_events(world.snapshots, etcd_backups(world).describe)


def cron_jobs(world: Observation) -> dict[str, Any]:
    applied = [s.action.object for s in analyze(world).steps if isinstance(s.action, Apply)]
    return {m["metadata"]["name"]: m for m in applied if m["kind"] == "CronJob"}


def snapshot_state(world: Observation) -> tuple[str, str]:
    condition = snapshot_condition(world)
    assert condition is not None
    return condition.status, condition.reason


def test_each_schedule_is_a_cron_job() -> None:
    made = cron_jobs(observation(schedule(), schedule("weekly", "0 3 * * 0", suspend=True)))
    assert {n: (m["spec"]["schedule"], m["spec"]["suspend"]) for n, m in made.items()} == {
        "db-snapshot-hourly": ("@hourly", False),
        "db-snapshot-weekly": ("0 3 * * 0", True),
    }
    assert all(m["spec"]["concurrencyPolicy"] == "Forbid" for m in made.values())


def test_invalid_schedule_blocks_only_itself() -> None:
    world = observation(schedule(), schedule("typo", "every hour"))
    assert list(cron_jobs(world)) == ["db-snapshot-hourly"]
    assert snapshot_state(world) == ("False", "InvalidSchedule")
    assert not analyze(world).refused


def test_cron_job_keeps_running_when_its_schedule_becomes_invalid() -> None:
    world = observation(schedule(when="oops"), schedules=(ObservedCronJob("db-snapshot-hourly", "u", "hourly"),))
    assert not [s for s in analyze(world).steps if isinstance(s.action, Delete)]


def test_cron_job_of_a_removed_schedule_is_deleted() -> None:
    world = observation(schedules=(ObservedCronJob("db-snapshot-hourly", "u", "hourly"),))
    (gone,) = [s.action for s in analyze(world).steps if isinstance(s.action, Delete)]
    assert (gone.kind, gone.name, gone.uid) == ("CronJob", "db-snapshot-hourly", "u")


def test_a_paused_cluster_keeps_its_schedules_as_they_are() -> None:
    world = observation(schedule(), schedules=(ObservedCronJob("db-snapshot-old", "u", "old"),))
    paused = msgspec.structs.replace(world, spec=msgspec.structs.replace(world.spec, paused=True))
    assert analyze(paused).steps == ()


def test_snapshot_pods_are_not_members() -> None:
    labels = cron_jobs(observation(schedule()))["db-snapshot-hourly"]["spec"]["jobTemplate"]["spec"]["template"][
        "metadata"
    ]
    assert labels["labels"]["app.kubernetes.io/name"] != "etcd"
    assert "etcd_cluster" not in labels["labels"]


def test_job_manifest_contains_no_secret_value() -> None:
    pod = cron_jobs(observation(schedule()))["db-snapshot-hourly"]["spec"]["jobTemplate"]["spec"]["template"]["spec"]
    (container,) = pod["containers"]
    assert "env" not in container
    assert pod["volumes"][0]["secret"]["secretName"] == "s3"
    assert pod["automountServiceAccountToken"] is False


@pytest.mark.parametrize(
    ("world", "says"),
    [
        (observation(schedule()), ("Unknown", "NoneYet")),
        (observation(schedule(), runs=(good(),), catalogue=(taken(),)), ("True", "Verified")),
        (observation(schedule(), runs=(bad(ONE), good()), catalogue=(taken(),)), ("False", "AccessDenied")),
        (observation(schedule(), runs=(good(ONE), bad()), catalogue=(taken(ONE),)), ("True", "Verified")),
        (observation(schedule(), missing_secrets=("s3",)), ("False", "SecretMissing")),
        (observation(schedule(), schedule("b"), runs=(good(ONE), bad(NOON, "NoQuorum", "b"))), ("False", "NoQuorum")),
    ],
)
def test_the_condition_follows_the_newest_run_of_each_schedule(world: Observation, says: tuple[str, str]) -> None:
    assert snapshot_state(world) == says


def test_a_pod_that_does_not_start_is_reported_after_a_while() -> None:
    run = ObservedSnapshotJob(name="r", schedule="hourly", started=epoch(NOON), complaint="ErrImagePull: no")
    assert snapshot_state(observation(schedule(), runs=(run,), now="2026-11-25T12:00:30Z")) == ("Unknown", "NoneYet")
    assert snapshot_state(observation(schedule(), runs=(run,), now=ONE)) == ("False", "DoesNotStart")


def test_nothing_is_reported_without_a_schedule() -> None:
    assert snapshot_condition(observation()) is None
    assert snapshot_condition(observation(schedule(suspend=True), runs=(bad(),))) is None


def test_each_finished_run_is_reported_once() -> None:
    events = events_of(observation(schedule(), runs=(good(ONE), bad())))
    assert [(n.level, n.reason) for n in events] == [("Warning", "SnapshotFailed"), ("Normal", "SnapshotTaken")]
    reported = observation(schedule(), runs=(good(ONE), bad()), reported=(taken(ONE),))
    assert events_of(reported) == ()


def test_failure_is_reported_once_until_a_success() -> None:
    first = observation(schedule(), runs=(bad(ONE), bad()))
    condition = snapshot_condition(first)
    assert condition is not None
    assert len(events_of(first)) == 2
    names = frozenset({"db-hourly-13", "db-hourly-12"})
    assert all(name in condition.message for name in names)
    assert events_of(observation(schedule(), runs=(bad(ONE), bad()), reported_failures=names)) == ()


def test_snapshot_deleted_by_retention_is_not_reported_again() -> None:
    assert events_of(observation(schedule(), runs=(good(ONE), good()), reported=(taken(ONE),))) == ()


def test_snapshot_dropped_from_a_full_status_is_not_reported_again() -> None:
    """Twenty snapshots of a frequent schedule displace those of a daily one, whose Jobs remain for days."""
    often = tuple(taken(f"2026-11-25T13:{i:02}:00Z", name="often") for i in range(MAX_LISTED_SNAPSHOTS))
    runs = (good("2026-11-25T11:00:00Z", "daily"), bad("2026-11-25T10:00:00Z", name="daily"))
    assert events_of(observation(schedule("daily"), schedule("often"), runs=runs, reported=often)) == ()
    late = good("2026-11-25T14:00:00Z", "daily")
    assert len(events_of(observation(schedule("daily"), schedule("often"), runs=(late, *runs), reported=often))) == 1


def test_failure_after_the_upload_is_a_warning() -> None:
    run = msgspec.structs.replace(good(), outcome=SnapshotOutcome(warning="StorageError: no"))
    assert [n.reason for n in events_of(observation(schedule(), runs=(run,)))] == [
        "SnapshotTaken",
        "RetentionFailed",
    ]


def test_status_and_metrics_come_from_the_catalogue() -> None:
    world = observation(schedule(), catalogue=(taken(ONE, 9), taken()))
    assert snapshot_status(world.snapshots)["lastSnapshotTime"] == ONE
    assert [s["revision"] for s in snapshot_status(world.snapshots)["snapshots"]] == [9, 7]
    assert snapshot_metrics(world.snapshots) == {
        "snapshot_last_success_timestamp_seconds": epoch(ONE), "snapshot_size_bytes": 99.0,
    }  # fmt: skip
    assert snapshot_metrics(observation(schedule()).snapshots) == {}


def test_on_demand_job_uses_the_destination_of_the_first_schedule() -> None:
    made = snapshot_job(observation(schedule()), "db-before-3-7")
    assert made is not None
    assert made["metadata"]["name"] == "db-before-3-7"
    assert "--bucket=snaps" in made["spec"]["template"]["spec"]["containers"][0]["args"]
    assert snapshot_job(observation(), "db-before-3-7") is None


def test_names_fit_and_never_collide() -> None:
    assert cron_job_name("db", "hourly") == "db-snapshot-hourly"
    assert cron_job_name("a-snapshot-b", "c") != cron_job_name("a", "b-snapshot-c")
    assert cron_job_name("a-snapshot", "b") != cron_job_name("a", "snapshot-b")
    for base, when in (("a", "c"), ("a" * 40, "c" * 20)):
        assert drill_name(base, when) != cron_job_name(f"{base}-drill", when)
    for cluster_name in ("a" * 52, "a" * 40):
        names = {cron_job_name(cluster_name, s) for s in ("s" * 20, "s" * 19 + "t")}
        assert len(names) == 2
        assert all(len(n) <= MAX_CRON_JOB_NAME_LENGTH for n in names)
    assert job_name("one", "etcdsnapshot") == "one-etcdsnapshot"
    long = {job_name("a" * 200 + end, "etcdsnapshot") for end in "xy"}
    assert len(long) == 2
    assert all(len(n) <= MAX_JOB_NAME_LENGTH for n in long)
    assert job_name("a.b", "etcdsnapshot") != job_name("a-b", "etcdsnapshot")
