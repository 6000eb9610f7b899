"""Retention and restores on MinIO's versioned and locked buckets, and on those with lifecycle rules."""

from __future__ import annotations

import json
import time
from contextlib import closing
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path

import boto3
import pytest

from common.features.backups.formats.manifest import Manifest, Owner
from common.features.backups.lineage.store import claim_prefix
from common.features.backups.programs.catalog import Catalog, prune_and_list, write_manifest
from common.features.backups.programs.holds import hold_snapshot
from common.features.backups.programs.lifecycle import harmful_expiry
from common.storage.backends.s3 import Bucket
from common.storage.failure import Failure
from common.storage.transfer.multipart import upload
from common.storage.transfer.storage import BucketConfig
from tests.integration.snapshot.conftest import Snapshots
from tests.integration.snapshot.test_restore import choose
from tests.support.minio import REGION, MinIO
from tests.support.s3_fixtures import MinIOBucket, Store, versitygw_only
from tests.support.servers import ACCESS, SECRET, Etcd

OWNER = Owner(uid="u")
BASIC_ACTIONS = ("s3:ListBucket", "s3:GetObject", "s3:PutObject", "s3:DeleteObject")
LOCK_ACTIONS = ("s3:GetObjectRetention", "s3:GetObjectLegalHold")


def client(s3: Store, keys: Path | None = None) -> Bucket:
    return Bucket(BucketConfig(bucket=s3.bucket, endpoint=s3.url, credentials=str(keys or s3.keys)))


def client_allowed_to(s3: MinIOBucket, folder: Path, *actions: str) -> Bucket:
    """Return a client with temporary keys that a session policy restricts."""
    statement = {"Effect": "Allow", "Action": actions, "Resource": [f"arn:aws:s3:::{s3.bucket}*"]}
    policy = json.dumps({"Version": "2012-10-17", "Statement": [statement]})
    with closing(boto3.Session(ACCESS, SECRET).client("sts", REGION, endpoint_url=s3.url)) as sts:
        keys = sts.assume_role(RoleArn=s3.server.role_arn, RoleSessionName="test", Policy=policy)["Credentials"]
    for name, field in {"access-key": "AccessKeyId", "secret-key": "SecretAccessKey"}.items():
        (folder / name).write_text(keys[field])
    (folder / "session-token").write_text(keys["SessionToken"])
    return client(s3, folder)


def store_snapshots(s3: Store, count: int) -> list[str]:
    bucket = client(s3)
    keys = [f"db/{number}.db" for number in range(count)]
    for number, key in enumerate(keys):
        upload(bucket, key, [b"data"])
        taken = f"2026-01-01T00:00:0{number}Z"
        write_manifest(bucket, Manifest(key=key, time=taken, size=4, sha256="", owner=OWNER, schedule="h"))
    return keys


def keep_one(bucket: Bucket, later: float = 0) -> tuple[int, list[str], str]:
    deleted, newest, warning = prune_and_list(partial(Catalog, bucket, "db/"), OWNER, "h", 1, None, time.time() + later)
    return deleted, sorted(manifest.key for manifest in newest), warning


def test_a_locked_snapshot_stays_listed_and_restorable_and_the_new_one_succeeds(
    minio: MinIO, etcd: Etcd, tmp_path: Path
) -> None:
    s3 = MinIOBucket(minio, lock="COMPLIANCE")
    snapshots = Snapshots(tmp_path, etcd, s3)
    first = snapshots.take(keep=1)["taken"][0]
    etcd.fill(3, 10)
    result = snapshots.take(keep=1)
    assert (result["exit"], [row[0] for row in result["newest"]]) == (0, [result["taken"][0], first])
    assert result["warning"].startswith("ObjectLocked: Retention kept 1 expired snapshot because of Object Lock.")
    assert s3.delete_markers() == []
    assert choose(snapshots, tmp_path, "--prefix=default/db", "--before-revision=1")["chosen"]["key"] == first
    s3.delete(result["taken"][0])
    assert choose(snapshots, tmp_path, "--prefix=default/db")["chosen"]["key"] == first
    hidden = choose(snapshots, tmp_path, f"--key={result['taken'][0]}")
    assert (hidden["reason"], "it has a delete marker" in hidden["message"]) == ("ObjectMissing", True)


