"""The real application controller and repo server of Argo CD, with Redis. They install triad from its Helm chart.

No package has Argo CD's CRDs, so these have no schema.
"""

import os

from deploy.install.cluster import manifests_of
from deploy.install.waiting import State
from deploy.local.images.mirror import mirrored
from deploy.local.images.operators import DEFAULT_REFERENCE
from deploy.local.settings import TREE
from deploy.local.tools import tool
from tests.gitops.repository import documented
from tests.support.controllers import Controllers
from tests.support.ports import free_port

API = "argoproj.io/v1alpha1"
NAMESPACE = "argocd"
KINDS = ("Application", "AppProject", "ApplicationSet")
IMAGE = mirrored(DEFAULT_REFERENCE).rpartition(":")[0]


class ArgoCD(Controllers):
    namespace = NAMESPACE
    own_resources = frozenset({"applications"})

    def run(self):
        self.install(_installation())
        redis = free_port()
        repo_server = free_port()
        metrics = free_port()
        self.start("redis", [tool("redis-server"), "--bind", "127.0.0.1", "--port", redis, "--save", ""], redis)
        command = [tool("argocd"), f"--redis=127.0.0.1:{redis}"]
        listeners = ["--address=127.0.0.1", f"--port={repo_server}", "--metrics-address=127.0.0.1", "--metrics-port=0"]
        self.start(
            "repo-server",
            [*command, *listeners, "--disable-tls"],
            repo_server,
            ARGOCD_BINARY_NAME="argocd-repo-server",
            ARGOCD_GPG_ENABLED="false",
            PATH=f"{tool('helm3').parent}:{os.environ['PATH']}",
        )
        repo = [f"--repo-server=127.0.0.1:{repo_server}", "--repo-server-plaintext"]
        self.start(
            "application-controller",
            [*command, *repo, f"--namespace={NAMESPACE}", f"--metrics-port={metrics}"],
            metrics,
            ARGOCD_BINARY_NAME="argocd-application-controller",
            ARGOCD_FAKE_IN_CLUSTER="true",
            ARGOCD_RECONCILIATION_TIMEOUT="20s",
            ARGOCD_RECONCILIATION_JITTER="0s",
        )

    def follow(self, repository):
        """Apply the documented Applications, with this repository and the image as the policy rewrites it."""
        applications = documented("Application")
        operators = applications["triad"]["spec"]
        operators["source"]["helm"]["valuesObject"]["image"]["repository"] = IMAGE
        for application in applications.values():
            application["spec"]["source"]["repoURL"] = repository.url
            self.cluster.apply(application, NAMESPACE)

    def state(self, commit):
        statuses = [
            self.cluster.get(API, "Application", NAMESPACE, n).get("status", {}) for n in ("triad", "databases")
        ]
        found = [
            (
                status.get("sync", {}).get("revision"),
                status.get("sync", {}).get("status"),
                status.get("health", {}).get("status"),
                status.get("operationState", {}).get("phase"),
                status.get("conditions"),
            )
            for status in statuses
        ]
        drifted = [r["name"] for status in statuses for r in status.get("resources", ()) if r.get("status") != "Synced"]
        messages = [status.get("operationState", {}).get("message") for status in statuses]
        return State(found == [(commit, "Synced", "Healthy", "Succeeded", None)] * 2, f"{found} {drifted} {messages}")


def _installation():
    for kind in KINDS:
        plural = f"{kind.lower()}s"
        schema = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
        version = {"name": "v1alpha1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}
        yield {
            "apiVersion": "apiextensions.k8s.io/v1",
            "kind": "CustomResourceDefinition",
            "metadata": {"name": f"{plural}.argoproj.io"},
            "spec": {
                "group": "argoproj.io",
                "scope": "Namespaced",
                "names": {"kind": kind, "plural": plural},
                "versions": [version],
            },
        }
    labels = {"app.kubernetes.io/part-of": "argocd"}
    (settings,) = manifests_of(TREE / "deploy/argocd/argocd-cm.yaml")
    yield settings | {"metadata": {"name": "argocd-cm", "labels": labels}}
    key = {"server.secretkey": "test"}
    yield {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "argocd-secret", "labels": labels},
        "stringData": key,
    }
    everything = {
        "sourceRepos": ["*"],
        "destinations": [{"server": "*", "namespace": "*"}],
        "clusterResourceWhitelist": [{"group": "*", "kind": "*"}],
    }
    yield {"apiVersion": API, "kind": "AppProject", "metadata": {"name": "default"}, "spec": everything}
