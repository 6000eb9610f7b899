"""An etcd cluster in which every step succeeds at once. Pure."""

from __future__ import annotations

from functools import partial
from typing import override

from msgspec.structs import asdict, replace

from common.sdk import CONFIG_MAP, POD, Call, Manifest, ObservedPVC, OperationType, Plan, Reason
from common.sdk.certificates import REMOVE_PREVIOUS_CA
from common.sdk.forecast import (
    DataLoss,
    Effects,
    Forecast,
    Kubernetes,
    SimulatedPod,
    SimulatedPvc,
    SimulatedStatefulSet,
    Simulation,
    Templates,
    pvc_template,
    simulate,
    wording,
)
from common.sdk.volumes import VolumeSpec
from etcd_operator.analyze import analyze
from etcd_operator.api.v1 import Defragmentation
from etcd_operator.cli.forecast import members
from etcd_operator.cli.forecast.reported import recorded_members
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.preconditions import CheckedCall, unmet_precondition
from etcd_operator.cluster.record import holds_removed_member_data
from etcd_operator.cluster.state import INITIAL_CLUSTER, MaintenanceState, decode_record
from etcd_operator.membership.learner_observation import without_guard
from etcd_operator.membership.observation import MemberPod, ObservedPvc
from etcd_operator.tls.observation import TlsObservation
from etcd_operator.upgrade.rules import target_release
from etcd_operator.workload.names import DATA_VOLUME
from etcd_operator.workload.observe import observe_stateful_set, pod_ordinal

MIN_VOTERS_WITHOUT_OUTAGE = 3
SECOND_ROLLOUT = (
    f"Every member restarts once more when the previous CA is removed: when it expires, or by {REMOVE_PREVIOUS_CA}."
)
_INCIDENTAL_REASONS = frozenset({"TidyingUp", "TidyingFailed", "ForeignMember"})
"""Reasons that can remain after an edit has been carried out."""


def predict(observed: Observation, templates: Templates) -> Forecast:
    """Return what the operator does to the cluster if every step succeeds."""
    maintenance = replace(observed.spec.maintenance, defragmentation=Defragmentation(mode="Never"))
    cluster = SimulatedEtcd(replace(observed, spec=replace(observed.spec, maintenance=maintenance)), templates)
    blocked = simulate(cluster)
    ca = cluster.certificates.authority
    if ca is not None and ca.previous and ca != observed.tls.authority:
        cluster.note(SECOND_ROLLOUT)
    restarts = cluster.effects.restarts
    if len({restart.pod for restart in restarts}) < len(restarts):
        cluster.note("There is more than one rollout. The order of a later one depends on who leads by then.")
    return cluster.effects.forecast(blocked)


