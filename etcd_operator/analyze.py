"""The policy for an etcd cluster: its rules in order of priority, and the plan that they produce."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from common.control.plan import in_lane, merge_plans, refused_with_steps, remediation_steps, with_rejection
from common.operations.balance import with_balance
from common.operations.growth import usage_metrics
from common.operations.hibernation import stopped_steps, with_hibernation, with_stop_blocker
from common.operations.moves import moves_annotation
from common.operations.settings import with_operations
from common.operations.window import select_rule
from common.sdk import Apply, Call, Condition, Plan, Refused, Step
from common.snapshot.rules import snapshot_events, snapshot_metrics
from etcd_operator.api import v1
from etcd_operator.objects.cluster import ClusterObjects
from etcd_operator.observation.calls import ConfirmNothingLeft
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.members import CONTAINER_CREATION_TIMEOUT_SECONDS
from etcd_operator.observation.volume_move import desired_move
from etcd_operator.rules import health, status, validation
from etcd_operator.rules.backup import snapshots, stream
from etcd_operator.rules.backup.snapshots import with_backup_search
from etcd_operator.rules.backup.stream_status import with_stream_status
from etcd_operator.rules.live_import.checks import validate_import
from etcd_operator.rules.live_import.stages import plan_import
from etcd_operator.rules.live_import.status import import_annotations
from etcd_operator.rules.membership import remediation, scaling, serving
from etcd_operator.rules.membership.bootstrap import await_garbage_collection, bootstrap, delete_stuck_pods
from etcd_operator.rules.restore import quorum_loss
from etcd_operator.rules.restore.safety import safety_snapshot_is_blocked
from etcd_operator.rules.restore.stages import await_safety_snapshot, clean_up_old_data, restore
from etcd_operator.rules.rollout import hibernation, restarts, upgrade
from etcd_operator.rules.rollout.rebalancing import rebalance
from etcd_operator.rules.security import auth, secrets, tls, tls_switch
from etcd_operator.rules.standby import promotion
from etcd_operator.rules.standby.status import with_promotion_status, with_standby_status
from etcd_operator.rules.state import move_checks, recovery_progress, volume_space
from etcd_operator.rules.state.record import desired_replicas, next_record, replicas_to_confirm, with_pending_votes
from etcd_operator.rules.storage import growth, maintenance, move, pvcs


def expand_or_grow_volumes(observed: Observation) -> Plan | None:
    """Expand the PVCs to the size in the spec first, and beyond it only when they are nearly full."""
    return pvcs.expand_pvcs(observed) or growth.grow_full_volume(observed)


WARNING_RULES = (
    auth.warn_operator_denied,
    maintenance.warn_no_space,
    volume_space.warn_volume_full,
    pvcs.warn_expansion_unsupported,
    move_checks.warn_data_does_not_fit,
    remediation.warn_unmanaged_members,
    tls.warn_certificates_pending,
)
"""Rules that report a problem alongside the current operation."""
CONCURRENT_RULES = (
    remediation.track_unmanaged_members,
    auth.sync_auth,
    secrets.set_secret_owners,
    await_safety_snapshot,
    tls_switch.record_peer_tls,
    serving.label_serving_pods,
    expand_or_grow_volumes,
)
"""Rules that run in every reconcile. Their calls come last, so that one that keeps failing cannot block the replacement
of a member. PVC expansion is the very last: a storage quota can block it for months.
"""
RULES = (
    promotion.replace_followers,
    delete_stuck_pods,
    tls.await_certificates,
    restore,
    quorum_loss.recover_quorum,
    bootstrap,
    health.await_quorum,
    remediation.replace_corrupt_member,
    maintenance.reclaim_space,
    remediation.replace_lost_member,
    remediation.remove_unstarted_unmanaged_member,
    restarts.replace_stuck_pods,
    move.update_pvc_template,
    move.remove_learner_on_old_volume,
    scaling.start_joining_member,
    scaling.promote_learner,
    scaling.add_member,
    scaling.scale_down,
    scaling.delete_unused_pvcs,
    pvcs.recreate_stateful_set,
    upgrade.cancel_downgrade,
    move.replace_volume,
    restarts.rolling_restart,
    tls_switch.enable_tls,
    tls.await_ca_rotation,
    upgrade.change_minor_version,
    maintenance.defragment,
    health.await_members,
    move.await_move_record,
    clean_up_old_data,
    rebalance,
    health.steady_state,
)

REMEDIATION_REASONS = frozenset({"Replacing", "Joining"})
"""Operations that continue while the API server rejects the StatefulSet: a replacement needs no change to it."""


def analyze(observed: Observation) -> Plan:
    """Plan the next safe steps for one cluster, without I/O. Raises Refused for a new cluster with an invalid spec."""
    return with_backup_search(observed, _plan_cluster(observed))


def _plan_cluster(observed: Observation) -> Plan:
    if (blocked := health.paused(observed)) is not None:
        return _with_status(observed, blocked)
    try:
        for check in (*validation.VALIDATIONS, *tls.TLS_VALIDATIONS, auth.validate_auth, stream.validate_streams):
            check(observed)
        validate_import(observed)
        promotion.validate_standby(observed)
    except Refused as refused:
        return _plan_for_rejected_spec(observed, refused)
    if (blocked := await_garbage_collection(observed)) is not None:
        return replace(_with_status(observed, blocked), requeue_after=blocked.requeue_after)
    if observed.importing:
        return _with_status(observed, plan_import(observed))
    if (recreation := pvcs.recreate_unbound_pvcs(observed)) is not None:
        return replace(_with_status(observed, recreation), requeue_after=recreation.requeue_after)
    if hibernation.keeps_stopped(observed):
        return _plan_hibernation(observed)
    if observed.is_standby:
        return _plan_standby(observed)
    concurrent = [plan for rule in CONCURRENT_RULES if (plan := rule(observed)) is not None]
    _, outcome, deferred = select_rule(RULES, observed)
    return _with_status(observed, _with_objects(observed, concurrent, outcome), deferred)


def _plan_hibernation(observed: Observation) -> Plan:
    """Keep the objects and certificates up to date, with nothing running."""
    plan = _with_objects(observed, list(filter(None, [secrets.set_secret_owners(observed)])), Plan())
    plan = _with_status(_with_suspended_schedules(observed), Plan(stopped_steps(plan.steps)))
    return with_hibernation(plan, observed.operations.hibernation, [pod.name for pod in observed.pods])


def _plan_standby(observed: Observation) -> Plan:
    """Keep the followers running. The cluster's own schedules start after the promotion."""
    resting = _with_suspended_schedules(observed)
    concurrent = [plan for rule in (secrets.set_secret_owners, expand_or_grow_volumes) if (plan := rule(observed))]
    plan = _with_objects(resting, concurrent, promotion.plan_standby(observed))
    return with_standby_status(observed, _with_status(resting, plan))


