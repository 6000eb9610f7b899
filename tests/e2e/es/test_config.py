"""ElasticsearchConfig and the exporter on real Elasticsearch and OpenSearch nodes."""

import re
import time
import urllib.request
from pathlib import Path

import pytest
import yaml

from common.limits.metrics import parse_samples
from deploy.install.images import make_images
from deploy.install.kubeconfig import ROOT
from deploy.install.operators import NAMESPACE as OPERATORS_NAMESPACE
from deploy.install.waiting import State, eventually
from deploy.local.images.prebuilt import ELASTICSEARCH_EXPORTER
from tests.e2e.es.conftest import V1
from tests.e2e.es.rest_client import RequestError
from tests.e2e.es.test_opensearch import NODES, status
from tests.e2e.es.test_security import secret_value
from tests.support.cli import Triad
from tests.support.dashboards import panels

KIND = "ElasticsearchConfig"
WATERMARK = "cluster.routing.allocation.disk.watermark"
COMMON = {
    # The watermarks are valid only together.
    "clusterSettings": {WATERMARK: {"low": "3mb", "high": "2mb", "flood_stage": "1mb"}, "search.max_buckets": 500},
    "remoteClusters": {"east": {"seeds": ["127.0.0.1:9301"], "skip_unavailable": True}},
    "ingestPipelines": {"app": {"description": "one", "processors": []}},
}
TEMPLATES = {
    "componentTemplates": {
        "app-settings": {"template": {"settings": {"number_of_replicas": 0, "default_pipeline": "app"}}}
    },
    "indexTemplates": {"app": {"index_patterns": ["app-*"], "composed_of": ["app-settings"]}},
}
ROLE_MAPPING = {"app": {"enabled": True, "roles": ["viewer"], "rules": {"field": {"username": "ann"}}}}
ILM = {"app": {"policy": {"phases": {"hot": {"actions": {"rollover": {"max_docs": 5}}}}}}}
IMAGE = "docker.elastic.co/elasticsearch/elasticsearch:{}-modules"
CLUSTERS = {
    "elasticsearch-8.19.0-modules": (
        {"image": IMAGE.format("8.19.0"), "exporter": {"image": ELASTICSEARCH_EXPORTER}},
        {**TEMPLATES, "roleMappings": ROLE_MAPPING},
    ),
    "opensearch-2.19.4": (
        {"distribution": "opensearch", "version": "2.19.4", "tls": {"mode": "Own"}, "kibana": {"replicas": 0}}
        | {"exporter": {"image": ELASTICSEARCH_EXPORTER}},
        {**TEMPLATES, "roleMappings": {"readall": {"backend_roles": ["readers"]}}},
    ),
    "elasticsearch-6.8.23-modules": (
        {"version": "6.8.23", "image": IMAGE.format("6.8.23")},
        {
            "lifecyclePolicies": ILM,
            "ingestPipelines": {
                "app": {"description": "one", "processors": [{"pipeline": {"name": "inner"}}]},
                "inner": {"processors": [{"set": {"field": "seen", "value": True}}]},
            },
        },
    ),
}


class Config:
    def __init__(self, search, name, spec):
        self.search = search
        self.name = name
        self.spec = {"clusterName": search.name, **spec}

    def read(self):
        return self.search.cluster.get(V1, KIND, self.search.namespace, self.name)

    def apply(self, *problems, **changes):
        self.spec |= changes
        self.search.apply(KIND, self.name, self.spec)
        return self.settle(*problems)

    def settle(self, *problems):
        """Wait until exactly these reasons are reported, and return the items that have them."""

        def settled():
            found = self.read()
            state = found.get("status", {})
            ready = next((c["status"] for c in state.get("conditions", ()) if c["type"] == "Ready"), "")
            current = state.get("observedGeneration") == found["metadata"]["generation"]
            reasons = [item["reason"] for item in state.get("items", ())]
            return State(current and (reasons, ready) == (list(problems), str(not problems)), str(state))

        eventually(settled, 120, f"{self.name} to report {problems}")
        return self.read()["status"].get("items")

    def reconcile(self):
        patch = {"metadata": {"annotations": {"test/reconcile": str(time.time())}}}
        return self.search.cluster.patch(V1, KIND, self.search.namespace, self.name, patch)["metadata"][
            "resourceVersion"
        ]

    def planned(self, kubeconfig, folder: Path, **changes):
        manifest = {"apiVersion": V1, "kind": KIND, "metadata": {"name": self.name}, "spec": self.spec | changes}
        (folder / "config.yaml").write_text(yaml.safe_dump(manifest))
        (found,) = Triad(kubeconfig).json("plan", "-n", self.search.namespace, "-f", folder / "config.yaml")[
            "resources"
        ]
        return "\n".join([*found["notes"], *(finding["message"] for finding in found["findings"])])


def writes(search, config):
    """Count the operator's calls by its log. A request that changes nothing would leave no trace in the cluster."""
    (pod,) = search.cluster.pods(OPERATORS_NAMESPACE, "app.kubernetes.io/name=es-operator")
    lines = search.cluster.logs(OPERATORS_NAMESPACE, pod["metadata"]["name"], lines=5000).splitlines()
    return sum(
        "Executed steps" in line and f"{KIND}.data.triad.dev/{search.namespace}/{config.name}" in line for line in lines
    )


def exists(search, path):
    try:
        return bool(search.rest().ask("GET", path))
    except RequestError as error:
        assert error.status == 404, error
        return False


