"""Builders for a Prometheus, the resources that it selects, and an in-memory cluster."""

from __future__ import annotations

import asyncio
import base64
import gzip
import itertools
from collections.abc import Mapping
from typing import Any

import msgspec
import yaml

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Apply, Plan
from common.control.reconcile.planner import compute_plan
from common.kube.objects import Object
from common.resources.decode import decode
from prom_operator.config.references import ALL_KEYS, Reference, ReferenceKind
from prom_operator.operator import WATCHES, operator
from prom_operator.server.observe_views import REFERENCED_CONFIG_MAP, REFERENCED_SECRET
from prom_operator.server.selection.observe_references import ReferenceCache, ReferencedData

NAMESPACE = "default"
API = "monitoring.coreos.com/v1"
NO_SAFE_DEFAULTS = {"triad.dev/safe-defaults": "none"}
_versions = itertools.count(1)

Manifest = dict[str, Any]


def resource(kind: str, name: str, spec: Any, namespace: str = NAMESPACE, **labels: str) -> Manifest:
    version = str(next(_versions))
    metadata = {
        "name": name, "namespace": namespace, "uid": f"uid-{name}", "resourceVersion": version, "labels": labels,
        "generation": 1, "creationTimestamp": "2026-01-01T00:00:00Z",
    }  # fmt: skip
    return {"apiVersion": API, "kind": kind, "metadata": metadata, "spec": spec}


def without_safe_defaults(manifest: Manifest) -> Manifest:
    """Return a server like one that an earlier release or prometheus-operator has run."""
    annotations = {**manifest["metadata"].get("annotations", {}), **NO_SAFE_DEFAULTS}
    return {**manifest, "metadata": {**manifest["metadata"], "annotations": annotations}}


def prometheus(name: str = "p", namespace: str = NAMESPACE, **spec: Any) -> Manifest:
    return resource("Prometheus", name, spec, namespace)


def service_monitor(
    name: str = "m", endpoints: Any = None, namespace: str = NAMESPACE, spec: Mapping[str, Any] | None = None,
    **labels: str,
) -> Manifest:  # fmt: skip
    ends = [{"port": "web"}] if endpoints is None else endpoints
    return resource(
        "ServiceMonitor", name, {"selector": {"matchLabels": {"app": "a"}}, "endpoints": ends, **(spec or {})},
        namespace, **labels,
    )  # fmt: skip


def pod_monitor(
    name: str = "m", endpoints: Any = None, namespace: str = NAMESPACE, spec: Mapping[str, Any] | None = None,
) -> Manifest:  # fmt: skip
    ends = [{"port": "web"}] if endpoints is None else endpoints
    whole = {"selector": {"matchLabels": {"app": "a"}}, "podMetricsEndpoints": ends, **(spec or {})}
    return resource("PodMonitor", name, whole, namespace)


def rules(name: str = "r", *rules_: Any, namespace: str = NAMESPACE) -> Manifest:
    return resource("PrometheusRule", name, {"groups": [{"name": "g", "rules": list(rules_)}]}, namespace)


EVERYTHING: dict[str, Any] = {
    "serviceMonitorSelector": {}, "serviceMonitorNamespaceSelector": {}, "podMonitorSelector": {},
    "podMonitorNamespaceSelector": {}, "ruleSelector": {}, "ruleNamespaceSelector": {},
    "probeSelector": {}, "probeNamespaceSelector": {}, "scrapeConfigSelector": {}, "scrapeConfigNamespaceSelector": {},
}  # fmt: skip


