"""Ordinary cluster operations lose no data. The tests use only the public API, so they also run against 0.1.0."""

import socket
import time
from contextlib import contextmanager

import pytest

from deploy.install.waiting import State, eventually
from deploy.local.images.programs import BUSYBOX
from tests.e2e.etcd.conftest import V1
from tests.e2e.etcd.test_restore import STORAGE, VERSION, ask, keys_of, schedules
from tests.e2e.restricted import CONTAINER

CLAIM = "PersistentVolumeClaim"
WITHIN_SECONDS = 120
BINDING_SECONDS = 40  # 0.1.0 starts its restore after about 20


def exported(found):
    """Return an object as a backup tool recreates it: without UID, owners and status."""
    metadata = {key: found["metadata"].get(key, {}) for key in ("name", "labels", "annotations")}
    return {"apiVersion": found["apiVersion"], "kind": found["kind"], "metadata": metadata, "spec": found["spec"]}


def delete(etcd, api_version, kind, name):
    etcd.cluster.delete(api_version, kind, etcd.namespace, name)
    await_deletion(etcd, api_version, kind, name)


def await_deletion(etcd, api_version, kind, name):
    def gone():
        return State(etcd.cluster.get(api_version, kind, etcd.namespace, name) is None, f"{name} exists")

    eventually(gone, WITHIN_SECONDS, f"the deletion of {kind} {name}")


@contextmanager
def retained_volume(etcd):
    """The volume of db-0 outlives its PVC. Yields a function that lets the next PVC of that name bind to it."""
    name = etcd.cluster.get("v1", CLAIM, etcd.namespace, "data-db-0")["spec"]["volumeName"]

    def patch(**spec):
        etcd.cluster.patch("v1", "PersistentVolume", None, name, {"spec": spec})

    patch(persistentVolumeReclaimPolicy="Retain")
    try:
        yield lambda: patch(claimRef={"uid": None, "resourceVersion": None})
    finally:
        patch(persistentVolumeReclaimPolicy="Delete")


def pod_uids(etcd):
    return {name: pod["metadata"]["uid"] for name, pod in etcd.pods().items()}


def await_with_started_pods(etcd, condition, what):
    def check():
        for name, pod in etcd.pods().items():
            if pod["spec"].get("schedulingGates"):
                etcd.cluster.patch("v1", "Pod", etcd.namespace, name, {"spec": {"schedulingGates": None}})
        return State(condition(), f"{etcd.ready()} pods are ready; {etcd.condition('Degraded')}")

    eventually(check, WITHIN_SECONDS, what)


def start_unrecorded(etcd, **pod_spec):
    """A scheduling gate holds the pods until the cluster is paused."""
    gated = {"spec": {"schedulingGates": [{"name": "example.com/test"}], **pod_spec}}
    etcd.submit(size=3, version=VERSION, storage=STORAGE, podTemplate=gated)
    eventually(lambda: State(len(etcd.pods()) == 3, "pods are missing"), WITHIN_SECONDS)
    etcd.edit(paused=True)
    eventually(lambda: State(etcd.read()["status"]["phase"] == "Paused", "not paused"), WITHIN_SECONDS)
    await_with_started_pods(etcd, lambda: etcd.ready() == 3, "the first start")


def test_no_client_reaches_a_cluster_that_can_form_again(etcd):
    start_unrecorded(etcd)
    eventually(lambda: State(etcd.condition("Available")["reason"] == "ServiceClosed", "not reported"), WITHIN_SECONDS)
    with pytest.raises((ConnectionRefusedError, TimeoutError)):
        socket.create_connection((etcd.address(), 2379), timeout=3).close()

    before = pod_uids(etcd)
    for name in before:
        etcd.lose_volume(name)
    await_with_started_pods(
        etcd, lambda: before.items().isdisjoint(pod_uids(etcd).items()) and etcd.ready() == 3, "the second start"
    )
    etcd.edit(paused=False)
    etcd.settle(3)
    assert keys_of(etcd).put("key", "first write") == 2


def wait_for_peer(pod):
    """Return an init container that waits until the member responds. It gives up, since a new cluster has none yet.

    An empty member refuses to start only if a peer tells it within a second that it has started before. The network
    policies may take longer to admit a new pod, which then rejoins and catches up.
    """
    request = f"timeout 1 wget -qO- http://{pod}.db:2380/members"
    script = f"for attempt in $(seq 10); do {request} && break; sleep 1; done"
    return {"name": "wait-for-peer", "image": BUSYBOX, "command": ["sh", "-c", script], "securityContext": CONTAINER}


def test_quorum_that_is_lost_before_it_is_recorded_has_a_remedy(etcd):
    start_unrecorded(etcd, initContainers=[wait_for_peer("db-2")])
    etcd.lose_volume("db-0")
    etcd.lose_volume("db-1")
    await_with_started_pods(etcd, lambda: "any PVC of db-2" in etcd.condition("Degraded")["message"], "the remedy")

    etcd.edit(paused=False)
    etcd.lose_volume("db-2")
    await_with_started_pods(etcd, lambda: etcd.ready() == 3, "the second start")
    etcd.settle(3)
    assert keys_of(etcd).put("key", "first write") == 2


