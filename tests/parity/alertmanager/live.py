"""Run the cases on an API server and collect what an operator writes for them."""

from __future__ import annotations

import json
import time
import uuid
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import Any

from kubernetes import client, config

from tests.parity.alertmanager.cases import Case, Manifest
from tests.parity.alertmanager.outputs import Outputs, output
from tests.parity.live import Server
from tests.support.waiting import eventually

API = "monitoring.coreos.com"
TIMEOUT_SECONDS = 240
POLL_SECONDS = 1
CONCURRENCY = 4  # requests


class Namespaces:
    """One namespace for each case."""

    def __init__(self, kubeconfig: str, cases: Sequence[Case]) -> None:
        api = config.new_client_from_config(kubeconfig)
        self._core = client.CoreV1Api(api)
        self._apps = client.AppsV1Api(api)
        self._custom = client.CustomObjectsApi(api)
        prefix = f"am-{uuid.uuid4().hex[:6]}"
        self._cases = {f"{prefix}-{i:03}": case for i, case in enumerate(cases)}
        self._created: list[str] = []

    def create(self) -> None:
        """Create the objects of all cases."""
        with ThreadPoolExecutor(CONCURRENCY) as pool:
            list(pool.map(self._create, self._cases))

    def _create(self, name: str) -> None:
        for manifest in self._cases[name].manifests(name):
            metadata = {k: v for k, v in manifest["metadata"].items() if k in ("name", "namespace", "labels")}
            body = {**manifest, "metadata": metadata}
            namespace = metadata.get("namespace")
            match manifest["kind"]:
                case "Namespace":
                    self._core.create_namespace(body)
                    self._created.append(metadata["name"])
                case "Secret":
                    self._core.create_namespaced_secret(namespace, body)
                case "ConfigMap":
                    self._core.create_namespaced_config_map(namespace, body)
                case kind:
                    version = manifest["apiVersion"].partition("/")[2]
                    self._custom.create_namespaced_custom_object(API, version, namespace, f"{kind.lower()}s", body)

    def delete(self) -> None:
        """Delete the namespaces without waiting."""
        for name in self._created:
            self._core.delete_namespace(name)

    def until_reported(self, condition: str) -> None:
        """Wait until every Alertmanager has the condition, whatever its status, or is rejected."""

        def waiting() -> list[tuple[str, str]]:
            time.sleep(POLL_SECONDS)
            listed = self._by_name(self._custom.list_cluster_custom_object, API, "v1", "alertmanagers")
            return [key for key, item in listed.items() if not _is_reported(item, condition)]

        eventually(lambda: not waiting(), waiting, TIMEOUT_SECONDS)

    def stateful_sets(self) -> dict[tuple[str, str], Manifest]:
        """Return the StatefulSets by namespace and name."""
        return self._by_name(self._apps.list_stateful_set_for_all_namespaces)

    def outputs(self) -> dict[str, Outputs]:
        """Return the outputs by the title of the case."""
        secrets = self._by_name(self._core.list_secret_for_all_namespaces)
        sets = self.stateful_sets()
        return {
            case.title: {
                name: output(
                    secrets.get((namespace, f"alertmanager-{name}-generated")),
                    sets.get((namespace, f"alertmanager-{name}")),
                    namespace,
                )
                for name in case.names
            }
            for namespace, case in self._cases.items()
        }

    def _by_name(self, list_: Any, *arguments: str) -> dict[tuple[str, str], Manifest]:
        items = json.loads(list_(*arguments, _preload_content=False).data)["items"]
        found = {(item["metadata"]["namespace"], item["metadata"]["name"]): item for item in items}
        return {key: item for key, item in found.items() if key[0] in self._cases}


def _is_reported(alertmanager: Manifest, condition: str) -> bool:
    conditions = {c["type"]: c["status"] for c in alertmanager.get("status", {}).get("conditions", ())}
    return conditions.get(condition, "Unknown") != "Unknown" or conditions.get("Accepted") == "False"


@contextmanager
def created(kubeconfig: str, cases: Sequence[Case]) -> Iterator[Namespaces]:
    """Install the CRDs of prometheus-operator and create the cases."""
    Server(kubeconfig).install_types()
    namespaces = Namespaces(kubeconfig, cases)
    try:
        namespaces.create()
        yield namespaces
    finally:
        namespaces.delete()
