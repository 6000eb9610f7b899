"""Informer views of a server's pods, and of the objects that it selects or refers to."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from typing import ClassVar

import msgspec
from msgspec import Raw

from common.sdk import CONFIG_MAP, SECRET, CustomResource, Kind, Object, Pod, PodSpec, Resource, World
from common.sdk.operations import PodVolume, pvc_names
from common.sdk.resources import decode
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.api.ignored import ignored_fields
from prom_operator.api.monitors import POD_MONITOR_KIND, PROBE_KIND, SERVICE_MONITOR_KIND
from prom_operator.api.rules import PROMETHEUS_RULE_KIND
from prom_operator.api.scrape_configs import SCRAPE_CONFIG_KIND
from prom_operator.config.alertmanager.fragment import SelectedConfig
from prom_operator.config.errors import ConfigError, ResourceRef
from prom_operator.config.prometheus.fragment import Monitor
from prom_operator.config.references import ReferenceKind
from prom_operator.config.rule_files.generate import SelectedRule
from prom_operator.server.selection.bindings import Binding, decode_bindings

# Secrets and ConfigMaps under separate names: the operator caches its own in full, and only the identity of others.
REFERENCED_SECRET = Resource("", "v1", "ReferredSecret", "secrets")
REFERENCED_CONFIG_MAP = Resource("", "v1", "ReferredConfigMap", "configmaps")
_STORES = {"Secret": (REFERENCED_SECRET, SECRET), "ConfigMap": (REFERENCED_CONFIG_MAP, CONFIG_MAP)}
REFERENCE_KINDS: Mapping[Resource, ReferenceKind] = {
    REFERENCED_SECRET: "Secret", SECRET: "Secret", REFERENCED_CONFIG_MAP: "ConfigMap", CONFIG_MAP: "ConfigMap",
}  # fmt: skip


class _PodSpecWithVolumes(PodSpec, frozen=True):
    volumes: tuple[PodVolume, ...] = ()


class PodView(Pod, kw_only=True):
    """A pod with its PVCs."""

    spec: _PodSpecWithVolumes = _PodSpecWithVolumes()

    @property
    def pvcs(self) -> list[str]:
        """The names of the PVCs that it mounts."""
        return pvc_names(self.spec.volumes)


def find_referenced(source: ReferenceKind, namespace: str, name: str, world: World) -> Object | None:
    """Find a referenced Secret or ConfigMap. Both caches are searched because a user's object may have our label."""
    found = (world.store(kept).get(namespace, name) for kept in _STORES[source])
    return next((item for item in found if item is not None), None)


class SelectableView[Decoded](Object, kw_only=True, dict=True, eq=False):
    """A resource that servers select. Its spec is decoded lazily, once per resourceVersion."""

    KIND: ClassVar[Kind]

    spec: Raw = Raw(b"{}")
    status: Raw = Raw(b"{}")

    def __post_init__(self) -> None:
        """Copy the Raw fields, which would otherwise keep the whole API response in memory."""
        self.spec = self.spec.copy()
        self.status = self.status.copy()

    @cached_property
    def bindings(self) -> tuple[Binding, ...]:
        """The bindings in its status."""
        return decode_bindings(self.status) if len(bytes(self.status)) > 2 else ()

    @property
    def ref(self) -> ResourceRef:
        """Its kind, namespace and name."""
        return ResourceRef(self.KIND.resource.kind, self.metadata.namespace, self.metadata.name)

    @cached_property
    def decoded(self) -> Decoded | ConfigError:
        """The decoded resource, or why it cannot be decoded."""
        meta = {"name": self.metadata.name, "namespace": self.metadata.namespace}
        try:
            spec = msgspec.json.decode(self.spec)
        except msgspec.DecodeError:
            return ConfigError.at("InvalidSpec", "spec", "invalid JSON")
        resource = decode(self.KIND, {"metadata": meta, "spec": spec})
        if resource.problem is not None:
            return ConfigError(resource.problem.code, resource.problem.message, resource.problem.field)
        return self._build(resource, ignored_fields(spec, self.KIND.spec))

    def _build(self, resource: CustomResource, ignored: tuple[str, ...]) -> Decoded:
        raise NotImplementedError

    def has_same_inputs(self, other: SelectableView[object]) -> bool:
        """Whether both states produce the same configuration."""
        return (
            self.metadata.labels == other.metadata.labels
            and bytes(self.spec) == bytes(other.spec)
            and (self.metadata.deletion_timestamp is None) == (other.metadata.deletion_timestamp is None)
        )


class _MonitorView(SelectableView[Monitor], kw_only=True, dict=True, eq=False):
    def _build(self, resource: CustomResource, ignored: tuple[str, ...]) -> Monitor:
        return Monitor(*self.ref, resource.spec, ignored)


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


class PrometheusRuleView(SelectableView[SelectedRule], kw_only=True, dict=True, eq=False):
    """A PrometheusRule."""

    KIND = PROMETHEUS_RULE_KIND

    def _build(self, resource: CustomResource, ignored: tuple[str, ...]) -> SelectedRule:
        return SelectedRule(self.metadata.namespace, self.metadata.name, self.metadata.uid, resource.spec, ignored)


class AlertmanagerConfigView(SelectableView[SelectedConfig], kw_only=True, dict=True, eq=False):
    """An AlertmanagerConfig."""

    KIND = V1ALPHA1

    def _build(self, resource: CustomResource, ignored: tuple[str, ...]) -> SelectedConfig:
        return SelectedConfig(self.metadata.namespace, self.metadata.name, resource.spec, ignored)


MONITOR_VIEWS = (ServiceMonitorView, PodMonitorView, ProbeView, ScrapeConfigView)
"""In job order."""
