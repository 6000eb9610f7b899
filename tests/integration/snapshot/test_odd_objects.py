"""Archived objects, folder markers and other people's keys affect only themselves."""

from contextlib import closing
from urllib.parse import quote
from urllib.request import Request, urlopen

import pytest
from msgspec.structs import replace

from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.store import claim_prefix
from common.storage.backends import open_storage
from common.storage.failure import Failure
from common.storage.transfer.storage import BucketConfig
from etcd_operator.restore.jobs.replay.timelines import read_timelines
from etcd_operator.stream.jobs.format.store import Base, StreamStore, Timeline
from tests.support.job_programs import Jobs, failed_checks
from tests.support.s3_fixtures import MinIOBucket
from tests.support.storages import (
    ScriptedServer,
    container_sas,
    s3_destination,
    secret_folder,
    service_account_key,
    stored_keys,
    volume,
)
from tests.unit.common.features.backups.programs.test_catalog_retention import store as store_snapshot


def put_blob(config, key, headers, query="", body=b""):
    url = f"{config.endpoint}/{config.bucket}/{quote(key)}?{query}{container_sas(config.bucket, 'rwdl')}"
    urlopen(Request(url, body, {"Content-Type": "text/plain", **headers}, method="PUT"), timeout=30).close()


def archive(config, keys, *, with_metadata=True):
    """Do what a lifecycle rule does. Earlier releases wrote no metadata."""
    for key in keys:
        if not with_metadata:
            put_blob(config, key, {}, "comp=metadata&")
        put_blob(config, key, {"x-ms-access-tier": "Archive"}, "comp=tier&")


@pytest.fixture
def jobs(azurite, tmp_path):
    return Jobs("etcd_operator", tmp_path, azurite.destination())


def snapshot(jobs, etcd, **options):
    etcd.fill(1, 10)
    result = jobs.run("snapshot", endpoint=etcd.url, owner="default/db", owner_uid="1", schedule="hourly", **options)
    assert result["exit"] == 0, result
    return result


def test_an_archived_snapshot_is_named_and_expires(jobs, etcd):
    old = snapshot(jobs, etcd)["taken"][0]
    archive(jobs.config, stored_keys(jobs.config))
    failed = jobs.run("restore", "choose")
    assert (failed["reason"], failed["exit"], old in failed["message"]) == ("ObjectArchived", 2, True)
    result = snapshot(jobs, etcd, keep=1)
    assert (result["deleted"], result.get("warning")) == (1, None)


def test_archived_records_of_an_earlier_release_stop_nothing_else(jobs, etcd):
    config = jobs.config
    old = snapshot(jobs, etcd)["taken"][0]
    earlier = stored_keys(config)
    for key in earlier:
        put_blob(config, key, {}, "comp=metadata&")
    snapshot(jobs, etcd)
    archive(config, earlier)

    result = snapshot(jobs, etcd, keep=1)
    new = result["taken"][0]
    assert (result["deleted"], result["warning"].split(":")[0], old in result["warning"]) == (1, "ObjectArchived", True)
    assert jobs.run("restore", "choose")["chosen"]["key"] == new
    assert sorted(result for result, _ in jobs.verify().values()) == ["OK", "Skipped"]
    assert failed_checks(jobs.copy(volume(jobs.folder / "copy"), jobs.prefix)) == []
    with pytest.raises(Failure, match=r"^PrefixTaken"):
        claim_prefix(open_storage(config), jobs.prefix, Owner(uid="other"))

    archive(config, [new, f"{new}.json"], with_metadata=False)
    assert jobs.run("restore", "choose")["reason"] == "ObjectArchived"
    assert jobs.run("list-snapshots", newest=True)["reason"] == "ObjectArchived"
    with pytest.raises(Failure, match=r"^ObjectArchived: .*\.owner\.json"):
        claim_prefix(open_storage(config), jobs.prefix, Owner(uid="other"))


