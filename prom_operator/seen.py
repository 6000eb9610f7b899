"""What the informers keep of objects that a Prometheus selects or refers to."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cached_property
from typing import Any

import msgspec
from msgspec import Raw

from common.control.operator import Key, World
from common.kube.objects import Meta, Object
from common.kube.resource import CONFIG_MAP, SECRET, Resource
from common.resources.decode import decode
from common.resources.kind import CustomResource, Kind
from prom_operator.alerting_rules.rule_file import RuleSet
from prom_operator.alertmanager.configuration.contribution import TeamConfig
from prom_operator.api.alertmanager_config import V1ALPHA1
from prom_operator.api.monitors import POD_MONITOR_KIND, PROBE_KIND, SERVICE_MONITOR_KIND
from prom_operator.api.rules import PROMETHEUS_RULE_KIND
from prom_operator.api.scrape_configs import SCRAPE_CONFIG_KIND
from prom_operator.configuration.fragment import Monitor, MonitorKind
from prom_operator.configuration.left_out import LeftOut
from prom_operator.configuration.references import Source
from prom_operator.verdicts import Binding, bindings_of

# The same collections as Secrets and ConfigMaps, under names of their own: the operator's own objects are kept whole,
# and of everybody else's only that they are there.
REFERRED_SECRET = Resource("", "v1", "ReferredSecret", "secrets")
REFERRED_CONFIG_MAP = Resource("", "v1", "ReferredConfigMap", "configmaps")
_KEPT_IN = {"Secret": (REFERRED_SECRET, SECRET), "ConfigMap": (REFERRED_CONFIG_MAP, CONFIG_MAP)}
SOURCE_OF: Mapping[Resource, Source] = {
    REFERRED_SECRET: "Secret", SECRET: "Secret", REFERRED_CONFIG_MAP: "ConfigMap", CONFIG_MAP: "ConfigMap",
}  # fmt: skip


def in_effect(kind: str, world: World) -> Iterator[tuple[Key, CustomResource]]:
    """The resources of a kind, each with its last accepted spec while an edit is rejected."""
    for one in world.custom[kind].all():
        key = Key(kind, one.metadata.namespace, one.metadata.name)
        yield key, world.resource(key) or one


def referred(source: Source, namespace: str, name: str, world: World) -> Object | None:
    """A Secret or ConfigMap that is referred to, as informers know it. The user's own may have the label of ours."""
    found = (world.store(kept).get(namespace, name) for kept in _KEPT_IN[source])
    return next((one for one in found if one is not None), None)


class BareMeta(Meta, frozen=True, kw_only=True):
    """Metadata without annotations: `kubectl apply` leaves whole Secrets in one."""

    def __post_init__(self) -> None:
        """Let go of what is not needed."""
        msgspec.structs.force_setattr(self, "annotations", {})
        msgspec.structs.force_setattr(self, "owner_references", ())


class Referred(Object, kw_only=True):
    """A Secret or ConfigMap that may be referred to: which state of it there is, not what is in it."""

    metadata: BareMeta


class Dependent(Object, kw_only=True, dict=True, eq=False):
    """A resource that Prometheuses select; its spec is decoded when first needed, once for each state of it."""

    spec: Raw = Raw(b"{}")
    status: Raw = Raw(b"{}")

    def __post_init__(self) -> None:
        """Keep copies: a Raw is a window into the whole answer that it came in."""
        self.spec, self.status = self.spec.copy(), self.status.copy()

    @cached_property
    def bindings(self) -> tuple[Binding, ...]:
        """What Prometheuses have said of it."""
        return bindings_of(self.status) if len(bytes(self.status)) > 2 else ()

    def _spec(self, kind: Kind) -> Any:
        """The spec, or why it has none."""
        meta = {"name": self.metadata.name, "namespace": self.metadata.namespace}
        try:
            spec = msgspec.json.decode(self.spec)
        except msgspec.DecodeError:
            return LeftOut("InvalidSpec", "spec: not readable")
        decoded = decode(kind, {"metadata": meta, "spec": spec})
        if decoded.problem is not None:
            return LeftOut(decoded.problem.code, decoded.problem.message)
        return decoded.spec

    def same_as(self, other: Dependent) -> bool:
        """True when nothing that configurations are made from differs."""
        return (
            self.metadata.labels == other.metadata.labels
            and bytes(self.spec) == bytes(other.spec)
            and (self.metadata.deletion_timestamp is None) == (other.metadata.deletion_timestamp is None)
        )


class _SeenMonitor(Dependent, kw_only=True, dict=True, eq=False):
    def _monitor(self, kind: MonitorKind, of: Kind) -> Monitor | LeftOut:
        spec = self._spec(of)
        return spec if isinstance(spec, LeftOut) else Monitor(kind, self.metadata.namespace, self.metadata.name, spec)


class SeenServiceMonitor(_SeenMonitor, kw_only=True, dict=True, eq=False):
    """A ServiceMonitor."""

    @cached_property
    def monitor(self) -> Monitor | LeftOut:
        """It, decoded."""
        return self._monitor("ServiceMonitor", SERVICE_MONITOR_KIND)


class SeenPodMonitor(_SeenMonitor, kw_only=True, dict=True, eq=False):
    """A PodMonitor."""

    @cached_property
    def monitor(self) -> Monitor | LeftOut:
        """It, decoded."""
        return self._monitor("PodMonitor", POD_MONITOR_KIND)


class SeenProbe(_SeenMonitor, kw_only=True, dict=True, eq=False):
    """A Probe."""

    @cached_property
    def monitor(self) -> Monitor | LeftOut:
        """It, decoded."""
        return self._monitor("Probe", PROBE_KIND)


class SeenScrapeConfig(_SeenMonitor, kw_only=True, dict=True, eq=False):
    """A ScrapeConfig."""

    @cached_property
    def monitor(self) -> Monitor | LeftOut:
        """It, decoded."""
        return self._monitor("ScrapeConfig", SCRAPE_CONFIG_KIND)


class SeenPrometheusRule(Dependent, kw_only=True, dict=True, eq=False):
    """A PrometheusRule."""

    @cached_property
    def rules(self) -> RuleSet | LeftOut:
        """It, decoded."""
        spec = self._spec(PROMETHEUS_RULE_KIND)
        meta = self.metadata
        return spec if isinstance(spec, LeftOut) else RuleSet(meta.namespace, meta.name, meta.uid, spec)


class SeenAlertmanagerConfig(Dependent, kw_only=True, dict=True, eq=False):
    """An AlertmanagerConfig."""

    @cached_property
    def team(self) -> TeamConfig | LeftOut:
        """It, decoded."""
        spec = self._spec(V1ALPHA1)
        meta = self.metadata
        return spec if isinstance(spec, LeftOut) else TeamConfig(meta.namespace, meta.name, spec)
