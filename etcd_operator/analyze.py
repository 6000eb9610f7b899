"""The policy for an etcd cluster: its rules in order of priority, and the plan that they produce."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from msgspec.structs import replace

from common.control.objects.closed_service import ServiceState
from common.control.plan import in_lane, merge_plans, refused_with_steps, remediation_steps, with_rejection
from common.operations.resize.rules import with_resize_steps
from common.sdk import Apply, Call, Gate, Plan, Reason, Refused, Step
from common.snapshot.schedules.pause import resume_schedules
from etcd_operator.objects.cluster import ClusterObjects
from etcd_operator.observation.calls import ConfirmNoEarlierCluster
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.members import CONTAINER_CREATION_TIMEOUT_SECONDS
from etcd_operator.observation.resize import RESIZE
from etcd_operator.rules import health, validation
from etcd_operator.rules.backup import snapshots, stream
from etcd_operator.rules.backup.snapshots import with_backup_search
from etcd_operator.rules.live_import.checks import validate_import
from etcd_operator.rules.live_import.stages import plan_import
from etcd_operator.rules.membership import remediation, scaling, serving
from etcd_operator.rules.membership.bootstrap import await_garbage_collection, bootstrap
from etcd_operator.rules.membership.rehearsal import report_damaged_copy
from etcd_operator.rules.operations import full_gate, halted_gate
from etcd_operator.rules.report import with_report
from etcd_operator.rules.restore import new_cluster, quorum_loss
from etcd_operator.rules.restore.safety import safety_snapshot_is_blocked
from etcd_operator.rules.restore.stages import await_safety_snapshot, clean_up_old_data, restore
from etcd_operator.rules.rollout import hibernation, repair, restarts, upgrade
from etcd_operator.rules.rollout.rebalancing import rebalance
from etcd_operator.rules.security import auth, opening, risks, secrets, tls, tls_switch, users
from etcd_operator.rules.standby import promotion
from etcd_operator.rules.state import move_checks, recovery_progress, volume_space
from etcd_operator.rules.state.history import record_history
from etcd_operator.rules.state.record import desired_replicas, next_record, replicas_to_confirm, with_pending_votes
from etcd_operator.rules.storage import maintenance, move, pvcs, volumes

WARNING_RULES = (
    auth.warn_operator_denied,
    maintenance.warn_no_space,
    volume_space.warn_volume_full,
    volumes.warn_expansion_unsupported,
    move_checks.warn_move_blocked,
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
    record_history,
    serving.label_serving_pods,
    volumes.record_growth,
    volumes.update_volumes,
)
"""Rules that run in every reconcile. Their calls come last, so that one that keeps failing cannot block the replacement
of a member. PVC expansion is the very last: a storage quota can block it for months.
"""
STANDBY_RULES = (secrets.set_secret_owners, volumes.record_growth, volumes.update_volumes)
"""The concurrent rules of a standby."""
RULES = (
    promotion.replace_followers,
    repair.restart_stuck_pods,
    tls.await_certificates,
    pvcs.enlarge_pvc_template,
    new_cluster.provide_first_data,
    restore,
    new_cluster.start_over,
    quorum_loss.recover_quorum,
    bootstrap,
    health.await_quorum,
    report_damaged_copy,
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
    refused = _rejection(observed)
    if observed.spec.paused:
        return _plan_pause(observed, valid=refused is None)
    if refused is not None:
        return _plan_for_rejected_spec(observed, refused)
    if (blocked := await_garbage_collection(observed)) is not None:
        return with_report(observed, blocked, full_gate(observed))
    if observed.importing:
        return with_report(observed, plan_import(observed), full_gate(observed))
    if (recreation := pvcs.recreate_unbound_pvcs(observed)) is not None:
        return with_report(observed, recreation, full_gate(observed))
    if hibernation.keeps_stopped(observed):
        return _plan_hibernation(observed)
    if observed.is_standby:
        concurrent = [plan for rule in STANDBY_RULES if (plan := rule(observed)) is not None]
        outcome = promotion.plan_standby(observed)
    else:
        concurrent = [plan for rule in CONCURRENT_RULES if (plan := rule(observed)) is not None]
        outcome = next(plan for rule in RULES if (plan := rule(observed)) is not None)
    gate = full_gate(observed, outcome)
    plan = with_resize_steps(_with_objects(observed, gate, concurrent, outcome), RESIZE, observed.resizes, gate)
    return with_report(observed, _with_idle_delay(observed, plan), gate)


def _rejection(observed: Observation) -> Refused | None:
    try:
        for check in (*validation.VALIDATIONS, *tls.TLS_VALIDATIONS, auth.validate_auth, stream.validate_streams):
            check(observed)
        risks.validate_new_cluster(observed)
        risks.validate_token_type(observed)
        validate_import(observed)
        promotion.validate_standby(observed)
        validation.requested_bytes(observed)
    except Refused as refused:
        return refused
    return None


def _plan_pause(observed: Observation, *, valid: bool) -> Plan:
    """Keep reporting and taking backups. An invalid spec is rejected only once the pause ends."""
    gate = full_gate(observed) if valid else halted_gate(observed, _VALID_SPEC)
    reasons = (health.PAUSED, *health.diagnose(observed).reasons, *_warnings(observed))
    steps = resume_schedules(observed.snapshots, gate, lambda: _schedule_steps(observed, gate)) if valid else ()
    plan = Plan(steps, reasons=reasons, requeue_after=health.HEALTH_CHECK_SECONDS)
    return with_report(observed, _with_idle_delay(observed, plan), gate, halted=health.PAUSED)


def _schedule_steps(observed: Observation, gate: Gate) -> tuple[Step, ...]:
    return (*snapshots.snapshot_steps(observed, gate), *snapshots.drill_steps(observed, gate))


def _plan_hibernation(observed: Observation) -> Plan:
    """Keep the objects and certificates up to date, with nothing running."""
    gate = full_gate(observed)
    plan = _with_objects(observed, gate, list(filter(None, [secrets.set_secret_owners(observed)])), Plan())
    steps = tuple(hibernation.hibernation_steps(observed, gate, plan.steps))
    return with_report(observed, Plan(steps), gate, stopped=True)


def _with_objects(observed: Observation, gate: Gate, concurrent: Sequence[Plan], outcome: Plan) -> Plan:
    """Return the plans of the rules, with the steps that apply the desired objects and with the warnings."""
    release = upgrade.target_release(observed)
    record = next_record(observed)
    if record.existing:
        history = recovery_progress.without_retained_restore(observed, record.recovery, release.version)
        record = replace(record, version=str(release.version), image=release.image, recovery=history)
        record = with_pending_votes(record, [step.action for step in outcome.steps])
    objects = ClusterObjects(
        observed,
        record,
        desired_replicas(observed),
        release.version,
        release.image,
        awaits_revocation=opening.awaits_revocation(observed),
    )
    applies = _apply_steps(observed, objects, release.why)
    late_steps = [step for entry in concurrent for step in entry.steps if isinstance(step.action, Call)]
    state_steps = [step for entry in concurrent for step in entry.steps if step not in late_steps]
    remediating = any(reason.code in REMEDIATION_REASONS for reason in outcome.reasons)
    next_steps = remediation_steps(outcome) if remediating else outcome.steps
    steps = (
        *applies,
        *state_steps,
        *next_steps,
        *tls.publication_steps(observed),
        *_schedule_steps(observed, gate),
        *stream.stream_steps(observed),
        *promotion.notification_steps(observed),
        *late_steps,
        *users.user_certificate_steps(observed),
    )
    plan = replace(merge_plans([*concurrent, outcome]), steps=steps)
    warnings = (release.blocked_by, *_warnings(observed))
    more = tuple(r for r in warnings if r is not None and r not in plan.reasons)
    return replace(plan, reasons=(*plan.reasons, *more))


def _warnings(observed: Observation) -> list[Reason]:
    """The members of an import's source are expected, and their alarms are reported by the import."""
    found = []
    for rule in () if observed.importing else WARNING_RULES:
        with suppress(Refused):  # a paused or rejected spec may have an invalid size
            found.append(rule(observed))
    return [reason for reason in found if reason is not None]


