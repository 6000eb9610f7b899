"""Reports members that share a node, and picks one to move. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from msgspec import Struct

from common.control.admission import Operation, OperationType
from common.control.combine import combine
from common.control.outcome import REQUEUE_SOON_SECONDS
from common.control.plan import Condition, Plan
from common.keys import core_keys
from common.operations.settings import Operations
from common.text import format_names
from common.workload.manifests import json_digest

REBALANCED_ANNOTATION = core_keys.REBALANCED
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


class Relocation(Struct, frozen=True):
    """The restart of one pod, so that the scheduler can place it on another node."""

    imbalance: Imbalance
    pod: str

    @property
    def uid(self) -> str:
        """The UID of the pod."""
        return self.imbalance.movable[self.pod]

    @property
    def operation(self) -> Operation:
        """What the gate must admit."""
        return Operation(OperationType.REBALANCE, f"moving {self.pod} off node {self.imbalance.node}")

    @property
    def message(self) -> str:
        """What the restart tells the user."""
        return f"Restarting {self.pod} to move it off node {self.imbalance.node}"


def due_relocation(
    imbalance: Imbalance | None, operations: Operations, annotations: Mapping[str, str], order: Iterable[str]
) -> Relocation | None:
    """Choose the first pod in `order` that can move, unless that was tried in this situation."""
    if imbalance is None or not operations.rebalances:
        return None
    movable = [pod for pod in order if pod in imbalance.movable]
    situation, _, uid = annotations.get(REBALANCED_ANNOTATION, "").partition(" ")
    if situation == imbalance.situation:
        movable = [pod for pod in movable if imbalance.movable[pod] == uid]
    return Relocation(imbalance, movable[0]) if movable else None


def relocate(relocation: Relocation, annotations: Mapping[str, str], restart: Plan | None) -> Plan:
    """Record the attempt, and return the application's `restart` once the resource has that record."""
    attempt = {REBALANCED_ANNOTATION: f"{relocation.imbalance.situation} {relocation.uid}"}
    recording: Plan = Plan(annotations=attempt, requeue_after=REQUEUE_SOON_SECONDS)
    return combine(recording, restart) if attempt.items() <= annotations.items() else recording


def report_balance(imbalance: Imbalance | None, *, settled: bool, moves: bool, setting: str) -> Plan | None:
    """Report the Balanced condition. `setting` names the field that turns `moves` on.

    The last attempt is forgotten once the cluster is balanced and `settled`, which means that all its pods are ready.
    """
    if imbalance is None:
        return Plan(annotations={REBALANCED_ANNOTATION: None}) if settled else None
    if imbalance.targets is None:
        remedy = "The operator may not read nodes and PersistentVolumes, so it moves none"
    elif not imbalance.movable:
        remedy = "Their volumes cannot be attached to a free node"
    elif moves:
        remedy = "One is restarted when that is safe. If it returns to the node, require anti-affinity"
    else:
        remedy = f"To have one moved, set {setting} to Move"
    message = f"{format_names(imbalance.pods)} run on node {imbalance.node}, so losing it is an outage. {remedy}"
    return Plan(conditions=(Condition("Balanced", "False", "NodeCrowded", message),))
