"""What a cluster reports about its scheduled copy."""

import json

import msgspec
import pytest
from msgspec.structs import replace

from common.cli.preview.retention import retention_losses
from common.control.plan import Apply, Delete
from common.control.spec.retained import Retained, protect_retained
from common.features.backups.api import SnapshotSchedule
from common.features.backups.schedules.limits import schedule_limits
from common.kube.objects import CronJob
from common.kube.resource import CRON_JOB, JOB
from common.text import epoch
from etcd_operator.api import v1
from tests.support.etcd.resources import CLUSTER, END, HOURLY, START, Cluster

COPY = {"schedule": "@daily", "destination": {"bucket": "second"}, "retention": {"count": 3}}
NAME = "db-copy-hourly"


def add(there, status=None, **fields):
    return there.add(v1.KIND, "db", CLUSTER | {"snapshots": [HOURLY | {"copy": COPY | fields}]}, status)


def cron_job(plan):
    manifests = (step.action.object for step in plan.steps if isinstance(step.action, Apply))
    return next((manifest for manifest in manifests if manifest["metadata"]["name"] == NAME), None)


def condition(plan):
    return next(found for found in plan.conditions if found.type == "CopiesSucceed")


async def after_run(suspended=False, **result):
    there = Cluster()
    key = add(there)
    manifest = cron_job(await there.plan(key))
    manifest["spec"]["suspend"] = suspended
    there.world.store(CRON_JOB).put(msgspec.json.decode(json.dumps(manifest), type=CronJob))
    there.ran(manifest, json.dumps(result), name="j", over="Failed" if "reason" in result else "Complete")
    job = there.world.store(JOB).get("default", "j")
    annotations = manifest["spec"]["jobTemplate"]["metadata"]["annotations"]
    there.world.store(JOB).put(replace(job, metadata=replace(job.metadata, annotations=annotations)))
    return there, key


@pytest.mark.parametrize(
    ("schedule", "retention", "copy", "misses"),
    [
        ("@hourly", {"count": 23}, "@daily", True),
        ("@hourly", {"count": 24}, "@daily", False),
        ("@hourly", {"maxAge": "12h"}, "@daily", True),
        ("@hourly", {"maxAge": "1d"}, "@daily", False),
        ("@hourly", {}, "@yearly", False),
        ("@daily", {"maxAge": "1h"}, "30 3 * * *", False),
        ("@daily", {"maxAge": "4w"}, "@monthly", True),
        ("@hourly", {"count": 30}, "30 * * * 1-5", True),
        ("0 * * * 1-5", {"count": 2}, "30 * * * 1-5", False),
        ("@every 10m", {"count": 3}, "@every 1h", True),
        ("@every 20s", {"count": 1}, "@every 20s", False),
        ("* * * * *", {"count": 1}, "* * * * *", False),
        ("0 0 30 2 *", {"count": 1}, "@daily", False),
    ],
)
async def test_a_copy_that_misses_snapshots_is_reported_and_keeps_running(schedule, retention, copy, misses):
    there = Cluster()
    source = HOURLY | {"schedule": schedule, "retention": retention, "copy": COPY | {"schedule": copy}}
    plan = await there.plan(there.add(v1.KIND, "db", CLUSTER | {"snapshots": [source]}))
    expected = ("False", "CopyMissesSnapshots") if misses else ("Unknown", "NoneYet")
    assert (condition(plan).status, condition(plan).reason) == expected
    assert cron_job(plan) is not None


async def test_a_success_outlives_its_job():
    there, key = await after_run(newest=START)
    await there.report(key)
    there.world.store(JOB).discard("default", "j")
    plan = await there.plan(key)
    assert (condition(plan).status, plan.status["copies"][0]["newestSnapshotTime"]) == ("True", START)
    assert (plan.metrics["copy_failing"], plan.metrics["copy_last_success_timestamp_seconds"]) == (0, epoch(END))


async def test_a_failure_has_one_event_and_outlives_its_job():
    there, key = await after_run(reason="AccessDenied", message="no")
    assert [event.reason for event in (await there.plan(key)).events] == ["BackupCopyFailed"]
    await there.report(key)
    assert (await there.plan(key)).events == ()
    there.world.store(JOB).discard("default", "j")
    plan = await there.plan(key)
    assert (condition(plan).reason, plan.metrics["copy_failing"]) == ("AccessDenied", 1)


@pytest.mark.parametrize(
    ("run", "expected"),
    [
        ({}, ("Unknown", "NoneYet")),
        ({"newest": START, "suspended": True}, ("Unknown", "CopySuspended")),
        ({"newest": START, "warning": "AccessDenied: no"}, ("True", "RetentionFailed")),
    ],
)
async def test_the_condition_says_what_a_successful_job_left_undone(run, expected):
    there, key = await after_run(**run)
    found = condition(await there.plan(key))
    assert (found.status, found.reason) == expected


async def test_a_new_destination_does_not_inherit_the_success_of_the_old_one():
    there, key = await after_run(newest=START)
    add(there, await there.report(key), destination={"bucket": "third"})
    assert condition(await there.plan(key)).reason == "NoneYet"


async def test_the_cron_job_is_deleted_with_the_copy():
    there, key = await after_run(newest=START)
    there.add(v1.KIND, "db", CLUSTER)
    assert [step.action.name for step in (await there.plan(key)).steps if isinstance(step.action, Delete)] == [NAME]


@pytest.mark.parametrize(
    ("fields", "field"),
    [
        ({"schedule": "61 * * * *"}, "schedule"),
        ({"destination": {"bucket": "snaps"}}, "destination"),
        ({"destination": {"bucket": "snaps", "prefix": "default/db/copy"}}, "destination"),
        ({"destination": {"bucket": "two", "clientEncryption": {"secretName": "k"}}}, "destination.clientEncryption"),
    ],
)
async def test_an_invalid_copy_is_reported_and_does_not_stop_the_cluster(fields, field):
    there = Cluster()
    plan = await there.plan(add(there, **fields))
    assert [finding.field for finding in condition(plan).findings] == [f"spec.snapshots[0].copy.{field}"]
    assert (cron_job(plan), plan.rejects_spec) == (None, False)


async def test_a_missing_secret_is_reported():
    there = Cluster()
    key = add(there, destination={"bucket": "second", "secretName": "keys"})
    assert condition(await there.plan(key)).reason == "SecretMissing"
    there.secret("keys")
    assert condition(await there.plan(key)).reason == "NoneYet"


def keeping(count):
    return [msgspec.convert(HOURLY | {"copy": COPY | {"retention": {"count": count}}}, SnapshotSchedule)]


async def test_a_longer_retention_protects_in_every_state_and_a_shorter_one_is_predicted():
    there = Cluster()
    manifest = cron_job(await there.plan(add(there)))
    assert "--keep=7" in str(protect_retained(manifest, Retained(backups=schedule_limits(keeping(7)))))
    (loss,) = retention_losses("EtcdCluster", "db", keeping(3), keeping(2))
    assert "the copy of schedule hourly deletes its snapshots beyond the newest 2" in str(loss)
