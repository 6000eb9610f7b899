"""A real kube-apiserver that keeps its data in an etcd under test, and a client that writes to it continuously."""

from __future__ import annotations

import secrets
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import requests

from deploy.install.waiting import State, eventually
from deploy.local.builds import kubernetes_program
from tests.support.certificates import certificate
from tests.support.ports import free_port
from tests.support.servers import Process

CONFIG_MAPS = "/api/v1/namespaces/default/configmaps"
LABEL = "acknowledged"
READY_TIMEOUT_SECONDS = 120
REQUEST_TIMEOUT_SECONDS = 10
WRITE_INTERVAL_SECONDS = 0.1


class ApiClient:
    """A client of a kube-apiserver."""

    def __init__(self, url: str, token: str, ca_file: Path) -> None:
        self._url = url
        self._token = token
        self._ca = ca_file

    def request(self, method: str, path: str, **options: Any) -> requests.Response:
        with requests.Session() as session:
            session.trust_env = False
            session.headers["Authorization"] = f"Bearer {self._token}"
            options.setdefault("timeout", REQUEST_TIMEOUT_SECONDS)
            return session.request(method, self._url + path, verify=str(self._ca), **options)

    def ready(self) -> State:
        response = self.request("GET", "/api/v1/namespaces/default")
        return State(response.ok and self.request("GET", "/readyz").ok, response.text)

    def config_maps(self) -> dict[str, dict[str, Any]]:
        """Return the writer's ConfigMaps by name."""
        response = self.request("GET", CONFIG_MAPS, params={"labelSelector": LABEL}, timeout=60)
        response.raise_for_status()
        return {item["metadata"]["name"]: item for item in response.json()["items"]}

    def delete_config_maps(self) -> None:
        self.request("DELETE", CONFIG_MAPS, params={"labelSelector": LABEL}, timeout=300).raise_for_status()


class ApiServer(ApiClient):
    """A kube-apiserver process on loopback."""

    def __init__(self, folder: Path, etcd_url: str) -> None:
        port = free_port()
        folder = folder / f"kube-apiserver-{port}"
        folder.mkdir()
        serving = certificate("localhost", names=["localhost"])  # Python rejects a chain without key identifiers
        super().__init__(f"https://localhost:{port}", secrets.token_hex(), folder / "ca.crt")
        self._ca.write_bytes(serving.certificate)
        (folder / "tls.crt").write_bytes(serving.certificate)
        (folder / "tls.key").write_bytes(serving.key)
        (folder / "tokens.csv").write_text(f"{self._token},admin,1,system:masters\n")
        command = [
            str(kubernetes_program("kube-apiserver")),
            f"--etcd-servers={etcd_url}",
            "--bind-address=127.0.0.1",
            "--advertise-address=127.0.0.1",
            "--endpoint-reconciler-type=none",  # it rejects a loopback address
            f"--secure-port={port}",
            f"--tls-cert-file={folder}/tls.crt",
            f"--tls-private-key-file={folder}/tls.key",
            f"--token-auth-file={folder}/tokens.csv",
            "--service-account-issuer=https://localhost",
            f"--service-account-key-file={folder}/tls.key",
            f"--service-account-signing-key-file={folder}/tls.key",
            "--service-cluster-ip-range=10.0.0.0/24",
        ]
        self.process = Process(command, port, folder / "log")


@contextmanager
def api_server(folder: Path, etcd_url: str) -> Iterator[ApiServer]:
    """Run a kube-apiserver during the block."""
    server = ApiServer(folder, etcd_url)
    try:
        server.process.start()
        eventually(server.ready, READY_TIMEOUT_SECONDS, "the kube-apiserver")
        yield server
    finally:
        server.process.stop()


class ConfigMapWriter(threading.Thread):
    """Creates ConfigMaps, and records the UID and resource version of each one that the server acknowledged."""

    def __init__(self, server: ApiClient, prefix: str = "write") -> None:
        super().__init__(daemon=True)
        self.server = server
        self._prefix = prefix
        self.acknowledged: dict[str, tuple[str, str]] = {}
        self.attempts = 0
        self._stopped = threading.Event()

    def __enter__(self) -> ConfigMapWriter:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._stopped.set()
        self.join()

    def run(self) -> None:
        while not self._stopped.wait(WRITE_INTERVAL_SECONDS):
            self.attempts += 1
            name = f"{self._prefix}-{self.attempts}"
            body = {"metadata": {"name": name, "labels": {LABEL: ""}}, "data": {"name": name}}
            try:
                response = self.server.request("POST", CONFIG_MAPS, json=body)
            except requests.RequestException:
                continue
            if response.ok:
                self.acknowledged[name] = identity(response.json())

    def await_write(self) -> None:
        """Wait for another acknowledged write."""
        before = len(self.acknowledged)
        eventually(lambda: State(len(self.acknowledged) > before, f"{before} writes"), 60, "an acknowledged write")


def identity(config_map: dict[str, Any]) -> tuple[str, str]:
    """Return the UID and the resource version, which is the key's revision in etcd."""
    return config_map["metadata"]["uid"], config_map["metadata"]["resourceVersion"]
