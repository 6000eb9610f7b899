"""The restore of one prefix into a running etcd, against a restored copy from which etcdctl takes the keys."""

import base64
import json
import os
import re
import threading
from contextlib import contextmanager, suppress
from itertools import batched
from pathlib import Path

import grpc
from aetcd import rpc

from deploy.demo import applications
from deploy.install.waiting import eventually
from tests.bench.timing import own_bucket, timed
from tests.e2e.etcd.conftest import CLIENT_PORT, V1, Etcd
from tests.e2e.etcd.etcdctl import Etcdctl
from tests.support.cli import Triad

SPEC = {"size": 1, "version": "3.6.16", "tls": {"mode": "Off"}, "storage": {"size": "8Gi"}}
"""One member gives the fastest copy."""
VALUE_BYTES = 1000
KEYS_PER_FOLDER = 10_000
KEYS_PER_WRITE = 125
PREFIX = "/0042/"
TENFOLD_PREFIX = "/001"
TIMEOUT_SECONDS = 1200


def measure(etcd, megabytes):
    with own_bucket(etcd.cluster, etcd.namespace) as bucket:
        etcd.create(**SPEC)
        with grpc.insecure_channel(f"{etcd.address()}:{CLIENT_PORT}") as channel:
            return _measure(etcd, channel, bucket.destination(), megabytes)


def _measure(etcd, channel, destination, megabytes):
    kv = rpc.KVStub(channel)
    status = _fill(channel, megabytes)
    etcd.edit(snapshots=[{"name": "all", "schedule": "@yearly", "continuous": True, "destination": destination}])
    application = applications.Etcd(etcd.cluster, V1, etcd.kind, etcd.namespace, etcd.name)
    eventually(lambda: application.streamed(status.header.revision), TIMEOUT_SECONDS, "the first snapshot")
    triad = Triad(str(etcd.cluster.kubeconfig))

    def restore(*flags):
        source = ("-n", etcd.namespace, etcd.name, "--to", status.header.revision)
        triad("restore", *source, *flags, timeout=TIMEOUT_SECONDS)

    def seconds_to_repair(prefix, repair):
        keys = {"key": prefix.encode(), "range_end": prefix.encode() + b"\xff"}
        accident = kv.DeleteRange(rpc.DeleteRangeRequest(**keys), timeout=600)
        eventually(lambda: application.streamed(accident.header.revision), TIMEOUT_SECONDS, "the continuous backup")
        seconds = timed(repair)
        if not accident.deleted or kv.Range(rpc.RangeRequest(**keys, count_only=True)).count != accident.deleted:
            raise RuntimeError(f"The keys with prefix {prefix} are not all back")
        return round(seconds, 1)

    def manually():
        restore("--into", "copy", "--yes")
        copy = Etcd(etcd.cluster, etcd.namespace)
        copy.name = "copy"
        _copy_keys(*(Etcdctl(f"http://{one.address()}:{CLIENT_PORT}") for one in (copy, etcd)))

    figures = {"database_mb": status.dbSize // 10**6}
    with _peak_memory(figures, "rss_mb"):
        figures["keys_s"] = seconds_to_repair(PREFIX, lambda: restore("--prefix", PREFIX, "--yes"))
    figures["preview_s"] = round(timed(lambda: restore("--prefix", PREFIX, "--dry-run")), 1)
    with _peak_memory(figures, "tenfold_rss_mb"):
        figures["tenfold_s"] = seconds_to_repair(TENFOLD_PREFIX, lambda: restore("--prefix", TENFOLD_PREFIX, "--yes"))
    figures["manual_s"] = seconds_to_repair(PREFIX, manually)
    return figures | {"ratio": round((figures["preview_s"] + figures["keys_s"]) / figures["manual_s"], 2)}


def _fill(channel, megabytes):
    """Write text values until the database has its size, and return the member's status."""
    written = 0
    while (status := rpc.MaintenanceStub(channel).Status(rpc.StatusRequest(), timeout=60)).dbSize < megabytes * 10**6:
        request = rpc.TxnRequest()
        for number in range(written, written + KEYS_PER_WRITE):
            key = b"/%04d/%d" % divmod(number, KEYS_PER_FOLDER)
            request.success.add(request_put={"key": key, "value": os.urandom(VALUE_BYTES // 2).hex().encode()})
        rpc.KVStub(channel).Txn(request, timeout=60, wait_for_ready=True)
        written += KEYS_PER_WRITE
    return status


def _copy_keys(source, target):
    for found in batched(json.loads(source("get", "--prefix", PREFIX, "-w", "json"))["kvs"], 128, strict=False):
        puts = (" ".join(base64.b64decode(one[part]).decode() for part in ("key", "value")) for one in found)
        target("txn", stdin="\n" + "".join(f"put {put}\n" for put in puts) + "\n\n")


@contextmanager
def _peak_memory(figures, name):
    """Record the highest resident set size of the Job, whose process the local cluster's host can see."""
    done = threading.Event()

    def watch():
        while not done.wait(0.2):
            for process in Path("/proc").glob("[0-9]*"):
                with suppress(OSError, TypeError):
                    if b"\0restore-keys\0" in (process / "cmdline").read_bytes():
                        peak = int(re.search(r"VmHWM:\s*(\d+)", (process / "status").read_text())[1]) * 1024
                        figures[name] = max(figures.get(name, 0), round(peak / 10**6))

    watcher = threading.Thread(target=watch)
    watcher.start()
    try:
        yield
    finally:
        done.set()
        watcher.join()
