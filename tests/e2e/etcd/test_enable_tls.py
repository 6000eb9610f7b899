"""Turning TLS on for a running cluster, under client load."""

from __future__ import annotations

import time
from dataclasses import replace
from typing import Any

import pytest
import urllib3

from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.spec import Subject
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.conftest import Kubectl
from tests.e2e.etcd import test_restore
from tests.e2e.etcd.conftest import SETTLED_WITHIN, Etcd
from tests.e2e.etcd.test_tls import CLIENT, STORAGE, VERSION, put_secret, restarted
from tests.support.clients.load import Load, Mix

LIGHT = Mix(writes_per_second=10, writers=2, registers=1, counters=1, readers=1, watchers=1, others_per_second=2)


def plaintext_ports(etcd: Etcd) -> set[int]:
    """Return the ports on which any member answers a request without TLS."""

    def answers(address: str, port: int) -> bool:
        try:
            return urllib3.request("GET", f"http://{address}:{port}/version", retries=False, timeout=10).status == 200
        except urllib3.exceptions.ProtocolError:  # the member accepted the connection, and closed it
            return False

    return {port for pod in etcd.pods().values() for port in (2379, 2380) if answers(pod["status"]["podIP"], port)}


def await_message(etcd: Etcd, condition: str, words: str) -> None:
    def state() -> State:
        return State(words in etcd.condition(condition).get("message", ""), str(etcd.condition("Progressing")))

    eventually(state, SETTLED_WITHIN, f"{condition} with {words!r}")


def peer_schemes(etcd: Etcd) -> list[str]:
    record = etcd.cluster.get("v1", "ConfigMap", etcd.namespace, "db-members")
    return [entry.partition("=")[2].partition(":")[0] for entry in record["data"]["ETCD_INITIAL_CLUSTER"].split(",")]


def await_backups(etcd: Etcd) -> None:
    """Wait for a scheduled snapshot and for the continuous backup to have revisions that are yet to be written."""

    def revisions() -> tuple[int, int]:
        status = etcd.read()["status"]
        taken = max((snapshot["revision"] for snapshot in status.get("snapshots", [])), default=0)
        return taken, max((stream.get("lastRevision", 0) for stream in status.get("continuousBackup", [])), default=0)

    before = max(revisions())
    eventually(lambda: State(min(revisions()) > before, f"{revisions()} after {before}"), SETTLED_WITHIN)


@pytest.mark.long
def test_clients_move_to_tls_without_losing_a_write(etcd: Etcd, bucket: Bucket, kubectl: Kubectl) -> None:
    schedule = {"name": "often", "schedule": "@every 1m", "destination": bucket.destination(), "continuous": True}
    etcd.create(size=3, version=VERSION, storage=STORAGE, snapshots=[schedule])
    pods = restarted(etcd)
    with etcd.clients(LIGHT):
        etcd.edit(tls={"mode": "Own"})
        await_message(etcd, "FieldsNotActedOn", "set spec.tls.plaintextClients to Allow")
        etcd.settle(3)
        assert (restarted(etcd), plaintext_ports(etcd)) == (pods, {2379, 2380})
        etcd.edit(tls={"plaintextClients": "Allow"})
        await_message(etcd, "AtRisk", "once all use https")
        with etcd.clients(replace(LIGHT, compact_seconds=0), CLIENT):
            etcd.settle(3)
    assert (plaintext_ports(etcd), peer_schemes(etcd)) == ({2379}, ["https"] * 3)
    with etcd.clients(LIGHT, CLIENT):
        etcd.edit(tls={"plaintextClients": "Deny"})
        etcd.settle(3)
        await_backups(etcd)
    assert (plaintext_ports(etcd), etcd.condition("AtRisk")) == (set(), {})

    cluster_id = etcd.read()["status"]["clusterId"]
    spec = etcd.read()["spec"]
    kubectl("delete", "-n", etcd.namespace, "etcdclusters.data.triad.dev/db", "--cascade=foreground")
    etcd.create(**spec | {"tls": {"mode": "Own"}, "snapshots": []})
    assert (etcd.read()["status"]["clusterId"], plaintext_ports(etcd)) == (cluster_id, set())


