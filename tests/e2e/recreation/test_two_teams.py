"""Two teams get backed-up clusters from the classes of a platform, and one of them loses its namespace."""

import base64
import os
import subprocess
import sys
import time
from datetime import datetime
from functools import partial

import boto3
import pytest
import yaml
from botocore.config import Config
from botocore.exceptions import ClientError
from pyrage import x25519

from common.storage.secret_keys import OWN_NAMES
from deploy.install.kubeconfig import ROOT
from deploy.install.operators import NAMESPACE as OPERATORS_NAMESPACE
from deploy.install.waiting import State, eventually
from deploy.local.images.postgres import OPERATOR
from deploy.local.settings import instance_of
from tests.e2e.conftest import FAILED
from tests.e2e.dump import dump
from tests.e2e.es.conftest import NODE
from tests.e2e.es.test_opensearch import NODES
from tests.e2e.examples.conftest import API_VERSION, EXAMPLE, postgres_images
from tests.e2e.prom.conftest import GROUP
from tests.e2e.prom.test_prom import STORAGE
from tests.e2e.recreation import backup, programs
from tests.e2e.recreation.application import V1
from tests.e2e.recreation.programs import NAME
from tests.support.crds import await_crd
from tests.support.minio import REGION, MinIO

__all__ = ["postgres_images"]

pytestmark = pytest.mark.timeout(2400)

TIMEOUT_SECONDS = 600
BUCKET = "platform"
CLASS = "two-teams"
SCHEDULE = {"name": "often", "schedule": "@every 1m"}
PROGRAMS = (programs.EtcdProgram, programs.SearchProgram, programs.PrometheusProgram)
DATABASE = "orders"
"""The PostgresCluster cannot share a name with the EtcdCluster, because their objects would."""
ANNOTATIONS = {"triad.dev/class": CLASS}
MANIFESTS = (
    f"apiVersion: {V1}\nkind: EtcdCluster\nmetadata:\n  name: {NAME}\nspec:\n  className: {CLASS}",
    f"apiVersion: {V1}\nkind: ElasticsearchCluster\nmetadata:\n  name: {NAME}\nspec:\n  className: {CLASS}",
    f"apiVersion: {API_VERSION}\nkind: PostgresCluster\nmetadata:\n  name: {DATABASE}\nspec:\n  className: {CLASS}",
    f"apiVersion: {GROUP}\nkind: Prometheus\nmetadata:\n  name: {NAME}\n  annotations: {ANNOTATIONS}\nspec: {{}}",
)
WITH_SNAPSHOTS = (
    (V1, "EtcdCluster", NAME),
    (V1, "ElasticsearchCluster", NAME),
    (API_VERSION, "PostgresCluster", DATABASE),
    (V1, "PrometheusSnapshot", f"{NAME}-{SCHEDULE['name']}"),
)


