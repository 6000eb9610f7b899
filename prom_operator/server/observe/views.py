"""What the informers keep of objects that a Prometheus selects or refers to."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cached_property
from typing import Any, ClassVar, cast

import msgspec
from msgspec import Raw

from common.control.key import Key
from common.control.operator import World
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import CONFIG_MAP, SECRET, Resource
from common.resources.decode import decode
from common.resources.kind import CustomResource, Kind
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.api.monitors import POD_MONITOR_KIND, PROBE_KIND, SERVICE_MONITOR_KIND
from prom_operator.api.rules import PROMETHEUS_RULE_KIND
from prom_operator.api.scrape_configs import SCRAPE_CONFIG_KIND
from prom_operator.config.alertmanager.fragment import SelectedConfig
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus.fragment import Monitor, MonitorKind
from prom_operator.config.references import ReferenceKind
from prom_operator.config.rule_files.generate import SelectedRule
from prom_operator.server.observation.bindings import Binding, decode_bindings

# The same collections as Secrets and ConfigMaps, under names of their own: the operator's own objects are kept whole,
# and of everybody else's only that they are there.
REFERENCED_SECRET = Resource("", "v1", "ReferredSecret", "secrets")
REFERENCED_CONFIG_MAP = Resource("", "v1", "ReferredConfigMap", "configmaps")
_STORES = {"Secret": (REFERENCED_SECRET, SECRET), "ConfigMap": (REFERENCED_CONFIG_MAP, CONFIG_MAP)}
REFERENCE_KINDS: Mapping[Resource, ReferenceKind] = {
    REFERENCED_SECRET: "Secret", SECRET: "Secret", REFERENCED_CONFIG_MAP: "ConfigMap", CONFIG_MAP: "ConfigMap",
}  # fmt: skip


def effective_resources(kind: str, world: World) -> Iterator[tuple[Key, CustomResource]]:
    """The resources of a kind, each with its last accepted spec while an edit is rejected."""
    for item in world.custom[kind].all():
        key = Key(kind, item.metadata.namespace, item.metadata.name)
        yield key, world.resource(key) or item


def find_referenced(source: ReferenceKind, namespace: str, name: str, world: World) -> Object | None:
    """A Secret or ConfigMap that is referred to, as informers know it. The user's own may have the label of ours."""
    found = (world.store(kept).get(namespace, name) for kept in _STORES[source])
    return next((item for item in found if item is not None), None)


class BareMeta(ObjectMeta, frozen=True, kw_only=True):
    """Metadata without annotations: `kubectl apply` leaves whole Secrets in one."""

    def __post_init__(self) -> None:
        """Let go of what is not needed."""
        msgspec.structs.force_setattr(self, "annotations", {})
        msgspec.structs.force_setattr(self, "owner_references", ())


class ReferencedView(Object, kw_only=True):
    """A Secret or ConfigMap that may be referred to: which state of it there is, not what is in it."""

    metadata: BareMeta


class SelectableView(Object, kw_only=True, dict=True, eq=False):
    """A resource that Prometheuses select; its spec is decoded when first needed, once for each state of it."""

    spec: Raw = Raw(b"{}")
    status: Raw = Raw(b"{}")

    def __post_init__(self) -> None:
        """Keep copies: a Raw is a window into the whole answer that it came in."""
        self.spec, self.status = self.spec.copy(), self.status.copy()

    @cached_property
    def bindings(self) -> tuple[Binding, ...]:
        """What Prometheuses have said of it."""
        return decode_bindings(self.status) if len(bytes(self.status)) > 2 else ()

    def _spec(self, kind: Kind) -> Any:
        """The spec, or why it has none."""
        meta = {"name": self.metadata.name, "namespace": self.metadata.namespace}
        try:
            spec = msgspec.json.decode(self.spec)
        except msgspec.DecodeError:
            return ConfigError("InvalidSpec", "spec: not readable")
        decoded = decode(kind, {"metadata": meta, "spec": spec})
        if decoded.problem is not None:
            return ConfigError(decoded.problem.code, decoded.problem.message)
        return decoded.spec

    def has_same_inputs(self, other: SelectableView) -> bool:
        """True when nothing that configurations are made from differs."""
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
        spec, meta, kind = self._spec(self.KIND), self.metadata, cast(MonitorKind, self.KIND.resource.kind)
        return spec if isinstance(spec, ConfigError) else Monitor(kind, meta.namespace, meta.name, spec)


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
        """It, decoded."""
        spec = self._spec(PROMETHEUS_RULE_KIND)
        meta = self.metadata
        return spec if isinstance(spec, ConfigError) else SelectedRule(meta.namespace, meta.name, meta.uid, spec)


class AlertmanagerConfigView(SelectableView, kw_only=True, dict=True, eq=False):
    """An AlertmanagerConfig."""

    @cached_property
    def am_config(self) -> SelectedConfig | ConfigError:
        """It, decoded."""
        spec = self._spec(V1ALPHA1)
        meta = self.metadata
        return spec if isinstance(spec, ConfigError) else SelectedConfig(meta.namespace, meta.name, spec)
