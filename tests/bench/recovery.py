"""How long a small etcd is down in a restore in place, and how its recovery grows with the number of snapshots."""

import json
import statistics

from common.text import epoch, timestamp
from tests.bench import outage
from tests.bench.timing import medians, own_bucket, timed, until
from tests.e2e.etcd.test_restore import ask
from tests.e2e.recreation.test_lost_namespace import lose_namespace
from tests.support.cli import Triad

SPEC = outage.SPEC | {"storage": {"size": "1Gi", "whenDeleted": "Delete"}}
FEW_SNAPSHOTS, SOME_SNAPSHOTS, MANY_SNAPSHOTS = 20, 200, 2000
CREATIONS = 3
LISTINGS = 3


def measure(etcd):
    with own_bucket(etcd.cluster, etcd.namespace) as bucket:
        return _measure(etcd, bucket)


def _measure(etcd, bucket):
    schedules = [{"name": "all", "schedule": "@yearly", "destination": bucket.destination()}]

    def start(**spec):
        etcd.submit(**SPEC, snapshots=schedules, **spec)
        until(lambda: outage.writes(etcd), "the first write")

    def seconds_to_start(**spec):
        lose_namespace(etcd)
        bucket.give_access(etcd.cluster, etcd.namespace)
        seconds = timed(lambda: start(**spec))
        etcd.settle(3)
        return round(seconds, 2)

    def seconds_to_recover():
        ask(etcd, "EtcdSnapshot", "last", clusterName=etcd.name)
        seconds = seconds_to_start(restoreFrom={"optional": True})
        if not etcd.read()["status"].get("recovery"):
            raise RuntimeError("The cluster has started empty")
        return seconds

    def list_backups():
        Triad(str(etcd.cluster.kubeconfig))("-n", etcd.namespace, "backups", etcd.name)

    figures = {"creation_s": statistics.median(seconds_to_start() for _ in range(CREATIONS))}
    taken = ask(etcd, "EtcdSnapshot", "first", clusterName=etcd.name)
    figures |= outage.restore_in_place(etcd)
    _add_older_snapshots(bucket, taken["key"], FEW_SNAPSHOTS)
    figures["few_s"] = seconds_to_recover()
    for name, count in (("list_some_s", SOME_SNAPSHOTS), ("list_many_s", MANY_SNAPSHOTS)):
        _add_older_snapshots(bucket, taken["key"], count)
        figures[name] = round(medians(LISTINGS, listing=list_backups)["listing"], 2)
    return figures | {"many_s": seconds_to_recover()}


def _add_older_snapshots(bucket, key, count):
    """Store the snapshot again for each of the hours before it."""
    body = bucket.read(key)
    manifest = json.loads(bucket.read(f"{key}.json"))
    for hours in range(1, count):
        time_ = timestamp(epoch(manifest["time"]) - 3600 * hours)
        older = f"{key.rpartition('/')[0]}/{time_.replace('-', '').replace(':', '')}-{manifest['revision']}.db"
        bucket.write(older, body)
        bucket.write(f"{older}.json", json.dumps(manifest | {"key": older, "time": time_, "finished": 0}).encode())
