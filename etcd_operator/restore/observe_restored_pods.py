"""Finds the pods that differ from the newest template only in the restore that they started with."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from common.sdk import JsonDict, Pod, StatefulSet, World
from common.sdk.kube import read_revisions
from common.sdk.workload import decode_spec
from etcd_operator.cluster.observation import Observation
from etcd_operator.restore.restored_pods import differs_only_in_restore


async def with_restored_pods(
    observed: Observation, stateful_set: StatefulSet | None, pods: Sequence[Pod], world: World
) -> Observation:
    """Count them as up to date. An emptyDir member keeps the restore in its template instead."""
    outdated = {pod.name for pod in observed.pods if pod.outdated and pod.address and not pod.failure_reason}
    if stateful_set is None or not outdated or not observed.recovery_state.last_id or observed.ephemeral:
        return observed
    revisions = {pod.metadata.name: pod.revision for pod in pods if pod.metadata.name in outdated}
    templates = await read_revisions(world.lookup, observed.key.namespace, revisions.values())
    newest = decode_spec(stateful_set, JsonDict)["template"]
    equal = {revision for revision, template in templates.items() if differs_only_in_restore(template, newest)}
    judged = (
        replace(pod, outdated=False, lacks_only_revision=True) if revisions.get(pod.name) in equal else pod
        for pod in observed.pods
    )
    return replace(observed, pods=tuple(judged))
