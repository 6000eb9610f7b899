"""Give running replicas another data volume: one at a time, and only with consent if they leave a PVC behind.

The StatefulSet controller never replaces a pod that lacks a PVC of its claim templates. It fails to update that pod,
and then does not get to the higher ordinals, not even to create them. So the operator deletes these pods, from the
lowest ordinal up. Source: kubernetes/kubernetes #141876, and stateful_set_control.go.
"""

from __future__ import annotations

from common.sdk import POD, Delete, Plan, Reason, Step, admitted_steps, format_names
from common.sdk.control import refuse_unless_accepted
from common.sdk.operations import OPERATION_WAITS, operation_waits
from prom_operator.server.calls import ConfirmReplicas
from prom_operator.server.observation import Workload
from prom_operator.server.operations.observation import started_rollouts
from prom_operator.server.rollout.last_replica import lost_node_obstacle
from prom_operator.server.rollout.resumes import resumed_rollout
from prom_operator.server.workload.observation import ServerPod, Shard

CHANGING_VOLUMES = "ChangingVolumes"


def refuse_abandoning_pvcs(observed: Workload) -> None:
    """Raise Refused for an edit after which the pods would start without the data on their PVCs."""
    desired = observed.pvc_template and observed.pvc_template["metadata"]["name"]
    accepted = observed.accepted_pvc_template
    edited = accepted is not None and accepted["metadata"]["name"] != desired
    shards = (shard for shard in observed.active_shards if edited or shard.adoption is not None)
    volumes = ((claim["metadata"]["name"], shard.name) for shard in shards for claim in shard.claim_templates)
    stems = {f"{volume}-{stateful_set}" for volume, stateful_set in volumes if volume != desired}
    pvcs = sorted(pvc.name for pvc in observed.owned_claims if pvc.name.rpartition("-")[0] in stems and not pvc.waits)
    if pvcs:
        message = (
            f"the pods would start without the data on PVC {format_names(pvcs)}. To keep it, restore "
            "volumeClaimTemplate with its previous name; its size and storageClassName can change"
        )
        refuse_unless_accepted(observed.meta, Reason("AbandonedVolumes", message, "spec.storage"))


def replace_pods_without_pvcs(observed: Workload) -> Plan | None:
    """Delete the next pod that does not mount the PVC that its StatefulSet has for it."""
    if observed.hibernates:
        return None
    for shard in observed.active_shards:
        if shard.pods_without_pvc and not shard.deleting:
            return _replace(observed, shard, min(shard.pods_without_pvc))
    return None


def _replace(observed: Workload, shard: Shard, pod: ServerPod) -> Plan:
    name = pod.name
    why = f"Restarting pod {name} on PVC {observed.pvc_name(name)}"
    if pod.stopping:
        return Plan(reasons=(Reason(CHANGING_VOLUMES, why),))
    if (node := lost_node_obstacle(shard)) or pod.terminating:
        return Plan(reasons=(Reason(OPERATION_WAITS, f"The rollout of {shard.name} waits for {node or name}"),))
    if awaited := _awaited_pods(shard, pod):
        message = f"Waiting for {format_names(awaited)} to be available before restarting {name} on a new volume"
        return Plan(reasons=(Reason(CHANGING_VOLUMES, message),))
    operation = resumed_rollout(observed, shard) or next(started_rollouts([shard]))
    if (blocker := observed.gate.blocker(operation)) is not None:
        return Plan(reasons=(operation_waits(operation, blocker),))
    peers = tuple(other.name for other in sorted(shard.pods) if other.ready and other != pod)
    check = Step(ConfirmReplicas((), peers), f"Checking that the other replicas of {shard.name} are ready", quiet=True)
    delete = Step(Delete(POD.api_version, POD.kind, observed.meta.namespace, name, pod.uid), why)
    return Plan((check, *admitted_steps([delete], observed.key, operation)), reasons=(Reason(CHANGING_VOLUMES, why),))


def _awaited_pods(shard: Shard, pod: ServerPod) -> list[str]:
    """Return the pods that must be available first. One with a higher ordinal cannot be recreated before this one."""
    ready = {other.ordinal for other in shard.pods if other.ready}
    starting = {other.ordinal for other in shard.pods if other.starting and pod.ready}
    awaited = (set(range(pod.ordinal)) - ready) | starting
    if not awaited and shard.available < len(ready):
        awaited = ready - {pod.ordinal}
    return [f"{shard.name}-{ordinal}" for ordinal in sorted(awaited)]
