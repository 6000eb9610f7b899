"""Our StatefulSets differ from those of prometheus-operator only as pod_differences.yaml explains."""

from __future__ import annotations

import json
import os
import re
import time
import uuid
from collections.abc import Set
from pathlib import Path
from typing import Any

import pytest
import yaml
from kubernetes import client as official
from kubernetes import config as official_config

from deploy.local.builds import PROMETHEUS_VERSION, THANOS_VERSION
from deploy.local.releases import NEWEST, OLDEST
from tests.parity.cases import Case, Manifest
from tests.parity.live import Server, prometheus_operator
from tests.parity.pod_differences import differences
from tests.support.prom.observations import without_safe_defaults
from tests.support.prom.pod_checks import planned, stateful_sets
from tests.support.prom.pod_variants import Variant, variants
from tests.support.waiting import eventually

pytestmark = pytest.mark.timeout(600)
VERSIONS = (
    (OLDEST["prometheus"], "0.30.2"),
    ("2.55.1", "0.37.2"),
    (PROMETHEUS_VERSION, THANOS_VERSION),
    (NEWEST["prometheus"], "0.41.0"),
)
"""Pairs of a Prometheus and a Thanos version."""
EXPLAINED = yaml.safe_load(Path(__file__).with_name("pod_differences.yaml").read_text())
COMPARED = [variant for variant in variants() if str(variant) not in EXPLAINED["notCompared"]]


def resource(variant: Variant, versions: tuple[str, str]) -> Manifest:
    """Return a resource as after a migration. A new one would also get a PVC, an anti-affinity and a size limit."""
    manifest = without_safe_defaults(variant.resource(*versions))
    return {**manifest, "spec": {**manifest["spec"], "replicas": 0}}


def case(title: str, versions: tuple[str, str]) -> Case:
    """Return a namespace with all variants, and the Service that some of them name."""
    namespace = Case("pods", title, (), ()).namespace
    objects = [item for variant in COMPARED for item in (*variant.referenced(), resource(variant, versions))]
    named = {(item["kind"], item["metadata"]["name"]): item for item in objects}
    del named["Secret", "credentials"], named["ConfigMap", "settings"]  # every case has these
    placed = ({**item, "metadata": {"name": name, "namespace": namespace}} for (_, name), item in named.items())
    return Case("pods", title, (), tuple(placed))


def test_every_difference_is_explained(tmp_path: Path) -> None:
    server = Server(os.environ["KUBECONFIG"])
    api = official_config.new_client_from_config(server.kubeconfig)
    apps = official.AppsV1Api(api)

    def stored(namespace: str, manifest: Manifest) -> Any:
        """Return a StatefulSet with the API server's defaults."""
        body = {**manifest, "metadata": {"name": "dry-run"}}
        return json.load(apps.create_namespaced_stateful_set(namespace, body, dry_run="All", _preload_content=False))

    cases = {versions: case(uuid.uuid4().hex[:8], versions) for versions in VERSIONS}
    server.install_types()
    server.create(list(cases.values()))
    found: dict[str, str] = {}
    try:
        service = {"metadata": {"name": "custom"}, "spec": {"clusterIP": "None", "ports": [{"port": 9090}]}}
        for item in cases.values():
            official.CoreV1Api(api).create_namespaced_service(item.namespace, service)
        namespaces = ",".join(item.namespace for item in cases.values())
        with prometheus_operator(server.kubeconfig, tmp_path / "operator.log", f"--namespaces={namespaces}"):
            for versions, item in cases.items():
                objects = (planned(resource(variant, versions), variant.referenced()) for variant in COMPARED)
                ours = {
                    m["metadata"]["name"]: stored(item.namespace, m) for each in objects for m in stateful_sets(each)
                }
                theirs = until_all_exist(apps, item.namespace, ours.keys())
                for name, manifest in ours.items():
                    found |= dict.fromkeys(differences(theirs[name], manifest), f"{name} {versions}")
    finally:
        server.delete(list(cases.values()))
    patterns = [pattern for entry in EXPLAINED["differences"] for pattern in entry["match"]]
    unexplained = [f"{text} in {at}" for text, at in found.items() if not any(re.fullmatch(p, text) for p in patterns)]
    assert not unexplained, "\n".join(unexplained)
    assert not [pattern for pattern in patterns if not any(re.fullmatch(pattern, text) for text in found)]


def until_all_exist(apps: Any, namespace: str, names: Set[str]) -> dict[str, Manifest]:
    """Wait for these StatefulSets, and return them by name."""
    found: dict[str, Manifest] = {}

    def complete() -> bool:
        time.sleep(1)  # the list is large
        items = json.load(apps.list_namespaced_stateful_set(namespace, _preload_content=False))["items"]
        found.update({item["metadata"]["name"]: item for item in items})
        return names <= found.keys()

    eventually(complete, lambda: names - found.keys(), 60)
    return found
