"""A shard keeps its prefix when both its resource and the replica that is read have changed."""

import pytest

from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage.store import claim_prefix
from common.sdk import Failure
from common.storage.backends import open_storage
from common.storage.transfer.storage import BucketConfig
from prom_operator.backup.jobs.shard_identity import shard_owner

PREFIX = "default/p/shard-0"


@pytest.fixture
def bucket(tmp_path):
    return open_storage(BucketConfig(bucket="backups", provider="volume", directory=str(tmp_path)))


def claim(bucket, uid, volume, *peers):
    owner = shard_owner(bucket, PREFIX, Owner(uid=uid, namespace="default", name="p", cluster_id=volume), peers)
    claim_prefix(bucket, PREFIX, owner)
    return owner


def test_the_other_replica_owns_the_prefix_after_the_resource_and_the_first_volume_are_lost(bucket):
    first = claim(bucket, "old", "a", "b")
    assert claim(bucket, "new", "b", "c").is_same(first)
    assert claim(bucket, "newer", "c", "d").is_same(first)


def test_a_marker_without_a_record_is_recognized_by_the_pvc_of_a_peer(bucket):
    claim_prefix(bucket, PREFIX, Owner(uid="old", cluster_id="a"))
    assert claim(bucket, "new", "b", "a").cluster_id == "a"


def test_a_server_on_other_volumes_is_refused_and_writes_nothing(bucket):
    claim(bucket, "old", "a", "b")
    before = bucket.list_(PREFIX)
    with pytest.raises(Failure, match="contains snapshots"):
        claim(bucket, "new", "c", "d")
    assert bucket.list_(PREFIX) == before


def test_the_volumes_of_a_previous_owner_prove_nothing(bucket):
    claim(bucket, "old", "a", "b")
    bucket.delete(f"{PREFIX}/.owner.json")
    claim(bucket, "other", "x")
    with pytest.raises(Failure, match="contains snapshots"):
        claim(bucket, "new", "b")
