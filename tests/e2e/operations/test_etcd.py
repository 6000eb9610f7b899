"""Routine operations on etcd, under client load."""

import base64
import time
from contextlib import suppress

import grpc
import pytest
from aetcd import rpc

from common.features.certificates import secret_annotations
from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.parse import parse_certificate
from common.features.certificates.spec import Subject
from deploy.install.waiting import State, eventually
from tests.e2e.etcd.conftest import CLIENT_PORT, Etcd
from tests.e2e.installed import Installed
from tests.support.cli import Triad
from tests.support.clients.load import Mix

VERSION = "3.6.16"
MEBIBYTE = 1 << 20
YEAR = 365 * 86400
NEVER = [{"schedule": "0 0 29 2 *", "duration": "1m", "timeZone": "Asia/Tokyo"}]


@pytest.fixture
def etcd(cluster, namespace):
    return Etcd(cluster, namespace)


@pytest.fixture
def triad(kubeconfig, namespace):
    return lambda *arguments: Triad(kubeconfig).json(*arguments, "-n", namespace)


def volumes(etcd):
    found = etcd.cluster.list_("v1", "PersistentVolumeClaim", etcd.namespace)
    return [
        (pvc["spec"]["storageClassName"], pvc.get("status", {}).get("capacity", {}).get("storage")) for pvc in found
    ]


def pod_uids(etcd):
    return {pod["metadata"]["uid"] for pod in etcd.pods().values()}


def test_members_move_to_smaller_volumes_of_another_class(etcd, other_class, kill_after_each_step):
    etcd.create(size=3, version=VERSION, storage={"size": "2Gi"})
    kills = kill_after_each_step("etcd_operator")
    sizes = set()

    def moved():
        with suppress(grpc.RpcError), grpc.insecure_channel(f"{etcd.address()}:{CLIENT_PORT}") as channel:
            members = rpc.ClusterStub(channel).MemberList(rpc.MemberListRequest(), timeout=2).members
            sizes.add(sum(not member.isLearner for member in members))
        return State(volumes(etcd) == [(other_class, "600Mi")] * 3, f"{volumes(etcd)}; {etcd.condition('Progressing')}")

    with etcd.clients() as load:
        etcd.edit(storage={"size": "600Mi", "storageClassName": other_class})
        eventually(moved, 700, "the move")
        etcd.settle(3)
    print(f"killed {len(kills)} times; {load.metrics.summary()}")
    assert sizes == {3, 4}
    assert kills.count("call VerifyCopies") >= 3
    assert etcd.condition("AtRisk") == {}  # the quota fits the new volumes


