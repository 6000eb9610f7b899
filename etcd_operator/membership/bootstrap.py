"""The first start of a cluster."""

from __future__ import annotations

from common.sdk import Delete, Plan, wait
from common.sdk.control import REQUEUE_SOON_SECONDS, ServiceState, join_names
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.observation import MemberPod


def await_garbage_collection(observed: Observation) -> Plan | None:
    """Wait until the objects of a deleted resource of the same name are gone.

    Their member list would make this cluster wait for data that is being deleted.
    """
    if not observed.former:
        return None
    message = f"Waiting for garbage collection of {join_names(observed.former)} from a deleted resource of this name"
    return wait("WaitingForFormer", message, REQUEUE_SOON_SECONDS)


def bootstrap(observed: Observation) -> Plan | None:
    """Wait while the initial members, which all start with the same member list, form the cluster."""
    if observed.bootstrapped:
        return None
    if (failure := _failed_first_start(observed)) is not None:
        return failure
    message = f"Waiting for the members to start for the first time{observed.pod_problems}"
    if observed.client_service is ServiceState.CLOSED and any(pod.ready for pod in observed.pods):
        message += f". Service {observed.key.name}-client is closed until the operator reaches a quorum"
    return wait("Creating", message)


def _failed_first_start(observed: Observation) -> Plan | None:
    """Report a quorum that was lost before it was recorded. The survivors keep the others from starting again."""
    lost = [pod.name for pod in observed.pods if pod.lost_initial_data]
    survivors = [pod.name for pod in observed.pods if not pod.lost_initial_data]
    if not lost or not survivors or observed.replicas - len(lost) > observed.replicas // 2:
        return None
    return wait(
        "FirstStartFailed",
        f"The data of {join_names(lost)} was lost during the first start. If clients have used the cluster, save a "
        f"snapshot of a survivor. To start empty, delete the pod and any PVC of {join_names(survivors)}",
    )


def delete_pod(observed: Observation, pod: MemberPod) -> Delete:
    """Delete a pod, unless it has changed since it was observed."""
    return Delete("v1", "Pod", observed.key.namespace, pod.name, pod.uid, pod.resource_version or None)
