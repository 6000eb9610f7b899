"""Point-in-time restores, drills and automatic recovery from a continuous backup, with real pods and a real S3."""

from __future__ import annotations

import time
from datetime import datetime, timedelta, timezone

import pytest

from deploy.demo import applications
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.etcd.conftest import V1, Etcd
from tests.e2e.etcd.test_restore import (
    BUMPED,
    PLAIN,
    STORAGE,
    VERSION,
    WITHIN,
    ask,
    keys_of,
    recovery,
    schedules,
)


def await_streamed(etcd: Etcd, revision: int = 1) -> None:
    application = applications.Etcd(etcd.cluster, V1, etcd.kind, etcd.namespace, etcd.name)
    eventually(lambda: application.streamed(revision), WITHIN, f"revision {revision} in S3")


def await_rebuild(etcd: Etcd) -> None:
    eventually(lambda: State(bool(recovery(etcd)), str(etcd.condition("Progressing"))), WITHIN, "a rebuild")


def restore(etcd: Etcd, name: str, done: str = "Succeeded", **source: object) -> dict:
    return ask(etcd, "EtcdRestore", name, done, clusterName=etcd.name, source=source)


def test_restores_to_a_revision_to_a_time_and_across_timelines(etcd: Etcd, bucket: Bucket) -> None:
    etcd.create(size=3, version=VERSION, storage=STORAGE, snapshots=schedules(bucket, continuous=True))
    await_streamed(etcd)
    keys = keys_of(etcd)
    good = keys.put("key", "good")
    await_streamed(etcd, good)
    moment = datetime.now(timezone(timedelta(hours=5, minutes=30)))
    time.sleep(0.01)  # recorded times have milliseconds
    accident = keys.put("key", "accident")
    last = keys.put("later", "first timeline")
    await_streamed(etcd, last)

    first = restore(etcd, "undo", toRevision=accident - 1)
    assert (keys.get("key"), keys.get("later")) == ("good", None)
    assert (first["revision"], first["revisionBefore"], first["revisionAfter"]) == (good, last, good + BUMPED)
    assert "2 revisions are lost" in first["message"]
    seen = keys.put("later", "second timeline")
    await_streamed(etcd, seen)

    second = restore(etcd, "redo", toRevision=last)
    assert (keys.get("key"), keys.get("later")) == ("accident", "first timeline")
    assert second["timeline"] == first["timeline"]
    assert second["revisionAfter"] > seen + BUMPED // 2

    source = {"destination": bucket.destination(f"{etcd.namespace}/{etcd.name}"), "toTime": moment.isoformat()}
    template = {"size": 1, "version": VERSION, "storage": {"ephemeral": True}, "tls": PLAIN}
    copied = ask(etcd, "EtcdRestore", "copied", clusterName="copy", source=source, template=template)
    copy = Etcd(etcd.cluster, etcd.namespace)
    copy.name = "copy"
    assert keys_of(copy).get("key") == "good"
    assert copied["revision"] == good
    assert datetime.fromisoformat(copied["revisionTime"]) <= moment


@pytest.mark.long
def test_drill_and_restore_find_a_corrupt_segment_and_a_rebuild_stops_before_it(etcd: Etcd, bucket: Bucket) -> None:
    etcd.create(
        size=1, version=VERSION, storage=STORAGE, snapshots=schedules(bucket, continuous=True, drill="@every 1m"),
        recovery={"quorumLoss": "Rebuild"},
    )  # fmt: skip
    await_streamed(etcd)
    keys = keys_of(etcd)
    intact = keys.put("key", "intact")

    def drilled() -> State:
        drill = etcd.read()["status"].get("drill") or {}
        return State(drill.get("succeeded", False) and f"up to revision {intact} " in drill["message"], str(drill))

    eventually(drilled, WITHIN, "a drill of the continuous backup")
    earlier = set(bucket.objects())
    last = keys.put("key", "corrupt")
    await_streamed(etcd, last)
    (segment,) = (key for key in bucket.objects() if key.endswith(".seg") and key not in earlier)
    bucket.damage(segment)
    pods = {pod["metadata"]["uid"] for pod in etcd.pods().values()}
    failed = restore(etcd, "broken", "Failed", toRevision=last)
    assert f"is {intact}: {segment}" in failed["message"]
    assert {pod["metadata"]["uid"] for pod in etcd.pods().values()} == pods

    etcd.lose_volume("db-0")
    await_rebuild(etcd)
    assert keys.get("key") == "intact"
    assert segment in recovery(etcd)["message"]


def test_rebuild_and_restore_after_deletion_keep_every_streamed_write(etcd: Etcd, bucket: Bucket) -> None:
    spec = {
        "version": VERSION,
        "storage": STORAGE | {"whenDeleted": "Delete"},
        "snapshots": schedules(bucket, continuous=True),
    }
    etcd.create(size=3, recovery={"quorumLoss": "Rebuild"}, **spec)
    await_streamed(etcd)
    keys = keys_of(etcd)
    last = keys.put("key", "before the loss")
    await_streamed(etcd, last)
    for pod in etcd.pods():
        etcd.lose_volume(pod)
    await_rebuild(etcd)
    assert keys.get("key") == "before the loss"
    assert f"up to revision {last} " in recovery(etcd)["message"]
    seen = keys.put("key", "before the deletion")
    await_streamed(etcd, seen)

    def deleted() -> State:
        left = [
            found["metadata"]["name"]
            for kind in ("Pod", "PersistentVolumeClaim")
            for found in etcd.cluster.list_("v1", kind, etcd.namespace)
        ]
        return State(not left, str(left))

    etcd.cluster.delete(V1, etcd.kind, etcd.namespace, etcd.name)
    eventually(deleted, WITHIN, "the deletion of the cluster")
    etcd.create(size=1, restoreFrom={"toLatest": True}, **spec)
    keys = keys_of(etcd)
    assert keys.get("key") == "before the deletion"
    await_streamed(etcd, keys.put("key", "streamed by the successor"))
    ask(etcd, "EtcdSnapshot", "successor", clusterName=etcd.name)
