"""The resources to compare, read from cases/*.yaml.

A case lists specs by kind, which are merged into the defaults: a Prometheus selects everything in its namespace, and a
monitor selects `app: a` and scrapes the port `web`. null removes a default field. `versions` creates one Prometheus per
version, and `objects` holds any further complete manifests.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from deploy.local.builds import NEWEST_PROMETHEUS

FOLDER = Path(__file__).parent / "cases"
LATEST = f"v{NEWEST_PROMETHEUS}"
API = "monitoring.coreos.com"
SECRET, CONFIG_MAP = "credentials", "settings"
"""The Secret and the ConfigMap that exist in every case's namespace."""

Manifest = dict[str, Any]

SELECTOR = {"matchLabels": {"app": "a"}}
_SERVERS: Manifest = {
    "replicas": 0, "serviceMonitorSelector": {}, "podMonitorSelector": {}, "probeSelector": {},
    "scrapeConfigSelector": {},
}  # fmt: skip
COMMON: dict[str, Manifest] = {
    "Prometheus": {**_SERVERS, "ruleSelector": {}},
    "PrometheusAgent": _SERVERS,
    "ServiceMonitor": {"selector": SELECTOR, "endpoints": [{"port": "web"}]},
    "PodMonitor": {"selector": SELECTOR, "podMetricsEndpoints": [{"port": "web"}]},
    "Probe": {"prober": {"url": "prober:9115"}, "targets": {"staticConfig": {"static": ["example.com"]}}},
    "ScrapeConfig": {"staticConfigs": [{"targets": ["example.com:9100"]}]},
    "PrometheusRule": {},
}
VERSION_OF = {"ScrapeConfig": "v1alpha1", "PrometheusAgent": "v1alpha1"}


@dataclass(frozen=True, eq=False)
class Case:
    """One namespace with its resources, and the Prometheuses in it."""

    subject: str
    """The name of the file that defines the case."""
    title: str
    prometheuses: tuple[tuple[str, str], ...]
    """Kind and name; each is one comparison."""
    manifests: tuple[Manifest, ...]

    @property
    def namespace(self) -> str:
        """The namespace name, derived from the subject and the title."""
        return _slug(f"{self.subject}-{self.title}")

    @property
    def of_agents(self) -> bool:
        """Whether it is about PrometheusAgents."""
        return any(kind == "PrometheusAgent" for kind, _ in self.prometheuses)

    @property
    def namespaces(self) -> list[Manifest]:
        """The case's own namespace and any others that it defines."""
        own: Manifest = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": self.namespace}}
        return [own, *(item for item in self.manifests if item["kind"] == "Namespace")]

    @property
    def objects(self) -> list[Manifest]:
        """The objects in those namespaces."""
        return [item for item in self.manifests if item["kind"] != "Namespace"]

    def __str__(self) -> str:
        return f"{self.subject}: {self.title}"


def cases() -> list[Case]:
    """Return all cases."""
    return [case for path in sorted(FOLDER.glob("*.yaml")) for case in _read(path)]


def _read(path: Path) -> Iterator[Case]:
    with path.open() as text:
        parsed = yaml.load(text, yaml.CSafeLoader)
    for title, result in parsed.items():
        yield _case(path.stem, title, dict(result))


def _case(subject: str, title: str, result: Manifest) -> Case:
    namespace = _slug(f"{subject}-{title}")
    kind = "PrometheusAgent" if "PrometheusAgent" in result else "Prometheus"
    desired = result.pop(kind, {})
    versions = result.pop("versions", [LATEST])
    manifests = [_manifest(kind, _slug(v), namespace, {"version": v, **desired}) for v in versions]
    prometheuses = tuple((kind, item["metadata"]["name"]) for item in manifests)
    manifests += [_placed(item, namespace) for item in result.pop("objects", [])]
    for kind, specs in result.items():
        several = specs if isinstance(specs, list) else [specs]
        manifests += [_manifest(kind, f"m{i}", namespace, spec or {}) for i, spec in enumerate(several)]
    return Case(subject, title, prometheuses, tuple(manifests))


def _manifest(kind: str, name: str, namespace: str, spec: Mapping[str, Any]) -> Manifest:
    whole = {key: value for key, value in {**COMMON[kind], **spec}.items() if value is not None}
    metadata = {"name": name, "namespace": namespace}
    return {"apiVersion": f"{API}/{VERSION_OF.get(kind, 'v1')}", "kind": kind, "metadata": metadata, "spec": whole}


def _placed(manifest: Manifest, namespace: str) -> Manifest:
    return {**manifest, "metadata": {"namespace": namespace, **manifest["metadata"]}}


def _slug(text: str) -> str:
    """Return a readable Kubernetes name for a text."""
    return re.sub("[^a-z0-9]+", "-", text.lower()).strip("-")[:63].strip("-")
