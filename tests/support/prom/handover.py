"""A running stack that prometheus-operator created and this operator adopts."""

from __future__ import annotations

import itertools
from collections.abc import Mapping
from typing import Any

from common.control.plan import Apply, Delete, Plan
from common.kube.resource import STATEFUL_SET
from common.workload.names import KIND_LABEL
from prom_operator.server.calls import PatchAdoptedStatefulSet, ReadReferences, RemoveForeignKeys
from prom_operator.server.names import MANAGED_BY_LABEL
from prom_operator.server.observation import ADOPTION_ANNOTATION, INPUT_HASH
from prom_operator.server.observe_views import REFERENCED_SECRET
from prom_operator.server.selection.observe_references import ReferencedData
from tests.support.prom.observations import API, NAMESPACE, Cluster, Manifest, applied

_versions = itertools.count(1000)
_SERVER_FIELDS = ("uid", "resourceVersion", "generation")


class AdoptedCluster(Cluster):
    """A resource `x` whose StatefulSets and files prometheus-operator created."""

    def __init__(self, kind: str, spec: Mapping[str, Any], *manifests: Manifest, **status: Any) -> None:
        super().__init__(*manifests)
        self.kind = kind
        self.spec = dict(spec)
        self.generation = 1
        self.live: dict[tuple[str, str], Manifest] = {}
        self.annotations: dict[str, str] = {}
        self.pods_follow = True
        """Pods are updated to a new template immediately."""
        self.status: dict[str, Any] = {**_reconciled_status(1), **status}
        self._write_resource()
        for manifest in applied(self.plan("x", kind=kind)):
            if manifest["kind"] != "Service":
                self.write(_as_upstream(manifest))

    def edit(self, **spec: Any) -> None:
        """Edit the spec."""
        self.spec |= spec
        self.generation += 1
        self._write_resource()

    def edit_under_upstream(self, **spec: Any) -> None:
        """Let prometheus-operator apply an edit that changes the pods."""
        self.edit(**spec)
        self.status = _reconciled_status(self.generation)
        self._write_resource()
        for (kind, _), live in list(self.live.items()):
            if kind == "StatefulSet":
                live["metadata"]["annotations"][INPUT_HASH] = str(self.generation)
                self.write(live)

    def report(self, status: dict[str, Any]) -> None:
        """Replace the status."""
        self.status = status
        self._write_resource()

    def write(self, manifest: Manifest) -> None:
        """Store an object as if the Kubernetes controllers had finished processing it."""
        name = manifest["metadata"]["name"]
        version = str(next(_versions))
        live = {**manifest, "metadata": {**manifest["metadata"], "uid": f"uid-{name}", "resourceVersion": version}}
        if manifest["kind"] == "StatefulSet":
            there = manifest["spec"]["replicas"]
            updated = there if self.pods_follow else 0
            live["status"] = {"replicas": there, "updatedReplicas": updated, "availableReplicas": there}
        self.live[manifest["kind"], name] = live
        self.put(live)

    def reconcile(self) -> Plan:
        """Reconcile until nothing is left to do, and return the last plan."""
        for _ in range(15):
            plan = self.plan("x", kind=self.kind)
            if not self._carry_out(plan):
                self._report(plan)
            if plan == self.plan("x", kind=self.kind):
                return plan
        raise AssertionError(f"reconciliation does not converge: {[s.why for s in plan.steps]}")

    def adopted(self) -> list[str]:
        """Return the StatefulSets that still have prometheus-operator's pod template."""
        return [name for (kind, name), live in self.live.items() if kind == "StatefulSet" and _is_upstream(live)]

    def _write_resource(self) -> None:
        metadata = {
            "name": "x", "namespace": NAMESPACE, "uid": "uid-x", "resourceVersion": str(next(_versions)),
            "generation": self.generation, "creationTimestamp": "2026-01-01T00:00:00Z", "annotations": self.annotations,
        }  # fmt: skip
        self.put({"apiVersion": API, "kind": self.kind, "metadata": metadata, "spec": self.spec, "status": self.status})

    def _report(self, plan: Plan) -> None:
        """Overwrite prometheus-operator's status, as the controller does."""
        result = [{"type": c.type, "status": c.status, "observedGeneration": self.generation} for c in plan.conditions]
        self.report({**plan.status, "conditions": result})

    def _carry_out(self, plan: Plan) -> bool:
        """Execute the plan and return whether anything was applied."""
        self.annotations = {k: v for k, v in {**self.annotations, **plan.annotations}.items() if v is not None}
        self._write_resource()
        wrote = False
        for step in plan.steps:
            match step.action:
                case Apply(object=desired):
                    wrote = self._apply(dict(desired)) or wrote
                case PatchAdoptedStatefulSet(stateful_set=name, note=note, replicas=replicas):
                    live = self.live["StatefulSet", name]
                    metadata = {
                        **live["metadata"],
                        "annotations": {**live["metadata"]["annotations"], ADOPTION_ANNOTATION: note},
                    }
                    scaled = {} if replicas is None else {"replicas": replicas}
                    self.write({**live, "metadata": metadata, "spec": {**live["spec"], **scaled}})
                case RemoveForeignKeys(kind=kind, name=name, keys=keys):
                    live = self.live[kind, name]
                    self.write({**live, "data": {k: v for k, v in live["data"].items() if k not in keys}})
                case ReadReferences(references=references):
                    for reference in references:
                        found = self.world.store(REFERENCED_SECRET).get(reference.namespace, reference.name)
                        assert found is not None
                        self.cache.store([reference], ReferencedData(metadata=found.metadata))
                case Delete(kind=kind, name=name):
                    assert kind == "StatefulSet"
                    del self.live[kind, name]
                    self.world.store(STATEFUL_SET).discard(NAMESPACE, name)
        return wrote

    def _apply(self, desired: Manifest) -> bool:
        """Simulate server-side apply, which keeps the fields of other managers."""
        live = self.live.get((desired["kind"], desired["metadata"]["name"]))
        if live is not None:
            assert desired["kind"] != "StatefulSet" or not _is_upstream(live), (
                "an apply would keep parts of prometheus-operator's template"
            )
            metadata = {k: v for k, v in live["metadata"].items() if k not in _SERVER_FIELDS}
            for part in ("labels", "annotations"):
                metadata[part] = {**metadata.get(part, {}), **desired["metadata"].get(part, {})}
            desired = {**desired, "metadata": {**metadata, "ownerReferences": desired["metadata"]["ownerReferences"]}}
            if "data" in live:
                desired["data"] = {**live["data"], **desired["data"]}
            if all(live[part] == desired[part] for part in desired if part != "metadata") and metadata == {
                k: v for k, v in live["metadata"].items() if k not in _SERVER_FIELDS
            }:
                return False
        self.write(desired)
        return True


def _reconciled_status(generation: int) -> dict[str, Any]:
    """Return the status that prometheus-operator writes."""
    return {"conditions": [{"type": "Reconciled", "status": "True", "observedGeneration": generation}]}


def _is_upstream(stateful_set: Manifest) -> bool:
    return KIND_LABEL not in stateful_set["spec"]["template"]["metadata"]["labels"]


def _as_upstream(manifest: Manifest) -> Manifest:
    """Make an object appear to have been created by prometheus-operator."""
    metadata = {
        **manifest["metadata"],
        "labels": {**manifest["metadata"]["labels"], MANAGED_BY_LABEL: "prometheus-operator"},
    }
    del metadata["labels"][KIND_LABEL]
    if manifest["kind"] != "StatefulSet":
        return {**manifest, "metadata": metadata}
    template = manifest["spec"]["template"]
    labels = {name: value for name, value in template["metadata"]["labels"].items() if name != KIND_LABEL}
    pods = {**template, "metadata": {**template["metadata"], "labels": labels}}
    return {
        **manifest,
        "metadata": {**metadata, "annotations": {INPUT_HASH: "1"}},
        "spec": {**manifest["spec"], "template": pods},
    }
