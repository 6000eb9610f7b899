"""Substitutes for what the user cannot observe: the members, and the certificates in Secrets. Pure."""

from __future__ import annotations

from collections.abc import Mapping

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from common.sdk.certificates import ROTATE_CA, simulated_ca
from etcd_operator.api.v1 import EtcdMember
from etcd_operator.api.versions import parse_version
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.state import pod_of_url
from etcd_operator.membership.observation import ClusterProtocol, Member
from etcd_operator.workload.observe import pod_ordinal


class _LegacyMembers(Struct, frozen=True):
    ready: list[str] | None = None


class _Condition(Struct, frozen=True):
    type: str = ""
    status: str = ""


class Report(Struct, rename="camel", frozen=True):
    """The operator's last report on the members, in the status of any cluster kind. Only v1 names the leader."""

    members: list[EtcdMember] | _LegacyMembers = []
    current_version: str = ""
    conditions: list[_Condition] = []

    @classmethod
    def of(cls, status: Mapping[str, object]) -> Report:
        """Read a status. One that cannot be read says nothing, since the legacy kinds have no schema."""
        try:
            return msgspec.convert(status, cls)
        except msgspec.ValidationError:
            return cls()

    def has_condition(self, condition: str) -> bool:
        """Whether the condition is True."""
        return _Condition(condition, "True") in self.conditions

    def member(self, pod: str) -> EtcdMember:
        """Return the entry of a pod."""
        if isinstance(self.members, _LegacyMembers):
            return EtcdMember(pod, "", "Follower" if pod in (self.members.ready or ()) else "Unreachable")
        return next((m for m in self.members if m.name == pod), EtcdMember(pod, "", "Unreachable"))


def recorded_members(observed: Observation) -> tuple[Member, ...]:
    """Return the members that the record lists, as if none of them responded."""
    record = observed.record
    if record is None:
        return ()
    members = []
    for number, name in enumerate(dict(record.initial_cluster), 1):
        url, *other_urls = (url for listed, url in record.initial_cluster if listed == name)
        pod = pod_of_url(url)
        ordinal = pod_ordinal(observed.key.name, pod)
        volume = record.volumes.get(pod)
        members.append(
            Member(
                id=record.joined_members().get(pod) or (volume.id if volume is not None else number),
                pod=pod if ordinal >= 0 else "",
                url=url,
                other_urls=tuple(other_urls),
                ordinal=ordinal,
                learner=volume is not None and not volume.voter,
            )
        )
    return tuple(members)


def is_out_of_reach(observed: Observation, report: Report) -> bool:
    """Whether a member that the kubelet and the operator see as healthy gave this process no response at all."""
    if observed.denying or observed.handshake_errors or observed.foreign or not report.has_condition("Available"):
        return False
    responding = {m.pod for m in observed.members if m.alive}
    return any(_is_healthy(observed, report, pod.name) and pod.name not in responding for pod in observed.pods)


def with_reported_members(observed: Observation, report: Report) -> Observation:
    """Return the observation with the members that the operator last reported."""
    deployed = observed.deployed_version
    members = []
    for member in recorded_members(observed):
        entry = report.member(member.pod)
        pod = observed.pod(member.pod)
        if pod is None or not _is_healthy(observed, report, pod.name):
            members.append(member)
            continue
        version = parse_version(entry.version or report.current_version) if pod.outdated else deployed
        members.append(replace(member, alive=True, leader=entry.role == "Leader", version=version or deployed))
    line = observed.record.line if observed.record is not None else None
    reported = replace(observed, members=tuple(members), protocol=ClusterProtocol(line))
    return reported if reported.has_quorum_without() else observed


def _is_healthy(observed: Observation, report: Report, name: str) -> bool:
    pod = observed.pod(name)
    return pod is not None and pod.ready and not pod.terminating and report.member(name).role != "Unreachable"


def with_presumed_secrets(observed: Observation, annotations_before: Mapping[str, str]) -> Observation:
    """Presume that the Secrets exist, and that the CA is the deployed one and is not due for rotation."""
    tls = observed.tls
    if tls.config.target.mode == "Own" and tls.deployed_trust.isdecimal():
        rotation = annotations_before.get(ROTATE_CA, "")
        tls = replace(tls, authority=simulated_ca(("deployed",), int(tls.trust), observed.now, rotation))
    return replace(observed, tls=tls, missing_secrets=(), auth=replace(observed.auth, missing=()))
