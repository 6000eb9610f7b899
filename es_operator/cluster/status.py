"""Computes the status and conditions of a cluster, and polls the health of an idle one."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import Call, Condition, Plan, Reason, format_names, timestamp, wait
from common.sdk.certificates import PublishCaBundle
from common.sdk.control import SERVICE_CLOSED, closed_condition
from common.sdk.volumes import VOLUMES_PROGRESS_REASONS, terminating_pvcs_condition
from es_operator.api import enterprises_v1
from es_operator.cluster.conditions import advisory_conditions
from es_operator.cluster.observation import Observation
from es_operator.companions.rules import companion_conditions, kibana_status
from es_operator.keystore.refused_settings import refusal_reason
from es_operator.membership import remediation
from es_operator.membership.drain import await_termination, terminating_drained_nodes
from es_operator.node_shutdown.readiness import restart_not_prepared
from es_operator.operations.maintenance import is_rolling
from es_operator.restore.initial_observation import is_closed
from es_operator.restore.initial_rules import RESTORING, awaited_restore, initial_restore_status
from es_operator.rollout.overrides import skipped_rules_condition
from es_operator.rollout.predicates import restart_blockers, restart_order, stateful_set_pending
from es_operator.settings.observation import ALLOCATION_SETTING
from es_operator.settings.restriction_rules import write_restriction
from es_operator.takeover.rules import takeover_condition
from es_operator.takeover.verdict import takeover_stop
from es_operator.tls.rules import handshake_failure
from es_operator.users.revocation import closed_for_revocation
from es_operator.volumes.disks import flood_stage, volume_full
from es_operator.workload.observation import Pod

UNKNOWN = "unknown"
MAX_PENDING_NODES = 50  # otherwise a large rolling restart would rewrite a long list at every step
_EXPECTED_REASONS = frozenset({
    "Draining", "WaitingForPodToGo", "RestartUnderWay", "Forming", "WaitingForPods", "NodesStart", "PasswordSpreads",
    "RotatingAuthority", "SnapshotRuns", "UpgradeWaits", "Recovering", "PodsNotReady", "OthersFirst",
    "PreparingShutdown", "Restoring", "StatefulSetPending", "TakingOver", "OperationWaits",
    "ResizingInPlace", "VolumesCannotGrow", *VOLUMES_PROGRESS_REASONS,
})  # fmt: skip
"""Reasons that are a normal part of a requested change, and so do not make the cluster Degraded."""
HEALTH_POLL_SECONDS = 40.0  # so that a full disk is reported within a minute; a poll makes up to seven requests
RECOVERY_POLL_SECONDS = 5.0  # while shards are recovering or moving
FAILED_RESTORE_POLL_SECONDS = 15.0  # no watch reports that it was deleted for a retry


def cluster_phase(observed: Observation) -> str:
    """Return the value of status.phase."""
    if observed.hub.paused:
        return "Paused"
    if not observed.cluster_uuid:
        return "Creating"
    if observed.operations.hibernation.stopped:
        return "Hibernated"
    if observed.source.stateful_sets:
        return "Rolling"
    if observed.departing:
        return "Draining"
    if is_rolling(observed):
        return "Rolling"
    if len(observed.joined) < observed.layout.size:
        return "WaitingForNodes"
    return "Running"


def cluster_health(observed: Observation) -> str:
    """Return green, yellow or red, or unknown if the cluster does not respond."""
    return observed.health.status if observed.health else UNKNOWN


def cluster_status(observed: Observation, plan: Plan) -> dict[str, object]:
    """Return the status without its conditions."""
    if observed.resource == enterprises_v1.KIND.resource:
        first = plan.reasons[0].message if plan.reasons else ""
        message = first or f"{observed.ready} of {observed.layout.size} nodes are ready"
        return {"state": cluster_phase(observed), "message": message, **_common_status(observed)}
    return {
        "phase": cluster_phase(observed),
        **_common_status(observed),
        **_node_set_status(observed, {group.name: group.count for group in observed.layout.groups}),
        "pendingNodes": pending_nodes(observed, plan)[:MAX_PENDING_NODES],
        **kibana_status(observed),
        **initial_restore_status(observed),
    }


def health_despite_rejection(observed: Observation, reason: Reason) -> Plan | None:
    """Report the running cluster under a rejected spec, which may last for months.

    The spec may lack what the other conditions need, so node counts come from the existing workloads.
    """
    if not observed.workloads:
        return None
    sizes = {workload.name: workload.replicas for workload in observed.workloads}
    status = {**_common_status(observed), "ready": f"{observed.ready}/{sum(sizes.values())}"}
    if observed.resource == enterprises_v1.KIND.resource:
        status |= {"state": "Refused", "message": reason.message}
    else:
        status |= {"phase": "Refused", **_node_set_status(observed, sizes)}
    conditions = (
        _available(observed),
        Condition("Progressing", "False", reason.code, reason.message),
        _degraded(observed, Plan()),
        _at_risk(observed) or Condition("AtRisk", "False", "NoPVCTerminating"),
    )
    return Plan(status=status, conditions=conditions, refused=True)


def _node_set_status(observed: Observation, sizes: dict[str, int]) -> dict[str, object]:
    return {
        **({"version": str(observed.running_versions[0])} if observed.running_versions else {}),
        "nodeSets": [
            {"name": name, "nodes": count, "ready": sum(p.ready for p in observed.pods if p.group == name)}
            for name, count in sizes.items()
        ],
    }


def _at_risk(observed: Observation) -> Condition | None:
    return terminating_pvcs_condition(pvc.name for pvc in observed.terminating_pvcs)


def pending_nodes(observed: Observation, plan: Plan) -> list[dict[str, str]]:
    """Return the nodes that are due to be removed or restarted, and what blocks each of them."""
    code = plan.reasons[0].code if plan.reasons else ""
    going = [{"name": name, "change": "Removal", "heldBy": code} for name in observed.leaving]
    blockers = restart_blockers(observed)
    queue = restart_order(observed)
    turn = next((pod for pod in queue if pod.name not in blockers), None)
    rules = {p.name: blockers[p.name].code if p.name in blockers else "" if p is turn else "OneAtATime" for p in queue}
    if turn is not None and (unprepared := restart_not_prepared(observed, turn)) is not None:
        rules[turn.name] = unprepared.code
    return going + [{"name": p.name, "change": _pending_change(observed, p), "heldBy": rules[p.name]} for p in queue]


def _pending_change(observed: Observation, pod: Pod) -> str:
    node = observed.node(pod.name)
    workload = observed.workload(pod.group)
    same = node is None or workload is None or node.version == str(workload.version)
    return "Restart" if same else "Upgrade"


def cluster_conditions(observed: Observation, plan: Plan) -> Iterator[Condition]:
    """Yield the conditions that describe the cluster's state, followed by the advisory ones."""
    yield _available(observed)
    yield _progressing(observed, plan)
    yield _degraded(observed, plan)
    paused = _paused(observed) if observed.hub.paused else None
    yield from filter(
        None, (_at_risk(observed), paused, skipped_rules_condition(observed), takeover_condition(observed))
    )
    if not observed.operations.hibernation.stopped:
        yield from companion_conditions(observed)
    yield from advisory_conditions(observed)