class Cluster:
    """An in-memory world with one operator. Secret values are cached in advance."""

    def __init__(self, *manifests: Manifest, namespaces: Mapping[str, Mapping[str, str]] | None = None) -> None:
        self.cache = ReferenceCache()
        self.operator = operator(self.cache)
        self.time = 1_800_000_000.0
        self.world = World(self.operator.kinds, WATCHES, clock=lambda: self.time)
        self._kinds = {kind.resource.kind: kind for kind in self.operator.kinds}
        self._watches = {(w.resource.api_version, w.resource.kind): w for w in WATCHES}
        for name, labels in (namespaces or {NAMESPACE: {}}).items():
            self.put({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}})
        for manifest in manifests:
            self.put(manifest)

    def put(self, manifest: Manifest) -> None:
        if (kind := self._kinds.get(manifest["kind"])) is not None:
            self.world.custom[kind.key].put(decode(kind, manifest))
            return
        watch = self._watches[manifest["apiVersion"], manifest["kind"]]
        self.world.store(watch.resource).put(msgspec.json.decode(msgspec.json.encode(manifest), type=watch.view))

    def secret_there(self, name: str, version: int = 1, namespace: str = NAMESPACE, kind: str = "Secret") -> None:
        """Add a Secret to the metadata informer without caching its data."""
        store = self.world.store(REFERENCED_SECRET if kind == "Secret" else REFERENCED_CONFIG_MAP)
        metadata = {"name": name, "namespace": namespace, "uid": f"uid-{name}", "resourceVersion": str(version)}
        store.put(msgspec.convert({"metadata": metadata}, Object))

    def secret(self, name: str, **data: str) -> None:
        """Add a Secret and cache its data. An underscore in a key stands for a dot."""
        encoded = {key: base64.b64encode(text.encode()).decode() for key, text in data.items()}
        self._was_read("Secret", name, encoded)

    def config_map(self, name: str, **data: str) -> None:
        """Add a ConfigMap and cache its data."""
        self._was_read("ConfigMap", name, data)

    def _was_read(self, kind: ReferenceKind, name: str, data: Mapping[str, str], namespace: str = NAMESPACE) -> None:
        self.secret_there(name, namespace=namespace, kind=kind)
        data_by_key = {key.replace("_", "."): text for key, text in data.items()}
        metadata = {"name": name, "namespace": namespace, "uid": f"uid-{name}", "resourceVersion": "1"}
        answer = msgspec.convert({"metadata": metadata, "data": data_by_key}, ReferencedData)
        self.cache.store([Reference(kind, namespace, name, key) for key in (*data_by_key, ALL_KEYS)], answer)

    def plan(self, name: str = "p", namespace: str = NAMESPACE, kind: str = "Prometheus") -> Plan:
        key = Key(self._kinds[kind].key, namespace, name)
        found = self.world.resource(key)
        assert found is not None
        return asyncio.run(compute_plan(self.operator, key, found, self.world))

    def settle(self, name: str = "p", kind: str = "Prometheus") -> Plan:
        """Apply the plan's objects to the world, as the API server would."""
        plan = self.plan(name, kind=kind)
        for manifest in applied(plan):
            version = str(next(_versions))
            metadata = {
                **manifest["metadata"],
                "uid": f"uid-{manifest['metadata']['name']}",
                "resourceVersion": version,
            }
            self.put({**manifest, "metadata": metadata})
        return plan


def applied(plan: Plan) -> list[Manifest]:
    return [dict(s.action.object) for s in plan.steps if isinstance(s.action, Apply)]


def find_applied(plan: Plan, kind: str, name: str) -> Manifest:
    found = [m for m in applied(plan) if m["kind"] == kind and m["metadata"]["name"] == name]
    assert len(found) == 1, f"{kind} {name}: {[(m['kind'], m['metadata']['name']) for m in applied(plan)]}"
    return found[0]


def config_text(plan: Plan, secret: str = "prometheus-p") -> str:
    data = find_applied(plan, "Secret", secret)["data"]["prometheus.yaml.gz"]
    return gzip.decompress(base64.b64decode(data)).decode()


def parsed_config(plan: Plan, name: str = "p") -> dict[str, Any]:
    parsed = yaml.safe_load(config_text(plan, f"prometheus-{name}"))
    assert isinstance(parsed, dict)
    return parsed


def configured(*manifests: Manifest, **spec: Any) -> dict[str, Any]:
    """Return the configuration of a Prometheus that selects everything."""
    return parsed_config(Cluster(prometheus(**{**EVERYTHING, **spec}), *manifests).plan())


def job_of(manifest: Manifest, **spec: Any) -> dict[str, Any]:
    """Return the only scrape job of a monitor."""
    jobs = configured(manifest, **spec)["scrape_configs"]
    assert len(jobs) == 1
    job = jobs[0]
    assert isinstance(job, dict)
    return job


def skipped_message(*manifests: Manifest, **spec: Any) -> str:
    """Return the reason and message for skipped resources, or an empty string."""
    plan = Cluster(prometheus(**{**EVERYTHING, **spec}), *manifests).plan()
    condition = next(c for c in plan.conditions if c.type == "ConfigurationComplete")
    return "" if condition.status == "True" else f"{condition.reason}: {condition.message}"


def refusal(*manifests: Manifest, **spec: Any) -> str:
    """Return why the Prometheus is refused, or an empty string."""
    plan = Cluster(prometheus(**spec), *manifests).plan()
    return f"{plan.reasons[0].code}: {plan.reasons[0].message}" if plan.refused else ""


def alertmanager(name: str = "a", namespace: str = NAMESPACE, **spec: Any) -> Manifest:
    return resource("Alertmanager", name, spec, namespace)


def alertmanager_config(
    name: str = "team", spec: Mapping[str, Any] | None = None, namespace: str = NAMESPACE, **labels: str
) -> Manifest:
    """Build an AlertmanagerConfig that, by default, routes everything to one webhook."""
    whole = {
        "route": {"receiver": "us"},
        "receivers": [{"name": "us", "webhookConfigs": [{"url": "http://hook.example.com/"}]}],
        **(spec or {}),
    }
    manifest = resource("AlertmanagerConfig", name, whole, namespace, **labels)
    return {**manifest, "apiVersion": "monitoring.coreos.com/v1alpha1"}
