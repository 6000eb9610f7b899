"""Turns an observation into a plan. The order of the rules is the policy."""

from __future__ import annotations

from functools import partial

from msgspec.structs import replace

from common.control.outcome import with_reason
from common.control.plan import in_lane, merge_plans, refused_with_steps, remediation_steps
from common.features.volumes.report import report as report_volumes
from common.operations.hibernation import hibernation_blocker, with_stop_blocker
from common.operations.resize.rules import with_resize_condition, with_resize_steps
from common.operations.settings import with_operations
from common.sdk import Apply, Gate, OperationType, Plan, Refused, Step, apply_all, with_gate
from common.snapshot.copies.rules import with_copy_status
from common.snapshot.recovery.search import IGNORED_METRIC
from common.snapshot.recovery.search_rules import with_search
from common.snapshot.schedules.pause import resume_schedules
from common.snapshot.schedules.rules import snapshot_events
from es_operator.objects.companions import companion_objects, delete_unused_objects, network_policies
from es_operator.objects.services import disruption_budgets, services
from es_operator.objects.storage import storage_classes
from es_operator.observation.calls import SetSecretOwners
from es_operator.observation.cluster import Observation
from es_operator.observation.initial_restore import is_closed, restored_ancestry
from es_operator.observation.upgrade import Release
from es_operator.rules import (
    auth,
    backup,
    bootstrap,
    cluster_settings,
    companions,
    earlier_formats,
    helm_release,
    hibernation,
    initial_restore,
    keystore,
    move_progress,
    node_shutdown,
    rebalancing,
    remediation,
    repair,
    repositories,
    restore,
    rollout,
    scaling,
    status,
    storage,
    takeover,
    takeover_release,
    tls,
    upgrade,
    user_revocation,
    validation,
    volume_move,
    volumes,
    voting,
)
from es_operator.rules.conditions import unmigrated_eck_data
from es_operator.rules.drain import drain
from es_operator.rules.operations import cluster_gate
from es_operator.rules.resize import RESIZE
from es_operator.rules.restrictions import unless_read_only

INDEPENDENT_RULES = (
    takeover_release.release_pvcs,
    initial_restore.record_initial_restore,
    restore.discard_search,
    auth.sync_mounted_secrets,
    cluster_settings.clear_read_only_blocks,
    cluster_settings.retry_failed_allocations,
    cluster_settings.resume_lifecycle,
    storage.record_cluster_on_pvcs,
    storage.delete_drained_pvcs,
    auth.load_users,
    move_progress.report_move,
    user_revocation.invalidate_credentials,
    volumes.update_volumes,
)
"""Rules that neither wait for nor block any other. Their steps come last, so that a volume expansion that a quota keeps
rejecting cannot prevent a node from being replaced.
"""
RULES = (
    remediation.replace_broken_pods,
    volume_move.recreate_for_move,
    volume_move.replace_unbound_pvcs,
    repair.restart_stuck_nodes,
    remediation.await_ready_pod,
    bootstrap.await_bootstrap,
    auth.await_password,
    tls.await_handshake,
    remediation.await_master,
    remediation.replace_rejected_nodes,
    cluster_settings.reconcile_minimum_masters,
    cluster_settings.enable_allocation,
    cluster_settings.clear_voting_exclusions,
    cluster_settings.reconcile_allocation_exclusions,
    node_shutdown.reconcile_shutdown_records,
    cluster_settings.reconcile_awareness,
    volume_move.drop_surplus_copies,
    volume_move.replace_volume,
    drain,
    scaling.delete_empty_workloads,
    voting.hand_over_votes,
    rollout.rolling_restart,
    tls.await_ca_rotation,
    storage.recreate_stateful_set,
    upgrade.prepare_upgrade,
    status.monitor_health,
)
REMEDIATION_RULES = (
    remediation.replace_broken_pods,
    repair.restart_stuck_nodes,
    remediation.replace_rejected_nodes,
    cluster_settings.enable_allocation,
    node_shutdown.reconcile_shutdown_records,
)
"""Rules that still run while the API server rejects a StatefulSet, because they depend only on existing objects."""


def analyze(observed: Observation) -> Plan:
    """Return the plan for one cluster, or raise Refused if manual action is required."""
    try:
        plan = user_revocation.with_user_problems(observed, _plan_with_status(observed))
    except Refused as refused:
        return refused_with_steps(refused, helm_release.protect_from_release(observed))
    return helm_release.with_release_protection(observed, plan)


