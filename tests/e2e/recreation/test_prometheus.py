"""A Prometheus with TLS survives the re-creation of its resource. The operator generates no credentials for it."""

import json
import ssl
import time
import urllib.request
from urllib.parse import urlencode

from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.spec import Subject
from common.kube.tls import verify_like_kubectl
from tests.e2e.prom.conftest import GROUP, PORT, Server, account
from tests.e2e.prom.test_prom import STORAGE
from tests.e2e.recreation.application import REQUEST_SECONDS, SCHEDULE, SCHEDULE_NAME, Application
from tests.e2e.recreation.scenario import survive_recreation

METRIC = "recreation_item"


class PrometheusApplication(Application):
    """Samples are pushed with OTLP, because Prometheus acknowledges those and not the scraped ones."""

    api_version = GROUP
    kind = "Prometheus"
    name = "p"
    pod_selector = "prometheus=p"

    def __init__(self, cluster, namespace, bucket):
        super().__init__(cluster, namespace, bucket)
        self.server = Server(cluster, namespace, self.name)

    def spec(self):
        tls = {"cert": {"secret": {"name": "tls", "key": "tls.crt"}}, "keySecret": {"name": "tls", "key": "tls.key"}}
        return {
            "serviceAccountName": "prometheus",
            "podMonitorSelector": {},
            "storage": STORAGE,
            "enableOTLPReceiver": True,
            "web": {"tlsConfig": tls},
        }

    def prepare(self):
        account(self.cluster, self.namespace)
        self.create_certificate()
        self.apply_original()
        self.log_in()
        self.write("first", 0)
        snapshot = {"prometheusName": self.name, "destination": self.bucket.destination()}
        self.run_once("PrometheusSnapshot", "one", snapshot)
        self.apply("PrometheusSnapshot", SCHEDULE_NAME, snapshot | {"schedule": SCHEDULE})
        template = {"replicas": 0, "storage": STORAGE}
        restore = {"prometheusName": "again", "source": {"snapshotName": "one"}, "template": template}
        self.run_once("PrometheusRestore", "back", restore)

    def log_in(self):
        self.settle()
        self.connect()

    def create_certificate(self):
        ca = generate_ca("test", time.time())
        subject = Subject(common_name="prometheus", names=("prometheus",), server=True)
        pair = issue_certificate(ca, subject, time.time(), 3600)
        data = {"tls.crt": pair.certificate.decode(), "tls.key": pair.key.decode()}
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "tls"}, "stringData": data}
        self.cluster.apply(secret, self.namespace)
        self.context = verify_like_kubectl(ssl.create_default_context(cadata=ca.certificate.decode()))
        self.context.check_hostname = False

    def settle(self):
        self.server.wait()

    def schedule_status(self):
        return self.status("PrometheusSnapshot", SCHEDULE_NAME)

    def connect(self):
        (pod,) = self.server.pods()
        self.address = pod["status"]["podIP"]

    def request(self, path, body=None):
        data = None if body is None else json.dumps(body).encode()
        url = f"https://{self.address}:{PORT}/api/v1/{path}"
        request = urllib.request.Request(url, data, {"Content-Type": "application/json"})
        opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=self.context)
        )
        with opener.open(request, timeout=REQUEST_SECONDS) as answer:
            return answer.read()

    def write(self, run, number):
        attributes = [{"key": "run", "value": {"stringValue": run}}]
        point = {"timeUnixNano": str(time.time_ns()), "asInt": str(number), "attributes": attributes}
        metric = {"name": METRIC, "gauge": {"dataPoints": [point]}}
        self.request("otlp/v1/metrics", {"resourceMetrics": [{"scopeMetrics": [{"metrics": [metric]}]}]})

    def stored(self, run):
        query = urlencode({"query": f'{METRIC}{{run="{run}"}}[1h]'})
        series = json.loads(self.request(f"query?{query}"))["data"]["result"]
        return {int(value) for one in series for _, value in one["values"]}


def test_prometheus_is_recreated(cluster, namespace, bucket):
    survive_recreation(PrometheusApplication(cluster, namespace, bucket))
