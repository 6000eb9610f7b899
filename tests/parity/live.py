"""Run all cases on one API server and collect what an operator writes for them."""

from __future__ import annotations

import base64
import gzip
import json
import os
import subprocess
import sys
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import yaml
from kubernetes import client as official
from kubernetes import config as official_config
from kubernetes.dynamic import DynamicClient
from kubernetes.dynamic.exceptions import ConflictError

from deploy.local.builds import BUILDS, OLDER_PROMETHEUS_OPERATOR, Build, build_all
from deploy.local.shell import run
from tests.parity.cases import API, Case, Manifest
from tests.parity.credentials import credentials
from tests.parity.outputs import Output, rule_file
from tests.support.ports import free_port

ORACLE = BUILDS["prometheus-operator"]
OLDER_ORACLE = BUILDS[f"prometheus-operator-{OLDER_PROMETHEUS_OPERATOR}"]
MODULE = "github.com/prometheus-operator/prometheus-operator"
CONCURRENCY = 16  # requests
SCHEMA_SECONDS = 2.0  # no condition tells when the API server starts to use a changed schema
TIMEOUT_SECONDS = 300.0  # seconds for one operator and all cases


class Server:
    """An API server with the CRDs of prometheus-operator and the cases' resources."""

    def __init__(self, kubeconfig: str) -> None:
        self.kubeconfig = kubeconfig
        self._api = official_config.new_client_from_config(kubeconfig)
        self._api.configuration.connection_pool_maxsize = CONCURRENCY
        self._core = official.CoreV1Api(self._api)
        self._custom = official.CustomObjectsApi(self._api)

    def install_types(self, build: Build = ORACLE) -> None:
        """Install the CRDs of a release of prometheus-operator, in place of any others."""
        dynamic = DynamicClient(self._api)
        crds = dynamic.resources.get(api_version="apiextensions.k8s.io/v1", kind="CustomResourceDefinition")
        replaced = False
        for crd in types(build):
            try:
                crds.create(crd)
            except ConflictError:  # left by an earlier run
                name = crd["metadata"]["name"]
                parts = [("/spec", crd["spec"]), ("/metadata/annotations", crd["metadata"]["annotations"])]
                patch = [{"op": "add", "path": path, "value": value} for path, value in parts]
                before = crds.get(name=name).metadata.generation
                after = crds.patch(patch, name=name, content_type="application/json-patch+json").metadata.generation
                replaced |= after != before
        self._until(self._types_are_served, "the types are not served")
        if replaced:
            time.sleep(SCHEMA_SECONDS)

    def _types_are_served(self) -> bool:
        try:
            listed = official.ApiextensionsV1Api(self._api).list_custom_resource_definition().items
        except ValueError:
            return False  # a CRD without conditions yet, which the client's models reject
        ours = [crd for crd in listed if crd.spec.group == API]
        return bool(ours) and all(
            any(c.type == "Established" and c.status == "True" for c in crd.status.conditions or ()) for crd in ours
        )

    def create(self, cases: Sequence[Case]) -> None:
        """Create every case in its own namespace."""
        self._each([item for case in cases for item in case.namespaces], self._core.create_namespace)
        self._each([item for case in cases for item in credentials(case.namespace)], self._create)
        self._each([item for case in cases for item in case.objects], self._create)

    def delete(self, cases: Sequence[Case]) -> None:
        """Delete the cases' namespaces without waiting."""
        names = [item["metadata"]["name"] for case in cases for item in case.namespaces]
        self._each(names, self._core.delete_namespace)

    def _create(self, manifest: Manifest) -> None:
        namespace = manifest["metadata"]["namespace"]
        match manifest["kind"]:
            case "Secret":
                self._core.create_namespaced_secret(namespace, manifest)
            case "ConfigMap":
                self._core.create_namespaced_config_map(namespace, manifest)
            case kind:
                group, version = manifest["apiVersion"].split("/")
                plural = _plural(kind)
                self._custom.create_namespaced_custom_object(group, version, namespace, plural, manifest)

    def _each(self, things: Iterable[Any], do: Callable[[Any], Any]) -> None:
        """Run `do` in parallel, and report all API errors together."""
        with ThreadPoolExecutor(CONCURRENCY) as pool:
            done = [(thing, pool.submit(do, thing)) for thing in things]
        refused = [f"{thing}: {error}" for thing, item in done if (error := item.exception()) is not None]
        if refused:
            raise ValueError("\n".join(refused))

    def _having(self, condition: str) -> set[tuple[str, str, str]]:
        """Return the kind, namespace and name of each resource that has this condition, whatever its status."""
        done = set()
        for kind, version in (("Prometheus", "v1"), ("PrometheusAgent", "v1alpha1")):
            listed = self._custom.list_cluster_custom_object(API, version, _plural(kind))
            for item in listed["items"]:
                conditions = {c["type"]: c["status"] for c in item.get("status", {}).get("conditions", ())}
                if conditions.get(condition, "Unknown") != "Unknown" or conditions.get("Accepted") == "False":
                    done.add((kind, item["metadata"]["namespace"], item["metadata"]["name"]))
        return done

    def until_reported(self, cases: Sequence[Case], condition: str) -> None:
        """Wait until every Prometheus has the condition, whatever its status."""
        desired = {(kind, case.namespace, name) for case in cases for kind, name in case.prometheuses}
        self._until(lambda: desired <= self._having(condition), "some were never reconciled")

    def outputs(self, cases: Sequence[Case]) -> dict[Case, dict[str, Output]]:
        """What the operator wrote, by case and Prometheus."""
        secrets = {
            (s.metadata.namespace, s.metadata.name): (s.data or {}).get("prometheus.yaml.gz")
            for s in self._core.list_secret_for_all_namespaces().items
        }
        maps = self._core.list_config_map_for_all_namespaces().items
        found: dict[Case, dict[str, Output]] = {}
        for case in cases:
            found[case] = {}
            for kind, name in case.prometheuses:
                prefix = "prometheus" if kind == "Prometheus" else "prom-agent"
                packed = secrets.get((case.namespace, f"{prefix}-{name}"))
                rules = {
                    rule_file(file): text
                    for m in maps
                    if m.metadata.namespace == case.namespace
                    and m.metadata.name.startswith(f"prometheus-{name}-rulefiles-")
                    for file, text in (m.data or {}).items()
                }
                found[case][name] = Output(gzip.decompress(base64.b64decode(packed)).decode() if packed else "", rules)
        return found

    def pods(self) -> dict[str, tuple[str, int]]:
        """Return the values whose change would restart pods, by namespace and StatefulSet."""
        listed = official.AppsV1Api(self._api).list_stateful_set_for_all_namespaces().items
        return {f"{s.metadata.namespace}/{s.metadata.name}": (s.metadata.uid, s.metadata.generation) for s in listed}

    def forget(self) -> None:
        """Delete an operator's objects and status, so that the next one starts from scratch."""
        for namespace in {s.metadata.namespace for s in self._core.list_secret_for_all_namespaces().items}:
            self._core.delete_collection_namespaced_secret(namespace, label_selector="managed-by=prometheus-operator")

    def _until(self, true: Callable[[], bool], otherwise: str) -> None:
        end = time.monotonic() + TIMEOUT_SECONDS
        while not true():
            if time.monotonic() > end:
                raise TimeoutError(otherwise)
            time.sleep(0.5)


