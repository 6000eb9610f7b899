"""A standby follows a primary under load, is promoted while that is down, and is unaffected when it comes back."""

import time

import grpc
import pytest
from aetcd import rpc

from deploy.install.waiting import State, eventually
from tests.e2e.etcd.conftest import CLIENT_PORT, Etcd
from tests.support.cli import Triad

SPEC = {"size": 3, "version": "3.6.16", "storage": {"size": "1Gi"}}


def everything(etcd):
    with grpc.insecure_channel(f"{etcd.address()}:{CLIENT_PORT}") as channel:
        found = rpc.KVStub(channel).Range(rpc.RangeRequest(key=b"\0", range_end=b"\0"), timeout=10)
    return {kv.key: (kv.value, kv.create_revision, kv.mod_revision, kv.version) for kv in found.kvs}


def wait_for(etcd, type_, status="True"):
    def found():
        return State(
            etcd.condition(type_).get("status") == status, str(etcd.read().get("status", {}).get("conditions"))
        )

    eventually(found, 240, f"{type_}={status} of {etcd.name}")


def test_standby_is_promoted_and_the_old_primary_comes_back(
    cluster, namespace, kubeconfig, bucket, kill_after_each_step
):
    primary = Etcd(cluster, namespace)
    standby = Etcd(cluster, namespace)
    triad = Triad(kubeconfig)
    standby.name = "dr"
    schedule = {"name": "all", "schedule": "@daily", "continuous": True, "destination": bucket.destination()}
    primary.create(**{**SPEC, "size": 1}, snapshots=[schedule])
    source = {"destination": bucket.destination(f"{namespace}/db")}
    spec = {**SPEC, "tls": {"mode": "Off"}, "standby": source, "snapshots": [schedule]}
    with primary.clients():
        cluster.apply(
            {"apiVersion": standby.api_version, "kind": standby.kind, "metadata": {"name": "dr"}, "spec": spec},
            namespace,
        )
        wait_for(standby, "Ready")
        assert "Standby" in triad("status", "dr", "-n", namespace).stdout
        with pytest.raises(grpc.RpcError):
            everything(standby)
        time.sleep(10)
    expected = everything(primary)
    assert len(expected) > 100
    triad("hibernate", "db", "-n", namespace, "--wait")

    kills = kill_after_each_step("etcd_operator")
    standby.edit(standby={"promote": True})
    standby.settle(3)
    assert everything(standby) == expected
    wait_for(standby, "ContinuousBackupHealthy")
    print(f"killed {len(kills)} times; {standby.read()['status']['recovery']}")

    triad("resume", "db", "-n", namespace, "--wait")
    standby.edit(standby={"promote": False})  # as if the edit were reverted in Git
    with primary.clients(), standby.clients():
        wait_for(primary, "Superseded")
    assert everything(primary).keys() & everything(standby).keys() == expected.keys()
    for name in ("db", "dr"):
        assert len(bucket.objects(f"{namespace}/{name}/.stream/timelines/")) == 1
