"""Finds the monitors without any target, and why. Only their Services and pods are listed, and none is watched."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any
from urllib.parse import urlencode

from common.sdk import World
from common.sdk.control import Diagnosis
from common.sdk.kube import Forbidden, Lookup
from prom_operator.api.shared import LabelSelector
from prom_operator.config.errors import ResourceRef
from prom_operator.config.prometheus.context import PrometheusContext
from prom_operator.config.prometheus.fragment import Monitor
from prom_operator.config.prometheus.kubernetes_sd import selector_text
from prom_operator.diagnosis.discovery import discovery_context, search_of
from prom_operator.diagnosis.inventory import Listed, Unknown
from prom_operator.diagnosis.pools import (
    POOL_METRICS,
    TARGETS,
    Pool,
    explain_empty_pool,
    parse_pools,
    without_endpoints,
)
from prom_operator.diagnosis.scrape_job import MonitorSpec, jobs_of
from prom_operator.server.observation import Workload
from prom_operator.server.observe_api import PodApi

POLLS_BETWEEN_DIAGNOSES = 10
"""A monitor that stays empty costs a few lists each time."""
_FILTER = urlencode({"name[]": POOL_METRICS}, doseq=True)  # older releases ignore it

_Query = tuple[type[Listed], str | None, str]


class MonitorEffects:
    """A monitor is reported from its second poll without targets, since discovery and new pods take a moment."""

    def __init__(self) -> None:
        self._empty_polls: dict[ResourceRef, tuple[object, int]] = {}
        """The spec of each empty monitor, and the number of polls that have found it so."""

    async def poll(
        self, observed: Workload, shards: Sequence[PodApi], world: World
    ) -> Mapping[ResourceRef, Diagnosis | None]:
        """Return the verdicts that one pod of each shard allows now. Raises Unreachable."""
        monitors = [item for item in observed.selected if isinstance(item, Monitor)]
        if not monitors or world.lookup is None:
            return {}
        pools = parse_pools([await shard.read(f"/metrics?{_FILTER}") for shard in shards])
        context = discovery_context(observed.meta.namespace, observed.spec)
        lists = _Lists(world.lookup)
        verdicts: dict[ResourceRef, Diagnosis | None] = {}
        earlier, self._empty_polls = self._empty_polls, {}
        for monitor in monitors:
            spec: Any = monitor.spec
            jobs = jobs_of(monitor.ref, spec)
            if any(job.name in pools and pools[job.name].active for job in jobs):
                verdicts[monitor.ref] = None
            elif all(job.name in pools for job in jobs):
                polled, count = earlier.get(monitor.ref, (None, 0))
                count = count + 1 if polled == spec else 1
                self._empty_polls[monitor.ref] = (spec, count)
                if count % POLLS_BETWEEN_DIAGNOSES == 2:
                    verdicts[monitor.ref] = await _diagnose(monitor.ref, spec, pools, context, lists)
        return verdicts


async def _diagnose(
    monitor: ResourceRef, spec: MonitorSpec, pools: Mapping[str, Pool], context: PrometheusContext, lists: _Lists
) -> Diagnosis | None:
    """Return the cause of the first job, unless any job may be empty on purpose or could not be checked.

    The monitor's owner reads the result, so it describes no object of another namespace.
    """
    if not (jobs := jobs_of(monitor, spec)):
        return without_endpoints(spec)
    search = search_of(jobs[0], context)
    namespaces = [monitor.namespace] if search is None else list(search.namespaces)
    inventory = _Inventory(lists, namespaces)
    chains = [await lists.complete(partial(explain_empty_pool, j, pools[j.name], context, inventory)) for j in jobs]
    if not all(chain[-1].is_problem for chain in chains):
        return None
    if namespaces == [monitor.namespace]:
        return chains[0][-1]
    remedy = f"Run `triad why -n {monitor.namespace} {monitor.kind.lower()}/{monitor.name}`."
    return TARGETS.failed("NoTargetFound", "The monitor has no target", remedy)


class _NotListed(Exception):
    """A chain needs a list that has not been read yet."""

    def __init__(self, query: _Query) -> None:
        self.query = query


class _Lists:
    """The lists of one poll. The chains are synchronous, so one is repeated until it has all that it asks for."""

    def __init__(self, lookup: Lookup) -> None:
        self._lookup = lookup
        self.known: dict[_Query, list[Any] | None] = {}
        """None if RBAC denies the list."""

    async def complete[Result](self, chain: Callable[[], Result]) -> Result:
        while True:
            try:
                return chain()
            except _NotListed as missing:
                self.known[missing.query] = await self._read(*missing.query)

    async def _read(self, type_: type[Listed], namespace: str | None, selector: str) -> list[Any] | None:
        try:
            return await self._lookup.live_list(type_.RESOURCE, namespace or "", type_, selector)
        except Forbidden:
            return None


class _Inventory:
    """Shows a chain only the namespaces that its monitor searches."""

    is_complete = True

    def __init__(self, lists: _Lists, namespaces: Sequence[str | None]) -> None:
        self._lists = lists
        self._namespaces = namespaces

    def find[T: Listed](self, type_: type[T], namespace: str | None, selector: LabelSelector) -> Sequence[T]:
        query = (type_, namespace, selector_text(selector))
        if None not in self._namespaces and namespace not in self._namespaces:
            raise Unknown("The monitor does not search this namespace")
        if query not in self._lists.known:
            raise _NotListed(query)
        if (found := self._lists.known[query]) is None:
            raise Unknown(f"The operator may not list {type_.RESOURCE.plural}")
        return found
