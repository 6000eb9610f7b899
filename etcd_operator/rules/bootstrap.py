"""The first start of a cluster, and pods that cannot start while there is no quorum."""

from __future__ import annotations

import msgspec

from common.control.outcome import REQUEUE_SOON_SECONDS, join_names, proceed, wait
from common.control.plan import Delete, Plan, Step
from etcd_operator.observation.calls import ConfirmClaimsStay
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.evidence import deletion_releases_data
from etcd_operator.observation.members import ObservedPod


def await_garbage_collection(observed: Observation) -> Plan | None:
    """A resource that was deleted and made anew at once finds the former one's objects, which go in a moment.

    What they say of the members would have this cluster wait for data that goes with them.
    """
    if not observed.former:
        return None
    message = f"{join_names(observed.former)} of a deleted resource of this name has yet to go"
    return wait("WaitingForFormer", message, REQUEUE_SOON_SECONDS)


def delete_stuck_pods(observed: Observation) -> Plan | None:
    """A pod of an outdated template that cannot start never will, and no health can be waited for first.

    A StatefulSet keeps such pods for ever, also after its template was mended (kubernetes/kubernetes #67250). Only pods
    whose container does not run are taken (it may have started since: hence the resourceVersion), and none that holds
    data in itself once there may be some, or that keeps a terminating PVC from being deleted.
    """
    if observed.has_quorum or (
        observed.ephemeral and observed.bootstrapped and not observed.recovery_state.restored_but_not_serving
    ):
        return None
    stuck = [
        p
        for p in observed.pods
        if p.outdated and p.complaint and not p.terminating and not deletion_releases_data(observed, p.name)
    ]
    if not stuck:
        return None
    message = f"{join_names([p.name for p in stuck])} cannot start from an outdated template"
    plan = proceed("Starting", message, *(delete_pod(observed, p) for p in stuck))
    if observed.ephemeral or observed.never_had_volumes:
        return plan
    confirm = Step(ConfirmClaimsStay(tuple(p.name for p in stuck)), message, quiet=True)
    return msgspec.structs.replace(plan, steps=(confirm, *plan.steps))


def bootstrap(observed: Observation) -> Plan | None:
    """All members start at once with one list, and decide between themselves that they are a cluster."""
    if observed.bootstrapped:
        return None
    return wait("Creating", f"the members start for the first time{observed.pod_problems}")


def delete_pod(observed: Observation, pod: ObservedPod) -> Delete:
    """Delete a pod, unless it has changed since it was observed."""
    return Delete("v1", "Pod", observed.key.namespace, pod.name, pod.uid, pod.resource_version or None)
