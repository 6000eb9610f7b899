"""A schedule that takes no snapshots is not healthy, even if no Job has failed."""

import msgspec
import pytest

from common.features.backups.api import SnapshotSchedule
from common.features.backups.schedules.cron_times import CronTimes
from common.features.backups.schedules.observation import ObservedCronJob, ObservedRun, ObservedSnapshots
from common.features.backups.schedules.rules import snapshot_condition
from common.text import epoch
from etcd_operator.api.v1 import SnapshotTaken


def at(time):
    return epoch(f"2026-03-02T{time}:00Z")


def condition(now, *, changed="08:00", suspended=False, running=False, destination=None, stranded_pod=""):
    """The schedule is hourly, and its last snapshot is from 10:00."""
    fields = {"name": "h", "schedule": "@hourly", "destination": destination or {"bucket": "backups"}}
    scheduled = at("11:00" if running else "10:00")
    times = CronTimes(changed=at(changed), scheduled=scheduled, running=running, suspended=suspended)
    snapshots = ObservedSnapshots(
        catalogue=(SnapshotTaken(key="a.db", schedule="h", time="2026-03-02T10:00:05Z", size=1),),
        runs=(ObservedRun(name="db-h-2", schedule="h", started=scheduled),) if running else (),
        schedules=(ObservedCronJob("db-h", "uid", "h", times=times),),
        stranded_pod=stranded_pod,
    )
    return snapshot_condition(snapshots, [msgspec.convert(fields, SnapshotSchedule)], at(now))


@pytest.mark.parametrize(("running", "cause"), [(True, "Job db-h-2 has not finished"), (False, "No Job is running")])
def test_a_run_has_until_the_next_one_is_due(running, cause):
    assert condition("12:01", running=running).status == "True"
    missed = condition("12:03", running=running)
    assert (missed.status, missed.reason) == ("False", "RunsMissed")
    assert f"its last snapshot is from 2026-03-02T10:00:05Z. {cause}" in missed.message


def test_runs_that_were_suspended_are_not_missed():
    assert condition("20:00", suspended=True).status == "True"
    assert condition("20:00", changed="19:30").status == "True"


def test_a_stranded_pod_is_named_only_if_it_can_hold_the_destination():
    stranded = {"running": True, "stranded_pod": "Pod db-h-1-x is stuck"}
    assert "db-h-1-x" not in condition("12:03", **stranded).message
    assert "db-h-1-x" in condition("12:03", destination={"volume": {"claimName": "backups"}}, **stranded).message
