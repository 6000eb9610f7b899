"""What a schedule has stored, from the termination message of its Job to the status."""

import msgspec
import pytest

from common.features.backups.api import Destination, SnapshotSchedule, TimeSpan
from common.features.backups.formats.result import encode_with_newest
from common.features.backups.schedules.observation import ObservedDrill, ObservedDrills, ObservedRun, ObservedSnapshots
from common.features.backups.schedules.schedule_status import location_id, schedule_status
from common.text import epoch, timestamp
from etcd_operator.backup.observe import SNAPSHOT_FORMAT
from etcd_operator.backup.result import SnapshotResult, SnapshotSummary

MONDAY = epoch("2026-03-02T00:00:05Z")


def at(hour):
    return timestamp(MONDAY + 3600 * hour)


def status(hours=(), previous=None, warning="", data_pvcs=(), location=None, **fields):
    """`hours` are the times of the stored snapshots, as the last Job lists them."""
    spec = {"name": "h", "schedule": "@hourly", "destination": {"bucket": "backups"}, "retention": {"count": 500}}
    stored = [SnapshotSummary(f"db/{hour}.db", at(hour), 1, 7, "3.6.16", "0" * 64) for hour in sorted(hours)[::-1]]
    outcome = SNAPSHOT_FORMAT.read(encode_with_newest(SnapshotResult(warning=warning), stored).decode(), "h")
    schedule = msgspec.convert(spec | fields, SnapshotSchedule)
    location = location_id(schedule.destination) if location is None else location
    run = ObservedRun(name="db-h-1", schedule="h", location=location, ended=1.0, succeeded=True, outcome=outcome)
    snapshots = ObservedSnapshots(
        runs=(run,) if hours else (),
        reported_schedules=(previous,) if previous else (),
        data_pvcs=frozenset(data_pvcs),
    )
    return schedule_status(snapshots, schedule)


def test_the_range_and_the_gaps_include_snapshots_that_do_not_fit_in_the_message():
    found = status({*range(300)} - {10, 11, 12, 295})
    assert (found.oldest_time, found.recovery_point, found.size, found.interval_seconds) == (at(0), at(299), 7, 3600)
    assert found.gaps == (TimeSpan(at(9), at(13)), TimeSpan(at(294), at(296)))


def test_a_late_run_or_a_day_without_runs_is_no_gap():
    assert status([0, 1.4, 2]).gaps == ()
    assert status([72, 96, 168], schedule="0 0 * * 1-5").gaps == ()
    assert status([72, 168], schedule="0 0 * * 1-5").gaps == (TimeSpan(at(72), at(168)),)


def test_the_entry_outlives_the_jobs():
    previous = status([0, 5])
    assert status(previous=previous) == previous


def test_retention_moves_the_oldest_time_and_drops_its_gaps():
    previous = status([0, 5, 6])
    found = status([5, 6, 7], previous)
    assert (found.oldest_time, found.gaps) == (at(5), ())
    unlimited = status([5, 6, 7], previous, retention={})
    assert (unlimited.oldest_time, unlimited.gaps) == (at(0), previous.gaps)


def test_an_edit_of_the_destination_counts_from_the_next_snapshot():
    at_risk = status([0], destination={"volume": {"claimName": "data"}}, data_pvcs=["data"])
    safe = {"bucket": "backups", "encryption": {"algorithm": "AES256"}}
    assert at_risk.risk == "VolumeHoldsData"
    moved = status([1], at_risk, destination=safe, retention={})
    assert (moved.risk, moved.encryption, moved.oldest_time) == ("", "Server", at(1))


@pytest.mark.parametrize(
    "edit",
    [{"bucket": "other"}, {"prefix": "other"}, {"secretName": "other"}, {"clientEncryption": {"secretName": "k"}}],
)
def test_the_snapshots_of_a_former_destination_do_not_count(edit):
    before = status([0])
    edited = {"bucket": "backups"} | edit
    after = status([0], before, location=before.location, destination=edited)
    assert after.newest_time == ""
    assert status([0, 1], after, location=before.location, destination=edited) == after
    assert status([0, 1], after, location="", destination=edited) == after


def test_the_entry_and_the_jobs_of_an_earlier_release_still_count():
    earlier = msgspec.structs.replace(status([0]), location="")
    assert status(previous=earlier) == status([0])
    assert status([0, 1], earlier, location="").newest_time == at(1)


def test_only_a_warning_about_missing_data_marks_the_snapshot():
    assert status([0], warning="CoverageShrank: It lacks logs").lacks == "CoverageShrank"
    assert status([0], warning="ObjectLocked: until May").lacks == ""


def test_a_failed_drill_keeps_the_last_success_after_its_job_is_gone():
    passed = ObservedDrill(name="a", started=MONDAY, ended=MONDAY + 42, succeeded=True, key="1.db")
    failed = [ObservedDrill(name=str(hour), started=MONDAY, ended=MONDAY + 3600 * hour) for hour in (1, 2)]
    first = ObservedDrills(ended=(failed[0], passed)).last
    assert first["lastSuccess"] == {"time": timestamp(MONDAY + 42), "key": "1.db", "durationSeconds": 42}
    assert ObservedDrills(ended=tuple(failed), reported=first).last["lastSuccess"] == first["lastSuccess"]


def test_decoding_a_destination_evaluates_no_annotations(monkeypatch):
    """Each reconcile decodes the destinations in the status several times."""
    monkeypatch.setattr("msgspec.structs.fields", None)
    assert msgspec.convert({"gcs": {"bucket": "backups"}}, Destination).provider == "gcs"
