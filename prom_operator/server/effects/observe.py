"""Poll the servers in the background for selected objects without effect, so that no reconcile waits.

A check requests a reconcile only if a verdict has changed. That reconcile reports it in the object's status.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable, Mapping, Sequence
from typing import Protocol

from common.sdk import Key, World
from common.sdk.control import Diagnosis
from prom_operator.config.errors import ResourceRef
from prom_operator.server.effects.observe_monitors import MonitorEffects
from prom_operator.server.effects.observe_notifications import NotificationEffects
from prom_operator.server.effects.observe_rules import RuleEffects
from prom_operator.server.names import AGENT, ALERTMANAGER, RULER, SERVER, SHARD, ServerNames
from prom_operator.server.observation import Workload
from prom_operator.server.observe import running_pods
from prom_operator.server.observe_api import PodApi, pod_api
from prom_operator.server.reloads.observe_reloader import Unreachable

log = logging.getLogger(__name__)

INTERVAL_SECONDS = 30.0

Verdicts = Mapping[ResourceRef, Diagnosis | None]
"""None if there is nothing to report. An object that is absent has no verdict yet, and keeps its status."""


class Effects(Protocol):
    """The check of one kind of object on one server, which may remember earlier polls."""

    async def poll(self, observed: Workload, shards: Sequence[PodApi], world: World) -> Verdicts:
        """Return the verdicts that one pod of each shard allows now. Raises Unreachable."""


_CHECKS: Mapping[ServerNames, Sequence[Callable[[], Effects]]] = {
    SERVER: (MonitorEffects, RuleEffects),
    AGENT: (MonitorEffects,),
    ALERTMANAGER: (NotificationEffects,),
    RULER: (RuleEffects,),
}


class EffectChecks:
    """Polls each server while it selects something and has running pods."""

    def __init__(self) -> None:
        self._tasks: dict[Key, asyncio.Task[None]] = {}
        self._observed: dict[Key, Workload] = {}
        self._verdicts: dict[Key, Verdicts] = {}

    def observe(self, observed: Workload, world: World) -> Verdicts:
        """Return the latest verdicts. There are none outside a running operator."""
        key = observed.key
        is_reachable = world.enqueue is not None and not observed.spec.listen_local and running_pods(key, world)
        if not is_reachable or observed.names not in _CHECKS or not observed.selected:
            self._observed.pop(key, None)
            return {}
        self._observed[key] = observed
        if key not in self._tasks:
            self._tasks[key] = asyncio.create_task(self._poll_forever(key, world))
        return self._verdicts.get(key, {})

    async def _poll_forever(self, key: Key, world: World) -> None:
        try:
            checks = [create() for create in _CHECKS[self._observed[key].names]] if key in self._observed else []
            while key in self._observed and world.resource(key) is not None:
                for check in checks:
                    await self._poll(check, self._observed.get(key), world)
                await asyncio.sleep(INTERVAL_SECONDS)
        finally:
            for known in (self._tasks, self._observed, self._verdicts):
                known.pop(key, None)

    async def _poll(self, check: Effects, observed: Workload | None, world: World) -> None:
        if observed is None or not (shards := _one_pod_per_shard(observed, world)):
            return
        try:
            found = await check.poll(observed, shards, world)
        except Unreachable:
            return  # the conditions of the server report that
        except Exception:
            log.warning(
                "Cannot check the effect of the selected objects", extra={"key": str(observed.key)}, exc_info=True
            )
            return
        before = self._verdicts.get(observed.key, {})
        selected = {item.ref for item in observed.selected}
        after = {ref: verdict for ref, verdict in {**before, **found}.items() if ref in selected}
        self._verdicts[observed.key] = after
        if after != before:
            world.requeue(observed.key)


def _one_pod_per_shard(observed: Workload, world: World) -> list[PodApi]:
    """Return the oldest ready pod of each shard, or nothing if a shard has none: its targets would seem to be gone."""
    ready = (pod for pod in running_pods(observed.key, world) if pod.ready and pod.status.pod_ip)
    newest_first = sorted(ready, key=lambda pod: pod.metadata.creation_timestamp, reverse=True)
    addresses = {pod.metadata.labels.get(SHARD, "0"): pod.status.pod_ip for pod in newest_first}
    shards = [str(number) for number in range(observed.shard_count)]
    if not addresses.keys() >= set(shards):
        return []
    return [pod_api(observed, addresses[shard]) for shard in shards]
