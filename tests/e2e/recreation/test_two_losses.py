"""A client program runs unchanged while its database loses its namespace twice. No manifest tunes the recovery."""

import itertools
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest

from deploy.demo.applications import Etcd
from deploy.install.images import make_images
from deploy.install.waiting import State, eventually
from tests.e2e.es.conftest import NODE
from tests.e2e.es.test_opensearch import BEFORE, NODES
from tests.e2e.examples.conftest import API_VERSION, postgres_images
from tests.e2e.examples.test_postgres_recovery import example_operator
from tests.e2e.prom.conftest import GROUP
from tests.e2e.prom.test_prom import STORAGE
from tests.e2e.recreation import programs
from tests.e2e.recreation.application import V1
from tests.e2e.recreation.programs import NAME, WRITES_PER_ROLLOVER
from tests.e2e.recreation.test_lost_namespace import lose_namespace
from tests.support.crds import await_crd

__all__ = ["example_operator", "postgres_images"]

pytestmark = pytest.mark.timeout(1800)

PAUSE_SECONDS = 0.5
TIMEOUT_SECONDS = 420


class Client:
    """Runs a program, and checks that each answer has every order that the database must have."""

    def __init__(self, program):
        self.program = program
        self.orders = frozenset()
        self._state = "not started"
        self._stopped = threading.Event()

    def install(self):
        self.program.install()
        return State(True, "installed")

    @contextmanager
    def running(self):
        with ThreadPoolExecutor(1) as thread:
            self._result = thread.submit(self._run)
            try:
                yield
            finally:
                self._stopped.set()
        self._result.result()

    def await_writes(self):
        """Wait for enough writes to include a rollover."""
        goal = len(self.orders) + WRITES_PER_ROLLOVER + 1

        def written():
            if self._result.done():
                raise AssertionError("The client program failed") from self._result.exception()
            return State(len(self.orders) >= goal, self._state)

        eventually(written, TIMEOUT_SECONDS, "the client's writes")

    def _run(self):
        for number in itertools.count():
            if self._stopped.wait(PAUSE_SECONDS):
                return
            try:
                found = self.program.read()
                missing = self.orders - found
                assert not missing, f"An answer with {len(found)} orders lacks {sorted(missing)}"
                self.program.write(number)
            except OSError as error:
                self._state = repr(error)
            else:
                self.orders |= {number}
                self._state = f"wrote order {number}"


class Deployment:
    """The manifests in Git, and what their owner does with them."""

    def __init__(self, cluster, namespace, bucket, kubectl, folder):
        self.cluster = cluster
        self.namespace = namespace
        self.bucket = bucket
        self.kubectl = kubectl
        self.folder = folder
        self.schedule = {"schedule": "@yearly", "destination": bucket.destination()}  # the test starts each run

    def cluster_manifest(self, api_version, kind, spec, **schedule):
        backups = {"restoreFrom": {"optional": True}, "snapshots": [{"name": "yearly", **self.schedule, **schedule}]}
        return {"apiVersion": api_version, "kind": kind, "metadata": {"name": NAME}, "spec": spec | backups}

    def survive_two_losses(self, program_type, *manifests, back_up=None):
        client = Client(program_type(self.cluster, self.namespace, self.folder))
        self._apply(manifests)
        eventually(client.install, TIMEOUT_SECONDS, "the schema")
        with client.running():
            client.await_writes()
            for _ in range(2):
                saved = (back_up or self.run_schedule)(client)
                lose_namespace(self)
                client.orders = saved
                self._apply(manifests)
                client.await_writes()
                self._await_ready(manifests[0])

    def run_schedule(self, client):
        """Return the orders that the new backup must have."""

        def active():
            cron_jobs = self.cluster.list_("batch/v1", "CronJob", self.namespace)
            return [one["metadata"]["name"] for one in cron_jobs if not one["spec"]["suspend"]]

        def succeeded():
            status = self.cluster.get("batch/v1", "Job", self.namespace, "backup")["status"]
            assert all(one["type"] != "Failed" for one in status.get("conditions", ())), status
            return State(bool(status.get("succeeded")), str(status))

        eventually(lambda: State(bool(active()), "no active CronJob"), TIMEOUT_SECONDS, "the schedule")
        (cron_job,) = active()
        saved = client.orders
        self.kubectl("create", "job", "backup", f"--from=cronjob/{cron_job}", "-n", self.namespace)
        eventually(succeeded, TIMEOUT_SECONDS, "the backup")
        return saved

    def _apply(self, manifests):
        self.bucket.give_access(self.cluster, self.namespace)
        for manifest in manifests:
            self.cluster.apply(manifest, self.namespace)

    def _await_ready(self, manifest):
        condition = "Available" if manifest["kind"] == "Prometheus" else "Ready"

        def ready():
            resource = self.cluster.get(manifest["apiVersion"], manifest["kind"], self.namespace, NAME)
            found = [one for one in resource.get("status", {}).get("conditions", ()) if one["type"] == condition]
            return State([one["status"] for one in found] == ["True"], str(found))

        eventually(ready, TIMEOUT_SECONDS, f"{manifest['kind']} {NAME}")


@pytest.fixture
def deployment(cluster, namespace, bucket, kubectl, tmp_path):
    return Deployment(cluster, namespace, bucket, kubectl, tmp_path)


@pytest.mark.parametrize(
    ("distribution", "version"),
    [("elasticsearch", "8.19.0"), ("opensearch", BEFORE)],
    ids=["elasticsearch", "opensearch"],
)
def test_search(deployment, kubeconfig, distribution, version):
    make_images(kubeconfig, f"{distribution}-{version}")
    spec = {"distribution": distribution, "version": version, "nodeSets": [NODE | NODES | {"count": 1}]}
    manifest = deployment.cluster_manifest(V1, "ElasticsearchCluster", spec)
    deployment.survive_two_losses(programs.SearchProgram, manifest)


def test_etcd(deployment):
    spec = {"size": 3, "version": "3.6.16", "storage": {"size": "1Gi"}}
    manifest = deployment.cluster_manifest(V1, "EtcdCluster", spec, continuous=True)
    etcd = Etcd.of(deployment.cluster, manifest, deployment.namespace)

    def back_up(client):
        """The last orders are only in the continuous backup."""
        deployment.run_schedule(client)
        client.await_writes()
        saved = client.orders
        revision = client.program.revision
        eventually(lambda: etcd.streamed(revision), TIMEOUT_SECONDS, "the continuous backup")
        return saved

    deployment.survive_two_losses(programs.EtcdProgram, manifest, back_up=back_up)


def test_prometheus(deployment):
    metadata = {"name": NAME, "annotations": {"triad.dev/restore-from": "optional"}}
    spec = {"version": "v3.14.0", "storage": STORAGE, "enableRemoteWriteReceiver": True}
    server = {"apiVersion": GROUP, "kind": "Prometheus", "metadata": metadata, "spec": spec}
    schedule = {
        "apiVersion": V1,
        "kind": "PrometheusSnapshot",
        "metadata": {"name": "yearly"},
        "spec": deployment.schedule | {"prometheusName": NAME},
    }
    deployment.survive_two_losses(programs.PrometheusProgram, server, schedule)


def test_postgres(postgres_images, example_operator, deployment):
    await_crd(deployment.cluster, "postgresclusters.example.triad.dev")
    spec = {"size": 2, "version": "17.9", "storage": {"size": "1Gi"}}
    manifest = deployment.cluster_manifest(API_VERSION, "PostgresCluster", spec)
    deployment.survive_two_losses(programs.PostgresProgram, manifest)
