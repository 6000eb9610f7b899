"""A replicated cluster in which every step succeeds at once. Pure.

Only the core's rules run. Those of the application need the answers of its probe, which cannot be simulated, so the
application declares their effects with `restarts` and `data_loss`.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Collection
from typing import override

from msgspec.structs import replace

from common.control.objects.closed_service import ServiceState
from common.control.plan import Delete, Plan, Reason
from common.engine.forecast import wording
from common.engine.forecast.effects import Effects
from common.engine.forecast.kubernetes import Kubernetes
from common.engine.forecast.objects import SimulatedPod, SimulatedPvc, SimulatedStatefulSet, pvc_template
from common.engine.forecast.simulation import Simulation
from common.engine.forecast.templates import Templates
from common.features.certificates.observation import ObservedCertificates
from common.features.hibernation.operations import hibernation_blocker
from common.features.resize.observation import RECORD, Resizes
from common.kube.objects import ObjectMeta
from common.operations.gate import waiting_message
from common.operations.report import OPERATION_WAITS
from common.replicated import objects, origin, refresh_record, volume_record
from common.replicated.analyze import analyze
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import BOOTSTRAP, ClusterObservation, Member, Workload, backup_search, resizes_of
from common.replicated.operations import derive_gate
from common.text import timestamp
from common.workload.pvc import ObservedPVC

_POD_ANNOTATIONS = {objects.DIGEST: "", objects.TRUST: "certificates", objects.EXPIRES: "certificates"}


class SimulatedReplicas(Simulation[ClusterObservation, ObservedPVC]):
    """Applies the changes of Kubernetes to the members. A member in a new pod is healthy, and answers as before."""

    def __init__(
        self, app: ReplicatedApplication, observed: ClusterObservation, templates: Templates, restarted: Collection[str]
    ) -> None:
        """`restarted` are the pods that the application's rules restart first. If one leads, they choose another."""
        leader = next((m.name for m in observed.members if app.is_leader(observed, m)), "")
        self._leader = "" if leader in restarted else leader
        self._is_ordered = app.leader is None or bool(self._leader)
        self._app = dataclasses.replace(app, rules=(), operations=None, status=None)
        observed = _at_start(app, observed, {*restarted, *resizes_of(observed).in_place})
        super().__init__(observed, _kubernetes(observed, templates), observed.resource.metadata.annotations)
        self.now = observed.now

    @property
    def certificates(self) -> ObservedCertificates:
        """The observed certificates."""
        return self.observed.certificates

    @certificates.setter
    def certificates(self, certificates: ObservedCertificates) -> None:
        self.update(certificates=certificates)

    @property
    def app(self) -> ReplicatedApplication:
        """The application without its rules, and with a leader that needs no probe."""
        return dataclasses.replace(self._app, leader=(lambda _: self._leader) if self._leader else None)

    @override
    def analyze(self) -> Plan:
        plan = analyze(self.app, self.observed)
        return Plan(plan.steps, reasons=plan.reasons, annotations=plan.annotations)

    @override
    def delete(self, delete: Delete) -> None:
        super().delete(delete)
        extras = self.observed.extra_objects
        kept = tuple((kind, meta) for kind, meta in extras if (kind.kind, meta.name) != (delete.kind, delete.name))
        if kept != extras:
            self.note(f"{delete.kind} {delete.name} is deleted.")
            self.update(extra_objects=kept)

    @override
    def observe(self) -> None:
        observed = self.observed
        simulated = self.kubernetes.stateful_sets.get(observed.key.name)
        if simulated is None:
            self.update(workload=None)
        elif simulated.applied is not None:
            operations = observed.operations
            self.update(
                workload=Workload(metadata=simulated.applied.metadata, replicas=simulated.replicas),
                operations=replace(
                    operations, hibernation=replace(operations.hibernation, stopped=simulated.hibernated)
                ),
            )
        existing = {*self.kubernetes.pods, *(pvc.pod for pvc in self.kubernetes.pvcs.values())}
        highest = max((int(name.rpartition("-")[2]) for name in existing), default=0)
        count = max(highest + 1, observed.spec.size) if simulated is None else max(simulated.replicas, 1)
        members = [self._observe_member(f"{observed.key.name}-{ordinal}") for ordinal in range(max(count, highest + 1))]
        self.update(
            members=tuple(members[:count]),
            removed=tuple(member for member in members[count:] if member.name in existing),
            state={**observed.state, BOOTSTRAP: ""},  # the first start and its restore are not simulated
        )

    def _observe_member(self, name: str) -> Member:
        observed = self.observed
        member = next((m for m in (*observed.members, *observed.removed) if m.name == name), Member(name=name))
        pvc = self.kubernetes.pvc_of(name)
        if pvc is not None and (member.pvc is None or member.pvc.uid != pvc.uid):
            member = replace(member, pvc_annotations=origin.volume_marks(observed, origin.recorded(observed)))
        member = replace(member, pvc=pvc)
        pod = self.kubernetes.pods.get(name)
        if pod is None:
            return replace(member, pod=None, ready=False, problem="has no pod")
        if member.pod is not None and member.pod.uid == pod.uid:
            return member
        assert observed.workload is not None  # noqa: S101 - it has just created the pod
        deployed = observed.workload.metadata.annotations.get(objects.DIGEST, "")
        annotations = {**objects.pod_annotations(self._app, observed), objects.DIGEST: deployed}
        metadata = ObjectMeta(name=name, uid=pod.uid, annotations=annotations, creation_timestamp=timestamp(self.now))
        return _healthy(replace(member, pod=metadata, version=objects.desired_version(self._app, observed)))

    @override
    def end_wait(self) -> bool:
        """Snapshots finish, and so does the start of a pod that has not failed."""
        observed = self.observed
        finished = tuple(run for run in observed.snapshots.runs if not run.running)
        members = (_healthy(m) if m.pod and not (m.ready or m.failure_reason) else m for m in observed.members)
        self.update(snapshots=replace(observed.snapshots, runs=finished), snapshot_requests=(), members=tuple(members))
        return self.observed != observed

    @override
    def obstacle(self, plan: Plan) -> Reason | None:
        hibernation = self.observed.operations.hibernation
        if hibernation.requested and hibernation.stopped:
            return None
        gate = derive_gate(self.app, self.observed)
        waiting = (one for one in gate.operations if one.obstacle and gate.blocker(one) is None)
        waits = (Reason(OPERATION_WAITS, waiting_message(one, one.obstacle)) for one in waiting)
        return super().obstacle(plan) or hibernation_blocker(gate) or next(waits, None)

    @override
    def recover(self) -> None:
        observed = self.observed
        leaving = (*observed.members[observed.spec.size :], *volume_record.members_to_move(observed))
        if any(member.name == self._leader for member in leaving):
            self._leader = ""
        for member in observed.members:
            if member.pvc is not None and not volume_record.is_given_up(observed, member):
                self.change_pvc(member.pvc.name, terminating=False)
            elif member.has_unmanaged_pvc:
                pvc = replace(pvc_template(f"data-{member.name}", objects.desired_volume(observed)), uid=member.name)
                self.kubernetes.pvcs[pvc.name] = SimulatedPvc(pvc, member.name)
        members = (_healthy(replace(member, has_unmanaged_pvc=False)) for member in observed.members)
        self.update(members=tuple(members), unmanaged_pvcs=())

    @override
    def report_restart(self, pod: str) -> None:
        self.effects.restart(pod, self._why(self.observed.member(pod)), "" if self._is_ordered else "any order")

    def _why(self, member: Member) -> str:
        annotations = {} if member.pod is None else member.pod.annotations
        desired = objects.pod_annotations(self._app, self.observed)
        version = objects.desired_version(self._app, self.observed)
        if annotations.get(objects.DIGEST) == desired[objects.DIGEST]:
            return self.restart_cause(member.name)
        if member.version not in ("", version):
            return wording.version_changes(member.version, version)
        if annotations.get(objects.TRUST) != desired.get(objects.TRUST):
            return wording.TRUST_CHANGES
        is_outdated = self.kubernetes.pods[member.name].outdated
        return self.restart_cause(member.name, _POD_ANNOTATIONS) if is_outdated else wording.TEMPLATE_CHANGES