def test_volumes_and_quota_grow_before_they_fill(etcd, kill_after_each_step):
    """Past the threshold, the writes would fill the first quota in about four minutes."""
    etcd.create(size=3, version=VERSION, storage={"size": "400Mi", "maxSize": "2Gi"}, maintenanceWindows=NEVER)
    kills = kill_after_each_step("etcd_operator")
    pods = pod_uids(etcd)
    values = 56 * MEBIBYTE // 200_000
    # A compaction copies the pages that it changes, with their large values, which can fill the quota at once.
    mix = Mix(writes_per_second=20, compact_seconds=0)
    with etcd.clients(mix), grpc.insecure_channel(f"{etcd.address()}:{CLIENT_PORT}") as channel:
        for number in range(values * 12 // 10):
            put(rpc.KVStub(channel), b"/large/%d" % number)
            if number > values * 0.7 and pods & pod_uids(etcd):
                time.sleep(3)
        etcd.settle(3)
        stored = rpc.KVStub(channel).Range(rpc.RangeRequest(key=b"/large/", range_end=b"/large0", count_only=True))
    print(f"killed {len(kills)} times; {volumes(etcd)}")
    assert (stored.count, etcd.read()["status"].get("alarms", [])) == (number + 1, [])
    assert ("standard", "400Mi") not in volumes(etcd)


def put(stub, key):
    """Retry while a member restarts, but fail on a full database."""
    for _ in range(20):
        try:
            return stub.Put(rpc.PutRequest(key=key, value=bytes(200_000)), timeout=5)
        except grpc.RpcError as error:
            if error.code() == grpc.StatusCode.RESOURCE_EXHAUSTED:
                raise
            time.sleep(1)
    raise AssertionError(f"cannot write {key}")


def test_hibernation_keeps_every_acknowledged_write(etcd, bucket, triad, kill_after_each_step):
    schedule = {"name": "nightly", "schedule": "@daily", "continuous": True, "destination": bucket.destination()}
    etcd.create(size=3, version=VERSION, storage={"size": "1Gi"}, snapshots=[schedule])
    kills = kill_after_each_step("etcd_operator")
    members = etcd.member_ids()

    def schedules():
        return [job["spec"].get("suspend") for job in etcd.cluster.list_("batch/v1", "CronJob", etcd.namespace)]

    with etcd.clients():
        time.sleep(5)
        assert triad("hibernate", "db", "--wait", "--timeout", "3m")["result"] == "hibernated"
        eventually(lambda: State(not etcd.cluster.list_("v1", "Pod", etcd.namespace), "pods remain"), 60)
        assert (etcd.condition("Ready")["status"], etcd.condition("Available")["status"]) == ("True", "False")
        assert schedules() == [True]
        triad("resume", "db", "--wait", "--timeout", "3m")
        time.sleep(5)
    eventually(lambda: State(etcd.condition("ContinuousBackupHealthy").get("status") == "True", ""), 120, "the stream")
    print(f"killed {len(kills)} times")
    assert (etcd.member_ids(), schedules()) == (members, [False])


def test_resuming_replaces_expired_certificates_and_ca(etcd, cluster, operators, triad):
    operator = Installed(next(found for found in operators if found.deployment == "etcd-operator"), cluster)
    etcd.create(size=3, version=VERSION, storage={"size": "1Gi"}, tls={})
    with etcd.clients(secret="db-client-tls"):
        time.sleep(2)
    before = etcd.read()["status"]["clusterId"], etcd.member_ids()
    triad("hibernate", "db", "--wait", "--timeout", "3m")
    operator.uninstall()
    try:
        expire_certificates(etcd)
        etcd.edit(hibernated=False)
    finally:
        operator.reinstall()
    etcd.settle(3)
    with etcd.clients(secret="db-client-tls"):
        time.sleep(2)
    assert (etcd.read()["status"]["clusterId"], etcd.member_ids()) == before


def expire_certificates(etcd):
    """Replace the CA and the certificates with some from 30 years ago."""
    then = time.time() - 30 * YEAR
    ca = generate_ca("expired", then)
    info = parse_certificate(ca.certificate)
    assert info.not_after < time.time()
    for name in ("db-ca", "db-peer-tls", "db-server-tls", "db-client-tls"):
        old = etcd.cluster.get("v1", "Secret", etcd.namespace, name)["metadata"]["annotations"]
        pair = ca
        annotations = secret_annotations.ca_annotations(info, (info.key_id,), 1, "")
        if name != "db-ca":
            pair = issue_certificate(ca, Subject(common_name=name, server=True, client=True), then, YEAR)
            subject = old[secret_annotations.SUBJECT]
            annotations = secret_annotations.leaf_annotations(parse_certificate(pair.certificate), subject, 1)
        files = {"tls.crt": pair.certificate, "tls.key": pair.key, "ca.crt": ca.certificate}
        data = {key: base64.b64encode(value).decode() for key, value in files.items()}
        etcd.cluster.patch(
            "v1", "Secret", etcd.namespace, name, {"metadata": {"annotations": annotations}, "data": data}
        )


def test_an_upgrade_waits_for_the_window_but_a_repair_does_not(etcd, triad):
    etcd.create(size=3, version="3.5.35", storage={"size": "1Gi"}, maintenanceWindows=NEVER)
    with etcd.clients():
        etcd.edit(version=VERSION)
        eventually(lambda: State(etcd.condition("Ready")["reason"] == "MaintenancePending", ""), 60, "the condition")
        lost = etcd.member_ids()["db-1"]
        pods = pod_uids(etcd)
        etcd.lose_volume("db-1")

        def repaired():
            members = etcd.read()["status"]["members"]
            healthy = [m["version"] for m in members if m["role"] in ("Leader", "Follower") and m["id"] != lost]
            return State(healthy == ["3.5.35"] * 3, str(members))

        eventually(repaired, 240, "the replacement")
        assert len(pods & pod_uids(etcd)) == 2
        assert "-02-28T15:00:00Z" in str(triad("status", "db"))
        triad("maintain", "db")
        etcd.settle(3, lambda: etcd.read()["status"]["currentVersion"] == VERSION)
