"""A running cluster of each application whose resources a test edits."""

from contextlib import contextmanager
from dataclasses import replace
from unittest.mock import patch

from common.kube.resource import POD, RESOURCE_QUOTA
from common.testing.conformance.scenario import open_scenario
from common.testing.kubernetes.documents import at, condition_of, merged
from common.testing.kubernetes.resizes import resources_of
from etcd_operator.client.http import Response
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.es.nodes import Nodes
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.replicated.adapter import Cache

MEBIBYTE = 2**20
USED_BYTES = 600 * MEBIBYTE
RESOURCES = {"requests": {"cpu": "100m", "memory": "256Mi"}, "limits": {"memory": "1Gi"}}


class MeasuredEtcd(Etcd):
    @contextmanager
    def connected(self):
        async def metrics(*_, **__):
            text = f'etcd_server_id{{server_id="a"}} 1\nprocess_resident_memory_bytes {USED_BYTES:.8e}\n'
            return Response({}, text.encode())

        with super().connected(), patch("etcd_operator.membership.observe_metrics.http_get", metrics):
            yield


class MeasuredElasticsearch(ElasticsearchAdapter):
    def manifest(self):
        manifest = super().manifest()
        manifest["spec"]["nodeSets"][0]["heap"] = "400m"
        return manifest

    @contextmanager
    def connected(self):
        send = Nodes.send
        memory = {"heap_committed_in_bytes": 400 * MEBIBYTE, "non_heap_committed_in_bytes": 200 * MEBIBYTE}

        def with_memory(nodes, pod, method, path, body):
            if path.startswith("/_nodes/_local/stats/jvm"):
                return 200, {"nodes": {"id": {"jvm": {"mem": memory}}}}
            return send(nodes, pod, method, path, body)

        with super().connected(), patch.object(Nodes, "send", with_memory):
            yield


class MeasuredCache(Cache):
    app = replace(Cache.app, resizable=("cpu", "memory"), used_memory=lambda facts: USED_BYTES)


ADAPTERS = {"etcd": MeasuredEtcd, "elasticsearch": MeasuredElasticsearch, "replicated": MeasuredCache}


class Cluster:
    def __init__(self, scenario):
        self.scenario = scenario
        self.user = scenario.user
        self.api = scenario.kubernetes.api
        self.kubelet = scenario.kubernetes.kubelet
        self.members = scenario.adapter.members
        self.uids = {}
        self.spec_writes = []

    def start(self):
        self.user.edit({"spec": {"snapshots": None}})
        self.edit(resources=RESOURCES)
        self.user.submit()
        self.scenario.settle()
        self.uids = {pod.name: pod.uid for pod in self.members()}
        self.names = sorted(self.uids)
        self.api.listeners.append(self._on_change)

    def _on_change(self, change):
        if change.resource == POD and change.actor == "operator" and change.old["spec"] != change.object["spec"]:
            self.spec_writes.append(change.object["metadata"]["name"])

    def edit(self, **fields):
        """Change the spec or its node set, and return what `triad plan` has said."""
        sets = self.user.manifest["spec"].get("nodeSets")
        self.user.edit({"spec": {"nodeSets": [merged(sets[0], fields)]} if sets else fields})
        return at(self.scenario.forecasts._forecasts, -1)

    def resize(self, **resources):
        return self.edit(resources=resources)

    def allow_cpu(self, hard, used="300m"):
        self.api.apply({"metadata": {"name": "team"}, "spec": {"hard": {"cpu": hard}}}, "admin", RESOURCE_QUOTA)
        self.api.set_status(RESOURCE_QUOTA, "team", {"used": {"cpu": used}})

    def plan_rejects(self, text):
        return any("triad plan rejects" in line and text in line for line in self.scenario.kubernetes.trace)

    def await_request(self):
        assert self.scenario.wait(60, lambda: all(map(is_pending, self.members())))

    def restarted(self):
        return [pod.name for pod in self.members() if pod.uid != self.uids[pod.name]]

    def actual(self, section, resource):
        return {at(pod.resources, pod.container["name"], section, resource) for pod in self.members()}

    def condition(self, type_="ResizedInPlace"):
        return condition_of(self.user.cluster, type_)

    def operations(self):
        listed = at(self.user.cluster, "status", "operations") or ()
        return {one["type"]: one.get("waitsFor", one["state"]) for one in listed}


def is_pending(pod):
    return pod.resources != resources_of(pod.manifest)


@contextmanager
def running_cluster(adapter, supports_resize=True):
    with open_scenario(adapter) as scenario:
        cluster = Cluster(scenario)
        cluster.kubelet.supports_resize = supports_resize
        cluster.start()
        yield cluster
