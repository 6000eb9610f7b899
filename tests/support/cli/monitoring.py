"""The shipped monitors and rules, and a Prometheus with the selectors of kube-prometheus-stack, without nodes."""

import shlex
import subprocess
import uuid
from contextlib import closing, contextmanager

from common.cli.api import Api
from common.cli.doctor.survey import Survey
from common.kube.config import load_client_config
from deploy.install.cluster import Cluster, manifests_of
from deploy.local.tools import tool
from prom_operator.cli.monitoring.check import check_monitoring
from tests.support.cli import RBAC, ROOT
from tests.support.waiting import eventually

V1 = "monitoring.coreos.com/v1"
RELEASE = {"release": "stack"}
SERVER = {
    "version": "v3.14.0",
    "podMonitorSelector": {"matchLabels": RELEASE},
    "podMonitorNamespaceSelector": {},
    "ruleSelector": {"matchLabels": RELEASE},
    "ruleNamespaceSelector": {},
    "alerting": {"alertmanagers": [{"name": "alerts", "port": "web"}]},
}


def manifest(api_version, kind, name, labels=None, **fields):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "labels": labels or {}}, **fields}


class Monitoring:
    """The operators' objects are in the namespace `system`, and Prometheus `main` is in `team`."""

    def __init__(self, kubeconfig, cluster):
        self.kubeconfig = kubeconfig
        self.cluster = cluster
        self.team = f"team-{uuid.uuid4().hex[:8]}"
        self.system = f"{self.team}-system"
        role = {"apiGroup": RBAC, "kind": "ClusterRole", "name": "view"}
        account = {"kind": "ServiceAccount", "name": "default", "namespace": self.team}
        self.binding = manifest(f"{RBAC}/v1", "ClusterRoleBinding", self.team, roleRef=role, subjects=[account])

    def shipped(self):
        files = [*ROOT.glob("deploy/monitoring/*.yaml"), *ROOT.glob("deploy/*/pod-monitor.yaml")]
        for application in ("etcd", "elasticsearch", "prometheus"):
            files.append(ROOT / "deploy" / application / "deployment.yaml")
        for found in (found for file in files for found in manifests_of(file)):
            if found["kind"] == "Deployment":
                container = found["spec"]["template"]["spec"]["containers"][0]
                container["args"] = [container["args"][0], "run", f"--namespace={self.team}"]
            if found["kind"] in ("Deployment", "PodMonitor", "PrometheusRule"):
                found["metadata"]["namespace"] = self.system
                yield found

    def start_prometheus(self):
        """Stands in for the kubelet, and for an Alertmanager, to which nothing connects."""
        endpoints = manifest(
            "discovery.k8s.io/v1",
            "EndpointSlice",
            "alerts",
            {"kubernetes.io/service-name": "alerts"},
            addressType="IPv4",
            ports=[{"name": "web", "port": 9093}],
            endpoints=[{"addresses": ["192.0.2.1"], "conditions": {"ready": True}}],
        )
        self.cluster.apply(endpoints, self.team)
        self.cluster.apply(manifest(V1, "Prometheus", "main", spec=SERVER), self.team)
        eventually(lambda: self.cluster.get("v1", "Pod", self.team, "prometheus-main-0"), seconds=60)
        self.set_ready(True)

    def set_ready(self, ready):
        status = {"phase": "Running", "conditions": [{"type": "Ready", "status": str(ready)}]}
        path = self.cluster.path("v1", "Pod", self.team, "prometheus-main-0") + "/status"
        self.cluster.request("PATCH", path, {"status": status}, content_type="application/merge-patch+json")

    def edit(self, **spec):
        self.cluster.patch(V1, "Prometheus", self.team, "main", {"spec": spec})

    def findings(self, name="", kubeconfig=None):
        with closing(Api(load_client_config(kubeconfig or self.kubeconfig), 30)) as api:
            return list(check_monitoring(Survey(api, self.team, name)))

    def warnings(self, text, name=""):
        """Wait for warnings with this text."""

        def matching():
            found = self.findings(name)
            return [finding for finding in found if finding.result == "warning" and text in finding.message]

        return eventually(matching, lambda: self.findings(name), 60)

    def until_watched(self):
        eventually(lambda: [finding.result for finding in self.findings()] == ["ok"], self.findings, 60)

    def run_remedies(self, findings):
        for finding in findings:
            program, *arguments = shlex.split(finding.remedy.split("`")[1])
            subprocess.run([tool(program), f"--kubeconfig={self.kubeconfig}", *arguments], check=True)


@contextmanager
def installed(kubeconfig):
    with closing(Cluster(kubeconfig)) as cluster:
        monitoring = Monitoring(kubeconfig, cluster)
        namespaces = [manifest("v1", "Namespace", name) for name in (monitoring.team, monitoring.system)]
        objects = [*namespaces, monitoring.binding, *monitoring.shipped()]
        try:
            for found in objects:
                cluster.apply(found, monitoring.system)
            yield monitoring
        finally:
            for found in reversed(objects):
                cluster.delete_manifest(found, monitoring.system)
