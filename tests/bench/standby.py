"""The lag of a standby under load, and its promotion against a restore of the same backup."""

import bisect
import json
import os
import statistics
import sys
import time
import urllib.request
from contextlib import suppress

import grpc
from aetcd import rpc

from deploy.install.waiting import State, eventually
from tests.bench.timing import own_bucket, pod_activities, profiled
from tests.bench.writers import Writers
from tests.e2e.etcd.conftest import CLIENT_PORT, Etcd

SPEC = {"version": "3.6.16", "tls": {"mode": "Off"}, "storage": {"size": "8Gi"}}
VALUE_BYTES = 4000
VALUES_PER_WRITE = 100
WRITES_PER_SECOND, WRITING_SECONDS = 500, 180
"""Long enough for every member to compact its copy once."""
TIMEOUT_SECONDS = 1200


def measure(primary, megabytes):
    with own_bucket(primary.cluster, primary.namespace) as bucket:
        return _measure(primary, bucket.destination("primary"), megabytes)


def _measure(primary, destination, megabytes):
    primary.create(size=1, **SPEC)
    size = fill(primary, megabytes)
    primary.edit(snapshots=[{"name": "all", "schedule": "@yearly", "continuous": True, "destination": destination}])
    _wait_for(primary, "ContinuousBackupHealthy")
    standby = _create(primary, "standby", standby={"destination": destination, "notifyPrimary": False})
    _wait_for(standby, "Standby")
    figures, last = _lag(primary, standby)
    primary.edit(hibernated=True)
    _wait_for(primary, "Hibernated")

    with profiled_members("promotion", standby):
        promotion = _seconds_until_writable(standby, lambda: standby.edit(standby={"promote": True}), last)
    _delete(standby)
    restored = _named(primary, "restored")
    source = {"destination": destination, "toLatest": True}
    restore = _seconds_until_writable(restored, lambda: _create(primary, restored.name, restoreFrom=source), last)
    times = {"promotion_s": round(promotion, 1), "restore_s": round(restore, 1), "ratio": round(promotion / restore, 2)}
    return {"database_mb": size // 10**6, **figures, **times}


def profiled_members(title, etcd):
    def activity():
        return etcd.condition("Progressing").get("reason"), *pod_activities(etcd.pods().values())

    return profiled(title, activity)


def _named(primary, name):
    etcd = Etcd(primary.cluster, primary.namespace)
    etcd.name = name
    return etcd


def _create(primary, name, **spec):
    manifest = {"apiVersion": primary.api_version, "kind": primary.kind, "metadata": {"name": name}}
    primary.cluster.apply({**manifest, "spec": {"size": 3, **SPEC, **spec}}, primary.namespace)
    return _named(primary, name)


def _delete(etcd):
    etcd.cluster.delete(etcd.api_version, etcd.kind, etcd.namespace, etcd.name)
    eventually(lambda: State(not etcd.pods(), "pods exist"), TIMEOUT_SECONDS)


def _wait_for(etcd, type_):
    def holds():
        return State(etcd.condition(type_).get("status") == "True", str(etcd.condition(type_)))

    eventually(holds, TIMEOUT_SECONDS, f"{type_} of {etcd.name}")
    print(f"{etcd.name}: {type_}", file=sys.stderr)


def fill(etcd, megabytes):
    with grpc.insecure_channel(f"{etcd.address()}:{CLIENT_PORT}") as channel:
        for number in range(megabytes * 10**6 // (VALUE_BYTES * VALUES_PER_WRITE)):
            puts = (
                rpc.PutRequest(key=b"%d/%d" % (number, i), value=os.urandom(VALUE_BYTES))
                for i in range(VALUES_PER_WRITE)
            )
            request = rpc.TxnRequest(success=[rpc.RequestOp(request_put=put) for put in puts])
            rpc.KVStub(channel).Txn(request, timeout=60, wait_for_ready=True)
        return rpc.MaintenanceStub(channel).Status(rpc.StatusRequest(), timeout=60).dbSize


def _lag(primary, standby):
    """The lag is the age of the oldest acknowledged write that the slowest member lacks."""
    addresses = [pod["status"]["podIP"] for pod in standby.pods().values()]
    samples = []

    def reports():
        for address in addresses:
            with urllib.request.urlopen(f"http://{address}:2381/status", timeout=30) as response:
                yield json.load(response)

    def slowest():
        return min(report["data"]["replay"]["revision"] for report in reports())

    floor = max(report["floor"] for report in reports())
    end = time.monotonic() + WRITING_SECONDS
    with Writers(f"{primary.address()}:{CLIENT_PORT}", WRITES_PER_SECOND, VALUE_BYTES) as writers:
        while time.monotonic() < end:
            samples.append((slowest(), time.monotonic()))
            time.sleep(0.3)
    compacted = sum(report["floor"] > floor for report in reports())
    written = writers.acknowledged
    eventually(lambda: State(slowest() >= written[-1].revision, ""), TIMEOUT_SECONDS, "the last write")
    missing = (
        (bisect.bisect_right(written, revision, key=lambda write: write.revision), at) for revision, at in samples
    )
    lags = [max(0.0, at - written[index].time) for index, at in missing if index < len(written)]
    figures = {"writes_per_s": round(writers.per_second), "compactions": compacted}
    return figures | {"lag_p50_s": round(statistics.median(lags), 1), "lag_max_s": round(max(lags), 1)}, written[
        -1
    ].revision


def _seconds_until_writable(etcd, begin, last):
    """Return the time until a write through the Service succeeds on data that has the primary's last revision."""
    began = time.monotonic()
    begin()
    while time.monotonic() - began < TIMEOUT_SECONDS:
        with (
            suppress(AssertionError, grpc.RpcError),
            grpc.insecure_channel(f"{etcd.address()}:{CLIENT_PORT}") as channel,
        ):
            rpc.KVStub(channel).Put(rpc.PutRequest(key=b"first"), timeout=2)
            seconds = time.monotonic() - began
            request = rpc.RangeRequest(key=b"load/", range_end=b"load0", min_mod_revision=last, keys_only=True)
            if not rpc.KVStub(channel).Range(request, timeout=60).kvs:
                raise RuntimeError(f"{etcd.name} lacks revision {last}")
            return seconds
        time.sleep(0.2)
    raise RuntimeError(f"{etcd.name} accepts no write after {TIMEOUT_SECONDS} s")