def platform_manifests(minio):
    def secret(name, purpose, data):
        metadata = {"name": name, "labels": {"triad.dev/class-secret": purpose}}
        return {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": data}

    def cluster_class(kind, defaults, backups, api_version=V1):
        spec = {"defaults": defaults, "backups": backups}
        return {"apiVersion": api_version, "kind": kind, "metadata": {"name": CLASS}, "spec": spec}

    destination = {"bucket": BUCKET, "endpoint": minio.url, "pathStyle": True, "sts": {"secretName": "backup-admin"}}
    encrypted = {"destination": destination, "clientEncryption": {"secretName": "backup-root-key"}}
    etcd = {"size": 1, "version": "3.6.16", "storage": {"size": "1Gi"}, "snapshots": [SCHEDULE | {"continuous": True}]}
    search = {"version": "8.19.0", "nodeSets": [NODE | NODES | {"count": 1}], "snapshots": [SCHEDULE]}
    server = {"version": "v3.14.0", "storage": STORAGE, "enableRemoteWriteReceiver": True, "snapshots": [SCHEDULE]}
    postgres = {"size": 1, "version": "17.9", "storage": {"size": "1Gi"}, "snapshots": [SCHEDULE]}
    return [
        secret("backup-admin", "sts", {file.name: file.read_text() for file in minio.keys.iterdir()}),
        secret("backup-root-key", "encryption", {"key.txt": str(x25519.Identity.generate())}),
        cluster_class("EtcdClass", etcd, encrypted),
        cluster_class("ElasticsearchClass", search, {"destination": destination}),
        cluster_class("PrometheusClass", {"prometheus": server}, encrypted),
        cluster_class("PostgresClass", postgres, encrypted, API_VERSION),
    ]


@pytest.fixture
def postgres_operator(cluster, operators, kubeconfig, postgres_images):
    command = [sys.executable, "-m", "postgres_operator", "run", f"--kubeconfig={kubeconfig}", "--all-namespaces"]
    command += ["--metrics-bind-address=127.0.0.1:0", "--log-format=text"]
    variables = {"TRIAD_IMAGE": OPERATOR, "PYTHONPATH": f"{ROOT}:{EXAMPLE}", "POD_NAMESPACE": OPERATORS_NAMESPACE}
    with subprocess.Popen(command, env=os.environ | variables) as process:
        try:
            await_crd(cluster, "postgresclasses.example.triad.dev")
            yield
        finally:
            process.terminate()


@pytest.fixture
def minio(cluster, postgres_operator, kubeconfig, tmp_path):
    """A server with a private CA, and the classes that name it."""
    instance = instance_of(kubeconfig)
    assert instance is not None, "pods reach this machine only in the local cluster"
    for application in ("etcd", "elasticsearch", "prometheus"):
        await_crd(cluster, f"{application}classes.data.triad.dev")
    with MinIO(tmp_path / "server", address=str(instance.host_address), tls=True) as server:
        server.create_bucket(BUCKET)
        manifests = platform_manifests(server)
        for manifest in manifests:
            cluster.apply(manifest, OPERATORS_NAMESPACE)
        yield server
        for manifest in manifests:
            namespace = OPERATORS_NAMESPACE if manifest["kind"] == "Secret" else None
            cluster.delete(manifest["apiVersion"], manifest["kind"], namespace, manifest["metadata"]["name"])


class Team:
    """A namespace, the manifests in its repository, and a client of each application."""

    def __init__(self, cluster, namespace, folder):
        self.cluster = cluster
        self.namespace = namespace
        self.programs = [program(cluster, namespace, folder) for program in PROGRAMS]
        self.programs.append(programs.PostgresProgram(cluster, namespace, folder, DATABASE))

    def deploy(self):
        self.cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": self.namespace}})
        for manifest in MANIFESTS:
            assert len(manifest.splitlines()) <= 6
            self.cluster.apply(yaml.safe_load(manifest), self.namespace)

    def write(self, number):
        for program in self.programs:
            retry(program.install)
            retry(program.write, number)

    def orders(self):
        """The schema of the search program includes the order -1."""
        return [retry(program.read) - {-1} for program in self.programs]

    def await_backups(self):
        since = time.time() + 1

        def backed_up(api_version, kind, name):
            status = (self.cluster.get(api_version, kind, self.namespace, name) or {}).get("status", {})
            times = [datetime.fromisoformat(one["time"]).timestamp() for one in status.get("snapshots", ())]
            return State(max(times, default=0) > since, str(status.get("conditions")))

        for schedule in WITH_SNAPSHOTS:
            eventually(partial(backed_up, *schedule), TIMEOUT_SECONDS, f"a new snapshot of {schedule[1]}")

    def s3_clients(self, minio):
        """Return a client for the keys in each Secret of the namespace."""
        secrets = (secret.get("data", {}) for secret in self.cluster.list_("v1", "Secret", self.namespace))
        keys = (
            [base64.b64decode(data[name]).decode() for name in OWN_NAMES] for data in secrets if OWN_NAMES[0] in data
        )
        options = {
            "endpoint_url": minio.url,
            "verify": str(minio.ca),
            "config": Config(s3={"addressing_style": "path"}),
        }
        return [boto3.Session(*one).client("s3", REGION, **options) for one in keys]


def retry(request, *arguments):
    """Return the first answer of an application that may still be starting."""
    answers = []

    def answered():
        try:
            answers.append(request(*arguments))
        except OSError as error:
            return State(False, repr(error))
        return State(True, "answered")

    eventually(answered, TIMEOUT_SECONDS, request.__qualname__)
    return answers[0]


@pytest.fixture
def teams(cluster, operators, minio, leaving, tmp_path, request):
    """The name of the first is the start of the second's."""
    name = f"e2e-team-{os.urandom(2).hex()}"
    names = (name, f"{name}-b")
    yield [Team(cluster, one, tmp_path) for one in names]
    if request.node.stash.get(FAILED, False):
        dump(cluster, operators, names, request.node.nodeid)
    for one in names:
        cluster.delete("v1", "Namespace", None, one)
    leaving.extend(names)


def test_a_team_recovers_from_its_manifests_and_cannot_reach_the_other(cluster, minio, teams):
    first, second = teams
    for team in teams:
        team.deploy()
    first.write(1)
    second.write(2)
    for team in teams:
        team.await_backups()

    for team, other in ((first, second), (second, first)):
        folder = f"namespaces/{other.namespace}/"
        key = next(key for key in minio.files(BUCKET) if key.startswith(folder))
        clients = team.s3_clients(minio)
        assert len(clients) == len(MANIFESTS)
        for client in clients:
            assert client.list_objects_v2(Bucket=BUCKET, Prefix=f"namespaces/{team.namespace}/")["KeyCount"]
            for operation in (client.get_object, client.put_object, client.delete_object):
                with pytest.raises(ClientError, match="AccessDenied"):
                    operation(Bucket=BUCKET, Key=key)
            with pytest.raises(ClientError, match="AccessDenied"):
                client.list_objects_v2(Bucket=BUCKET, Prefix=folder)
    for application in ("etcd", "postgres", "prometheus"):
        folder = f"namespaces/{first.namespace}/{application}/"
        assert any(key.startswith(folder) and key.endswith(".age") for key in minio.files(BUCKET))

    backup.delete_namespace(cluster, first.namespace)
    first.deploy()
    assert first.orders() == [{1}] * len(MANIFESTS)
    assert second.orders() == [{2}] * len(MANIFESTS)
    first.await_backups()
