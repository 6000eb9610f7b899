"""A cluster of any application, with default settings and a snapshot schedule, as a user and its client see it."""

import itertools
import json
import subprocess
import sys
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from deploy.install.cluster import pod_is_ready
from deploy.install.operators import Installation
from deploy.local.tools import tool
from tests.bench.applications import on_cluster
from tests.bench.timing import own_bucket, pod_activities, profiled, timed, until
from tests.e2e.es.conftest import NODE
from tests.e2e.es.test_opensearch import NODES
from tests.e2e.etcd.members import SHELL_IMAGE
from tests.e2e.examples.conftest import API_VERSION, EXAMPLE
from tests.e2e.examples.conftest import INSTALLATION as POSTGRES_OPERATOR
from tests.e2e.prom.conftest import GROUP
from tests.e2e.prom.test_prom import STORAGE
from tests.e2e.recreation import programs
from tests.e2e.recreation.application import V1
from tests.e2e.recreation.programs import NAME
from tests.e2e.recreation.test_lost_namespace import lose_namespace
from tests.e2e.restricted import restricted
from tests.support.cli import Triad


class Application(NamedTuple):
    operator: str | Installation
    images: str
    program: type[programs.Program]
    api_version: str
    kind: str
    spec: dict
    package: Path | None = None
    """What has to be installed for the `triad` command to know it."""

    def with_spec(self, **fields):
        return self._replace(spec=self.spec | fields)


SEARCH_NODES = NODE | NODES | {"count": 1}
APPLICATIONS = {
    "etcd": Application(
        "etcd-operator",
        "etcd-3.6.16",
        programs.EtcdProgram,
        V1,
        "EtcdCluster",
        {"size": 3, "version": "3.6.16", "storage": {"size": "1Gi"}},
    ),
    "elasticsearch": Application(
        "es-operator",
        "elasticsearch-8.19.0",
        programs.SearchProgram,
        V1,
        "ElasticsearchCluster",
        {"version": "8.19.0", "nodeSets": [SEARCH_NODES]},
    ),
    "prometheus": Application(
        "prom-operator",
        "prometheus config-reloader",
        programs.PrometheusProgram,
        GROUP,
        "Prometheus",
        {"version": "v3.14.0", "storage": STORAGE, "enableRemoteWriteReceiver": True},
    ),
    "postgres": Application(
        POSTGRES_OPERATOR,
        "postgres-17.9 postgres-operator",
        programs.PostgresProgram,
        API_VERSION,
        "PostgresCluster",
        {"size": 2, "version": "17.9", "storage": {"size": "1Gi"}},
        EXAMPLE,
    ),
}


async def on_application(application, measure):
    """Call `measure` with a cluster that is not created yet, and return its figures, rounded."""

    def run(place):
        cluster, namespace = place
        with own_bucket(cluster, namespace) as bucket, TemporaryDirectory() as folder:
            figures = measure(Managed(application, cluster, namespace, bucket, Path(folder)))
        return {name: round(value, 2) for name, value in figures.items()}

    images = f"operators versitygw {application.images}"
    return await on_cluster(run, lambda *place: place, application.operator, images)


