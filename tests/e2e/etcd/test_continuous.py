"""Continuous backup of a real cluster with TLS and authentication to a real S3 server."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, contextmanager
from typing import Any

from deploy.install.cluster import pod_is_ready
from deploy.install.waiting import State, eventually
from etcd_operator.stream.observation import STREAM_CONDITION
from etcd_operator.stream.report import STREAM_PORT
from tests.e2e.bucket import Bucket
from tests.e2e.etcd.conftest import Etcd
from tests.e2e.etcd.keys import Keys
from tests.e2e.etcd.test_auth import settled
from tests.e2e.etcd.test_snapshots import await_reason, events

WITHIN = 120  # seconds


@contextmanager
def root(etcd: Etcd) -> Iterator[Keys]:
    dial = etcd.dial("db-client-tls")
    assert dial.credentials is not None
    with closing(Keys(dial.targets[0], dial.credentials(), dial.options)) as keys:
        yield keys


def streamers(etcd: Etcd) -> list[dict[str, Any]]:
    return etcd.cluster.pods(etcd.namespace, "app.kubernetes.io/name=etcd-stream")


def await_window(etcd: Etcd, revision: int) -> dict[str, Any]:
    """Wait until the status shows that a revision can be restored."""

    def entry() -> dict[str, Any]:
        (found,) = etcd.read()["status"]["continuousBackup"]
        return dict(found)

    def reached() -> State:
        return State(entry().get("lastRevision") == revision, f"{entry()} {etcd.condition(STREAM_CONDITION)}")

    eventually(reached, WITHIN, f"revision {revision} in the window")
    return entry()


def await_idle_reconcile(etcd: Etcd) -> None:
    """Wait until the operator has reconciled after the streamer's clock moved on, without touching the cluster."""
    (pod,) = streamers(etcd)

    def streamed_until() -> str:
        report = etcd.cluster.ask_pod(etcd.namespace, pod["metadata"]["name"], STREAM_PORT, "/status")
        return str(report["windows"][-1]["lastTime"])

    before = streamed_until()
    eventually(lambda: State(streamed_until() > before, before), WITHIN, "the idle window to advance")
    # The operator restores an object that it owns, which proves a reconcile.
    budget = ("policy/v1", "PodDisruptionBudget", etcd.namespace, etcd.name)
    etcd.cluster.delete(*budget)
    eventually(lambda: State(etcd.cluster.get(*budget) is not None, "missing"), WITHIN, "a reconcile")


def test_the_window_follows_the_cluster(etcd: Etcd, bucket: Bucket) -> None:
    restricted = {"metadata": {"labels": {"pod-security.kubernetes.io/enforce": "restricted"}}}
    etcd.cluster.patch("v1", "Namespace", None, etcd.namespace, restricted)
    schedule = {"name": "yearly", "schedule": "@yearly", "destination": bucket.destination(), "continuous": True}
    auth = {"users": [{"name": "app"}]}
    etcd.create(size=3, version="3.6.16", tls={"mode": "Own"}, auth=auth, snapshots=[schedule])
    settled(etcd)
    await_reason(etcd, "Streaming", STREAM_CONDITION)
    with root(etcd) as keys:
        first = await_window(etcd, keys.put("a", "1"))

        (pod,) = streamers(etcd)
        etcd.kill(pod["metadata"]["name"])
        await_window(etcd, keys.put("b", "2"))

        etcd.kill(next(m["name"] for m in etcd.read()["status"]["members"] if m["role"] == "Leader"))
        last = await_window(etcd, keys.put("c", "3"))
    assert (last["timeline"], last["firstRevision"]) == (first["timeline"], first["firstRevision"])
    assert "lastGap" not in last
    assert not events(etcd.cluster, etcd.namespace, "BackupGap")

    etcd.settle(3, lambda: etcd.ready() == 3 and all(map(pod_is_ready, streamers(etcd))))
    await_reason(etcd, "Streaming", STREAM_CONDITION)
    stored = bucket.objects()
    reported = etcd.read()["status"]["continuousBackup"]
    for _ in range(3):
        await_idle_reconcile(etcd)
    assert (bucket.objects(), etcd.read()["status"]["continuousBackup"]) == (stored, reported), "nothing when idle"

    etcd.edit(snapshots=[{**schedule, "continuous": False}])
    eventually(lambda: State(not streamers(etcd), "the pod still exists"), WITHIN, "the removal of the streamer")
    etcd.settle(3)
    assert etcd.cluster.list_("apps/v1", "Deployment", etcd.namespace) == []
    assert etcd.cluster.get("batch/v1", "CronJob", etcd.namespace, "db-snapshot-yearly") is not None
    assert "continuousBackup" not in etcd.read()["status"]
    assert not etcd.condition(STREAM_CONDITION)
    assert set(stored) <= set(bucket.objects())
