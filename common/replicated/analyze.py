"""What the engine needs to know about a replicated cluster, with the order of its rules. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property, partial
from typing import Any, override

from msgspec.structs import replace

from common.control.combine import combine
from common.control.outcome import REQUEUE_WAIT_SECONDS
from common.control.plan import Apply, Manifest, Plan, Reason, Refused, Step, apply_all, as_remediation
from common.engine.application import Application, Cluster, Outcome, State
from common.engine.pipeline import plan_cluster
from common.features.backups.driver import Backups
from common.features.certificates.lifecycle import Certificates
from common.features.volumes.observation import Volumes
from common.kube.resource import CONFIG_MAP
from common.operations.gate import Gate
from common.replicated import (
    certificates,
    creation,
    extra_objects,
    moves,
    objects,
    operations,
    origin,
    recovery,
    refresh,
    rollout,
    scaling,
    status,
    volumes,
)
from common.replicated.api import ClusterStatus
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import ClusterObservation, resizes_of
from common.replicated.resize import resize_application
from common.workload.names import check_name

POLL_SECONDS = 30.0  # no watch reports what the probes find
_FIRST = (
    creation.finish_bootstrap,
    moves.update_record,
    moves.update_claim_template,
    moves.replace_unbound_pvc,
    scaling.scale_up,
    rollout.replace_stuck_pod,
)
"""These precede the application's rules, which may be waiting for them."""
_LAST = (scaling.scale_down, rollout.roll_out, moves.move_volume)


def analyze(app: ReplicatedApplication, observed: ClusterObservation) -> Plan[ClusterStatus]:
    """Return the next steps of a cluster. Raises Refused or InvalidResource."""
    plan: Plan[Any] = plan_cluster(Replicated(app, observed))
    return plan if app.reports_operations else replace(plan, operations=())