class Managed:
    def __init__(self, application, cluster, namespace, bucket, folder):
        self.application = application
        self.cluster = cluster
        self.namespace = namespace
        self.bucket = bucket
        self.folder = folder
        self.program = application.program(cluster, namespace, folder)
        self.file = folder / "manifests.json"
        self.plural = cluster.path(application.api_version, application.kind, namespace).rpartition("/")[2]
        self._numbers = itertools.count()
        self._libraries = folder / "libraries"
        if application.package is not None:
            install = [sys.executable, "-m", "pip", "install", "--quiet", "--no-deps", "--no-build-isolation"]
            subprocess.run([*install, "--target", self._libraries, application.package], check=True)
        self.file.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": self.manifests()}))

    def manifests(self):
        """The schedule and the automatic restore make the operator search the bucket before the first start."""
        application = self.application
        schedule = {"schedule": "@yearly", "destination": self.bucket.destination()}
        manifest = {"apiVersion": application.api_version, "kind": application.kind, "metadata": {"name": NAME}}
        if application.kind != "Prometheus":
            backups = {"restoreFrom": {"optional": True}, "snapshots": [{"name": "yearly", **schedule}]}
            return [manifest | {"spec": application.spec | backups}]
        manifest["metadata"]["annotations"] = {"triad.dev/restore-from": "optional"}
        snapshot = {"apiVersion": V1, "kind": "PrometheusSnapshot", "metadata": {"name": "yearly"}}
        return [manifest | {"spec": application.spec}, snapshot | {"spec": schedule | {"prometheusName": NAME}}]

    def create(self):
        """Return the seconds until the client's first write, and wait until the cluster is ready."""
        return self._start("creation", self.program.install)

    def recover(self):
        """Lose the namespace, and do the same as `create`."""
        saved = self.program.read()
        lose_namespace(self)
        self.bucket.give_access(self.cluster, self.namespace)
        seconds = self._start("recovery", self.program.read)
        if not saved or not saved <= self.program.read():
            raise RuntimeError("The recovered cluster lacks data that was backed up")
        return seconds

    def _start(self, title, first_request):
        def start():
            self.kubectl("apply", "-f", self.file)
            self._await_success(first_request)
            self.await_write()

        seconds = self.timed(title, start)
        self.await_rest()
        return seconds

    def timed(self, title, work):
        """Return the seconds that the work takes, and print what the operator and the pods do meanwhile."""

        def activity():
            return self.progress(), *pod_activities(self.cluster.pods(self.namespace, ""))

        with profiled(title, activity):
            return timed(work)

    def timed_while_paused(self, work):
        self.await_rest()
        self.triad("pause", NAME)
        until(lambda: self._is_observed(NAME), "the pause")
        seconds = self.timed("manually", work)
        self.triad("resume", NAME)
        self.await_rest()
        return seconds

    def replace_pods(self, names):
        """Delete each pod when the successor of the last one is ready."""
        pods = self.pods()
        for name in sorted(names, reverse=True):
            self.cluster.delete("v1", "Pod", self.namespace, name)
            until(partial(self._is_replaced, name, pods[name]["metadata"]["uid"]), f"the successor of {name}")
        self.await_write()

    def run_empty_job(self):
        name = f"empty-{next(self._numbers)}"
        container = {"name": "empty", "image": SHELL_IMAGE, "command": ["true"]}
        template = {"spec": restricted({"restartPolicy": "Never", "containers": [container]})}
        job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": name}, "spec": {"template": template}}
        self.cluster.apply(job, self.namespace)
        until(lambda: self.cluster.get("batch/v1", "Job", self.namespace, name)["status"].get("succeeded"), name)

    def await_write(self):
        self._await_success(lambda: self.program.write(next(self._numbers)))

    def _await_success(self, request):
        """A connection to a Service without a ready pod can hang for seconds, even after one has become ready."""
        until(lambda: any(map(pod_is_ready, self.pods().values())), "a ready pod")
        until(lambda: request() or True, "a request")

    def await_rest(self, name=NAME):
        def rests():
            conditions = {one["type"]: one["status"] for one in self._conditions(name)}
            is_ready = conditions.get("Ready", conditions.get("Available")) == "True"
            return is_ready and self._is_observed(name) and all(map(pod_is_ready, self.pods().values()))

        until(rests, "a ready cluster")

    def progress(self):
        return next((one["reason"] for one in self._conditions(NAME) if one["type"] == "Progressing"), "")

    def _conditions(self, name):
        return (self.resource(name) or {}).get("status", {}).get("conditions", ())

    def _is_observed(self, name):
        generation = self.resource(name)["metadata"]["generation"]
        return any(one.get("observedGeneration") == generation for one in self._conditions(name))

    def _is_replaced(self, name, uid):
        pod = self.pods().get(name)
        return pod is not None and pod["metadata"]["uid"] != uid and pod_is_ready(pod)

    def resource(self, name=NAME):
        return self.cluster.get(self.application.api_version, self.application.kind, self.namespace, name)

    def edit(self, fields, name=NAME):
        self.cluster.patch(self.application.api_version, self.application.kind, self.namespace, name, {"spec": fields})

    def pods(self):
        found = self.cluster.pods(self.namespace, "statefulset.kubernetes.io/pod-name")
        return {pod["metadata"]["name"]: pod for pod in found}

    def claims(self):
        return self.cluster.list_("v1", "PersistentVolumeClaim", self.namespace)

    def triad(self, *arguments, **options):
        triad = Triad(str(self.cluster.kubeconfig), environment={"PYTHONPATH": str(self._libraries)})
        triad("-n", self.namespace, *arguments, timeout=900, **options)

    def kubectl(self, *arguments):
        command = [tool("kubectl"), f"--kubeconfig={self.cluster.kubeconfig}", "-n", self.namespace, *arguments]
        subprocess.run(list(map(str, command)), check=True, stdout=subprocess.PIPE)
