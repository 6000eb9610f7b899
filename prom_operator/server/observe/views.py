"""Informer views of the objects that a server selects or refers to."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import cached_property, partial
from typing import Any, ClassVar, TypeVar, cast

import msgspec
from msgspec import Raw

from common.control.key import Key
from common.control.operator import World
from common.kube.objects import Object
from common.kube.resource import CONFIG_MAP, SECRET, Resource
from common.resources.decode import decode
from common.resources.kind import CustomResource, Kind
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.api.ignored import ignored_fields
from prom_operator.api.monitors import POD_MONITOR_KIND, PROBE_KIND, SERVICE_MONITOR_KIND
from prom_operator.api.rules import PROMETHEUS_RULE_KIND
from prom_operator.api.scrape_configs import SCRAPE_CONFIG_KIND
from prom_operator.config.alertmanager.fragment import SelectedConfig
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus.fragment import Monitor, MonitorKind
from prom_operator.config.references import ReferenceKind
from prom_operator.config.rule_files.generate import SelectedRule
from prom_operator.server.observation.bindings import Binding, decode_bindings

Decoded = TypeVar("Decoded")

# Secrets and ConfigMaps under separate names: the operator caches its own in full, and only the identity of others.
REFERENCED_SECRET = Resource("", "v1", "ReferredSecret", "secrets")
REFERENCED_CONFIG_MAP = Resource("", "v1", "ReferredConfigMap", "configmaps")
_STORES = {"Secret": (REFERENCED_SECRET, SECRET), "ConfigMap": (REFERENCED_CONFIG_MAP, CONFIG_MAP)}
REFERENCE_KINDS: Mapping[Resource, ReferenceKind] = {
    REFERENCED_SECRET: "Secret", SECRET: "Secret", REFERENCED_CONFIG_MAP: "ConfigMap", CONFIG_MAP: "ConfigMap",
}  # fmt: skip


def effective_resources(kind: str, world: World) -> Iterator[tuple[Key, CustomResource]]:
    """Yield the resources of a kind, each with its last accepted spec while an edit is rejected."""
    for item in world.custom[kind].all():
        key = Key(kind, item.metadata.namespace, item.metadata.name)
        yield key, world.resource(key) or item


def find_referenced(source: ReferenceKind, namespace: str, name: str, world: World) -> Object | None:
    """Find a referenced Secret or ConfigMap. Both caches are searched because a user's object may have our label."""
    found = (world.store(kept).get(namespace, name) for kept in _STORES[source])
    return next((item for item in found if item is not None), None)


class SelectableView(Object, kw_only=True, dict=True, eq=False):
    """A resource that servers select. Its spec is decoded lazily, once per resourceVersion."""

    spec: Raw = Raw(b"{}")
    status: Raw = Raw(b"{}")

    def __post_init__(self) -> None:
        """Copy the Raw fields, which would otherwise keep the whole API response in memory."""
        self.spec, self.status = self.spec.copy(), self.status.copy()

    @cached_property
    def bindings(self) -> tuple[Binding, ...]:
        """The bindings in its status."""
        return decode_bindings(self.status) if len(bytes(self.status)) > 2 else ()

    def _decoded(self, kind: Kind, build: Callable[[Any, tuple[str, ...]], Decoded]) -> Decoded | ConfigError:
        """Return what `build` makes of the decoded spec and its ignored fields, or why there is no such spec."""
        meta = {"name": self.metadata.name, "namespace": self.metadata.namespace}
        try:
            spec = msgspec.json.decode(self.spec)
        except msgspec.DecodeError:
            return ConfigError("InvalidSpec", "spec: invalid JSON")
        decoded = decode(kind, {"metadata": meta, "spec": spec})
        if decoded.problem is not None:
            return ConfigError(decoded.problem.code, decoded.problem.message)
        return build(decoded.spec, ignored_fields(spec, kind.spec))

    def has_same_inputs(self, other: SelectableView) -> bool:
        """Whether both states produce the same configuration."""
        return (
            self.metadata.labels == other.metadata.labels
            and bytes(self.spec) == bytes(other.spec)
            and (self.metadata.deletion_timestamp is None) == (other.metadata.deletion_timestamp is None)
        )


class _MonitorView(SelectableView, kw_only=True, dict=True, eq=False):
    KIND: ClassVar[Kind]

    @cached_property
    def monitor(self) -> Monitor | ConfigError:
        """The decoded monitor, or why it cannot be decoded."""
        meta, kind = self.metadata, cast(MonitorKind, self.KIND.resource.kind)
        return self._decoded(self.KIND, partial(Monitor, kind, meta.namespace, meta.name))


class ServiceMonitorView(_MonitorView, kw_only=True, dict=True, eq=False):
    """A ServiceMonitor."""

    KIND = SERVICE_MONITOR_KIND


class PodMonitorView(_MonitorView, kw_only=True, dict=True, eq=False):
    """A PodMonitor."""

    KIND = POD_MONITOR_KIND


class ProbeView(_MonitorView, kw_only=True, dict=True, eq=False):
    """A Probe."""

    KIND = PROBE_KIND


class ScrapeConfigView(_MonitorView, kw_only=True, dict=True, eq=False):
    """A ScrapeConfig."""

    KIND = SCRAPE_CONFIG_KIND


class PrometheusRuleView(SelectableView, kw_only=True, dict=True, eq=False):
    """A PrometheusRule."""

    @cached_property
    def rules(self) -> SelectedRule | ConfigError:
        """The decoded rules, or why they cannot be decoded."""
        meta = self.metadata
        return self._decoded(PROMETHEUS_RULE_KIND, partial(SelectedRule, meta.namespace, meta.name, meta.uid))


class AlertmanagerConfigView(SelectableView, kw_only=True, dict=True, eq=False):
    """An AlertmanagerConfig."""

    @cached_property
    def am_config(self) -> SelectedConfig | ConfigError:
        """The decoded AlertmanagerConfig, or why it cannot be decoded."""
        return self._decoded(V1ALPHA1, partial(SelectedConfig, self.metadata.namespace, self.metadata.name))
