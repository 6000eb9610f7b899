"""The `list-snapshots` programs against a real S3 server."""

import json
import os
import subprocess
import sys

import pytest

from common.features.backups.formats.listing import from_log
from common.features.backups.workloads.arguments import format_args
from tests.integration.snapshot.conftest import ROOT
from tests.support.s3_fixtures import versitygw_only

OLD_UID = "11111111-1111-1111-1111-111111111111"
NEW_UID = "22222222-2222-2222-2222-222222222222"


@pytest.fixture
def listing(s3, tmp_path):
    """Runs a program, and returns its snapshots, or the reason of its failure."""

    def run(package, prefix, **options):
        message = tmp_path / "message"
        before = s3.files()
        given = {"bucket": s3.bucket, "s3-endpoint": s3.url, "credentials": s3.keys, "termination-log": message}
        command = [sys.executable, "-m", package, "list-snapshots", *format_args(given | {"prefix": prefix} | options)]
        environment = os.environ | {"AWS_EC2_METADATA_DISABLED": "true"}
        done = subprocess.run(command, cwd=ROOT, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        assert s3.files() == before
        return json.loads(message.read_text()).get("reason") or from_log(done.stdout).snapshots

    return run


def put(s3, key, body):
    s3.path(key).parent.mkdir(parents=True, exist_ok=True)
    s3.write(key, body if isinstance(body, bytes) else json.dumps(body).encode())


def store(s3, key, hour, size=4):
    put(s3, key, b"data")
    manifest = {"key": key, "time": f"2026-01-01T{hour:02}:00:00Z", "size": size, "sha256": "", "owner": {"uid": "u"}}
    put(s3, f"{key}.json", manifest)


def test_a_real_etcd_snapshot_is_listed(snapshots, s3, listing):
    key = snapshots.take()["taken"][0]
    (found,) = listing("etcd_operator", "default/db")
    assert (found.key, found.size, found.schedule, found.state) == (key, len(s3.read(key)), "hourly", "Complete")


@versitygw_only
def test_etcd_lists_only_its_own_keys_and_latest_is_neither_corrupt_nor_a_safety_snapshot(s3, listing):
    store(s3, "a/db/good.db", 1)
    store(s3, "a/db/cut.db", 2, size=9)
    store(s3, "a/db/before-restore-1/safety.db", 3)
    store(s3, "a/db/nested/other.db", 4)
    store(s3, "a/db2/other.db", 5)
    put(s3, "a/db/unfinished.db", b"data")
    put(s3, "a/db/good.db.held", b"{}")
    assert [(s.name, s.state) for s in listing("etcd_operator", "a/db")] == [
        ("before-restore-1/safety.db", "Complete"),
        ("cut.db", "Corrupt"),
        ("good.db", "Complete"),
    ]
    assert [s.key for s in listing("etcd_operator", "a/db", select="latest")] == ["a/db/good.db"]


@versitygw_only
def test_backups_of_the_coreos_operator_are_listed_without_manifests(s3, listing):
    put(s3, "old/3.1.8_00000000000000ff_etcd.backup", b"data")
    put(s3, "old_v7_2019-01-01-00:00:00", b"data")
    put(s3, "older_v9_2019-01-01-00:00:00", b"data")
    assert {s.revision for s in listing("etcd_operator", "old")} == {255, 7}


@pytest.mark.parametrize("prefix", ["a/db", ""])
def test_a_probe_passes_a_working_bucket_and_reports_a_missing_one(listing, prefix):
    assert listing("prom_operator", prefix, probe=True) == ()
    assert listing("prom_operator", prefix, probe=True, bucket="absent") == "BucketMissing"


@versitygw_only
def test_elasticsearch_reads_the_newest_generation_of_each_repository(s3, listing):
    def snapshot(name, state, second):
        return {"name": name, "uuid": name.upper(), "state": state, "start_time_millis": second * 1000}

    put(s3, f"a/es/{OLD_UID}/index-9", {"snapshots": [snapshot("deleted", 1, 1)]})
    snapshots = [snapshot("own", 1, 2), snapshot("partial", 3, 3), snapshot("before-restore-1", 1, 4)]
    indices = {"logs": {"id": "x", "snapshots": ["OWN", "PARTIAL"]}, "orders": {"id": "y", "snapshots": ["OWN"]}}
    put(s3, f"a/es/{OLD_UID}/index-10", {"snapshots": snapshots, "indices": indices})
    put(s3, f"a/es/{NEW_UID}/index-0", {"snapshots": [{"name": "from-6.8", "uuid": "U", "state": 1}]})
    put(s3, f"a/es/{NEW_UID}/snap-U.dat", b"data")
    assert [(s.name, s.state, s.index_count) for s in listing("es_operator", "a/es")] == [
        ("from-6.8", "Complete", 0),
        ("before-restore-1", "Complete", 0),
        ("partial", "Partial", 1),
        ("own", "Complete", 2),
    ]
    (latest,) = listing("es_operator", "a/es", **{"select": "latest", "owner-uid": OLD_UID})
    assert (latest.name, latest.prefix, latest.indices) == ("own", f"a/es/{OLD_UID}", ("logs", "orders"))
