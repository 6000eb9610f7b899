"""What the resource's status says of the cluster, in the words of its own version."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import msgspec

from common.control.claim_protection import terminating_claims
from common.control.condition import timestamp
from common.control.plan import Call, Condition, Plan, Reason
from common.control.snapshots.drills import drill_condition, drill_status
from common.control.snapshots.rules import snapshot_status
from es_operator.api import enterprises_v1
from es_operator.observation import ALLOCATION, Observation, Pod
from es_operator.rules.conditions import remarks
from es_operator.rules.heal import absent
from es_operator.rules.outcome import listed
from es_operator.rules.restart import holds, in_order
from es_operator.rules.snapshots import schedules_condition

UNKNOWN = "unknown"
MOST_PENDING = 50  # nodes in status; a restart of a thousand would write them all anew at each step


def phase_of(seen: Observation) -> str:
    """One word for what goes on."""
    if seen.hub.paused:
        return "Paused"
    if not seen.cluster_uuid:
        return "Creating"
    if seen.leaving:
        return "Draining"
    if seen.outdated:
        return "Rolling"
    if len(seen.joined) < seen.layout.size:
        return "WaitingForNodes"
    return "Running"


def health_of(seen: Observation) -> str:
    """green, yellow or red; unknown when nobody answers."""
    health = seen.cluster.health if seen.cluster else None
    return health.status if health else UNKNOWN


def status_of(seen: Observation, plan: Plan) -> dict[str, Any]:
    """The status without conditions."""
    if seen.resource == enterprises_v1.KIND.resource:
        first = plan.reasons[0].message if plan.reasons else ""
        message = first or f"{seen.ready} of {seen.layout.size} nodes are ready"
        return {"state": phase_of(seen), "message": message, **_common(seen)}
    return {
        "phase": phase_of(seen),
        **_common(seen),
        **_nodes(seen, {group.name: group.count for group in seen.layout.groups}),
        "pendingNodes": pending(seen, plan)[:MOST_PENDING],
        **drill_status(seen.drills),
    }


def with_health(seen: Observation, refused: Plan) -> Plan:
    """Add the current state of the running cluster to a refusal, which may stand for months.

    The spec may lack what the other conditions need, so the wanted nodes are those of the existing workloads.
    """
    if not seen.workloads:
        return refused
    sizes = {workload.name: workload.replicas for workload in seen.workloads}
    status = {**_common(seen), "ready": f"{seen.ready}/{sum(sizes.values())}"}
    reason = refused.reasons[0]
    if seen.resource == enterprises_v1.KIND.resource:
        status |= {"state": "Refused", "message": reason.message}
    else:
        status |= {"phase": "Refused", **_nodes(seen, sizes)}
    conditions = (
        _available(seen),
        Condition("Progressing", "False", reason.code, reason.message),
        _degraded(seen, Plan()),
        _at_risk(seen) or Condition("AtRisk", "False", "NoPVCTerminating"),
    )
    return msgspec.structs.replace(refused, status=status, conditions=(*refused.conditions, *conditions))


def _nodes(seen: Observation, sizes: dict[str, int]) -> dict[str, Any]:
    return {
        **({"version": str(seen.runs[0])} if seen.runs else {}),
        "nodeSets": [
            {"name": name, "nodes": count, "ready": sum(p.ready for p in seen.pods if p.group == name)}
            for name, count in sizes.items()
        ],
    }


def _at_risk(seen: Observation) -> Condition | None:
    return terminating_claims(claim.name for claim in seen.terminating_claims)


def pending(seen: Observation, plan: Plan) -> list[dict[str, str]]:
    """The nodes that are to go or to restart, and the rule that each of them waits for."""
    code = plan.reasons[0].code if plan.reasons else ""
    going = [{"name": name, "change": "Removal", "heldBy": code} for name in seen.leaving]
    held, queue = holds(seen), in_order(seen)
    turn = next((pod for pod in queue if pod.name not in held), None)
    rules = {p.name: held[p.name].code if p.name in held else "" if p is turn else "OneAtATime" for p in queue}
    return going + [{"name": p.name, "change": _change(seen, p), "heldBy": rules[p.name]} for p in queue]


def _change(seen: Observation, pod: Pod) -> str:
    node, made = seen.cluster.node(pod.name) if seen.cluster else None, seen.workload(pod.group)
    same = node is None or made is None or node.version == str(made.version)
    return "Restart" if same else "Upgrade"


def conditions_of(seen: Observation, plan: Plan) -> Iterator[Condition]:
    """How it is, then what a person should know."""
    yield _available(seen)
    yield _progressing(seen, plan)
    yield _degraded(seen, plan)
    if (at_risk := _at_risk(seen)) is not None:
        yield at_risk
    if seen.hub.paused:
        yield _while_paused(seen)
    schedules = schedules_condition(seen)
    if schedules is not None:
        yield schedules
    drill = drill_condition(seen.drills, seen.hub.snapshots)
    if drill is not None:
        yield drill
    yield from remarks(seen)


def _while_paused(seen: Observation) -> Condition:
    """A restart may have been under way, and what was begun around it stays."""
    said = "spec.paused is set: nothing is applied, healed or resized"
    if seen.cluster is not None and seen.cluster.allocation == "primaries":
        said += f"; no replica is built while {ALLOCATION} is primaries: set it to null, unless you work on a node"
    return Condition("Paused", "True", "SpecPaused", said)


def _available(seen: Observation) -> Condition:
    health = health_of(seen)
    if seen.rejected:
        return Condition("Available", "Unknown", "NotLetIn", "nodes answer, and do not know the operator's password")
    if health in ("green", "yellow"):
        return Condition("Available", "True", "Answering", "every index has a started copy of each shard")
    if health == "red":
        return Condition("Available", "False", "Red", "some shards have no started copy; other indices answer")
    return Condition("Available", "False", "NotAnswering", "no elected master answers")


def _progressing(seen: Observation, plan: Plan) -> Condition:
    called = next((s.why for s in plan.steps if isinstance(s.action, Call)), "")
    phase = phase_of(seen)
    moving = bool(called or plan.reasons) and not seen.hub.paused
    first = plan.reasons[0] if plan.reasons else Reason(phase, called)
    return Condition("Progressing", "True" if moving else "False", first.code if moving else phase, first.message)


_EXPECTED = frozenset({
    "Draining", "WaitingForPodToGo", "RestartUnderWay", "Forming", "WaitingForPods", "NodesStart", "PasswordSpreads",
    "RotatingAuthority", "SnapshotRuns", "UpgradeWaits", "Recovering", "PodsNotReady", "OthersFirst", "GrowingVolumes",
})  # fmt: skip
"""Reasons to wait that are part of what was asked for."""


def _degraded(seen: Observation, plan: Plan) -> Condition:
    """Something that nobody asked for."""
    first = next((r for r in plan.reasons if r.code not in _EXPECTED), None)
    if first is not None and seen.cluster_uuid:
        return Condition("Degraded", "True", first.code, first.message)
    available = _available(seen)
    if available.status == "False" and seen.cluster_uuid:
        return Condition("Degraded", "True", available.reason, available.message)
    if (down := _nodes_down(seen)) is not None:
        return Condition("Degraded", "True", down.code, down.message)
    if health_of(seen) == "yellow":
        return Condition("Degraded", "True", "Yellow", "some replicas are not allocated")
    return Condition("Degraded", "False", "AsExpected")


def _nodes_down(seen: Observation) -> Reason | None:
    """Nodes that are missing, unless they are being added or the operator is restarting them."""
    missing = absent(seen)
    if missing is None or seen.cluster is None or not seen.cluster.formed:
        return None
    if missing.code not in _EXPECTED:
        return missing
    restarting = seen.cluster.allocation == "primaries" and len(seen.missing) <= seen.hub.max_unavailable
    if restarting or not (len(seen.joined) < seen.reported_nodes or seen.reported_degraded):
        return None
    return Reason("NodesDown", f"{listed(seen.missing)} is not in the cluster. Waiting for it to join.")


def _common(seen: Observation) -> dict[str, Any]:
    """What both types say."""
    return {
        "health": health_of(seen),
        "nodes": len(seen.joined),
        "ready": f"{seen.ready}/{seen.layout.size}",
        **({"clusterUUID": seen.cluster_uuid} if seen.cluster_uuid else {}),
        **({"certificatesExpire": timestamp(seen.tls.expires)} if seen.tls.expires else {}),
        **snapshot_status(seen.snapshots),
    }
