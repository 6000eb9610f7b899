"""An offline plan warns of what the manifests prove about a monitor, and of nothing that other files may settle."""

import json

import pytest
import yaml

V1 = "monitoring.coreos.com/v1"
RELEASE = {"release": "main"}


def manifest(api_version, kind, name, labels=None, namespace="shop", **spec):
    metadata = {"name": name, "namespace": namespace, "labels": labels}
    return {"apiVersion": api_version, "kind": kind, "metadata": metadata, "spec": spec}


def service(name="web", labels=None, namespace="shop", selector=None, ports=({"name": "http", "port": 80},)):
    labels = labels or {"service": "web"}
    return manifest("v1", "Service", name, labels, namespace, selector=selector or {"app": "web"}, ports=list(ports))


def service_monitor(selects=None, port="http", labels=RELEASE, name="monitor"):
    selector = {"matchLabels": selects or {"service": "web"}}
    return manifest(V1, "ServiceMonitor", name, labels, selector=selector, endpoints=[{"port": port}])


def pod_monitor(port, selector):
    return manifest(V1, "PodMonitor", "monitor", RELEASE, selector=selector, podMetricsEndpoints=[{"port": port}])


def deployment(replicas=1):
    container = {"name": "web", "image": "web", "ports": [{"name": "http", "containerPort": 8080}]}
    template = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [container]}}
    return manifest("apps/v1", "Deployment", "web", replicas=replicas, template=template)


def prometheus(namespace="shop", **spec):
    selectors = {f"{kind}Selector": {"matchLabels": RELEASE} for kind in ("serviceMonitor", "podMonitor", "rule")}
    return manifest(V1, "Prometheus", "main", namespace=namespace, **selectors, **spec)


RULE = manifest(V1, "PrometheusRule", "rule", groups=[{"name": "g", "rules": [{"record": "a", "expr": "up"}]}])
BY_APP = {"matchLabels": {"app": "web"}}
BY_TEAM = {"serviceMonitorNamespaceSelector": {"matchLabels": {"team": "a"}}}
MESH = {"matchExpressions": [{"key": "ignore", "operator": "DoesNotExist"}]}
WITHOUT_SELECTOR = manifest("v1", "Service", "web", {"service": "web"}, ports=[{"port": 80}])
CASES = {
    "correct": ([service_monitor(), service(), prometheus()], []),
    "label is missing": ([service_monitor(labels={}), service(), prometheus()], ["NotSelected"]),
    "rule is not selected": ([RULE, prometheus()], ["NotSelected"]),
    "server is in other files": ([service_monitor(labels={}), service()], []),
    "server stays in its namespace": ([service_monitor(), prometheus("monitoring")], ["NamespaceNotSelected"]),
    "labels of the namespace are unknown": ([service_monitor(), prometheus("monitoring", **BY_TEAM)], []),
    "namespace lacks the label": (
        [service_monitor(), prometheus("monitoring", **BY_TEAM), manifest("v1", "Namespace", "shop", namespace=None)],
        ["NamespaceNotSelected"],
    ),
    "wrong port": ([service_monitor(port="metrics"), service()], ["PortNotFound"]),
    "one of two Services has the port": ([service_monitor(), service("headless", ports=()), service()], []),
    "endpoints name the port": ([service_monitor(), WITHOUT_SELECTOR], []),
    "labels of the pods": ([service_monitor({"app": "web"}), service()], ["SelectsPodLabels"]),
    "Service of the same name": ([service_monitor({"service": "api"}, name="web"), service()], ["NothingMatches"]),
    "Service is in other files": ([service_monitor({"service": "api"}), service()], []),
    "Service is in another namespace": ([service_monitor(), service(namespace="other")], ["OtherNamespace"]),
    "workload is scaled to zero": ([pod_monitor("http", BY_APP), deployment(0)], []),
    "template lacks the port": ([pod_monitor("metrics", BY_APP), deployment()], ["PortNotFound"]),
    "sidecar of a mesh has the port": ([pod_monitor("envoy", MESH), deployment()], []),
    "Service is malformed": ([service_monitor(), manifest("v1", "Service", "web", ports="http")], []),
}


@pytest.mark.parametrize(("manifests", "reasons"), CASES.values(), ids=CASES)
def test_warnings(plan, manifests, reasons):
    code, out, _ = plan(yaml.safe_dump_all(manifests), "--offline", "-o", "json")
    findings = [finding for entry in json.loads(out)["resources"] for finding in entry["findings"]]
    assert (code, [finding["reason"] for finding in findings]) == (0, reasons)
