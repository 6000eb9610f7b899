"""The multi-node cluster itself: its network, its volumes and the faults that it can inject."""

from __future__ import annotations

import socket

import pytest

from deploy.install.cluster import pod_is_ready
from deploy.install.waiting import State, eventually
from deploy.local import cgroups, settings
from deploy.local.images.programs import BUSYBOX
from deploy.local.shell import Trouble
from deploy.local.workers import named
from tests.e2e.nodes.workers import Workers

TIMEOUT_SECONDS = 180
# Serves /cgi-bin/peer, which returns the client's address, and appends a line to each volume at every start.
SERVER = r"""
for volume in standard network; do echo started >> /$volume/starts; done
mkdir -p /tmp/www/cgi-bin
printf '#!/bin/sh\necho\necho $REMOTE_ADDR\n' > /tmp/www/cgi-bin/peer
chmod +x /tmp/www/cgi-bin/peer
echo serving
exec httpd -f -p 0.0.0.0:8080 -h /tmp/www
"""


class Servers:
    """One pod on each worker, named after the worker, with a volume of each StorageClass."""

    def __init__(self, workers: Workers, namespace: str) -> None:
        self.workers = workers
        self.cluster = workers.cluster
        self.namespace = namespace

    def apply(self, kind: str, name: str, spec: dict) -> None:
        metadata = {"name": name, "labels": {"server": name}}
        self.cluster.apply({"apiVersion": "v1", "kind": kind, "metadata": metadata, "spec": spec}, self.namespace)

    def create(self, name: str, node: str, **claims: str) -> None:
        volumes = {kind: claims.get(kind, f"{kind}-{name}") for kind in ("standard", "network")}
        size = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Mi"}}}
        for kind, claim in volumes.items():
            self.apply("PersistentVolumeClaim", claim, {**size, "storageClassName": kind})
        container = {
            "name": "server",
            "image": BUSYBOX,
            "command": ["sh", "-c", SERVER],
            "readinessProbe": {"tcpSocket": {"port": 8080}, "periodSeconds": 1},
            "volumeMounts": [{"name": kind, "mountPath": f"/{kind}"} for kind in volumes],
        }
        pod = {
            "containers": [container],
            "nodeSelector": {"kubernetes.io/hostname": node},
            "terminationGracePeriodSeconds": 1,
            "tolerations": [{"operator": "Exists", "effect": "NoExecute"}],
            "volumes": [{"name": kind, "persistentVolumeClaim": {"claimName": c}} for kind, c in volumes.items()],
        }
        self.apply("Pod", name, pod)
        self.apply("Service", name, {"selector": {"server": name}, "ports": [{"port": 8080}]})

    def pod(self, name: str) -> dict:
        return self.cluster.get("v1", "Pod", self.namespace, name)

    def exec(self, name: str, *command: str) -> str:
        return self.workers.kubectl("exec", "--namespace", self.namespace, name, "--", *command)

    def call(self, client: str, server: str) -> State:
        """Call a server through its Service; the text is the address that the server saw."""
        url = f"http://{server}.{self.namespace}.svc.cluster.local:8080/cgi-bin/peer"
        try:
            return State(True, self.exec(client, "timeout", "3", "wget", "-qO-", url).strip())
        except Trouble as error:
            return State(False, str(error))

    def wait(self, name: str) -> None:
        eventually(lambda: State(pod_is_ready(self.pod(name)), str(self.pod(name)["status"])), TIMEOUT_SECONDS, name)


@pytest.fixture(scope="module")
def servers(workers: Workers, namespace: str) -> Servers:
    servers = Servers(workers, namespace)
    for name in workers.names():
        servers.create(name, name)
    for name in workers.names():
        servers.wait(name)
    return servers


def test_workers_are_in_three_zones_and_run_no_addons(workers: Workers) -> None:
    nodes = [workers.cluster.get("v1", "Node", None, name) for name in workers.names()]
    assert [node["metadata"]["labels"]["topology.kubernetes.io/zone"] for node in nodes] == list(settings.ZONES)
    addons = workers.cluster.list_("v1", "Pod", "kube-system")
    assert {pod["spec"]["nodeName"] for pod in addons} == {workers.instance.name}


def test_pods_reach_each_other_by_service_name_and_keep_their_addresses(workers: Workers, servers: Servers) -> None:
    for client in workers.names():
        assert workers.kubectl("logs", "--namespace", servers.namespace, client) == "serving\n"
        for server in set(workers.names()) - {client}:
            answer = eventually(lambda c=client, s=server: servers.call(c, s), TIMEOUT_SECONDS)
            assert answer.text == servers.pod(client)["status"]["podIP"]


def test_a_partitioned_worker_keeps_its_pods_running(workers: Workers, servers: Servers) -> None:
    victim, client, other = workers.names()
    workers.local("node", "partition", victim)
    assert not servers.call(client, victim).ready
    workers.wait_for_ready_status(victim, "Unknown")
    assert servers.call(client, other).ready
    workers.local("node", "reconnect", victim)
    eventually(lambda: servers.call(client, victim), TIMEOUT_SECONDS)
    assert servers.exec(victim, "cat", "/standard/starts") == "started\n"


def test_a_worker_boots_with_its_volumes_and_the_images_that_it_missed(workers: Workers, servers: Servers) -> None:
    client, victim, _ = workers.names()
    worker = named(workers.instance, victim)
    service = workers.cluster.get("v1", "Service", servers.namespace, victim)
    with socket.create_connection((service["spec"]["clusterIP"], 8080), timeout=5) as connection:
        workers.local("node", "power-off", victim)
        connection.sendall(b"GET / HTTP/1.0\r\n\r\n")
        with pytest.raises(TimeoutError):  # neither closed nor reset
            connection.recv(1)
    assert cgroups.processes(worker) == []
    workers.local("images", "busybox")
    assert len(list(worker.folder.glob("containerd/pending/*.tar"))) == 1
    workers.wait_for_ready_status(victim, "Unknown")
    workers.local("node", "power-on", victim)
    assert not list(worker.folder.glob("containerd/pending/*.tar"))
    eventually(lambda: servers.call(client, victim), TIMEOUT_SECONDS)
    assert servers.exec(victim, "cat", "/standard/starts") == "started\n" * 2


def test_only_network_volumes_outlive_a_removed_worker(workers: Workers, servers: Servers) -> None:
    survivor, _, victim = workers.names()
    claim = workers.cluster.get("v1", "PersistentVolumeClaim", servers.namespace, f"standard-{victim}")
    local_volume = named(workers.instance, victim).folder / "volumes" / claim["spec"]["volumeName"]
    assert (local_volume / "starts").exists()
    workers.local("node", "remove", victim)
    assert workers.cluster.get("v1", "Node", None, victim) is None
    assert not local_volume.exists()
    servers.create("moved", survivor, network=f"network-{victim}")
    servers.wait("moved")
    assert servers.exec("moved", "cat", "/network/starts") == "started\n" * 2
