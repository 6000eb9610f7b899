"""The life of a small cluster of each application, with default settings, against the same steps with kubectl."""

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
from tests.bench.timing import medians, own_bucket, timed, until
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

JOB_ROUNDS = 3
COMMAND_ROUNDS = 7
CLUSTER_OBJECTS = "statefulsets,pods,persistentvolumeclaims,jobs,events"
DOCTOR_OBJECTS = f"{CLUSTER_OBJECTS},cronjobs,secrets,serviceaccounts,storageclasses,nodes,clusterroles"


class Application(NamedTuple):
    operator: str | Installation
    images: str
    program: type[programs.Program]
    api_version: str
    kind: str
    spec: dict
    package: Path | None = None
    """What has to be installed for the `triad` command to know it."""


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
        {"version": "8.19.0", "nodeSets": [NODE | NODES | {"count": 1}]},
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


async def measure(application):
    def run(place):
        cluster, namespace = place
        with own_bucket(cluster, namespace) as bucket, TemporaryDirectory() as folder:
            return Lifecycle(application, cluster, namespace, bucket, Path(folder)).measure()

    images = f"operators versitygw {application.images}"
    return await on_cluster(run, lambda *place: place, application.operator, images)


class Lifecycle:
    def __init__(self, application, cluster, namespace, bucket, folder):
        self.cluster = cluster
        self.namespace = namespace
        self._application = application
        self._bucket = bucket
        self._program = application.program(cluster, namespace, folder)
        self._numbers = itertools.count()
        self._file = folder / "manifests.json"
        self._libraries = folder / "libraries"
        self._plural = cluster.path(application.api_version, application.kind, namespace).rpartition("/")[2]

    def measure(self):
        if (package := self._application.package) is not None:
            install = [sys.executable, "-m", "pip", "install", "--quiet", "--no-deps", "--no-build-isolation"]
            subprocess.run([*install, "--target", self._libraries, package], check=True)
        self._file.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": self._manifests()}))
        seconds = {"creation": timed(partial(self._start, self._program.install))}
        for step in (self._commands, self._restart, self._hibernation, self._jobs, self._recovery):
            self._await_rest()
            seconds |= (found := step())
            print({name: round(value, 2) for name, value in found.items()}, file=sys.stderr)
        return {f"{name}_s": round(value, 2) for name, value in seconds.items()}

    def _manifests(self):
        """The schedule and the automatic restore make the operator search the bucket before the first start."""
        application = self._application
        schedule = {"schedule": "@yearly", "destination": self._bucket.destination()}
        manifest = {"apiVersion": application.api_version, "kind": application.kind, "metadata": {"name": NAME}}
        if application.kind != "Prometheus":
            backups = {"restoreFrom": {"optional": True}, "snapshots": [{"name": "yearly", **schedule}]}
            return [manifest | {"spec": application.spec | backups}]
        manifest["metadata"]["annotations"] = {"triad.dev/restore-from": "optional"}
        snapshot = {"apiVersion": V1, "kind": "PrometheusSnapshot", "metadata": {"name": "yearly"}}
        return [manifest | {"spec": application.spec}, snapshot | {"spec": schedule | {"prometheusName": NAME}}]

    def _start(self, first_request):
        self._kubectl("apply", "-f", self._file)
        self._await_success(first_request)
        self._await_write()

    def _commands(self):
        def get(kinds):
            return partial(self._kubectl, "get", f"{self._plural},{kinds}", "-o", "json")

        return medians(
            COMMAND_ROUNDS,
            get=get(CLUSTER_OBJECTS),
            status=partial(self._triad, "status", NAME),
            why=partial(self._triad, "why", NAME),
            diff=partial(self._kubectl, "diff", "-f", self._file),
            plan=partial(self._triad, "plan", "-f", self._file),
            survey=get(DOCTOR_OBJECTS),
            doctor=partial(self._triad, "doctor", NAME, "--no-jobs", code=None),
        )

    def _restart(self):
        def with_triad():
            self._triad("restart", NAME, "--wait")
            self._await_write()

        def manually():
            for name, old in sorted(self._pods().items(), reverse=True):
                self.cluster.delete("v1", "Pod", self.namespace, name)
                until(partial(self._is_replaced, name, old["metadata"]["uid"]), f"the successor of {name}")
            self._await_write()

        return {"restart": timed(with_triad), "manual_restart": self._timed_while_paused(manually)}

    def _hibernation(self):
        (stateful_set,) = self.cluster.list_("apps/v1", "StatefulSet", self.namespace)
        scale = partial(self._kubectl, "scale", "statefulset", stateful_set["metadata"]["name"], "--replicas")

        def with_triad():
            self._triad("hibernate", NAME, "--wait")
            self._triad("resume", NAME)
            self._await_write()

        def manually():
            scale(0)
            until(lambda: not self._pods(), "the end of the pods")
            scale(stateful_set["spec"]["replicas"])
            self._await_write()

        return {"hibernation": timed(with_triad), "manual_hibernation": self._timed_while_paused(manually)}

    def _jobs(self):
        return medians(
            JOB_ROUNDS,
            empty_job=self._run_empty_job,
            backup=partial(self._triad, "backup", NAME),
            backups=partial(self._triad, "backups", NAME),
        )

    def _recovery(self):
        saved = self._program.read()
        lose_namespace(self)
        self._bucket.give_access(self.cluster, self.namespace)
        seconds = timed(partial(self._start, self._program.read))
        if not saved or not saved <= self._program.read():
            raise RuntimeError("The recovered cluster lacks data that was backed up")
        return {"recovery": seconds}

    def _run_empty_job(self):
        name = f"empty-{next(self._numbers)}"
        container = {"name": "empty", "image": SHELL_IMAGE, "command": ["true"]}
        template = {"spec": restricted({"restartPolicy": "Never", "containers": [container]})}
        job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": name}, "spec": {"template": template}}
        self.cluster.apply(job, self.namespace)
        until(lambda: self.cluster.get("batch/v1", "Job", self.namespace, name)["status"].get("succeeded"), name)

    def _timed_while_paused(self, work):
        self._await_rest()
        self._triad("pause", NAME)
        until(self._is_observed, "the pause")
        seconds = timed(work)
        self._triad("resume", NAME)
        return seconds

    def _await_write(self):
        self._await_success(lambda: self._program.write(next(self._numbers)))

    def _await_success(self, request):
        """A connection to a Service without a ready pod can hang for seconds, even after one has become ready."""
        until(lambda: any(map(pod_is_ready, self._pods().values())), "a ready pod")
        until(lambda: request() or True, "a request")

    def _await_rest(self):
        def rests():
            conditions = {one["type"]: one["status"] for one in self._resource()["status"]["conditions"]}
            is_ready = conditions.get("Ready", conditions.get("Available")) == "True"
            return is_ready and self._is_observed() and all(map(pod_is_ready, self._pods().values()))

        until(rests, "a ready cluster")

    def _is_observed(self):
        found = self._resource()
        return any(
            one.get("observedGeneration") == found["metadata"]["generation"] for one in found["status"]["conditions"]
        )

    def _is_replaced(self, name, uid):
        pod = self._pods().get(name)
        return pod is not None and pod["metadata"]["uid"] != uid and pod_is_ready(pod)

    def _resource(self):
        return self.cluster.get(self._application.api_version, self._application.kind, self.namespace, NAME)

    def _pods(self):
        found = self.cluster.pods(self.namespace, "statefulset.kubernetes.io/pod-name")
        return {pod["metadata"]["name"]: pod for pod in found}

    def _triad(self, *arguments, **options):
        triad = Triad(str(self.cluster.kubeconfig), environment={"PYTHONPATH": str(self._libraries)})
        triad("-n", self.namespace, *arguments, timeout=900, **options)

    def _kubectl(self, *arguments):
        command = [tool("kubectl"), f"--kubeconfig={self.cluster.kubeconfig}", "-n", self.namespace, *arguments]
        subprocess.run(list(map(str, command)), check=True, stdout=subprocess.PIPE)
