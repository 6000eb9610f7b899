"""Replace a pod that a bad edit left down, once the edit is fixed.

The StatefulSet controller waits for that pod forever with the policy OrderedReady. Before Kubernetes 1.37 it also does
so with Parallel, if the feature MaxUnavailableStatefulSet is on. Source: kubernetes/kubernetes #67250 and #137409.
While last_replica.py holds a rollout, the controller replaces no pod at all.
"""

from __future__ import annotations

from common.sdk import POD, Delete, Plan, Reason, Step
from prom_operator.server.calls import ResumeRollout
from prom_operator.server.full_disks.rollouts import full_stateful_sets
from prom_operator.server.observation import Workload
from prom_operator.server.workload.observation import ServerPod, Shard, is_on_delete

REPLACING_STUCK_POD = "ReplacingStuckPod"


def replace_stuck_pods(observed: Workload) -> Plan:
    """Delete at most one pod of each shard: one that is not ready, is outdated, and blocks the rollout."""
    steps = []
    reasons = []
    full = full_stateful_sets(observed)
    for shard in observed.shards:
        pod = _pod_to_replace(observed, shard)
        if shard.number >= observed.shard_count or shard.name in full or pod is None:
            continue
        name = pod.name
        why = f"Deleting pod {name}: it has an outdated template and is not ready, which blocks the rollout"
        reasons.append(Reason(REPLACING_STUCK_POD, why))
        if not shard.pinned and "rollingUpdate" not in shard.update_strategy and pod.ordinal < shard.previous:
            # Without a partition, the controller would recreate this pod with the previous template.
            call = ResumeRollout(shard.name, shard.uid, shard.resource_version, 0)
            steps.append(Step(call, f"Setting the partition of StatefulSet {shard.name} to 0"))
        else:
            delete = Delete(POD.api_version, POD.kind, observed.meta.namespace, name, pod.uid, pod.resource_version)
            steps.append(Step(delete, why))
    return Plan(tuple(steps), reasons=tuple(reasons))


def _pod_to_replace(observed: Workload, shard: Shard) -> ServerPod | None:
    return _down_pod(observed, shard) if observed.holds_rollout(shard) else _stuck_pod(shard)


def _down_pod(observed: Workload, shard: Shard) -> ServerPod | None:
    """Return a pod for which a held rollout waits, and which the new template may repair."""
    if shard.deleting or shard.adoption is not None or not shard.generation_observed or observed.hibernates:
        return None
    down = (pod for pod in shard.pods if not (pod.ready or pod.terminating or pod.node_lost))
    return max(
        (pod for pod in down if pod.outdated and observed.partition <= pod.ordinal < shard.desired), default=None
    )


def _stuck_pod(shard: Shard) -> ServerPod | None:
    """Return the first pod that the controller waits for, if it is outdated and the new template has not failed."""
    if shard.deleting or shard.adoption is not None or is_on_delete(shard.update_strategy):
        return None
    ready = {pod.ordinal for pod in shard.pods if pod.ready}
    if not shard.generation_observed or shard.available != len(ready):  # the controller may still act
        return None
    down = [ordinal for ordinal in range(shard.desired) if ordinal not in ready]
    if not down or any(pod.terminating for pod in shard.pods):
        return None
    first = down[0] if shard.pod_management == "OrderedReady" else down[-1]
    waiting = sorted(pod for pod in shard.pods if pod.ordinal in down and pod.ordinal >= first)
    if (
        waiting
        and waiting[0].ordinal == first >= max(shard.partition, shard.own_partition)
        and all(pod.outdated for pod in waiting)
    ):
        return waiting[0]
    return None
