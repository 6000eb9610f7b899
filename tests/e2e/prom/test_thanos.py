"""Real Thanos: sidecars serve a querier and upload blocks, and a ruler queries it and sends alerts."""

from __future__ import annotations

import json
from typing import Any

import pytest

from deploy.install.cluster import Cluster, pod_is_ready
from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from prom_operator.api.thanos import DEFAULT_VERSION
from tests.e2e.bucket import Bucket
from tests.e2e.prom.conftest import READY_WITHIN, Server
from tests.e2e.prom.test_alertmanager import Alertmanager
from tests.e2e.prom.test_prom import ITSELF, STORAGE
from tests.e2e.restricted import restricted

PORT = 10902
UPLOADED_WITHIN = (
    360  # seconds; a one-minute block is cut after 90 s, compaction runs every minute, and the upload follows
)
RESTARTED_WITHIN = 120  # seconds
NOBODY = {"matchLabels": {"for": "nobody"}}

pytestmark = pytest.mark.long


@pytest.fixture(scope="module", autouse=True)
def thanos(kubeconfig: str) -> None:
    make_images(kubeconfig, "thanos")


class Querier:
    """`thanos query` over all sidecars of a namespace, reachable at query:10902."""

    def __init__(self, cluster: Cluster, namespace: str) -> None:
        self.cluster = cluster
        self.namespace = namespace
        labels = {"app": "query"}
        sidecars = f"--endpoint=dnssrv+_grpc._tcp.prometheus-operated.{namespace}.svc"
        container = {
            "name": "query", "image": f"quay.io/thanos/thanos:{DEFAULT_VERSION}",
            "args": ["query", sidecars, "--query.replica-label=prometheus_replica", "--store.sd-dns-interval=5s"],
            "readinessProbe": {"httpGet": {"path": "/-/ready", "port": PORT}, "periodSeconds": 1},
        }  # fmt: skip
        pod = restricted({"containers": [container], "terminationGracePeriodSeconds": 1})
        for kind, spec in (("Pod", pod), ("Service", {"selector": labels, "ports": [{"port": PORT}]})):
            metadata = {"name": "query", "labels": labels}
            cluster.apply({"apiVersion": "v1", "kind": kind, "metadata": metadata, "spec": spec}, namespace)
        eventually(lambda: State(all(map(pod_is_ready, self.pods())), "not ready"), READY_WITHIN, "the querier")

    def pods(self) -> list[dict[str, Any]]:
        return self.cluster.pods(self.namespace, "app=query")

    def ask(self, path: str, **query: str) -> Any:
        """Return the `data` of an API response."""
        return self.cluster.ask_pod(self.namespace, "query", PORT, path, query=query)["data"]

    def knows(self, replicas: set[str]) -> State:
        """Whether the querier has reached exactly the sidecars of these replicas, judged by their external labels."""
        sidecars = self.ask("/api/v1/stores").get("sidecar") or []
        found = {labels["prometheus_replica"] for item in sidecars for labels in item["labelSets"]}
        return State(found == replicas, f"the querier has reached {found}: {[item['lastError'] for item in sidecars]}")


def secret(server: Server, name: str, text: str) -> None:
    manifest = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": {"thanos.yaml": text}}
    server.cluster.apply(manifest, server.namespace)


def test_sidecars_answer_a_querier_and_upload_blocks(server: Server, bucket: Bucket) -> None:
    secret(server, "blocks", bucket.in_thanos_words())
    keeps = {"objectStorageConfig": {"name": "blocks", "key": "thanos.yaml"}, "blockSize": "1m"}
    server.create(replicas=2, storage=STORAGE, thanos=keeps)
    server.apply("PodMonitor", "itself", ITSELF)
    server.wait(2)
    querier = Querier(server.cluster, server.namespace)
    replicas = {"prometheus-p-0", "prometheus-p-1"}
    eventually(lambda: querier.knows(replicas), 60)

    def seen_once() -> State:
        """Each target appears once, although both replicas scrape it."""
        found = querier.ask("/api/v1/query", query="up == 1")["result"]
        pods = sorted(item["metric"]["pod"] for item in found)
        return State(pods == sorted(replicas), f"{found}")

    eventually(seen_once, 60)

    def uploaded() -> State:
        blocks = [json.loads(bucket.read(key)) for key in bucket.objects() if key.endswith("/meta.json")]
        found = {block["thanos"]["labels"]["prometheus_replica"] for block in blocks}
        return State(found == replicas, f"{len(blocks)} blocks, of {found}")

    eventually(uploaded, UPLOADED_WITHIN, "a block of each replica in the bucket")
    assert server.restarts() == 0


def test_ruler_follows_its_query_secret_and_alerts_alertmanager(cluster: Cluster, server: Server) -> None:
    alertmanager = Alertmanager(cluster, server.namespace)
    alertmanager.apply()
    server.create(thanos={}, ruleSelector=NOBODY)
    server.apply("PodMonitor", "itself", ITSELF)
    always = {"alert": "Up", "expr": 'up{prometheus!=""} == 1', "labels": {"severity": "page"}}
    server.apply("PrometheusRule", "r", {"groups": [{"name": "g", "rules": [always]}]})
    asked = "- static_configs: [{}]\n  scheme: http\n"
    secret(server, "asked", asked.format("nobody:1"))
    spec = {
        "replicas": 2, "ruleSelector": {}, "evaluationInterval": "1s", "labels": {"from": "ruler"},
        "queryConfig": {"name": "asked", "key": "thanos.yaml"},
        "alertmanagersUrl": ["http://alertmanager-operated:9093"],
    }  # fmt: skip
    server.apply("ThanosRuler", "t", spec)
    server.wait()
    querier = Querier(cluster, server.namespace)

    def health(of: str) -> State:
        """Check the rule health that each ruler reports."""
        result = []
        for pod in cluster.pods(server.namespace, "thanos-ruler=t"):
            groups = cluster.ask_pod(server.namespace, pod["metadata"]["name"], PORT, "/api/v1/rules")["data"]["groups"]
            result.append([rule["health"] for group in groups for rule in group["rules"]])
        return State(result == [[of]] * 2, f"{result}")

    eventually(lambda: health("err"), READY_WITHIN, "rulers without a query endpoint")
    eventually(lambda: querier.knows({"prometheus-p-0"}), 60)
    secret(server, "asked", asked.format(f"query:{PORT}"))
    eventually(lambda: health("ok"), RESTARTED_WITHIN, "rulers that use the querier")

    def alerted() -> State:
        """The alert appears once, although two rulers send it."""
        alerts = [alert["labels"] for alert in alertmanager.ask(0, "alerts")]
        names = [(item["alertname"], item.get("from"), item.get("pod")) for item in alerts]
        return State(names == [("Up", "ruler", "prometheus-p-0")], f"{alerts}")

    eventually(alerted, 60)
