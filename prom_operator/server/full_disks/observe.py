"""Read the write counters and the data size of the pods in the background, so that no reconcile waits."""

from __future__ import annotations

import asyncio
import math
from urllib.parse import quote, urlencode

from msgspec.structs import replace

from common.sdk import POD, ContainerStatus, Key, Pod, World
from common.sdk.kube import parse_values
from prom_operator.server.full_disks.observation import (
    DATA_METRICS,
    OLDEST_SAMPLE,
    SIZE_DELETIONS,
    WAL_COUNTERS,
    WAL_SIZE,
    MetricsEndpoint,
    PodWrites,
    WriteCounters,
    metrics_port,
)
from prom_operator.server.full_disks.silences import SILENCE_COUNTERS, SILENCE_COUNTERS_SINCE, SilenceWrites
from prom_operator.server.names import ALERTMANAGER, ALL_SERVERS, RULER
from prom_operator.server.observation import Workload
from prom_operator.server.reloads.observe_reloader import Listener, Unreachable, read_metrics
from prom_operator.server.workload.pod import route_prefix

INTERVAL_SECONDS = 20.0
FAILING_INTERVAL_SECONDS = 2.0
"""The samples that a pod accepts between the end of a failure and its restart are lost."""
_METRICS = (*WAL_COUNTERS, *SILENCE_COUNTERS, *DATA_METRICS, SIZE_DELETIONS, OLDEST_SAMPLE)
_FILTER = urlencode([("name[]", name) for name in _METRICS])  # older releases ignore it
USAGE_STEP = 1.01
"""A reconcile is requested when the data, above MIN_USAGE_BYTES, has changed by about this factor."""
MIN_USAGE_BYTES = 16 << 20


class WriteChecks:
    """Checks each resource while it has ready pods, and requests a reconcile only if a result has changed."""

    def __init__(self) -> None:
        self._tasks: dict[Key, asyncio.Task[None]] = {}
        self._targets: dict[Key, MetricsEndpoint] = {}
        self._results: dict[Key, dict[tuple[str, int], PodWrites]] = {}
        """By the UID of the pod and the restart count of its server."""

    def observe(self, observed: Workload, world: World, *, tls: bool) -> tuple[PodWrites, ...] | None:
        """Return the latest results. Returns None outside a running operator."""
        key = observed.key
        if observed.names is ALERTMANAGER and not _reports_saved_silences(observed):
            self._targets.pop(key, None)
            return ()
        if world.enqueue is None:
            return None
        pods = self._pods(key, world)
        if observed.spec.listen_local and not any(self._has_failed(key, pod) for pod in pods):
            self._targets.pop(key, None)
            return tuple(PodWrites(pod.metadata.name, problem="spec.listenLocal is set") for pod in pods)
        if pods:
            self._targets[key] = _endpoint(observed, tls=tls)
            if key not in self._tasks:
                self._tasks[key] = asyncio.create_task(self._check_forever(key, world))
        return tuple(self._known(key, pod) for pod in pods)

    def _pods(self, key: Key, world: World) -> list[Pod]:
        """Return the ready pods. One whose writes have failed is followed for as long as its server runs."""
        pods: list[Pod] = world.owned(key, POD)
        reachable = (pod for pod in pods if pod.status.pod_ip and pod.metadata.deletion_timestamp is None)
        return [
            pod for pod in reachable if pod.ready or (_server(key, pod).state.running and self._has_failed(key, pod))
        ]

    def _has_failed(self, key: Key, pod: Pod) -> bool:
        known = self._results.get(key, {}).get(_process(key, pod))
        return known is not None and known.has_failed

    def _known(self, key: Key, pod: Pod) -> PodWrites:
        """A pod that has answered keeps its endpoint, because an edit of the spec applies only to the next one."""
        writes_type = SilenceWrites if ALL_SERVERS[key.kind] is ALERTMANAGER else PodWrites
        known = self._results.get(key, {}).get(_process(key, pod)) or writes_type(pod.metadata.name)
        return (
            known if known.counters else replace(known, endpoint=self._targets[key]._replace(address=pod.status.pod_ip))
        )

    async def _check_forever(self, key: Key, world: World) -> None:
        try:
            while key in self._targets and world.resource(key) is not None and (pods := self._pods(key, world)):
                before = [self._known(key, pod) for pod in pods]
                after = await asyncio.gather(*map(_check, before))
                self._results[key] = {_process(key, pod): new for pod, new in zip(pods, after, strict=True)}
                if list(map(_verdict, before)) != list(map(_verdict, after)):
                    world.requeue(key)
                failing = any(writes.has_failed and not writes.has_resumed for writes in after)
                await asyncio.sleep(FAILING_INTERVAL_SECONDS if failing else INTERVAL_SECONDS)
        finally:
            for known in (self._tasks, self._targets, self._results):
                known.pop(key, None)


def _reports_saved_silences(observed: Workload) -> bool:
    """Without a PVC, the saved silences do not outlive the pod in any case."""
    has_counters = observed.version is None or observed.version >= SILENCE_COUNTERS_SINCE
    return has_counters and observed.pvc_template is not None


def _endpoint(observed: Workload, *, tls: bool) -> MetricsEndpoint:
    prefix = "" if observed.names is RULER else quote(route_prefix(observed.spec))
    counters = SILENCE_COUNTERS if observed.names is ALERTMANAGER else WAL_COUNTERS
    return MetricsEndpoint("", metrics_port(observed.names), tls, f"{prefix}/metrics?{_FILTER}", counters)


async def _check(known: PodWrites) -> PodWrites:
    assert known.endpoint is not None  # noqa: S101 - set for every pod that is checked
    try:
        return known.answered(await read_counters(known.endpoint))
    except Unreachable as error:
        return known.unanswered(str(error))


async def read_counters(endpoint: MetricsEndpoint) -> WriteCounters:
    """Return the counters of a server, or raise Unreachable."""
    body = await read_metrics(endpoint.address, Listener(endpoint.port, endpoint.tls), endpoint.path)
    values = parse_values(body, _METRICS)
    if not values.keys() >= set(endpoint.counters):
        raise Unreachable(f"no metric {endpoint.counters[0]} on port {endpoint.port}")
    failed, attempted = (values[name] for name in endpoint.counters)
    used = sum(values.get(name, 0) for name in DATA_METRICS)
    return WriteCounters(
        failed=failed,
        attempted=attempted,
        used=int(used) if WAL_SIZE in values and math.isfinite(used) else None,
        size_deletions=values.get(SIZE_DELETIONS, 0),
        oldest_sample=values.get(OLDEST_SAMPLE, 0),
    )


def _verdict(writes: PodWrites) -> tuple[object, ...]:
    used = writes.counters and int(math.log(max(writes.counters.used or 0, MIN_USAGE_BYTES), USAGE_STEP))
    deletions = writes.counters and writes.counters.size_deletions
    return writes.failing, writes.has_failed, writes.problem, used, deletions


def _server(key: Key, pod: Pod) -> ContainerStatus:
    return pod.container(ALL_SERVERS[key.kind].container)


def _process(key: Key, pod: Pod) -> tuple[str, int]:
    return pod.metadata.uid, _server(key, pod).restart_count