class SimulatedEtcd(Simulation[Observation, ObservedPvc]):
    """Applies the changes of Kubernetes to the observation, and lets the members follow."""

    def __init__(self, observed: Observation, templates: Templates) -> None:
        super().__init__(observed, _kubernetes(observed, templates), observed.meta.annotations)
        self.now = observed.now
        self._versions = {pod.name: members.version_of(observed, pod) for pod in observed.pods}
        self._starting = {m.pod for m in observed.members if members.is_starting(observed, m)}
        """The pods whose members respond after the next `react`."""
        self._is_forming = not observed.pods
        self._knows_leader = observed.leader is not None
        self._former_leader = ""

    @property
    def certificates(self) -> TlsObservation:
        """The observed certificates."""
        return self.observed.tls

    @certificates.setter
    def certificates(self, tls: TlsObservation) -> None:
        self.update(tls=tls)

    @override
    def analyze(self) -> Plan:
        return analyze(self.observed)

    @override
    def record(self, plan: Plan) -> None:
        super().record(plan)
        running = frozenset(OperationType(one.type) for one in plan.operations if one.state == "Running")
        self.update(reported_running=running)
        if not plan.rejects_spec:
            self.update(storage_before_edit=None)

    @override
    def is_postponed(self, call: Call, planned_for: Observation) -> bool:
        return isinstance(call, CheckedCall) and bool(unmet_precondition(call, self.observed))

    @override
    def apply(self, manifest: Manifest) -> None:
        super().apply(manifest)
        if manifest["kind"] == CONFIG_MAP.kind and INITIAL_CLUSTER in manifest.get("data", ()):
            record = decode_record(manifest["data"])
            tls = self.observed.tls
            self.update(record=record, tls=replace(tls, config=record.tls or tls.config))

    @override
    def observe(self) -> None:
        simulated = self.kubernetes.stateful_sets.get(self.observed.key.name)
        if simulated is None:
            self.update(stateful_set=None)
        elif (applied := observe_stateful_set(simulated.applied)) is not None:
            operations = self.observed.operations
            operations = replace(operations, hibernation=replace(operations.hibernation, stopped=simulated.hibernated))
            self.update(stateful_set=replace(applied, settled=True), operations=operations)
        self.update(
            meta=replace(self.observed.meta, annotations=self.annotations),
            pods=tuple(map(self._observe_pod, self.kubernetes.pods.values())),
            claims=tuple(pvc.observed for pvc in self.kubernetes.pvcs.values()),
        )

    def _observe_pod(self, simulated: SimulatedPod) -> MemberPod:
        pod = self.observed.pod(simulated.name)
        stateful_set = self.observed.stateful_set
        if pod is not None and pod.uid == simulated.uid:
            outdated = simulated.outdated or pod.restarts_for_watches
            return replace(pod, outdated=outdated, terminating=simulated.terminating, overdue=simulated.stuck)
        assert stateful_set is not None  # noqa: S101 - it has just created the pod
        return MemberPod(
            name=simulated.name,
            ordinal=simulated.ordinal,
            uid=simulated.uid,
            trust=stateful_set.trust,
            tolerates_defragmentation=stateful_set.tolerates_defragmentation,
        )

    @override
    def react(self, before: Observation) -> None:
        observed = self.observed
        if before.leader is not None and observed.leader is not None and before.leader.id != observed.leader.id:
            self._former_leader = before.leader.pod
        self._report_removals(before)
        earlier = {pod.uid for pod in before.pods}
        created = [pod.name for pod in observed.pods if pod.uid not in earlier]
        self._versions.update(dict.fromkeys(created, observed.deployed_version))
        self._starting.update(created)
        self._starting.update(m.pod for m in observed.members if m.id not in {one.id for one in before.members})
        observed = members.with_stopped(observed, before)
        started = members.able_to_start(observed, self._starting)
        self._starting -= started
        self.observed = members.in_agreement(members.with_started(observed, {p: self._versions[p] for p in started}))

    @override
    def end_wait(self) -> bool:
        observed = self.observed
        if self._is_forming:
            self._is_forming = False
            self.recover()
            return True
        if not (observed.spec.snapshots and target_release(observed).awaits_snapshot):
            return False
        self.note(wording.UPGRADE_AWAITS_SNAPSHOT)
        self.update(spec=replace(observed.spec, snapshots=[]))
        return True

    @override
    def obstacle(self, plan: Plan) -> Reason | None:
        return next((reason for reason in plan.reasons if reason.code not in _INCIDENTAL_REASONS), None)

    @override
    def recover(self) -> None:
        observed = self.observed
        listed = observed.members or recorded_members(observed)
        self._starting |= {member.pod for member in listed}
        for voter in observed.voters:
            if (pvc := observed.pvc_of(voter.pod)) is not None:  # one that is being deleted is bound again, or replaced
                self.change_pvc(pvc.name, terminating=False)
        self.update(
            members=listed, alarms=(), denying=(), foreign=(), handshake_errors={}, maintenance_state=MaintenanceState()
        )

    @override
    def report_restart(self, pod: str) -> None:
        observed = self.observed
        why = self._own_restart_cause(pod) or self.restart_cause(pod)
        if observed.imbalance is not None and pod in observed.imbalance.movable:
            why = why if self.kubernetes.pods[pod].outdated else wording.leaves_node(observed.imbalance.node)
            self.update(imbalance=None)
        if not _has_member_data(observed, pod):
            return
        if self._former_leader == pod:
            why += "; the leader, which hands over first" if self._knows_leader else ""
            self._former_leader = ""
        self.effects.restart(pod, why, together="" if self._knows_leader else "any order")
        if observed.ephemeral and observed.bootstrapped:
            why = f"{wording.EMPTY_DIR}, which rejoins as a new member"
            self.effects.lose(DataLoss(POD.kind, pod, why, replicated=True))
        member = observed.member_of(pod)
        if member is not None and member.alive and len(observed.voters) < MIN_VOTERS_WITHOUT_OUTAGE:
            self.note("With fewer than three members, the cluster is unavailable during each restart.")

    def _own_restart_cause(self, name: str) -> str:
        stateful_set = self.observed.stateful_set
        pod = self.observed.pod(name)
        if stateful_set is None or pod is None or not pod.outdated:
            return ""
        if (running := self._versions.get(name)) not in (None, stateful_set.version):
            return wording.version_changes(running, stateful_set.version)
        if stateful_set.tls_config.stage == "Preparing":
            return "It loads its certificates"
        if stateful_set.tls_config.stage == "Encrypting":
            return "It switches to peer TLS"
        if stateful_set.trust not in ("", pod.trust):
            return wording.TRUST_CHANGES
        return "It may serve a watch of a client whose access is revoked" if pod.restarts_for_watches else ""

    def _report_removals(self, before: Observation) -> None:
        for pod in before.pods:
            if pod.name not in self.effects.removed:
                continue
            if self._former_leader == pod.name:
                self.note(f"Leadership moves away from {pod.name} before it is removed.")
            if before.ephemeral:
                self.effects.lose(DataLoss(POD.kind, pod.name, wording.EMPTY_DIR, replicated=True))


def _kubernetes(observed: Observation, templates: Templates) -> Kubernetes[ObservedPvc]:
    live = observed.stateful_set
    stateful_sets = []
    if live is not None and not live.terminating:
        claim = None if live.claim_spec is None else pvc_template(DATA_VOLUME, VolumeSpec.of(live.claim_spec))
        stopped = observed.operations.hibernation.stopped
        stateful_sets.append(
            SimulatedStatefulSet(name=observed.key.name, replicas=live.replicas, hibernated=stopped, pvc_template=claim)
        )
    is_unknown = observed.key.name not in templates.desired  # then any pod may restart
    pods = (
        SimulatedPod(
            name=p.name, uid=p.uid, outdated=p.outdated or is_unknown, terminating=p.terminating, stuck=p.overdue
        )
        for p in observed.pods
    )
    return Kubernetes(
        stateful_sets,
        pods,
        (SimulatedPvc(pvc, pvc.pod) for pvc in observed.claims),
        templates=templates,
        effects=Effects(expandable=bool(observed.storage_classes.expandable)),
        new_pvc=partial(_new_pvc, observed.key.name),
        comparable=without_guard,
    )


def _new_pvc(cluster: str, pvc: ObservedPVC, pod: str) -> ObservedPvc:
    return ObservedPvc(**asdict(pvc), pod=pod, ordinal=pod_ordinal(cluster, pod))


def _has_member_data(observed: Observation, pod: str) -> bool:
    """False for an empty pod that is only recreated so that it can join, which belongs to the same replacement."""
    member = observed.member_of(pod)
    if member is not None:
        return member.started
    return not observed.has_quorum or holds_removed_member_data(observed, pod)
