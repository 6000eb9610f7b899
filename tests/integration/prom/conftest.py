"""Fixtures that run the Prometheus operator against a real API server and check it with the official client."""

from __future__ import annotations

import base64
import gzip
import subprocess
import sys
import urllib.request
import uuid
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from kubernetes import client as official
from kubernetes import config as official_config

from common.limits.metrics import parse_samples
from tests.support.ports import free_port
from tests.support.waiting import eventually
from tests.support.writes import WRITES

ROOT = Path(__file__).parents[3]
GROUP = "monitoring.coreos.com"
PLURALS = {
    "Prometheus": "prometheuses",
    "PrometheusAgent": "prometheusagents",
    "Alertmanager": "alertmanagers",
    "ThanosRuler": "thanosrulers",
    "ServiceMonitor": "servicemonitors",
    "PodMonitor": "podmonitors",
    "PrometheusRule": "prometheusrules",
}
STARTED_WITHIN = 60  # seconds, on a busy machine


def version_of(kind: str) -> str:
    """Return the API version of a kind."""
    return "v1alpha1" if kind == "PrometheusAgent" else "v1"


class Process:
    """One operator process, with its log in a file."""

    def __init__(self, log: Path, *arguments: str) -> None:
        self.log = log
        self.address = f"127.0.0.1:{free_port()}"
        self._file = log.open("w")
        command = [sys.executable, "-m", "prom_operator", "run", "--metrics-bind-address", self.address, *arguments]
        self.process = subprocess.Popen(command, cwd=ROOT, stderr=self._file, stdin=subprocess.DEVNULL)
        try:
            eventually(lambda: "Caches are filled" in self.log.read_text(), self.log.read_text, STARTED_WITHIN)
        except BaseException:
            self.stop()
            raise

    def stop(self) -> None:
        """Stop the process."""
        if self.process.poll() is None:
            self.process.terminate()
            self.process.wait(20)
        self._file.close()

    def writes(self) -> int:
        """Return the number of write requests that the operator has made."""
        with urllib.request.urlopen(f"http://{self.address}/metrics", timeout=5) as answer:
            requests = parse_samples(answer.read(), ["rest_client_requests_total"])
        return int(sum(sample.value for sample in requests if sample.labels["method"] in WRITES))


class Space:
    """A namespace and its objects."""

    def __init__(self, api: Any, name: str) -> None:
        self.name = name
        self.core = official.CoreV1Api(api)
        self.apps = official.AppsV1Api(api)
        self._custom = official.CustomObjectsApi(api)
        self._events = official.EventsV1Api(api)

    def _path(self, kind: str) -> tuple[str, str, str, str]:
        return GROUP, version_of(kind), self.name, PLURALS[kind]

    def create(self, kind: str, name: str, spec: Any, **labels: str) -> Any:
        """Create a monitoring.coreos.com resource."""
        metadata = {"name": name, "labels": labels}
        body = {"apiVersion": f"{GROUP}/{version_of(kind)}", "kind": kind, "metadata": metadata, "spec": spec}
        return self._custom.create_namespaced_custom_object(*self._path(kind), body)

    def edit(self, kind: str, name: str, patch: Any) -> Any:
        """Apply a merge patch."""
        return self._custom.patch_namespaced_custom_object(*self._path(kind), name, patch)

    def report(self, kind: str, name: str, condition: Any) -> None:
        """Write a condition, as another operator would."""
        patch = {"status": {"conditions": [{"lastTransitionTime": "2026-01-01T00:00:00Z", **condition}]}}
        self._custom.patch_namespaced_custom_object_status(*self._path(kind), name, patch)

    def read(self, kind: str, name: str) -> Any:
        """Return a resource."""
        return self._custom.get_namespaced_custom_object(*self._path(kind), name)

    def scale(self, kind: str, name: str) -> Any:
        """Return the scale subresource."""
        return self._custom.get_namespaced_custom_object_scale(*self._path(kind), name)

    def delete(self, kind: str, name: str) -> None:
        """Delete a resource."""
        self._custom.delete_namespaced_custom_object(*self._path(kind), name)

    def condition(self, name: str, type_: str) -> dict[str, Any]:
        """Return a condition of a Prometheus, or an empty dict."""
        conditions = self.read("Prometheus", name).get("status", {}).get("conditions", [])
        condition: dict[str, Any] = next((c for c in conditions if c["type"] == type_), {})
        return condition

    def configuration(self, name: str = "p") -> str:
        """Return the configuration as its pods would read it, or an empty string."""
        secret = found(lambda: self.core.read_namespaced_secret(f"prometheus-{name}", self.name))
        return gzip.decompress(base64.b64decode(secret.data["prometheus.yaml.gz"])).decode() if secret else ""

    def stateful_set(self, name: str = "prometheus-p") -> Any:
        """Return a StatefulSet, or None."""
        return found(lambda: self.apps.read_namespaced_stateful_set(name, self.name))

    def events(self, name: str) -> list[str]:
        """Return the type, reason and note of each event about an object."""
        listed = self._events.list_namespaced_event(self.name, field_selector=f"regarding.name={name}")
        return [f"{e.type} {e.reason}: {e.note}" for e in listed.items]

    def versions(self) -> dict[str, str]:
        """The resourceVersion of everything that an operator could write."""
        observed: dict[str, str] = {}
        for listed in (
            self.core.list_namespaced_secret(self.name),
            self.core.list_namespaced_config_map(self.name),
            self.core.list_namespaced_service(self.name),
            self.apps.list_namespaced_stateful_set(self.name),
        ):
            observed |= {f"{type(o).__name__}/{o.metadata.name}": o.metadata.resource_version for o in listed.items}
        for kind, plural in PLURALS.items():
            listed = self._custom.list_namespaced_custom_object(*self._path(kind))
            observed |= {f"{plural}/{o['metadata']['name']}": o["metadata"]["resourceVersion"] for o in listed["items"]}
        return observed


def found(read: Callable[[], Any]) -> Any:
    """Return the result of `read`, or None if the object does not exist."""
    try:
        return read()
    except official.ApiException as error:
        if error.status == 404:
            return None
        raise


@pytest.fixture
def api(kubeconfig: str) -> Iterator[Any]:
    connection = official_config.new_client_from_config(kubeconfig)
    yield connection
    connection.close()


@pytest.fixture
def spaces(api: Any) -> Iterator[Callable[..., Space]]:
    """A factory for namespaces."""
    made: list[Space] = []

    def make(**labels: str) -> Space:
        name = f"prom-{uuid.uuid4().hex[:8]}"
        official.CoreV1Api(api).create_namespace({"metadata": {"name": name, "labels": labels}})
        made.append(Space(api, name))
        return made[-1]

    yield make
    for space in made:
        space.core.delete_namespace(space.name)


@pytest.fixture
def space(spaces: Callable[..., Space]) -> Space:
    return spaces()


@pytest.fixture
def start(tmp_path: Path, kubeconfig: str) -> Iterator[Callable[..., Process]]:
    """A factory that starts an operator for the given namespaces."""
    running: list[Process] = []

    def run(*spaces: Space) -> Process:
        log = tmp_path / f"operator-{len(running)}.log"
        names = ",".join(s.name for s in spaces)
        running.append(Process(log, "--kubeconfig", kubeconfig, "--namespace", names))
        return running[-1]

    yield run
    for process in running:
        process.stop()
