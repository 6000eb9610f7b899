"""A cluster in which every step succeeds at once. It knows how Kubernetes and etcd react, but no rule. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from itertools import count
from typing import assert_never

import msgspec
from msgspec.structs import replace

from common.certificates.calls import TlsCall
from common.control.objects.storage import GrowClaim
from common.engine.forecast.templates import is_equivalent
from common.kube.objects import HIBERNATED_REPLICAS
from common.kube.quantity import to_bytes
from common.sdk import (
    CONFIG_MAP,
    POD,
    PVC,
    STATEFUL_SET,
    Apply,
    Delete,
    Manifest,
    OperationStatus,
    OperationType,
    StatefulSet,
)
from common.workload.volume_spec import VolumeSpec
from etcd_operator.api.versions import AUTH_LOG_CHANGED_IN, Version
from etcd_operator.cli.dry_run import certificates
from etcd_operator.cli.dry_run.known_calls import InertCall, KnownCall, MembershipCall
from etcd_operator.cli.dry_run.reported import recorded_members
from etcd_operator.cli.dry_run.templates import Templates
from etcd_operator.objects.names import DATA_VOLUME
from etcd_operator.observation import calls
from etcd_operator.observation.calls import RecordPeerTls, UpdatePeerUrls
from etcd_operator.observation.cluster import MIN_CONNECTED_SECONDS, Observation
from etcd_operator.observation.learner_guard import without_guard
from etcd_operator.observation.members import ClusterProtocol, DataFault, Member, ObservedPod, ObservedPvc, VolumeState
from etcd_operator.observation.state import INITIAL_CLUSTER, MaintenanceState, decode_record
from etcd_operator.observation.watches import with_watch_restarts
from etcd_operator.observe.workload import observe_stateful_set, pod_ordinal
from etcd_operator.rules.rollout.restarts import STALL_TIMEOUT_SECONDS


class Model:
    """An observation that changes as the real one would."""

    def __init__(self, observed: Observation, templates: Templates) -> None:
        self.observed = observed
        self._before = templates
        self._template = templates.deployed
        self.pod_templates = {pod.name: None if pod.outdated else self._template for pod in observed.pods}
        """The template that each pod was created from; None for one from before the current rollout."""
        self.pod_templates.update(templates.resized)
        self.versions = {pod.name: _version_of(observed, pod) for pod in observed.pods}
        self._starting = {m.pod for m in observed.members if _is_starting(observed, m)}
        """The pods whose members respond after the next `settle`."""
        self._ids = count(1 << 64)  # above every real member ID

    def take(self, action: Apply | Delete | KnownCall) -> None:
        """Change the cluster by one action."""
        observed = self.observed
        match action:
            case Apply(object={"kind": STATEFUL_SET.kind} as manifest):
                self._apply_stateful_set(manifest)
            case Apply(object={"kind": CONFIG_MAP.kind, "data": data}) if INITIAL_CLUSTER in data:
                record = decode_record(data)
                self._set(record=record, tls=replace(observed.tls, config=record.tls or observed.tls.config))
            case Delete(kind=STATEFUL_SET.kind):
                self._set(stateful_set=None)
            case Delete(kind=POD.kind, name=name) | calls.RestartMember(pod=name):
                self._set(pods=tuple(replace(p, terminating=True) if p.name == name else p for p in observed.pods))
                if observed.imbalance is not None and name in observed.imbalance.movable:
                    self._set(imbalance=None)
            case Delete(kind=PVC.kind, name=name):
                self._change_pvc(name, terminating=True)
            case GrowClaim(claim=name, size=size):
                self._change_pvc(name, requested=to_bytes(size))
            case RecordPeerTls(claim=name):
                self._change_pvc(name, peers_by_tls=True)
            case calls.CreateRootPassword():
                self._set(auth=replace(observed.auth, missing=()))
            case TlsCall():
                self._set(tls=certificates.after_call(observed.tls, action, observed.now, observed.meta.annotations))
            case _ if not isinstance(action, Apply | Delete | InertCall):
                self._call_etcd(action)

    def annotate(self, changes: Mapping[str, str | None]) -> None:
        """Record the annotations of a plan, and with them its spec as the accepted one."""
        merged = {**self.observed.meta.annotations, **changes}
        meta = replace(self.observed.meta, annotations={k: v for k, v in merged.items() if v is not None})
        self._set(meta=meta, storage_before_edit=None)

    def report(self, operations: Iterable[OperationStatus]) -> None:
        """Record the operations of a plan, as its status does."""
        self._set(reported_running=frozenset(OperationType(one.type) for one in operations if one.state == "Running"))

    def _call_etcd(self, action: MembershipCall) -> None:
        observed = self.observed
        match action:
            case calls.AddLearner(pod=pod, url=url):
                ordinal = pod_ordinal(observed.key.name, pod)
                learner = Member(id=next(self._ids), pod=pod, url=url, ordinal=ordinal, learner=True, started=False)
                self._set(members=(*observed.members, learner))
                self._starting.add(pod)
            case calls.PromoteMember(id=id_):
                self._set(members=tuple(replace(m, learner=False) if m.id == id_ else m for m in observed.members))
            case calls.RemoveMember(id=id_):
                self._set(members=tuple(m for m in observed.members if m.id != id_))
            case UpdatePeerUrls(id=id_, urls=urls):
                moved: dict[str, object] = {"url": urls[0], "other_urls": urls[1:]}
                self._set(members=tuple(replace(m, **moved) if m.id == id_ else m for m in observed.members))
            case calls.MoveLeader(to_id=id_):
                self._set(members=tuple(replace(m, leader=m.id == id_) for m in observed.members))
            case calls.AdvanceRaftLog(until=until):
                self._set(members=tuple(replace(m, raft_index=until) for m in observed.members))
            case calls.EnableDowngrade(major=major, minor=minor):
                self._set(protocol=ClusterProtocol((major, minor), (major, minor)))
            case calls.CancelDowngrade():
                self._set(protocol=replace(observed.protocol, downgrade_to=None))
            case calls.ChangeAuth():
                self._change_auth(action)
            case _:
                assert_never(action)

    def _change_auth(self, call: calls.ChangeAuth) -> None:
        self._set(auth=replace(self.observed.auth, live=None))
        if call.revokes_reading:
            watched = [pod.uid for pod in self.observed.pods if pod.has_watches]
            self.observed = with_watch_restarts(self.observed, watched)

    def settle(self) -> None:
        """Let Kubernetes and etcd finish what has begun."""
        self._remove_objects()
        self._create_objects()
        self._start_members()
        self._agree()

    def recover(self) -> None:
        """Bring back whatever is down, as the kubelet or the user eventually does."""
        observed = self.observed
        members = observed.members or recorded_members(observed)
        self._starting |= {m.pod for m in members}
        kept = {m.pod for m in observed.voters}  # a PVC of theirs that is being deleted is bound again, or replaced
        self._set(
            members=members,
            pods=tuple(replace(pod, overdue=False) for pod in observed.pods),
            claims=tuple(replace(pvc, terminating=False) if pvc.pod in kept else pvc for pvc in observed.claims),
            alarms=(),
            denying=(),
            foreign=(),
            handshake_errors={},
            maintenance_state=MaintenanceState(),
        )

    def _set(self, **changes: object) -> None:
        self.observed = replace(self.observed, **changes)

    def _change_pvc(self, name: str, **changes: object) -> None:
        self._set(claims=tuple(replace(c, **changes) if c.name == name else c for c in self.observed.claims))

    # Kubernetes.

    def _apply_stateful_set(self, manifest: Manifest) -> None:
        applied = observe_stateful_set(msgspec.json.decode(msgspec.json.encode(manifest), type=StatefulSet))
        assert applied is not None  # noqa: S101 - only a missing StatefulSet gives None
        self._template = template = manifest["spec"]["template"]
        pods = tuple(
            replace(pod, outdated=pod.restarts_for_watches or not self._is_current(pod.name, template))
            for pod in self.observed.pods
        )
        operations = self.observed.operations
        stopped = HIBERNATED_REPLICAS in manifest["metadata"]["annotations"]
        operations = replace(operations, hibernation=replace(operations.hibernation, stopped=stopped))
        self._set(stateful_set=replace(applied, settled=True), pods=pods, operations=operations)

    def _is_current(self, pod: str, template: Manifest) -> bool:
        own = self.pod_templates[pod]
        if own is None:
            return self._before.is_reverted_to(pod, template)
        return is_equivalent(without_guard(own), without_guard(template))

    def _remove_objects(self) -> None:
        observed = self.observed
        stateful_set = self.observed.stateful_set
        surplus = {p.name for p in observed.pods if stateful_set is not None and p.ordinal >= stateful_set.replicas}
        pods = {p.name: p for p in observed.pods if p.overdue or not (p.terminating or p.name in surplus)}
        released = {c.pod for c in observed.claims if c.terminating and c.pod not in pods}
        members = []
        for member in observed.members:
            stopped = observed.pod(member.pod) is not None and member.pod not in pods
            lost = member.started and (member.pod in released or (stopped and observed.ephemeral))
            volume = VolumeState.GONE if lost else member.volume
            members.append(replace(member, alive=False, leader=False, volume=volume) if stopped or lost else member)
        kept = (c for c in observed.claims if c.pod not in released)
        self._set(
            pods=tuple(pods.values()),
            claims=tuple(replace(c, capacity=c.requested) if c.growing else c for c in kept),
            members=tuple(members),
            stateful_set=None if stateful_set is None or stateful_set.terminating else stateful_set,
        )

    def _create_objects(self) -> None:
        stateful_set = self.observed.stateful_set
        if stateful_set is None or self.observed.operations.hibernation.stopped:
            return
        for ordinal, name in self._missing_pods(stateful_set.replicas):
            pod = ObservedPod(
                name=name,
                ordinal=ordinal,
                uid=str(next(self._ids)),
                trust=stateful_set.trust,
                tolerates_defragmentation=stateful_set.tolerates_defragmentation,
            )
            self._set(pods=(*self.observed.pods, pod))
            self.pod_templates[name] = self._template
            self.versions[name] = stateful_set.version
            self._starting.add(name)
            if stateful_set.claim_spec is not None and self.observed.pvc_of(name) is None:
                volume = VolumeSpec.of(stateful_set.claim_spec)
                pvc = ObservedPvc(
                    name=f"{DATA_VOLUME}-{name}",
                    uid=pod.uid,
                    pod=name,
                    ordinal=ordinal,
                    requested=volume.size,
                    capacity=volume.size,
                    storage_class=volume.storage_class,
                )
                self._set(claims=(*self.observed.claims, pvc))

    def _missing_pods(self, replicas: int) -> Iterator[tuple[int, str]]:
        names = (self.observed.pod_name(ordinal) for ordinal in range(replicas))
        return ((ordinal, name) for ordinal, name in enumerate(names) if self.observed.pod(name) is None)

    # etcd.

    def _start_members(self) -> None:
        observed = self.observed
        members = []
        started = set()
        for member in observed.members:
            has_data = member.volume not in (VolumeState.GONE, VolumeState.STRANDED)
            if member.pod in self._starting and has_data and observed.pod(member.pod) is not None:
                version = self.versions[member.pod]
                members.append(replace(member, alive=True, started=True, version=version, volume=VolumeState.THERE))
                started.add(member.pod)
            else:
                members.append(member)
        self._starting -= started
        healthy: dict[str, object] = {"ready": True, "complaint": "", "sign": DataFault.NONE, "needs": None}
        pods = tuple(replace(p, **healthy) if p.name in started else p for p in observed.pods)
        self._set(members=tuple(members), pods=pods)

    def _agree(self) -> None:
        """Elect a leader if there is none, let the members catch up, and derive the cluster version."""
        observed = self.observed
        leader = observed.leader or min((m for m in observed.voters if m.alive), key=lambda m: m.ordinal, default=None)
        index = max((m.raft_index for m in observed.members), default=0)
        members = tuple(
            replace(
                m, leader=m is leader, raft_index=index, cut_off=False, storage=None, pod_seconds=MIN_CONNECTED_SECONDS
            )
            if m.alive
            else m
            for m in observed.members
        )
        protocol = observed.protocol
        lines = {version.line for version in observed.versions()}
        if lines and all(m.alive for m in members) and (protocol.downgrade_to is None or lines == {protocol.line}):
            line = min(lines) if min(lines) >= AUTH_LOG_CHANGED_IN else None
            protocol = replace(protocol, line=line, downgrade_to=None)
        self._set(members=members, protocol=protocol)


def _version_of(observed: Observation, pod: ObservedPod) -> Version | None:
    """Return the version that a pod runs. For a member that does not respond, this is inferred from the others."""
    member = observed.member_of(pod.name)
    release = observed.template_release
    if member is not None and member.version is not None:
        return member.version
    deployed = None if release is None else release[0]
    return next((v for v in observed.versions() if pod.outdated and v != deployed), deployed)


def _is_starting(observed: Observation, member: Member) -> bool:
    pod = observed.pod(member.pod)
    return pod is not None and not pod.complaint and member.pod_seconds < STALL_TIMEOUT_SECONDS
