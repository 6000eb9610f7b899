"""The figures of one cluster, from its statuses."""

import msgspec
import pytest

from common.features.recoverability.assessment import SecondCopy, assess
from tests.support.recoverability import (
    NOW,
    ago,
    condition,
    drill,
    evidence,
    on_demand,
    rehearsal,
    schedule,
    sharded,
    span,
    stream,
)

STREAMING = condition("ContinuousBackupHealthy=True Streaming")


def assessed(found, *, is_current=True):
    return assess(found, NOW, is_current=is_current)


def gaps(found):
    return msgspec.to_builtins([gap for timeline in assessed(found).timelines for gap in timeline.gaps])


def samples(shard, first, last):
    return {"time": ago(last), "shard": shard, "samplesFrom": ago(first), "samplesUntil": ago(last)}


def test_the_newest_snapshot_of_any_schedule_limits_the_loss():
    found = assessed(evidence(schedule("20m"), schedule("9h", "30d", name="daily", size=1)))
    assert (found.protection, found.loss.seconds, found.oldest_time) == ("Scheduled", 1200, ago("30d"))
    assert (found.size_bytes, found.problems) == (120 << 20, ())


def test_an_idle_stream_counts_only_while_an_operator_confirms_its_lag():
    streaming = evidence(schedule("9h"), continuousBackup=[stream("3h", lagSeconds=0)], conditions=[STREAMING])
    current = assessed(streaming)
    assert (current.protection, current.loss.seconds, current.loss.may_be_less) == ("Continuous", 10, False)
    assert current.timelines[0].continuous[0].end == ago("10s")
    stale = assessed(streaming, is_current=False).loss
    assert (stale.seconds, stale.may_be_less) == (3 * 3600, True)


def test_a_stream_protects_before_the_first_run_of_its_schedule():
    found = assessed(evidence(schedule(None, encryption="Client"), continuousBackup=[stream()]))
    assert (found.protection, found.oldest_time, found.encryption) == ("Continuous", ago("2d"), "Client")


def test_a_failing_stream_counts_up_to_its_last_revision():
    failing = condition("ContinuousBackupHealthy=False AccessDenied The bucket refuses the key")
    found = assessed(evidence(schedule("9h"), continuousBackup=[stream("3h", lagSeconds=0)], conditions=[failing]))
    assert (found.loss.seconds, found.loss.may_be_less) == (3 * 3600, False)
    assert found.problems == ("AccessDenied: The bucket refuses the key",)


@pytest.mark.parametrize(("snapshot", "seconds"), [("50h", 2 * 3600), ("47h", 0)])
def test_a_hibernated_cluster_loses_only_the_writes_before_it_stopped(snapshot, seconds):
    hibernated = condition("Hibernated=True Hibernated", since="48h")
    assert assessed(evidence(schedule(snapshot), conditions=[hibernated])).loss.seconds == seconds


def test_backups_that_would_be_lost_with_the_cluster_do_not_count():
    found = evidence(
        schedule(risk="VolumeNotRetained"),
        **on_demand("1m"),
        continuousBackup=[stream(lagSeconds=0)],
        conditions=[STREAMING],
    )
    assert (assessed(found).protection, assessed(found).loss, assessed(found).oldest_time) == ("None", None, None)
    assert assessed(found).problems == ("The backups of schedule hourly do not count (VolumeNotRetained)",)


@pytest.mark.parametrize("lack", [{"omits": "the other indices"}, {"lacks": "CoverageShrank"}])
def test_a_newer_snapshot_of_a_part_does_not_replace_a_whole_one(lack):
    partial = on_demand("1m", partial=True)
    loss = assessed(evidence(schedule("5m", **lack), schedule("9h", name="all"), **partial)).loss
    assert (loss.seconds, loss.omitted) == (9 * 3600, "")


def test_schedules_that_each_hold_a_part_are_as_good_as_the_oldest():
    loss = assessed(evidence(schedule("5m", omits="b"), schedule("9h", name="daily", omits="a"))).loss
    assert (loss.seconds, loss.omitted) == (9 * 3600, "Schedule hourly omits b; Schedule daily omits a")


@pytest.mark.parametrize(
    ("found", "protection"),
    [
        (evidence(), "None"),
        (evidence(schedule(None)), "Pending"),
        (evidence(schedule(None), conditions=[condition("SnapshotsSucceed=False SecretMissing")]), "None"),
        (evidence(schedule(suspended=True)), "Unscheduled"),
        (evidence(snapshots=[{"time": ago("1h")}]), "None"),
        (evidence(backupSchedules=None), "Unknown"),
        (evidence(backupSchedules="text"), "Unknown"),
        (evidence(schedule(recoveryPoint="yesterday")), "Unknown"),
        (evidence(schedule(None), conditions=[condition("Standby=True Following")]), "Standby"),
        (evidence(schedule(recoveryPoint="2027-01-01T00:00:00Z")), "Unknown"),
        (evidence(is_copy=True), "Copy"),
        (sharded(1), "None"),
        (sharded(1, {}), "Unknown"),
        (sharded(1, {"phase": "Succeeded", "snapshots": [samples(0, "1d", "1h")]}), "None"),
    ],
)
def test_protection(found, protection):
    assert assessed(found).protection == protection


