"""Faults of etcd members: deleted pods, killed or suspended processes, and lost volumes."""

from __future__ import annotations

import os
import signal
from collections.abc import Mapping
from typing import Any

from kubernetes.client.exceptions import ApiException

from tests.chaos.faults.fault import Draw, Fault, InjectedFault
from tests.chaos.node import freeze, thaw
from tests.chaos.target import NotApplicable, Target


def kill_pod(target: Target, draw: Draw) -> InjectedFault:
    """Delete a member's pod, with or without its grace period."""
    pod = target.pod_at(draw.place)
    grace = 0 if draw.variant < 0.6 else None
    _delete(target, pod["metadata"], grace)
    return InjectedFault(f"pod {_name(pod)} deleted" + ("" if grace is None else " without grace"))


def kill_leader(target: Target, draw: Draw) -> InjectedFault:
    """Delete the leader's pod without a grace period."""
    pod = target.leader()
    _delete(target, pod["metadata"], 0)
    return InjectedFault(f"leader pod {_name(pod)} deleted without grace")


def kill_all_pods(target: Target, draw: Draw) -> InjectedFault:
    """Delete all pods, as a node pool restart does. This lost data in coreos/etcd-operator #1972."""
    pods = target.pods()
    for pod in pods:
        _delete(target, pod["metadata"], 0 if draw.variant < 0.5 else None)
    return InjectedFault(f"all {len(pods)} pods deleted at once")


def kill_process(target: Target, draw: Draw) -> InjectedFault:
    """Send SIGKILL to one etcd process, as the OOM killer does."""
    pod = target.pod_at(draw.place)
    os.kill(target.process(pod), signal.SIGKILL)
    return InjectedFault(f"etcd of {_name(pod)} killed (SIGKILL)")


def kill_all_processes(target: Target, draw: Draw) -> InjectedFault:
    """Send SIGKILL to all etcd processes at once, as in a power failure."""
    pods = target.pods()
    for pid in [target.process(pod) for pod in pods]:
        os.kill(pid, signal.SIGKILL)
    return InjectedFault(f"etcd of all {len(pods)} members killed at once (SIGKILL)")


def stall_process(target: Target, draw: Draw) -> InjectedFault:
    """Suspend a member. It keeps its connections open and does not respond, as with a hung disk."""
    pod = target.leader() if draw.variant < 0.5 else target.pod_at(draw.place)
    pid = target.process(pod)
    freeze(pid)
    return InjectedFault(f"etcd of {_name(pod)} suspended (SIGSTOP)", lambda: thaw(pid))


def lose_volume(target: Target, draw: Draw) -> InjectedFault:
    """Delete a member's PVC and pod, if the others have quorum. The member cannot return under its ID."""
    pod = target.pod_at(draw.place)
    if not target.has_quorum_without(pod):
        raise NotApplicable(f"the members other than {_name(pod)} have no quorum")
    claims = [
        volume["persistentVolumeClaim"]["claimName"]
        for volume in pod["spec"]["volumes"]
        if "persistentVolumeClaim" in volume
    ]
    for claim in claims:
        target.cluster.delete("v1", "PersistentVolumeClaim", target.etcd.namespace, claim)
    _delete(target, pod["metadata"], 0)
    target.volumes_lost.add(_name(pod))
    return InjectedFault(f"PVC and pod of {_name(pod)} deleted")


def _delete(target: Target, metadata: Mapping[str, Any], grace: int | None) -> None:
    path = target.cluster.path("v1", "Pod", metadata["namespace"], metadata["name"])
    options: dict[str, Any] = {"preconditions": {"uid": metadata["uid"]}}
    if grace is not None:
        options["gracePeriodSeconds"] = grace
    try:
        target.cluster.request("DELETE", path, options)
    except ApiException as error:
        if error.status not in (404, 409):
            raise


def _name(pod: Mapping[str, Any]) -> str:
    return str(pod["metadata"]["name"])


FAULTS = (
    Fault("pod killed", kill_pod, weight=4),
    Fault("leader's pod killed", kill_leader, weight=3),
    Fault("all pods killed", kill_all_pods),
    Fault("process killed", kill_process, weight=3, local=True),
    Fault("all processes killed", kill_all_processes, local=True),
    Fault("member stands still", stall_process, seconds=(2, 15), weight=3, local=True),
    Fault("volume lost", lose_volume, weight=4, alone=True),
)
