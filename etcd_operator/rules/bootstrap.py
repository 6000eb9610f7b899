"""The first start, and every later time at which no quorum answers."""

from __future__ import annotations

import msgspec

from common.control.plan import Delete, Plan, Step
from etcd_operator.care.calls import ConfirmClaimsStay
from etcd_operator.evidence import releases_data, unverified_voters
from etcd_operator.membership import lost_for_good, quorum_is_lost
from etcd_operator.observation import Observation, PodSeen
from etcd_operator.rules.auth import members_deny
from etcd_operator.rules.outcome import SOON, named, steps, wait


def await_former(seen: Observation) -> Plan | None:
    """A resource that was deleted and made anew at once finds the former one's objects, which go in a moment.

    What they say of the members would have this cluster wait for data that goes with them.
    """
    if not seen.former:
        return None
    said = f"{named(seen.former)} of a deleted resource of this name has yet to go"
    return wait("WaitingForFormer", said, SOON)


def free_stuck_pods(seen: Observation) -> Plan | None:
    """A pod of an outdated template that cannot start never will, and no health can be waited for first.

    A StatefulSet keeps such pods for ever, also after its template was mended (kubernetes/kubernetes #67250). Only pods
    whose container does not run are taken (it may have started since: hence the resourceVersion), and none that holds
    data in itself once there may be some, or that keeps a terminating PVC from being deleted.
    """
    if seen.known or (seen.ephemeral and seen.bootstrapped and not seen.progress.unserved):
        return None
    stuck = [
        p for p in seen.pods if p.outdated and p.complaint and not p.terminating and not releases_data(seen, p.name)
    ]
    if not stuck:
        return None
    why = f"{named([p.name for p in stuck])} cannot start from an outdated template"
    plan = steps("Starting", why, *(_delete(seen, p) for p in stuck))
    if seen.ephemeral or seen.never_stored:
        return plan
    confirm = Step(ConfirmClaimsStay(tuple(p.name for p in stuck)), why, quiet=True)
    return msgspec.structs.replace(plan, steps=(confirm, *plan.steps))


def bootstrap(seen: Observation) -> Plan | None:
    """All members start at once with one list, and decide between themselves that they are a cluster."""
    if seen.bootstrapped:
        return None
    return wait("Creating", f"the members start for the first time{seen.complaints}")


def await_quorum(seen: Observation) -> Plan | None:
    """No quorum answers. All pods down at once is not a loss: their volumes are there, so wait for them.

    Earlier operators deleted pods here and lost the data [coreos/etcd-operator #1323, #1467, #1684, #1972, #2110]. Only
    when the volumes of a majority are proven to be empty is it a loss, and then only a person can say what to do: any
    way on from there forgets writes that were acknowledged.
    """
    if seen.known:
        return None
    if (denied := members_deny(seen)) is not None:
        return wait(denied.code, denied.message)
    if quorum_is_lost(seen):
        lost, voters = lost_for_good(seen)
        if lost == voters:
            return wait("DataLost", f"the data of all {voters} members is gone; {_WAY_OUT}")
        return wait("QuorumLost", f"the data of {lost} of {voters} members is gone; {_WAY_OUT}")
    if seen.record is not None and not seen.record.cluster_id and seen.claims:
        return wait(
            "WaitingForMembers",
            "volumes of an earlier cluster of this name were found, and its members do not answer yet; "
            "if those volumes hold nothing that is needed, delete this resource and them to start anew",
        )
    if seen.foreign:
        return wait(
            "ForeignData",
            f"{named(seen.foreign)} answers with the data of another cluster than the one that was written down; if a "
            f"person restored that by hand, delete the ConfigMap {seen.key.name}-members, and it is taken on",
        )
    if unverified := unverified_voters(seen):
        return wait(
            "WaitingForMembers",
            f"No quorum answers. The PVC of {named(unverified)} was deleted or recreated; waiting for the pod to start "
            f"and report whether the data is still there{seen.complaints}",
        )
    said = f"no quorum answers; the volumes are there, so the members are waited for{seen.complaints}"
    return wait("WaitingForMembers", said)


_WAY_OUT = "restore a snapshot into a new cluster, or delete this resource and create it anew to start empty"


def _delete(seen: Observation, pod: PodSeen) -> Delete:
    return Delete("v1", "Pod", seen.key.namespace, pod.name, pod.uid, pod.resource_version or None)