def test_imported_restore_does_not_run_again(etcd, bucket):
    etcd.create(size=1, version=VERSION, storage=STORAGE, snapshots=schedules(bucket))
    keys = keys_of(etcd)
    keys.put("key", "in the snapshot")
    taken = ask(etcd, "EtcdSnapshot", "one", clusterName=etcd.name)
    ask(etcd, "EtcdRestore", "back", clusterName=etcd.name, source={"key": taken["key"]})
    etcd.settle(1)
    keys.put("key", "newer")
    pods = pod_uids(etcd)

    backup = exported(etcd.cluster.get(V1, "EtcdRestore", etcd.namespace, "back"))
    delete(etcd, V1, "EtcdRestore", "back")
    etcd.cluster.apply(backup, etcd.namespace)

    def succeeded():
        status = etcd.cluster.get(V1, "EtcdRestore", etcd.namespace, "back").get("status", {})
        return State(status.get("phase") == "Succeeded", str(status))

    eventually(succeeded, WITHIN_SECONDS, "the status of the imported restore")
    assert keys.get("key") == "newer"
    assert pod_uids(etcd) == pods


def test_recreated_pvc_that_binds_slowly_keeps_its_data(etcd, bucket, operator):
    cluster = etcd.cluster
    namespace = etcd.namespace
    etcd.create(
        size=1, version=VERSION, storage=STORAGE, snapshots=schedules(bucket), recovery={"quorumLoss": "Rebuild"}
    )
    keys = keys_of(etcd)
    keys.put("key", "in the snapshot")
    ask(etcd, "EtcdSnapshot", "one", clusterName=etcd.name)
    keys.put("key", "newer")
    claim = exported(cluster.get("v1", CLAIM, namespace, "data-db-0"))
    claim["metadata"]["annotations"] = {}

    with retained_volume(etcd) as release_volume:
        operator.uninstall()
        delete(etcd, "apps/v1", "StatefulSet", etcd.name)
        delete(etcd, "v1", CLAIM, "data-db-0")
        cluster.apply(claim, namespace)
        operator.reinstall()
        time.sleep(BINDING_SECONDS)  # the PVC stays Pending while the volume refers to the previous one
        while_pending = etcd.read()["status"]
        release_volume()
        etcd.settle(1)

    assert keys.get("key") == "newer"
    conditions = {c["type"]: c["status"] for c in while_pending["conditions"]}
    assert (conditions["Available"], conditions["Degraded"], conditions.get("DataLost")) == ("False", "True", None)


def test_pod_with_the_last_copy_on_a_terminating_pvc_is_not_restarted(etcd):
    etcd.create(size=1, version=VERSION, storage=STORAGE)
    keys = keys_of(etcd)
    keys.put("key", "only copy")
    pods = pod_uids(etcd)

    etcd.cluster.delete("v1", CLAIM, etcd.namespace, "data-db-0")
    etcd.edit(podTemplate={"metadata": {"labels": {"team": "storage"}}})

    def decided():
        progressing = etcd.condition("Progressing")
        return State(progressing["reason"] == "RestartWouldLoseData" or pod_uids(etcd) != pods, str(progressing))

    eventually(decided, WITHIN_SECONDS, "the decision about the restart")
    assert pod_uids(etcd) == pods
    assert keys.get("key") == "only copy"
    at_risk = etcd.condition("AtRisk")
    assert at_risk["status"] == "True"
    assert "data-db-0" in at_risk["message"]

    with retained_volume(etcd) as release_volume:  # the steps of docs/emergencies/pvc-terminating.md
        etcd.edit(paused=True)
        eventually(lambda: State(etcd.read()["status"]["phase"] == "Paused", "not paused"), WITHIN_SECONDS)
        path = etcd.cluster.path("apps/v1", "StatefulSet", etcd.namespace, etcd.name)
        etcd.cluster.request("DELETE", path, {"propagationPolicy": "Orphan"})
        await_deletion(etcd, "apps/v1", "StatefulSet", etcd.name)
        etcd.cluster.delete("v1", "Pod", etcd.namespace, "db-0")
        await_deletion(etcd, "v1", CLAIM, "data-db-0")
        release_volume()
        etcd.edit(paused=False)
        etcd.settle(1)
    assert keys.get("key") == "only copy"
    assert etcd.condition("AtRisk") == {}


def test_lost_member_is_replaced_while_an_edit_is_invalid(etcd, operator):
    etcd.create(size=3, version=VERSION, storage=STORAGE)
    keys = keys_of(etcd)
    keys.put("key", "kept")

    def member_ids():
        return {member["name"]: member["id"] for member in etcd.read()["status"]["members"]}

    before = member_ids()
    container = {"name": "etcd", "env": [{"name": "ETCD_NAME", "value": "mine"}]}
    etcd.edit(podTemplate={"spec": {"containers": [container]}})
    eventually(lambda: State(etcd.condition("Accepted")["status"] == "False", "accepted"), WITHIN_SECONDS)
    operator.uninstall()
    etcd.lose_volume("db-1")
    operator.reinstall()

    def replaced():
        reported = etcd.read()["status"]["readyMembers"]
        ready = etcd.ready()
        is_new = member_ids().get("db-1", before["db-1"]) != before["db-1"]
        words = f"{ready} pods are ready; the status says {reported} and {etcd.condition('Degraded')['reason']}"
        return State(is_new and reported == ready == 3, words)

    eventually(replaced, WITHIN_SECONDS, "the replacement of db-1")
    assert etcd.condition("Accepted")["reason"] == "ReservedVariable"
    assert keys.get("key") == "kept"
