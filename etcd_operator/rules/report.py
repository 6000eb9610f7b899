"""Adds everything that a cluster reports to its plan. Every state goes through here, so none hides another."""

from __future__ import annotations

from msgspec.structs import replace

from common.features.volumes.moves import planned_moves
from common.features.volumes.report import report as report_volumes
from common.operations.balance import with_balance
from common.operations.gate import PAUSE
from common.operations.resize.rules import with_resize_condition
from common.operations.settings import with_operations
from common.sdk import Condition, Gate, Plan, Reason, with_gate
from common.snapshot.copies.rules import with_copy_status
from common.snapshot.schedules.rules import snapshot_events, snapshot_metrics
from common.snapshot.schedules.schedule_metrics import drill_metrics, schedule_metrics
from common.workload.move_record import moves_annotation
from etcd_operator.api import v1
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.groups import groups
from etcd_operator.observation.resize import RESIZE
from etcd_operator.rules import status
from etcd_operator.rules.backup.snapshots import describe_snapshot, with_schedule_status
from etcd_operator.rules.backup.stream_status import with_stream_status
from etcd_operator.rules.backup.unprotected import with_suspended_schedules
from etcd_operator.rules.live_import.status import import_annotations
from etcd_operator.rules.rollout.hibernation import with_hibernation_status
from etcd_operator.rules.rollout.upgrade import release_annotation
from etcd_operator.rules.security.tls import with_certificate_status
from etcd_operator.rules.standby.status import with_promotion_status, with_standby_status
from etcd_operator.rules.storage.maintenance import space_metrics
from etcd_operator.rules.storage.volumes import volumes


def with_report(
    observed: Observation, plan: Plan, gate: Gate, *, stopped: bool = False, halted: Reason | None = None
) -> Plan:
    """Add conditions, status, events and metrics.

    `stopped` means that hibernation keeps the members from running, and `halted` says why no rule acts.
    """
    stopped = stopped or (halted is not None and observed.operations.hibernation.stopped)
    plan = with_suspended_schedules(observed, _with_cluster_status(observed, plan))
    plan = with_schedule_status(plan, gate, idle=stopped or observed.is_standby)
    plan = with_stream_status(observed, plan, idle=stopped or observed.is_standby)
    plan = with_copy_status(plan, observed.snapshots, idle=stopped or observed.is_standby)
    plan = with_promotion_status(observed, plan)
    if observed.is_standby:
        plan = with_standby_status(observed, plan, stopped=stopped, halted=halted is not None)
    else:
        plan = _with_schedule_metrics(observed, plan)
    plan = with_hibernation_status(observed, plan, gate, stopped=stopped)
    if halted is not None:
        plan = _without_progress(plan, halted)
    plan = with_certificate_status(observed, plan)
    plan = with_resize_condition(plan, RESIZE, observed.resizes)
    plan = with_gate(plan, gate)
    return _with_routine_operations(observed, plan, gate) if observed.key.kind == v1.KIND.key else plan


def _with_cluster_status(observed: Observation, plan: Plan) -> Plan:
    storage = report_volumes(volumes(observed))
    return replace(
        plan,
        conditions=(*status.build_conditions(observed, plan), *storage.conditions),
        status=status.build_status(observed, plan),
        annotations={**plan.annotations, **import_annotations(observed), **release_annotation(observed)},
        unready_pods=tuple(pod.name for pod in observed.pods if not pod.ready),
        events=plan.events + snapshot_events(observed.snapshots, describe_snapshot),
        metrics={**plan.metrics, **snapshot_metrics(observed.snapshots), **space_metrics(observed), **storage.metrics},
    )


def _with_schedule_metrics(observed: Observation, plan: Plan) -> Plan:
    snapshots = schedule_metrics(observed.snapshots, observed.spec.snapshots, observed.now)
    drills = drill_metrics(observed.restores.drills.cron_jobs, observed.spec.snapshots)
    return replace(plan, metrics={**plan.metrics, **snapshots, **drills})


def _without_progress(plan: Plan, why: Reason) -> Plan:
    halted = Condition("Progressing", "False", why.code, why.message)
    conditions = tuple(halted if condition.type == halted.type else condition for condition in plan.conditions)
    return replace(plan, conditions=conditions, reasons=(why, *(reason for reason in plan.reasons if reason != why)))


def _with_routine_operations(observed: Observation, plan: Plan, gate: Gate) -> Plan:
    """A paused cluster reports these too, but records nothing."""
    paused = PAUSE in gate.operations
    if not paused:
        moves = moves_annotation(planned_moves(groups(observed)))
        plan = replace(plan, annotations={**plan.annotations, **moves})
    complete = len(observed.pods) == len(observed.voters) == observed.spec.size
    settled = complete and all(pod.ready for pod in observed.pods) and not paused
    plan = with_balance(
        plan, observed.imbalance, settled=settled, moves=observed.operations.rebalances, setting="spec.rebalancing"
    )
    return with_operations(plan, observed.operations, observed.now, gate.deferred)
