"""From what is seen to what is done next. The order of the rules is the policy."""

from __future__ import annotations

import msgspec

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
from es_operator.rules.auth import await_password, sync_mounted_secrets, user_steps
from es_operator.rules.backup import describe_snapshot, snapshot_steps
from es_operator.rules.bootstrap import (
    await_bootstrap,
    await_previous_cluster_deletion,
    desired_config_map,
    replace_initial_masters,
)
from es_operator.rules.cluster_settings import (
    clear_read_only_blocks,
    clear_voting_exclusions,
    enable_allocation,
    enable_allocation_despite_invalid_spec,
    reconcile_allocation_exclusions,
    reconcile_awareness,
    reconcile_minimum_masters,
    retry_failed_allocations,
)
from es_operator.rules.drain import drain
from es_operator.rules.keystore import keystore_step, legacy_s3_secret_step, sync_secure_settings
from es_operator.rules.outcome import with_reason
from es_operator.rules.remediation import await_master, await_ready_pod, replace_broken_pods, replace_rejected_nodes
from es_operator.rules.restore import drill_steps, initial_restore_steps
from es_operator.rules.rollout import rolling_restart
from es_operator.rules.scaling import delete_empty_workloads, desired_workloads, observed_replicas
from es_operator.rules.status import (
    HEALTH_POLL_SECONDS,
    cluster_conditions,
    cluster_status,
    monitor_health,
    with_health,
)
from es_operator.rules.storage import (
    delete_drained_pvcs,
    expand_full_volumes,
    expand_volumes,
    record_cluster_on_pvcs,
    recreate_stateful_set,
    retention_policy_steps,
)
from es_operator.rules.tls import await_ca_rotation, certificate_steps, renew_despite_invalid_spec
from es_operator.rules.upgrade import UPGRADE_POLL_SECONDS, prepare_upgrade, target_release
from es_operator.rules.validation import check_version, validate

INDEPENDENT_RULES = (
    expand_volumes,
    expand_full_volumes,
    sync_mounted_secrets,
    clear_read_only_blocks,
    retry_failed_allocations,
    record_cluster_on_pvcs,
    delete_drained_pvcs,
)
"""Rules that wait for no other, and that no other waits for. Their steps come last: a volume that a quota does not let
grow is refused again and again, which must not keep a node from being replaced."""
RULES = (
    replace_broken_pods,
    await_ready_pod,
    await_bootstrap,
    await_password,
    await_master,
    replace_rejected_nodes,
    reconcile_minimum_masters,
    enable_allocation,
    clear_voting_exclusions,
    reconcile_allocation_exclusions,
    reconcile_awareness,
    drain,
    delete_empty_workloads,
    rolling_restart,
    await_ca_rotation,
    recreate_stateful_set,
    prepare_upgrade,
    monitor_health,
)
REMEDIATION_RULES = (replace_broken_pods, replace_rejected_nodes, enable_allocation)
"""What goes on also while the API server refuses a StatefulSet: it rests on those that are there, and on the nodes."""


def analyze(observed: Observation) -> Plan:
    """The plan for one cluster. Raises Refused where only a person can go on."""
    former = await_previous_cluster_deletion(observed)
    if former is not None:
        # Without a status: what answers now is another cluster, with another UUID.
        return msgspec.structs.replace(former, provisional=True)
    if observed.hub.paused:
        check_version(observed)  # what there is to say of a cluster follows from its version
        return _with_status(
            observed, Plan(requeue_after=HEALTH_POLL_SECONDS)
        )  # whoever is woken by its health is not paused
    try:
        validate(observed)
    except Refused as refused:
        watched = Plan(requeue_after=HEALTH_POLL_SECONDS) if observed.workloads else None
        return with_health(
            observed,
            refused_with_steps(
                refused, watched, enable_allocation_despite_invalid_spec(observed), renew_despite_invalid_spec(observed)
            ),
        )
    if (first := sync_secure_settings(observed)) is not None:
        return msgspec.structs.replace(_with_status(observed, first), provisional=True)
    replacement = replace_initial_masters(observed)
    if replacement is not None:
        # Written down before their pods go: then nothing would be left to tell that their volumes hold nothing.
        noted = Step(
            Apply(desired_config_map(observed, target_release(observed))),
            "no first master ever ran",
            alone=True,
            quiet=True,
        )
        return _with_status(
            observed,
            msgspec.structs.replace(replacement, steps=(noted, *replacement.steps) if replacement.steps else ()),
        )
    release = target_release(observed)
    independent = [plan for rule in INDEPENDENT_RULES if (plan := rule(observed)) is not None]
    rule, outcome = next((rule, plan) for rule in RULES if (plan := rule(observed)) is not None)
    plan = merge_plans([*independent, outcome])
    if release.blocker is not None:
        plan = with_reason(plan, release.blocker, UPGRADE_POLL_SECONDS)
    next_steps = remediation_steps(outcome) if rule in REMEDIATION_RULES else outcome.steps
    steps = (
        *apply_objects(observed, release),
        *retention_policy_steps(observed, outcome),
        *next_steps,
        *snapshot_steps(observed),
        *drill_steps(observed, release),
    )
    steps += tuple(step for one in independent for step in one.steps)
    return _with_status(observed, Plan(steps, reasons=plan.reasons, requeue_after=plan.requeue_after))


def apply_objects(observed: Observation, release: Release) -> tuple[Step, ...]:
    """Apply every object. The ConfigMap goes first, alone: it holds who may form the cluster, and no pod may start
    before that is written down.
    """
    new = not observed.workloads
    why = "create the cluster" if new else "as the resource says"
    remembered = Step(Apply(desired_config_map(observed, release)), f"{why}: settings, and who may form it", alone=True)
    independent = (*storage_classes(observed), *services(observed), pod_disruption_budget(observed))
    independent += (*companion_objects(observed), *network_policies(observed))
    secured = [
        msgspec.structs.replace(step, quiet=new) for step in (*certificate_steps(observed), *user_steps(observed))
    ]
    keys = tuple(step for step in (legacy_s3_secret_step(observed), keystore_step(observed)) if step is not None)
    return (
        *initial_restore_steps(observed),
        *secured,
        remembered,
        *keys,
        *(
            Step(Apply(manifest, observed_replicas(observed, manifest)), why)
            for manifest in desired_workloads(observed, release)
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
        conditions=tuple(cluster_conditions(observed, plan)),
        status=cluster_status(observed, plan),
        reasons=plan.reasons,
        requeue_after=plan.requeue_after,
        events=snapshot_events(observed.snapshots, describe_snapshot),
        metrics=snapshot_metrics(observed.snapshots),
    )
