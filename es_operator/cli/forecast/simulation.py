"""An Elasticsearch cluster in which every step succeeds at once. Pure."""

from __future__ import annotations

from functools import partial
from itertools import takewhile
from typing import override

from msgspec.structs import asdict, replace

from common.sdk import Call, Delete, Manifest, ObservedPVC, Plan, Reason, Step
from common.sdk.forecast import (
    Effects,
    Forecast,
    Kubernetes,
    SimulatedPod,
    SimulatedPvc,
    SimulatedStatefulSet,
    Simulation,
    pvc_template,
    simulate,
    with_resizes,
    wording,
)
from common.sdk.kube import DEPLOYMENT, to_bytes
from common.sdk.operations import hibernation_blocker
from common.sdk.volumes import VolumeSpec
from es_operator.analyze import analyze
from es_operator.backup.rules import pre_upgrade_snapshot
from es_operator.cli.forecast import model
from es_operator.cli.forecast.availability import Availability
from es_operator.cli.forecast.deployments import Deployments
from es_operator.cli.forecast.start import Start
from es_operator.cli.forecast.templates import POD_ANNOTATIONS, data_loss_cause, desired_templates
from es_operator.cluster.calls import LowerReplicas, RestartNode
from es_operator.cluster.observation import Observation
from es_operator.operations.maintenance import is_rolling
from es_operator.rollout.hibernation import hibernation_gate
from es_operator.rollout.overrides import SKIP_ANNOTATION, is_skipped
from es_operator.rollout.predicates import restart_blockers, restart_order, role_rank
from es_operator.rollout.resize import RESIZE
from es_operator.tls.observation import TlsObservation
from es_operator.upgrade.checks import UPGRADE_WAITS
from es_operator.upgrade.rules import target_release
from es_operator.volumes.move_progress import move_problems, report_move
from es_operator.workload.observation import Pod, Pvc, Workload
from es_operator.workload.observe import parse_stateful_set

PRE_UPGRADE_SNAPSHOT = "PreUpgradeSnapshot"
_CURRENT = "current"
_OUTDATED = "outdated"
"""The rules only compare revisions for equality, so these two stand in for all."""


def predict_reconciles(start: Start) -> Forecast:
    """Return what the operator does to the cluster if every step succeeds."""
    resized = [pod for pod in start.observed.pods if pod.name in start.resizes.in_place]
    edited = desired_templates(start.observed) if resized else {}
    templates = replace(start.templates, resized={pod.name: edited[pod.group] for pod in resized})
    cluster = SimulatedElasticsearch(replace(start, templates=templates))
    cluster.effects.unknown += start.unknown
    blocked = simulate(cluster)
    cluster.availability.summarize()
    live = templates.live
    ephemeral = [p.name for p in resized if data_loss_cause(live[p.group], live[p.group], start.observed.layout)]
    return with_resizes(cluster.effects.forecast(blocked), RESIZE, start.resizes, ephemeral)


