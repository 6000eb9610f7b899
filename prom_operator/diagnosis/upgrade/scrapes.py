"""The relabelings and static targets that give other series in Prometheus 3."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache

import msgspec

from common.sdk import JsonMapping
from common.sdk.control import Diagnosis
from prom_operator.api.discoveries import StaticConfig
from prom_operator.api.monitors import PodMonitorSpec, ProbeSpec, ScrapeSpec, ServiceMonitorSpec
from prom_operator.api.scrape_configs import ScrapeConfigSpec
from prom_operator.api.shared import RelabelConfig
from prom_operator.api.v1 import ScrapingSpec
from prom_operator.config.regexp.matching import Undecided
from prom_operator.config.regexp.parser import RegexError, matches_empty
from prom_operator.diagnosis.upgrade.bounds import BOUND_LABELS, both_forms, lost_bound, normalized
from prom_operator.diagnosis.upgrade.changes import BREAKING_CHANGES, UPGRADE

_ADDITIONAL = "spec.additionalScrapeConfigs"
_GO = (1, 23)
"""The release that Prometheus 3.0 was built with."""


class _RawRelabeling(msgspec.Struct):
    source_labels: tuple[str, ...] = ()
    separator: str | None = None
    target_label: str = ""
    regex: str = ""
    action: str = "replace"


class _RawJob(msgspec.Struct):
    job_name: str
    scheme: str = "http"
    static_configs: tuple[StaticConfig, ...] = ()
    relabel_configs: tuple[_RawRelabeling, ...] = ()
    metric_relabel_configs: tuple[_RawRelabeling, ...] = ()


type _Relabeling = RelabelConfig | _RawRelabeling


def changed_monitor(spec: ScrapeSpec) -> Iterator[Diagnosis]:
    """Yield what changes for a ServiceMonitor, PodMonitor, Probe or ScrapeConfig."""
    match spec:
        case ServiceMonitorSpec():
            for i, endpoint in enumerate(spec.endpoints):
                yield from _relabelings(endpoint.metric_relabelings, f"spec.endpoints[{i}].metricRelabelings")
        case PodMonitorSpec():
            for i, port in enumerate(spec.pod_metrics_endpoints):
                yield from _relabelings(port.metric_relabelings, f"spec.podMetricsEndpoints[{i}].metricRelabelings")
        case ProbeSpec() | ScrapeConfigSpec():
            yield from _relabelings(spec.metric_relabelings, "spec.metricRelabelings")
    if isinstance(spec, ScrapeConfigSpec):
        yield from _default_ports(spec.static_configs, spec.relabelings, spec.scheme or "", "spec.staticConfigs")


def changed_relabelings(spec: ScrapingSpec) -> Iterator[Diagnosis]:
    """Yield what changes for the scrape classes and remote writes of a server."""
    for i, scrape_class in enumerate(spec.scrape_classes):
        yield from _relabelings(scrape_class.metric_relabelings, f"spec.scrapeClasses[{i}].metricRelabelings")
    for i, endpoint in enumerate(spec.remote_write):
        yield from _relabelings(endpoint.write_relabel_configs, f"spec.remoteWrite[{i}].writeRelabelConfigs")


def changed_jobs(entries: Iterable[JsonMapping]) -> Iterator[Diagnosis]:
    """Yield what changes for the additional scrape jobs. They are from a Secret, so no address is quoted."""
    for i, entry in enumerate(entries):
        try:
            job = msgspec.convert(_plain(entry), _RawJob)
        except msgspec.ValidationError:
            yield UPGRADE.not_checked(f"entry {i} of {_ADDITIONAL} was not checked, because it is invalid")
            continue
        place = f"{_ADDITIONAL}, job {job.job_name[:100]!r}"
        found = (
            *_relabelings(job.metric_relabel_configs, f"{place}, metric_relabel_configs"),
            *_default_ports(job.static_configs, job.relabel_configs, job.scheme, f"{place}, static_configs"),
        )
        yield from (msgspec.structs.replace(item, field=_ADDITIONAL) for item in found)


def _plain(node: object) -> object:
    """Drop the nulls, and turn the scalars that YAML has left unquoted into ordinary strings."""
    if isinstance(node, dict):
        return {str(key): _plain(value) for key, value in node.items() if value is not None}
    return list(map(_plain, node)) if isinstance(node, list) else "".join(str(node))


def _relabelings(steps: Sequence[_Relabeling], path: str) -> Iterator[Diagnosis]:
    for i, step in enumerate(steps):
        field = f"{path}[{i}]"
        for position, label in enumerate(step.source_labels):
            if label not in BOUND_LABELS or not step.regex:
                continue
            try:
                old = _lost_bound(step.regex, step.separator, position, len(step.source_labels))
            except Undecided as error:
                yield UPGRADE.not_checked(f"{field} was not checked, because {error}", "Match both 1 and 1.0.")
                continue
            if old is not None:
                message = f'{field} misses {label}="{normalized(old)}", which Prometheus 3 stores instead of "{old}"'
                # A drop that no longer matches only keeps more series.
                report = UPGRADE.warning if step.action.lower() == "drop" else UPGRADE.failed
                yield report(BREAKING_CHANGES, message, f"Match both forms, as in {both_forms(old)}.", field)


@lru_cache(maxsize=1024)
def _lost_bound(regex: str, separator: str | None, position: int, labels: int) -> str | None:
    """Check the part of a pattern that matches one of several source labels."""
    separator = ";" if separator is None else separator
    parts = regex.split(separator) if labels > 1 and separator else [regex]
    try:
        if len(parts) == labels:
            matches_empty(parts[position], _GO)
            return lost_bound(parts[position])
    except RegexError:
        pass
    raise Undecided("its regex does not have one part for each source label")


def _default_ports(
    groups: Iterable[StaticConfig], relabelings: Iterable[_Relabeling], scheme: str, field: str
) -> Iterator[Diagnosis]:
    """Prometheus 2 adds the scheme's port to an address, and the label `instance` defaults to the result."""
    if any(step.target_label in ("instance", "__address__") for step in relabelings):
        return
    addresses = (address for group in groups if "instance" not in group.labels for address in group.targets)
    if any(":" not in address.rpartition("]")[2] for address in addresses):
        port = 443 if scheme.lower() == "https" else 80
        message = f"{field} has a target without a port, whose label instance loses :{port} in Prometheus 3"
        yield UPGRADE.failed(BREAKING_CHANGES, message, f"Add :{port} to the target.", field)