def _at_start(app: ReplicatedApplication, observed: ClusterObservation, updated: Collection[str]) -> ClusterObservation:
    """Return the cluster once it has its state and an open Service, and the `updated` pods have the new template."""
    members = []
    for member in observed.members:
        presumed = member
        if member.ready and member.facts is None:  # the user may be unable to reach it
            presumed = _healthy(member)
        if member.pod is not None and member.name in updated:
            kept = {name: value for name, value in member.pod.annotations.items() if name != RECORD}
            pod = replace(member.pod, annotations=kept | objects.pod_annotations(app, observed))
            presumed = replace(presumed, pod=pod, version=objects.desired_version(app, observed))
        members.append(presumed)
    return replace(
        observed,
        members=tuple(members),
        state_version=observed.state_version or "new",
        # No edit causes a refresh, and the core reports it.
        state={key: value for key, value in observed.state.items() if key != refresh_record.KEY},
        _search=replace(backup_search(observed), refresh=None),
        _refresh_jobs={},
        _resizes=Resizes(),
        _client_service=ServiceState.OPEN,
    )


def _healthy(member: Member) -> Member:
    return replace(member, ready=True, problem="", failure_reason="")


def _kubernetes(observed: ClusterObservation, templates: Templates) -> Kubernetes[ObservedPVC]:
    workload = observed.workload
    volume = objects.template_volume(observed)
    stateful_sets = []
    if workload is not None:
        stateful_set = SimulatedStatefulSet(
            name=observed.key.name,
            replicas=workload.replicas,
            hibernated=observed.operations.hibernation.stopped,
            pvc_template=pvc_template("data", volume or objects.desired_volume(observed)),
        )
        stateful_sets.append(stateful_set)
    members = (*observed.members, *observed.removed)
    pods = (
        SimulatedPod(name=m.name, uid=m.pod.uid, terminating=m.pod.deletion_timestamp is not None)
        for m in members
        if m.pod is not None
    )
    return Kubernetes(
        stateful_sets,
        pods,
        (SimulatedPvc(member.pvc, member.name) for member in members if member.pvc is not None),
        templates=templates,
        effects=Effects(),
        new_pvc=lambda pvc, _: pvc,
    )
