"""Nothing is met that a recovery from the current manifests would not find, or could not read."""

import pytest

from common.features.backups.api import Destination
from common.features.backups.recovery.search import SELECTED
from common.features.backups.schedules.schedule_status import location_id
from common.features.recoverability.assessment import assess
from common.features.recoverability.objectives import judge
from common.workload.objectives import RecoveryObjectives
from tests.support.recoverability import NOW, ago, condition, drill, evidence, on_demand, rehearsal, schedule, stream

STREAMING = condition("ContinuousBackupHealthy=True Streaming")


def assessed(found):
    return assess(found, NOW, is_current=True)


def result(found, **objectives):
    stated = RecoveryObjectives(**objectives or {"max_data_loss": "1d"})
    (verdict,) = judge(stated, found, assessed(found), NOW)
    return verdict.result


@pytest.mark.parametrize(
    ("reported", "expected"),
    [
        ("SnapshotsSucceed=False BucketMissing", "Unknown"),
        ("ContinuousBackupHealthy=False AccessDenied", "Unknown"),
        ("CopiesSucceed=False SecretMissing", "Unknown"),
        ("DrillFailed=True Failed", "Unknown"),
        ("Accepted=False InvalidSpec", "Unknown"),
        ("UpgradeRehearsed=Unknown Rehearsing", "Unknown"),
        ("ClassApplied=False ClassNotFound", "Unknown"),
        ("BackupAccessGranted=False RootKeyRemoved", "Unknown"),
        ("WithinClassLimits=False ClassLimitExceeded", "Unknown"),
        ("WithinClassLimits=False RunsOutsideLimits", "Met"),
        ("ClassApplied=True DestinationDiffers", "Unknown"),
        ("ClassApplied=True RevisionPending", "Met"),
        ("Superseded=True StandbyPromoted", "Unknown"),
        ("RestoreFromPending=True RequestNotUsed", "Unknown"),
        ("SnapshotsSucceed=False StorageFull", "Met"),
        ("SnapshotsSucceed=False EtcdUnreachable", "Met"),
        ("SnapshotsSucceed=False RunsMissed", "Met"),
        ("ContinuousBackupHealthy=False StreamStalled", "Met"),
    ],
)
def test_a_failure_that_only_stops_new_backups_leaves_the_stored_ones(reported, expected):
    assert result(evidence(schedule(), conditions=[condition(reported)])) == expected


@pytest.mark.parametrize(("reason", "expected"), [("BucketMissing", "Missed"), ("EndpointUnreachable", "Unknown")])
def test_unreadable_backups_meet_no_objective(reason, expected):
    streaming = {"continuousBackup": [stream(lagSeconds=0)], "conditions": [STREAMING]}
    assert result(evidence(schedule(unreadable=reason), **streaming)) == expected


@pytest.mark.parametrize(
    "found",
    [
        evidence(schedule(), schedule(name="daily", unreadable="BucketMissing")),
        evidence(schedule(location="a"), schedule(None, name="daily", location="b")),
        evidence(schedule(), copies=[{"destination": "gs://far", "reason": "AccessDenied"}]),
    ],
)
def test_a_recovery_waits_for_every_destination(found):
    assert (result(found), assessed(found).loss.seconds) == ("Unknown", 1200)


def test_a_new_schedule_in_a_location_that_was_read_raises_no_doubt():
    assert result(evidence(schedule(location="a"), schedule(None, name="daily", location="a"))) == "Met"


@pytest.mark.parametrize("proof", [{"drill": drill("1h")}, {"rehearsals": [rehearsal("1h")]}])
@pytest.mark.parametrize(("since", "expected"), [("2h", "Met"), ("1h10s", "Unknown"), ("30m", "Unknown")])
def test_a_restore_that_started_before_the_destination_was_edited_proves_nothing(proof, since, expected):
    assert result(evidence(schedule(since=ago(since)), **proof), max_proof_age="1d") == expected


def test_a_new_location_must_be_proven_within_the_limit():
    assert result(evidence(schedule(since=ago("2d"))), max_proof_age="1d") == "Missed"


def test_a_failed_drill_stands_until_every_destination_has_changed():
    failed = {"drill": drill("1h", succeeded=False), "conditions": [condition("DrillFailed=True Failed", "1h")]}
    moved = schedule(since=ago("30m"))
    assert result(evidence(moved, **failed)) == "Met"
    assert result(evidence(moved, schedule(name="daily", since=ago("9d")), **failed)) == "Unknown"


def test_the_stream_of_a_former_destination_does_not_count():
    former = {"continuousBackup": [stream("1s", lagSeconds=0)], "conditions": [STREAMING]}
    assert assessed(evidence(schedule(None, since=ago("5s")), **former)).loss is None
    stopped = evidence(schedule("1m", "1m", since=ago("1m")), continuousBackup=[stream("2m")])
    assert assessed(stopped).oldest_time == ago("1m")


@pytest.mark.parametrize(
    ("fields", "taken", "counts"),
    [
        pytest.param({}, on_demand("1h"), True, id="default destination"),
        pytest.param({}, on_demand("1h", Destination(bucket="backups")), True, id="the same destination"),
        pytest.param({}, on_demand("1h", Destination(bucket="backups", prefix="x")), False, id="another prefix"),
        pytest.param({"since": ago("30m")}, on_demand("1h"), False, id="former destination"),
        pytest.param({"destination": "s3://other"}, on_demand("1h"), False, id="destination of a removed schedule"),
        pytest.param({}, on_demand("1h") | {"requests": []}, False, id="no resource says where it is"),
    ],
)
def test_an_on_demand_snapshot_counts_only_where_a_recovery_searches(fields, taken, counts):
    suspended = schedule(None, suspended=True, location=location_id(Destination(bucket="backups")), **fields)
    assert result(evidence(suspended, **taken)) == ("Met" if counts else "Missed")


@pytest.mark.parametrize("reason", ["BackupsLeftOut", SELECTED])
def test_a_recovery_leaves_out_again_what_the_cluster_did_not_get(reason):
    found = evidence(schedule(), conditions=[condition(f"EarlierBackupsIgnored=True {reason}")])
    (problem,) = assessed(found).problems
    assert "but not what the cluster has left out" in problem
    assert result(found) == "Met"
    assert not assessed(evidence(schedule(), conditions=[condition(f"EarlierBackupsIgnored=False {reason}")])).problems


def test_a_cluster_that_started_empty_may_get_the_earlier_data_instead_of_its_own():
    found = evidence(schedule(), conditions=[condition("EarlierBackupsIgnored=True EarlierBackupsExist")])
    assert (result(found), "A recovery takes that instead" in assessed(found).doubt) == ("Unknown", True)


@pytest.mark.parametrize(
    ("hourly", "read"), [({}, "20m"), ({"location": "b"}, "2d"), ({"omits": "some indices"}, "2d")], ids=str
)
def test_only_a_whole_snapshot_in_the_same_location_stands_in_for_an_older_one(hourly, read):
    weekly = schedule("2d", name="weekly", location="a", readTime=ago("2d"))
    assessment = assessed(evidence(weekly, schedule(**{"location": "a", "readTime": ago("20m")} | hourly)))
    assert assessment.read_time == ago(read)
    assert any("No Job has found" in problem for problem in assessment.problems) == (read == "2d")
