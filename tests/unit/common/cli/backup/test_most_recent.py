"""The choice among a cluster's destinations. Listings stand in for the Jobs that read them."""

from unittest.mock import Mock

import pytest

from common.cli.backup import most_recent
from common.cli.backup.bucket import BucketError, listing_job
from common.cli.backup.flags import DestinationFlags
from common.cli.backup.transfers import Transfer
from common.cli.errors import CommandError
from common.cli.features.backup import Place
from common.features.backups.api import Destination
from common.features.backups.coverage import Coverage, Part
from common.features.backups.formats.listing import COMPLETE, Listing, RecoveryPoint, StoredSnapshot
from common.features.backups.lineage.model import ROOT_CA_DIRECTORY
from common.workload.job_defaults import JobDefaults
from tests.unit.common.cli.backup.test_target import EXAMPLES, etcd, live

HOURLY = {"name": "hourly", "schedule": "@hourly", "destination": {"bucket": "hot"}}
DAILY = {"name": "daily", "schedule": "@daily", "destination": {"bucket": "cold"}}
COPY = {"copy": {"schedule": "@daily", "destination": {"bucket": "far"}}}
DB = live(etcd("db", snapshots=[DAILY | COPY, HOURLY]))
DENIED = BucketError("Cannot read it: AccessDenied")


def at(hour):
    return f"2026-11-25T{hour:02}:00:00Z"


def stored(hour, point=None, **fields):
    snapshot = StoredSnapshot(
        name=f"{hour}.db", prefix="p", key=f"p/{hour}.db", time=at(hour), state=COMPLETE, **fields
    )
    return Listing(snapshots=(snapshot,), target=point)


def on_demand(subject, bucket, hour):
    metadata = {"name": bucket, "uid": bucket, "creationTimestamp": at(hour)}
    spec = {subject.application.cluster_field: subject.name, "destination": {"bucket": bucket}}
    return {"metadata": metadata, "spec": spec, "status": {"phase": "Succeeded", "completionTime": at(hour)}}


def api(subject, *resources):
    return Mock(list_=lambda kind, _: list(resources) if kind == subject.application.snapshot else [])


@pytest.fixture
def buckets(monkeypatch):
    """The listing or the error of each bucket. One without an entry is empty."""
    contents = {}

    def read(api, subject, place, *, most_recent, **_):
        listing = contents.get(place.destination.bucket, Listing())
        if isinstance(listing, Exception):
            raise listing
        return listing if most_recent else Listing(snapshots=listing.snapshots)

    monkeypatch.setattr(most_recent, "read_bucket", read)
    return contents


def find(subject=DB, *resources, schedule="", snapshot_only=False):
    flags = DestinationFlags(schedule)
    return most_recent.find_most_recent(api(subject, *resources), subject, flags, "", snapshot_only=snapshot_only)


@pytest.mark.parametrize("newest", ["cold", "hot", "far", "manual"])
def test_schedules_copies_and_snapshot_resources_are_all_read(buckets, newest):
    buckets.update(dict.fromkeys(("cold", "hot", "far", "manual"), stored(1)) | {newest: stored(2)})
    found = find(DB, on_demand(DB, "manual", 1))
    assert (found.place.destination.bucket, found.listing.left_out) == (newest, ())


@pytest.mark.parametrize("subject", EXAMPLES, ids=str)
def test_every_application_gets_its_newest_snapshot(buckets, subject):
    buckets.update(first=stored(5), second=stored(3))
    found = find(subject, on_demand(subject, "first", 1), on_demand(subject, "second", 3))
    assert found.place.destination.bucket == "first"


def test_continuous_backup_counts_unless_only_a_snapshot_is_wanted(buckets):
    point = RecoveryPoint(timeline="1-a", revision=90, time=at(9))
    buckets.update(cold=stored(5), hot=stored(1, point))
    assert (find().place.schedule, find().point) == ("hourly", point)
    assert (find(snapshot_only=True).place.schedule, find(snapshot_only=True).point) == ("daily", None)
    transfer = Transfer(api(DB), DB, DestinationFlags(), "", 0, None)
    assert transfer.download_source("")[1] == {"select": "p/1.db", "timeline": "1-a", "to-revision": 90}
    assert transfer.download_source("latest")[1] == {"select": "latest"}


def test_only_a_job_that_asks_for_it_gets_a_scratch_volume():
    def mounts(**options):
        job = listing_job(
            "j", DB, Place(Destination(bucket="hot"), ""), JobDefaults(image="i"), {}, 9, "backups", **options
        )
        pod = job["spec"]["template"]["spec"]
        assert len(pod.get("volumes", ())) == len(pod["containers"][0].get("volumeMounts", ()))
        return [mount["mountPath"] for mount in pod["containers"][0].get("volumeMounts", ())]

    assert (mounts(), mounts(scratch=True)) == ([ROOT_CA_DIRECTORY], [ROOT_CA_DIRECTORY, "/tmp"])


@pytest.mark.parametrize("unreadable", ["cold", "far"])
def test_unreadable_destination_is_not_taken_for_an_empty_one(buckets, unreadable):
    buckets.update({"hot": stored(5), unreadable: DENIED})
    with pytest.raises(CommandError, match=rf"AccessDenied.* s3://{unreadable}/.* add --schedule hourly\."):
        find()
    assert find(schedule="hourly").place.schedule == "hourly"


def test_without_any_backup_the_error_is_that_of_an_unreadable_destination(buckets):
    with pytest.raises(CommandError, match=r"no complete snapshot in s3://cold/.* or s3://hot/.* or s3://far/"):
        find()
    buckets.update(hot=DENIED)
    with pytest.raises(CommandError, match="AccessDenied"):
        find()


def test_unreadable_snapshot_resource_blocks_only_if_it_is_newer(buckets):
    buckets.update(hot=stored(5), manual=DENIED)
    (left_out,) = find(DB, on_demand(DB, "manual", 4)).listing.left_out
    assert "s3://manual" in left_out
    with pytest.raises(CommandError, match="unknown whether s3://manual"):
        find(DB, on_demand(DB, "manual", 6))


def test_newer_data_of_another_cluster_is_named(buckets):
    buckets.update(hot=stored(5, owner_uid=DB.uid), cold=stored(9, owner_uid="other"))
    assert find().listing.left_out == (
        f"the data of another cluster up to {at(9)}, in s3://cold/team/db (--schedule daily)",
    )


def test_indices_that_only_another_destination_has_are_named(buckets):
    buckets["hot"] = stored(5, indices=("logs-2",), coverage=Coverage(scope=("logs-*",)))
    buckets["cold"] = stored(1, indices=(".tasks", "logs-1", "logs-2", "orders"), coverage=Coverage(scope=("*",)))
    assert find().listing.left_out == (f"orders of {at(1)}, in s3://cold/team/db (--schedule daily)",)


def test_samples_that_only_another_destination_has_are_named(buckets):
    def samples(first, last):
        return Coverage(parts=(Part("shard-0", ((first * 1000, last * 1000),)),))

    buckets.update(hot=stored(5, coverage=samples(60, 180)), cold=stored(1, coverage=samples(0, 120)))
    (left_out,) = find().listing.left_out
    assert left_out.startswith("shard-0 from 1970-01-01T00:00:00Z to 1970-01-01T00:01:00Z")
