"""Reconciles a model of the cluster with the operator's own `analyze`, and records what happens to it. Pure."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import takewhile

import msgspec
from msgspec.structs import replace

from common.engine.forecast.result import Forecast
from common.engine.forecast.templates import Template, is_equivalent
from common.engine.forecast.wording import unknown_effect
from common.kube.objects import Deployment
from common.operations.hibernation import hibernation_blocker
from common.sdk import Apply, Delete, Manifest, Plan, Reason, StatefulSet, Step
from es_operator.analyze import analyze
from es_operator.cli.forecast import model
from es_operator.cli.forecast.calls import KnownCall
from es_operator.cli.forecast.effects import Effects
from es_operator.cli.forecast.model import EDITED
from es_operator.cli.forecast.start import Start
from es_operator.cli.forecast.templates import data_loss_cause, describe_change
from es_operator.objects.names import AUXILIARY_LABEL
from es_operator.observation import calls
from es_operator.observation.cluster import Observation
from es_operator.observation.workloads import Pod, Pvc, Workload
from es_operator.observe.workloads import parse_companion, parse_deployment, parse_stateful_set
from es_operator.rules.backup import pre_upgrade_snapshot
from es_operator.rules.hibernation import hibernation_gate
from es_operator.rules.maintenance import is_rolling
from es_operator.rules.move_progress import move_problems, report_move
from es_operator.rules.overrides import SKIP_ANNOTATION, is_skipped
from es_operator.rules.rollout_predicates import restart_blockers, restart_order, role_rank
from es_operator.rules.upgrade import target_release
from es_operator.rules.upgrade_checks import UPGRADE_WAITS

RECONCILES_PER_NODE = 12  # several times what a node needs that is restarted twice, drained and removed
PRE_UPGRADE_SNAPSHOT = "PreUpgradeSnapshot"


def _unbound_pvc(observed: Observation, name: str) -> Pvc | None:
    return next((pvc for pvc in observed.claims if pvc.name == name and pvc.waits), None)


class Projection:
    """One run of the operator against the model."""

    def __init__(self, start: Start) -> None:
        self._start = start
        self._observed = model.with_pods(model.without_transients(model.after_takeover(start.observed)))
        self._applied: dict[str, Template] = {}
        """The templates that differ from those before the edit, by workload."""
        self._effects = Effects(start, self._observed)

    def run(self) -> Forecast:
        """Reconcile until nothing is left to do. After a blocker, go on to show what follows once it is resolved."""
        blocked = None
        for _ in range(RECONCILES_PER_NODE * (len(self._observed.pods) + self._observed.layout.size + 1)):
            before = self._observed
            plan = analyze(self._observed)
            self._reconcile(plan)
            if self._observed != before or self._take_pre_upgrade_snapshot():
                continue
            reason = self._blocker(plan)
            if self._unfinished() and (reason is None or blocked not in (None, reason)):
                break
            if reason is None or blocked is not None:
                return self._effects.forecast(self._observed, blocked)
            blocked = reason
            self._observed = model.without_obstacles(self._observed)
        unknown = "The remaining restarts and removals: the operator's next step cannot be predicted."
        return self._effects.forecast(self._observed, blocked, unknown)

    def _unfinished(self) -> bool:
        observed = self._observed
        uncreated = any(observed.pod(name) is None for name in observed.layout.nodes)
        moving = report_move(observed) is not None
        return not observed.is_hibernated and bool(is_rolling(observed) or observed.leaving or uncreated or moving)

    def _blocker(self, plan: Plan) -> Reason | None:
        if plan.refused or self._unfinished():
            return next(iter(plan.reasons), None)
        observed = self._observed
        keeps_running = hibernation_blocker(hibernation_gate(observed))
        return keeps_running or target_release(observed).blocker or next(move_problems(observed), None)

    def _take_pre_upgrade_snapshot(self) -> bool:
        """Let an upgrade go ahead that waits for a snapshot. Return whether there was one."""
        observed = self._observed
        if observed.version is None or is_skipped(observed, PRE_UPGRADE_SNAPSHOT):
            return False
        blocker = target_release(observed).blocker
        if blocker is None or blocker.code != UPGRADE_WAITS or not pre_upgrade_snapshot(observed, observed.version):
            return False
        self._effects.add_message("The upgrade starts once a snapshot has been taken.")
        skipped = f"{observed.meta.annotations.get(SKIP_ANNOTATION, '')} {PRE_UPGRADE_SNAPSHOT}"
        meta = replace(observed.meta, annotations={**observed.meta.annotations, SKIP_ANNOTATION: skipped})
        self._observed = replace(observed, meta=meta)
        return True

    def _reconcile(self, plan: Plan) -> None:
        planned_for = self._observed.workloads
        for step in plan.steps:
            # A call that follows a change to its workload or its pod's template is planned again.
            if isinstance(step.action, calls.LowerReplicas | calls.RestartNode) and (
                self._observed.workloads != planned_for
            ):
                break
            self._take(step)
        self._observed = model.with_shards_moved(model.with_pods(self._observed))
        self._observed = model.with_annotations(self._observed, plan.annotations)

    def _take(self, step: Step) -> None:
        observed = self._observed
        action = step.action
        if not isinstance(action, Apply | Delete | KnownCall):
            self._effects.unknown.append(unknown_effect(step))
            return
        match action:
            case Apply(object=manifest) if manifest["kind"] in ("StatefulSet", "Deployment"):
                self._apply(manifest)
            case Delete(kind="StatefulSet" | "Deployment", name=name) | calls.DeleteUnstartedMasters(name=name):
                self._delete_workload(name)
            case calls.RestartNode(pod=name):
                self._restart(list(self._turn(name)))
            case (
                calls.ReplaceBrokenPod(pod=name) | calls.ReplaceRejectedNode(pod=name) | calls.ResumeBootstrap(pod=name)
            ):
                self._restart([pod for pod in observed.pods if pod.name == name])
            case calls.LowerReplicas() as call:
                self._scale_down(call)
            case calls.DeleteDrainedClaim(claim=name):
                self._effects.delete_pvc(name, "its node is drained and removed")
                self._observed = replace(observed, claims=tuple(c for c in observed.claims if c.name != name))
            case calls.ReplaceVolume(claim=name, node=node):
                self._effects.replace_volume(name, node)
                self._observed = model.without_volume(observed, name, node)
            case Delete(kind="PersistentVolumeClaim", name=name) if pvc := _unbound_pvc(observed, name):
                self._effects.delete_pvc(name, "it was never bound")
                self._observed = model.without_volume(observed, name, pvc.node)  # this includes its pod
            case Delete(kind=kind, name=name) if kind == "PersistentVolumeClaim" or (
                kind == "Pod" and observed.pod(name) is not None
            ):
                self._effects.unknown.append(unknown_effect(step))
            case _ if not isinstance(action, Apply | Delete):
                self._effects.describe(observed, action)
                self._observed = model.after_call(observed, action)

    def _apply(self, manifest: Manifest) -> None:
        name = manifest["metadata"]["name"]
        template = manifest["spec"]["template"]
        previous = self._applied.get(name)
        templates = self._start.templates
        if previous is not None:
            changed = not is_equivalent(previous, template)
        else:
            changed = name not in templates.live or not templates.is_unchanged(name, template)
        if changed:
            self._effects.changes[name] = describe_change(self._template(name) or template, template)
            self._applied[name] = template
        encoded = msgspec.json.encode(manifest)
        if manifest["kind"] == "StatefulSet":
            self._apply_stateful_set(parse_stateful_set(msgspec.json.decode(encoded, type=StatefulSet)), changed)
        elif AUXILIARY_LABEL in manifest["metadata"]["labels"]:
            self._apply_companion(name, encoded, changed)
        else:
            self._apply_deployment(parse_deployment(msgspec.json.decode(encoded, type=Deployment)), changed)

    def _template(self, workload: str) -> Template | None:
        templates = self._start.templates
        return self._applied.get(workload) or templates.desired.get(workload) or templates.live.get(workload)

    def _apply_stateful_set(self, new: Workload, changed: bool) -> None:
        existing = self._observed.workload(new.name)
        if existing is None:
            # A StatefulSet that is recreated adopts its pods, whose template is not known.
            adopted = (pod.revision for pod in self._observed.pods if pod.group == new.name)
            revision = next(adopted, EDITED)
        elif changed:
            reverted = self._start.templates.revision_of(new.name, self._applied[new.name])
            revision = reverted or f"{existing.update_revision}-{EDITED}"
        else:
            revision = existing.update_revision or EDITED
        if new.stopped and existing is not None and not existing.stopped:
            self._effects.stop([pod.name for pod in self._observed.pods if pod.group == new.name])
        self._put(replace(new, uid=existing.uid if existing else new.name, update_revision=revision))

    def _apply_deployment(self, new: Workload, changed: bool) -> None:
        observed = self._observed
        existing = self._observed.workload(new.name)
        self._effects.scale_deployment(new.name, existing.replicas if existing else 0, new.replicas)
        pods = [pod.name for pod in observed.pods if pod.group == new.name]
        if changed and observed.cluster is not None:
            nodes = (replace(n, version=str(new.version)) if n.name in pods else n for n in observed.cluster.nodes)
            self._observed = replace(observed, cluster=replace(observed.cluster, nodes=tuple(nodes)))
        for name in pods[: new.replicas] if changed else ():
            self._effects.restart(name, self._effects.changes[new.name], together="Deployment")
        self._put(new)

    def _apply_companion(self, name: str, encoded: bytes, changed: bool) -> None:
        observed = self._observed
        existing = observed.companion(name)
        new = parse_companion(msgspec.json.decode(encoded, type=Deployment))
        others = tuple(found for found in observed.auxiliary_objects if found is not existing)
        self._effects.scale_deployment(name, existing.replicas if existing else 0, new.replicas)
        if existing is not None and changed and name in self._start.templates.live:
            self._effects.restart(f"{name}-*", self._effects.changes[name], together="Deployment")
        objects = (*others, replace(new, uid=name))
        self._observed = replace(
            observed, auxiliary_objects=tuple(sorted(objects, key=lambda found: (found.kind, found.name)))
        )

    def _put(self, new: Workload) -> None:
        workloads = {workload.name: workload for workload in (*self._observed.workloads, new)}
        ordered = sorted(workloads.values(), key=lambda workload: (workload.kind != "StatefulSet", workload.name))
        self._observed = replace(self._observed, workloads=tuple(ordered))

    def _turn(self, first: str) -> Iterator[Pod]:
        """Yield the next pod, and those of its rank that the operator would take next, to keep large clusters fast."""
        observed = self._observed
        cluster = self._observed.cluster
        queue = restart_order(observed)
        blockers = restart_blockers(observed)
        ranks = {node.name: role_rank(node) for node in cluster.nodes if not node.elected} if cluster else {}
        if observed.draining or queue[0].name != first or first not in ranks:
            return (pod for pod in queue if pod.name == first)
        return takewhile(lambda pod: pod.name not in blockers and ranks.get(pod.name) == ranks[first], queue)

    def _restart(self, pods: list[Pod]) -> None:
        for pod in pods:
            templates = self._start.templates
            new = self._template(pod.group) or {}
            old = templates.revisions.get(pod.revision) or templates.live.get(pod.group) or new
            self._effects.restart_node(self._observed, pod, data_loss_cause(old, new, self._observed.layout))
        self._observed = model.without_pods(self._observed, [pod.name for pod in pods], restarting=True)

    def _scale_down(self, call: calls.LowerReplicas) -> None:
        observed = self._observed
        self._effects.removed += [name for name in call.nodes if observed.pod(name) is not None]
        claims = (replace(c, drained=call.volumes_go) if c.node in call.nodes else c for c in observed.claims)
        self._observed = replace(observed, claims=tuple(claims))
        self._put(next(replace(w, replicas=call.replicas) for w in observed.workloads if w.name == call.workload))

    def _delete_workload(self, name: str) -> None:
        observed = self._observed
        workload = self._observed.workload(name)
        pods = [pod.name for pod in observed.pods if pod.group == name]
        if (companion := observed.companion(name)) is not None:
            self._effects.scale_deployment(name, companion.replicas, 0)
        owned = [
            pvc for pvc in observed.claims if workload and workload.uid in self._start.pvc_owners.get(pvc.name, ())
        ]
        for pvc in owned:
            self._effects.delete_pvc(pvc.name, "its node set is removed, and has storage.whenDeleted: Delete")
        self._effects.removed += pods
        self._observed = replace(
            model.without_pods(observed, pods),
            workloads=tuple(other for other in observed.workloads if other is not workload),
            claims=tuple(pvc for pvc in observed.claims if pvc not in owned),
            auxiliary_objects=tuple(
                found for found in observed.auxiliary_objects if (found.kind, found.name) != ("Deployment", name)
            ),
        )
