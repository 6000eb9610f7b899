"""Which backup a rehearsal restores."""

import pytest

from common.resources.decode import decode
from common.sdk import Key
from common.workload.rehearsal_copy import REHEARSAL_UID, copy_name
from etcd_operator.api import coreos_v1beta2, coreos_v1beta2_backup, v1, v1_snapshot
from etcd_operator.rehearsal.observe_backups import find_source, restored_backup
from tests.support.etcd.resources import CLUSTER, END, HOURLY, START, Cluster, failure, made, success

DAILY = {"name": "daily", "schedule": "@daily", "continuous": True, "destination": {"bucket": "far", "prefix": "p"}}


async def source_of(cluster, spec, status=None, kind=v1.KIND):
    return await find_source(cluster.world.resource(cluster.add(kind, "db", spec, status)), cluster.world)


@pytest.mark.parametrize(
    ("newest", "expected"),
    [
        ("hourly", ("snaps", "default/db", None, None)),
        ("daily", ("far", "p", None, None)),
        ("stream", ("far", "p", None, "1-a")),
        ("manual", ("other", None, "default/db/manual.db", None)),
    ],
)
async def test_newest_backup_of_any_destination_is_restored(newest, expected):
    times = dict.fromkeys(("hourly", "daily", "stream", "manual"), START) | {newest: END}
    cluster = Cluster()
    taken = {"phase": "Succeeded", "key": "default/db/manual.db", "completionTime": times["manual"]}
    cluster.add(v1_snapshot.KIND, "manual", {"clusterName": "db", "destination": {"bucket": "other"}}, taken)
    status = {
        "snapshots": [
            {"key": "default/db/1.db", "schedule": "hourly", "time": times["hourly"]},
            {"key": "p/1.db", "schedule": "daily", "time": times["daily"]},
            {"key": taken["key"], "time": times["manual"]},
        ],
        "continuousBackup": [{"schedule": "daily", "timeline": "1-a", "lastTime": times["stream"]}],
    }
    restore = (await source_of(cluster, CLUSTER | {"snapshots": [HOURLY, DAILY]}, status)).restore
    assert (restore.destination.bucket, restore.destination.prefix, restore.key, restore.timeline) == expected


async def test_snapshot_that_is_later_than_the_last_report_of_a_stream_does_not_exclude_it():
    cluster = Cluster()
    taken = {"phase": "Succeeded", "key": "p/manual.db", "completionTime": "2026-11-25T09:46:30Z"}
    cluster.add(v1_snapshot.KIND, "manual", {"clusterName": "db"}, taken)
    stream = {"schedule": "daily", "timeline": "1-a", "lastTime": "2026-11-25T09:46:20Z", "lagSeconds": 0}
    restore = (await source_of(cluster, CLUSTER | {"snapshots": [DAILY]}, {"continuousBackup": [stream]})).restore
    assert (restore.destination.prefix, restore.key) == ("p", None)


async def test_schedule_is_searched_unless_its_backups_are_known_to_be_of_other_data():
    assert not (await source_of(Cluster(), CLUSTER)).is_reported
    ignored = {"conditions": [{"type": "EarlierBackupsIgnored", "status": "True"}]}
    assert (await source_of(Cluster(), CLUSTER, ignored)).code == "NoBackup"


async def test_the_refusal_says_why_a_snapshot_from_before_a_recreation_does_not_count():
    cluster = Cluster()
    taken = {"phase": "Succeeded", "key": "default/db/earlier.db", "completionTime": START}
    cluster.add(v1_snapshot.KIND, "earlier", {"clusterName": "db", "destination": {"bucket": "other"}}, taken)
    metadata = {"name": "db", "namespace": "default", "creationTimestamp": END}
    refusal = await find_source(decode(v1.KIND, {"metadata": metadata, "spec": {"version": "3.6.16"}}), cluster.world)
    assert (refusal.code, "since its resource was created" in refusal.message) == ("NoBackup", True)


async def test_source_of_the_first_data_is_no_backup():
    spec = {"version": "3.6.16", "restoreFrom": {"destination": {"bucket": "earlier"}}}
    assert (await source_of(Cluster(), spec)).code == "NoBackup"


async def test_periodic_legacy_backup_is_found():
    cluster = Cluster()
    spec = {"clusterName": "db", "storageType": "S3", "s3": {"path": "snaps/db"}}
    backup = cluster.add(coreos_v1beta2_backup.KIND, "b", spec | {"backupPolicy": {"backupIntervalInSecond": 60}})
    cluster.ran(made(await cluster.plan(backup), "CronJob"), success(7))
    await cluster.report(backup)
    assert (await source_of(cluster, {"size": 3}, kind=coreos_v1beta2.KIND)).restore.key == "default/db/7.db"


async def test_copy_without_a_backup_is_not_advised_to_start_empty():
    cluster = Cluster()
    spec = {"version": "3.6.16", "tls": {"mode": "Off"}, "restoreFrom": {"destination": {"bucket": "snaps"}}}
    key = Key(v1.KIND.key, "default", copy_name("u"))
    metadata = {"name": key.name, "namespace": key.namespace, "uid": "c", "annotations": {REHEARSAL_UID: "u"}}
    copy = decode(v1.KIND, {"metadata": metadata, "spec": spec})
    cluster.world.custom[key.kind].put(copy)
    assert restored_backup(copy, cluster.world) is None
    cluster.ran(made(await cluster.plan(key), "Job"), failure("SnapshotMissing"), over="Failed")
    assert restored_backup(copy, cluster.world).code == "NoBackup"
    (reason,) = (await cluster.plan(key)).reasons
    assert reason.code == "RestoreFailed"
    assert "start empty" not in reason.message
