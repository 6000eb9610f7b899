"""How the members of a simulated cluster follow their pods. Pure."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from msgspec.structs import replace

from etcd_operator.api.versions import AUTH_LOG_CHANGED_IN, Version
from etcd_operator.cluster.observation import MIN_CONNECTED_SECONDS, Observation
from etcd_operator.membership.observation import DataFault, Member, MemberPod, VolumeState
from etcd_operator.rollout.restarts import STALL_TIMEOUT_SECONDS


def version_of(observed: Observation, pod: MemberPod) -> Version | None:
    """Return the version that a pod runs. For a member that does not respond, this is inferred from the others."""
    member = observed.member_of(pod.name)
    release = observed.template_release
    if member is not None and member.version is not None:
        return member.version
    deployed = None if release is None else release[0]
    return next((v for v in observed.versions() if pod.outdated and v != deployed), deployed)


def is_starting(observed: Observation, member: Member) -> bool:
    """Whether a member that does not respond yet is expected to."""
    pod = observed.pod(member.pod)
    return pod is not None and not pod.failure_reason and member.pod_seconds < STALL_TIMEOUT_SECONDS


def with_stopped(observed: Observation, before: Observation) -> Observation:
    """Stop the members whose pod or PVC has gone since `before`."""
    pods = {pod.uid for pod in observed.pods}
    pvcs = {pvc.uid for pvc in observed.claims}
    stopped = {pod.name for pod in before.pods if pod.uid not in pods}
    emptied = stopped if observed.ephemeral else {pvc.pod for pvc in before.claims if pvc.uid not in pvcs}
    members = []
    for member in observed.members:
        if member.started and member.pod in emptied:
            members.append(replace(member, alive=False, leader=False, volume=VolumeState.GONE))
        elif member.pod in stopped:
            members.append(replace(member, alive=False, leader=False))
        else:
            members.append(member)
    return replace(observed, members=tuple(members))


def able_to_start(observed: Observation, pods: Collection[str]) -> set[str]:
    """Return those of these pods that exist, and have a member with its data."""
    intact = (m for m in observed.members if m.volume not in (VolumeState.GONE, VolumeState.STRANDED))
    return {member.pod for member in intact if member.pod in pods and observed.pod(member.pod) is not None}


def with_started(observed: Observation, versions: Mapping[str, Version | None]) -> Observation:
    """Start the members of these pods, each with its version."""
    members = (
        replace(m, alive=True, started=True, version=versions[m.pod], volume=VolumeState.THERE)
        if m.pod in versions
        else m
        for m in observed.members
    )
    pods = (
        replace(p, ready=True, failure_reason="", sign=DataFault.NONE, needs=None) if p.name in versions else p
        for p in observed.pods
    )
    return replace(observed, members=tuple(members), pods=tuple(pods))


def in_agreement(observed: Observation) -> Observation:
    """Elect a leader if there is none, let the members catch up, and derive the cluster version."""
    leader = observed.leader or min((m for m in observed.voters if m.alive), key=lambda m: m.ordinal, default=None)
    index = max((m.raft_index for m in observed.members), default=0)
    members = tuple(
        replace(m, leader=m is leader, raft_index=index, cut_off=False, storage=None, pod_seconds=MIN_CONNECTED_SECONDS)
        if m.alive
        else m
        for m in observed.members
    )
    protocol = observed.protocol
    lines = {version.line for version in observed.versions()}
    if lines and all(m.alive for m in members) and (protocol.downgrade_to is None or lines == {protocol.line}):
        line = min(lines) if min(lines) >= AUTH_LOG_CHANGED_IN else None
        protocol = replace(protocol, line=line, downgrade_to=None)
    return replace(observed, members=members, protocol=protocol)
