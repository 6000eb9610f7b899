"""Real Prometheus servers that load generated rule files, and `triad why` with loopback in place of a port-forward."""

import json
import threading
import urllib.parse
import urllib.request
import uuid
from contextlib import ExitStack, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from common.cli.features.cluster import Cluster
from common.resources.decode import decode
from deploy.local.releases import binaries
from prom_operator.api.rules import PROMETHEUS_RULE_KIND
from prom_operator.api.v1 import KIND
from prom_operator.cli import APPLICATION
from prom_operator.cli.why.chain import diagnose_object
from prom_operator.cli.why.inspection import Inspection, Server
from prom_operator.config.rule_files.generate import SelectedRule, rule_file
from prom_operator.config.version import parse
from prom_operator.diagnosis.rules.enforcement import enforced_label_of
from prom_operator.server.names import SHARD
from tests.support.ports import free_port
from tests.support.servers import Process
from tests.support.versions import PROMETHEUS_VERSION
from tests.support.waiting import eventually

V1 = "monitoring.coreos.com/v1"
VERSION = parse(PROMETHEUS_VERSION)
SELECT_ALL = {"ruleSelector": {"matchLabels": {"release": "stack"}}, "ruleNamespaceSelector": {}}


def prometheus_rule(name, *rules, namespace="monitoring", **group):
    metadata = {"name": name, "namespace": namespace, "uid": str(uuid.uuid4()), "labels": {"release": "stack"}}
    groups = [{"name": name, "rules": list(rules), **group}]
    return {"apiVersion": V1, "kind": "PrometheusRule", "metadata": metadata, "spec": {"groups": groups}}


def selected(stored):
    found = decode(PROMETHEUS_RULE_KIND, stored)
    return SelectedRule(found.metadata.namespace, found.metadata.name, found.metadata.uid, found.spec)


class _Exporter(BaseHTTPRequestHandler):
    """A target, and an Alertmanager that accepts everything."""

    def do_GET(self):
        self.send_response(200)
        self.send_header("Content-Type", "text/plain; version=0.0.4")
        self.end_headers()
        self.wfile.write(self.server.page.encode())

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(200)
        self.end_headers()

    def log_message(self, *_):
        pass


class _LoopbackServer(Server):
    def __init__(self, shards, stored):
        super().__init__(None, Cluster(APPLICATION, APPLICATION.clusters[0], stored), decode(KIND, stored))
        self.ready_pods = [{"metadata": {"name": url, "labels": {SHARD: url}}} for url in shards.urls]
        self._requests = shards.requests

    def ask_pod(self, pod, target):
        self._requests.append(target)
        with urllib.request.urlopen(pod + target, timeout=30) as response:
            return response.read()


class Shards:
    """The processes of one Prometheus resource."""

    def __init__(self, spec):
        metadata = {"name": "main", "namespace": "monitoring"}
        self.stored = {"apiVersion": V1, "kind": "Prometheus", "metadata": metadata, "spec": SELECT_ALL | spec}
        self.urls = []
        self.requests = []

    def why(self, *objects):
        """Diagnose objects in one command."""
        self.requests.clear()
        server = _LoopbackServer(self, self.stored)
        inspection = Inspection(None, None)
        inspection.servers = lambda *_: [server]
        inspection.namespace_labels = lambda _: {}
        return [diagnosis for stored in objects for diagnosis in diagnose_object(inspection, stored)]

    def get(self, path):
        answers = []
        for url in self.urls:
            with urllib.request.urlopen(url + path, timeout=30) as response:
                answers.append(json.load(response)["data"])
        return answers

    def query(self, expression):
        """Return the series of all shards."""
        answers = self.get(f"/api/v1/query?{urllib.parse.urlencode({'query': expression})}")
        return [series["metric"] for answer in answers for series in answer["result"]]

    def results_of(self, stored):
        """Return the series or alerts that the last rule of a PrometheusRule has produced."""
        rule = stored["spec"]["groups"][-1]["rules"][-1]
        return self.query(rule.get("record") or f'ALERTS{{alertname="{rule["alert"]}"}}')

    def has_settled(self):
        """Whether every shard has evaluated every group a few times since its first scrape."""
        try:
            scraped = self.query('count_over_time(up{job="exporter"}[1m]) > 4')
            rules = [rule for shard in self.get("/api/v1/rules") for g in shard["groups"] for rule in g["rules"]]
        except OSError:
            return False
        return len(scraped) == len(self.urls) and all(rule["health"] != "unknown" for rule in rules)


def _write_rules(folder, objects, spec):
    for stored in objects:
        source = selected(stored)
        (folder / source.file).write_text(rule_file(source, VERSION, enforced_label_of(source, spec)))


@contextmanager
def running(folder, pages, objects, spec=None, flags=(), has_alertmanager=True):
    """Run one shard for each page of metrics, whose `job` and `instance` labels are kept."""
    shards = Shards(spec or {})
    (folder / "rules").mkdir()
    _write_rules(folder / "rules", objects, decode(KIND, shards.stored).spec)
    with ExitStack() as stack:
        for number, page in enumerate(pages):
            exporter = stack.enter_context(ThreadingHTTPServer(("127.0.0.1", 0), _Exporter))
            exporter.page = "".join(f"{line.strip()}\n" for line in page.strip().splitlines())
            threading.Thread(target=exporter.serve_forever, daemon=True).start()
            stack.callback(exporter.shutdown)
            static = [{"targets": [f"127.0.0.1:{exporter.server_port}"]}]
            configuration = {
                "global": {
                    "scrape_interval": "1s",
                    "evaluation_interval": "1s",
                    "external_labels": shards.stored["spec"].get("externalLabels", {}),
                },
                "rule_files": [f"{folder}/rules/*.yaml"],
                "scrape_configs": [{"job_name": "exporter", "honor_labels": True, "static_configs": static}],
                "alerting": {"alertmanagers": [{"static_configs": static if has_alertmanager else []}]},
            }
            (folder / f"{number}.json").write_text(json.dumps(configuration))
            port = free_port()
            words = [
                str(binaries("prometheus", PROMETHEUS_VERSION) / "prometheus"),
                f"--config.file={folder}/{number}.json",
                f"--storage.tsdb.path={folder}/data-{number}",
                f"--web.listen-address=127.0.0.1:{port}",
            ]
            process = Process(words, port, folder / f"{number}.log")
            stack.callback(process.stop)
            process.start(*flags)
            shards.urls.append(f"http://127.0.0.1:{port}")
        eventually(shards.has_settled, seconds=120)
        yield shards
