"""What the engine needs to know about an Elasticsearch cluster. The order of the rules is the policy."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property, partial
from typing import override

from msgspec.structs import replace

from common.sdk import Apply, Gate, OperationType, Plan, Reason, Step, apply_all, wait
from common.sdk.certificates import Certificates
from common.sdk.control import as_remediation, in_lane
from common.sdk.engine import Application, Cluster, Outcome, State, combine, plan_cluster
from common.sdk.volumes import Volumes
from es_operator.auth.rules import await_password, load_users, sync_mounted_secrets, user_steps
from es_operator.backup.schedules import elasticsearch_backups, repository_steps
from es_operator.cluster import report, status, validation
from es_operator.cluster.calls import SetSecretOwners
from es_operator.cluster.observation import Observation
from es_operator.companions.objects import companion_objects, delete_unused_objects, network_policies
from es_operator.companions.rules import key_steps
from es_operator.keystore.rules import (
    keystore_step,
    legacy_s3_secret_step,
    renew_credentials_while_halted,
    sync_secure_settings,
)
from es_operator.membership import bootstrap, earlier_formats, remediation, scaling, voting
from es_operator.membership.drain import drain
from es_operator.node_shutdown.rules import delete_records_despite_invalid_spec, reconcile_shutdown_records
from es_operator.operations import admission
from es_operator.operations.rules import cluster_gate
from es_operator.restore import initial_rules
from es_operator.restore.rules import await_backup_search, discard_search, initial_restore_steps
from es_operator.rollout import hibernation, rebalancing, repair
from es_operator.rollout.resize import RESIZE
from es_operator.rollout.restarts import rolling_restart
from es_operator.settings.restriction_rules import unless_read_only
from es_operator.settings.rules import (
    clear_read_only_blocks,
    clear_voting_exclusions,
    enable_allocation,
    enable_allocation_despite_invalid_spec,
    reconcile_allocation_exclusions,
    reconcile_awareness,
    reconcile_minimum_masters,
    resume_lifecycle,
    retry_failed_allocations,
)
from es_operator.takeover import helm_rules
from es_operator.takeover import rules as takeover_rules
from es_operator.takeover.control import release_pvcs
from es_operator.takeover.verdict import takeover_stop
from es_operator.tls import rules as tls_rules
from es_operator.upgrade.observation import Release
from es_operator.upgrade.rules import UPGRADE_POLL_SECONDS, prepare_upgrade, target_release
from es_operator.users.revocation import invalidate_credentials
from es_operator.volumes import move_progress, usage
from es_operator.volumes.move import drop_surplus_copies, recreate_for_move, replace_unbound_pvcs, replace_volume
from es_operator.volumes.objects import storage_classes
from es_operator.volumes.rules import delete_drained_pvcs, record_cluster_on_pvcs, recreate_stateful_set
from es_operator.workload.services import disruption_budgets, services

INDEPENDENT_RULES = (
    release_pvcs,
    initial_rules.record_initial_restore,
    discard_search,
    sync_mounted_secrets,
    clear_read_only_blocks,
    retry_failed_allocations,
    resume_lifecycle,
    record_cluster_on_pvcs,
    delete_drained_pvcs,
    load_users,
    move_progress.report_move,
    invalidate_credentials,
)
"""Rules that neither wait for nor block any other. Their steps come last, so that one that keeps failing cannot
prevent a node from being replaced.
"""
RULES = (
    remediation.replace_broken_pods,
    recreate_for_move,
    replace_unbound_pvcs,
    repair.restart_stuck_nodes,
    remediation.await_ready_pod,
    bootstrap.await_bootstrap,
    await_password,
    tls_rules.await_handshake,
    remediation.await_master,
    remediation.replace_rejected_nodes,
    reconcile_minimum_masters,
    enable_allocation,
    clear_voting_exclusions,
    reconcile_allocation_exclusions,
    reconcile_shutdown_records,
    reconcile_awareness,
    drop_surplus_copies,
    replace_volume,
    drain,
    scaling.delete_empty_workloads,
    voting.hand_over_votes,
    rolling_restart,
    tls_rules.await_ca_rotation,
    recreate_stateful_set,
    prepare_upgrade,
    status.monitor_health,
)
REMEDIATION_RULES = (
    remediation.replace_broken_pods,
    repair.restart_stuck_nodes,
    remediation.replace_rejected_nodes,
    enable_allocation,
    reconcile_shutdown_records,
)
"""Rules that still run while the API server rejects a StatefulSet, because they depend only on existing objects."""


def analyze(observed: Observation) -> Plan:
    """Return the plan for one cluster, or raise Refused if manual action is required."""
    if (deletion := bootstrap.await_previous_cluster_deletion(observed)) is not None:
        # No status is written: the nodes that answer belong to the previous cluster, which has another UUID.
        return replace(deletion, provisional=True)
    return plan_cluster(Elasticsearch(observed))


class Elasticsearch(Application):
    """One observed Elasticsearch cluster."""

    independent_operations = (OperationType.RESTORE,)

    def __init__(self, observed: Observation) -> None:
        super().__init__(
            Cluster(
                key=observed.key,
                now=observed.now,
                paused=observed.hub.paused,
                operations=observed.operations,
                pods=[pod.name for pod in observed.pods],
                is_complete=not observed.missing and observed.ready == len(observed.pods),
                imbalance=observed.imbalance,
                backups=elasticsearch_backups(observed),
                resizes=observed.resizes,
                resize_driver=RESIZE,
            )
        )
        self.observed = observed

    @override
    def validate(self) -> None:
        validation.validate(self.observed)
        takeover_rules.check_takeover(self.observed)

    @override
    def safeguards(self, state: State) -> Plan | None:
        observed = self.observed
        protection = helm_rules.protect_from_release(observed)
        if state is State.PAUSED:
            return combine(
                protection, renew_credentials_while_halted(observed), Plan(requeue_after=status.HEALTH_POLL_SECONDS)
            )
        if state is not State.REJECTED:
            return protection
        return combine(
            protection,
            Plan(requeue_after=status.HEALTH_POLL_SECONDS) if observed.workloads else None,
            enable_allocation_despite_invalid_spec(observed),
            delete_records_despite_invalid_spec(observed),
            tls_rules.renew_despite_invalid_spec(observed),
            renew_credentials_while_halted(observed),
        )

    @override
    def prepare(self) -> Plan | None:
        observed = self.observed
        if (searching := await_backup_search(observed)) is not None:
            return searching
        if (first := sync_secure_settings(observed)) is not None:
            return replace(first, provisional=True)
        if (replacement := bootstrap.replace_initial_masters(observed)) is not None:
            # Record this before the pods are deleted: they are the only evidence that their volumes are empty.
            apply = Apply(bootstrap.desired_config_map(observed, self._release))
            record = Step(apply, "Recording that none of the initial masters ever ran", alone=True, quiet=True)
            return combine(Plan((record,)) if replacement.steps else None, replacement)
        mounted = partial(
            _mounted_object_steps, takeover_rules.with_baseline(observed), self._release, "Taking over the cluster"
        )
        return takeover_rules.adopt_source(observed, self._release, mounted)

    @override
    def base_gate(self, *, is_valid: bool) -> Gate:
        return hibernation.hibernation_gate(self.observed) if is_valid else admission.base_gate(self.observed)

    @override
    def rules(self) -> Iterator[Plan]:
        for rule in RULES:
            if (plan := rule(self.observed)) is not None:
                plan = unless_read_only(self.observed, plan)
                yield as_remediation(plan) if rule in REMEDIATION_RULES else plan

    @override
    def objects(self, state: State, decision: Plan) -> Plan:
        observed = self.observed
        applies = helm_rules.guarded_steps(observed, apply_objects(observed, self._release))
        if state is State.HIBERNATED:
            return Plan((*hibernation.preparation_steps(observed), *applies))
        return Plan((*applies, *earlier_formats.retention_policy_steps(observed, decision)))

    @override
    def independent_rules(self, state: State) -> Iterator[Plan | None]:
        observed = self.observed
        yield Plan(repository_steps(observed))
        if state is State.HIBERNATED:
            return
        for rule in (*INDEPENDENT_RULES, partial(takeover_rules.commit, release=self._release)):
            if (plan := rule(observed)) is not None:
                yield unless_read_only(observed, plan)
        yield rebalancing.mark_master(observed, self._gate)
        yield takeover_rules.await_verdict(observed)
        if (blocker := self._release.blocker) is not None:
            yield wait(blocker.code, blocker.message, UPGRADE_POLL_SECONDS)

    @override
    def certificates(self, state: State) -> Certificates | None:
        return tls_rules.certificates(self.observed) if self.observed.tls.leaves else None

    @override
    def may_resume(self) -> bool:
        return not hibernation.stays_stopped(self.observed)

    @override
    def volumes(self) -> Volumes:
        return usage.volumes(self.observed)

    @override
    def full_gate(self, work: Plan) -> Gate:
        return self._gate

    @override
    def explain(self, outcome: Outcome) -> Iterable[Reason]:
        """A takeover that has stopped explains the other reasons."""
        stop = takeover_stop(self.observed) if outcome.state is State.RUNNING else None
        return outcome.work.reasons if stop is None else (stop, *outcome.work.reasons)

    @override
    def health(self, outcome: Outcome) -> Plan | None:
        return report.health(self.observed, outcome)

    @override
    def missing_pvcs(self) -> Sequence[str]:
        return hibernation.lost_pvcs(self.observed)

    @override
    def findings(self, outcome: Outcome, health: Plan) -> Iterable[Plan | None]:
        return report.findings(self.observed, outcome, health)

    @cached_property
    def _gate(self) -> Gate:
        return cluster_gate(self.observed)

    @cached_property
    def _release(self) -> Release:
        return target_release(self.observed)


def apply_objects(observed: Observation, release: Release) -> tuple[Step, ...]:
    """Return the steps that apply every object.

    The ConfigMap precedes all pods, as it lists the initial masters, and the Services, which open once it does not.
    """
    new = not observed.workloads and not observed.pods
    why = "Creating the cluster" if new else "Applying the spec"
    independent = (*storage_classes(observed), *services(observed), *disruption_budgets(observed))
    independent += (*companion_objects(observed), *network_policies(observed))
    return (
        *initial_restore_steps(observed),
        *_mounted_object_steps(observed, release, why),
        *(
            Step(Apply(manifest, scaling.observed_replicas(observed, manifest)), why)
            for manifest in scaling.desired_workloads(observed, release)
        ),
        *apply_all(independent, why),
        *key_steps(observed),
        *delete_unused_objects(observed),
        *_secret_owner_steps(observed),
    )


def _mounted_object_steps(observed: Observation, release: Release, why: str) -> tuple[Step, ...]:
    """Return the steps for the Secrets and the ConfigMap. Before the first pod exists, they can run concurrently."""
    certificates = tls_rules.certificate_steps(observed)
    users = user_steps(observed)
    apply = Apply(bootstrap.desired_config_map(observed, release))
    config_map = Step(apply, f"{why}: writing the settings and the initial masters", alone=True)
    keys = tuple(filter(None, (legacy_s3_secret_step(observed), keystore_step(observed))))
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
