"""What Kubernetes does with StatefulSets, pods and PVCs when nothing fails.

Source: Kubernetes, "StatefulSets" and "Storage Object in Use Protection".
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from itertools import count

from msgspec.structs import replace

from common.control.plan import Manifest
from common.engine.forecast import wording
from common.engine.forecast.effects import Effects
from common.engine.forecast.objects import SimulatedPod, SimulatedPvc, SimulatedStatefulSet
from common.engine.forecast.result import DataLoss
from common.engine.forecast.templates import Template, Templates, is_equivalent
from common.kube.quantity import to_bytes
from common.kube.resource import PVC
from common.workload.pvc import ObservedPVC


class Kubernetes[PvcT: ObservedPVC]:
    """The objects of one cluster. A request only marks them, and `settle` runs the controllers."""

    def __init__(
        self,
        stateful_sets: Iterable[SimulatedStatefulSet],
        pods: Iterable[SimulatedPod],
        pvcs: Iterable[SimulatedPvc[PvcT]],
        *,
        templates: Templates,
        effects: Effects,
        new_pvc: Callable[[ObservedPVC, str], PvcT],
        comparable: Callable[[Template], Template] = dict,
    ) -> None:
        """`new_pvc` adds the application's fields to the PVC of a pod. `comparable` removes what restarts no pod."""
        self.templates = templates
        self.effects = effects
        self.stateful_sets = {stateful_set.name: stateful_set for stateful_set in stateful_sets}
        self.pods = {pod.name: self._with_template(pod) for pod in pods}
        self.pvcs = {pvc.observed.name: pvc for pvc in pvcs}
        self.ids = count(1 << 64)  # above every ID that an application assigns
        self._new_pvc = new_pvc
        self._comparable = comparable
        self._applied: dict[str, Template] = {}
        self._outdated_before = {pod.uid for pod in self.pods.values() if pod.outdated}
        self._pvcs_before = {pvc.observed.uid for pvc in self.pvcs.values()}
        self._known_pods = {*self.pods, *self._desired_pods()}

    def _with_template(self, pod: SimulatedPod) -> SimulatedPod:
        if pod.name in self.templates.resized:
            return replace(pod, outdated=False, template=self.templates.resized[pod.name])
        return pod if pod.outdated else replace(pod, template=self.templates.desired.get(pod.stateful_set))

    def template(self, stateful_set: str) -> Template | None:
        """Return the current pod template of a StatefulSet, if this process can build it."""
        return self._applied.get(stateful_set) or self.templates.desired.get(stateful_set)

    def pvc_of(self, pod: str) -> PvcT | None:
        """Return the PVC of a pod."""
        return next((pvc.observed for pvc in self.pvcs.values() if pvc.pod == pod), None)

    # Requests.

    def apply_stateful_set(self, manifest: Manifest) -> None:
        """Create or update a StatefulSet. A new one adopts the pods of its name."""
        stateful_set = SimulatedStatefulSet.of(manifest)
        self.stateful_sets[stateful_set.name] = stateful_set
        template = manifest["spec"]["template"]
        if template == self._applied.get(stateful_set.name):
            return
        self._applied[stateful_set.name] = template
        for pod in self._pods_of(stateful_set.name):
            self.pods[pod.name] = replace(pod, outdated=not self._has_template(pod, template))

    def _has_template(self, pod: SimulatedPod, template: Template) -> bool:
        if pod.template is not None:
            return is_equivalent(self._comparable(pod.template), self._comparable(template))
        if pod.uid in self._outdated_before:
            return self.templates.is_reverted_to(pod.name, pod.stateful_set, template)
        return self.templates.is_unchanged(pod.stateful_set, template)

    def scale_stateful_set(self, name: str, replicas: int) -> None:
        """Set the replicas of a StatefulSet."""
        self.stateful_sets[name] = replace(self.stateful_sets[name], replicas=replicas)

    def delete_stateful_set(self, name: str, *, orphan: bool) -> None:
        """Delete a StatefulSet and, unless they are orphaned, its pods and the PVCs that it owns."""
        self.stateful_sets.pop(name, None)
        if orphan:
            return
        for pod in self._pods_of(name):
            self.delete_pod(pod.name)
        for pvc in list(self.pvcs.values()):
            if pvc.owner == name:
                self.delete_pvc(pvc.observed.name, f"It is deleted with StatefulSet {name}, which owns it")

    def delete_pod(self, name: str) -> None:
        """Delete a pod, which also releases its PVC if that is being deleted."""
        self.pods[name] = replace(self.pods[name], terminating=True)
        pvc = self.pvc_of(name)
        if pvc is not None and pvc.terminating:
            self.delete_pvc(pvc.name, f"It is being deleted, and only pod {name} keeps it")

    def change_pvc(self, name: str, **fields: object) -> None:
        """Replace fields of a PVC, if it exists."""
        if (pvc := self.pvcs.get(name)) is not None:
            self.pvcs[name] = replace(pvc, observed=replace(pvc.observed, **fields))

    def expand_pvc(self, name: str, size: str) -> None:
        """Raise the storage request of a PVC."""
        self.change_pvc(name, requested=to_bytes(size))
        self.effects.expanded[name] = size

    def delete_pvc(self, name: str, why: str) -> None:
        """Delete a PVC whose data the other members have. It stays for as long as its pod does."""
        self.change_pvc(name, terminating=True)
        self.effects.lose(DataLoss(PVC.kind, name, why, replicated=True))

    # Controllers.

    def settle(self) -> None:
        """Finish all deletions and expansions that can finish, and create the missing pods and PVCs."""
        self._remove_pods()
        for pvc in list(self.pvcs.values()):
            if pvc.observed.terminating and pvc.pod not in self.pods:
                del self.pvcs[pvc.observed.name]
            elif pvc.observed.growing and not pvc.observed.expansion_failed:
                self.change_pvc(pvc.observed.name, capacity=pvc.observed.requested)
        for stateful_set in self.stateful_sets.values():
            for name in stateful_set.pods:
                if name not in self.pods:
                    self._create_pod(stateful_set, name)

    def recover(self) -> None:
        """Let stuck deletions and failed expansions finish, as they do once the user has fixed their cause."""
        self.pods = {name: replace(pod, stuck=False) for name, pod in self.pods.items()}
        for name in list(self.pvcs):
            self.change_pvc(name, conditions=frozenset(), complaint="")

    def _remove_pods(self) -> None:
        desired = self._desired_pods()
        for pod in sorted(self.pods.values(), key=lambda pod: (pod.stateful_set, -pod.ordinal)):
            stateful_set = self.stateful_sets.get(pod.stateful_set)
            if stateful_set is not None and pod.name not in desired and not pod.terminating:
                self.delete_pod(pod.name)
            if pod.stuck or not self.pods[pod.name].terminating:
                continue
            del self.pods[pod.name]
            if pod.name not in desired:
                self.effects.removed.append(pod.name)
            if stateful_set is not None and stateful_set.hibernated:
                self.effects.hibernated.add(pod.name)
                self.effects.messages.append(wording.HIBERNATION_NOTE)

    def _create_pod(self, stateful_set: SimulatedStatefulSet, name: str) -> None:
        uid = str(next(self.ids))
        self.pods[name] = SimulatedPod(name=name, uid=uid, template=self.template(stateful_set.name))
        if name in self.effects.removed:
            self.effects.removed.remove(name)
            if name not in self.effects.added:
                self.effects.restart(name, "It is removed, and then added again")
        elif name not in self._known_pods:
            self._known_pods.add(name)
            self.effects.added.append(name)
        template = stateful_set.pvc_template
        if template is not None and self.pvc_of(name) is None:
            pvc = replace(template, name=f"{template.name}-{name}", uid=uid, waits=False, capacity=template.requested)
            self.pvcs[pvc.name] = SimulatedPvc(self._new_pvc(pvc, name), name)

    def _desired_pods(self) -> set[str]:
        return {name for stateful_set in self.stateful_sets.values() for name in stateful_set.pods}

    def _pods_of(self, stateful_set: str) -> list[SimulatedPod]:
        return [pod for pod in self.pods.values() if pod.stateful_set == stateful_set]

    def volume_messages(self) -> Iterator[str]:
        """Yield what has become of the PVCs of removed and added pods."""
        removed = set(self.effects.removed) - self.effects.hibernated
        if kept := [name for name, pvc in self.pvcs.items() if pvc.pod in removed]:
            yield wording.pvcs_are_kept(kept)
        existing = (pvc for pvc in self.pvcs.values() if pvc.observed.uid in self._pvcs_before)
        if reused := [pvc.observed.name for pvc in existing if pvc.pod in self.effects.added]:
            yield wording.pvcs_are_reused(reused)