class Replicated(Application):
    """One observed cluster of a ReplicatedApplication."""

    def __init__(self, app: ReplicatedApplication, observed: ClusterObservation) -> None:
        super().__init__(
            Cluster(
                key=observed.key,
                now=observed.now,
                paused=observed.spec.paused,
                operations=observed.operations,
                pods=[member.name for member in observed.members if member.pod],
                backups=None if app.backups is None else _backups(app, observed),
                resizes=resizes_of(observed),
                resize_driver=resize_application(app),
            )
        )
        self.app = app
        self._unvalidated = observed

    @cached_property
    def observed(self) -> ClusterObservation:
        """The observation with its gate, which only a valid spec has."""
        return replace(self._unvalidated, gate=operations.derive_gate(self.app, self._unvalidated))

    @override
    def validate(self) -> None:
        app = self.app
        spec = self._unvalidated.spec
        check_name(self.cluster.key.name)
        if app.backups is None and (spec.snapshots or spec.restore_from):
            message = f"{app.operator_name} has no backups; remove spec.snapshots and spec.restoreFrom"
            raise Refused("InvalidSpec", message, field="spec.snapshots")
        if app.validate is not None:
            app.validate(spec)

    @override
    def safeguards(self, state: State) -> Plan | None:
        if state is State.REJECTED:
            return certificates.renew_despite_invalid_spec(self._unvalidated)
        return Plan(requeue_after=POLL_SECONDS) if state in (State.PAUSED, State.RUNNING) else None

    @override
    def prepare(self) -> Plan | None:
        preparation = creation.prepare(self.app, self.observed)
        if preparation is None and self.observed.workload is None:
            preparation = moves.update_record(self.app, self.observed)
        return None if preparation is None else combine(Plan(self._supporting_steps()), preparation)

    @override
    def base_gate(self, *, is_valid: bool) -> Gate:
        return self.observed.gate if is_valid else operations.cached_gate(self._unvalidated)

    @override
    def rules(self) -> Iterator[Plan]:
        """A passive plan joins that of the rule that acts. Of two conditions of one type, the earlier rule's wins.

        All are remediation, because a rejected Service or CronJob must not block them.
        """
        app = self.app
        observed = self.observed
        yield from (as_remediation(plan) for rule in _FIRST if (plan := rule(app, observed)) is not None)
        passive: Plan = Plan()
        for plan in filter(None, (rule(observed) for rule in app.rules)):
            allowed = replace(plan, steps=tuple(filter(self._is_allowed, plan.steps)), status={})
            joined = combine(passive, as_remediation(allowed), Plan(conditions=passive.conditions))
            if is_passive(plan):
                passive = joined
            else:
                yield joined
        for rule in (*_LAST, _await_members):
            if (last := rule(app, observed)) is not None:
                yield combine(passive, as_remediation(last))

    def _is_allowed(self, step: Step) -> bool:
        action = step.action
        return not isinstance(action, Apply) or extra_objects.is_allowed(self.app, self.observed, action.object)

    @override
    def objects(self, state: State, decision: Plan) -> Plan:
        observed = self.observed
        steps = self._supporting_steps() + apply_all(self._extras, objects.APPLYING)
        if any(isinstance(step.action, Apply) and step.action.replicas_seen is not None for step in decision.steps):
            return Plan(steps)  # otherwise two applies with different replicas would run concurrently
        replicas = None if observed.workload is None else observed.workload.replicas
        workload = Apply(objects.stateful_set(self.app, observed, len(observed.members)), replicas_seen=replicas)
        return Plan((*steps, Step(workload, objects.APPLYING)))

    def _supporting_steps(self) -> tuple[Step, ...]:
        return (
            *creation.state_steps(self.app, self.observed),
            *apply_all(objects.supporting_objects(self.app, self.observed), objects.APPLYING),
            *certificates.steps(self.app, self.observed),
        )

    @cached_property
    def _extras(self) -> Sequence[Manifest]:
        return extra_objects.desired(self.app, self.observed)

    @override
    def independent_rules(self, state: State) -> Iterator[Plan | None]:
        app = self.app
        observed = self.observed
        yield Plan(_cleanup_steps(app, observed, self._extras) + recovery.cleanup_steps(observed))
        if state is State.RUNNING:
            yield Plan(tuple(Step(call, objects.APPLYING, quiet=True) for call in origin.missing_marks(app, observed)))

    @override
    def certificates(self, state: State) -> Certificates:
        declared = certificates.without_members(self._unvalidated)
        if state not in (State.RUNNING, State.HIBERNATED):
            return declared
        call = certificates.publication(self.cluster.key)
        own_names = {extra["metadata"]["name"] for extra in self._extras if extra["kind"] == CONFIG_MAP.kind}
        return declared if call.config_map in own_names else replace(declared, publication=call)

    @override
    def volumes(self) -> Volumes:
        return volumes.volumes(self.app, self._unvalidated)

    @override
    def full_gate(self, work: Plan) -> Gate:
        return self.observed.gate

    @override
    def explain(self, outcome: Outcome) -> Iterable[Reason]:
        if outcome.is_halted:
            return ()
        return status.explain(self.app, replace(self._unvalidated, gate=outcome.gate), outcome.work)

    @override
    def health(self, outcome: Outcome) -> Plan[ClusterStatus] | None:
        if outcome.state is State.REJECTED:
            return None
        if outcome.rejection is not None:
            raise outcome.rejection  # even during a pause, because the application's hooks rely on a valid spec
        return status.health(self.app, replace(self._unvalidated, gate=outcome.gate), outcome)

    @override
    def findings(self, outcome: Outcome, health: Plan) -> Iterable[Plan | None]:
        observed = self._unvalidated
        if creation.is_decided(observed):
            yield refresh.advance(self.app, observed, outcome, is_serving=operations.is_serving(self.app, observed))

    @override
    def missing_pvcs(self) -> Sequence[str]:
        lost = (m for m in self._unvalidated.members if m.losing_volume or not (m.pvc or m.has_unmanaged_pvc))
        return [f"data-{member.name}" for member in lost]


def _backups(app: ReplicatedApplication, observed: ClusterObservation) -> Backups[Any, Any]:
    return Backups(
        key=observed.key,
        now=observed.now,
        schedules=observed.spec.snapshots,
        snapshots=observed.snapshots,
        name_prefix=observed.key.name,
        snapshot_job=lambda schedule: objects.snapshot_job(app, observed, schedule.destination, schedule),
        is_interrupted=operations.is_interrupted(observed) or origin.lacks_snapshot_source(observed),
        describe=lambda taken: f"{taken.size} bytes",
        has_typed_status=True,
        application=recovery.search_application(app),
        origin=lambda: recovery.data_origin(observed) if creation.is_decided(observed) else "undecided",
        search=partial(recovery.current_search, observed),
    )


def _await_members(app: ReplicatedApplication, observed: ClusterObservation) -> Plan:
    return Plan(requeue_after=REQUEUE_WAIT_SECONDS if observed.blocker else None)


def _cleanup_steps(
    app: ReplicatedApplication, observed: ClusterObservation, extras: Sequence[Manifest]
) -> tuple[Step, ...]:
    """An outdated pod may still mount or use an object that the current spec does without."""
    deletions = extra_objects.obsolete(observed, extras)
    if not deletions or rollout.outdated_members(app, observed):
        return ()
    return tuple(
        Step(delete, f"Deleting {delete.kind} {delete.name}, which is no longer needed") for delete in deletions
    )


def is_passive(plan: Plan) -> bool:
    """Whether the plan of an application's rule only applies objects or reports, and so postpones no other rule."""
    only_applies = all(isinstance(step.action, Apply) for step in plan.steps)
    return only_applies and not plan.reasons and bool(plan.steps or plan.conditions or plan.events)