@pytest.mark.parametrize("mode", ["GOVERNANCE", "COMPLIANCE"])
def test_a_snapshot_is_deleted_only_after_its_retention_period(minio: MinIO, mode: str) -> None:
    s3 = MinIOBucket(minio, lock=mode)
    keys = store_snapshots(s3, 3)
    deleted, listed, warning = keep_one(client(s3))
    assert (deleted, listed, s3.delete_markers()) == (0, keys, [])
    assert "kept 2 expired snapshots" in warning
    assert f"{keys[0]} is locked until" in warning
    assert f"({mode})" in warning
    assert keep_one(client(s3), later=2 * 86400) == (2, keys[2:], "")
    assert s3.files() == [keys[2], f"{keys[2]}.json"]


def test_a_legal_hold_keeps_only_its_own_snapshot(minio: MinIO) -> None:
    s3 = MinIOBucket(minio, lock="ENABLED")
    keys = store_snapshots(s3, 3)
    s3.call("put_object_legal_hold", Key=keys[0], LegalHold={"Status": "ON"})
    deleted, listed, warning = keep_one(client(s3))
    assert (deleted, listed) == (1, [keys[0], keys[2]])
    assert f"{keys[0]} has a legal hold; remove the hold" in warning
    s3.call("put_object_legal_hold", Key=keys[0], LegalHold={"Status": "OFF"})
    assert keep_one(client(s3)) == (1, keys[2:], "")


def test_retention_on_a_versioned_bucket_destroys_no_version_and_adds_each_marker_once(minio: MinIO) -> None:
    s3 = MinIOBucket(minio, versioned=True)
    keys = store_snapshots(s3, 2)
    versions, _ = minio.versions(s3.bucket)
    assert keep_one(client(s3)) == (1, keys[1:], "")
    assert keep_one(client(s3)) == (0, keys[1:], "")
    assert minio.versions(s3.bucket) == (versions, [keys[0], f"{keys[0]}.json"])


def test_a_lock_that_the_keys_cannot_read_is_not_hidden(minio: MinIO, tmp_path: Path) -> None:
    s3 = MinIOBucket(minio, lock="ENABLED")
    keys = store_snapshots(s3, 3)
    until = datetime.now(UTC) + timedelta(days=1)
    s3.call("put_object_retention", Key=keys[0], Retention={"Mode": "GOVERNANCE", "RetainUntilDate": until})
    deleted, listed, warning = keep_one(client_allowed_to(s3, tmp_path, *BASIC_ACTIONS))
    assert (deleted, listed, s3.delete_markers()) == (0, keys, [])
    assert "allow s3:GetObjectRetention and s3:GetObjectLegalHold" in warning
    assert keep_one(client_allowed_to(s3, tmp_path, *BASIC_ACTIONS, *LOCK_ACTIONS))[:2] == (1, [keys[0], keys[2]])


@pytest.mark.parametrize(
    ("versioned", "more"), [(False, ()), (True, LOCK_ACTIONS), (True, ("s3:GetBucketObjectLockConfiguration",))]
)
def test_the_documented_permissions_are_enough_for_retention_without_locks(
    minio: MinIO, tmp_path: Path, versioned: bool, more: tuple[str, ...]
) -> None:
    s3 = MinIOBucket(minio, versioned=versioned)
    keys = store_snapshots(s3, 2)
    assert keep_one(client_allowed_to(s3, tmp_path, *BASIC_ACTIONS, *more)) == (1, keys[1:], "")


def test_a_denied_deletion_is_a_warning_and_the_snapshots_are_still_listed(minio: MinIO, tmp_path: Path) -> None:
    s3 = MinIOBucket(minio)
    keys = store_snapshots(s3, 2)
    deleted, listed, warning = keep_one(client_allowed_to(s3, tmp_path, "s3:ListBucket", "s3:GetObject"))
    assert (deleted, listed, warning.partition(":")[0]) == (0, keys, "AccessDenied")


def test_the_manifest_of_a_hidden_locked_snapshot_is_kept(minio: MinIO) -> None:
    """Removing the one delete marker must bring the snapshot back."""
    s3 = MinIOBucket(minio, lock="COMPLIANCE")
    keys = store_snapshots(s3, 2)
    s3.delete(keys[0])
    assert keep_one(client(s3)) == (0, keys[1:], "")
    assert s3.delete_markers() == [keys[0]]


