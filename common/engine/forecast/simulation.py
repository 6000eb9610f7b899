"""A cluster in which every step succeeds: the shared model of Kubernetes, and an application's model of itself."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Mapping

from msgspec import Struct
from msgspec.structs import replace

from common.control.plan import Apply, Call, Delete, Manifest, Plan, Reason, Step
from common.control.prediction import PredictedCall
from common.engine.forecast import wording
from common.engine.forecast.kubernetes import Kubernetes
from common.kube.resource import POD, PVC, STATEFUL_SET
from common.workload.pvc import ObservedPVC


class Simulation[ObservationT: Struct, PvcT: ObservedPVC](ABC):
    """The SimulatedCluster that calls change. A subclass knows how its application reacts, but no rule and no call."""

    def __init__(self, observed: ObservationT, kubernetes: Kubernetes[PvcT], annotations: Mapping[str, str]) -> None:
        self.observed = observed
        self.kubernetes = kubernetes
        self.effects = kubernetes.effects
        self.annotations = dict(annotations)
        """Those of the resource."""
        self.step_reason = ""

    # What each application supplies.

    @abstractmethod
    def analyze(self) -> Plan:
        """Run the operator's rules on `observed`. Raises Refused."""

    @abstractmethod
    def observe(self) -> None:
        """Copy `annotations` and the objects of `kubernetes` into `observed`."""

    # What an application adds, where it knows more.

    def report_restart(self, pod: str) -> None:
        """Record in `effects` that a pod is about to restart, and what that means for availability and data."""
        self.effects.restart(pod, self.restart_cause(pod))

    def obstacle(self, plan: Plan) -> Reason | None:
        """Return what keeps the operator from going on, given a plan that changes nothing."""
        return next(iter(plan.reasons), None)

    def recover(self) -> None:  # noqa: B027 - optional
        """Bring back whatever is down, as the kubelet or the user eventually does."""

    def react(self, before: ObservationT) -> None:  # noqa: B027 - optional
        """Let the application finish what has begun since `before`, such as the start of the members in new pods."""

    def end_wait(self) -> bool:
        """End a wait that needs no help, such as that for a snapshot. Return whether there was one."""
        return False

    def is_postponed(self, call: Call, planned_for: ObservationT) -> bool:
        """Whether the live precondition of a call fails."""
        return False

    def is_unfinished(self) -> bool:
        """Whether pods are known to differ from the spec, whatever the rules say."""
        return False

    # One reconcile.

    def record(self, plan: Plan) -> None:
        """Write the annotations of a plan to the resource."""
        merged = {**self.annotations, **plan.annotations}
        self.annotations = {name: value for name, value in merged.items() if value is not None}
        self.observe()

    def take(self, step: Step) -> None:
        """Change the cluster by one step."""
        self.step_reason = step.why
        match step.action:
            case Apply(object=manifest):
                self.apply(manifest)
            case Delete() as delete:
                self.delete(delete)
            case PredictedCall() as call:
                call.predict(self)
            case _:
                self.effects.unknown.append(wording.unknown_effect(step))
        self.observe()

    def apply(self, manifest: Manifest) -> None:
        """Apply an object. A subclass adds the kinds that its rules read back."""
        if manifest["kind"] == STATEFUL_SET.kind:
            self.kubernetes.apply_stateful_set(manifest)

    def delete(self, delete: Delete) -> None:
        """Delete an object. A subclass adds the kinds that its rules read back."""
        match delete.kind:
            case STATEFUL_SET.kind:
                self.delete_stateful_set(delete.name, orphan=delete.propagation == "Orphan")
            case POD.kind:
                self.restart_pod(delete.name)
            case PVC.kind:
                self.delete_pvc(delete.name)

    def settle(self, before: ObservationT) -> None:
        """Let Kubernetes and the application finish what has begun since `before`."""
        self.kubernetes.settle()
        self.observe()
        self.react(before)

    def restart_cause(self, name: str, annotations: Mapping[str, str] | None = None) -> str:
        """Say why a pod restarts, as far as Kubernetes shows it. `annotations` is as for `template_changes`."""
        pod = self.kubernetes.pods[name]
        pvc = self.kubernetes.pvc_of(name)
        if not pod.outdated:
            return wording.NEW_VOLUME if pvc is not None and pvc.terminating else self.step_reason
        before = pod.template or self.kubernetes.templates.desired.get(pod.stateful_set)
        after = self.kubernetes.template(pod.stateful_set)
        if before is None or after is None:
            return wording.TEMPLATE_CHANGES
        return wording.ROLLOUT_CONTINUES if before == after else wording.template_changes(before, after, annotations)

    # The methods of SimulatedCluster.

    def update(self, **fields: object) -> None:
        """Replace fields of the observation."""
        self.observed = replace(self.observed, **fields)

    def unique_id(self) -> int:
        """Return a number that no object or member has as its ID."""
        return next(self.kubernetes.ids)

    def restart_pod(self, name: str) -> None:
        """Delete a pod. One whose PVC was never bound does not run, and the pods of Jobs are not simulated."""
        if name not in self.kubernetes.pods:
            return
        pvc = self.kubernetes.pvc_of(name)
        if pvc is None or not (pvc.waits and pvc.terminating):
            self.report_restart(name)
        self.kubernetes.delete_pod(name)

    def expand_pvc(self, name: str, size: str) -> None:
        """Raise the storage request of a PVC to a quantity."""
        self.kubernetes.expand_pvc(name, size)

    def change_pvc(self, name: str, **fields: object) -> None:
        """Replace fields of an observed PVC."""
        self.kubernetes.change_pvc(name, **fields)

    def delete_pvc(self, name: str) -> None:
        """Delete a PVC whose data the other members have."""
        self.kubernetes.delete_pvc(name, self.step_reason)

    def scale_stateful_set(self, name: str, replicas: int) -> None:
        """Set the replicas of a StatefulSet."""
        self.kubernetes.scale_stateful_set(name, replicas)

    def delete_stateful_set(self, name: str, *, orphan: bool = False) -> None:
        """Delete a StatefulSet. With `orphan`, its pods and PVCs stay."""
        if orphan:
            self.note(wording.stateful_set_is_recreated(name))
        self.kubernetes.delete_stateful_set(name, orphan=orphan)

    def note(self, message: str) -> None:
        """Report an effect in a full sentence."""
        self.effects.messages.append(message)

    def note_step(self) -> None:
        """Report the explanation of the current step as an effect."""
        self.note(f"{self.step_reason}.")
