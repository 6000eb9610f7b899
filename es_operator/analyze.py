"""What the engine needs to know about an Elasticsearch cluster. The order of the rules is the policy."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property, partial
from typing import override

from msgspec.structs import replace

from common.certificates.lifecycle import Certificates
from common.control.combine import combine
from common.control.plan import in_lane, remediation_steps
from common.engine.application import Application, Cluster, Outcome, State
from common.engine.pipeline import plan_cluster
from common.features.volumes.observation import Volumes
from common.sdk import Apply, Gate, OperationType, Plan, Reason, Step, apply_all, wait
from es_operator.objects.companions import companion_objects, delete_unused_objects, network_policies
from es_operator.objects.services import disruption_budgets, services
from es_operator.objects.storage import storage_classes
from es_operator.observation.calls import SetSecretOwners
from es_operator.observation.cluster import Observation
from es_operator.observation.upgrade import Release
from es_operator.rules import (
    admission,
    auth,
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
    report,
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
from es_operator.rules.drain import drain
from es_operator.rules.operations import cluster_gate
from es_operator.rules.resize import RESIZE
from es_operator.rules.restrictions import unless_read_only
from es_operator.rules.schedules import elasticsearch_backups, repository_steps
from es_operator.rules.takeover_verdict import takeover_stop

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
)
"""Rules that neither wait for nor block any other. Their steps come last, so that one that keeps failing cannot
prevent a node from being replaced.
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
        takeover.check_takeover(self.observed)

    @override
    def safeguards(self, state: State) -> Plan | None:
        observed = self.observed
        protection = helm_release.protect_from_release(observed)
        if state is State.PAUSED:
            return combine(protection, Plan(requeue_after=status.HEALTH_POLL_SECONDS))
        if state is not State.REJECTED:
            return protection
        return combine(
            protection,
            Plan(requeue_after=status.HEALTH_POLL_SECONDS) if observed.workloads else None,
            cluster_settings.enable_allocation_despite_invalid_spec(observed),
            node_shutdown.delete_records_despite_invalid_spec(observed),
            tls.renew_despite_invalid_spec(observed),
        )

    @override
    def prepare(self) -> Plan | None:
        observed = self.observed
        if (searching := restore.await_backup_search(observed)) is not None:
            return searching
        if (first := keystore.sync_secure_settings(observed)) is not None:
            return replace(first, provisional=True)
        if (replacement := bootstrap.replace_initial_masters(observed)) is not None:
            # Record this before the pods are deleted: they are the only evidence that their volumes are empty.
            apply = Apply(bootstrap.desired_config_map(observed, self._release))
            record = Step(apply, "Recording that none of the initial masters ever ran", alone=True, quiet=True)
            return combine(Plan((record,)) if replacement.steps else None, replacement)
        mounted = partial(
            _mounted_object_steps, takeover.with_baseline(observed), self._release, "Taking over the cluster"
        )
        return takeover.adopt_source(observed, self._release, mounted)

    @override
    def base_gate(self, *, is_valid: bool) -> Gate:
        return hibernation.hibernation_gate(self.observed) if is_valid else admission.base_gate(self.observed)

    @override
    def rules(self) -> Iterator[Plan]:
        for rule in RULES:
            if (plan := rule(self.observed)) is not None:
                plan = unless_read_only(self.observed, plan)
                yield replace(plan, steps=remediation_steps(plan)) if rule in REMEDIATION_RULES else plan

    @override
    def objects(self, state: State, decision: Plan) -> Plan:
        observed = self.observed
        applies = helm_release.guarded_steps(observed, apply_objects(observed, self._release))
        if state is State.HIBERNATED:
            return Plan((*hibernation.preparation_steps(observed), *applies))
        return Plan((*applies, *earlier_formats.retention_policy_steps(observed, decision)))

    @override
    def independent_rules(self, state: State) -> Iterator[Plan | None]:
        observed = self.observed
        yield Plan(repository_steps(observed))
        if state is State.HIBERNATED:
            return
        for rule in (*INDEPENDENT_RULES, partial(takeover.commit, release=self._release)):
            if (plan := rule(observed)) is not None:
                yield unless_read_only(observed, plan)
        yield rebalancing.mark_master(observed, self._gate)
        yield takeover.await_verdict(observed)
        if (blocker := self._release.blocker) is not None:
            yield wait(blocker.code, blocker.message, upgrade.UPGRADE_POLL_SECONDS)

    @override
    def certificates(self, state: State) -> Certificates | None:
        return tls.certificates(self.observed) if self.observed.tls.leaves else None

    @override
    def may_resume(self) -> bool:
        return not hibernation.stays_stopped(self.observed)

    @override
    def volumes(self) -> Volumes:
        return volumes.volumes(self.observed)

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
        return upgrade.target_release(self.observed)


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
