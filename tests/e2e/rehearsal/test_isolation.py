"""The pods of rehearsals and drills reach only what they need. This needs the production profile's enforcer."""

import json
import os

import pytest

from common.workload.registry import DEFAULT_OPERATOR_IMAGE
from deploy.install.waiting import eventually
from tests.e2e.etcd.conftest import CLIENT_PORT, V1
from tests.e2e.prom.conftest import GROUP, Server, account
from tests.e2e.prom.test_prom import ITSELF, STORAGE
from tests.e2e.prom.test_snapshots import ask_for, scraped_twice
from tests.e2e.rehearsal.etcd_original import NEW, EtcdOriginal
from tests.e2e.rehearsal.harness import Original

pytestmark = pytest.mark.skipif(os.environ.get("PROFILE") == "plain", reason="nothing enforces NetworkPolicies")

PROBE = f"""
import os, socket

def reaches(host, port):
    address = socket.gethostbyname(host)
    try:
        socket.create_connection((address, port), 3).close()
    except TimeoutError:
        return False
    return True

if socket.gethostname().startswith("rehearsal-"):
    assert not reaches("db-client", {CLIENT_PORT}), "the original is reachable"
    assert "PASSWORD" not in os.environ, "the Secret is readable"
    assert not os.path.exists("/var/run/secrets/kubernetes.io"), "a token is mounted"
    assert os.environ["ACCOUNT"] == "default"
    copy = os.environ.get("ETCDCTL_ENDPOINTS", "").removeprefix("http://").partition(":")[0]
    assert not copy or reaches(copy, {CLIENT_PORT}), "the check cannot reach the copy"
    assert reaches("s3.kube-system.svc", 7070) == (not copy), "only the copy may reach the backup"
"""
ACCOUNT = {"name": "ACCOUNT", "valueFrom": {"fieldRef": {"fieldPath": "spec.serviceAccountName"}}}
PROGRAM = {"image": DEFAULT_OPERATOR_IMAGE, "command": ["python3", "-c", PROBE]}
RESTRICTED = {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}
OFTEN = "@every 20s"


def assert_isolated_drill(status):
    assert status["drill"]["succeeded"], status["drill"]
    isolation = next(condition for condition in status["conditions"] if condition["type"] == "NetworkIsolated")
    print(isolation)
    assert "Service kube-system/s3" in isolation["message"]


def test_etcd(cluster, namespace, bucket):
    original = EtcdOriginal(cluster, namespace, bucket)
    original.apply("ServiceAccount", "production")
    original.apply("Secret", "production", stringData={"PASSWORD": "original"})
    probe = {
        "name": "probe",
        **PROGRAM,
        "env": [ACCOUNT],
        "envFrom": [{"secretRef": {"name": "production"}}],
        "securityContext": RESTRICTED,
        "terminationMessagePolicy": "FallbackToLogsOnError",
    }
    pod = {"serviceAccountName": "production", "automountServiceAccountToken": True, "initContainers": [probe]}
    original.deploy(version=NEW, snapshots=[original.schedule()], podTemplate={"spec": pod})
    original.write()
    original.back_up()
    check = {**PROGRAM, "podTemplate": {"spec": {"containers": [{"name": "check", "env": [ACCOUNT]}]}}}

    status = original.run(lambda: original.create("try", clusterName="db", template=original.spec, check=check))

    assert status["phase"] == "Succeeded"
    assert "enforces NetworkPolicies is not checked" in json.dumps(status["unchecked"])
    original.deploy(snapshots=[original.schedule(drill=OFTEN)])
    assert_isolated_drill(original.await_status(V1, "EtcdCluster", "db", lambda status: status.get("drill")))


def test_prometheus(cluster, namespace, bucket):
    original = Original(cluster, namespace, bucket, (GROUP, "Prometheus"), (V1, "PrometheusRehearsal"))
    server = Server(cluster, namespace)
    account(cluster, namespace)
    server.apply("PodMonitor", "itself", ITSELF)
    server.create(storage=STORAGE)
    server.wait()
    eventually(lambda: scraped_twice(server), 120)
    ask_for(server, "PrometheusSnapshot", "one", {"prometheusName": "p", "destination": bucket.destination()})

    status = original.run(lambda: original.create("try", prometheusName="p", template=server.resource()["spec"]))

    assert status["phase"] == "Succeeded"
    assert next(step["result"] for step in status["steps"] if step["name"] == "Verify") == "Succeeded"
