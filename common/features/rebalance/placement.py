"""The parts of pods, nodes and volumes that decide where a pod can run. Pure.

This is a subset of the scheduler's checks: it ignores free resources, pod affinity and topology spread constraints.
Source: Kubernetes, "Assigning Pods to Nodes" and "Taints and Tolerations".
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from msgspec import Struct, field

from common.kube.objects import Object


class NodeSelectorRequirement(Struct, frozen=True):
    """A requirement on a node's label or field."""

    key: str
    operator: str = "In"
    values: tuple[str, ...] = ()

    def matches(self, labels: Mapping[str, str]) -> bool:
        """Whether the labels satisfy it."""
        value = labels.get(self.key)
        if self.operator in ("Gt", "Lt"):
            if value is None or not all(text.isascii() and text.isdecimal() for text in (value, *self.values)):
                return False
            return any(int(value) > int(v) if self.operator == "Gt" else int(value) < int(v) for v in self.values)
        found = value is not None if self.operator in ("Exists", "DoesNotExist") else value in self.values
        return found == (self.operator in ("Exists", "In"))


class NodeSelectorTerm(Struct, rename="camel", frozen=True):
    """Requirements that must all match."""

    match_expressions: tuple[NodeSelectorRequirement, ...] = ()
    match_fields: tuple[NodeSelectorRequirement, ...] = ()


class NodeSelector(Struct, rename="camel", frozen=True):
    """Terms of which one must match, if there are any."""

    node_selector_terms: tuple[NodeSelectorTerm, ...] = ()

    def selects(self, node: Node) -> bool:
        """Whether the node matches."""
        meta = node.metadata
        return not self.node_selector_terms or any(
            all(r.matches(meta.labels) for r in term.match_expressions)
            and all(r.matches({"metadata.name": meta.name}) for r in term.match_fields)
            for term in self.node_selector_terms
            if term.match_expressions or term.match_fields
        )


class _VolumeNodeAffinity(Struct, frozen=True):
    required: NodeSelector = NodeSelector()


class _VolumeSpec(Struct, rename="camel", frozen=True):
    node_affinity: _VolumeNodeAffinity = _VolumeNodeAffinity()
    host_path: dict[str, str] | None = None


class PersistentVolume(Object, kw_only=True):
    """A PersistentVolume."""

    spec: _VolumeSpec = field(default_factory=_VolumeSpec)

    def is_available_on(self, node: Node) -> bool:
        """Whether a pod on the node gets its data. A hostPath without node affinity would be empty there."""
        required = self.spec.node_affinity.required
        return required.selects(node) and (self.spec.host_path is None or bool(required.node_selector_terms))


class _Taint(Struct, frozen=True):
    key: str = ""
    value: str = ""
    effect: str = ""


class _NodeSpec(Struct, frozen=True):
    unschedulable: bool = False
    taints: tuple[_Taint, ...] = ()


class Node(Object, kw_only=True):
    """A node."""

    spec: _NodeSpec = _NodeSpec()

    @property
    def is_usable(self) -> bool:
        """Whether it is neither cordoned nor unhealthy. By default, pods tolerate the latter."""
        return not self.spec.unschedulable and not any(
            t.key.startswith("node.kubernetes.io/") for t in self.spec.taints
        )


class _Toleration(_Taint, frozen=True):
    operator: str = "Equal"

    def tolerates(self, taint: _Taint) -> bool:
        same_value = self.operator == "Exists" or self.value == taint.value
        return self.key in ("", taint.key) and self.effect in ("", taint.effect) and same_value


class _NodeAffinity(Struct, frozen=True):
    required: NodeSelector = field(default=NodeSelector(), name="requiredDuringSchedulingIgnoredDuringExecution")


class _Affinity(Struct, rename="camel", frozen=True):
    node_affinity: _NodeAffinity = _NodeAffinity()


class _ClaimReference(Struct, rename="camel", frozen=True):
    claim_name: str = ""


class PodVolume(Struct, rename="camel", frozen=True):
    """A volume of a pod, which may be a PVC."""

    persistent_volume_claim: _ClaimReference | None = None


def pvc_names(volumes: Iterable[PodVolume]) -> list[str]:
    """Return the names of the PVCs among a pod's volumes."""
    return [volume.persistent_volume_claim.claim_name for volume in volumes if volume.persistent_volume_claim]


class _PodSpec(Struct, rename="camel", frozen=True):
    node_selector: dict[str, str] = {}
    affinity: _Affinity = _Affinity()
    tolerations: tuple[_Toleration, ...] = ()
    volumes: tuple[PodVolume, ...] = ()


class PodConstraints(Object, kw_only=True):
    """A pod's demands on its node."""

    spec: _PodSpec = field(default_factory=_PodSpec)

    @property
    def pvcs(self) -> list[str]:
        """The names of the PVCs that it mounts."""
        return pvc_names(self.spec.volumes)

    def fits(self, node: Node) -> bool:
        """Whether its selectors and tolerations allow the node."""
        spec = self.spec
        repelling = (t for t in node.spec.taints if t.effect != "PreferNoSchedule")
        return (
            spec.node_selector.items() <= node.metadata.labels.items()
            and spec.affinity.node_affinity.required.selects(node)
            and all(any(toleration.tolerates(taint) for toleration in spec.tolerations) for taint in repelling)
        )
