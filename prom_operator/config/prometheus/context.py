"""The inputs of a scrape job: the settings of its Prometheus, and the resource that defines it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

import msgspec

from common.sdk import Version
from prom_operator.api.scraping import ScrapeClass
from prom_operator.api.shared import RelabelConfig
from prom_operator.api.thanos_ruler import ThanosRulerSpec
from prom_operator.api.v1 import ScrapingSpec
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus import relabeling
from prom_operator.config.references import Resolver

ENDPOINT_SLICES_SINCE = (2, 21)
SCHEME_CHECKED_SINCE = (3, 6)
"""First version that applies the name validation scheme to the configuration itself."""
ZONE_VARIABLES = frozenset({"TOPOLOGY_ZONE", "INZONE_SHARD"})
_NON_JOB_FIELDS = frozenset(
    name
    for name in ScrapingSpec.__struct_fields__
    if name.endswith("_selector") or name in ("external_labels", "alerting", "remote_write", "remote_read")
)
_JOB_FIELDS = tuple(name for name in ScrapingSpec.__struct_fields__ if name not in _NON_JOB_FIELDS)


@dataclass(frozen=True, slots=True, eq=False)
class PrometheusContext:
    """The Prometheus settings that affect scrape jobs. Equal contexts generate equal jobs and share a cache entry."""

    namespace: str
    version: Version
    shards: int
    spec: ScrapingSpec
    variables: frozenset[str] = frozenset()
    """Additional environment variables of the config reloader."""
    agent: bool = False
    pods_have_zones: bool = False
    """Whether Kubernetes copies the zone label of a node to its pods."""
    oldest_running: Version | None = None
    """The lowest version among the existing pods. It affects no job."""
    fallback_protocol: str | None = None
    """For the jobs that name none."""
    fingerprint: bytes = field(init=False, default=b"")

    def __post_init__(self) -> None:
        """Compute the fingerprint used for equality and hashing."""
        inputs = [
            self.version,
            self.shards,
            sorted(self.variables),
            self.agent,
            self.pods_have_zones,
            self.fallback_protocol,
        ]
        inputs += [getattr(self.spec, n) for n in _JOB_FIELDS]
        if self.spec.api_server_config is not None or self.spec.scrape_classes:
            inputs.append(self.namespace)
        object.__setattr__(self, "fingerprint", msgspec.json.encode(inputs, order="sorted"))

    def __eq__(self, other: object) -> bool:
        return isinstance(other, PrometheusContext) and self.fingerprint == other.fingerprint

    def __hash__(self) -> int:
        return hash(self.fingerprint)

    def at_least(self, *release: int) -> bool:
        """Whether the Prometheus version is `release` or later."""
        return self.version >= release

    @property
    def zones(self) -> tuple[str, ...]:
        """The zones to shard by. Until the reloaders have ZONE_VARIABLES, targets are sharded by address."""
        strategy = self.spec.sharding_strategy
        return strategy.zones if strategy is not None and self.variables >= ZONE_VARIABLES else ()

    def legacy_names(self, own_scheme: str | None = None) -> bool:
        """Whether Prometheus rejects a file that sets label names other than letters, digits and underscores."""
        legacy = (own_scheme or self.spec.name_validation_scheme) == "Legacy" and self.version >= SCHEME_CHECKED_SINCE
        return legacy or self.version < relabeling.UTF8_NAMES_SINCE

    def scrape_class(self, name: str | None) -> ScrapeClass:
        """Return the named scrape class or the default one. Raises ConfigError for an unknown name."""
        for item in self.spec.scrape_classes:
            if item.name == name or (not name and item.default):
                return item
        if name:
            raise ConfigError.at(
                "UnknownScrapeClass", "scrapeClass", f"{name!r} is not defined in the Prometheus resource"
            )
        return ScrapeClass(name="")

    def discovery_role(self, desired: str | None) -> str:
        """Return the service discovery role: `endpoints` or `endpointslice`."""
        slices = (desired or self.spec.service_discovery_role) == "EndpointSlice"
        return "endpointslice" if slices and self.version >= ENDPOINT_SLICES_SINCE else "endpoints"

    def relabelings(self, spec: Sequence[RelabelConfig], path: str, scheme: str | None = None) -> list[relabeling.Step]:
        """Validate and convert user-defined relabelings. `scheme` is the job's own name validation scheme."""
        return relabeling.steps(spec, self.version, path, legacy_names=self.legacy_names(scheme))

    def enforced_namespace(self, resource: str, namespace: str, name: str) -> str:
        """Return the enforced namespace label for a resource, or an empty string if none applies."""
        return enforced_namespace_label(self.spec, resource, namespace, name)


def enforced_namespace_label(spec: ScrapingSpec | ThanosRulerSpec, resource: str, namespace: str, name: str) -> str:
    """Return the label that a server enforces on a resource, or an empty string if none applies."""
    exempt = any(
        x.resource == resource and x.namespace == namespace and x.name in ("", name)
        for x in spec.excluded_from_enforcement
    ) or any(
        resource == "prometheusrules" and (x.rule_namespace, x.rule_name) == (namespace, name)
        for x in getattr(spec, "prometheus_rules_excluded_from_enforce", ())
    )
    return "" if exempt else spec.enforced_namespace_label


class JobSource(NamedTuple):
    """The resource that defines a job, with its context and resolvers."""

    resource: str
    """The plural resource name, as used in `excludedFromEnforcement`."""
    namespace: str
    name: str
    context: PrometheusContext
    values: Resolver
    """Resolves the resource's own references."""
    prometheus_values: Resolver
    """Resolves the references of the scrape class, in the namespace of the Prometheus."""

    @property
    def enforced_namespace(self) -> list[relabeling.Step]:
        """The relabeling step that sets the enforced namespace label. It must follow all user-defined steps."""
        label = self.context.enforced_namespace(self.resource, self.namespace, self.name)
        return [relabeling.set_label(label, self.namespace)] if label else []
