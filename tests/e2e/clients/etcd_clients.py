"""The pods of docs/connect.md, and the clients of those pods."""

import secrets
import threading
from contextlib import contextmanager, suppress
from ipaddress import IPv4Address

import psycopg

from deploy.install.waiting import State, eventually
from tests.e2e.clients import page
from tests.e2e.etcd.api_server import ApiClient
from tests.support.certificates import ca, certificate

START_SECONDS = 120
INTERVAL_SECONDS = 0.2


class ClientPod:
    """Runs the Pod of one section, with the application's own Secret and a Service for the test."""

    def __init__(self, cluster, namespace, heading, port):
        self._cluster = cluster
        self._namespace = namespace
        self._pod = page.manifest(heading, "Pod")
        self._name = self._pod["metadata"]["name"]
        spec = {"selector": {"client": self._name}, "ports": [{"port": port}]}
        self.address = self.apply({"kind": "Service", "spec": spec})["spec"]["clusterIP"]

    def apply(self, manifest):
        metadata = {"name": self._name, "labels": {"client": self._name}}
        return self._cluster.apply(manifest | {"apiVersion": "v1", "metadata": metadata}, self._namespace)

    def start(self, own_secret):
        self.apply({"kind": "Secret", "stringData": own_secret})
        self.apply(self._pod)

    def refresh_volumes(self):
        """An annotation makes the kubelet update them now, and not within a minute."""
        patch = {"metadata": {"annotations": {"test/refresh": secrets.token_hex(4)}}}
        self._cluster.patch("v1", "Pod", self._namespace, self._name, patch)

    def container_id(self):
        pod = self._cluster.get("v1", "Pod", self._namespace, self._name)
        return pod["status"]["containerStatuses"][0]["containerID"]

    def log(self):
        return self._cluster.logs(self._namespace, self._name)


class KubeApiServer(ClientPod):
    def __init__(self, cluster, namespace, folder):
        super().__init__(cluster, namespace, "kube-apiserver", 6443)
        issuer = ca("kube-apiserver")
        serving = certificate("serving", issuer, names=[IPv4Address(self.address)])
        token = secrets.token_hex()
        (folder / "ca.crt").write_bytes(issuer.certificate)
        self.client = ApiClient(f"https://{self.address}:6443", token, folder / "ca.crt")
        files = {"tls.crt": serving.certificate.decode(), "tls.key": serving.key.decode()}
        self.start(files | {"sa.key": ca("sa").key.decode(), "tokens.csv": f"{token},admin,1,system:masters\n"})


class Patroni(ClientPod):
    def __init__(self, cluster, namespace):
        super().__init__(cluster, namespace, "Patroni", 5432)
        self._password = secrets.token_hex()
        self.acknowledged = set()
        self.apply(page.manifest("Patroni", "ConfigMap"))
        self.start({f"PATRONI_{user}_PASSWORD": self._password for user in ("SUPERUSER", "REPLICATION")})

    def query(self, statement):
        """Return the first column, or None if PostgreSQL is down or refuses."""
        login = {"host": self.address, "user": "postgres", "password": self._password, "connect_timeout": 5}
        with suppress(psycopg.Error), psycopg.connect(**login, autocommit=True) as connection:
            cursor = connection.execute(statement)
            return [row[0] for row in cursor] if cursor.description else []
        return None

    def await_start(self):
        create = "CREATE TABLE IF NOT EXISTS writes (id serial)"
        eventually(lambda: State(self.query(create) is not None, self.log()), START_SECONDS, "PostgreSQL")

    def write(self):
        self.acknowledged.update(self.query("INSERT INTO writes DEFAULT VALUES RETURNING id") or ())


@contextmanager
def repeating(action):
    """Repeat an action in the background during the block, and yield the list of its results."""
    stopped = threading.Event()
    results = []

    def repeat():
        while not stopped.wait(INTERVAL_SECONDS):
            results.append(action())

    thread = threading.Thread(target=repeat, daemon=True)
    thread.start()
    try:
        yield results
        assert thread.is_alive()
    finally:
        stopped.set()
        thread.join()