def _plan_with_status(observed: Observation) -> Plan:
    if (plan := _plan_without_rules(observed)) is not None:
        return _with_search(observed, plan)
    gate = cluster_gate(observed)
    plan = _with_status(observed, gate, _plan_cluster(observed, gate))
    return _with_hibernation(observed, gate, _with_search(observed, plan))


def _with_search(observed: Observation, plan: Plan) -> Plan:
    search = replace(observed.backup_search, ancestry=restored_ancestry(observed))
    return with_search(plan, search, restore.ELASTICSEARCH, restore.data_origin(observed))


def _hibernates(observed: Observation, gate: Gate) -> bool:
    """Whether the cluster is stopping, stopped or about to resume."""
    state = observed.operations.hibernation
    return (state.requested or state.stopped) and hibernation_blocker(gate) is None


def _plan_without_rules(observed: Observation) -> Plan | None:
    """Return the plan of a cluster whose objects or spec the rules cannot work with."""
    deletion = bootstrap.await_previous_cluster_deletion(observed)
    if deletion is not None:
        # No status is written: the nodes that answer belong to the previous cluster, which has another UUID.
        return replace(deletion, provisional=True)
    if observed.hub.paused:
        validation.check_version(observed)  # the status depends on the version
        return None
    try:
        validation.validate(observed)
        takeover.check_takeover(observed)
    except Refused as refused:
        health_poll = Plan(requeue_after=status.HEALTH_POLL_SECONDS) if observed.workloads else None
        allocation = cluster_settings.enable_allocation_despite_invalid_spec(observed)
        records = node_shutdown.delete_records_despite_invalid_spec(observed)
        renewal = tls.renew_despite_invalid_spec(observed)
        plan = status.with_health(observed, refused_with_steps(refused, health_poll, allocation, records, renewal))
        return hibernation.with_stopped_state(observed, tls.with_certificate_status(observed, plan))
    return None


def _plan_cluster(observed: Observation, gate: Gate) -> Plan:
    if gate.find(OperationType.PAUSE) is not None:
        return _plan_pause(observed, gate)
    if (searching := restore.await_backup_search(observed)) is not None:
        return searching
    if (first := keystore.sync_secure_settings(observed)) is not None:
        return replace(first, provisional=True)
    replacement = bootstrap.replace_initial_masters(observed)
    if replacement is not None:
        # Record this before the pods are deleted: they are the only evidence that their volumes are empty.
        apply = Apply(bootstrap.desired_config_map(observed, upgrade.target_release(observed)))
        record = Step(apply, "Recording that none of the initial masters ever ran", alone=True, quiet=True)
        ordered = (record, *replacement.steps) if replacement.steps else ()
        return replace(replacement, steps=ordered)
    release = upgrade.target_release(observed)
    prepare = partial(_mounted_object_steps, takeover.with_baseline(observed), release, "Taking over the cluster")
    if (adoption := takeover.adopt_source(observed, release, prepare)) is not None:
        return adoption
    if _hibernates(observed, gate):
        return _plan_hibernation(observed, gate, release)

    independent = [plan for rule in INDEPENDENT_RULES if (plan := rule(observed)) is not None]
    independent += filter(None, [takeover.commit(observed, release)])
    rule, outcome = next((rule, plan) for rule in RULES if (plan := rule(observed)) is not None)
    independent = [unless_read_only(observed, plan) for plan in independent]
    outcome = unless_read_only(observed, outcome)
    plan = takeover.with_verdict(observed, merge_plans([*independent, outcome]))
    if release.blocker is not None:
        plan = with_reason(plan, release.blocker, upgrade.UPGRADE_POLL_SECONDS)
    next_steps = remediation_steps(outcome) if rule in REMEDIATION_RULES else outcome.steps
    steps = (
        *apply_objects(observed, release),
        *earlier_formats.retention_policy_steps(observed, outcome),
        *next_steps,
        *_job_steps(observed, gate, release),
    )
    steps += tuple(step for one in independent for step in one.steps)
    plan = Plan(steps, reasons=plan.reasons, requeue_after=plan.requeue_after)
    return with_resize_steps(plan, RESIZE, observed.resizes, gate)


def _plan_pause(observed: Observation, gate: Gate) -> Plan:
    job_steps = partial(_job_steps, observed, gate, upgrade.target_release(observed))
    return Plan(resume_schedules(observed.snapshots, gate, job_steps), requeue_after=status.HEALTH_POLL_SECONDS)


def _plan_hibernation(observed: Observation, gate: Gate, release: Release) -> Plan:
    """Apply the objects, with or without their pods. No rule runs, because the nodes are missing on purpose."""
    steps = (*apply_objects(observed, release), *_job_steps(observed, gate, release))
    if not hibernation.stays_stopped(observed):
        return Plan(steps)
    return Plan(hibernation.stop_steps(observed, gate, steps))


