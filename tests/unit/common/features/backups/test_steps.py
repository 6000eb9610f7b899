"""When the CronJobs of every application are applied, suspended and deleted."""

import pytest
from msgspec.structs import replace

from common.control.admission import Operation, OperationType
from common.control.plan import Apply, Delete, Step
from common.features.backups.schedules.observation import ObservedCronJob, ObservedDrills, ObservedSnapshots
from common.features.backups.steps import schedule_steps
from common.operations.gate import Gate
from tests.support.declared_backups import CRON_JOB, HOURLY, declared_backups

RESTORE = Operation(OperationType.RESTORE, "restore undo")
EXISTING = {
    "snapshots": ObservedSnapshots(schedules=(ObservedCronJob(CRON_JOB, "1", "hourly"),)),
    "drills": ObservedDrills(cron_jobs=(ObservedCronJob("db-drill-snapshot-hourly", "2", "hourly"),)),
}


def suspended(backups, *operations):
    applied = (step.action.object for step in schedule_steps(backups, Gate(operations)))
    return {manifest["metadata"]["name"]: manifest["spec"]["suspend"] for manifest in applied}


def drill_step(schedule, suspend):
    return Step(Apply({"metadata": {"name": "drill"}, "spec": {"suspend": suspend}}), "")


@pytest.mark.parametrize(
    ("restore", "expected"),
    [
        (replace(RESTORE, obstacle="its Secret"), {CRON_JOB: False, "drill": False}),
        (RESTORE, {CRON_JOB: True, "drill": False}),
        (replace(RESTORE, started=True), {CRON_JOB: True, "drill": True}),
    ],
    ids=["blocked", "admitted", "started"],
)
def test_a_restore_suspends_the_snapshots_once_admitted_and_the_drills_once_started(restore, expected):
    backups = declared_backups(schedules=[replace(HOURLY, drill="@daily")], drill_step=drill_step)
    assert suspended(backups, restore) == expected


def test_the_application_can_suspend_one_schedule_or_all():
    schedules = [HOURLY, replace(HOURLY, name="daily")]
    one = declared_backups(schedules=schedules, suspends=lambda schedule: schedule.name == "daily")
    assert list(suspended(one).values()) == [False, True]
    assert list(suspended(declared_backups(schedules=schedules, is_interrupted=True)).values()) == [True, True]


def test_invalid_schedules_keep_their_cron_jobs():
    invalid = replace(HOURLY, schedule="often", drill="seldom")
    assert schedule_steps(declared_backups(schedules=[invalid], drill_step=drill_step, **EXISTING), Gate()) == ()


def test_a_removed_schedule_loses_its_cron_jobs_once_the_cluster_accepts_jobs():
    removed = declared_backups(schedules=[], **EXISTING)
    assert [step.action for step in schedule_steps(removed, Gate())] == [
        Delete("batch/v1", "CronJob", "ns", CRON_JOB, "1"),
        Delete("batch/v1", "CronJob", "ns", "db-drill-snapshot-hourly", "2"),
    ]
    assert schedule_steps(replace(removed, accepts_jobs=lambda: False), Gate()) == ()
