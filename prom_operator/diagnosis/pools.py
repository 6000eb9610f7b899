"""Explains a scrape pool without targets, from the metrics of Prometheus and the objects that it should find."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from common.sdk import format_names
from common.sdk.control import Diagnosis, Link
from common.sdk.kube import parse_samples
from prom_operator.api.shared import RelabelConfig
from prom_operator.config.errors import ResourceRef
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.diagnosis.discovery import DISCOVERY, check_discovery, search_of
from prom_operator.diagnosis.inventory import Inventory
from prom_operator.diagnosis.scrape_job import Job, MonitorSpec, endpoints_field

RBAC = Link("RBAC")
TARGETS = Link("Targets")
NOT_DISCOVERED = "NotDiscovered"
DROPPED = "DroppedByRelabeling"
_DISCOVERED = "prometheus_sd_discovered_targets"
_ACTIVE = "prometheus_target_scrape_pool_targets"
_INVALID = "prometheus_target_sync_failed_total"
POOL_METRICS = (_DISCOVERED, _ACTIVE, _INVALID)
_FILTERS = ("keep", "drop", "keepequal", "dropequal")


class Pool(NamedTuple):
    """The numbers of targets of one job, summed over the shards."""

    discovered: int
    """Before any relabeling, which also applies the selector."""
    active: int
    invalid: int


def parse_pools(pages: Iterable[bytes]) -> dict[str, Pool]:
    """Return the jobs that the shards have loaded, given the metrics of each."""
    counts = {name: Counter[str]() for name in POOL_METRICS}
    for sample in (sample for page in pages for sample in parse_samples(page, POOL_METRICS, None)):
        counts[sample.name][sample.labels.get("scrape_job") or sample.labels.get("config", "")] += int(sample.value)
    jobs = {*counts[_DISCOVERED], *counts[_ACTIVE]}
    return {job: Pool(*(counts[name][job] for name in POOL_METRICS)) for job in jobs}


def without_endpoints(spec: MonitorSpec) -> Diagnosis:
    """Explain a monitor that has no job at all."""
    field = endpoints_field(spec)
    return DISCOVERY.failed("NoEndpointsListed", f"{field} is empty", "Add an entry with the name of the port.", field)


def not_loaded(job: Job, server: ResourceRef, argument: str) -> Diagnosis:
    """Explain a job that has no pool. `argument` is how a command names the server."""
    remedy = (
        f"A new monitor takes a few seconds. Otherwise run `triad status {argument}`, "
        f"and make sure that the operator runs and watches namespace {job.monitor.namespace}."
    )
    return TARGETS.failed("NotLoaded", f"{server} has not loaded the job {job.name}", remedy)


def discovery_forbidden(server: ResourceRef, account: str, denied: str, namespace: str | None) -> Diagnosis:
    """Explain the permissions that a server lacks in a namespace, or cluster-wide."""
    scope, role = (f"in namespace {namespace}", "Role") if namespace else ("cluster-wide", "ClusterRole")
    remedy = f"Bind a {role} with these permissions to {account}."
    return RBAC.failed("DiscoveryForbidden", f"{server} may not {denied} {scope}", remedy)


def explain_empty_pool(job: Job, pool: Pool, context: PrometheusContext, inventory: Inventory) -> list[Diagnosis]:
    """Return the links of a job that has no active target. The last one says why."""
    search = search_of(job, context)
    links = [] if search is None else check_discovery(job, search, inventory)
    if any(link.result != "ok" for link in links):
        return links
    filters = list(relabeling_filters(job, context))
    if pool.invalid:
        message = "Prometheus rejects the address or a label of the targets after relabeling"
        remedy = "Make __address__ a host and port, without a scheme or a path. The log of Prometheus has the error."
        cause = TARGETS.failed("InvalidTarget", message, remedy, job.relabelings_field)
    elif pool.discovered and filters:
        cause = _dropped(filters)
    elif search is None:
        message = "Service discovery has returned no target"
        remedy = "If there should be one, read the discovery errors in the log of Prometheus."
        cause = TARGETS.note("NothingDiscovered", message, remedy)
    else:
        message = "The objects exist, but Prometheus has not discovered them"
        remedy = "Check that its ServiceAccount may list and watch them, and that it reaches the API server."
        cause = TARGETS.failed(NOT_DISCOVERED, message, remedy)
    return [*links, cause]


def relabeling_filters(job: Job, context: PrometheusContext) -> Iterator[tuple[str, RelabelConfig]]:
    """Yield the user's steps that can drop a target, in their order and with their fields."""
    classes = context.spec.scrape_classes
    desired = job.spec.scrape_class
    inherited = next((c.relabelings for c in classes if c.name == desired or (c.default and not desired)), ())
    for field, steps in (("scrapeClass.relabelings", inherited), (job.relabelings_field, job.relabelings)):
        for index, step in enumerate(steps):
            if step.action.lower() in _FILTERS:
                yield f"{field}[{index}]", step


def _dropped(filters: Sequence[tuple[str, RelabelConfig]]) -> Diagnosis:
    steps = [f"{field} ({step.action} {step.regex or step.target_label})" for field, step in filters]
    message = f"Relabeling drops every target: {' or '.join(steps)}"
    field = filters[0][0] if len(filters) == 1 and filters[0][0].startswith("spec.") else ""
    remedy = "Correct the step, or the labels that it reads. Its regex must match the whole value."
    return TARGETS.failed(DROPPED, message, remedy, field)


def with_label_values(
    cause: Diagnosis, filters: Iterable[tuple[str, RelabelConfig]], dropped: Sequence[Mapping[str, str]]
) -> Diagnosis:
    """Add what the steps read, given the discovered labels of the targets that they have dropped."""
    values = []
    sources = dict.fromkeys(name for _, step in filters for name in step.source_labels)
    for name in sources:
        found = sorted({labels[name] for labels in dropped if labels.get(name)})
        if found:
            values.append(f"{name} is {format_names(found, 3)}")
        elif dropped and name.startswith("__meta_"):  # an earlier step may set any other label
            values.append(f"{name} is not set")
    return replace(cause, message="; ".join([cause.message, *values]))
