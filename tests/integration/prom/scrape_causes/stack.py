"""The real operator, API server and Prometheus. There is no kubelet, so the server runs on loopback as the pod."""

import base64
import gzip
import json
import os
import random
import urllib.request
from contextlib import ExitStack, closing, contextmanager
from unittest import mock
from urllib.parse import urlencode

import yaml

from common.cli.api import Api
from common.cli.status.diagnosis import diagnosis_data
from common.cli.status.explain import find_resource
from common.kube.config import load_client_config
from deploy.install.cluster import Cluster
from deploy.local.releases import binaries
from prom_operator.cli.why import inspection
from tests.integration.chart.commands import run
from tests.integration.prom.conftest import Process as Operator
from tests.integration.prom.scrape_causes.cases import ADDRESS, NODE, RELEASE
from tests.support.cli import user_kubeconfig
from tests.support.servers import Process
from tests.support.versions import PROMETHEUS_VERSION
from tests.support.waiting import eventually

SERVER = {
    "version": f"v{PROMETHEUS_VERSION}",
    "serviceAccountName": "user-view",
    "scrapeInterval": "2s",
    **{
        f"{kind}Selector": {"matchLabels": RELEASE}
        for kind in ("serviceMonitor", "podMonitor", "probe", "scrapeConfig")
    },
    "scrapeClasses": [
        {
            "name": "loopback",
            "default": True,
            "relabelings": [
                {
                    "sourceLabels": ["__address__"],
                    "regex": f"{ADDRESS}(.*)",
                    "targetLabel": "__address__",
                    "replacement": "127.0.0.1$1",
                }
            ],
        }
    ],
}


class Stack:
    """Prometheus `main` is in the namespace `home`."""

    def __init__(self, kubeconfig, folder, cleanup):
        self.kubeconfig = kubeconfig
        self.folder = folder
        self.cleanup = cleanup
        self.cluster = cleanup.enter_context(closing(Cluster(kubeconfig)))
        self.home = "shop"
        self.elsewhere = "warehouse"
        self.address = f"127.{random.SystemRandom().randrange(1, 255)}.{random.SystemRandom().randrange(255)}.1"
        self.cluster.apply({"apiVersion": "v1", "kind": "Node", "metadata": {"name": NODE}})
        for name in (self.home, self.elsewhere):
            self.cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
            eventually(lambda name=name: self.cluster.get("v1", "ServiceAccount", name, "default"), seconds=60)
        self.operator = Operator(folder / "operator.log", f"--kubeconfig={kubeconfig}", f"--namespace={self.home}")
        cleanup.callback(self.operator.stop)
        cleanup.enter_context(mock.patch.object(inspection, "get_from_pod", self._get_from_pod))

    def apply(self, manifest):
        namespace = manifest["metadata"].get("namespace", self.home)
        self.cluster.apply({name: part for name, part in manifest.items() if name != "status"}, namespace)
        if manifest.get("status"):
            self._set_status(namespace, manifest["metadata"]["name"], manifest["status"])

    def _set_status(self, namespace, pod, status):
        path = self.cluster.path("v1", "Pod", namespace, pod) + "/status"
        status = status | {"conditions": [{"type": "Ready", "status": "True"}]}
        self.cluster.request("PATCH", path, {"status": status}, content_type="application/merge-patch+json")

    def start_prometheus(self):
        """Run the configuration that the operator generates, with the ServiceAccount of the pod."""
        account = user_kubeconfig(self.cluster, self.home, self.folder / "kubeconfig", "view")
        metadata = {"name": "main"}
        self.apply(
            {"apiVersion": "monitoring.coreos.com/v1", "kind": "Prometheus", "metadata": metadata, "spec": SERVER}
        )
        eventually(lambda: self.cluster.get("v1", "Pod", self.home, "prometheus-main-0"), seconds=120)
        secret = self.cluster.get("v1", "Secret", self.home, "prometheus-main")
        text = gzip.decompress(base64.b64decode(secret["data"]["prometheus.yaml.gz"])).decode()
        config = yaml.load(text.replace("$(SHARD)", "0").replace("$(POD_NAME)", "main"), yaml.CSafeLoader)
        for job in config["scrape_configs"]:
            for discovery in job.get("kubernetes_sd_configs", ()):
                discovery["kubeconfig_file"] = account
        (file := self.folder / "prometheus.json").write_text(json.dumps(config))
        words = [
            str(binaries("prometheus", PROMETHEUS_VERSION) / "prometheus"),
            f"--config.file={file}",
            f"--storage.tsdb.path={self.folder / 'data'}",
            f"--web.listen-address={self.address}:9090",
        ]
        server = Process(words, 9090, self.folder / "prometheus.log", address=self.address)
        self.cleanup.callback(server.stop)
        server.start()
        running = {"phase": "Running", "podIP": self.address, "podIPs": [{"ip": self.address}]}
        self._set_status(self.home, "prometheus-main-0", running)

    def _get_from_pod(self, api, namespace, pod, endpoint, path, *limits):
        """Stands in for the forwarded port."""
        assert (namespace, pod, endpoint.port) == (self.home, "prometheus-main-0", 9090)
        return self.get(path)

    def get(self, path):
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(f"http://{self.address}:9090{path}", timeout=30) as answer:
            return answer.read()

    def query(self, expression):
        return json.loads(self.get(f"/api/v1/query?{urlencode({'query': expression})}"))["data"]["result"]

    def api(self, kubeconfig=None):
        return closing(Api(load_client_config(kubeconfig or self.kubeconfig), 30))

    def why(self, reference, namespace=None, kubeconfig=None):
        with self.api(kubeconfig) as api:
            return diagnosis_data(api, find_resource(api, namespace or self.home, reference), {})


@contextmanager
def running(folder):
    """The control plane is a separate one, because its Node would disturb other tests."""
    make = ("env", "-u", "KUBECONFIG", "-u", "MAKEFLAGS", "make", "-s", f"CLUSTER=triad-causes-{os.getpid()}")
    with ExitStack() as cleanup:
        cleanup.callback(run, *make, "cluster-down")
        yield Stack(run(*make, "cluster", "PARTS=control-plane").split()[-1], folder, cleanup)