@pytest.mark.parametrize("image", CLUSTERS)
def test_items_are_applied_kept_and_deleted(image, search, kubeconfig, tmp_path):
    make_images(kubeconfig, image, "elasticsearch-exporter")
    cluster_spec, items = CLUSTERS[image]
    config = Config(search, "app", COMMON | items)
    search.apply(KIND, config.name, config.spec)  # before its cluster
    search.create(NODES | {"count": 1}, failureDetection="Fast", **cluster_spec)  # each version must know its settings
    config.settle()
    rest = search.rest()
    assert rest.ask("GET", "/_cluster/settings?flat_settings=true")["persistent"]["search.max_buckets"] == "500"
    rest.ask("PUT", "/app-1/_doc/1?pipeline=app", {"a": 1}, timeout=60)

    before = writes(search, config)
    for _ in range(3):
        version = config.reconcile()
        time.sleep(2)
        assert config.read()["metadata"]["resourceVersion"] == version
    assert writes(search, config) == before > 0

    rest.ask("PUT", "/_ingest/pipeline/app", {"description": "changed", "processors": []})
    rest.ask("PUT", "/_cluster/settings", {"persistent": {"search.max_buckets": None}})
    config.reconcile()
    eventually(
        lambda: State(rest.ask("GET", "/_ingest/pipeline/app")["app"]["description"] == "one", ""), 30, "the drift"
    )
    config.settle()
    assert rest.ask("GET", "/_cluster/settings?flat_settings=true")["persistent"]["search.max_buckets"] == "500"

    pipelines = {**config.spec["ingestPipelines"], "app": {"description": "two", "processors": []}}
    messages = config.planned(kubeconfig, tmp_path, ingestPipelines=pipelines, remoteClusters={})
    assert "spec.ingestPipelines[app] is replaced. description: one -> two" in messages, messages
    assert "spec.remoteClusters[east] is deleted" in messages, messages

    rest.ask("PUT", "/_ingest/pipeline/theirs", {"description": "theirs", "processors": []})
    mine = {"description": "mine", "processors": []}
    other = Config(
        search, "other", {"ingestPipelines": {"app": mine, "bad": {"processors": [{"no": {}}]}, "theirs": mine}}
    )
    reported = other.apply("NameTaken", "ItemRejected", "NameTaken")
    assert "belongs to ElasticsearchConfig app" in reported[0]["message"] and "[no]" in reported[1]["message"]
    assert rest.ask("GET", "/_ingest/pipeline/theirs")["theirs"]["description"] == "theirs"
    other.apply(ingestPipelines={"theirs": mine}, adoptExisting=True)
    other.apply(ingestPipelines={})
    assert rest.ask("GET", "/_ingest/pipeline/theirs")["theirs"]["description"] == "mine"

    search.cluster.delete(V1, KIND, search.namespace, config.name)
    config.apply()  # the items are still its own, and are deleted below
    if "indexTemplates" in items:
        check_template_rename(search, config, kubeconfig, tmp_path)

    if "exporter" in cluster_spec:
        check_exporter(search)
        rest.ask("PUT", "/app-1/_settings", {"default_pipeline": None})
    if "kibana" in cluster_spec:
        password = secret_value(search, "find-es-kibana-user", "password").decode()
        assert [status(search, "kibanaserver", password, r) for r in ("PUT /.kibana_1", "GET /_nodes", "PUT /x")] == [
            200,
            200,
            403,
        ]

    config.apply(**{field: {} for field in config.spec if field != "clusterName"})
    assert not any(exists(search, f"/{path}/app") for path in ("_ingest/pipeline", *DELETED_PATHS[image]))
    assert not re.search("watermark|max_buckets|east", str(rest.ask("GET", "/_cluster/settings")))
    assert rest.ask("GET", "/app-1/_doc/1")["found"]


def check_template_rename(search, config, kubeconfig, folder):
    body = config.spec["indexTemplates"]["app"]
    assert "Give app-v2 a priority above 0" in config.planned(kubeconfig, folder, indexTemplates={"app-v2": body})
    config.apply("ItemRejected", "DeletionBlocked", indexTemplates={"app-v2": body})
    assert exists(search, "/_index_template/app")
    config.apply(indexTemplates={"app-v2": body | {"priority": 1}})
    assert not exists(search, "/_index_template/app")
    config.apply(indexTemplates={"app": body})


DELETED_PATHS = {
    "elasticsearch-8.19.0-modules": ("_index_template", "_security/role_mapping"),
    "opensearch-2.19.4": ("_index_template",),
    "elasticsearch-6.8.23-modules": ("_ilm/policy",),
}


def check_exporter(search):
    """It has every metric that the alerts and the dashboard use, and its user can neither read nor write."""
    queries = [query for panel in panels() if panel.dashboard == "elasticsearch-nodes" for query in panel.queries]
    (rules,) = yaml.safe_load((ROOT / "deploy/monitoring/elasticsearch.yaml").read_text())["spec"]["groups"]
    queries += [rule["expr"] for rule in rules["rules"] if "managed_by" in rule["expr"]]
    needed = {*re.findall(r"elasticsearch_\w+", " ".join(queries)), "elasticsearch_cluster_health_unassigned_shards"}
    address = search.cluster.get("v1", "Service", search.namespace, "find-es-exporter")["spec"]["clusterIP"]

    def exported():
        with urllib.request.urlopen(f"http://{address}:9114/metrics", timeout=30) as answer:
            missing = needed - {sample.name for sample in parse_samples(answer.read(), needed, limit=None)}
        return State(not missing and search.condition("ExporterAvailable").get("status") == "True", str(missing))

    eventually(exported, 120, "the metrics of the exporter")
    password = secret_value(search, "find-es-exporter-user", "password").decode()
    assert [status(search, "triad-exporter", password, r) for r in ("GET /app-1/_search", "PUT /new")] == [403, 403]
