"""Read the WAL counters and the data size of ready Prometheus pods in the background, so that no reconcile waits."""

from __future__ import annotations

import asyncio
import math
import re
from urllib.parse import quote, urlencode

from common.sdk import POD, Key, Pod, World
from prom_operator.server.objects.pod import route_prefix
from prom_operator.server.observation.workload import Workload
from prom_operator.server.observation.writes import DATA_METRICS, WAL_SIZE, PodWrites, WalCounters
from prom_operator.server.observe.reloader import Listener, Unreachable, read_metrics

INTERVAL_SECONDS = 20.0
PORT = 9090
_COUNTERS = ("prometheus_tsdb_wal_writes_failed_total", "prometheus_tsdb_wal_page_flushes_total")
"""Agents export them too."""
_METRICS = (*_COUNTERS, *DATA_METRICS)
_FILTER = urlencode([("name[]", name) for name in _METRICS])  # older releases ignore it
_SAMPLE = re.compile(rf"^({'|'.join(_METRICS)}) ([0-9]+(?:\.[0-9]+)?(?:e\+[0-9]+)?)$".encode(), re.MULTILINE)
USAGE_STEP, MIN_USAGE_BYTES = 1.01, 16 << 20
"""A reconcile is requested when the data, above this minimum, has changed by about this factor."""


class WriteChecks:
    """Checks each resource while it has ready pods, and requests a reconcile only if a result has changed."""

    def __init__(self) -> None:
        self._tasks: dict[Key, asyncio.Task[None]] = {}
        self._targets: dict[Key, tuple[Listener, str]] = {}
        self._results: dict[Key, dict[str, PodWrites]] = {}
        """By the UID of the pod."""

    def observe(self, observed: Workload, world: World, *, tls: bool) -> tuple[PodWrites, ...] | None:
        """Return the latest results. Returns None outside a running operator."""
        key, pods = observed.key, _ready_pods(observed.key, world)
        if world.enqueue is None:
            return None
        if observed.spec.listen_local:
            self._targets.pop(key, None)
            return tuple(PodWrites(pod.metadata.name, problem="spec.listenLocal is set") for pod in pods)
        if pods:
            self._targets[key] = Listener(PORT, tls), f"{quote(route_prefix(observed.spec))}/metrics?{_FILTER}"
            if key not in self._tasks:
                self._tasks[key] = asyncio.create_task(self._check_forever(key, world))
        return tuple(self._known(key, pod) for pod in pods)

    def _known(self, key: Key, pod: Pod) -> PodWrites:
        return self._results.get(key, {}).get(pod.metadata.uid) or PodWrites(pod.metadata.name)

    async def _check_forever(self, key: Key, world: World) -> None:
        try:
            while key in self._targets and world.resource(key) is not None and (pods := _ready_pods(key, world)):
                before = [self._known(key, pod) for pod in pods]
                target = self._targets[key]
                after = await asyncio.gather(*(_check(p, b, *target) for p, b in zip(pods, before, strict=True)))
                self._results[key] = {pod.metadata.uid: new for pod, new in zip(pods, after, strict=True)}
                if list(map(_verdict, before)) != list(map(_verdict, after)):
                    world.requeue(key)
                await asyncio.sleep(INTERVAL_SECONDS)
        finally:
            for known in (self._tasks, self._targets, self._results):
                known.pop(key, None)


async def _check(pod: Pod, known: PodWrites, listener: Listener, path: str) -> PodWrites:
    try:
        return known.answered(await read_wal_counters(pod.status.pod_ip, listener, path))
    except Unreachable as error:
        return known.unanswered(str(error))


async def read_wal_counters(address: str, listener: Listener, path: str) -> WalCounters:
    """Return the counters of the Prometheus at a pod's IP address, or raise Unreachable."""
    body = await read_metrics(address, listener, path)
    values = {name.decode(): float(value) for name, value in _SAMPLE.findall(body)}
    if not values.keys() >= set(_COUNTERS):
        raise Unreachable(f"no WAL metrics on port {listener.port}")
    failed, attempted = (values[name] for name in _COUNTERS)
    used = sum(values.get(name, 0) for name in DATA_METRICS)
    return WalCounters(failed, attempted, int(used) if WAL_SIZE in values and math.isfinite(used) else None)


def _verdict(writes: PodWrites) -> tuple[bool | None, bool, str, int | None]:
    used = writes.counters and int(math.log(max(writes.counters.used or 0, MIN_USAGE_BYTES), USAGE_STEP))
    return writes.failing, writes.has_failed, writes.problem, used


def _ready_pods(key: Key, world: World) -> list[Pod]:
    pods: list[Pod] = world.owned(key, POD)
    return [pod for pod in pods if pod.ready and pod.status.pod_ip and pod.metadata.deletion_timestamp is None]
