"""Render the scrape jobs of one monitor, cached per revision of the monitor and its dependencies."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from functools import cached_property, lru_cache
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import JsonMapping, Version
from prom_operator.api.monitors import ScrapeSpec
from prom_operator.config.errors import ConfigError, ResourceRef, as_config_error
from prom_operator.config.packing import MAX_SECRET_BYTES, compress
from prom_operator.config.prometheus import monitors, probe, scrape_config
from prom_operator.config.prometheus.context import JobSource, PrometheusContext
from prom_operator.config.prometheus.unsupported import ALL_SUPPORTED_SINCE, unsupported_fields
from prom_operator.config.references import Reference, Resolver, Value, references_in
from prom_operator.config.yaml_text import dump_items

FRAGMENT_CACHE_SIZE = 16_384  # about 4 KiB each; with more monitors, every reconcile regenerates all of them

_GENERATORS: Mapping[str, Callable[[Any, JobSource], Iterable[JsonMapping]]] = {
    "ServiceMonitor": monitors.service_monitor_jobs,
    "PodMonitor": monitors.pod_monitor_jobs,
    "Probe": probe.jobs,
    "ScrapeConfig": scrape_config.jobs,
}


class Monitor(Struct, frozen=True, eq=False, dict=True):
    """A selected monitor. Compared by identity: each revision is a new object."""

    kind: str
    namespace: str
    name: str
    spec: ScrapeSpec
    ignored_fields: tuple[str, ...] = ()

    @cached_property
    def references(self) -> tuple[Reference, ...]:
        """The Secret and ConfigMap keys that the monitor references."""
        return tuple(sorted(set(references_in(self.spec, self.namespace))))

    def for_version(self, version: Version | None) -> Monitor:
        """Return the monitor whose `ignored_fields` include those that the Prometheus version lacks."""
        if version is None or version >= ALL_SUPPORTED_SINCE:
            return self
        if version not in self._unsupported:
            self._unsupported[version] = unsupported_fields(self.spec, version)
        omitted = self._unsupported[version]
        return replace(self, ignored_fields=(*self.ignored_fields, *omitted)) if omitted else self

    @cached_property
    def _unsupported(self) -> dict[Version, tuple[str, ...]]:
        return {}

    @property
    def ref(self) -> ResourceRef:
        """The kind, namespace and name of the monitor."""
        return ResourceRef(self.kind, self.namespace, self.name)


class ScrapeFragment(Struct, frozen=True):
    """Rendered `scrape_configs` entries and the TLS files that they reference."""

    text: str
    jobs: tuple[str, ...]
    assets: Mapping[str, str]
    from_pods: bool = False
    """Whether the jobs come from a PodMonitor."""


ReferenceValues = tuple[tuple[Reference, Value], ...]
"""The values referenced by a monitor and by the API server configuration, in a fixed order."""


@lru_cache(maxsize=FRAGMENT_CACHE_SIZE)
def scrape_fragment(
    monitor: Monitor, context: PrometheusContext, resolved: ReferenceValues
) -> ScrapeFragment | ConfigError:
    """Return the jobs of a monitor, or the error that excludes it."""
    values = Resolver(monitor.namespace, dict(resolved))
    prometheus_values = Resolver(context.namespace, dict(resolved))
    source = JobSource(f"{monitor.kind.lower()}s", monitor.namespace, monitor.name, context, values, prometheus_values)
    try:
        jobs = list(_GENERATORS[monitor.kind](monitor.spec, source))
        text = dump_items(jobs)
    except Exception as error:
        return as_config_error(error)
    if len(text.encode()) > MAX_SECRET_BYTES and len(compress(text)) > MAX_SECRET_BYTES:
        return ConfigError("TooLarge", "the scrape jobs exceed the size limit of a Secret; split the resource")
    names = tuple(job["job_name"] for job in jobs)
    return ScrapeFragment(text, names, {**values.assets, **prometheus_values.assets}, monitor.kind == "PodMonitor")
