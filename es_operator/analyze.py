"""From what is seen to what is done next. The order of the rules is the policy."""

from __future__ import annotations

import msgspec

from common.control.outcome import with_reason
from common.control.plan import (
    Apply,
    Plan,
    Refused,
    Step,
    apply_all,
    merge_plans,
    refused_with_steps,
    remediation_steps,
)
from common.snapshot.rules import snapshot_events, snapshot_metrics
from es_operator.objects.companions import companion_objects, delete_unused_objects, network_policies
from es_operator.objects.services import pod_disruption_budget, services
from es_operator.objects.storage import storage_classes
from es_operator.observation.calls import SetSecretOwners
from es_operator.observation.cluster import Observation
from es_operator.observation.upgrade import Release
from es_operator.rules import (
    auth,
    backup,
    bootstrap,
    cluster_settings,
    keystore,
    remediation,
    restore,
    rollout,
    scaling,
    status,
    storage,
    tls,
    upgrade,
    validation,
)
from es_operator.rules.drain import drain

INDEPENDENT_RULES = (
    storage.expand_volumes,
    storage.expand_full_volumes,
    auth.sync_mounted_secrets,
    cluster_settings.clear_read_only_blocks,
    cluster_settings.retry_failed_allocations,
    storage.record_cluster_on_pvcs,
    storage.delete_drained_pvcs,
)
"""Rules that wait for no other, and that no other waits for. Their steps come last: a volume that a quota does not let
grow is refused again and again, which must not keep a node from being replaced."""
RULES = (
    remediation.replace_broken_pods,
    remediation.await_ready_pod,
    bootstrap.await_bootstrap,
    auth.await_password,
    remediation.await_master,
    remediation.replace_rejected_nodes,
    cluster_settings.reconcile_minimum_masters,
    cluster_settings.enable_allocation,
    cluster_settings.clear_voting_exclusions,
    cluster_settings.reconcile_allocation_exclusions,
    cluster_settings.reconcile_awareness,
    drain,
    scaling.delete_empty_workloads,
    rollout.rolling_restart,
    tls.await_ca_rotation,
    storage.recreate_stateful_set,
    upgrade.prepare_upgrade,
    status.monitor_health,
)
REMEDIATION_RULES = (
    remediation.replace_broken_pods,
    remediation.replace_rejected_nodes,
    cluster_settings.enable_allocation,
)
"""What goes on also while the API server refuses a StatefulSet: it rests on those that are there, and on the nodes."""


def analyze(observed: Observation) -> Plan:
    """The plan for one cluster. Raises Refused where only a person can go on."""
    former = bootstrap.await_previous_cluster_deletion(observed)
    if former is not None:
        # Without a status: what answers now is another cluster, with another UUID.
        return msgspec.structs.replace(former, provisional=True)
    if observed.hub.paused:
        validation.check_version(observed)  # what there is to say of a cluster follows from its version
        return _with_status(
            observed, Plan(requeue_after=status.HEALTH_POLL_SECONDS)
        )  # whoever is woken by its health is not paused
    try:
        validation.validate(observed)
    except Refused as refused:
        watched = Plan(requeue_after=status.HEALTH_POLL_SECONDS) if observed.workloads else None
        return status.with_health(
            observed,
            refused_with_steps(
                refused,
                watched,
                cluster_settings.enable_allocation_despite_invalid_spec(observed),
                tls.renew_despite_invalid_spec(observed),
            ),
        )
    if (first := keystore.sync_secure_settings(observed)) is not None:
        return msgspec.structs.replace(_with_status(observed, first), provisional=True)
    replacement = bootstrap.replace_initial_masters(observed)
    if replacement is not None:
        # Written down before their pods go: then nothing would be left to tell that their volumes hold nothing.
        noted = Step(
            Apply(bootstrap.desired_config_map(observed, upgrade.target_release(observed))),
            "no first master ever ran",
            alone=True,
            quiet=True,
        )
        return _with_status(
            observed,
            msgspec.structs.replace(replacement, steps=(noted, *replacement.steps) if replacement.steps else ()),
        )
    release = upgrade.target_release(observed)
    independent = [plan for rule in INDEPENDENT_RULES if (plan := rule(observed)) is not None]
    rule, outcome = next((rule, plan) for rule in RULES if (plan := rule(observed)) is not None)
    plan = merge_plans([*independent, outcome])
    if release.blocker is not None:
        plan = with_reason(plan, release.blocker, upgrade.UPGRADE_POLL_SECONDS)
    next_steps = remediation_steps(outcome) if rule in REMEDIATION_RULES else outcome.steps
    steps = (
        *apply_objects(observed, release),
        *storage.retention_policy_steps(observed, outcome),
        *next_steps,
        *backup.snapshot_steps(observed),
        *restore.drill_steps(observed, release),
    )
    steps += tuple(step for one in independent for step in one.steps)
    return _with_status(observed, Plan(steps, reasons=plan.reasons, requeue_after=plan.requeue_after))


def apply_objects(observed: Observation, release: Release) -> tuple[Step, ...]:
    """Apply every object. The ConfigMap goes first, alone: it holds who may form the cluster, and no pod may start
    before that is written down.
    """
    new = not observed.workloads
    why = "create the cluster" if new else "as the resource says"
    remembered = Step(
        Apply(bootstrap.desired_config_map(observed, release)), f"{why}: settings, and who may form it", alone=True
    )
    independent = (*storage_classes(observed), *services(observed), pod_disruption_budget(observed))
    independent += (*companion_objects(observed), *network_policies(observed))
    secured = [
        msgspec.structs.replace(step, quiet=new)
        for step in (*tls.certificate_steps(observed), *auth.user_steps(observed))
    ]
    keys = tuple(
        step
        for step in (keystore.legacy_s3_secret_step(observed), keystore.keystore_step(observed))
        if step is not None
    )
    return (
        *restore.initial_restore_steps(observed),
        *secured,
        remembered,
        *keys,
        *(
            Step(Apply(manifest, scaling.observed_replicas(observed, manifest)), why)
            for manifest in scaling.desired_workloads(observed, release)
        ),
        *apply_all(independent, why),
        *delete_unused_objects(observed),
        *_secret_owner_steps(observed),
    )


def _secret_owner_steps(observed: Observation) -> tuple[Step, ...]:
    why = "Credentials are kept for as long as the volumes are"
    return (Step(SetSecretOwners(observed.wrongly_owned), why, quiet=True),) if observed.wrongly_owned else ()


def _with_status(observed: Observation, plan: Plan) -> Plan:
    return Plan(
        steps=plan.steps,
        conditions=tuple(status.cluster_conditions(observed, plan)),
        status=status.cluster_status(observed, plan),
        reasons=plan.reasons,
        requeue_after=plan.requeue_after,
        events=snapshot_events(observed.snapshots, backup.describe_snapshot),
        metrics=snapshot_metrics(observed.snapshots),
    )
