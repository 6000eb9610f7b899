"""Benchmarks of real etcd clusters under the installed operator: startup, and an upgrade and a resize under load."""

import asyncio
import statistics
import time
from contextlib import closing, contextmanager

from deploy.install.cluster import Cluster
from deploy.install.operators import operators
from deploy.install.waiting import State, eventually
from tests.bench.environment import environment
from tests.e2e.etcd.conftest import Etcd
from tests.e2e.etcd.unmanaged_cluster import unmanaged_manifests
from tests.support.clients.load import Mix

OLD = "3.5.35"
NEW = "3.6.16"
IMAGES = f"operators versitygw etcd-{OLD} etcd-{NEW}"
STORAGE = {"size": "1Gi"}
ROUNDS = 3
READY_TIMEOUT_SECONDS = 120
BUSY = Mix(writes_per_second=200, writers=8)


async def on_cluster(measure, application=Etcd, operator="etcd-operator", images=IMAGES):
    """Run a benchmark on a cluster that has a node and one operator, given as its Deployment's name or installation."""
    operator = next((found for found in operators() if found.deployment == operator), operator)

    def run(place):
        with closing(Cluster(place.kubeconfig)) as cluster:
            operator.apply(cluster)
            operator.wait(cluster)
            return measure(application(cluster, place.namespace))

    async with environment(operator.deployment, images=images) as place:
        return await asyncio.to_thread(run, place)


@contextmanager
def _under_load(etcd):
    figures = {}
    with etcd.clients(BUSY) as load:
        began = time.monotonic()
        yield figures
        figures["took_s"] = round(time.monotonic() - began, 1)
    figures |= load.metrics.summary()


def upgrade(etcd):
    etcd.create(size=3, version=OLD, storage=STORAGE)
    with _under_load(etcd) as figures:
        time.sleep(3)
        etcd.edit(version=NEW)
        etcd.settle(3, lambda: etcd.read()["status"]["currentVersion"] == NEW)
        time.sleep(3)
    return figures


def resize(etcd):
    etcd.create(size=3, version=NEW, storage=STORAGE)
    with _under_load(etcd) as figures:
        for size in (5, 3):
            etcd.edit(size=size)
            etcd.settle(size)
    return figures


def startup(etcd):
    plain = []
    managed = []
    for number in range(ROUNDS):
        plain.append(_seconds_until_ready(etcd, unmanaged_manifests(f"plain{number}", NEW, STORAGE["size"])))
        spec = {"size": 3, "version": NEW, "storage": STORAGE, "tls": {"mode": "Off"}}  # as in the baseline
        manifest = {
            "apiVersion": etcd.api_version,
            "kind": etcd.kind,
            "metadata": {"name": f"db{number}"},
            "spec": spec,
        }
        managed.append(_seconds_until_ready(etcd, [manifest]))
    by_hand = statistics.median(plain)
    by_operator = statistics.median(managed)
    return {
        "by_hand_s": round(by_hand, 1),
        "by_operator_s": round(by_operator, 1),
        "times": round(by_operator / by_hand, 2),
    }


def _seconds_until_ready(etcd, manifests):
    """Return the seconds from the first apply until three pods are ready, then delete everything."""
    cluster = etcd.cluster
    namespace = etcd.namespace
    name = manifests[-1]["metadata"]["name"]

    def ready():
        count = (cluster.get("apps/v1", "StatefulSet", namespace, name) or {}).get("status", {}).get("readyReplicas", 0)
        return State(count == 3, f"{count} ready")

    began = time.monotonic()
    for manifest in manifests:
        cluster.apply(manifest, namespace)
    eventually(ready, READY_TIMEOUT_SECONDS, f"3 pods of {name}")
    took = time.monotonic() - began
    for manifest in reversed(manifests):
        cluster.delete_manifest(manifest, namespace)
    eventually(lambda: State(not cluster.pods(namespace, f"etcd_cluster={name}"), "pods exist"), READY_TIMEOUT_SECONDS)
    return took
