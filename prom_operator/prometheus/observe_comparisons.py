"""Compare the replicas in the background, so that no reconcile waits for a pod."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial

from msgspec.structs import replace

from common.sdk import CustomResource, Key, World
from prom_operator.prometheus.arguments import receives_samples
from prom_operator.prometheus.observation import Observation
from prom_operator.server.comparison import observe_replicas
from prom_operator.server.comparison.losses import Scope
from prom_operator.server.comparison.observation import Comparison, Phase
from prom_operator.server.observation import Workload
from prom_operator.server.observe import Observe
from prom_operator.server.observe_api import pod_api
from prom_operator.server.selection.selectors import is_config_unmanaged
from prom_operator.server.workload.observation import ServerPod, Shard

STOPPED_POLL_SECONDS = 30.0
MATCHES_TO_RESUME = 2
"""A target that is briefly down for all replicas must not end a stop."""


@dataclass
class _Run:
    """The comparison for one template of one StatefulSet."""

    template_digest: str
    result: Comparison | None = None
    pods: Sequence[tuple[str, str]] = ()
    """The UID and address of the pods that `task` asks."""
    task: asyncio.Task[None] | None = None

    def cancel(self) -> None:
        if self.task is not None:
            self.task.cancel()


def with_comparisons(observe: Observe) -> Observe:
    """Extend the observation of a Prometheus with the results, and start the comparisons that are due."""
    runs: dict[Key, dict[str, _Run]] = {}

    async def observe_and_compare(key: Key, resource: CustomResource, world: World) -> Workload:
        observed = await observe(key, resource, world)
        if world.enqueue is None or not isinstance(observed, Observation) or observed.is_copy:
            return observed
        previous = runs.pop(key, {})
        current = {}
        for shard in observed.active_shards:
            if (record := shard.comparison) is None or record.template_digest != shard.template_digest:
                continue
            is_known = shard.uid in previous and previous[shard.uid].template_digest == shard.template_digest
            current[shard.uid] = previous.pop(shard.uid) if is_known else _Run(shard.template_digest)
            _follow_pods(current[shard.uid], observed, shard, world)
        for obsolete in previous.values():
            obsolete.cancel()
        if current:
            runs[key] = current
        for gone in [other for other in runs if world.custom[other.kind].get(other.namespace, other.name) is None]:
            del runs[gone]
        results = {uid: run.result for uid, run in current.items() if run.result is not None}
        return replace(observed, comparisons=results)

    return observe_and_compare


def _follow_pods(run: _Run, observed: Observation, shard: Shard, world: World) -> None:
    """Start again whenever other pods are to be compared."""
    pods = shard.pods_to_compare
    identities = [(pod.uid, pod.address) for pod in pods]
    if identities == run.pods:
        return
    run.cancel()
    run.pods = identities
    is_stopped = shard.comparison is not None and shard.comparison.phase is Phase.STOPPED
    run.task = asyncio.create_task(_compare(run, observed, pods, world, is_stopped=is_stopped)) if pods else None


async def _compare(
    run: _Run, observed: Observation, pods: Sequence[ServerPod], world: World, *, is_stopped: bool
) -> None:
    """After a loss, keep comparing: its cause may be fixed without another rollout."""
    key = observed.key
    *others, updated = pods
    apis = [pod_api(observed, pod.address) for pod in others]
    scope = _scope(observed, changes_version=any(pod.version != updated.version for pod in others))
    compare = partial(observe_replicas.compare, updated.name, pod_api(observed, updated.address), apis, scope)

    def report(result: Comparison) -> None:
        if result != run.result:
            run.result = result
            world.requeue(key)

    if not is_stopped:
        report(result := await compare(observe_replicas.POLL_SECONDS))
        if not result.losses:
            return
    matches = 0
    while matches < MATCHES_TO_RESUME and world.resource(key) is not None:
        await asyncio.sleep(STOPPED_POLL_SECONDS)
        result = await compare(STOPPED_POLL_SECONDS)
        matches = matches + 1 if result.matches else 0
        if result.losses or matches == MATCHES_TO_RESUME:
            report(result)


def _scope(observed: Observation, *, changes_version: bool) -> Scope:
    has_retained_shards = len(observed.shards) > observed.shard_count
    return Scope(
        has_rules=not observed.is_agent,
        has_history=observed.pvc_template is not None,
        receives_samples=receives_samples(observed.spec),
        changes_version=changes_version,
        awaits_fallback=observed.keeps_v2_defaults and not (is_config_unmanaged(observed.spec) or has_retained_shards),
    )
