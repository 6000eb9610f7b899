"""How long a small etcd is down in a restore in place and after the loss of its namespace, against its creation."""

import json
import statistics
import sys
import time
from contextlib import suppress

import grpc
from aetcd import rpc

from common.text import epoch, timestamp
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.etcd.conftest import CLIENT_PORT
from tests.e2e.etcd.test_restore import ask
from tests.e2e.recreation.test_lost_namespace import lose_namespace

SPEC = {"size": 3, "version": "3.6.16", "tls": {"mode": "Off"}, "storage": {"size": "1Gi", "whenDeleted": "Delete"}}
FEW_SNAPSHOTS, MANY_SNAPSHOTS = 20, 2000
CREATIONS = 3
TIMEOUT_SECONDS = 600
POLL_SECONDS = 0.1


def measure(etcd):
    bucket = Bucket(etcd.cluster, etcd.namespace)
    bucket.create()
    try:
        return _measure(etcd, bucket)
    finally:
        bucket.remove()


def _measure(etcd, bucket):
    def seconds_to_start(**spec):
        lose_namespace(etcd)
        bucket.give_access(etcd.cluster, etcd.namespace)
        began = time.monotonic()
        etcd.submit(**SPEC, **spec)
        eventually(lambda: State(_writes(etcd), "no write succeeds"), TIMEOUT_SECONDS)
        seconds = time.monotonic() - began
        etcd.settle(3)
        print(f"started in {seconds:.1f} s", file=sys.stderr)
        return seconds

    creation = statistics.median(seconds_to_start() for _ in range(CREATIONS))
    schedules = [{"name": "all", "schedule": "@yearly", "destination": bucket.destination()}]
    etcd.edit(snapshots=schedules)
    etcd.settle(3)
    taken = ask(etcd, "EtcdSnapshot", "first", clusterName=etcd.name)
    outage, restarts = _restore_in_place(etcd)
    recoveries = []
    for count in (FEW_SNAPSHOTS, MANY_SNAPSHOTS):
        _add_older_snapshots(bucket, taken["key"], count)
        ask(etcd, "EtcdSnapshot", "last", clusterName=etcd.name)
        recoveries.append(seconds_to_start(snapshots=schedules, restoreFrom={"optional": True}))
        if not etcd.read()["status"].get("recovery"):
            raise RuntimeError("The cluster has started empty")
    few, many = recoveries
    seconds = {"creation_s": creation, "outage_s": outage, "recovery_s": few, "many_s": many}
    ratios = {"outage_ratio": outage / creation, "recovery_ratio": few / creation, "many_ratio": many / few}
    return {name: round(figure, 2) for name, figure in (seconds | ratios).items()} | {"restarts": restarts}


def _writes(etcd):
    """Whether a write through the Service succeeds."""
    with suppress(AssertionError, grpc.RpcError), grpc.insecure_channel(f"{etcd.address()}:{CLIENT_PORT}") as channel:
        return bool(rpc.KVStub(channel).Put(rpc.PutRequest(key=b"probe"), timeout=0.5).header.revision)
    return False


def _restore_in_place(etcd):
    """Return the longest time between two writes, and how many of the restored pods are then replaced."""
    manifest = {"apiVersion": etcd.api_version, "kind": "EtcdRestore", "metadata": {"name": "back"}}
    etcd.cluster.apply(manifest | {"spec": {"clusterName": etcd.name}}, etcd.namespace)
    began = last_write = time.monotonic()
    outage = 0.0
    shown = None
    restored = set()
    while not etcd.read()["status"].get("recovery") or time.monotonic() - last_write > 2 * POLL_SECONDS:
        if time.monotonic() - began > TIMEOUT_SECONDS:
            raise RuntimeError(f"The restore has not finished: {etcd.condition('Progressing')}")
        time.sleep(POLL_SECONDS)
        if writes := _writes(etcd):
            outage = max(outage, time.monotonic() - last_write)
            last_write = time.monotonic()
        pods = etcd.pods().values()
        restored |= {pod["metadata"]["uid"] for pod in pods if pod["spec"].get("initContainers")}
        state = (writes, etcd.condition("Progressing").get("reason"), *map(_activity, pods))
        if state != shown:
            print(f"{time.monotonic() - began:5.1f} s", *(shown := state), file=sys.stderr)
    etcd.settle(3)
    return outage, len(restored - {pod["metadata"]["uid"] for pod in etcd.pods().values()})


def _activity(pod):
    """Return what a pod is doing, for the profile of the outage."""
    if "deletionTimestamp" in pod["metadata"]:
        return "terminating"
    statuses = (*pod["status"].get("initContainerStatuses", ()), *pod["status"].get("containerStatuses", ()))
    current = next((one for one in statuses if "terminated" not in one["state"]), None)
    if current is None:
        return "pending"
    return "ready" if current["ready"] else f"{current['name']}:{next(iter(current['state']))}"


def _add_older_snapshots(bucket, key, count):
    """Store the snapshot again for each of the hours before it."""
    body = bucket.read(key)
    manifest = json.loads(bucket.read(f"{key}.json"))
    for hours in range(1, count):
        time_ = timestamp(epoch(manifest["time"]) - 3600 * hours)
        older = f"{key.rpartition('/')[0]}/{time_.replace('-', '').replace(':', '')}-{manifest['revision']}.db"
        bucket.write(older, body)
        bucket.write(f"{older}.json", json.dumps(manifest | {"key": older, "time": time_, "finished": 0}).encode())
