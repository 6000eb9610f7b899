"""Manifests with the traits of a rendered kube-prometheus-stack that could be mistaken for faults.

Two monitors select Services that others create. Those of the control plane are in another namespace, and select pods
that are in no manifest. Kubernetes fills the token's Secret and the CA's ConfigMap. No Namespace is among them.
"""

import yaml

from deploy.install.kubeconfig import ROOT

MONITORING = "monitoring.coreos.com/v1"
RBAC = "rbac.authorization.k8s.io"
RELEASE = {"release": "stack"}
RULE_FILES = sorted((ROOT / "tests/e2e/prom/kube_prometheus").glob("rules-*.yaml"))
AUTHENTICATED = {
    "scheme": "https",
    "authorization": {"credentials": {"name": "token", "key": "token"}},
    "tlsConfig": {"ca": {"configMap": {"name": "kube-root-ca.crt", "key": "ca.crt"}}},
}
ROUTING = {
    "route": {"receiver": "null", "routes": [{"receiver": "null", "matchers": ['alertname = "Watchdog"']}]},
    "receivers": [{"name": "null"}],
    "inhibit_rules": [{"target_matchers": ["alertname = InfoInhibitor"]}],
    "templates": ["/etc/alertmanager/config/*.tmpl"],
}


def stack(namespace="monitoring"):
    return [*_servers(namespace), *_access(namespace), *_targets(namespace), *_rules(namespace)]


def _object(api_version, kind, namespace, name, **fields):
    metadata = {"name": name, "labels": {"app": name, **RELEASE}, **({"namespace": namespace} if namespace else {})}
    return {"apiVersion": api_version, "kind": kind, "metadata": metadata, **fields}


def _servers(namespace):
    prometheus = {
        "serviceAccountName": "prometheus",
        "portName": "http-web",
        "alerting": {"alertmanagers": [{"namespace": namespace, "name": "alertmanager", "port": "http-web"}]},
    }
    for prefix in ("serviceMonitor", "podMonitor", "probe", "scrapeConfig", "rule"):
        prometheus |= {f"{prefix}Selector": {"matchLabels": RELEASE}, f"{prefix}NamespaceSelector": {}}
    alertmanager = {"portName": "http-web", "alertmanagerConfigSelector": {}, "alertmanagerConfigNamespaceSelector": {}}
    routing = {"alertmanager.yaml": yaml.safe_dump(ROUTING)}
    yield _object(MONITORING, "Prometheus", namespace, "stack", spec=prometheus)
    yield _object(MONITORING, "Alertmanager", namespace, "stack", spec=alertmanager)
    yield _object("v1", "Secret", namespace, "alertmanager-stack", stringData=routing)


def _access(namespace):
    token = _object("v1", "Secret", namespace, "token", type="kubernetes.io/service-account-token")
    token["metadata"]["annotations"] = {"kubernetes.io/service-account.name": "prometheus"}
    readable = {"": ["nodes", "services", "endpoints", "pods"], "discovery.k8s.io": ["endpointslices"]}
    verbs = ["get", "list", "watch"]
    rules = [{"apiGroups": [group], "resources": resources, "verbs": verbs} for group, resources in readable.items()]
    role = {"apiGroup": RBAC, "kind": "ClusterRole", "name": "prometheus"}
    subjects = [{"kind": "ServiceAccount", "name": "prometheus", "namespace": namespace}]
    yield token
    yield _object("v1", "ServiceAccount", namespace, "prometheus")
    yield _object(f"{RBAC}/v1", "ClusterRole", "", "prometheus", rules=rules)
    yield _object(f"{RBAC}/v1", "ClusterRoleBinding", "", "prometheus", roleRef=role, subjects=subjects)


def _targets(namespace):
    def monitor(name, labels, target_namespace, *endpoints):
        spec = {"selector": {"matchLabels": labels}, "endpoints": list(endpoints), "jobLabel": "jobLabel"}
        if target_namespace:
            spec["namespaceSelector"] = {"matchNames": [target_namespace]}
        return _object(MONITORING, "ServiceMonitor", namespace, name, spec=spec)

    def scraped(name, service_namespace, pods, ports):
        listed = [{"name": port, "port": 9000 + n, "targetPort": to} for n, (port, to) in enumerate(ports.items())]
        yield _object("v1", "Service", service_namespace or namespace, name, spec={"selector": pods, "ports": listed})
        yield monitor(name, {"app": name, **RELEASE}, service_namespace, *({"port": port} for port in ports))

    prometheus = {"app.kubernetes.io/name": "prometheus", "operator.prometheus.io/name": "stack"}
    alertmanager = {"app.kubernetes.io/name": "alertmanager", "alertmanager": "stack"}
    yield from scraped("prometheus", namespace, prometheus, {"http-web": 9090, "reloader-web": "reloader-web"})
    yield from scraped("alertmanager", namespace, alertmanager, {"http-web": 9093, "reloader-web": "reloader-web"})
    yield from scraped("coredns", "kube-system", {"k8s-app": "kube-dns"}, {"http-metrics": 9153})
    yield from scraped("etcd", "kube-system", {"component": "etcd"}, {"http-metrics": 2381})

    exporter = {"app": "exporter"}
    container = {"name": "exporter", "image": "exporter", "ports": [{"name": "http", "containerPort": 8080}]}
    template = {"metadata": {"labels": exporter}, "spec": {"containers": [container]}}
    workload = {"selector": {"matchLabels": exporter}, "template": template}
    yield _object("apps/v1", "Deployment", namespace, "exporter", spec=workload)
    yield from scraped("exporter", "", exporter, {"http": "http"})

    api_server = {"component": "apiserver", "provider": "kubernetes"}
    paths = ("/metrics", "/metrics/cadvisor", "/metrics/probes")
    kubelet = ({"port": "https-metrics", "path": path, **AUTHENTICATED} for path in paths)
    yield monitor("apiserver", api_server, "default", {"port": "https", **AUTHENTICATED})
    yield monitor("kubelet", {"app.kubernetes.io/name": "kubelet", "k8s-app": "kubelet"}, "kube-system", *kubelet)


def _rules(namespace):
    for file in RULE_FILES:
        yield _object(MONITORING, "PrometheusRule", namespace, file.stem, spec=yaml.safe_load(file.read_text())["spec"])