class SimulatedElasticsearch(Simulation[Observation, Pvc]):
    """Applies the changes of Kubernetes to the observation, and lets the nodes follow."""

    def __init__(self, start: Start) -> None:
        observed = model.without_transients(model.after_takeover(start.observed))
        super().__init__(observed, _kubernetes(replace(start, observed=observed)), observed.meta.annotations)
        self.now = observed.now
        self._deployments = Deployments(start.templates, self.effects)
        self.settle(observed)
        self.availability = Availability(start, self.observed, self.effects)

    @property
    def certificates(self) -> TlsObservation:
        """The observed certificates."""
        return self.observed.tls

    @certificates.setter
    def certificates(self, tls: TlsObservation) -> None:
        self.update(tls=tls)

    @override
    def analyze(self) -> Plan:
        plan = analyze(self.observed)
        return replace(plan, steps=tuple(map(partial(_with_following_restarts, self.observed), plan.steps)))

    @override
    def is_postponed(self, call: Call, planned_for: Observation) -> bool:
        return isinstance(call, LowerReplicas | RestartNode) and self.observed.workloads != planned_for.workloads

    @override
    def apply(self, manifest: Manifest) -> None:
        super().apply(manifest)
        if manifest["kind"] == DEPLOYMENT.kind:
            self.observed = self._deployments.apply(self.observed, manifest)

    @override
    def delete(self, delete: Delete) -> None:
        super().delete(delete)
        if delete.kind == DEPLOYMENT.kind:
            self.observed = self._deployments.delete(self.observed, delete.name)

    @override
    def observe(self) -> None:
        observed = self.observed
        stateful_sets = sorted(
            map(self._observe_workload, self.kubernetes.stateful_sets.values()), key=lambda w: w.name
        )
        deployments = [workload for workload in observed.workloads if workload.kind == DEPLOYMENT.kind]
        hibernation = replace(observed.operations.hibernation, stopped=any(w.stopped for w in stateful_sets))
        self.update(workloads=(*stateful_sets, *deployments))
        known = {pod.uid: pod for pod in observed.pods}
        pods = (self._observe_pod(pod, known.get(pod.uid)) for pod in self.kubernetes.pods.values())
        self.update(
            pods=(*pods, *(pod for pod in observed.pods if _is_client(observed, pod))),
            claims=tuple(pvc.observed for pvc in self.kubernetes.pvcs.values()),
            operations=replace(observed.operations, hibernation=hibernation),
        )
        self.observed = model.with_annotations(self.observed, self.annotations)

    def _observe_workload(self, simulated: SimulatedStatefulSet) -> Workload:
        existing = self.observed.workload(simulated.name)
        workload = existing if simulated.applied is None else parse_stateful_set(simulated.applied)
        assert workload is not None  # noqa: S101 - it was either observed or applied
        uid = simulated.name if existing is None else existing.uid
        return replace(workload, uid=uid, replicas=simulated.replicas, update_revision=_CURRENT)

    def _observe_pod(self, simulated: SimulatedPod, known: Pod | None) -> Pod:
        revision = _OUTDATED if simulated.outdated else _CURRENT
        if known is not None:
            resizing = known.resizing and known.name not in self.kubernetes.templates.resized
            return replace(known, revision=revision, resizing=resizing, terminating=simulated.terminating)
        workload = self.observed.workload(simulated.stateful_set)
        assert workload is not None  # noqa: S101 - it has just created the pod
        return Pod(
            ordinal=simulated.ordinal,
            name=simulated.name,
            uid=simulated.uid,
            group=workload.name,
            revision=revision,
            version=workload.version,
            master=workload.master,
        )

    @override
    def react(self, before: Observation) -> None:
        if before.tls.leaves and (before.tls.leaves, before.tls.authority) != (
            self.certificates.leaves,
            self.certificates.authority,
        ):
            self.note("The nodes load the new certificates without a restart.")
        self.observed = model.with_shards_moved(model.following_pods(self.observed, before))

    @override
    def end_wait(self) -> bool:
        observed = self.observed
        if observed.version is None or is_skipped(observed, PRE_UPGRADE_SNAPSHOT):
            return False
        blocker = target_release(observed).blocker
        if blocker is None or blocker.code != UPGRADE_WAITS or not pre_upgrade_snapshot(observed, observed.version):
            return False
        self.note(wording.UPGRADE_AWAITS_SNAPSHOT)
        skipped = f"{self.annotations.get(SKIP_ANNOTATION, '')} {PRE_UPGRADE_SNAPSHOT}"
        self.annotations = {**self.annotations, SKIP_ANNOTATION: skipped}
        return True

    @override
    def is_unfinished(self) -> bool:
        observed = self.observed
        uncreated = any(observed.pod(name) is None for name in observed.layout.nodes)
        moving = report_move(observed) is not None
        return not observed.is_hibernated and bool(is_rolling(observed) or observed.leaving or uncreated or moving)

    @override
    def obstacle(self, plan: Plan) -> Reason | None:
        if self.is_unfinished():
            return super().obstacle(plan)
        observed = self.observed
        keeps_running = hibernation_blocker(hibernation_gate(observed))
        return keeps_running or target_release(observed).blocker or next(move_problems(observed), None)

    @override
    def recover(self) -> None:
        for pvc in self.observed.claims:
            self.change_pvc(pvc.name, terminating=False)
        self.observed = model.without_obstacles(self.observed)

    @override
    def report_restart(self, pod: str) -> None:
        observed = self.observed
        found = observed.pod(pod)
        assert found is not None  # noqa: S101 - `observe` copies every pod
        pvc = self.kubernetes.pvc_of(pod)
        if pvc is not None and pvc.terminating:  # whichever master is elected at that point goes last
            self.effects.restart(pod, wording.NEW_VOLUME, together=f"move of {found.group}")
            return
        templates = self.kubernetes.templates
        new = self.kubernetes.template(found.group) or templates.live.get(found.group) or {}
        old = templates.earlier.get(pod) or templates.live.get(found.group) or new
        why = _own_restart_cause(observed, found) or self.restart_cause(pod, POD_ANNOTATIONS)
        self.availability.restart(observed, pod, why, data_loss_cause(old, new, observed.layout))