def _paused(observed: Observation) -> Condition:
    """Report the pause, and warn if it interrupted a restart that had limited allocation or left a record."""
    message = "spec.paused is set: the operator does not update, repair or scale the cluster"
    if observed.cluster is not None and observed.cluster.allocation == "primaries":
        message += (
            f". No replicas are allocated while {ALLOCATION_SETTING} is primaries. Set it to null unless you are "
            "working on a node."
        )
    if observed.cluster is not None and observed.cluster.own_shutdowns:
        pods = format_names([record.pod for record in observed.cluster.own_shutdowns])
        message = f"{message.removesuffix('.')}. The shutdown record of {pods} stays; see GET _nodes/shutdown."
    return Condition("Paused", "True", "SpecPaused", message)


def _available(observed: Observation) -> Condition:
    health = cluster_health(observed)
    if observed.rejected:
        return Condition("Available", "Unknown", "NotLetIn", "The nodes respond but reject the operator's password")
    if health != UNKNOWN and is_closed(observed) and (restore := awaited_restore(observed)) is not None:
        return Condition("Available", "False", restore.code, restore.message)
    if health != UNKNOWN and observed.environment.service_closed:
        return closed_for_revocation(observed) or closed_condition(observed.layout.http_service)
    if health in ("green", "yellow"):
        return Condition("Available", "True", "Answering", "Every shard has a started copy")
    if (full := volume_full(observed)) is not None:
        return Condition("Available", "False", full.code, full.message)
    if health == "red":
        return Condition("Available", "False", "Red", "Some shards have no started copy; other indices are available")
    if observed.cluster is None and (failure := handshake_failure(observed)) is not None:
        return Condition("Available", "False", failure.code, failure.message)
    return Condition("Available", "False", "NotAnswering", "No elected master responds")


