"""Each task of a schedule reports whether it fails, and when it is overdue."""

import json

import msgspec
import pytest

from common.control.plan import Apply
from common.features.backups.api import ScheduleWithDrill
from common.features.backups.schedules.cron_times import CronTimes
from common.features.backups.schedules.observation import ObservedCronJob
from common.features.backups.schedules.schedule_metrics import ScheduledTask, drill_metrics
from common.kube.objects import CronJob
from common.kube.resource import CRON_JOB
from common.text import epoch
from etcd_operator.api import v1
from tests.support.etcd.resources import CLUSTER, HOURLY, Cluster

DEADLINE = "schedule_deadline_timestamp_seconds"


def march(time):
    return f"2026-03-{time}:00Z"


def gauges(schedule, *cron_jobs, zone=None):
    times = [CronTimes(**{name: epoch(march(time)) for name, time in one.items()}) for one in cron_jobs]
    task = ScheduledTask(task="t", name="n", schedule=schedule, time_zone=zone, cron_jobs=times, failing=False)
    return {name.removesuffix("/t/n"): value for name, value in task.metrics().items()}


@pytest.mark.parametrize(
    ("schedule", "cron_job", "deadline"),
    [
        pytest.param("@hourly", {"changed": "02T10:30"}, "02T12:00", id="new"),
        pytest.param("@every 20m", {"succeeded": "02T10:30"}, "02T11:10", id="period"),
        pytest.param("0 2 * * 1-5", {"succeeded": "06T02:05"}, "09T08:00", id="weekend"),
        pytest.param("@daily", {"succeeded": "02T00:05", "changed": "20T09:00"}, "21T06:00", id="resumed"),
        pytest.param("@daily", {"scheduled": "02T00:00", "changed": "02T05:00"}, "02T06:00", id="edited while stuck"),
    ],
)
def test_the_deadline_follows_the_cron_expression(schedule, cron_job, deadline):
    assert gauges(schedule, cron_job)[DEADLINE] == epoch(march(deadline))


def test_the_deadline_follows_the_time_zone():
    assert gauges("@daily", {"changed": "02T10:00"}, zone="Asia/Tokyo")[DEADLINE] == epoch(march("02T21:00"))


def test_the_success_of_a_fallback_cron_job_alone_does_not_count():
    assert gauges("@hourly", {"succeeded": "02T10:01"}, {"succeeded": "09T10:01"})[DEADLINE] == epoch(march("02T12:00"))


@pytest.mark.parametrize("schedule", ["often", "0 0 30 2 *"])
def test_a_schedule_that_never_runs_has_no_deadline(schedule):
    assert DEADLINE not in gauges(schedule)


async def scheduled(*schedules):
    there = Cluster()
    key = there.add(v1.KIND, "db", CLUSTER | {"snapshots": list(schedules)})
    manifests = (step.action.object for step in (await there.plan(key)).steps if isinstance(step.action, Apply))
    return there, key, {manifest["metadata"]["name"]: manifest for manifest in manifests}


async def test_a_schedule_that_never_succeeded_fails_on_its_own():
    there, key, manifests = await scheduled(
        HOURLY, HOURLY | {"name": "other"}, HOURLY | {"name": "off", "suspend": True}
    )
    there.ran(manifests["db-snapshot-hourly"], '{"reason": "AccessDenied"}', name="j", over="Failed")
    metrics = (await there.plan(key)).metrics
    assert metrics["schedule_failing/snapshot/hourly"] == 1
    assert metrics["schedule_last_success_timestamp_seconds/snapshot/hourly"] == 0
    assert metrics["schedule_failing/snapshot/other"] == 0
    assert "schedule_failing/snapshot/off" not in metrics


async def test_a_patch_of_the_cron_job_does_not_move_the_deadline_of_a_copy():
    there, key, manifests = await scheduled(HOURLY | {"copy": {"schedule": "@daily", "destination": {"bucket": "two"}}})
    manifest = manifests["db-copy-hourly"]
    writes = [{"time": march("02T10:00"), "operation": "Apply"}, {"time": march("09T10:00"), "operation": "Update"}]
    manifest["metadata"]["managedFields"] = writes
    there.world.store(CRON_JOB).put(msgspec.json.decode(json.dumps(manifest), type=CronJob))
    assert (await there.plan(key)).metrics[f"{DEADLINE}/copy/hourly"] == epoch(march("03T06:00"))


def test_a_later_drill_of_another_schedule_does_not_hide_a_failed_one():
    times = {
        "failed": CronTimes(scheduled=100),
        "passed": CronTimes(scheduled=200, succeeded=210),
        "running": CronTimes(scheduled=300, running=True),
        "waiting": CronTimes(suspended=True),
    }
    cron_jobs = [ObservedCronJob(name, "uid", name, times=one) for name, one in times.items()]
    schedules = [msgspec.convert(HOURLY | {"name": name, "drill": "@daily"}, ScheduleWithDrill) for name in times]
    metrics = drill_metrics(cron_jobs, schedules)
    assert [metrics.get(f"schedule_failing/drill/{name}") for name in times] == [1, 0, 0, None]