def _own_restart_cause(observed: Observation, pod: Pod) -> str:
    workload = observed.workload(pod.group)
    node = observed.node(pod.name)
    if node is not None and workload is not None and node.version != str(workload.version):
        return wording.version_changes(node.version, workload.version)
    return wording.leaves_node(pod.node_name) if pod not in observed.stale_pods and pod in observed.outdated else ""


def _with_following_restarts(observed: Observation, step: Step) -> Step:
    """Add the pods of the same rank that the operator would restart next, to keep large clusters fast."""
    call = step.action
    if not isinstance(call, RestartNode):
        return step
    queue = restart_order(observed)
    blockers = restart_blockers(observed)
    nodes = observed.cluster.nodes if observed.cluster else ()
    ranks = {node.name: role_rank(node) for node in nodes if not node.elected}
    if observed.draining or queue[0].name != call.pod or call.pod not in ranks:
        return replace(step, action=replace(call, along=()))
    following = takewhile(lambda pod: pod.name not in blockers and ranks.get(pod.name) == ranks[call.pod], queue[1:])
    return replace(step, action=replace(call, along=tuple(pod.name for pod in following)))


def _kubernetes(start: Start) -> Kubernetes[Pvc]:
    observed = start.observed
    workloads = [workload for workload in observed.workloads if workload.kind != DEPLOYMENT.kind]
    revisions = {workload.name: workload.update_revision for workload in workloads}
    pods = (
        SimulatedPod(
            name=pod.name,
            uid=pod.uid,
            outdated=pod.revision not in ("", revisions.get(pod.group, pod.revision)),
            terminating=pod.terminating,
            stuck=pod.terminating,  # the others are gone already
        )
        for pod in observed.pods
        if not _is_client(observed, pod)
    )
    pvcs = []
    for pvc in observed.claims:
        owner = next((w.name for w in workloads if w.uid in start.pvc_owners.get(pvc.name, ())), "")
        pvcs.append(SimulatedPvc(pvc, pvc.node, owner))
    return Kubernetes(
        (_stateful_set(observed, workload) for workload in workloads),
        pods,
        pvcs,
        templates=start.templates,
        effects=Effects(expandable=bool(observed.environment.volume_classes.expandable)),
        new_pvc=_new_pvc,
    )


def _stateful_set(observed: Observation, workload: Workload) -> SimulatedStatefulSet:
    volume = VolumeSpec(workload.storage_class or "", to_bytes(workload.storage_size or 0))
    claim = pvc_template(observed.layout.claim_of(observed.layout.group(workload.name)), volume)
    return SimulatedStatefulSet(
        name=workload.name,
        replicas=workload.replicas,
        hibernated=workload.stopped,
        pvc_template=claim if workload.storage_size else None,
    )


def _new_pvc(pvc: ObservedPVC, node: str) -> Pvc:
    return Pvc(**asdict(pvc), group=node.rpartition("-")[0], node=node)


def _is_client(observed: Observation, pod: Pod) -> bool:
    """Whether a pod belongs to a Deployment."""
    workload = observed.workload(pod.group)
    if workload is not None:
        return workload.kind == DEPLOYMENT.kind
    return not pod.name.removeprefix(f"{pod.group}-").isdecimal()
