"""A cluster that was taken over from a real Helm release, on an API server without nodes."""

import json
import uuid
from functools import partial

import pytest
import yaml

from deploy.install.cluster import Cluster
from es_operator.cluster.state import TLS_KEY, TlsConfig, encode_tls_config
from tests.support.cli import Triad
from tests.support.es.charts import run_helm
from tests.support.operator_process import OutsideOperator
from tests.support.waiting import eventually

TIMEOUT_SECONDS = 120
KIND = "ElasticsearchCluster"
API_VERSIONS = {"StatefulSet": "apps/v1", "PodDisruptionBudget": "policy/v1", KIND: "data.triad.dev/v1"}


class Takeover:
    def __init__(self, cluster, kubeconfig, namespace, program):
        self.cluster = cluster
        self.namespace = namespace
        self.triad = Triad(kubeconfig)
        self.helm = partial(run_helm, program, kubeconfig, namespace)
        self.operator = OutsideOperator("es_operator", kubeconfig, namespace)

    def start(self, *, committed=True, when_deleted="Retain"):
        """No node answers here, so this writes the record of the takeover, as the earliest operator with one did."""
        self.operator.start()
        manifest = yaml.safe_load(self.triad("migrate", "search", "-n", self.namespace).stdout)
        spec = manifest["spec"]
        spec["takeover"]["commit"] = committed
        spec["secureSettings"] = [spec["auth"]["elasticPasswordSecret"]["name"]]  # its recreation must restart no pod
        spec["nodeSets"][0]["storage"]["whenDeleted"] = when_deleted
        for kind in ("StatefulSet", "PersistentVolumeClaim"):
            for name in self.all(kind):
                self.cluster.delete(*self._address(kind), name)
            self.until(lambda kind=kind: not self.all(kind) and not self.all("Pod"))
        labels = {
            "app.kubernetes.io/managed-by": "es-operator",
            "app.kubernetes.io/instance": "search",
            "triad.dev/kind": "ElasticsearchCluster.data.triad.dev",
        }
        tls = TlsConfig(secured=True, http=spec["tls"]["httpSecret"])
        data = {
            "takeover": json.dumps({"releases": ["search"], "committed": committed}),
            **encode_tls_config(tls, TLS_KEY),
        }
        metadata = {"name": "search-es-config", "labels": labels}
        self.cluster.apply(
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}, self.namespace
        )
        self.operator.wait()
        self.cluster.apply(manifest, self.namespace)
        self.until(lambda: len(self.all("Pod")) == sum(node_set["count"] for node_set in spec["nodeSets"]))
        self.until(lambda: self.pod_owners() == {(KIND, "StatefulSet")})
        self.until(lambda: "search-es-helm-copies" in self.all("Secret"))
        self.until(lambda: not committed or "is final" in self.advice())

    def _address(self, kind):
        return API_VERSIONS.get(kind, "v1"), kind, self.namespace

    def all(self, kind):
        return {found["metadata"]["name"]: found for found in self.cluster.list_(*self._address(kind))}

    def uids(self, *kinds):
        found = (item["metadata"] for kind in kinds for item in self.all(kind).values())
        return {meta["uid"] for meta in found if "deletionTimestamp" not in meta}

    def edit(self, **patch):
        self.cluster.patch(*self._address(KIND), "search", patch)

    def pod_owners(self):
        owners = (pod["metadata"].get("ownerReferences", ()) for pod in self.all("Pod").values())
        return {tuple(sorted(owner["kind"] for owner in references)) for references in owners}

    def addresses(self):
        specs = {name: found["spec"] for name, found in self.all("Service").items()}
        return {name: (spec["clusterIP"], spec["ports"], spec["selector"]) for name, spec in specs.items()}

    def advice(self):
        return self.condition("TakenOver")

    def condition(self, type_):
        conditions = self.all(KIND)["search"].get("status", {}).get("conditions", ())
        return next((f"{c['reason']}: {c['message']}" for c in conditions if c["type"] == type_), "")

    def until(self, check):
        eventually(check, lambda: self.operator.log.read_text()[-3000:], TIMEOUT_SECONDS)


@pytest.fixture
def takeover(request, kubeconfig):
    cluster = Cluster(kubeconfig)
    namespace = f"helm-{uuid.uuid4().hex[:8]}"
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
    found = Takeover(cluster, kubeconfig, namespace, getattr(request, "param", "helm"))
    yield found
    found.operator.stop()
    cluster.delete("v1", "Namespace", None, namespace)
    cluster.close()