def _with_suspended_schedules(observed: Observation) -> Observation:
    suspended = [replace(schedule, suspend=True) for schedule in observed.spec.snapshots]
    return replace(observed, spec=replace(observed.spec, snapshots=suspended))


def _with_objects(observed: Observation, concurrent: Sequence[Plan], outcome: Plan) -> Plan:
    """Return the plans of the rules, with the steps that apply the desired objects and with the warnings."""
    release = upgrade.target_release(observed)
    record = next_record(observed)
    if record.existing:
        history = recovery_progress.without_retained_restore(observed, record.recovery, release.version)
        record = replace(record, version=str(release.version), image=release.image, recovery=history)
        record = with_pending_votes(record, [step.action for step in outcome.steps])
    applies = _apply_steps(
        observed,
        ClusterObjects(observed, record, desired_replicas(observed), release.version, release.image),
        release.why,
    )
    late_steps = [step for entry in concurrent for step in entry.steps if isinstance(step.action, Call)]
    state_steps = [step for entry in concurrent for step in entry.steps if step not in late_steps]
    remediating = any(reason.code in REMEDIATION_REASONS for reason in outcome.reasons)
    next_steps = remediation_steps(outcome) if remediating else outcome.steps
    steps = (
        *applies,
        *state_steps,
        *next_steps,
        *snapshots.snapshot_steps(observed),
        *snapshots.drill_steps(observed),
        *stream.stream_steps(observed),
        *promotion.notification_steps(observed),
        *late_steps,
    )
    plan = replace(merge_plans([*concurrent, outcome]), steps=steps)
    warnings = (release.blocked_by, *(rule(observed) for rule in WARNING_RULES))
    more = tuple(r for r in warnings if r is not None and r not in plan.reasons)
    return replace(plan, reasons=(*plan.reasons, *more))


