"""Reports members that share a node, and picks one to move. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from msgspec import Struct
from msgspec.structs import replace

from common.control.outcome import format_names
from common.control.plan import Condition, Plan
from common.keys import core_keys
from common.workload.manifests import json_digest

ANNOTATION = core_keys.REBALANCED
"""The situation in which a pod was last restarted, and the pod's UID. The scheduler may put it on the same node."""
REBALANCING = "Rebalancing"


class Imbalance(Struct, frozen=True, kw_only=True):
    """A node whose loss would be an outage, although another node could take one of its pods."""

    node: str
    pods: tuple[str, ...]
    targets: tuple[str, ...] | None
    """The nodes that could take one; None if the operator may not read nodes and volumes."""
    movable: Mapping[str, str] = {}
    """The UIDs of the pods whose volumes can follow them to one of those nodes, by name."""

    @property
    def situation(self) -> str:
        """Identifies this imbalance. A new target node, or one pod fewer, is worth another attempt."""
        return json_digest([self.node, self.pods, self.targets])


def pod_to_move(imbalance: Imbalance, annotations: Mapping[str, str], preferred: Iterable[str]) -> str | None:
    """Return the first of the `preferred` pods that can move, unless that was tried in this situation.

    The caller records the attempt with `attempt_annotation`, and then restarts the pod.
    """
    situation, _, uid = annotations.get(ANNOTATION, "").partition(" ")
    if situation == imbalance.situation:
        return next((pod for pod, found in imbalance.movable.items() if found == uid), None)
    return next((pod for pod in preferred if pod in imbalance.movable), None)


def attempt_annotation(imbalance: Imbalance, pod: str) -> dict[str, str | None]:
    """Return the entry of `Plan.annotations` that records an attempt. Restart the pod once the resource has it."""
    return {ANNOTATION: f"{imbalance.situation} {imbalance.movable[pod]}"}


def with_balance(plan: Plan, imbalance: Imbalance | None, *, settled: bool, moves: bool, setting: str) -> Plan:
    """Add the Balanced condition. `setting` names the field that turns `moves` on.

    The last attempt is forgotten once the cluster is balanced and `settled`, which means that all its pods are ready.
    """
    if imbalance is None:
        return replace(plan, annotations={**plan.annotations, ANNOTATION: None}) if settled else plan
    if imbalance.targets is None:
        remedy = "The operator may not read nodes and PersistentVolumes, so it moves none"
    elif not imbalance.movable:
        remedy = "Their volumes cannot be attached to a free node"
    elif moves:
        remedy = "One is restarted when that is safe. If it returns to the node, require anti-affinity"
    else:
        remedy = f"To have one moved, set {setting} to Move"
    message = f"{format_names(imbalance.pods)} run on node {imbalance.node}, so losing it is an outage. {remedy}"
    return replace(plan, conditions=(*plan.conditions, Condition("Balanced", "False", "NodeCrowded", message)))