def _progressing(observed: Observation, plan: Plan) -> Condition:
    required = (s for s in plan.steps if not isinstance(s.action, PublishCaBundle))  # a quota can deny it for months
    called = next((s.why for s in required if isinstance(s.action, Call)), "")
    if not called and (pending := stateful_set_pending(observed)) is not None:
        called = pending.message  # an edit must not appear complete before its outdated pods are known
    phase = cluster_phase(observed)
    moving = bool(called or plan.reasons)
    first = plan.reasons[0] if plan.reasons else Reason(phase, called)
    return Condition("Progressing", "True" if moving else "False", first.code if moving else phase, first.message)


def _degraded(observed: Observation, plan: Plan) -> Condition:
    """Report problems that are not part of a requested change."""
    if (full := volume_full(observed)) is not None:  # the cause of whatever else is wrong
        return Condition("Degraded", "True", full.code, full.message)
    first = takeover_stop(observed) or next((r for r in plan.reasons if r.code not in _EXPECTED_REASONS), None)
    if first is not None and observed.cluster_uuid:
        return Condition("Degraded", "True", first.code, first.message)
    available = _available(observed)
    if available.status == "False" and available.reason not in (RESTORING, SERVICE_CLOSED) and observed.cluster_uuid:
        return Condition("Degraded", "True", available.reason, available.message)
    if (down := _nodes_down(observed)) is not None:
        return Condition("Degraded", "True", down.code, down.message)
    if (block := flood_stage(observed) or write_restriction(observed)) is not None:
        return Condition("Degraded", "True", block.code, block.message)
    if (refused := refusal_reason(observed)) is not None:
        return Condition("Degraded", "True", refused.code, refused.message)
    if cluster_health(observed) == "yellow":
        return Condition("Degraded", "True", "Yellow", "Some replicas are not allocated")
    return Condition("Degraded", "False", "AsExpected")


def _nodes_down(observed: Observation) -> Reason | None:
    """Report missing nodes, unless they are being added or the operator is restarting them."""
    missing = remediation.missing_nodes_reason(observed)
    if missing is None or observed.cluster is None or not observed.cluster.formed:
        return None
    if missing.code not in _EXPECTED_REASONS:
        return missing
    restarting = observed.cluster.awaits_restart and len(observed.missing) <= observed.hub.max_unavailable
    if restarting or not (len(observed.joined) < observed.reported_nodes or observed.reported_degraded):
        return None
    return Reason("NodesDown", f"{format_names(observed.missing)} is not in the cluster. Waiting for it to join.")


def _common_status(observed: Observation) -> dict[str, object]:
    """Return the status fields that both API groups share."""
    newest = observed.newest_started_version if observed.cluster_uuid else None
    has_version_field = observed.resource != enterprises_v1.KIND.resource
    if has_version_field and observed.running_versions == (newest,):
        newest = None  # status.version says the same
    return {
        "health": cluster_health(observed),
        "nodes": len(observed.joined),
        "ready": f"{observed.ready}/{observed.layout.size}",
        **({"clusterUUID": observed.cluster_uuid} if observed.cluster_uuid else {}),
        **({"newestVersion": str(newest)} if newest else {}),
        **({"certificatesExpire": timestamp(observed.tls.expires)} if observed.tls.expires else {}),
    }


def monitor_health(observed: Observation) -> Plan:
    """Poll the cluster's health, more often while it is recovering."""
    absent = remediation.await_missing_nodes(observed)
    if absent is not None:
        return absent
    if observed.health is None:
        return Plan(requeue_after=RECOVERY_POLL_SECONDS)
    if (restore := awaited_restore(observed)) is not None:
        delay = RECOVERY_POLL_SECONDS if restore.code == RESTORING else FAILED_RESTORE_POLL_SECONDS
        return wait(restore.code, restore.message, delay)
    if observed.health.status == "red":
        message = f"{remediation.describe_unassigned_primaries(observed)}. {remediation.red_health_advice(observed)}."
        return Plan(reasons=(Reason("Red", message),), requeue_after=RECOVERY_POLL_SECONDS * 3)
    if going := terminating_drained_nodes(observed):
        return await_termination(observed, going)
    return Plan(requeue_after=RECOVERY_POLL_SECONDS if observed.health.busy else HEALTH_POLL_SECONDS)