def test_the_copy_in_the_metadata_is_not_used_after_the_blob_was_edited(azurite):
    config = azurite.destination()
    storage = open_storage(config)
    storage.write("a.json", b"1")
    headers = storage._call("read", "HEAD", "a.json").headers
    metadata = {name: value for name, value in headers.items() if name.startswith("x-ms-meta-")}
    put_blob(config, "a.json", {"x-ms-blob-type": "BlockBlob", **metadata}, body=b"2")
    archive(config, ["a.json"])
    assert (len(metadata), [stored.archived for stored in storage.scan("")]) == (1, [True])
    with pytest.raises(Failure, match=r"^ObjectArchived"):
        storage.read("a.json")


@pytest.mark.parametrize("provider", ["s3", "azure"])
def test_folder_markers_are_no_objects(provider, request):
    markers = ["db/", "db/empty/", "db/shard-0/"]
    if provider == "s3":
        bucket = MinIOBucket(request.getfixturevalue("minio"))
        config = s3_destination(bucket)
        for key in markers:
            bucket.write(key, b"")
    else:
        config = request.getfixturevalue("azurite").destination()
        for key in (*markers, "db//upload.txt"):
            put_blob(config, key, {"x-ms-blob-type": "BlockBlob"})
    storage = open_storage(config)
    keys = ["db/r&d 100%+é?#.txt", "db/shard-0/1.tar"]
    for key in keys:
        storage.write(key, b"data")
    assert [stored.key for stored in storage.list_("db/")] == stored_keys(config) == keys
    assert storage.folders("db/") == ["db/shard-0/"]


def test_keys_without_a_url_do_not_fail_a_listing_and_are_never_requested(tmp_path):
    keys = ["db/", "db/../x", "db//x", "db/\x01", "db/&#x1B;", "db/ours"]
    entry = "<Contents><Key>{}</Key><Size>0</Size><LastModified>2026-01-01T00:00:00.000Z</LastModified></Contents>"
    listing = f"<ListBucketResult>{''.join(map(entry.format, keys))}</ListBucketResult>"
    with closing(ScriptedServer(lambda _: (200, listing))) as server:
        secret = secret_folder(tmp_path, credentials__json=service_account_key())
        config = BucketConfig(provider="gcs", bucket="b", endpoint=server.url, credentials=secret)
        assert stored_keys(config) == ["db/ours"]
        with pytest.raises(Failure, match="is not a key"):
            open_storage(config).delete("db/../x")


def test_an_archived_base_record_costs_only_its_own_base(azurite):
    config = azurite.destination()
    store = StreamStore(open_storage(config), "db")
    for revision in (1, 2):
        manifest = store_snapshot(store.bucket, f"db/{revision}.db", revision)
        store.write_base(Base(timeline="1-a", manifest=replace(manifest, revision=revision), digest=0, observed=0))
    old, new = (record.key for record in store.base_records("1-a"))
    archive(config, [old], with_metadata=False)
    assert [base.revision for base in store.bases("1-a")] == [2]
    archive(config, [new], with_metadata=False)
    with pytest.raises(Failure, match=r"^ObjectArchived"):
        store.bases("1-a")


def test_only_an_earlier_archived_timeline_is_left_out(jobs):
    store = StreamStore(open_storage(jobs.config), jobs.prefix)
    for name in ("1-a", "2-b"):
        store.write_timeline(Timeline(id=name, cluster_id="c", start_revision=1, time="2026-01-01T00:00:00Z"))
    archive(jobs.config, [store.timeline_key("1-a")], with_metadata=False)
    assert [timeline.record.id for timeline in read_timelines(store)] == ["2-b"]
    assert jobs.verify()["timeline 1-a"] == ("Skipped", "Its record is archived")
    archive(jobs.config, [store.timeline_key("2-b")], with_metadata=False)
    with pytest.raises(Failure, match=r"^ObjectArchived"):
        read_timelines(store)
