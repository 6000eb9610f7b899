"""The production profile really restricts. Otherwise, the tests that pass in it would prove nothing.

`make production-test` starts the cluster, and then runs the demo in it.
"""

import json
import os
import subprocess

import pytest
from kubernetes.client.exceptions import ApiException

from deploy.install.cluster import Cluster, pod_is_ready
from deploy.install.waiting import State, eventually
from deploy.local import disks, kubectl
from deploy.local.images.mirror import MIRROR
from deploy.local.processes import nsenter_command
from deploy.local.settings import instance_of
from deploy.local.shell import run
from tests.e2e.restricted import restricted

NAMESPACE = "profile"
TIMEOUT_SECONDS = 180
SERVE = "httpd -p 2379 -h /etc; httpd -p 9200 -h /etc; exec sleep 3600"

pytestmark = pytest.mark.timeout(600)


@pytest.fixture(scope="module")
def instance():
    return instance_of(os.environ["KUBECONFIG"])


@pytest.fixture(scope="module")
def cluster():
    cluster = Cluster(os.environ["KUBECONFIG"])
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    yield cluster
    cluster.delete("v1", "Namespace", None, NAMESPACE)
    cluster.close()


def stateful_set(name, manager):
    labels = {"app": name, "app.kubernetes.io/managed-by": manager}
    mounts = [{"name": "data", "mountPath": "/data"}]
    container = {"name": "shell", "image": "busybox:1.36", "command": ["sh", "-c", SERVE], "volumeMounts": mounts}
    pod = {"containers": [container], "securityContext": {"fsGroup": 65532}, "terminationGracePeriodSeconds": 0}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "300Mi"}}}
    spec = {
        "serviceName": name,
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": restricted(pod)},
        "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
    }
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": name}, "spec": spec}


@pytest.fixture(scope="module")
def pods(cluster):
    """Shells with the labels of two etcd members and an Elasticsearch node."""
    for name, manager in (("a", "etcd-operator"), ("b", "etcd-operator"), ("search", "es-operator")):
        cluster.apply(stateful_set(name, manager), NAMESPACE)
    eventually(lambda: State(sum(map(pod_is_ready, cluster.pods(NAMESPACE, "app"))) == 3, "starting"), TIMEOUT_SECONDS)
    return {pod["metadata"]["labels"]["app"]: pod for pod in cluster.pods(NAMESPACE, "app")}


def shell(instance, name, script):
    command = kubectl.words(instance, "-n", NAMESPACE, "exec", f"{name}-0", "--", "sh", "-c", script)
    return subprocess.run(command, capture_output=True, text=True, check=False)


def test_server_has_the_selected_version(cluster, instance):
    assert json.loads(cluster.request("GET", "/version"))["gitVersion"].startswith(f"v{instance.kubernetes}.")


def test_cluster_has_thousands_of_unrelated_objects(cluster):
    kinds = (("v1", "ConfigMap"), ("v1", "Secret"), ("v1", "Service"), ("apps/v1", "StatefulSet"))
    assert sum(len(cluster.list_(*kind, None, "app.kubernetes.io/managed-by=Helm")) for kind in kinds) == 3000


def test_workloads_are_mutated(cluster, pods):
    spec = cluster.get("apps/v1", "StatefulSet", NAMESPACE, "a")["spec"]
    assert "cost-center" in spec["volumeClaimTemplates"][0]["metadata"]["labels"]
    (container,) = pods["a"]["spec"]["containers"]
    assert container["image"] == f"{MIRROR}docker.io/library/busybox:1.36"
    assert container["resources"]["limits"]["memory"] == "512Mi"


@pytest.mark.parametrize(
    ("secure", "memory", "cpu", "refusal"),
    [
        (False, "1Gi", "1", "violates PodSecurity"),
        (True, "9Gi", "1", "maximum memory usage per Container"),
        (True, "1Gi", "4", "exceeded quota"),
    ],
)
def test_pod_is_refused(cluster, pods, secure, memory, cpu, refusal):
    container = {"image": "busybox:1.36", "resources": {"limits": {"memory": memory, "cpu": cpu}}}
    spec = {"containers": [{"name": name, **container} for name in "abcde"]}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "x"}, "spec": restricted(spec) if secure else spec}
    with pytest.raises(ApiException, match=refusal):
        cluster.apply(pod, NAMESPACE)


def test_gateway_keeps_its_mac_address_when_a_port_is_added(instance, pods):
    def ip_link(arguments):
        return run([*nsenter_command(instance), "ip", "-json", "link", *arguments.split()])

    (before,) = json.loads(ip_link("show kbr0"))
    ip_link("add lowest address 02:00:00:00:00:00 master kbr0 type veth")
    try:
        (after,) = json.loads(ip_link("show kbr0"))
    finally:
        ip_link("delete lowest")
    assert after["address"] == before["address"]


def test_enforcer_does_not_reload_its_rules_when_pods_start(instance, pods):
    """A reload drops the packets that await a verdict."""
    log = run(kubectl.words(instance, "--namespace=kube-system", "logs", "deployment/kube-network-policies"))
    reloads = log.count('"Syncing nftables rules"')
    assert reloads == 1, "only at startup"


def test_only_documented_traffic_passes(instance, pods):
    def connects(source, address, port):
        return "open" in shell(instance, source, f"nc -w 3 {address} {port} </dev/null && echo open").stdout

    etcd, search = (pods[name]["status"]["podIP"] for name in ("b", "search"))
    eventually(lambda: State(connects("a", etcd, 2379), "no connection between members"), TIMEOUT_SECONDS)
    assert connects("search", "127.0.0.1", 9200)
    assert not connects("a", search, 9200)
    assert not connects("search", etcd, 2379)
    assert not connects("a", instance.services[1], 443), "members may not reach the API server"
    assert str(instance.services[1]) in shell(instance, "a", "nslookup kubernetes.default.svc.cluster.local").stdout


def test_volume_fills_up_grows_and_is_freed(cluster, instance, pods):
    write = "dd if=/dev/zero of=/data/file bs=1M count=400"
    assert "No space left on device" in shell(instance, "a", write).stderr
    claim = ("v1", "PersistentVolumeClaim", NAMESPACE, "data-a-0")
    volume = cluster.patch(*claim, {"spec": {"resources": {"requests": {"storage": "1Gi"}}}})["spec"]["volumeName"]
    eventually(lambda: State(cluster.get(*claim)["status"]["capacity"]["storage"] == "1Gi", "small"), TIMEOUT_SECONDS)
    assert shell(instance, "a", write).returncode == 0

    assert volume in str(disks.attached())
    cluster.delete("apps/v1", "StatefulSet", NAMESPACE, "a")
    cluster.delete(*claim)
    eventually(lambda: State(volume not in str(disks.attached()), "its loop device exists"), TIMEOUT_SECONDS)
