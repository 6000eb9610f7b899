"""A real Alertmanager with the configuration that the operator generates, and `triad why` for it.

The objects are kept in memory, and the pod's port is the Alertmanager's on loopback.
"""

from __future__ import annotations

import asyncio
import json
import threading
import time
import urllib.request
from contextlib import ExitStack
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import yaml

from common.cli.status.explain import find_resource
from common.control.key import Key
from common.kube.errors import Forbidden
from common.limits.metrics import parse_samples
from deploy.local.releases import binaries
from prom_operator.cli.why import diagnose
from prom_operator.diagnosis.routes.notifications import FAILED_REQUESTS
from prom_operator.server.names import ALERTMANAGER
from tests.support.ports import free_port
from tests.support.prom.alertmanager import SELECTING, config_text
from tests.support.prom.observations import Cluster, alertmanager, find_applied, parsed_config, prometheus
from tests.support.prom.routes import STACK_CONFIG
from tests.support.servers import Process
from tests.support.versions import ALERTMANAGER_VERSION, PROMETHEUS_VERSION
from tests.support.waiting import eventually

ENDPOINT = {"name": "alertmanager-operated", "port": "web"}
POD = "alertmanager-a-0"


class Webhook(ThreadingHTTPServer):
    """Records the path and the name of each alert. A path such as /404 gets that status instead."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.received: set[tuple[str, str]] = set()
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()


class _Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        alerts = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["alerts"]
        path = self.path[1:]
        if not path.isdigit():
            self.server.received |= {(path, alert["labels"]["alertname"]) for alert in alerts}
        self.send_response(int(path) if path.isdigit() else 200)
        self.end_headers()


class StoredApi:
    """The reads of `triad why`. The log is forbidden if there is none."""

    def __init__(self, log: Path) -> None:
        self.objects: list[dict[str, Any]] = []
        self.log: Path | None = log
        self.now = time.time

    def list_(self, resource, namespace, labels="", fields=""):
        of_kind = (item for item in self.objects if item["kind"] == resource.kind)
        return [item for item in of_kind if not namespace or item["metadata"]["namespace"] == namespace]

    def get(self, resource, namespace, name):
        return next((item for item in self.list_(resource, namespace) if item["metadata"]["name"] == name), None)

    def served(self, resource):
        return {f"{item['kind'].lower()}s" for item in self.objects}

    def request(self, method, path, query):
        assert path.endswith(f"/pods/{POD}/log")
        if self.log is None:
            raise Forbidden(403, "Forbidden", "pods/log is forbidden")
        return self.log.read_bytes()


class Delivery:
    """The Alertmanager default/a with kube-prometheus-stack's configuration, and the Prometheus that sends to it."""

    def __init__(self, folder: Path, cleanup: ExitStack) -> None:
        self.webhook = cleanup.enter_context(Webhook())
        cleanup.callback(self.webhook.shutdown)
        self.port = free_port()
        self.api = StoredApi(folder / "alertmanager.log")
        self._folder = folder
        self._cleanup = cleanup
        self._prefix = ""

    def generate(
        self, *configs: Any, base: str = STACK_CONFIG, control: bool = True, endpoint: Any = ENDPOINT, **spec: Any
    ) -> str:
        """Store the objects, and return the configuration. With `control`, it has a route for the alert Control."""
        own = yaml.safe_load(base)
        if control:
            route = {"receiver": "control", "match": {"alertname": "Control"}, "group_wait": "1s"}
            own["route"]["routes"].insert(0, route)
            own["receivers"].append({"name": "control", "webhook_configs": [{"url": f"{self.webhook.url}/control"}]})
        servers = [
            alertmanager(**{"version": f"v{ALERTMANAGER_VERSION}", **SELECTING, **spec}),
            prometheus(serviceMonitorSelector={}, alerting={"alertmanagers": [endpoint] if endpoint else []}),
        ]
        self._world = Cluster(*servers, *configs, namespaces={"default": {}, "shop": {}})
        self._world.secret("alertmanager-a", alertmanager_yaml=yaml.safe_dump(own))
        self.plan = self._world.plan("a", kind="Alertmanager")
        labels = ALERTMANAGER.selector("a")
        status = {"conditions": [{"type": "Ready", "status": "True"}]}
        pod = {"kind": "Pod", "metadata": {"namespace": "default", "name": POD, "labels": labels}, "status": status}
        self._service = find_applied(self.plan, "Service", "alertmanager-operated")
        secret = find_applied(self.plan, "Secret", "alertmanager-a-generated")
        self.api.objects = [*servers, *configs, pod, self._service, secret]
        return config_text(self.plan)

    def start(self, *configs: Any, **options: Any) -> None:
        """Start the Alertmanager with the generated configuration and flags."""
        file = self._folder / "alertmanager.yaml"
        file.write_text(self.generate(*configs, **options))
        container = find_applied(self.plan, "StatefulSet", "alertmanager-a")["spec"]["template"]["spec"]["containers"][
            0
        ]
        kept = ("--web.route-prefix", "--enable-feature", "--log.format")
        command = [
            str(binaries("alertmanager", ALERTMANAGER_VERSION) / "alertmanager"), f"--config.file={file}",
            f"--storage.path={self._folder}/data", f"--web.listen-address=127.0.0.1:{self.port}",
            "--cluster.listen-address=", *(flag for flag in container["args"] if flag.startswith(kept)),
        ]  # fmt: skip
        self._prefix = options.get("routePrefix", "")
        self._run(command, self.port, "alertmanager")

    def start_prometheus(self, labels: dict[str, str]) -> None:
        """Fire an alert from a real Prometheus, and wait until it has sent or dropped it.

        A static target for each port of the Service replaces the Kubernetes discovery.
        """
        alerting = parsed_config(self._world.plan())["alerting"]
        for entry in alerting["alertmanagers"]:
            del entry["kubernetes_sd_configs"]
            entry["static_configs"] = [self._discovered(port["name"]) for port in self._service["spec"]["ports"]]
        rule = {"alert": labels["alertname"], "expr": "vector(1)", "labels": labels}
        (self._folder / "rules.yaml").write_text(yaml.safe_dump({"groups": [{"name": "g", "rules": [rule]}]}))
        config = {"global": {"evaluation_interval": "1s"}, "rule_files": ["rules.yaml"], "alerting": alerting}
        (self._folder / "prometheus.yaml").write_text(yaml.safe_dump(config))
        port = free_port()
        command = [
            str(binaries("prometheus", PROMETHEUS_VERSION) / "prometheus"), f"--web.listen-address=127.0.0.1:{port}",
            f"--config.file={self._folder}/prometheus.yaml", f"--storage.tsdb.path={self._folder}/tsdb",
            "--rules.alert.resend-delay=1s",
        ]  # fmt: skip
        self._run(command, port, "prometheus")

        def has_tried() -> bool:
            lines = _fetch(f"http://127.0.0.1:{port}/metrics").decode().splitlines()
            tried = ("prometheus_notifications_sent_total", "prometheus_notifications_errors_total")
            return any(line.startswith(tried) and not line.endswith(" 0") for line in lines)

        eventually(has_tried, lambda: "Prometheus has sent no alert", 60)

    def ask(self, path: str, body: Any = None) -> Any:
        """Send a request to the Alertmanager's API."""
        return json.loads(_fetch(f"http://127.0.0.1:{self.port}{self._prefix}/api/v2/{path}", body) or "null")

    def fire(self, *alerts: dict[str, str]) -> None:
        """Send alerts, as Prometheus does."""
        self.ask("alerts", [{"labels": labels} for labels in alerts])

    def delivered(self) -> set[tuple[str, str]]:
        """Return what the webhook has when Control arrives, which fires last and has the longest group_wait."""
        self.fire({"alertname": "Control"})
        eventually(lambda: ("control", "Control") in self.webhook.received, lambda: "Control has not arrived", 60)
        return self.webhook.received - {("control", "Control")}

    def failed_requests(self) -> float:
        """Return how many requests to receivers have failed."""
        page = _fetch(f"http://127.0.0.1:{self.port}/metrics")
        return sum(sample.value for sample in parse_samples(page, [FAILED_REQUESTS]))

    def observation(self) -> Any:
        """Return what the operator observes of the Alertmanager."""
        key = Key(ALERTMANAGER.kind.key, "default", "a")
        world = self._world.world
        return asyncio.run(self._world.operator.observe(key, world.resource(key), world))

    def why(self, reference: str, namespace: str = "default", alert: dict[str, str] | None = None) -> list[Any]:
        """Return the checks of `triad why`."""
        return list(diagnose(self.api, find_resource(self.api, namespace, reference), alert or {}))

    def get_from_pod(self, api, namespace, pod, endpoint, path, *limits) -> bytes:
        """Stands in for the forwarded port."""
        return _fetch(f"http://127.0.0.1:{self.port}{endpoint.path}{path}")

    def _discovered(self, port: str) -> dict[str, Any]:
        meta = {"service_name": "alertmanager-operated", "endpoint_port_name": port, "endpointslice_port_name": port}
        labels = {f"__meta_kubernetes_{name}": value for name, value in meta.items()}
        return {"targets": [f"127.0.0.1:{self.port}"], "labels": labels}

    def _run(self, command: list[str], port: int, name: str) -> None:
        server = Process(command, port, self._folder / f"{name}.log", {"AWS_EC2_METADATA_DISABLED": "true"})
        self._cleanup.callback(server.stop)
        server.start()


def _fetch(url: str, body: Any = None) -> bytes:
    data = None if body is None else json.dumps(body).encode()
    with urllib.request.urlopen(
        urllib.request.Request(url, data, {"Content-Type": "application/json"}), timeout=20
    ) as r:
        return r.read()
