"""Check the reloads of running pods in the background, so that no reconcile waits for a pod.

Every change that can cause a reload also causes a reconcile. Checks are frequent after one and then become rare. They
request a reconcile only if a result has changed.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable, Collection, Sequence

from common.sdk import STATEFUL_SET, Key, Pod, World
from prom_operator.server.observe import running_pods
from prom_operator.server.reloads.observation import FAILED_OUTCOMES, Outcome, PodReload, ReloadHistory
from prom_operator.server.reloads.observe_reloader import Unreachable, find_listener, read_reloader

log = logging.getLogger(__name__)

MIN_INTERVAL_SECONDS = 2.0
MAX_INTERVAL_SECONDS = 300.0
UNDECIDED_INTERVAL_SECONDS = 5.0  # the reloaders of adopted pods retry this often
FAILED_INTERVAL_SECONDS = 30.0  # the fix may be a file that no watch reports
MAX_CONCURRENT_CHECKS = 16  # for each resource, so that its pods cannot hold up those of another


class ReloadChecks:
    """The checks of all resources that have running pods."""

    def __init__(self) -> None:
        self._checkers: dict[Key, _Checker] = {}

    def __len__(self) -> int:
        return len(self._checkers)

    def observe(self, key: Key, world: World, *, tls: bool) -> tuple[PodReload, ...] | None:
        """Return the latest results, and check again soon. Returns None outside a running operator."""
        if world.enqueue is None:
            return None
        if not running_pods(key, world):
            return ()
        if (checker := self._checkers.get(key)) is None:
            checker = self._checkers[key] = _Checker(key, world, lambda: self._checkers.pop(key))
        checker.changed(tls=tls)
        return checker.results()


class _Checker:
    """Checks the pods of one resource until it has none."""

    def __init__(self, key: Key, world: World, on_end: Callable[[], object]) -> None:
        self._key = key
        self._world = world
        self._on_end = on_end
        self._loop = asyncio.get_running_loop()
        self._histories: dict[str, ReloadHistory] = {}
        """By the UID of the pod."""
        self._tls = False
        self._changed_at = 0.0
        self._timer: asyncio.TimerHandle | None = None
        self._task: asyncio.Task[None] | None = None

    def results(self) -> tuple[PodReload, ...]:
        pods = running_pods(self._key, self._world)
        return tuple(self._history(pod).result for pod in pods if pod.ready or pod.metadata.uid in self._histories)

    def changed(self, *, tls: bool) -> None:
        self._tls = tls
        self._changed_at = self._loop.time()
        if self._task is None:
            self._check_within(MIN_INTERVAL_SECONDS)

    def _history(self, pod: Pod) -> ReloadHistory:
        return self._histories.get(pod.metadata.uid) or ReloadHistory(PodReload(pod.metadata.name))

    def _check_within(self, seconds: float) -> None:
        due = self._loop.time() + seconds
        if self._timer is not None:
            if self._timer.when() <= due:
                return
            self._timer.cancel()
        self._timer = self._loop.call_at(due, self._start)

    def _start(self) -> None:
        self._timer = None
        pods = running_pods(self._key, self._world)
        if not pods or self._world.resource(self._key) is None:
            self._on_end()
            return
        self._task = self._loop.create_task(self._check_all(pods))
        self._task.add_done_callback(self._finish)

    def _finish(self, task: asyncio.Task[None]) -> None:
        self._task = None
        if not task.cancelled() and (error := task.exception()) is not None:
            log.warning("Cannot check the reloads", extra={"key": str(self._key)}, exc_info=error)
        self._check_within(check_interval(self._histories.values(), self._loop.time() - self._changed_at))

    async def _check_all(self, pods: Sequence[Pod]) -> None:
        slots = asyncio.Semaphore(MAX_CONCURRENT_CHECKS)
        checked = await asyncio.gather(*(self._check(pod, slots) for pod in pods))
        before = self.results()
        self._histories = {pod.metadata.uid: new for pod, new in zip(pods, checked, strict=True) if new is not None}
        if self.results() != before:
            self._world.requeue(self._key)

    async def _check(self, pod: Pod, slots: asyncio.Semaphore) -> ReloadHistory | None:
        meta = pod.metadata
        stateful_set = self._world.store(STATEFUL_SET).get(meta.namespace, meta.name.rpartition("-")[0])
        if not pod.ready or not pod.status.pod_ip or stateful_set is None:
            # Reloads fail while a server starts, so the next reading must not be compared with an earlier one.
            known = self._histories.get(meta.uid)
            return None if known is None or known.result.outcome is Outcome.PENDING else ReloadHistory(known.result)
        if (listener := find_listener(stateful_set, tls=self._tls)) is None:
            return ReloadHistory(PodReload(meta.name, Outcome.NOT_EXPOSED))
        try:
            async with slots:
                return self._history(pod).answered(await read_reloader(pod.status.pod_ip, listener))
        except Unreachable as error:
            return self._history(pod).missed(str(error))


def check_interval(histories: Collection[ReloadHistory], seconds_since_change: float) -> float:
    """Return the seconds until the next check. The interval doubles with each check after a change."""
    longest = MAX_INTERVAL_SECONDS
    if any(history.undecided for history in histories):
        longest = UNDECIDED_INTERVAL_SECONDS
    elif any(history.result.outcome in FAILED_OUTCOMES for history in histories):
        longest = FAILED_INTERVAL_SECONDS
    return max(MIN_INTERVAL_SECONDS, min(seconds_since_change, longest))
