"""A Helm release on the real API server, whose operators run as local processes under their ServiceAccounts."""

import json
import os
import subprocess
import sys
import uuid
from contextlib import ExitStack, closing
from http.client import HTTPConnection

import pytest

from deploy.install.cluster import Cluster
from deploy.local.tools import tool
from tests.integration.chart.commands import CHART, ROOT, environment_of, helm, run
from tests.support.ports import free_port
from tests.support.waiting import eventually


class Release:
    def __init__(self, kubeconfig, folder, cleanup):
        self.cluster = cleanup.enter_context(closing(Cluster(kubeconfig)))
        self._folder = folder
        self._cleanup = cleanup
        self.processes = []
        self._kubeconfig = f"--kubeconfig={kubeconfig}"
        self.namespace = self.create_namespace()
        cleanup.callback(self.uninstall)

    def kubectl(self, *arguments, stdin=""):
        return run(tool("kubectl"), self._kubeconfig, *arguments, stdin=stdin)

    def create_namespace(self, **labels):
        name = f"chart-{uuid.uuid4().hex[:8]}"
        self.cluster.request("POST", "/api/v1/namespaces", {"metadata": {"name": name, "labels": labels}})
        self._cleanup.callback(self.cluster.delete, "v1", "Namespace", None, name)
        return name

    def install(self, *arguments, **values):
        # No node has this label: the pods must not compete with the local processes.
        values["nodeSelector"] = {"triad.dev/test": "unschedulable"}
        helm("upgrade", "--install", "triad", CHART, self._kubeconfig, "-n", self.namespace, *arguments, **values)

    def uninstall(self):
        run(tool("helm"), "uninstall", "triad", "--ignore-not-found", self._kubeconfig, "-n", self.namespace)

    def kubeconfig_of(self, operator):
        config = json.loads(self.kubectl("config", "view", "--minify", "--flatten", "-o=json"))
        config["users"][0]["user"] = {"token": self.kubectl("create", "token", operator, "-n", self.namespace).strip()}
        path = self._folder / f"{operator}-{uuid.uuid4().hex[:8]}.kubeconfig"
        path.write_text(json.dumps(config))
        return str(path)

    def start(self, *operators):
        """Run operators with the arguments and environment of their Deployments, and wait until they are ready."""
        ports = [self.launch(operator) for operator in operators]
        self.eventually(lambda: all(map(is_ready, ports)))
        return ports

    def launch(self, operator):
        """Run an operator, and return its port without waiting."""
        pod = self.cluster.get("apps/v1", "Deployment", self.namespace, operator)["spec"]["template"]["spec"]
        port = free_port()
        local = [
            "--kubeconfig",
            self.kubeconfig_of(pod["serviceAccountName"]),
            f"--metrics-bind-address=127.0.0.1:{port}",
        ]
        environment = {"POD_NAMESPACE": self.namespace, "AWS_EC2_METADATA_DISABLED": "true", **environment_of(pod)}
        with (self._folder / f"{operator}-{port}.log").open("w") as log:
            command = [sys.executable, "-m", *pod["containers"][0]["args"], *local]
            process = subprocess.Popen(command, cwd=ROOT, env=os.environ | environment, stdout=log, stderr=log)
        self._cleanup.enter_context(process)
        self._cleanup.callback(process.kill)
        self.processes.append(process)
        return port

    def stop(self):
        for process in self.processes:
            process.terminate()
            process.wait()

    def logs(self):
        return "".join(path.read_text() for path in self._folder.glob("*.log"))

    def eventually(self, check):
        return eventually(check, self.logs, seconds=60)

    def wait_for(self, *identity):
        return self.eventually(lambda: self.cluster.get(*identity))


def is_ready(port):
    with closing(HTTPConnection("127.0.0.1", port, timeout=30)) as connection:
        try:
            connection.request("GET", "/readyz")
        except ConnectionError:
            return False
        return connection.getresponse().status == 200


@pytest.fixture(scope="module")
def crds_removed_afterwards(kubeconfig):
    kubectl = (tool("kubectl"), f"--kubeconfig={kubeconfig}")
    listing = (*kubectl, "get", "crds", "-l=app.kubernetes.io/managed-by=triad", "-o=name")
    before = set(run(*listing).split())
    yield
    if created := set(run(*listing).split()) - before:
        run(*kubectl, "delete", "--wait=false", *created)
        eventually(lambda: created.isdisjoint(run(*listing).split()), seconds=60)


@pytest.fixture
def release(kubeconfig, tmp_path, crds_removed_afterwards):
    with ExitStack() as cleanup:
        yield Release(kubeconfig, tmp_path, cleanup)
