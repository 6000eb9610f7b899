"""The first start of a cluster, and pods that cannot start while there is no quorum."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.objects.closed_service import ServiceState
from common.control.outcome import REQUEUE_SOON_SECONDS, join_names
from common.sdk import Delete, Plan, Step, proceed, wait
from etcd_operator.observation.calls import ConfirmClaimsStay
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.evidence import deletion_releases_data
from etcd_operator.observation.members import ObservedPod


def await_garbage_collection(observed: Observation) -> Plan | None:
    """Wait until the objects of a deleted resource of the same name are gone.

    Their member list would make this cluster wait for data that is being deleted.
    """
    if not observed.former:
        return None
    message = f"Waiting for garbage collection of {join_names(observed.former)} from a deleted resource of this name"
    return wait("WaitingForFormer", message, REQUEUE_SOON_SECONDS)


def delete_stuck_pods(observed: Observation) -> Plan | None:
    """Without a quorum, delete pods that cannot start from an outdated template.

    A StatefulSet never replaces them, even once the template is fixed (kubernetes/kubernetes #67250). The
    resourceVersion protects a pod that has started since. Pods that may hold data in an emptyDir, or that keep a
    terminating PVC alive, stay.
    """
    if observed.has_quorum or (
        observed.ephemeral and observed.bootstrapped and not observed.recovery_state.restored_but_not_serving
    ):
        return None
    stuck = [
        p
        for p in observed.pods
        if p.outdated and p.complaint and not p.terminating and not deletion_releases_data(observed, p.name)
        if not observed.resizes.blocker_of(p.name)
    ]
    if not stuck:
        return None
    message = f"Recreating pod {join_names([p.name for p in stuck])}: it cannot start from its outdated template"
    plan = proceed("Starting", message, *(delete_pod(observed, p) for p in stuck))
    if observed.ephemeral or observed.never_had_volumes:
        return plan
    confirm = Step(ConfirmClaimsStay(tuple(p.name for p in stuck)), message, quiet=True)
    return replace(plan, steps=(confirm, *plan.steps))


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


def delete_pod(observed: Observation, pod: ObservedPod) -> Delete:
    """Delete a pod, unless it has changed since it was observed."""
    return Delete("v1", "Pod", observed.key.namespace, pod.name, pod.uid, pod.resource_version or None)
