"""A snapshot of each release fills a member's volume."""

import pytest

from tests.integration.snapshot.conftest import Snapshots, etcd
from tests.integration.snapshot.test_restore import Volume
from tests.upgrade.release import RELEASES

__all__ = ["etcd"]

KEYS = 40


@pytest.mark.parametrize("commit", RELEASES)
def test_a_snapshot_is_found_and_restored(commit, releases, today, etcd, s3, tmp_path):
    prefix = f"{commit}/db"
    etcd.fill(KEYS)
    options = {"endpoint": etcd.url, "prefix": prefix, "owner": prefix, "owner_uid": "old", "schedule": "hourly"}
    key = releases[commit].run("etcd_operator", "snapshot", **options)["taken"][0]

    found = today.run("etcd_operator", "list-snapshots", prefix=prefix, newest=True, owner_uid="new")
    assert f"{prefix}/{found['name']}" == key
    chosen = today.run("etcd_operator", "restore", "choose", prefix=prefix, etcd_version="3.6.16")["chosen"]
    volume = Volume(tmp_path, Snapshots(tmp_path, etcd, s3), etcd, chosen)
    assert volume.start()
    assert volume.keys("data") == KEYS
