"""When a schedule's first snapshot starts, and when a failed one is retried."""

import msgspec
import pytest

from common.features.backups.api import ScheduleStatus, SnapshotSchedule
from common.features.backups.schedules.cron_times import CronTimes
from common.features.backups.schedules.first_snapshot import delete_spent_first_snapshots, due_first_snapshot
from common.features.backups.schedules.observation import ObservedCronJob, ObservedRun, ObservedSnapshots
from common.features.backups.schedules.schedule_status import location_id
from common.text import epoch, timestamp

NOON = epoch("2026-03-02T12:00:00Z")
DAILY = msgspec.convert({"name": "d", "schedule": "@daily", "destination": {"bucket": "backups"}}, SnapshotSchedule)
CRON_JOB = ObservedCronJob("db-snapshot-d", "uid", "d", times=CronTimes(changed=NOON))


def run(name="db-snapshot-d-first0a1b2", *, ended, **fields):
    fields = {"location": location_id(DAILY.destination), "started": NOON} | fields
    return ObservedRun(name=name, schedule="d", ended=ended and NOON + ended, **fields)


def due(*runs, after=0, schedule=DAILY, data_since=0.0, **observed):
    snapshots = ObservedSnapshots(runs=runs, schedules=(CRON_JOB,), **observed)
    return due_first_snapshot(snapshots, schedule, CRON_JOB.name, data_since, NOON + after)


@pytest.mark.parametrize(("ended", "retry"), [(5, 35), (400, 800), (10000, 13600)])
def test_a_failure_is_retried_under_another_name_with_a_growing_delay(ended, retry):
    assert not due(run(ended=ended), after=retry - 1)
    assert due(run(ended=ended), after=retry) not in ("", due())


def test_the_failure_of_a_former_destination_does_not_delay_the_corrected_one():
    assert due(run(ended=400, location="typo"), after=401)


def test_no_job_runs_beside_a_scheduled_one():
    assert not due(run("db-snapshot-d-2953", ended=0))
    assert not due(after=12 * 3600 - 30)


def test_a_success_whose_result_was_lost_is_not_repeated():
    assert not due(run(ended=5, succeeded=True), after=600)


def test_a_schedule_that_never_runs_or_cannot_run_takes_none():
    assert not due(schedule=msgspec.structs.replace(DAILY, schedule="0 0 31 2 *"))
    keys = msgspec.structs.replace(DAILY.destination, secret_name="keys")
    assert not due(schedule=msgspec.structs.replace(DAILY, destination=keys), missing_secrets=("keys",))


def test_only_a_restore_outdates_the_snapshot_that_an_earlier_release_has_reported():
    stored = (ScheduleStatus(name="d", destination="s3://backups", newest_time=timestamp(NOON - 600)),)
    assert not due(reported_schedules=stored)
    assert due(reported_schedules=stored, data_since=NOON - 60)


def test_a_job_is_deleted_once_a_later_run_has_finished():
    def deleted(*runs):
        steps = delete_spent_first_snapshots(ObservedSnapshots(runs=runs, schedules=(CRON_JOB,)), "shop")
        return [step.action.name for step in steps]

    first = run(ended=5)
    assert deleted(run("db-snapshot-d-2953", ended=0), first) == []
    assert deleted(run("db-snapshot-d-2954", ended=99), run("db-snapshot-d-2953", ended=50), first) == [first.name]
    assert deleted(run("db-snapshot-d-2954", ended=99), run("my-first-test", ended=5)) == []
