"""With the shipped values, the stack's kubelet Service and its PrometheusOperator* alerts keep working."""

import time
from contextlib import closing

import pytest

from tests.integration.chart.alerts import Alerts
from tests.integration.chart.commands import DEPLOY, by_name, environment_of, helm, parse, pod_of, render
from tests.support.prom.kubelets import Nodes, endpoint_ips, node, slice_ips
from tests.support.waiting import eventually

pytestmark = pytest.mark.timeout(1500)  # without a cache, promtool is built first

VALUES = DEPLOY / "helm/kube-prometheus-stack/triad-values.yaml"
SELECTED = {"job": "kube-prometheus-stack-operator", "namespace": "monitoring"}
RBAC = "rbac.authorization.k8s.io/v1"
CONTROLLERS = ("prometheus", "prometheus-agent", "alertmanager", "thanos")
SERVERS = """
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: main}
spec: {replicas: 0, serviceMonitorSelector: {}, ruleSelector: {}}
---
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata: {name: main}
spec: {replicas: 0, alertmanagerConfigSelector: {}}
---
apiVersion: monitoring.coreos.com/v1
kind: ThanosRuler
metadata: {name: main}
spec: {replicas: 0, ruleSelector: {}, queryEndpoints: ["query:9090"]}
"""
INVALID = """
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: typo}
spec: {groups: [{name: group, rules: [{alert: Down, expr: "up =="}]}]}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: no-secret}
spec: {selector: {}, endpoints: [{port: web, authorization: {credentials: {name: missing, key: token}}}]}
---
apiVersion: monitoring.coreos.com/v1alpha1
kind: AlertmanagerConfig
metadata: {name: no-receiver}
spec: {route: {receiver: missing}}
---
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: too-old}
spec: {version: v1.8.2}
"""


@pytest.fixture
def nodes(release):
    with closing(Nodes(release.cluster)) as created:
        created.create(node("a", "192.0.2.1"))
        yield created


class Stack:
    """The shipped values, limited to the test's Nodes and namespaces."""

    def __init__(self, release, nodes, folder):
        self._release = release
        self._folder = folder
        self.system = release.create_namespace()
        self.team = release.create_namespace()
        flags = {"kubelet-service": f"{self.system}/kubelet", "kubelet-selector": nodes.selector}
        flags |= {"kubelet-endpointslice": True, "kubelet-sync-period": "1s"}
        release.install(f"--values={VALUES}", prometheus={"flags": flags}, watchNamespaces=[self.team])

    def alerts(self, *ports):
        (endpoint,) = by_name(shipped(), "PodMonitor")["prom-operator"]["spec"]["podMetricsEndpoints"]
        target = {item["targetLabel"]: item["replacement"] for item in endpoint["relabelings"]}
        return Alerts(self._folder, ports, target, SELECTED)

    def create(self, manifests):
        self._release.kubectl("create", "-n", self.team, "-f-", stdin=manifests)

    def revoke(self, verb, resource):
        cluster = self._release.cluster
        kind = "Role"
        namespace = self.team
        name = f"prom-operator-{self._release.namespace}"
        if resource == "nodes":
            kind = "ClusterRole"
            namespace = None
            name = f"prom-operator-kubelet-{self._release.namespace}"
        rules = [
            rule | {"resources": [one], "verbs": [v for v in rule["verbs"] if (v, one) != (verb, resource)]}
            for rule in cluster.get(RBAC, kind, namespace, name)["rules"]
            for one in rule["resources"]
        ]
        cluster.patch(RBAC, kind, namespace, name, {"rules": [rule for rule in rules if rule["verbs"]]})


@pytest.fixture
def stack(release, nodes, tmp_path):
    return Stack(release, nodes, tmp_path)


def shipped():
    return parse(helm("template", "triad", DEPLOY / "helm/triad", "--namespace=triad", f"--values={VALUES}"))


def wait_for(alerts, *expected):
    eventually(lambda: alerts.are_firing(*expected) or time.sleep(1), lambda: alerts.mismatch, seconds=60)


def test_shipped_values_have_the_names_of_the_stack():
    objects = shipped()
    assert set(by_name(objects, "Deployment")) == set(by_name(objects, "PodMonitor")) == {"prom-operator"}
    assert by_name(objects, "PodMonitor")["prom-operator"]["metadata"]["labels"]["release"] == "kube-prometheus-stack"
    service = environment_of(pod_of(objects, "prom-operator"))["TRIAD_KUBELET_SERVICE"]
    assert service == "kube-system/kube-prometheus-stack-kubelet"
    assert by_name(objects, "Role")["prom-operator-kubelet-triad"]["metadata"]["namespace"] == "kube-system"
    assert not [found for found in render() if "kubelet" in found["metadata"]["name"]]


