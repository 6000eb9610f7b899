"""DrillFailed covers every schedule, and agrees with the gauge behind the alert RestoreDrillFailed."""

import msgspec
import pytest

from common.features.backups.api import ScheduleWithDrill
from common.features.backups.schedules.cron_times import CronTimes
from common.features.backups.schedules.observation import ObservedCronJob, ObservedDrill, ObservedDrills
from common.features.backups.schedules.rules import drill_condition
from common.features.backups.schedules.schedule_metrics import drill_metrics
from common.text import epoch

DAY = 86400.0
TODAY = epoch("2026-11-25T00:00:00Z")
FAILED = CronTimes(changed=TODAY - 9 * DAY, succeeded=TODAY - DAY + 60, scheduled=TODAY)
PASSED = msgspec.structs.replace(FAILED, succeeded=TODAY + 600)


def observed(*ended, reported=None, **times):
    cron_jobs = tuple(ObservedCronJob(f"db-drill-{name}", name, name, times=one) for name, one in times.items())
    return ObservedDrills(cron_jobs=cron_jobs, ended=ended, reported=reported)


def schedules(*names):
    fields = {"schedule": "@hourly", "drill": "@daily", "destination": {"bucket": "backups"}}
    return [msgspec.convert({"name": name, **fields}, ScheduleWithDrill) for name in names]


def job(name, ended, reason=""):
    return ObservedDrill(name=name, ended=ended, succeeded=not reason, key="k", reason=reason, message="it is cut")


def verdict(drills, *names):
    found = drill_condition(drills, schedules(*names))
    return found.status, found.reason


def test_a_pass_does_not_hide_the_failure_of_another_schedule():
    failure = job("db-drill-cold-1", TODAY + 60, "ChecksumMismatch")
    drills = observed(failure, job("db-drill-hot-1", TODAY + 600), cold=FAILED, hot=PASSED)
    assert verdict(drills, "cold", "hot") == ("True", "ChecksumMismatch")
    assert drill_condition(drills, schedules("cold", "hot")).message == "Schedule cold: it is cut"
    assert drill_metrics(drills.cron_jobs, schedules("cold"))["schedule_failing/drill/cold"] == 1


@pytest.mark.parametrize("reported", [None, {"time": "2026-11-24T00:01:00Z", "key": "k", "succeeded": True}])
def test_a_failed_job_that_expired_unseen_is_reported(reported):
    assert verdict(observed(reported=reported, cold=FAILED), "cold") == ("True", "Failed")


def test_the_cause_of_an_earlier_failure_is_not_given_for_a_later_one():
    drills = observed(job("db-drill-cold-1", TODAY - 2 * DAY, "AccessDenied"), cold=FAILED)
    drills = msgspec.structs.replace(drills, reported={"time": "2026-11-24T00:01:00Z", "key": "k", "succeeded": True})
    assert verdict(drills, "cold") == ("True", "Failed")


def test_a_failure_ends_with_a_pass_of_its_schedule_or_the_removal_of_its_drill():
    passed = job("db-drill-hot-1", TODAY + 600)
    assert verdict(observed(passed, cold=PASSED, hot=PASSED), "cold", "hot") == ("False", "Restored")
    assert verdict(observed(passed, cold=FAILED, hot=PASSED), "hot") == ("False", "Restored")


def test_a_pass_counts_before_its_cron_job_records_it():
    assert verdict(observed(job("drill-now", TODAY + 600), cold=FAILED), "cold") == ("False", "Restored")
    passed = job("db-drill-cold-1", TODAY + 600)
    assert verdict(observed(passed, cold=FAILED, hot=PASSED), "cold", "hot") == ("False", "Restored")


def test_the_next_run_does_not_clear_a_failure_by_starting():
    passed = job("db-drill-hot-1", TODAY + 600)
    retrying = msgspec.structs.replace(FAILED, scheduled=TODAY + DAY, running=True)
    assert verdict(observed(passed, cold=retrying, hot=PASSED), "cold", "hot") == ("Unknown", "NoneYet")
    failure = job("db-drill-cold-1", TODAY + 60, "ChecksumMismatch")
    assert verdict(observed(passed, failure, cold=retrying, hot=PASSED), "cold", "hot") == ("True", "ChecksumMismatch")


@pytest.mark.parametrize("times", [PASSED, msgspec.structs.replace(PASSED, succeeded=TODAY - 5 * DAY, changed=TODAY)])
def test_a_run_after_a_pass_or_a_suspension_changes_nothing(times):
    running = msgspec.structs.replace(times, scheduled=TODAY + DAY, running=True)
    drills = observed(job("db-drill-hot-1", TODAY + 600), cold=running, hot=PASSED)
    assert verdict(drills, "cold", "hot") == ("False", "Restored")
