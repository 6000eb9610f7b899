"""An objective is met only on evidence."""

import pytest

from common.features.recoverability.assessment import assess
from common.features.recoverability.objectives import judge
from common.workload.objectives import RecoveryObjectives
from tests.support.recoverability import NOW, condition, drill, evidence, rehearsal, schedule, stream

ALL = RecoveryObjectives(max_data_loss="1h", max_restore_time="1m", max_proof_age="1d")
STREAMING = {
    "continuousBackup": [stream("3h", lagSeconds=0)],
    "conditions": [condition("ContinuousBackupHealthy=True Streaming")],
}


def verdicts(found, objectives=ALL, *, now=NOW, is_current=True):
    return judge(objectives, found, assess(found, now, is_current=is_current), now)


def results(found, **options):
    return " ".join(verdict.result for verdict in verdicts(found, **options))


@pytest.mark.parametrize(
    ("found", "expected"),
    [
        pytest.param(
            evidence(schedule("1h"), drill=drill("1d", durationSeconds=60)), "Met Met Met", id="at the limits"
        ),
        pytest.param(
            evidence(schedule("1h1s"), drill=drill("1d1s", durationSeconds=61)), "Missed Missed Missed", id="over them"
        ),
        pytest.param(evidence(), "Missed Unknown Missed", id="no backup"),
        pytest.param(evidence(age="1m"), "Missed Unknown Unknown", id="new, without a schedule"),
        pytest.param(evidence(schedule(None), age="1m"), "Unknown Unknown Unknown", id="new"),
        pytest.param(evidence(schedule(None), age="2h"), "Missed Unknown Unknown", id="first snapshot overdue"),
        pytest.param(evidence(backupSchedules=None), "Unknown Unknown Unknown", id="older operator"),
        pytest.param(evidence(schedule(), drill=drill(succeeded=False)), "Met Unknown Missed", id="failed drill"),
        pytest.param(evidence(schedule(), drill=drill(unchecked="logs")), "Met Unknown Unknown", id="partial drill"),
        pytest.param(evidence(schedule(), drill=drill(durationSeconds=None)), "Met Unknown Met", id="older drill"),
        pytest.param(evidence(schedule(omits="logs"), drill=drill()), "Unknown Unknown Unknown", id="partial backup"),
        pytest.param(evidence(schedule(risk="NoRecoveryKey"), drill=drill()), "Missed Unknown Unknown", id="at risk"),
        pytest.param(evidence(is_copy=True), "", id="copy"),
    ],
)
def test_loss_restore_time_and_proof_age(found, expected):
    assert results(found) == expected


@pytest.mark.parametrize(
    ("start", "rehearsals", "recovery_seconds", "result"),
    [
        pytest.param("20", [], 120, "Met", id="at the limit"),
        pytest.param("21", [], 121, "Unknown", id="only the drill is within the limit"),
        pytest.param(None, [], None, "Unknown", id="never timed"),
        pytest.param("-90", [], None, "Unknown", id="edited"),
        pytest.param(None, [rehearsal("9h")], 190, "Unknown", id="timed by an earlier rehearsal"),
        pytest.param("86400", [rehearsal("9h")], 190, "Unknown", id="delayed, and timed again"),
        pytest.param("86400", [rehearsal("1h")], 90, "Met", id="the last proof is a whole recovery"),
    ],
)
def test_a_recovery_takes_a_drill_and_the_start_of_the_cluster(start, rehearsals, recovery_seconds, result):
    found = evidence(schedule(), drill=drill(durationSeconds=100), start=start, rehearsals=rehearsals)
    (verdict,) = verdicts(found, RecoveryObjectives(max_restore_time="2m"))
    assert (assess(found, NOW, is_current=True).proof.recovery_seconds, verdict.result) == (recovery_seconds, result)


def test_a_lag_that_nobody_keeps_up_to_date_is_neither_met_nor_missed():
    found = evidence(schedule("9h"), drill=drill(), **STREAMING)
    assert (results(found), results(found, is_current=False)) == ("Met Met Met", "Unknown Met Met")


def test_objectives_that_cannot_be_read_are_not_met():
    (verdict,) = verdicts(evidence(schedule()), "It is not valid YAML or JSON.")
    assert str(verdict) == "recoveryObjectives cannot be confirmed. It is not valid YAML or JSON."


@pytest.mark.parametrize("found", [evidence(schedule("2h"), drill=drill("2d")), evidence(schedule("9h"), **STREAMING)])
def test_time_alone_changes_no_message(found):
    strict = RecoveryObjectives(max_data_loss="1s", max_proof_age="1s")
    assert verdicts(found, strict) == verdicts(found, strict, now=NOW + 1000)
