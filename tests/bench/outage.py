"""How long clients cannot write during an etcd restore in place, and the manual procedure for a large database."""

import shutil
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from pathlib import Path

import grpc
from aetcd import rpc

from deploy.local.tools import tool
from etcd_operator.workload.names import RUN_AS_USER
from tests.bench.standby import fill, profiled_members
from tests.bench.timing import POLL_SECONDS, own_bucket, remote, timed, until
from tests.e2e.etcd.conftest import CLIENT_PORT
from tests.e2e.etcd.test_restore import ask, leftovers_deleted
from tests.support.servers import program

SPEC = {"size": 3, "version": "3.6.16", "tls": {"mode": "Off"}, "storage": {"size": "8Gi", "whenDeleted": "Delete"}}
STALL_SECONDS = 1.0
WITHOUT_CHECKS = {"corruptionCheck": False}
"""etcd's own default. With the check, members that are started manually would wait 14 s for each other."""


def measure(etcd, megabytes):
    with own_bucket(etcd.cluster, etcd.namespace) as bucket:
        schedules = [{"name": "all", "schedule": "@yearly", "destination": bucket.destination()}]
        etcd.create(**SPEC, etcd=WITHOUT_CHECKS, snapshots=schedules)
        size = fill(etcd, megabytes)
        key = ask(etcd, "EtcdSnapshot", "first", clusterName=etcd.name)["key"]
        restore = restore_in_place(etcd)
        etcd.edit(paused=True)
        until(lambda: etcd.read()["status"]["phase"] == "Paused", "the pause")
        with _write_gaps(etcd) as manual:
            _restore_manually(etcd, bucket, key)
    return {"database_mb": size // 10**6, **restore, "manual_s": round(max(manual), 2)}


def writes(etcd):
    """Whether a write through the Service succeeds."""
    with suppress(AssertionError, grpc.RpcError), grpc.insecure_channel(f"{etcd.address()}:{CLIENT_PORT}") as channel:
        return bool(rpc.KVStub(channel).Put(rpc.PutRequest(key=b"probe"), timeout=0.5).header.revision)
    return False


def restore_in_place(etcd):
    """Return the duration, the longest time between two writes, the other stalls, and the restarts afterwards."""
    restored = set()

    def restore():
        ask(etcd, "EtcdRestore", "back", clusterName=etcd.name)
        restored.update(pod["metadata"]["uid"] for pod in etcd.pods().values())

    with _write_gaps(etcd) as gaps:
        seconds = timed(restore)
    etcd.settle(3, lambda: leftovers_deleted(etcd))
    restarts = len(restored - {pod["metadata"]["uid"] for pod in etcd.pods().values()})
    *others, outage = sorted(gaps)
    stalls = sum(gap for gap in others if gap > STALL_SECONDS)
    times = {"restore_s": seconds, "outage_s": outage, "stalls_s": stalls}
    return {name: round(value, 2) for name, value in times.items()} | {"restarts": restarts}


@contextmanager
def _write_gaps(etcd):
    """Write during the block and until a write succeeds after it."""
    gaps = []
    done = threading.Event()

    def write():
        last_write = time.monotonic()
        while True:
            is_last = done.is_set()
            if has_written := writes(etcd):
                gaps.append(time.monotonic() - last_write)
                last_write = time.monotonic()
            if is_last and has_written:
                return
            time.sleep(POLL_SECONDS)

    writer = threading.Thread(target=write, daemon=True)
    writer.start()
    with profiled_members("restore", etcd):
        yield gaps
        done.set()
        until(lambda: not writer.is_alive(), "a write after the restore")


def _restore_manually(etcd, bucket, key):
    """Stop the members as quickly as triad does, and work directly on the node's volumes, all three at once."""
    cluster = etcd.cluster
    pods = sorted(etcd.pods())
    urls = {pod: f"http://{pod}.{etcd.name}.{etcd.namespace}.svc:2380" for pod in pods}

    def scale(replicas):
        cluster.patch("apps/v1", "StatefulSet", etcd.namespace, etcd.name, {"spec": {"replicas": replicas}})

    def restore(pod):
        claim = cluster.get("v1", "PersistentVolumeClaim", etcd.namespace, f"data-{pod}")
        volume = cluster.get("v1", "PersistentVolume", None, claim["spec"]["volumeName"])
        folder = Path(volume["spec"]["local"]["path"])
        subprocess.run([tool("rclone"), "--config=", "copyto", remote(bucket, key), folder / "manual.db"], check=True)
        (folder / "data").rename(folder / "old")
        flags = {
            "data-dir": folder / "data",
            "name": pod,
            "initial-cluster": ",".join(map("=".join, urls.items())),
            "initial-advertise-peer-urls": urls[pod],
        }
        etcdutl = [program("etcd-3.6.16", "etcdutl"), "snapshot", "restore", folder / "manual.db"]
        subprocess.run(
            [*etcdutl, *(f"--{name}={value}" for name, value in flags.items())], check=True, capture_output=True
        )
        for path in (folder / "data", *(folder / "data").rglob("*")):
            shutil.chown(path, RUN_AS_USER, RUN_AS_USER)

    for pod in pods:
        cluster.request("DELETE", cluster.path("v1", "Pod", etcd.namespace, pod), {"gracePeriodSeconds": 1})
    scale(0)
    until(lambda: not etcd.pods(), "the end of the pods")
    with ThreadPoolExecutor(len(pods)) as threads:
        list(threads.map(restore, pods))
    scale(len(pods))
