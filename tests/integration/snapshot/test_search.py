"""`list-snapshots --newest`, which searches for the backups of an earlier cluster, against a real S3 server."""

import json
import os
import subprocess
import sys

import pytest

from common.features.backups.workloads.arguments import format_args
from tests.integration.snapshot.conftest import ROOT
from tests.integration.snapshot.test_listing import put, store
from tests.support.s3_fixtures import versitygw_only

pytestmark = versitygw_only


@pytest.fixture
def search(s3, tmp_path):
    def run(package="etcd_operator", **options):
        message = tmp_path / "message"
        given = {"bucket": s3.bucket, "s3-endpoint": s3.url, "credentials": s3.keys, "termination-log": message}
        given |= {"prefix": "default/db", "newest": True, "owner-uid": "new"}
        given |= {name.replace("_", "-"): value for name, value in options.items()}
        command = [sys.executable, "-m", package, "list-snapshots", *format_args(given)]
        subprocess.run(command, cwd=ROOT, env=os.environ | {"AWS_EC2_METADATA_DISABLED": "true"}, capture_output=True)
        return json.loads(message.read_text())

    return run


def test_only_a_readable_prefix_without_snapshots_counts_as_empty(s3, search):
    store(s3, "default/db2/other.db", 1)
    assert search() == {}
    assert search(bucket="absent")["reason"] == "BucketMissing"
    store(s3, "default/db/cut.db", 2, size=9)
    assert search()["reason"] == "NoCompleteSnapshot"


def test_running_cluster_does_not_find_backups_from_after_its_start(s3, search):
    store(s3, "default/db/before.db", 1)
    store(s3, "default/db/after.db", 3)
    assert search()["name"] == "after.db"
    assert search(running_since="2026-01-01T02:00:00Z")["name"] == "before.db"


def test_search_finds_a_real_snapshot_and_changes_nothing(snapshots, s3, search):
    key = snapshots.take()["taken"][0]
    before = s3.read("default/db/.owner.json")
    assert f"default/db/{search()['name']}" == key
    assert s3.read("default/db/.owner.json") == before


@pytest.mark.parametrize(("name", "owner"), [("default/db", "new"), ("default/other", "old")])
def test_each_shard_is_taken_over_by_a_namesake_only(s3, search, name, owner):
    markers = [f"default/db/shard-{shard}/.owner.json" for shard in range(2)]
    for marker in markers:
        put(s3, marker, {"uid": "old", "namespace": "default", "name": "db"})
        store(s3, marker.replace(".owner.json", "one.tar"), 1)
    assert search("prom_operator", take_over=name)["time"] == "2026-01-01T01:00:00Z"
    assert [json.loads(s3.read(marker))["uid"] for marker in markers] == [owner, owner]
