import pytest

from common.cli.features.values import seconds
from common.cli.status.crashes import find_crashes
from common.cli.status.state import State

EXITED = "2027-01-01T12:00:00Z"
KILLED = {"reason": "OOMKilled", "exitCode": 137}
HEAP = {"reason": "Error", "exitCode": 3, "message": "Terminating due to java.lang.OutOfMemoryError: Java heap space"}


def crashes(ended, restarts=5, minutes=1, state=None, limits=None):
    status = {
        "name": "main",
        "restartCount": restarts,
        "state": state or {"running": {}},
        "lastState": {"terminated": {"finishedAt": EXITED, **ended}},
    }
    spec = {"containers": [{"name": "main", "resources": {"limits": limits}}]}
    pod = {"metadata": {"name": "db-0"}, "spec": spec, "status": {"containerStatuses": [status]}}
    return find_crashes([pod], seconds(EXITED) + minutes * 60)


@pytest.mark.parametrize(
    ("found", "blockers", "warnings"),
    [
        (crashes(KILLED), ["OutOfMemoryLoop"], []),
        (crashes(KILLED, state={"waiting": {"reason": "CrashLoopBackOff"}}), ["OutOfMemoryLoop"], []),
        (crashes(HEAP), ["OutOfMemoryLoop"], []),
        (crashes(KILLED, restarts=1), [], ["RanOutOfMemory"]),
        (crashes(KILLED, minutes=120), [], ["RanOutOfMemory"]),
        (crashes(KILLED, minutes=25 * 60), [], []),
        (crashes(KILLED, state={"terminated": {"exitCode": 0}}), [], []),
        (crashes({"exitCode": 1}), [], ["RepeatedCrashes"]),
        (crashes({"exitCode": 1}, restarts=2), [], []),
        (crashes({"exitCode": 1}, minutes=20), [], []),
    ],
)
def test_last_exit_is_judged_by_its_cause_age_and_restarts(found, blockers, warnings):
    assert [finding.reason for finding in found.blockers] == blockers
    assert [finding.reason for finding in found.warnings] == warnings


def test_message_says_what_to_raise():
    assert "limit of 64Mi" in crashes(KILLED, limits={"memory": "64Mi"}).blockers[0].message
    assert "memory request" in crashes(KILLED).blockers[0].message
    assert "Java heap" in crashes(HEAP).blockers[0].message


def test_loop_does_not_hide_an_outage():
    assert crashes(KILLED).applied_to(State("Unavailable")).name == "Unavailable"