@pytest.mark.long
def test_switch_survives_losses_with_authentication(etcd: Etcd, kubectl: Kubectl) -> None:
    put_secret(etcd, "root", {"password": b"secret"})
    etcd.create(
        size=3, version="3.5.35", storage=STORAGE, auth={"rootPasswordSecret": {"name": "root"}, "passwordLogin": True}
    )
    login: dict[str, Any] = {"login": ("root", "secret")}
    with Load(replace(etcd.dial(), **login), LIGHT):
        etcd.edit(tls={"mode": "Own", "clientAuthentication": False, "plaintextClients": "Allow"})
        await_message(etcd, "AtRisk", "stage Preparing")
        kubectl("delete", "-n", etcd.namespace, "statefulset/db", "--cascade=orphan")
        await_message(etcd, "AtRisk", "stage Encrypting")
        lost = etcd.member_ids()["db-2"]
        kubectl("delete", "-n", etcd.namespace, "pvc/data-db-2", "--wait=false")
        etcd.kill("db-0", "db-1", "db-2")
        etcd.settle(3, lambda: etcd.member_ids().get("db-2") != lost)
    assert (plaintext_ports(etcd), peer_schemes(etcd)) == ({2379}, ["https"] * 3)
    with Load(replace(etcd.dial(CLIENT), **login), LIGHT):
        etcd.edit(tls={"plaintextClients": None})
        etcd.settle(3)
    assert plaintext_ports(etcd) == set()


@pytest.mark.long
def test_ephemeral_members_gain_peer_tls_without_accepting_plaintext_clients(etcd: Etcd) -> None:
    ca = generate_ca("corp", time.time())
    names = (f"*.db.{etcd.namespace}.svc", f"db-client.{etcd.namespace}.svc")
    for role in ("peer", "server", "client"):
        subject = Subject(common_name=role, names=names, server=True, client=True)
        pair = issue_certificate(ca, subject, time.time(), 7200)
        put_secret(etcd, role, {"tls.crt": pair.certificate, "tls.key": pair.key, "ca.crt": ca.certificate})
    tls = {"mode": "Secrets", "serverSecret": "server", "clientSecret": "client"}
    etcd.create(size=3, version=VERSION, storage={"ephemeral": True}, tls=tls)
    assert plaintext_ports(etcd) == {2380}
    with etcd.clients(LIGHT, "client"):
        etcd.edit(tls={"peerSecret": "peer", "plaintextClients": "Deny"})
        await_message(etcd, "AtRisk", "stage Encrypting")
        workload = etcd.cluster.get("apps/v1", "StatefulSet", etcd.namespace, "db")
        revisions = etcd.cluster.list_("apps/v1", "ControllerRevision", etcd.namespace)
        assert "http://0.0.0.0:2379" not in str([workload["spec"], *revisions])
        etcd.settle(3)
    assert (plaintext_ports(etcd), peer_schemes(etcd)) == (set(), ["https"] * 3)


@pytest.mark.long
def test_restore_and_upgrade_requested_during_the_switch(etcd: Etcd, bucket: Bucket) -> None:
    etcd.create(size=3, version="3.5.35", storage=test_restore.STORAGE, snapshots=test_restore.schedules(bucket))
    keys = test_restore.keys_of(etcd)
    keys.put("key", "old")
    test_restore.ask(etcd, "EtcdSnapshot", "one", clusterName=etcd.name)
    keys.put("key", "new")
    etcd.edit(tls={"mode": "Own", "plaintextClients": "Deny"})
    await_message(etcd, "AtRisk", "stage Preparing")
    test_restore.ask(etcd, "EtcdRestore", "back", clusterName=etcd.name)
    etcd.edit(version=VERSION)
    etcd.settle(3, lambda: etcd.read()["status"]["currentVersion"] == VERSION)
    assert test_restore.tls_keys_of(etcd).get("key") == "old"
    assert (plaintext_ports(etcd), peer_schemes(etcd)) == (set(), ["https"] * 3)