def _plan_for_rejected_spec(observed: Observation, refused: Refused) -> Plan:
    """Only renew certificates and report member health. Raises Refused for a cluster that does not exist yet."""
    renewal = tls.renew_despite_invalid_spec(observed)
    if observed.stateful_set is None and not observed.pods:
        return refused_with_steps(refused, renewal)
    outcome = (
        bootstrap(observed)
        or health.await_quorum(observed)
        or health.await_members(observed)
        or health.steady_state(observed)
    )
    plan = _with_status(observed, merge_plans([renewal or Plan(), outcome]))
    blocked = Condition("Progressing", "False", refused.reason.code, refused.reason.message)
    conditions = tuple(blocked if c.type == blocked.type else c for c in plan.conditions)
    return with_rejection(refused.reason, replace(plan, conditions=conditions), refused.requeue_after)


def _apply_steps(observed: Observation, objects: ClusterObjects, why: str) -> tuple[Step, ...]:
    """Return the steps that apply every desired object.

    The member list comes first: a pod must find its name in it, and a StatefulSet without a list must mean that the
    list was deleted, not that the first reconcile was interrupted.
    """
    members, *rest = objects
    if pvcs.immutable_fields_differ(observed):  # recreate_stateful_set must run first
        rest = [o for o in rest if o["kind"] != "StatefulSet"]
    first = observed.stateful_set is None
    why = _CREATED if first else why or "Updating to match the spec"
    starts_over = observed.is_new and observed.was_available  # the caches may not show imported objects yet
    mounted = (
        *tls.certificate_steps(observed),
        Step(Apply(members), _CREATED if first else "Updating the member list", alone=True, quiet=not first),
    )
    return (
        *([Step(ConfirmNothingLeft(), _CREATED, quiet=True)] if starts_over else []),
        *(in_lane("tls", mounted) if observed.is_new and not observed.pods else mounted),
        *(Step(Apply(manifest, replicas_to_confirm(observed, manifest)), why) for manifest in rest),
    )


_CREATED = "Creating the cluster"


NO_PODS_REQUEUE_SECONDS = CONTAINER_CREATION_TIMEOUT_SECONDS + 5.0
"""The requeue delay while no pod runs: whatever blocks the pods may not cause a watch event."""


def _with_status(observed: Observation, plan: Plan, deferred: Sequence[str] = ()) -> Plan:
    """Add conditions, status, events and metrics, and requeue less often while no pod runs."""
    has_activity = (
        observed.importing
        or observed.recovery_state.in_progress
        or safety_snapshot_is_blocked(plan)
        or any(pod.address for pod in observed.pods)
    )
    plan = replace(
        plan,
        conditions=status.build_conditions(observed, plan),
        status=status.build_status(observed, plan),
        annotations={**plan.annotations, **import_annotations(observed), **upgrade.release_annotation(observed)},
        unready_pods=tuple(pod.name for pod in observed.pods if not pod.ready),
        events=plan.events + snapshot_events(observed.snapshots, snapshots.describe_snapshot),
        metrics={**plan.metrics, **snapshot_metrics(observed.snapshots), **maintenance.space_metrics(observed)},
        requeue_after=plan.requeue_after if has_activity or plan.requeue_after is None else NO_PODS_REQUEUE_SECONDS,
    )
    return with_promotion_status(observed, with_stream_status(observed, _with_operations(observed, plan, deferred)))


def _with_operations(observed: Observation, plan: Plan, deferred: Sequence[str]) -> Plan:
    """Add what routine operations report and record."""
    usages = growth.volume_usages(observed) if observed.database_bytes else ()
    plan = replace(plan, metrics={**plan.metrics, **usage_metrics(usages)})
    if observed.key.kind != v1.KIND.key or observed.spec.paused:
        return plan
    desired = desired_move(observed)
    moves = moves_annotation({} if desired is None else {observed.key.name: desired})
    plan = replace(plan, annotations={**plan.annotations, **moves})
    if (blocker := hibernation.hibernation_blocker(observed)) is not None:
        plan = with_stop_blocker(plan, blocker)
    settled = len(observed.pods) == len(observed.voters) == observed.spec.size and not plan.unready_pods
    plan = with_balance(
        plan, observed.imbalance, settled=settled, moves=observed.operations.rebalances, setting="spec.rebalancing"
    )
    return with_operations(plan, observed.operations, observed.now, deferred)