def _plan_for_rejected_spec(observed: Observation, refused: Refused) -> Plan:
    """Only renew certificates and report member health. Raises Refused for a cluster that does not exist yet."""
    renewal = tls.renew_despite_invalid_spec(observed)
    if observed.stateful_set is None and not observed.pods:
        return refused_with_steps(refused, renewal)
    plan = merge_plans([renewal or Plan(), Plan(reasons=tuple(_warnings(observed))), health.diagnose(observed)])
    gate = halted_gate(observed, _VALID_SPEC)
    plan = with_report(observed, _with_idle_delay(observed, plan), gate, halted=refused.reason)
    return with_rejection(refused.reason, plan, refused.requeue_after)


def _apply_steps(observed: Observation, objects: ClusterObjects, why: str) -> tuple[Step, ...]:
    """Return the steps that apply every desired object.

    The member list comes first: a pod must find its name in it, and a StatefulSet without a list must mean that the
    list was deleted, not that the first reconcile was interrupted. The client Service is closed before the list lets
    members start empty, and opened after it no longer does.
    """
    members, *rest = objects
    if pvcs.immutable_fields_differ(observed):  # recreate_stateful_set must run first
        rest = [o for o in rest if o["kind"] != "StatefulSet"]
    closing = []
    if objects.closed_to_clients and observed.client_service is ServiceState.OPEN:
        service = objects.client_service()
        rest.remove(service)
        closing.append(Step(Apply(service), "Keeping clients away until the members have started", alone=True))
    first = observed.stateful_set is None
    why = _CREATED if first else why or "Updating to match the spec"
    starts_over = observed.is_new and observed.was_available  # the caches may not show imported objects yet
    mounted = (
        *tls.certificate_steps(observed),
        Step(Apply(members), _CREATED if first else "Updating the member list", alone=True, quiet=not first),
    )
    return (
        *([Step(ConfirmNoEarlierCluster(), _CREATED, quiet=True)] if starts_over else []),
        *closing,
        *(in_lane("tls", mounted) if observed.is_new and not observed.pods else mounted),
        *(Step(Apply(manifest, replicas_to_confirm(observed, manifest)), why) for manifest in rest),
    )


_CREATED = "Creating the cluster"
_VALID_SPEC = "a valid spec"


NO_PODS_REQUEUE_SECONDS = CONTAINER_CREATION_TIMEOUT_SECONDS + 5.0
"""The requeue delay while no pod runs: whatever blocks the pods may not cause a watch event."""


def _with_idle_delay(observed: Observation, plan: Plan) -> Plan:
    """Requeue less often while no pod runs."""
    has_activity = (
        observed.importing
        or observed.recovery_state.in_progress
        or safety_snapshot_is_blocked(plan)
        or any(pod.address for pod in observed.pods)
    )
    return plan if has_activity or plan.requeue_after is None else replace(plan, requeue_after=NO_PODS_REQUEUE_SECONDS)