def types(build: Build = ORACLE) -> list[dict[str, Any]]:
    """Return the CRDs of a release of prometheus-operator, from its Go module."""
    module = run(["go", "mod", "download", "-json", MODULE], cwd=build.folder, env=build.environment)
    folder = json.loads(module)["Dir"]
    paths = sorted(Path(folder, "example", "prometheus-operator-crd").glob("*.yaml"))
    return [yaml.load(path.read_text(), _Loader) for path in paths]


@contextmanager
def prometheus_operator(kubeconfig: str, log: Path, *flags: str, build: Build = ORACLE) -> Iterator[None]:
    """Run a release of prometheus-operator for all namespaces."""
    build_all([build])
    command = [str(build.output / "operator"), "--web.listen-address", f"127.0.0.1:{free_port()}", *flags]
    with _running(command, {"KUBECONFIG": kubeconfig, "AWS_EC2_METADATA_DISABLED": "true"}, log):
        yield


@contextmanager
def our_operator(kubeconfig: str, log: Path, *flags: str) -> Iterator[None]:
    """Run our operator for all namespaces."""
    command = [
        sys.executable, "-m", "prom_operator", "run", "--all-namespaces", "--kubeconfig", kubeconfig,
        "--metrics-bind-address", f"127.0.0.1:{free_port()}", *flags,
    ]  # fmt: skip
    with _running(command, {}, log):
        yield


@contextmanager
def _running(command: list[str], environment: dict[str, str], log: Path) -> Iterator[None]:
    log.parent.mkdir(parents=True, exist_ok=True)
    with log.open("wb") as words:
        process = subprocess.Popen(command, env={**os.environ, **environment}, stdout=words, stderr=words)
        try:
            yield
        finally:
            process.terminate()
            process.wait(30)


def _plural(kind: str) -> str:
    return f"{kind.lower()}es" if kind.endswith("s") else f"{kind.lower()}s"


class _Loader(yaml.CSafeLoader):
    """Loads `=` as a plain string."""


_Loader.yaml_implicit_resolvers = {
    first: [(tag, pattern) for tag, pattern in resolvers if tag != "tag:yaml.org,2002:value"]
    for first, resolvers in yaml.CSafeLoader.yaml_implicit_resolvers.items()
}
