"""The scrape jobs of one monitor as text, made once for each state of the monitor and of what it depends on."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property, lru_cache
from typing import Any, Literal

from msgspec import Struct

from prom_operator.config.errors import ConfigError, ResourceRef, as_config_error
from prom_operator.config.packing import MAX_SECRET_BYTES, compress
from prom_operator.config.prometheus import pod_monitor, probe, scrape_config, service_monitor
from prom_operator.config.prometheus.context import JobSource, PrometheusContext
from prom_operator.config.references import Reference, Resolver, Value, check_variables, references_in
from prom_operator.config.yaml_text import dump_items

FRAGMENT_CACHE_SIZE = 16_384  # some 4 KiB each; with one monitor more than this, each look makes all of them anew

MonitorKind = Literal["ServiceMonitor", "PodMonitor", "Probe", "ScrapeConfig"]
_GENERATORS: Mapping[str, Any] = {
    "ServiceMonitor": service_monitor,
    "PodMonitor": pod_monitor,
    "Probe": probe,
    "ScrapeConfig": scrape_config,
}


class Monitor(Struct, frozen=True, eq=False, dict=True):
    """A selected monitor. Equal only to itself: another state of it is another object."""

    kind: MonitorKind
    namespace: str
    name: str
    spec: Any
    """The spec of that kind."""

    @cached_property
    def references(self) -> tuple[Reference, ...]:
        """Keys of Secrets and ConfigMaps that it refers to."""
        return tuple(sorted(set(references_in(self.spec, self.namespace))))

    @property
    def ref(self) -> ResourceRef:
        """The resource that it is."""
        return ResourceRef(self.kind, self.namespace, self.name)


class ScrapeFragment(Struct, frozen=True):
    """Entries of scrape_configs, and the TLS files that they name."""

    text: str
    jobs: tuple[str, ...]
    assets: Mapping[str, str]
    from_pods: bool = False
    """Made from a PodMonitor."""


ReferenceValues = tuple[tuple[Reference, Value], ...]
"""The values of what a monitor (and the API server's address) refers to, in a fixed order."""


@lru_cache(maxsize=FRAGMENT_CACHE_SIZE)
def scrape_fragment(
    monitor: Monitor, context: PrometheusContext, known: ReferenceValues
) -> ScrapeFragment | ConfigError:
    """A monitor's jobs, or why it is left out."""
    values, prometheus_values = Resolver(monitor.namespace, dict(known)), Resolver(context.namespace, dict(known))
    maker = _GENERATORS[monitor.kind]
    source = JobSource(maker.RESOURCE, monitor.namespace, monitor.name, context, values, prometheus_values)
    try:
        jobs = maker.jobs(monitor.spec, source)
        text = dump_items(jobs)
        check_variables(text, context.variables)
    except Exception as error:
        return as_config_error(error)
    if len(text.encode()) > MAX_SECRET_BYTES and len(compress(text)) > MAX_SECRET_BYTES:
        return ConfigError("TooLarge", "its jobs do not fit into a Secret; split it")
    names = tuple(job["job_name"] for job in jobs)
    return ScrapeFragment(text, names, {**values.assets, **prometheus_values.assets}, monitor.kind == "PodMonitor")
