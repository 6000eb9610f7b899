"""An exporter and real Prometheus servers of any release, on loopback."""

import json
import threading
import urllib.parse
import urllib.request
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from deploy.local.releases import binaries
from tests.support.ports import free_port
from tests.support.servers import Process
from tests.support.waiting import eventually

TEXT = "text/plain; version=0.0.4"
BOUNDS = ("0.00001", "0.25", "0.50", "1", "30", "999999", "1000000", "2500000", "1e+07", "+Inf")
METRICS = (
    "# TYPE latency histogram\n"
    + "".join(f'latency_bucket{{le="{bound}"}} 1\n' for bound in BOUNDS)
    + 'latency_sum 1\nlatency_count 1\n# TYPE pause summary\npause{quantile="1"} 1\npause_sum 1\npause_count 1\n'
    + 'note{text="a\\nb"} 1\n'
)


class _Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        """/blank has no Content-Type. Like a client library, this escapes a name unless the scraper allows UTF-8."""
        name = '{"http.requests"}' if "allow-utf-8" in self.headers["Accept"] else "http_requests"
        self.send_response(200)
        if self.path != "/blank":
            self.send_header("Content-Type", TEXT)
        self.end_headers()
        self.wfile.write(f"{METRICS}{name} 1\n".encode())

    def log_message(self, *arguments):
        """Keep the output of the tests clean."""


@contextmanager
def exporter():
    """Yield the address of an exporter."""
    with ThreadingHTTPServer(("127.0.0.1", 0), _Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"127.0.0.1:{server.server_port}"
        server.shutdown()


class Release(Process):
    """A server with this configuration and these rules. It runs inside a `with` block."""

    def __init__(self, version, folder, config, *flags, rules=()):
        port = free_port()
        self.url = f"http://127.0.0.1:{port}"
        folder.mkdir(exist_ok=True)
        (folder / "rules.yaml").write_text(json.dumps({"groups": [{"name": "g", "rules": list(rules)}]}))
        settings = {**config.get("global", {}), "scrape_interval": "1s", "evaluation_interval": "1s"}
        whole = {**config, "global": settings, **({"rule_files": ["rules.yaml"]} if rules else {})}
        (folder / "prometheus.yaml").write_text(json.dumps(whole))
        storage = "agent" if "--agent" in flags else "tsdb"
        words = [
            str(binaries("prometheus", version) / "prometheus"),
            f"--config.file={folder / 'prometheus.yaml'}",
            f"--storage.{storage}.path={folder / 'data'}",
            f"--web.listen-address=127.0.0.1:{port}",
            *flags,
        ]
        super().__init__(words, port, folder / "prometheus.log")

    def __enter__(self):
        try:
            self.start()
            eventually(self._is_ready, self._log.read_text, 60)
        except BaseException:
            self.stop()
            raise
        return self

    def __exit__(self, *error):
        self.stop()

    def _is_ready(self):
        try:
            return self.get("status/runtimeinfo")
        except OSError:
            return None

    def get(self, path, **parameters):
        with urllib.request.urlopen(
            f"{self.url}/api/v1/{path}?{urllib.parse.urlencode(parameters)}", timeout=20
        ) as answer:
            return json.load(answer)["data"]

    def query(self, expression, **parameters):
        """Return the labels of each result."""
        return [item["metric"] for item in self.get("query", query=expression, **parameters)["result"]]

    def await_result(self, expression):
        eventually(lambda: self.query(expression), lambda: f"no result for {expression}", 60)


def job(address, name="app", **settings):
    return {"job_name": name, "static_configs": [{"targets": [address]}], **settings}
