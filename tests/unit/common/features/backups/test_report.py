"""What the backups of every application report in each state."""

import pytest
from msgspec.structs import replace

from common.control.admission import Operation, OperationType
from common.control.plan import Reason
from common.features.backups.report import report_backups
from common.features.backups.schedules.observation import ObservedSnapshots
from common.operations.gate import Gate
from common.replicated.api import SnapshotInfo
from tests.support.declared_backups import HOURLY, declared_backups

TAKEN = SnapshotInfo(key="first", schedule="hourly", time="1970-01-01T00:00:00Z", size=1)
HEALTHY = declared_backups(snapshots=ObservedSnapshots(catalogue=(TAKEN,)))
INVALID = replace(HEALTHY, schedules=[replace(HOURLY, schedule="often")])
REJECTION = Reason("InvalidSpec", "spec.size must be at least 1")


def report(backups, *operations, is_stopped=False, rejection=None):
    gate = Gate(operations)
    return report_backups(backups, gate, is_stopped=is_stopped, is_accepted=rejection is None, rejection=rejection)


def test_the_condition_says_what_the_schedules_wait_for():
    (condition,) = report(HEALTHY, Operation(OperationType.RESTORE, "restore undo", started=True)).conditions
    assert condition.status == "True"
    assert condition.message == "first was taken at 1970-01-01T00:00:00Z. The schedules wait for restore undo"


@pytest.mark.parametrize(("is_stopped", "is_standby"), [(True, False), (False, True)])
def test_an_idle_cluster_lists_its_snapshots_without_a_success_or_a_metric(is_stopped, is_standby):
    plan = report(replace(HEALTHY, is_standby=is_standby), is_stopped=is_stopped)
    assert (plan.conditions, plan.metrics, plan.status["lastSnapshotTime"]) == ((), {}, TAKEN.time)


def test_a_rejected_spec_reports_no_success():
    (condition,) = report(HEALTHY, rejection=REJECTION).conditions
    assert (condition.status, condition.reason) == ("Unknown", "InvalidSpec")


@pytest.mark.parametrize("state", [{}, {"is_stopped": True}, {"rejection": REJECTION}])
def test_a_failure_is_reported_in_every_state(state):
    (condition,) = report(INVALID, **state).conditions
    assert (condition.status, condition.reason) == ("False", "InvalidSchedule")