def test_alerts_are_quiet_with_a_standby_and_follow_invalid_resources(release, stack, nodes):
    ports = release.start("prom-operator") + release.start("prom-operator")
    alerts = stack.alerts(*ports)
    stack.create(SERVERS)
    release.eventually(lambda: len(release.cluster.list_("apps/v1", "StatefulSet", stack.team)) == 3)
    release.eventually(lambda: slice_ips(release.cluster, stack.system) == ["192.0.2.1"])
    assert endpoint_ips(release.cluster, stack.system) == ["192.0.2.1"]
    assert alerts.are_firing(), alerts.mismatch
    standby = stack.alerts(ports[1]).scrape()
    assert [value for series, value in standby.items() if "_ready{" in series] == [1] * len(CONTROLLERS)
    assert not any(value for series, value in standby.items() if "reconcile_operations_total" in series)
    assert "is forbidden: User" not in release.logs()

    alerts = stack.alerts(*ports)
    stack.create(INVALID)
    nodes.create(node("no-address"))
    rejected = ("prometheus PrometheusRule", "prometheus ServiceMonitor", "thanos PrometheusRule")
    rejected += ("alertmanager AlertmanagerConfig",)
    wait_for(alerts, "SyncFailed prometheus", "NodeLookupErrors", *(f"RejectedResources {one}" for one in rejected))

    release.kubectl("delete", "-n", stack.team, "-f-", stdin=INVALID)
    nodes.delete("no-address")
    release.eventually(lambda: stack.alerts(*ports).are_firing())


def test_denied_writes_and_watches_raise_alerts(release, stack):
    stack.revoke("watch", "nodes")
    stack.revoke("patch", "alertmanagers/status")
    alerts = stack.alerts(*release.start("prom-operator"))
    stack.create(SERVERS)
    failing = (f"{name} alertmanager" for name in ("StatusUpdateErrors", "ReconcileErrors", "SyncFailed"))
    wait_for(alerts, "WatchErrors prometheus", *failing)


def test_operator_that_cannot_fill_its_caches_is_not_ready(release, stack):
    stack.revoke("list", "pods")
    port = release.launch("prom-operator")
    release.eventually(lambda: "pods is forbidden" in release.logs())
    wait_for(stack.alerts(port), "ListErrors prometheus", *(f"NotReady {name}" for name in CONTROLLERS))


def test_endpoints_stay_while_nodes_cannot_be_listed(release, stack):
    subset = {"addresses": [{"ip": "192.0.2.99"}], "ports": [{"name": "https-metrics", "port": 10250}]}
    metadata = {"name": "kubelet", "labels": {"app.kubernetes.io/managed-by": "prometheus-operator"}}
    existing = {"apiVersion": "v1", "kind": "Endpoints", "metadata": metadata, "subsets": [subset]}
    release.cluster.apply(existing, stack.system)
    role = release.cluster.get(RBAC, "ClusterRole", None, f"prom-operator-kubelet-{release.namespace}")
    stack.revoke("list", "nodes")
    release.start("prom-operator")
    stack.create(SERVERS)
    release.wait_for("apps/v1", "StatefulSet", stack.team, "prometheus-main")
    release.eventually(lambda: release.logs().count("Cannot maintain the kubelet Service: access was denied") >= 3)
    assert endpoint_ips(release.cluster, stack.system) == ["192.0.2.99"]

    release.cluster.patch(RBAC, "ClusterRole", None, role["metadata"]["name"], {"rules": role["rules"]})
    release.eventually(lambda: endpoint_ips(release.cluster, stack.system) == ["192.0.2.1"])


def test_deleted_service_is_recreated_with_its_endpoints(release, stack):
    def listed():
        return endpoint_ips(release.cluster, stack.system) == slice_ips(release.cluster, stack.system) == ["192.0.2.1"]

    release.start("prom-operator")
    release.eventually(listed)
    release.kubectl("delete", "service", "kubelet", "--cascade=foreground", "-n", stack.system)
    release.wait_for("v1", "Service", stack.system, "kubelet")
    release.eventually(listed)
