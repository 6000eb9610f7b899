"""The shipped rules and monitors, two Prometheus servers and an Alertmanager that notifies a webhook of the test."""

import json
import re
import threading
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import yaml

from deploy.install.cluster import manifests_of
from deploy.install.kubeconfig import ROOT
from deploy.install.waiting import State, eventually
from prom_operator.config.syntax import duration_ms

MONITORING = "monitoring.coreos.com/v1"
SPEED_UP = 10
EXAMPLE_NAMESPACE = "postgres-system"
RELEASE = {"release": "kube-prometheus-stack"}
STACK_SELECTORS = {
    **{f"{kind}Selector": {"matchLabels": RELEASE} for kind in ("serviceMonitor", "podMonitor", "probe", "rule")},
    **{f"{kind}NamespaceSelector": {} for kind in ("serviceMonitor", "podMonitor", "probe", "rule")},
}
"""Source: prometheus-community/helm-charts, kube-prometheus-stack/templates/prometheus/prometheus.yaml."""
_DURATION = re.compile(r"(for: |interval: |offset |\[)(\d+[smhd])\b")


def manifest(api_version, kind, name, **content):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "labels": dict(RELEASE)}, **content}


def shipped_objects():
    """Yield the rules and monitors with the stack's label, and with every duration divided by SPEED_UP."""
    deploy = ROOT / "deploy"
    for file in (*deploy.glob("monitoring/*.yaml"), *deploy.rglob("pod-monitor.yaml")):
        for found in yaml.safe_load_all(_DURATION.sub(_shortened, file.read_text())):
            found["metadata"].setdefault("labels", {}).update(RELEASE)
            yield found


def _shortened(match):
    seconds = duration_ms(match[2]) // 1000 // SPEED_UP
    return f"{match[1]}{max(seconds, 3)}s"


def discovery_rights(namespace):
    example = manifests_of(ROOT / "deploy/prometheus/examples/prometheus.yaml")
    rules = next(found["rules"] for found in example if found["kind"] == "ClusterRole")
    group = "rbac.authorization.k8s.io"
    role = {"apiGroup": group, "kind": "ClusterRole", "name": namespace}
    account = {"kind": "ServiceAccount", "name": "prometheus", "namespace": namespace}
    yield manifest("v1", "ServiceAccount", "prometheus")
    yield manifest(f"{group}/v1", "ClusterRole", namespace, rules=rules)
    yield manifest(f"{group}/v1", "ClusterRoleBinding", namespace, roleRef=role, subjects=[account])


def servers(webhook_url):
    """Both enforce the namespace label. Only `main` has the exclusions of the manual."""
    route = {"receiver": "test", "group_by": ["..."], "group_wait": "0s", "group_interval": "5s"}
    receiver = {"name": "test", "webhook_configs": [{"url": webhook_url, "send_resolved": False}]}
    config = yaml.safe_dump({"route": route, "receivers": [receiver]})
    yield manifest("v1", "Secret", "alertmanager-main", stringData={"alertmanager.yaml": config})
    yield manifest(MONITORING, "Alertmanager", "main", spec={"replicas": 1})
    documented = re.search(r"```yaml\n(.*?)```", (ROOT / "docs/monitoring.md").read_text(), re.S)
    spec = {
        **STACK_SELECTORS,
        **yaml.safe_load(documented[1])["spec"],
        "serviceAccountName": "prometheus",
        "scrapeInterval": "5s",
        "evaluationInterval": "2s",
        "alerting": {"alertmanagers": [{"name": "alertmanager-operated", "port": "web"}]},
    }
    example = {"group": "monitoring.coreos.com", "resource": "podmonitors", "namespace": EXAMPLE_NAMESPACE}
    spec["excludedFromEnforcement"].append(example)
    yield manifest(MONITORING, "Prometheus", "main", spec=spec)
    yield manifest(MONITORING, "Prometheus", "blind", spec=spec | {"excludedFromEnforcement": []})


class Pager:
    """The labels of every alert that Alertmanager has delivered."""

    def __init__(self):
        self.url = ""
        self.alerts = []

    def received(self, server="main", **labels):
        """Return the name and the subject of each alert of a server that has these labels."""
        own = (alert for alert in list(self.alerts) if alert["prometheus"].endswith(f"/{server}"))
        return {(alert["alertname"], _subject(alert)) for alert in own if labels.items() <= alert.items()}

    def wait_for(self, expected, seconds, server="main"):
        def delivered():
            received = self.received(server)
            return State(expected <= received, f"missing {sorted(expected - received)}, received {sorted(received)}")

        eventually(delivered, seconds, "the alerts")


def _subject(labels):
    candidates = ("name", "etcd_cluster", "cluster", "controller", "rules", "pod")
    return next((labels[name] for name in candidates if name in labels), "")


@contextmanager
def listening_pager(address):
    pager = Pager()

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            notification = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            for alert in notification["alerts"]:
                print(alert["startsAt"], alert["labels"]["prometheus"], alert["annotations"]["summary"], flush=True)
                pager.alerts.append(alert["labels"])
            self.send_response_only(200)
            self.end_headers()

    with ThreadingHTTPServer((address, 0), Handler) as server:
        pager.url = f"http://{address}:{server.server_port}/"
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield pager
        finally:
            server.shutdown()
