"""The commands find earlier points in former locations. Listings stand in for the Jobs that read them."""

import json
from contextlib import ExitStack

import msgspec
import pytest

from common.cli.backup import catalog, former, most_recent, restore
from common.cli.backup.bucket import BucketError
from common.cli.backup.flags import DestinationFlags
from common.cli.backup.transfers import Transfer
from common.cli.errors import CommandError
from common.features.backups.formats.listing import Listing, RecoveryPoint
from common.features.backups.one_time.target import RecoveryTarget
from etcd_operator.cli.history_sources import read_history
from etcd_operator.keys.history_format import HistoryQuery, Point, Write
from etcd_operator.keys.selection import KeySelection
from tests.unit.common.cli.backup.test_most_recent import DENIED, api, at, stored
from tests.unit.common.cli.backup.test_target import etcd, live

NO_FLAGS = DestinationFlags()
TOO_EARLY = BucketError("Not in a recoverable window")
POINT = RecoveryPoint(timeline="1-a", revision=2, time=at(1))


def moved(state="Former", schedules=("new",)):
    def schedule(bucket):
        return {"name": "h", "schedule": "@hourly", "continuous": True, "destination": {"bucket": bucket}}

    location = {"url": "s3://old/team/db", "state": state, "schedule": schedule("old")}
    location |= {} if state == "Outgoing" else {"endTime": at(5)}
    return live(etcd("db", snapshots=list(map(schedule, schedules))) | {"status": {"backupLocations": [location]}})


@pytest.fixture
def buckets(monkeypatch):
    contents = {}

    def read(api, subject, place, **_):
        if isinstance(listing := contents.get(place.destination.bucket, Listing()), Exception):
            raise listing
        return listing

    for module in (catalog, former, most_recent):
        monkeypatch.setattr(module, "read_bucket", read)
    return contents


def resolve(subject, snapshot=None, to=None, flags=NO_FLAGS):
    request = restore.RestoreFlags(snapshot, None, flags, {}, "", yes=True)
    if to is None:
        return restore._resolve(api(subject), subject, request).place.destination.bucket
    return restore._resolve_point(api(subject), subject, request, to).place.destination.bucket


@pytest.mark.parametrize("to", [RecoveryTarget(revision=2), RecoveryTarget(time=at(1))])
def test_an_earlier_point_is_found(buckets, to):
    buckets.update(new=TOO_EARLY, old=stored(1, POINT))
    assert resolve(moved(), to=to) == "old"


@pytest.mark.parametrize("to", [RecoveryTarget(), RecoveryTarget(time=at(6))])
def test_an_unreadable_bucket_does_not_lead_to_older_data(buckets, to):
    buckets.update(new=DENIED, old=stored(1, POINT))
    with pytest.raises(CommandError, match="AccessDenied"):
        resolve(moved(), to=to)
    assert resolve(moved("Outgoing"), to=to) == "old"


@pytest.mark.parametrize("schedules", [("new",), ()])
@pytest.mark.parametrize("snapshot", ["1.db", None])
def test_an_earlier_snapshot_is_found(buckets, snapshot, schedules):
    buckets.update(old=stored(1))
    assert resolve(moved(schedules=schedules), snapshot) == "old"


def test_a_former_bucket_that_is_gone_blocks_no_restore(buckets):
    buckets.update(new=stored(4), old=DENIED)
    assert resolve(moved()) == "new"


def test_a_server_that_only_the_storage_names_is_read_only_on_request(buckets):
    buckets.update(old=stored(1))
    for snapshot in ("1.db", None):
        with pytest.raises(CommandError, match="There is no"):
            resolve(moved("Recorded"), snapshot)
    assert resolve(moved("Recorded"), "1.db", flags=DestinationFlags("h.former")) == "old"


def test_the_listing_has_the_former_location_although_the_new_one_is_unreadable(buckets, capsys):
    buckets.update(new=DENIED, old=stored(1))
    subject = moved("Outgoing")
    with pytest.raises(CommandError, match="AccessDenied"):
        catalog.list_snapshots(api(subject), subject, NO_FLAGS, image="", timeout=0, output="json")
    (listed,) = json.loads(capsys.readouterr().out)["formerLocations"]
    assert (listed["destination"]["bucket"], listed["snapshots"][0]["name"]) == ("old", "1.db")


@pytest.mark.parametrize(("since", "revisions"), [(at(1), [2, 3, 4, 5]), (at(6), [4, 5])])
def test_the_history_has_each_change_once(monkeypatch, since, revisions):
    def fetch(self, place, program, query, file, *, scratch):
        numbers = {"old": (2, 3, 4), "new": (4, 5)}[place.destination.bucket]
        records = [Write(timeline="t", revision=number, time="", key=b"k") for number in numbers]
        records += (Point(timeline="t", revision=number, time="") for number in (numbers[0], numbers[-1]))
        file.writelines(msgspec.json.encode(record) + b"\n" for record in records)

    monkeypatch.setattr(Transfer, "fetch", fetch)
    subject = moved()
    query = HistoryQuery(view="changes", keys=KeySelection((b"",)), since=RecoveryTarget(time=since))
    with ExitStack() as files:
        records = list(read_history(Transfer(api(subject), subject, NO_FLAGS, "", 0, None), query, files))
    assert [one.revision for one in records if isinstance(one, Write)] == revisions
    assert [one.revision for one in records if isinstance(one, Point)] == [revisions[0], 5]
