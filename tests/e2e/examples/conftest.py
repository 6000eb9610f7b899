"""A PostgresCluster, and a client that writes to it through its Service."""

import base64
import threading
from contextlib import contextmanager, suppress
from itertools import count

import psycopg
import pytest
import yaml

from deploy.install.images import make_images
from deploy.install.kubeconfig import ROOT
from deploy.install.operators import Installation
from deploy.install.waiting import State, eventually
from deploy.local.images.postgres import VERSIONS
from tests.support.cli import install_user_roles
from tests.support.crds import await_crd

EXAMPLE = ROOT / "deploy/examples/postgres"
API_VERSION = "example.triad.dev/v1"
KIND = "PostgresCluster"
INSTALLATION = Installation(
    EXAMPLE / "deployment.yaml", "postgres-system", "postgres-operator", "app.kubernetes.io/name=postgres-operator"
)


class Postgres:
    def __init__(self, cluster, namespace, folder, name="db"):
        self.cluster = cluster
        self.namespace = namespace
        self.folder = folder
        self.name = name

    def named(self, name):
        return Postgres(self.cluster, self.namespace, self.folder, name)

    def manifest(self, **spec):
        manifest = yaml.safe_load((EXAMPLE / "cluster.yaml").read_text())
        return manifest | {"metadata": {"name": self.name}, "spec": manifest["spec"] | spec}

    def create(self, **spec):
        await_crd(self.cluster, "postgresclusters.example.triad.dev")
        self.cluster.apply(self.manifest(**spec), self.namespace)
        return self.wait()

    def patch(self, **spec):
        self.cluster.patch(API_VERSION, KIND, self.namespace, self.name, {"spec": spec})

    def edit(self, until="Settled", **spec):
        self.patch(**spec)
        return self.wait(until)

    def wait(self, reason="Settled"):
        self.await_condition("Ready", reason)
        return self.status

    def condition(self, type_):
        return next((c for c in self.status.get("conditions", ()) if c["type"] == type_), {})

    def await_condition(self, type_, reason, text=""):
        def reached():
            found = self.cluster.get(API_VERSION, KIND, self.namespace, self.name) or {}
            self.status = found.get("status", {})
            condition = self.condition(type_)
            current = bool(condition) and condition["observedGeneration"] == found["metadata"]["generation"]
            summary = f"{condition.get('reason')}: {condition.get('message')}"
            return State(current and condition["reason"] == reason and text in summary, summary)

        eventually(reached, 300, f"{self.name} becoming {reason}")

    def pods(self):
        selector = f"app.kubernetes.io/instance={self.name},app.kubernetes.io/name=postgrescluster"
        return {pod["metadata"]["name"]: pod for pod in self.cluster.pods(self.namespace, selector)}

    def pvcs(self):
        found = self.cluster.list_("v1", "PersistentVolumeClaim", self.namespace)
        return {pvc["metadata"]["name"]: pvc for pvc in found}

    def options(self, pod=None):
        """Return libpq's options for the Service or one pod, with verification of the server's name."""
        secret = self.cluster.get("v1", "Secret", self.namespace, f"{self.name}-admin-tls")
        files = {}
        for option, key in (("sslrootcert", "ca.crt"), ("sslcert", "tls.crt"), ("sslkey", "tls.key")):
            path = self.folder / f"{self.name}-{secret['metadata']['resourceVersion']}-{key}"
            if not path.exists():
                path.touch(0o600)
                path.write_bytes(base64.b64decode(secret["data"][key]))
            files[option] = str(path)
        service = self.cluster.get("v1", "Service", self.namespace, self.name)
        address = self.pods()[pod]["status"]["podIP"] if pod else service["spec"]["clusterIP"]
        host = f"{self.name}.{self.namespace}.svc"
        return {"host": host, "hostaddr": address, "user": "postgres", "sslmode": "verify-full", **files}

    def query(self, statement, pod=None):
        def connected():
            try:
                with psycopg.connect(**self.options(pod), connect_timeout=2, autocommit=True) as session:
                    cursor = session.execute(statement)
                    rows.extend(row[0] for row in (cursor if cursor.description else ()))
            except psycopg.OperationalError as error:
                return State(False, str(error))
            return State(True, "answered")

        rows = []
        eventually(connected, 30, statement)
        return rows

    def rows(self, pod=None):
        return set(self.query("SELECT id FROM numbers", pod))

    @contextmanager
    def writing(self):
        """Yield the IDs of the committed rows. Like a connection pool, it reconnects only when its session ends."""
        self.query("CREATE TABLE IF NOT EXISTS numbers (id bigint PRIMARY KEY)")
        committed = []
        stop = threading.Event()
        ids = count(max(self.rows(), default=0) + 1)

        def write():
            while not stop.wait(0.1):
                options = self.options() | {"connect_timeout": 2, "tcp_user_timeout": 5000}
                with suppress(psycopg.OperationalError), psycopg.connect(**options, autocommit=True) as session:
                    while not stop.wait(0.005):
                        with suppress(psycopg.errors.ReadOnlySqlTransaction):
                            session.execute("INSERT INTO numbers VALUES (%s)", [number := next(ids)])
                            committed.append(number)

        thread = threading.Thread(target=write)
        thread.start()
        try:
            yield committed
        finally:
            stop.set()
            thread.join()


@pytest.fixture(scope="session")
def postgres_images(kubeconfig):
    make_images(kubeconfig, *(f"postgres-{version}" for version in VERSIONS), "postgres-operator")


@pytest.fixture(scope="module")
def example_operator(cluster, postgres_images):
    INSTALLATION.apply(cluster)
    INSTALLATION.wait(cluster)
    install_user_roles(cluster)
    yield
    INSTALLATION.delete_deployment(cluster)


@pytest.fixture
def db(cluster, namespace, postgres_images, tmp_path):
    return Postgres(cluster, namespace, tmp_path)
