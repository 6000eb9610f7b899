"""A running stack that prometheus-operator made, and ours in its place."""

from __future__ import annotations

import itertools
from collections.abc import Mapping
from typing import Any

from common.control.plan import Apply, Delete, Plan
from common.kube.resource import STATEFUL_SET
from common.workload.names import KIND
from prom_operator.calls import DropKeys, KeepPods, ReadReferences
from prom_operator.names import MADE_BY
from prom_operator.reads import ReferredData
from prom_operator.seen import REFERRED_SECRET
from prom_operator.servers.inherited import INPUT_HASH, NOTE
from tests.support.prom.observations import API, NAMESPACE, Cluster, Manifest, applied

_versions = itertools.count(1000)
_OF_THE_SERVER = ("uid", "resourceVersion", "generation")


class HandedOver(Cluster):
    """A resource `x`, whose StatefulSets and files prometheus-operator made; `look` carries plans out."""

    def __init__(self, kind: str, spec: Mapping[str, Any], *manifests: Manifest, **status: Any) -> None:
        super().__init__(*manifests)
        self.kind, self.spec, self.generation = kind, dict(spec), 1
        self.live: dict[tuple[str, str], Manifest] = {}
        self.pods_follow = True
        """Pods are of the present template at once."""
        self.status: dict[str, Any] = {**_carried_out(1), **status}
        self._write_resource()
        for manifest in applied(self.plan("x", kind=kind)):
            if manifest["kind"] != "Service":
                self.write(_as_theirs(manifest))

    def edit(self, **spec: Any) -> None:
        """Somebody edits the resource."""
        self.spec |= spec
        self.generation += 1
        self._write_resource()

    def edit_under_theirs(self, **spec: Any) -> None:
        """Prometheus-operator runs for a while, and carries out an edit that changes pods."""
        self.edit(**spec)
        self.status = _carried_out(self.generation)
        self._write_resource()
        for (kind, _), live in list(self.live.items()):
            if kind == "StatefulSet":
                live["metadata"]["annotations"][INPUT_HASH] = str(self.generation)
                self.write(live)

    def write(self, manifest: Manifest) -> None:
        """The API server has it, and Kubernetes' controllers are done with it."""
        name, version = manifest["metadata"]["name"], str(next(_versions))
        live = {**manifest, "metadata": {**manifest["metadata"], "uid": f"uid-{name}", "resourceVersion": version}}
        if manifest["kind"] == "StatefulSet":
            there = manifest["spec"]["replicas"]
            updated = there if self.pods_follow else 0
            live["status"] = {"replicas": there, "updatedReplicas": updated, "availableReplicas": there}
        self.live[manifest["kind"], name] = live
        self.put(live)

    def look(self) -> Plan:
        """Look until nothing is left to do; the last plan."""
        for _ in range(15):
            plan = self.plan("x", kind=self.kind)
            if not self._carry_out(plan):
                self._report(plan)
            if plan == self.plan("x", kind=self.kind):
                return plan
        raise AssertionError(f"it never settles: {[s.why for s in plan.steps]}")

    def theirs(self) -> list[str]:
        """StatefulSets whose pods are still prometheus-operator's."""
        return [name for (kind, name), live in self.live.items() if kind == "StatefulSet" and _is_theirs(live)]

    def _write_resource(self) -> None:
        metadata = {
            "name": "x", "namespace": NAMESPACE, "uid": "uid-x", "resourceVersion": str(next(_versions)),
            "generation": self.generation, "creationTimestamp": "2026-01-01T00:00:00Z",
        }  # fmt: skip
        self.put({"apiVersion": API, "kind": self.kind, "metadata": metadata, "spec": self.spec, "status": self.status})

    def _report(self, plan: Plan) -> None:
        """As the loop does: prometheus-operator's words are gone."""
        said = [{"type": c.type, "status": c.status, "observedGeneration": self.generation} for c in plan.conditions]
        self.status = {**plan.status, "conditions": said}
        self._write_resource()

    def _carry_out(self, plan: Plan) -> bool:
        """Whether anything was applied."""
        wrote = False
        for step in plan.steps:
            match step.action:
                case Apply(object=wanted):
                    wrote = self._apply(dict(wanted)) or wrote
                case KeepPods(stateful_set=name, note=note, replicas=replicas):
                    live = self.live["StatefulSet", name]
                    metadata = {**live["metadata"], "annotations": {**live["metadata"]["annotations"], NOTE: note}}
                    scaled = {} if replicas is None else {"replicas": replicas}
                    self.write({**live, "metadata": metadata, "spec": {**live["spec"], **scaled}})
                case DropKeys(kind=kind, name=name, keys=keys):
                    live = self.live[kind, name]
                    self.write({**live, "data": {k: v for k, v in live["data"].items() if k not in keys}})
                case ReadReferences(references=references):
                    for reference in references:
                        found = self.world.store(REFERRED_SECRET).get(reference.namespace, reference.name)
                        assert found is not None
                        self.reads.keep([reference], ReferredData(metadata=found.metadata))
                case Delete(kind=kind, name=name):
                    assert kind == "StatefulSet"
                    del self.live[kind, name]
                    self.world.store(STATEFUL_SET).discard(NAMESPACE, name)
        return wrote

    def _apply(self, wanted: Manifest) -> bool:
        """Server-side: what another manager wrote stays."""
        live = self.live.get((wanted["kind"], wanted["metadata"]["name"]))
        if live is not None:
            assert wanted["kind"] != "StatefulSet" or not _is_theirs(live), "half of their template would stay"
            metadata = {k: v for k, v in live["metadata"].items() if k not in _OF_THE_SERVER}
            for part in ("labels", "annotations"):
                metadata[part] = {**metadata.get(part, {}), **wanted["metadata"].get(part, {})}
            wanted = {**wanted, "metadata": {**metadata, "ownerReferences": wanted["metadata"]["ownerReferences"]}}
            if "data" in live:
                wanted["data"] = {**live["data"], **wanted["data"]}
            if all(live[part] == wanted[part] for part in wanted if part != "metadata") and metadata == {
                k: v for k, v in live["metadata"].items() if k not in _OF_THE_SERVER
            }:
                return False
        self.write(wanted)
        return True


def _carried_out(generation: int) -> dict[str, Any]:
    """The status that prometheus-operator leaves."""
    return {"conditions": [{"type": "Reconciled", "status": "True", "observedGeneration": generation}]}


def _is_theirs(stateful_set: Manifest) -> bool:
    return KIND not in stateful_set["spec"]["template"]["metadata"]["labels"]


def _as_theirs(manifest: Manifest) -> Manifest:
    """Made by prometheus-operator, as far as rules can tell."""
    metadata = {**manifest["metadata"], "labels": {**manifest["metadata"]["labels"], MADE_BY: "prometheus-operator"}}
    del metadata["labels"][KIND]
    if manifest["kind"] != "StatefulSet":
        return {**manifest, "metadata": metadata}
    template = manifest["spec"]["template"]
    labels = {name: value for name, value in template["metadata"]["labels"].items() if name != KIND}
    pods = {**template, "metadata": {**template["metadata"], "labels": labels}}
    return {
        **manifest,
        "metadata": {**metadata, "annotations": {INPUT_HASH: "1"}},
        "spec": {**manifest["spec"], "template": pods},
    }
