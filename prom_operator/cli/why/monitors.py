"""The chain of a ServiceMonitor, PodMonitor, Probe or ScrapeConfig on a server that selects it.

The server is asked first: a job that has targets needs no list of Services and pods.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import cache

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import CustomResource
from common.sdk.control import Diagnosis
from common.sdk.doctor import Account, Unreadable, denied_permissions, describe_permissions, permissions
from prom_operator.cli.discovery import ROLES
from prom_operator.cli.why.inspection import Inspection, Server
from prom_operator.config.errors import ResourceRef
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.diagnosis.discovery import Search, check_discovery, discovery_context, search_of
from prom_operator.diagnosis.pools import (
    DROPPED,
    NOT_DISCOVERED,
    POOL_METRICS,
    RBAC,
    TARGETS,
    Pool,
    discovery_forbidden,
    explain_empty_pool,
    not_loaded,
    parse_pools,
    relabeling_filters,
    with_label_values,
    without_endpoints,
)
from prom_operator.diagnosis.scrape_job import Job, jobs_of
from prom_operator.diagnosis.scrapes import ALL_SAMPLES_DROPPED, Target, check_scrapes


class _Targets(Struct, rename="camel"):
    active_targets: list[Target] | None = None
    dropped_targets: list[Target] | None = None


class _Series(Struct):
    metric: dict[str, str]


class _Vector(Struct):
    result: list[_Series]


class _Answer[Data](Struct):
    data: Data


def diagnose(inspection: Inspection, monitor: CustomResource, server: Server) -> Iterator[Diagnosis]:
    """Follow each job of a monitor. One broken job beside a working one is a warning."""
    ref = ResourceRef(monitor.kind.resource.kind, monitor.metadata.namespace, monitor.metadata.name)
    chains = [list(follow_job(inspection, job, server)) for job in jobs_of(ref, monitor.spec)]
    if not chains:
        yield without_endpoints(monitor.spec)
    has_effect = any(all(link.result != "failed" for link in chain) for chain in chains)
    for link in (link for chain in chains for link in chain):
        yield replace(link, result="warning") if has_effect and link.result == "failed" else link


def follow_job(inspection: Inspection, job: Job, server: Server) -> Iterator[Diagnosis]:
    """Follow one job to its first broken link. If the server cannot be asked, the Kubernetes objects still can."""
    context = discovery_context(server.ref.namespace, server.spec)
    search = search_of(job, context)
    try:
        if targets := active_targets(inspection, job, server):
            yield from check_scrapes(job, targets, emptied_targets(server))
        else:
            yield from _without_targets(inspection, job, server, context, search)
    except Unreadable as error:
        links = [] if search is None else check_discovery(job, search, inspection.inventory)
        yield from links
        if all(link.result == "ok" for link in links):
            yield from _denied(server, search)
            yield TARGETS.not_checked(str(error))


def active_targets(inspection: Inspection, job: Job, server: Server) -> list[Target]:
    """Return the targets of a job on all shards. Raises Unreadable."""
    return _active_by_pool(server, "" if inspection.is_survey else job.name).get(job.name, [])


@cache
def _active_by_pool(server: Server, pool: str) -> dict[str, list[Target]]:
    """Releases before 2.42 ignore `scrapePool`, and answer with every pool."""
    by_pool = defaultdict(list)
    for answer in server.ask_json(_Answer[_Targets], "/api/v1/targets", {"state": "active", "scrapePool": pool}):
        for target in answer.data.active_targets or ():
            by_pool[target.scrape_pool].append(target)
    return dict(by_pool)


@cache
def emptied_targets(server: Server) -> set[frozenset[object]]:
    """Return the labels of the targets whose samples are all dropped. An agent answers no queries."""
    if server.ref.kind != "Prometheus":
        return set()
    answers = server.ask_json(_Answer[_Vector], "/api/v1/query", {"query": ALL_SAMPLES_DROPPED})
    series = (item.metric for answer in answers for item in answer.data.result)
    return {frozenset(pair for pair in labels.items() if pair[0] != "__name__") for labels in series}


@cache
def _pools(server: Server) -> dict[str, Pool]:
    return parse_pools(server.ask("/metrics", {"name[]": POOL_METRICS}))


def _without_targets(
    inspection: Inspection, job: Job, server: Server, context: PrometheusContext, search: Search | None
) -> list[Diagnosis]:
    if (pool := _pools(server).get(job.name)) is None:
        return [not_loaded(job, server.ref, server.cluster.argument)]
    *links, cause = explain_empty_pool(job, pool, context, inspection.inventory)
    if cause.reason not in (NOT_DISCOVERED, DROPPED):
        return [*links, cause]
    denied = list(_denied(server, search))
    if any(link.is_problem for link in denied):
        return [*links, *denied]
    if cause.reason == DROPPED:
        with suppress(Unreadable):
            dropped = _dropped(inspection, job, server, search)
            cause = with_label_values(cause, relabeling_filters(job, context), dropped)
    return [*links, *denied, cause]


def _denied(server: Server, search: Search | None) -> Iterator[Diagnosis]:
    """Check the permissions for a search, unless the server has other credentials than its ServiceAccount's."""
    if search is None or server.spec.api_server_config is not None:
        return
    account = Account(server.ref.namespace, server.spec.service_account_name or "default")
    needed = permissions("list watch", *ROLES[search.role])
    for scope in search.namespaces:
        try:
            missing = denied_permissions(server.reads.api, needed, scope, account)
        except Unreadable as error:
            yield RBAC.not_checked(str(error))
            continue
        if missing:
            yield discovery_forbidden(server.ref, str(account), describe_permissions(missing), scope)


def _dropped(inspection: Inspection, job: Job, server: Server, search: Search | None) -> Sequence[dict[str, str]]:
    """Return the discovered labels of the dropped targets that the selector has kept."""
    answers = server.ask_json(_Answer[_Targets], "/api/v1/targets", {"state": "dropped", "scrapePool": job.name})
    targets = (target.discovered_labels for answer in answers for target in answer.data.dropped_targets or ())
    own = [labels for labels in targets if labels.get("job") == job.name]
    if search is None:
        return own
    selected = {(item.metadata.namespace, item.metadata.name) for item in search.find(inspection.inventory)}
    name = f"__meta_kubernetes_{search.type.RESOURCE.kind.lower()}_name"
    return [labels for labels in own if (labels.get("__meta_kubernetes_namespace"), labels.get(name)) in selected]