def test_a_locked_owner_record_can_be_updated_and_taken_over(minio: MinIO) -> None:
    s3 = MinIOBucket(minio, lock="COMPLIANCE")
    bucket = client(s3)
    (key,) = store_snapshots(s3, 1)
    claim_prefix(bucket, "db", OWNER)
    claim_prefix(bucket, "db", OWNER)
    assert minio.versions(s3.bucket)[0].count("db/.owner.json") == 1
    claim_prefix(bucket, "db", Owner(uid="u", cluster_id="restored"))
    assert json.loads(s3.read("db/.owner.json"))["clusterId"] == "restored"
    with pytest.raises(Failure, match="PrefixTaken"):
        claim_prefix(bucket, "db", Owner(uid="other"))
    s3.delete("db/.owner.json")
    claim_prefix(bucket, "db", Owner(uid="other"))
    hold_snapshot(bucket, key)
    assert s3.files() == ["db/.owner.json", key, f"{key}.held", f"{key}.json"]


@versitygw_only
def test_a_server_with_locks_but_no_versions_keeps_its_snapshots(s3: Store) -> None:
    session = boto3.Session(ACCESS, SECRET)
    with closing(session.client("s3", REGION, endpoint_url=s3.url)) as root:
        s3.bucket = "locked"
        root.create_bucket(Bucket=s3.bucket, ObjectLockEnabledForBucket=True)
        rule = {"ObjectLockEnabled": "Enabled", "Rule": {"DefaultRetention": {"Mode": "COMPLIANCE", "Days": 1}}}
        root.put_object_lock_configuration(Bucket=s3.bucket, ObjectLockConfiguration=rule)
    bucket = client(s3)
    keys = store_snapshots(s3, 2)
    claim_prefix(bucket, "db", OWNER)
    claim_prefix(bucket, "db", Owner(uid="u", cluster_id="restored"))
    deleted, listed, warning = keep_one(bucket)
    assert (deleted, listed, warning.partition(":")[0]) == (0, keys, "ObjectLocked")


def set_lifecycle_rule(s3: MinIOBucket, **fields: object) -> None:
    rule = {"ID": "old", "Status": "Enabled", "Filter": {"Prefix": ""}, "Expiration": {"Days": 30}} | fields
    s3.call("put_bucket_lifecycle_configuration", LifecycleConfiguration={"Rules": [rule]})


@pytest.mark.parametrize(
    ("rule", "breaks_lineage", "breaks_blocks"),
    [
        ({}, True, True),
        ({"Expiration": {"Date": datetime(2100, 1, 1, tzinfo=UTC)}}, True, True),
        ({"Filter": {"Prefix": "d"}}, True, True),
        ({"Filter": {"Prefix": "db/.blocks/01"}}, False, True),
        ({"Filter": {"And": {"Prefix": "db/", "ObjectSizeGreaterThan": 100_000}}}, False, True),
        ({"Filter": {"Prefix": "db/2"}}, False, False),
        ({"Filter": {"Prefix": "db2/"}}, False, False),
        ({"Filter": {"Tag": {"Key": "temporary", "Value": "yes"}}}, False, False),
        ({"Status": "Disabled"}, False, False),
        (
            {"Expiration": {"ExpiredObjectDeleteMarker": True}, "NoncurrentVersionExpiration": {"NoncurrentDays": 1}},
            False,
            False,
        ),
    ],
)
def test_a_lifecycle_rule_is_harmful_only_if_it_expires_needed_objects(
    minio: MinIO, rule: dict[str, object], breaks_lineage: bool, breaks_blocks: bool
) -> None:
    s3 = MinIOBucket(minio)
    assert client(s3).expiry_rules() == []
    set_lifecycle_rule(s3, **rule)
    assert bool(harmful_expiry(client(s3), "db")) == breaks_lineage
    assert bool(harmful_expiry(client(s3), "db", ".blocks/")) == breaks_blocks


def test_a_snapshot_reports_a_lifecycle_rule_and_succeeds_if_it_may_not_read_it(
    minio: MinIO, etcd: Etcd, tmp_path: Path
) -> None:
    s3 = MinIOBucket(minio)
    set_lifecycle_rule(s3)
    snapshots = Snapshots(tmp_path, etcd, s3)
    result = snapshots.take()
    assert result["exit"] == 0
    assert result["expiry"].startswith(f"Lifecycle rule 'old' of bucket {s3.bucket} deletes")
    assert result["expiry"].endswith("after 30 days")
    keys = tmp_path / "restricted"
    keys.mkdir()
    with pytest.raises(Failure, match="AccessDenied"):
        client_allowed_to(s3, keys, *BASIC_ACTIONS).expiry_rules()
    etcd.fill(1, 10)
    denied = snapshots.take(credentials=keys)
    assert (denied["exit"], "expiry" in denied, "warning" in denied) == (0, False, False)