def test_the_worst_shard_counts():
    schedules = [schedule("1h", "9d", name="shard-0"), schedule("7h", "4d", name="shard-1", shard=1)]
    drills = [drill("1h", durationSeconds=70), drill("3d", shard=1)]
    found = assessed(sharded(None, {"backupSchedules": schedules, "shardDrills": drills}))
    assert (found.loss.seconds, found.oldest_time, found.size_bytes) == (7 * 3600, ago("4d"), 240 << 20)
    assert (found.proof.time, found.proof.duration_seconds) == (ago("3d"), 70)


def test_one_shard_without_backups_leaves_the_server_without_a_recovery_point():
    found = assessed(sharded(2, {"backupSchedules": [schedule(name="shard-0")], "shardDrills": [drill()]}))
    assert (found.loss, found.proof, found.problems) == (None, None, ("These shards have no backup: 1",))


def test_the_backups_of_an_earlier_server_with_the_same_name_do_not_count():
    status = {"backupSchedules": [schedule("2h")], "snapshots": [samples(0, "1d", "2h")], "shardDrills": [drill()]}
    found = assessed(sharded(1, status, age="1h"))
    assert (found.protection, found.loss, found.proof) == ("Pending", None, None)


def test_samples_that_no_snapshot_has_are_a_gap_and_a_missed_run_is_not():
    snapshots = [samples(0, "1d", "1h"), samples(0, "3d", "2d")]
    stored = schedule("1h", "2d", name="shard-0", gaps=[span("20h", "1h")])
    found = sharded(1, {"backupSchedules": [stored], "snapshots": snapshots})
    assert (gaps(found), assessed(found).oldest_time) == ([span("2d", "1d")], ago("3d"))


def test_only_backups_that_are_as_frequent_fill_a_gap():
    hourly = schedule(oldest="2d", gaps=[span("9h", "5h")])
    daily = schedule("9h", "30d", name="daily", intervalSeconds=86400, gaps=[span("4d", "1d")])
    assert gaps(evidence(hourly, daily)) == [span("4d", "2d"), span("9h", "5h")]
    streamed = [stream("1m", "6h", earlierWindows=[span("5d", "7h")])]
    assert gaps(evidence(hourly, daily, continuousBackup=streamed)) == [span("7h", "6h")]


def test_a_failed_drill_keeps_the_last_proof_until_a_complete_restore_follows():
    failed = drill("2h", succeeded=False, message="ChecksumMismatch: damaged", lastSuccess=drill("1d"))
    found = assessed(evidence(schedule(), drill=failed))
    assert (found.proof.time, found.failed_drill[-25:]) == (ago("1d"), "ChecksumMismatch: damaged")
    assert assessed(evidence(schedule(), drill=failed, rehearsals=[rehearsal("1h")])).failed_drill == ""
    assert assessed(evidence(schedule(), drill=failed, rehearsals=[rehearsal(restoredAll=False)])).failed_drill


@pytest.mark.parametrize(
    ("fields", "method"),
    [
        ({}, "Rehearsal"),
        ({"clusterUID": "earlier"}, "Drill"),
        ({"restoredAll": False}, "Drill"),
        ({"steps": []}, "Drill"),
    ],
)
def test_a_complete_rehearsal_of_this_cluster_is_a_proof(fields, method):
    assert assessed(evidence(schedule(), drill=drill(), rehearsals=[rehearsal(**fields)])).proof.method == method


def test_a_second_copy_is_in_another_bucket_and_has_a_snapshot():
    def second(destination, time=ago("2h")):  # noqa: B008
        copies = [{"destination": destination, "newestSnapshotTime": time}]
        return assessed(evidence(schedule(), copies=copies)).second_copy

    assert second("s3://backups-2/db") == SecondCopy("s3://backups-2/db", ago("2h"))
    assert second("s3://backups/copy") is second("s3://backups-2/db", "") is None
    elsewhere = schedule("9h", name="daily", destination="gs://far")
    assert assessed(evidence(schedule(), elsewhere)).second_copy == SecondCopy("gs://far", ago("9h"))


@pytest.mark.parametrize(("other", "weakest"), [("Client", "Client"), ("Server", "Server"), ("", None)])
def test_the_weakest_encryption_counts(other, weakest):
    found = evidence(schedule(encryption="Client"), schedule(name="daily", encryption=other))
    assert assessed(found).encryption == weakest
