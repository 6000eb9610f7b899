"""What becomes of a location after an edit, and which records a recovered cluster accepts."""

import msgspec
import pytest

from common.control.key import Key
from common.features.backups.api import Retention, SnapshotSchedule, TimeSpan
from common.features.backups.formats.report import LocationsResult
from common.features.backups.location_records import ClusterName, schedule_of
from common.features.backups.locations.history import History
from common.features.backups.locations.recall import recall_job_name, with_recalled
from common.features.backups.schedules.observed_locations import LocationRun
from common.text import epoch

DB = ClusterName("team", "db")


def at(day, hour=0):
    return f"2027-01-{day:02}T{hour:02}:00:05Z"


def schedule(bucket, name="s", cron="@daily", destination=None, **fields):
    fields |= {"name": name, "schedule": cron, "destination": {"bucket": bucket, **(destination or {})}}
    return msgspec.convert(fields, SnapshotSchedule)


def used(one):
    return DB.current(one, at(1), at(2))


def advance(previous, *schedules, stored=None, **fields):
    spans = {name: TimeSpan(time, time) for name, time in (stored or {}).items()}
    history = History(cluster=DB, previous=previous, schedules=schedules, now=epoch(at(3)), stored=spans, **fields)
    return [*history.current(), *(location.status for location in history.former())]


def states(locations):
    return [(one.state, one.url.split("/")[2]) for one in locations]


def test_other_credentials_for_the_same_place_leave_no_former_location():
    (current,) = advance([used(schedule("old"))], schedule("old", destination={"secretName": "new-keys"}))
    assert (current.state, current.newest_time) == ("Current", at(2))


def test_a_location_that_never_held_a_backup_is_forgotten():
    mistyped = advance([used(schedule("old"))], schedule("typo"))
    stale_window = {"s": TimeSpan(at(1), at(2))}
    assert states(advance(mistyped, schedule("new"), unlocated=stale_window)) == [
        ("Current", "new"),
        ("Outgoing", "old"),
    ]


def test_a_location_with_only_a_continuous_backup_is_remembered():
    moved = advance([DB.current(schedule("old"))], schedule("new"), unlocated={"s": TimeSpan(at(1), at(2))})
    assert states(moved) == [("Current", "new"), ("Outgoing", "old")]


def test_a_removed_schedule_waits_for_every_other_one():
    others = schedule("one", "a"), schedule("two", "b")
    waiting = advance([used(schedule("old"))], *others, stored={"a": at(3)})
    assert waiting[-1].state == "Outgoing"
    assert advance(waiting, *others, stored={"a": at(3), "b": at(3)})[-1].state == "Former"


@pytest.mark.parametrize("was_moved", [False, True])
def test_removing_a_suspended_schedule_expires_nothing(was_moved):
    archive = {"name": "archive", "suspend": True, "retention": {"maxAge": "7d"}}
    other = schedule("one", "other")
    locations = [used(schedule("old", **archive)), used(other)]
    if was_moved:
        locations = advance(locations, schedule("new", **archive), other, stored={"other": at(3)})
    history = History(cluster=DB, previous=locations, schedules=[other], now=epoch(at(3)))
    (former,) = history.former()
    assert former.schedule.retention == schedule_of(former.status).retention == Retention()


def test_a_schedule_that_is_moved_and_resumed_keeps_its_retention():
    week = {"maxAge": "7d"}
    moved = advance([used(schedule("old", suspend=True, retention=week))], schedule("new", retention=week))
    assert moved[-1].schedule["retention"] == week


@pytest.mark.parametrize("keys", [{}, {"clientEncryption": {"secretName": "other"}}], ids=str)
def test_a_renamed_schedule_leaves_the_earlier_backups_their_keys(keys):
    encryption = {"clientEncryption": {"secretName": "keys"}}
    renamed = schedule("old", "renamed", destination={"secretName": "new", **keys})
    _, former = advance([used(schedule("old", destination=encryption))], renamed)
    assert (
        schedule_of(former).destination == schedule("old", destination={"secretName": "new", **encryption}).destination
    )


def test_hourly_snapshots_count_against_a_daily_schedule_once_a_day():
    locations = [used(schedule("old", retention={"count": 7}))]
    for time in (at(day, hour) for day in (3, 4, 5) for hour in range(24)):
        locations = advance(locations, schedule("new", cron="@hourly"), stored={"s": time})
    assert locations[-1].newer_snapshots == 2


def test_a_location_that_becomes_the_copy_has_the_retention_of_the_copy():
    swapped = schedule("new", copy={"schedule": "@daily", "destination": {"bucket": "old"}})
    assert states(advance([used(schedule("old"))], swapped, stored={"s": at(3)})) == [("Current", "new")]


@pytest.mark.parametrize(("endpoint", "state"), [(None, "Former"), ("https://elsewhere.example", "Recorded")])
def test_a_record_expires_nothing_and_leads_to_no_other_server(endpoint, state):
    key = Key("etcd", "team", "db")
    current = used(schedule("new"))
    record = used(schedule("old", destination={"endpoint": endpoint}, retention={"count": 1}))
    damaged = msgspec.structs.replace(record, schedule={})
    result = LocationsResult(locations=(damaged, record))
    run = LocationRun(name=recall_job_name(key, current), uid="u", ended=1.0, result=result)
    read, recalled = with_recalled([current], key, DB, [run])
    assert read.checked_time
    assert (recalled.state, recalled.url) == (state, "s3://old/team/db")
    assert "retention" not in recalled.schedule
    assert advance([read, recalled], schedule("new")) == [read, recalled]
