"""Rules that only wait and report: no quorum, members down and steady state."""

from __future__ import annotations

from common.sdk import Plan, wait
from common.sdk.control import join_names
from etcd_operator.api import v1
from etcd_operator.api.versions import AUTH_LOG_CHANGED_IN
from etcd_operator.auth.rules import warn_operator_denied
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.bootstrap import bootstrap
from etcd_operator.membership.evidence import unverified_voters
from etcd_operator.membership.links import describe_down
from etcd_operator.quorum_loss.lost_record import unaccounted_pods
from etcd_operator.quorum_loss.quorum import count_lost_voters, quorum_is_lost
from etcd_operator.restore.first_data import may_start_over
from etcd_operator.tls.rules import handshake_failure

HEALTH_CHECK_SECONDS = 30.0
CLUSTER_VERSION_POLL_SECONDS = 4.0
_DATA_LOSS_ADVICE = (
    "Restore a snapshot in place with an EtcdRestore, or into a new cluster. To start empty instead, delete this "
    "resource and its PVCs, and then recreate it"
)


def await_members(observed: Observation) -> Plan | None:
    """Wait for members that are down but still have their volumes: the kubelet restarts them."""
    starting = [m.pod for m in observed.joining if not m.alive and m.pod]
    if starting:
        return wait("Creating", f"Waiting for {join_names(starting)} to start for the first time")
    down = [m for m in observed.members if not m.alive and m.pod]
    if not down:
        return None
    return wait("MembersDown", describe_down(down) + observed.pod_problems)


def steady_state(observed: Observation) -> Plan:
    """Requeue for the next health check, and sooner while the cluster version is unknown: no event announces it."""
    can_be_asked = all(version.line >= AUTH_LOG_CHANGED_IN for version in observed.versions())
    agree = observed.protocol.line is not None or not can_be_asked
    return Plan(requeue_after=HEALTH_CHECK_SECONDS if agree else CLUSTER_VERSION_POLL_SECONDS)


def diagnose(observed: Observation) -> Plan:
    """Report the members of a cluster in which no other rule runs."""
    if observed.is_standby or observed.operations.hibernation.stopped:
        return Plan(requeue_after=HEALTH_CHECK_SECONDS)
    return bootstrap(observed) or await_quorum(observed) or await_members(observed) or steady_state(observed)


def await_quorum(observed: Observation) -> Plan | None:
    """Wait for a quorum, and report a loss only once a majority of the volumes is proven empty.

    Deleting pods here can destroy data (coreos/etcd-operator #1323, #1467, #1684, #1972, #2110). A real loss requires
    manual action, because any recovery from it discards acknowledged writes.
    """
    if observed.has_quorum:
        return None
    if (denied := warn_operator_denied(observed) or handshake_failure(observed)) is not None:
        return wait(denied.code, denied.message)
    if quorum_is_lost(observed):
        lost, voters = count_lost_voters(observed)
        if lost == voters:
            return wait("DataLost", f"All {voters} members lost their data. {_DATA_LOSS_ADVICE}")
        message = f"{lost} of {voters} members lost their data. {_DATA_LOSS_ADVICE}"
        return wait("QuorumLost", message + _rebuild_advice(observed))
    if observed.record is not None and observed.record.is_placeholder and observed.restores.survivors:
        return wait("WaitingForMembers", _describe_survivors(observed))
    if observed.record is not None and not observed.record.cluster_id and observed.claims:
        starts_over = may_start_over(observed) and not observed.was_available
        remedy = "the cluster starts as a new one" if starts_over else "restore a snapshot with an EtcdRestore"
        return wait(
            "WaitingForMembers",
            "Found PVCs of an earlier cluster with this name, and its members are not responding yet. If the "
            "data is not needed, delete this resource and the PVCs to start empty. If none of them has data, " + remedy,
        )
    if observed.foreign:
        return wait(
            "ForeignData",
            f"{join_names(observed.foreign)} reports a different cluster ID than the recorded one. If you "
            f"restored the data manually, delete ConfigMap {observed.key.name}-members to adopt it",
        )
    if unverified := unverified_voters(observed):
        return wait(
            "WaitingForMembers",
            f"No quorum. The PVC of {join_names(unverified)} was deleted or recreated; waiting for the pod to "
            f"start and report whether the data is still there{observed.pod_problems}",
        )
    message = f"No quorum. The volumes still exist; waiting for the members to return{observed.pod_problems}"
    return wait("WaitingForMembers", message)


def _rebuild_advice(observed: Observation) -> str:
    if observed.ephemeral or observed.key.kind != v1.KIND.key or observed.spec.recovery.quorum_loss == "Rebuild":
        return ""
    return ". Both discard the data of the surviving members. To keep it, set spec.recovery.quorumLoss to Rebuild"


def _describe_survivors(observed: Observation) -> str:
    survivors = join_names(sorted(survivor.pod for survivor in observed.restores.survivors))
    message = f"No quorum. Found the data of an earlier cluster with this name on {survivors}"
    unaccounted = unaccounted_pods(observed)
    if not unaccounted:
        return f"{message}; waiting for its other members{observed.pod_problems}"
    return (
        f"{message}; waiting for {join_names(unaccounted)}, which may have newer data. If such a pod cannot be "
        f"fixed, delete its PVC and the pod to give up that data{observed.pod_problems}"
    )
