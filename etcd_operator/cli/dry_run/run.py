"""Alternates between `analyze` and the model until nothing changes any more. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.certificates.calls import PublishCaBundle, TlsCall
from common.control.objects.storage import AnnotateClaim, ChangeClaim
from common.control.plan import refused_plan
from common.control.reconcile.executor import restarts_pod
from common.engine.forecast.result import Forecast
from common.engine.forecast.wording import unknown_effect
from common.sdk import Action, Apply, Call, Delete, Plan, Reason, Refused
from etcd_operator.act.preconditions import unmet_precondition
from etcd_operator.analyze import analyze
from etcd_operator.api.v1 import Defragmentation
from etcd_operator.cli.dry_run.certificates import SECOND_ROLLOUT
from etcd_operator.cli.dry_run.effects import Effects
from etcd_operator.cli.dry_run.known_calls import KnownCall
from etcd_operator.cli.dry_run.model import Model
from etcd_operator.cli.dry_run.templates import Templates
from etcd_operator.observation import calls
from etcd_operator.observation.calls import TlsSwitchCall
from etcd_operator.observation.cluster import Observation
from etcd_operator.rules.rollout.upgrade import target_release

MAX_RECONCILES = 300  # seven members on emptyDirs that are replaced three times need about 120
_INCIDENTAL_REASONS = frozenset({"TidyingUp", "TidyingFailed", "ForeignMember"})
"""Reasons that can remain after an edit has been carried out."""


def dry_run(observed: Observation, templates: Templates) -> Forecast:
    """Return what the operator does to the cluster if every step succeeds.

    Where it has to wait for a member that is down, the forecast is blocked and also lists what follows the recovery.
    """
    maintenance = replace(observed.spec.maintenance, defragmentation=Defragmentation(mode="Never"))
    model = Model(replace(observed, spec=replace(observed.spec, maintenance=maintenance)), templates)
    effects = Effects(observed)
    waiting = _run(model, effects)
    immediate = len(effects)
    model.recover()
    final = _run(model, effects)
    if waiting is None or final is None:
        effects.unknown.append("The operation does not come to an end in the preview.")
        return effects.forecast()
    blocked = _obstacle(final)
    temporary = _obstacle(waiting) if observed.pods else None
    if temporary is not None and blocked is None and len(effects) > immediate:
        blocked = temporary
    elif temporary is not None and temporary != blocked:
        effects.messages.append(f"The cluster is not healthy: {temporary.message}.")
    ca = model.observed.tls.authority
    if ca is not None and ca.previous and ca != observed.tls.authority:
        effects.messages.append(SECOND_ROLLOUT)
    return replace(effects.forecast(), blocked=blocked)


def _run(model: Model, effects: Effects) -> Plan | None:
    """Return the first plan that changes nothing, or None if there is none."""
    previous = None
    for _ in range(MAX_RECONCILES):
        unsettled = model.observed
        model.settle()
        effects.pods_changed(unsettled, model.observed)
        try:
            plan = analyze(model.observed)
        except Refused as refused:
            return refused_plan(refused.reason)
        if model.observed == previous or plan.rejects_spec:
            return plan
        previous = model.observed
        model.annotate(plan.annotations)
        model.report(plan.operations)
        for step in plan.steps:
            if not isinstance(step.action, Apply | Delete | KnownCall):
                effects.unknown.append(unknown_effect(step))
                continue
            if _is_postponed(step.action, model.observed):
                break
            if restarts_pod(step) and model.observed.stateful_set != previous.stateful_set:
                break  # as the controller does
            effects.step(step, step.action, model)
            model.take(step.action)
        if previous.spec.snapshots and target_release(previous).awaits_snapshot:
            effects.messages.append("The version changes only after a new snapshot has succeeded.")
            model.observed = replace(model.observed, spec=replace(previous.spec, snapshots=[]))
    return None


def _is_postponed(action: Action, observed: Observation) -> bool:
    """Whether `act` refuses a call."""
    metadata = calls.SetSecretOwner | calls.SetServing | AnnotateClaim | ChangeClaim | PublishCaBundle
    unchecked = TlsCall | TlsSwitchCall | metadata | calls.RestoreCall | calls.AuthCall
    return isinstance(action, Call) and not isinstance(action, unchecked) and bool(unmet_precondition(action, observed))


def _obstacle(plan: Plan) -> Reason | None:
    return next((reason for reason in plan.reasons if reason.code not in _INCIDENTAL_REASONS), None)
