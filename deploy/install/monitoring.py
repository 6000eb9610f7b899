"""Install the alerts, and the PodMonitors whose metrics they read."""

from __future__ import annotations

from deploy.install.cluster import Cluster, manifests_of
from deploy.install.kubeconfig import ROOT
from deploy.install.move import OLD_NAMESPACE
from deploy.install.operators import NAMESPACE

MONITORS = sorted((ROOT / "deploy").glob("*/pod-monitor.yaml"))
ALERTS = sorted((ROOT / "deploy" / "monitoring").glob("*.yaml"))
MONITORING = "monitoring.coreos.com/v1"


def install_monitoring(cluster: Cluster) -> str:
    """Install the objects, and return their namespace. Their CRDs must exist.

    Alerts in `default` stay there, because the user's Prometheus may select no other namespace. An existing PodMonitor
    keeps its endpoints, which can have the relabelings of kube-prometheus.yaml.
    """
    in_old_namespace = cluster.get(MONITORING, "PrometheusRule", OLD_NAMESPACE, "triad-operators")
    namespace = OLD_NAMESPACE if in_old_namespace else NAMESPACE
    for rule in (found for file in ALERTS for found in manifests_of(file)):
        rule["metadata"]["namespace"] = namespace
        cluster.apply(rule)
    for monitor in (found for file in MONITORS for found in manifests_of(file)):
        name = monitor["metadata"]["name"]
        monitor["metadata"]["namespace"] = namespace
        live = cluster.get(MONITORING, "PodMonitor", namespace, name) or cluster.apply(monitor)
        selects_operator = "namespaceSelector" not in monitor["spec"]
        if in_old_namespace and selects_operator and live["spec"]["selector"] == monitor["spec"]["selector"]:
            patch = {"spec": {"namespaceSelector": {"matchNames": [NAMESPACE]}}}
            cluster.patch(MONITORING, "PodMonitor", namespace, name, patch)
    return namespace
