"""What the engine needs to know about an etcd cluster, with its rules in order of priority."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cached_property
from typing import override

from msgspec.structs import replace

from common.sdk import Apply, Call, Gate, OperationType, Plan, Reason, Refused, Step
from common.sdk.certificates import Certificates
from common.sdk.control import ServiceState, as_remediation, in_lane
from common.sdk.engine import Application, Cluster, Outcome, State, combine, plan_cluster
from common.sdk.kube import DEPLOYMENT
from common.sdk.volumes import Volumes
from etcd_operator.auth import opening
from etcd_operator.auth.rules import sync_auth, validate_auth, warn_operator_denied
from etcd_operator.backup.rules import etcd_backups
from etcd_operator.cluster import health, report, risks, validation
from etcd_operator.cluster.calls import ConfirmNoEarlierCluster
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.record import desired_replicas, next_record, replicas_to_confirm, with_pending_votes
from etcd_operator.live_import.checks import validate_import
from etcd_operator.live_import.stages import plan_import
from etcd_operator.maintenance import rules as maintenance_rules
from etcd_operator.maintenance import volume_space
from etcd_operator.membership import remediation, scaling, serving
from etcd_operator.membership.bootstrap import await_garbage_collection, bootstrap
from etcd_operator.membership.observation import CONTAINER_CREATION_TIMEOUT_SECONDS
from etcd_operator.operations.gate import base_gate
from etcd_operator.operations.rules import full_gate
from etcd_operator.quorum_loss.rules import recover_quorum
from etcd_operator.rehearsal.rules import report_damaged_copy
from etcd_operator.restore import new_cluster, staging
from etcd_operator.restore.lineage import record_history
from etcd_operator.restore.progress import prompt_stop_steps, without_retained_restore
from etcd_operator.restore.refresh import report_refresh
from etcd_operator.restore.restored_pods import label_restored_pods
from etcd_operator.restore.safety import safety_snapshot_is_blocked
from etcd_operator.restore.stages import await_safety_snapshot, clean_up_old_data, restore
from etcd_operator.rollout import repair, restarts
from etcd_operator.rollout.rebalancing import rebalance
from etcd_operator.rollout.resize import RESIZE
from etcd_operator.standby import promotion
from etcd_operator.stream.rules import stream_steps, validate_streams
from etcd_operator.tls import rules as tls_rules
from etcd_operator.tls import switch_rules
from etcd_operator.upgrade.rules import TargetRelease, cancel_downgrade, change_minor_version, target_release
from etcd_operator.users.rules import user_certificate_steps
from etcd_operator.volumes import move, move_checks, pvcs, usage
from etcd_operator.workload import secret_owners
from etcd_operator.workload.names import DATA_VOLUME
from etcd_operator.workload.objects import ClusterObjects

VALIDATIONS = (
    *validation.VALIDATIONS,
    *tls_rules.TLS_VALIDATIONS,
    validate_auth,
    validate_streams,
    risks.validate_new_cluster,
    risks.validate_token_type,
    validate_import,
    promotion.validate_standby,
    validation.requested_bytes,
)
WARNING_RULES = (
    warn_operator_denied,
    maintenance_rules.warn_no_space,
    volume_space.warn_volume_full,
    usage.warn_expansion_unsupported,
    move_checks.warn_move_blocked,
    remediation.warn_unmanaged_members,
    tls_rules.warn_certificates_pending,
)
"""Rules that report a problem alongside the current operation."""
CONCURRENT_RULES = (
    remediation.track_unmanaged_members,
    sync_auth,
    secret_owners.set_secret_owners,
    await_safety_snapshot,
    switch_rules.record_peer_tls,
    record_history,
    serving.label_serving_pods,
    label_restored_pods,
    staging.stop_obsolete_staging,
    usage.record_growth,
)
"""Rules that run in every reconcile. Their calls come last, so that one that keeps failing cannot block the replacement
of a member.
"""
RULES = (
    promotion.replace_followers,
    repair.restart_stuck_pods,
    tls_rules.await_certificates,
    pvcs.enlarge_pvc_template,
    new_cluster.provide_first_data,
    restore,
    new_cluster.start_over,
    recover_quorum,
    bootstrap,
    health.await_quorum,
    report_damaged_copy,
    remediation.replace_corrupt_member,
    maintenance_rules.reclaim_space,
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
    cancel_downgrade,
    move.replace_volume,
    restarts.rolling_restart,
    switch_rules.enable_tls,
    tls_rules.await_ca_rotation,
    change_minor_version,
    maintenance_rules.defragment,
    health.await_members,
    move.await_move_record,
    clean_up_old_data,
    staging.await_staged_data_removal,
    rebalance,
    health.steady_state,
)

REMEDIATION_REASONS = frozenset({"Replacing", "Joining"})
"""Operations that continue while the API server rejects the StatefulSet: a replacement needs no change to it."""


def analyze(observed: Observation) -> Plan:
    """Plan the next safe steps for one cluster, without I/O. Raises Refused for a new cluster with an invalid spec."""
    return plan_cluster(Etcd(observed))


class Etcd(Application):
    """One observed etcd cluster."""

    independent_operations = (OperationType.STANDBY,)

    def __init__(self, observed: Observation) -> None:
        has_all_members = len(observed.pods) == len(observed.voters) == observed.spec.size
        super().__init__(
            Cluster(
                key=observed.key,
                now=observed.now,
                paused=observed.spec.paused,
                operations=observed.operations,
                pods=[pod.name for pod in observed.pods],
                is_complete=has_all_members and all(pod.ready for pod in observed.pods),
                imbalance=observed.imbalance,
                backups=etcd_backups(observed),
                resizes=observed.resizes,
                resize_driver=RESIZE,
            )
        )
        self.observed = observed

    @override
    def validate(self) -> None:
        for check in VALIDATIONS:
            check(self.observed)

    @override
    def safeguards(self, state: State) -> Plan | None:
        if state not in (State.PAUSED, State.REJECTED):
            return None
        observed = self.observed
        renewal = tls_rules.renew_despite_invalid_spec(observed) if state is State.REJECTED else None
        if state is State.REJECTED and not report.is_deployed(observed):
            return renewal
        diagnosis = Plan(reasons=health.diagnose(observed).reasons, requeue_after=health.HEALTH_CHECK_SECONDS)
        return _with_idle_delay(observed, combine(diagnosis, renewal))

    @override
    def prepare(self) -> Plan | None:
        observed = self.observed
        if (blocked := await_garbage_collection(observed)) is not None:
            return blocked
        return plan_import(observed) if observed.importing else pvcs.recreate_unbound_pvcs(observed)

    @override
    def base_gate(self, *, is_valid: bool) -> Gate:
        return base_gate(self.observed)

    @override
    def rules(self) -> Iterator[Plan]:
        for rule in (promotion.plan_standby,) if self.observed.is_standby else RULES:
            if (plan := rule(self.observed)) is None:
                continue
            if any(reason.code in REMEDIATION_REASONS for reason in plan.reasons):
                plan = as_remediation(plan)
            yield _with_idle_delay(self.observed, plan)

    @override
    def objects(self, state: State, decision: Plan) -> Plan:
        observed = self.observed
        release = self._release
        record = next_record(observed)
        if record.existing:
            history = without_retained_restore(observed, record.recovery, release.version)
            record = replace(record, version=str(release.version), image=release.image, recovery=history)
            record = with_pending_votes(record, [step.action for step in decision.steps])
        objects = ClusterObjects(
            observed,
            record,
            desired_replicas(observed),
            release.version,
            release.image,
            awaits_revocation=opening.awaits_revocation(observed),
        )
        records = (step for step in self._concurrent(state).steps if not isinstance(step.action, Call))
        return Plan((*_apply_steps(observed, objects, release.why), *records))

    @override
    def independent_rules(self, state: State) -> Iterator[Plan | None]:
        observed = self.observed
        concurrent = self._concurrent(state)
        calls = tuple(step for step in concurrent.steps if isinstance(step.action, Call))
        yield Plan(_stream_steps(observed, state))
        yield Plan(tuple(promotion.notification_steps(observed)))
        yield _with_idle_delay(observed, replace(concurrent, steps=calls))
        yield Plan(tuple(user_certificate_steps(observed)))
        if state is State.RUNNING:
            yield staging.remove_staged_data(observed)
        if state is State.RUNNING and self._release.blocked_by is not None:
            yield Plan(reasons=(self._release.blocked_by,))

    @override
    def certificates(self, state: State) -> Certificates | None:
        return tls_rules.certificates(self.observed) if self.observed.tls.leaves else None

    @override
    def may_resume(self) -> bool:
        return bool(self.observed.pods) or not tls_rules.certificate_steps(self.observed)

    @override
    def volumes(self) -> Volumes:
        return usage.volumes(self.observed)

    @override
    def full_gate(self, work: Plan) -> Gate:
        return full_gate(self.observed, work)

    @override
    def explain(self, outcome: Outcome) -> Iterable[Reason]:
        has_warnings = outcome.is_halted or outcome.state is State.RUNNING
        return (*outcome.work.reasons, *(_warnings(self.observed) if has_warnings else ()))

    @override
    def health(self, outcome: Outcome) -> Plan | None:
        return report.health(self.observed, outcome)

    @override
    def missing_pvcs(self) -> Sequence[str]:
        volumes = self.observed.recorded_volumes
        voters = (pod for pod, entry in volumes.items() if entry.voter and not entry.vote_uncertain)
        return [f"{DATA_VOLUME}-{pod}" for pod in voters if self.observed.pvc_of(pod) is None]

    @override
    def findings(self, outcome: Outcome, health: Plan) -> Iterable[Plan | None]:
        return (*report.findings(self.observed, health), report_refresh(self.observed, outcome))

    @cached_property
    def _release(self) -> TargetRelease:
        return target_release(self.observed)

    def _concurrent(self, state: State) -> Plan:
        if state is State.HIBERNATED:
            return combine(secret_owners.set_secret_owners(self.observed))
        return self._concurrent_while_running

    @cached_property
    def _concurrent_while_running(self) -> Plan:
        rules = (secret_owners.set_secret_owners, usage.record_growth) if self.observed.is_standby else CONCURRENT_RULES
        return combine(*(rule(self.observed) for rule in rules))


def _stream_steps(observed: Observation, state: State) -> tuple[Step, ...]:
    """A streamer stops after the members, so that it stores their last writes."""
    awaits_members = state is State.HIBERNATED and bool(observed.pods)
    return tuple(step for step in stream_steps(observed) if not (awaits_members and _applies_deployment(step)))


def _applies_deployment(step: Step) -> bool:
    return isinstance(step.action, Apply) and step.action.object["kind"] == DEPLOYMENT.kind


def _warnings(observed: Observation) -> list[Reason]:
    """The members of an import's source are expected, and their alarms are reported by the import."""
    found = []
    for rule in () if observed.importing else WARNING_RULES:
        with suppress(Refused):  # a paused or rejected spec may have an invalid size
            found.append(rule(observed))
    return [reason for reason in found if reason is not None]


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
        closing += prompt_stop_steps(observed)
    first = observed.stateful_set is None
    why = _CREATED if first else why or "Updating to match the spec"
    starts_over = observed.is_new and observed.was_available  # the caches may not show imported objects yet
    mounted = (
        *tls_rules.certificate_steps(observed),
        Step(Apply(members), _CREATED if first else "Updating the member list", alone=True, quiet=not first),
    )
    return (
        *([Step(ConfirmNoEarlierCluster(), _CREATED, quiet=True)] if starts_over else []),
        *closing,
        *(in_lane("tls", mounted) if observed.is_new and not observed.pods else mounted),
        *(Step(Apply(manifest, replicas_to_confirm(observed, manifest)), why) for manifest in rest),
    )


_CREATED = "Creating the cluster"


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
