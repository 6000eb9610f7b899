"""A real Alertmanager on loopback loads the generated configuration and notifies a webhook."""

import json
import queue
import threading
import urllib.request
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pytest

from deploy.local.builds import ALERTMANAGER_VERSION
from tests.support.ports import free_port
from tests.support.prom.alertmanager import cluster, config_text
from tests.support.prom.observations import alertmanager_config
from tests.support.servers import Process, program

pytestmark = pytest.mark.timeout(1500)  # without a cache, Alertmanager is built first


@pytest.fixture
def webhook() -> Iterator[tuple[str, queue.Queue[Any]]]:
    received: queue.Queue[Any] = queue.Queue()

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            received.put((self.path, json.loads(self.rfile.read(int(self.headers["Content-Length"])))))
            self.send_response(200)
            self.end_headers()

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}", received
        server.shutdown()


def team(name: str, hook: dict[str, Any]) -> dict[str, Any]:
    route = {"receiver": "us", "groupWait": "0s", "labels": [{"key": "tier", "value": '{{ "gold" | toUpper }}'}]}
    return alertmanager_config(name, {"route": route, "receivers": [{"name": "us", "webhookConfigs": [hook]}]})


@pytest.mark.compiled
def test_templates_are_expanded_next_to_invalid_configs(webhook, tmp_path: Path) -> None:
    url, received = webhook
    payload = '{"text": {{ .CommonLabels.alertname | toJson }}, "tier": "{{ routeLabels "tier" }}"}'
    world = cluster(
        team("valid", {"url": url + "/{{ .CommonLabels.namespace }}", "payload": payload}),
        team("function", {"url": url + "/{{ .Status | toUpper }}"}),
        team("ca", {"url": url, "httpConfig": {"tlsConfig": {"ca": {"secret": {"name": "s", "key": "ca"}}}}}),
        version=f"v{ALERTMANAGER_VERSION}",
    )
    world.secret("s", ca="not a certificate")
    (tmp_path / "config.yaml").write_text(config_text(world.plan("a", kind="Alertmanager")))
    port = free_port()
    command = [
        str(program("alertmanager", "alertmanager")), f"--config.file={tmp_path}/config.yaml",
        f"--storage.path={tmp_path}/data", f"--web.listen-address=127.0.0.1:{port}", "--cluster.listen-address=",
    ]  # fmt: skip
    server = Process(command, port, tmp_path / "log", {"AWS_EC2_METADATA_DISABLED": "true"})
    server.start()
    try:
        alerts = json.dumps([{"labels": {"alertname": "Down", "namespace": "default"}}]).encode()
        headers = {"Content-Type": "application/json"}
        request = urllib.request.Request(f"http://127.0.0.1:{port}/api/v2/alerts", alerts, headers)
        urllib.request.urlopen(request, timeout=20).close()
        assert received.get(timeout=30) == ("/default", {"text": "Down", "tier": "GOLD"})
    finally:
        server.stop()
