"""Finds the members that get new resources, and the memory that they use."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from msgspec.structs import replace

from common.sdk import Pod, StatefulSet, World
from common.sdk.kube import pod_address
from common.sdk.resize import Workloads, observe_resizes
from etcd_operator.api.ports import METRICS_PORT
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.observe_metrics import read_metrics
from etcd_operator.rollout.resize import RESIZE


async def with_resizes(
    observed: Observation, stateful_set: StatefulSet | None, pods: Sequence[Pod], world: World
) -> Observation:
    """Add the resizes, whose pods are not outdated. A standby and an import restart pods by their own rules."""
    if stateful_set is None or observed.is_standby or observed.importing:
        return observed
    workloads = Workloads([stateful_set], pods, current=[pod.name for pod in observed.pods if not pod.outdated])
    resizes = await observe_resizes(RESIZE, workloads, world, partial(used_memory, observed, world))
    judged = (replace(pod, outdated=resizes.needs_restart(pod.name, outdated=pod.outdated)) for pod in observed.pods)
    return replace(observed, resizes=resizes, pods=tuple(judged))


async def used_memory(observed: Observation, world: World, name: str) -> int:
    """Return the resident memory of a member, which includes the mapped pages of its database; 0 if unknown."""
    pod = observed.pod(name)
    if pod is None or not pod.address:
        return 0
    metrics = await read_metrics(pod_address(world.route, observed.key.namespace, name, pod.address), METRICS_PORT)
    return 0 if metrics is None else metrics.resident_bytes
