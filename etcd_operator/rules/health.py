"""Rules that only wait and report: paused, no quorum, members down and steady state."""

from __future__ import annotations

from common.control.outcome import join_names, wait
from common.control.plan import Plan
from etcd_operator.api.versions import AUTH_LOG_CHANGED_IN
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.evidence import unverified_voters
from etcd_operator.rules.auth import warn_operator_denied
from etcd_operator.rules.quorum import count_lost_voters, quorum_is_lost

HEALTH_CHECK_SECONDS = 30.0
CLUSTER_VERSION_POLL_SECONDS = 4.0
_DATA_LOSS_ADVICE = "restore a snapshot into a new cluster, or delete this resource and create it anew to start empty"


def await_members(observed: Observation) -> Plan | None:
    """A member that is down with its volume is the kubelet's to bring back."""
    starting = [m.pod for m in observed.joining if not m.alive and m.pod]
    if starting:
        return wait("Creating", f"{join_names(starting)} starts for the first time")
    down = [m.pod for m in observed.members if not m.alive and m.pod]
    if not down:
        return None
    return wait("MembersDown", f"no answer from {join_names(down)}{observed.pod_problems}")


def steady_state(observed: Observation) -> Plan:
    """All is as wanted; look at its health from time to time.

    The members agree on the version of the cluster seconds after the last of them is well, and no event tells of it.
    """
    can_be_asked = all(version.line >= AUTH_LOG_CHANGED_IN for version in observed.versions())
    agree = observed.protocol.line is not None or not can_be_asked
    return Plan(requeue_after=HEALTH_CHECK_SECONDS if agree else CLUSTER_VERSION_POLL_SECONDS)


def paused(observed: Observation) -> Plan | None:
    """A person works on the cluster: change nothing, heal nothing, go on reporting."""
    return wait("Paused", "spec.paused is set; nothing is changed", 30.0) if observed.spec.paused else None


def await_quorum(observed: Observation) -> Plan | None:
    """No quorum answers. All pods down at once is not a loss: their volumes are there, so wait for them.

    Earlier operators deleted pods here and lost the data [coreos/etcd-operator #1323, #1467, #1684, #1972, #2110]. Only
    when the volumes of a majority are proven to be empty is it a loss, and then only a person can say what to do: any
    way on from there forgets writes that were acknowledged.
    """
    if observed.has_quorum:
        return None
    if (denied := warn_operator_denied(observed)) is not None:
        return wait(denied.code, denied.message)
    if quorum_is_lost(observed):
        lost, voters = count_lost_voters(observed)
        if lost == voters:
            return wait("DataLost", f"the data of all {voters} members is gone; {_DATA_LOSS_ADVICE}")
        return wait("QuorumLost", f"the data of {lost} of {voters} members is gone; {_DATA_LOSS_ADVICE}")
    if observed.record is not None and not observed.record.cluster_id and observed.claims:
        return wait(
            "WaitingForMembers",
            "volumes of an earlier cluster of this name were found, and its members do not answer yet; "
            "if those volumes hold nothing that is needed, delete this resource and them to start anew",
        )
    if observed.foreign:
        return wait(
            "ForeignData",
            f"{join_names(observed.foreign)} answers with the data of another cluster than the one that was "
            f"written down; if a person restored that by hand, delete the ConfigMap {observed.key.name}-members, "
            "and it is taken on",
        )
    if unverified := unverified_voters(observed):
        return wait(
            "WaitingForMembers",
            f"No quorum answers. The PVC of {join_names(unverified)} was deleted or recreated; waiting for the "
            f"pod to start and report whether the data is still there{observed.pod_problems}",
        )
    message = f"no quorum answers; the volumes are there, so the members are waited for{observed.pod_problems}"
    return wait("WaitingForMembers", message)
