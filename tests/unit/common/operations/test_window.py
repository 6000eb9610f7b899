"""When maintenance windows are open, and how deferred work is reported."""

import pytest

from common.control.plan import Condition, Plan
from common.operations.window import Window, report_window, window_at
from common.text import epoch, timestamp
from common.workload.maintenance_window import MaintenanceWindow

SATURDAY = MaintenanceWindow(schedule="0 2 * * sat", duration="4h", time_zone="Europe/Berlin")


def state(now, *windows, until=""):
    found = window_at(windows, epoch(now), epoch(until))
    return "closed" if found.is_closed else "open", timestamp(found.changes_at)


@pytest.mark.parametrize(
    ("now", "expected"),
    [
        ("2027-01-02T00:59:59Z", ("closed", "2027-01-02T01:00:00Z")),
        ("2027-01-02T01:00:00Z", ("open", "2027-01-02T05:00:00Z")),
        ("2027-01-02T04:59:59Z", ("open", "2027-01-02T05:00:00Z")),
        ("2027-01-02T05:00:00Z", ("closed", "2027-01-09T01:00:00Z")),
        ("2027-07-01T00:00:00Z", ("closed", "2027-07-03T00:00:00Z")),
    ],
)
def test_window_follows_its_time_zone(now, expected):
    assert state(now, SATURDAY) == expected


def test_window_spans_midnight():
    assert state("2027-01-03T01:00:00Z", MaintenanceWindow(schedule="0 22 * * 6", duration="1d"))[0] == "open"


def test_window_opens_once_when_the_clocks_change():
    nightly = MaintenanceWindow(schedule="30 2 * * *", duration="10m", time_zone="Europe/Berlin")
    assert state("2027-03-28T00:00:00Z", nightly) == ("closed", "2027-03-28T01:30:00Z")  # 02:30 does not exist
    assert state("2027-10-31T00:45:00Z", nightly) == ("closed", "2027-11-01T01:30:00Z")  # 02:30 comes twice


def test_earliest_of_several_windows_counts():
    leap_day = MaintenanceWindow(schedule="0 0 29 2 *", duration="1h")
    assert state("2027-01-01T00:00:00Z", leap_day) == ("closed", "2028-02-29T00:00:00Z")
    assert state("2027-01-01T00:00:00Z", leap_day, SATURDAY) == ("closed", "2027-01-02T01:00:00Z")


def test_window_that_was_opened_on_demand_closes_by_itself():
    until = "2027-01-01T12:00:00Z"
    assert state("2027-01-01T11:00:00Z", SATURDAY, until=until) == ("open", until)
    assert state(until, SATURDAY, until=until)[0] == "closed"


@pytest.mark.parametrize(
    ("fields", "problem"),
    [
        ({"schedule": "@every 2h"}, "no fixed start"),
        ({"schedule": "0 2 30 2 *"}, "never open"),
        ({"schedule": "0 25 * * *"}, "schedule: hour"),
        ({"duration": "30s"}, "duration must be"),
        ({"duration": "5w"}, "duration must be"),
        ({"time_zone": "Berlin"}, "Did you mean Europe/Berlin"),
    ],
)
def test_invalid_window_names_the_field(fields, problem):
    with pytest.raises(ValueError, match=problem):
        MaintenanceWindow(**{"schedule": "@daily", "duration": "1h", **fields})


def test_only_a_certificate_that_outlasts_the_next_window_waits():
    closed = Window(is_closed=True, changes_at=1e6)
    day = 86400
    assert [closed.defers(1e6 + days * day) for days in (-1, 6, 8)] == [False, False, True]
    assert not Window(is_closed=True).defers(1e12)


def test_pending_work_replaces_settled_and_requeues_for_the_window():
    settled = [Condition("Progressing", "False", "Settled")]
    plan = report_window(Window(is_closed=True, changes_at=1010), 1000, ["a restart of db-0"], settled)
    assert [(c.type, c.status, c.reason) for c in plan.conditions] == [
        ("Progressing", "False", "MaintenancePending"),
        ("MaintenancePending", "True", "MaintenancePending"),
    ]
    assert "a restart of db-0. The next maintenance window opens at 1970-01-01T00:16:50Z" in plan.conditions[1].message
    assert (plan.requeue_after, plan.reasons) == (10, ())
    assert report_window(Window(), 1000, [], settled) == Plan()
