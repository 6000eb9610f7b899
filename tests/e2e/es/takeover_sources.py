"""Runs the stand-in of a takeover's source, and an operator that is killed after each of its writes."""

import asyncio
import threading
from contextlib import contextmanager

from common.kube.config import load_client_config
from deploy.install.cluster import pod_is_ready
from deploy.install.elastic import Login
from deploy.install.operators import NAMESPACE as OPERATORS_NAMESPACE
from deploy.install.waiting import State, eventually
from tests.e2e.es.conftest import SETTLED_WITHIN, Search
from tests.support.es.sources import ECK_API, ECK_CRD, ECK_LABEL, PASSWORD
from tests.support.faults.proxy import Proxy
from tests.support.faults.request_info import WRITES
from tests.support.faults.rules import Match, Rule, Stop
from tests.support.operator_process import OutsideOperator

CHANGED_KINDS = frozenset(
    {"pods", "persistentvolumeclaims", "services", "secrets", "configmaps", "poddisruptionbudgets"}
)


class SourceCluster(Search):
    """A cluster that clients reach as they did before the takeover: same Service, name, CA and password."""

    def __init__(self, cluster, namespace, source):
        super().__init__(cluster, namespace, source.name)
        self.source = source
        self.is_eck = bool(source.of_kind("Elasticsearch"))
        self._owners = []
        self._address = ""

    def start(self):
        objects = self.source.objects
        if self.is_eck:
            self.cluster.apply(ECK_CRD)
            eventually(lambda: State(bool(self.cluster.apply(objects[0], self.namespace)), ""), 30, "ECK's CRD")
            uid = self.cluster.get(ECK_API, "Elasticsearch", self.namespace, self.name)["metadata"]["uid"]
            self._owners = [
                {"apiVersion": ECK_API, "kind": "Elasticsearch", "name": self.name, "uid": uid, "controller": True}
            ]
        for found in objects[self.is_eck :]:
            self.apply_as_source(found)
        self._address = self.get("Service", self.source.service)["spec"]["clusterIP"]
        if self.is_eck:
            self.publish_seed_hosts()
            self.own_pvcs(self._owners)
        self.await_nodes()

    def apply_as_source(self, found):
        labels = found["metadata"]["labels"]
        owned = ECK_LABEL in labels and "eck.k8s.elastic.co/owner-name" not in labels
        metadata = {**found["metadata"], "ownerReferences": self._owners if owned else []}
        self.cluster.apply({**found, "metadata": metadata}, self.namespace)

    def get(self, kind, name):
        return self.cluster.get("apps/v1" if kind == "StatefulSet" else "v1", kind, self.namespace, name)

    def source_pods(self):
        return [pod for name in self.source.pods if (pod := self.get("Pod", name))]

    def publish_seed_hosts(self):
        """Write the masters' addresses as ECK does. Once it is told to let go, they are no longer updated."""

        def addresses():
            return [ip for pod in self.source_pods() if (ip := pod["status"].get("podIP"))]

        eventually(
            lambda: State(len(addresses()) == len(self.source.pods), str(addresses())),
            SETTLED_WITHIN,
            "the addresses of the pods",
        )
        text = "\n".join(f"{ip}:9300" for ip in addresses())
        self.cluster.patch(
            "v1", "ConfigMap", self.namespace, "search-es-unicast-hosts", {"data": {"unicast_hosts.txt": text}}
        )
        for pod in self.source.pods:
            self.cluster.patch("v1", "Pod", self.namespace, pod, {"metadata": {"annotations": {"seed-hosts": text}}})

    def publish_desired_nodes(self):
        size = {"processors": 1, "memory": "1gb", "storage": "1gb"}
        nodes = [{"settings": {"node.name": pod}, **size} for pod in self.source.pods]
        self.rest().ask("PUT", f"/_internal/desired_nodes/{self._owners[0]['uid']}/1", {"nodes": nodes})

    def own_pvcs(self, owners):
        for name in self.claims():
            self.cluster.patch(
                "v1", "PersistentVolumeClaim", self.namespace, name, {"metadata": {"ownerReferences": owners}}
            )

    def await_nodes(self):
        def formed():
            ready = sum(pod_is_ready(pod) and "deletionTimestamp" not in pod["metadata"] for pod in self.source_pods())
            answer = self.answers()
            return State(
                (ready, *answer) == (len(self.source.pods), "green", len(self.source.pods)), f"{ready} {answer}"
            )

        eventually(formed, SETTLED_WITHIN, "the nodes of the source")

    def address(self):
        return self._address

    def login(self):
        return Login(self.source.ca, PASSWORD, self.source.service)

    def uuid(self):
        return self.rest().ask("GET", "/_cluster/state/version")["cluster_uuid"]


@contextmanager
def killed_after_each_write(kubeconfig, namespace, folder):
    """Run the operator behind the fault proxy. Yields the list of the writes after which it was killed."""
    kills = []
    started = threading.Event()
    over = threading.Event()
    # Where a webhook changes a StatefulSet, every start of the operator applies it once, so those kills are limited.
    rules = [
        Rule(Match(verbs=WRITES, resources=resources, times=times, dry_runs=False), Stop())
        for resources, times in ((CHANGED_KINDS, None), (frozenset({"statefulsets"}), 8))
    ]

    async def supervise():
        async with Proxy(load_client_config(kubeconfig), rules) as proxy:
            (folder / "proxy").write_text(proxy.kubeconfig())
            operator = OutsideOperator("es_operator", str(folder / "proxy"), namespace)
            operator.environment["POD_NAMESPACE"] = OPERATORS_NAMESPACE  # so that no takeover follows
            proxy.on_stop = lambda: operator.stop(abruptly=True)
            try:
                while not over.is_set():
                    if proxy.stopped.is_set():
                        kills.append(str(proxy.faults.happened[-1][0]))
                        proxy.resume()
                    operator.start()
                    started.set()
                    await asyncio.sleep(0.1)
            finally:
                operator.stop(abruptly=True)

    thread = threading.Thread(target=lambda: asyncio.run(supervise()))
    thread.start()
    try:
        assert started.wait(30)
        yield kills
    finally:
        over.set()
        thread.join()