def _job_steps(observed: Observation, gate: Gate, release: Release) -> tuple[Step, ...]:
    if takeover.jobs_blocker(observed) is not None:
        return ()
    if is_closed(observed):
        return repositories.volume_probe_steps(observed)
    schedules = backup.snapshot_steps(observed, suspend=gate.suspends_schedules)
    return (
        # A snapshot of the empty cluster would be the newest one that the next optional restore finds.
        *(() if restore.awaits_optional_restore(observed) else schedules),
        *repositories.volume_probe_steps(observed),
        *restore.drill_steps(observed, release),
    )


def apply_objects(observed: Observation, release: Release) -> tuple[Step, ...]:
    """Return the steps that apply every object.

    The ConfigMap precedes all pods, as it lists the initial masters, and the Services, which open once it does not.
    """
    new = not observed.workloads and not observed.pods
    why = "Creating the cluster" if new else "Applying the spec"
    independent = (*storage_classes(observed), *services(observed), *disruption_budgets(observed))
    independent += (*companion_objects(observed), *network_policies(observed))
    return (
        *restore.initial_restore_steps(observed),
        *_mounted_object_steps(observed, release, why),
        *(
            Step(Apply(manifest, scaling.observed_replicas(observed, manifest)), why)
            for manifest in scaling.desired_workloads(observed, release)
        ),
        *apply_all(independent, why),
        *companions.key_steps(observed),
        *delete_unused_objects(observed),
        *_secret_owner_steps(observed),
        *tls.publication_steps(observed),
    )


def _mounted_object_steps(observed: Observation, release: Release, why: str) -> tuple[Step, ...]:
    """Return the steps for the Secrets and the ConfigMap. Before the first pod exists, they can run concurrently."""
    certificates = tls.certificate_steps(observed)
    users = auth.user_steps(observed)
    apply = Apply(bootstrap.desired_config_map(observed, release))
    config_map = Step(apply, f"{why}: writing the settings and the initial masters", alone=True)
    keys = tuple(filter(None, (keystore.legacy_s3_secret_step(observed), keystore.keystore_step(observed))))
    if observed.workloads:
        return (*certificates, *users, config_map, *keys)
    certificates, users, keys = (
        tuple(replace(step, quiet=True) for step in steps) for steps in (certificates, users, keys)
    )
    if observed.pods:
        return (*certificates, *users, config_map, *keys)
    return (
        *in_lane("tls", certificates),
        *in_lane("users", users),
        *in_lane("tls", [config_map]),  # it makes the TLS mode permanent, so the certificates come first
        *in_lane("keystore", keys),
    )


def _secret_owner_steps(observed: Observation) -> tuple[Step, ...]:
    why = "Keeping the credentials for as long as the volumes exist"
    return (Step(SetSecretOwners(observed.wrongly_owned), why, quiet=True),) if observed.wrongly_owned else ()


def _with_status(observed: Observation, gate: Gate, plan: Plan) -> Plan:
    ignored_data = {IGNORED_METRIC: 1.0} if unmigrated_eck_data(observed) is not None else {}
    volume_report = report_volumes(volumes.volumes(observed))
    reported: Plan = Plan(
        steps=plan.steps,
        conditions=(*status.cluster_conditions(observed, plan), *volume_report.conditions),
        status=status.cluster_status(observed, plan),
        unready_pods=tuple(pod.name for pod in observed.pods if not pod.ready),
        reasons=plan.reasons,
        requeue_after=plan.requeue_after,
        provisional=plan.provisional,
        events=snapshot_events(observed.snapshots, backup.describe_snapshot),
        metrics={**status.backup_metrics(observed), **volume_report.metrics, **ignored_data},
        annotations={} if observed.hub.paused else move_progress.move_annotations(observed),
    )
    reported = tls.with_certificate_status(observed, reported)
    reported = with_resize_condition(reported, RESIZE, observed.resizes)
    reported = with_copy_status(reported, observed.snapshots)
    reported = with_gate(rebalancing.with_rebalancing(observed, reported, gate), gate)
    return with_operations(reported, observed.operations, observed.now, gate.deferred)


def _with_hibernation(observed: Observation, gate: Gate, plan: Plan) -> Plan:
    state = observed.operations.hibernation
    if observed.hub.paused and state.stopped:
        return hibernation.with_stopped_state(observed, plan)
    if (blocker := hibernation_blocker(gate)) is not None:
        return with_stop_blocker(plan, blocker)
    return hibernation.with_state(observed, plan, state) if _hibernates(observed, gate) else plan
