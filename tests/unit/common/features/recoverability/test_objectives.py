"""An objective is met only on evidence."""

import pytest

from common.features.recoverability.assessment import assess
from common.features.recoverability.objectives import judge
from common.keys.core_keys import LAYOUT, START_SECONDS
from common.workload.objectives import RecoveryObjectives
from tests.support.recoverability import NOW, condition, drill, evidence, rehearsal, schedule, started, stream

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
        pytest.param(evidence(schedule(), drill=drill(succeeded=False)), "Unknown Unknown Missed", id="failed drill"),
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


def restore_time(found):
    (verdict,) = verdicts(found, RecoveryObjectives(max_restore_time="2m"))
    return assess(found, NOW, is_current=True).proof.recovery_seconds, verdict.result


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        pytest.param({"annotations": started("20", "size=1")}, (None, "Unknown"), id="scaled since its start"),
        pytest.param({"annotations": {START_SECONDS: "20"}}, (None, "Unknown"), id="no layout is known"),
        pytest.param({"annotations": {START_SECONDS: "20", LAYOUT: "size=3"}}, (None, "Unknown"), id="no details"),
        pytest.param({"conditions": [condition("RecordsIncomplete=True")]}, (None, "Unknown"), id="stale annotation"),
        pytest.param({"start": "90", "rehearsals": [rehearsal("9h", layout="size=1")]}, (130, "Unknown"), id="smaller"),
        pytest.param({"start": "90", "rehearsals": [rehearsal(layout="size=1")]}, (130, "Unknown"), id="and newer"),
        pytest.param({"start": "60", "rehearsals": [rehearsal(layout="size=1")]}, (100, "Met"), id="it hides no drill"),
        pytest.param({"rehearsals": [rehearsal(layout="size=1")]}, (90, "Met"), id="it took longer than the estimate"),
        pytest.param({"start": None, "rehearsals": [rehearsal(layout="")]}, (None, "Unknown"), id="older rehearsal"),
        pytest.param({"start": "5", "rehearsals": [rehearsal("9h")]}, (130, "Unknown"), id="the last start counts"),
    ],
)
def test_only_a_start_with_the_current_layout_counts(fields, expected):
    assert restore_time(evidence(schedule(), drill=drill(), **fields)) == expected


@pytest.mark.parametrize(("limit", "result"), [("1m", "Missed"), ("2m", "Met")])
def test_a_rehearsal_with_another_layout_neither_meets_nor_misses_the_restore_time(limit, result):
    objectives = RecoveryObjectives(max_restore_time=limit, max_proof_age="1d")
    assert results(evidence(schedule(), rehearsals=[rehearsal()]), objectives=objectives) == f"{result} Met"
    smaller = evidence(schedule(), rehearsals=[rehearsal(layout="size=1")])
    assert results(smaller, objectives=objectives) == "Unknown Met"
    assert "(size=3). To time one, run `triad rehearse` without --members" in verdicts(smaller, objectives)[0].message


@pytest.mark.parametrize(
    "fields", [{"annotations": started("90", restoreSeconds=80)}, {"rehearsals": [rehearsal("9h", restoreSeconds=80)]}]
)
@pytest.mark.parametrize(("drill_seconds", "expected"), [(30, (90, "Met")), (80, (90, "Met")), (115, (125, "Unknown"))])
def test_the_restore_in_a_timed_recovery_is_counted_once(fields, drill_seconds, expected):
    assert restore_time(evidence(schedule(), drill=drill(durationSeconds=drill_seconds), **fields)) == expected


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
