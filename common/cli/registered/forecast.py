"""The part of `triad plan` that predicts the effects of an edit for a registered application."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.cli.features.forecast import Edit
from common.cli.features.resizes import with_resizes
from common.cli.registered.resizes import accepted_template, with_predicted_resizes
from common.cli.registered.simulation import SimulatedReplicas
from common.control.plan import Reason, SpecFinding
from common.control.reconcile.executor import needed_steps
from common.engine.forecast.loop import simulate
from common.engine.forecast.pause import paused_forecast
from common.engine.forecast.result import DataLoss, Forecast, Restart
from common.engine.forecast.templates import Templates
from common.engine.forecast.wording import unknown_effect
from common.kube.apply import Applier
from common.operations.gate import waiting_message
from common.operations.report import OPERATION_WAITS
from common.replicated import recovery, rollout
from common.replicated.analyze import is_passive
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import BOOTSTRAP, ClusterObservation, backup_search, resizes_of
from common.replicated.observe import observe
from common.replicated.operations import derive_gate, is_stopping
from common.replicated.resize import resize_application

_LATER = "on request or shortly before the previous CA expires"


class Forecaster:
    """Stands in for the module `forecast`."""

    def __init__(self, app: ReplicatedApplication | None) -> None:
        self._app = app

    async def forecast(self, edit: Edit) -> Forecast:
        """Return the effects. Those of a plain Operator are known only for a new resource."""
        resource = edit.after.resource(edit.key)
        if resource is None or edit.before.resource(edit.key) is None:
            if self._app is None or resource is None or resource.kind is not self._app.kind:
                return Forecast(added=edit.created_pods())
        elif self._app is None or resource.kind is not self._app.kind:
            steps = needed_steps(edit.plan.steps, Applier(None, edit.operator.name, edit.after.stores))
            return Forecast(unknown=tuple(dict.fromkeys(map(unknown_effect, steps))))
        if resource.spec.paused:
            live = edit.before.resource(edit.key)
            return paused_forecast(None if live is None else live.spec, resource.spec)
        observed = await observe(self._app, edit.key, resource, edit.after)
        before = accepted_template(self._app, edit, observed)
        observed = await with_predicted_resizes(self._app, edit, observed, before)
        effects = predict(self._app, observed, Templates(desired={} if before is None else {edit.key.name: before}))
        return with_resizes(effects, resize_application(self._app), resizes_of(observed))

    async def check_unselected(self, documents: Sequence[object], namespace: str) -> list[SpecFinding]:
        """Return no findings."""
        return []


def predict(app: ReplicatedApplication, observed: ClusterObservation, templates: Templates | None = None) -> Forecast:
    """Return what the rules do until the cluster matches its spec. `templates` show which fields an edit changes."""
    observed = replace(observed, gate=derive_gate(app, observed))
    # The application's rules run before the core's, and for as long as hibernation waits.
    own = Forecast() if is_stopping(observed) else _declared_effects(app, observed)
    cluster = SimulatedReplicas(app, observed, templates or Templates(), [restart.pod for restart in own.restarts])
    cluster.effects.restarts += own.restarts
    blocked = simulate(cluster)
    for why in _later_rollouts(observed, cluster.observed):
        for member in rollout.restart_order(cluster.app, cluster.observed):
            cluster.effects.restart(member.name, why)
    effects = cluster.effects.forecast(own.blocked or blocked)
    return replace(
        effects,
        data_loss=(*own.data_loss, *effects.data_loss),
        messages=(*effects.messages, *_origin_messages(observed)),
        unknown=(*own.unknown, *effects.unknown),
    )


def _declared_effects(app: ReplicatedApplication, observed: ClusterObservation) -> Forecast:
    """Return what the application says about its own rules."""
    restarts = {} if app.restarts is None else app.restarts(observed)
    loss = "" if app.data_loss is None else app.data_loss(observed)
    operations = [] if app.operations is None else list(app.operations(observed))
    waits = (Reason(OPERATION_WAITS, waiting_message(one, one.obstacle)) for one in operations if one.obstacle)
    unknown: tuple[str, ...] = ()
    if app.restarts is None and observed.workload is not None:
        plans = filter(None, (rule(observed) for rule in app.rules))
        if operations or not all(map(is_passive, plans)):
            unknown = (f"A rule of {app.operator_name} applies, and its effects are not known.",)
    return Forecast(
        restarts=tuple(Restart(pod, why, 1) for pod, why in restarts.items()),
        data_loss=(DataLoss(app.kind.resource.kind, observed.key.name, loss),) if loss else (),
        blocked=next(waits, None),
        unknown=unknown,
    )


def _later_rollouts(before: ClusterObservation, after: ClusterObservation) -> Iterator[str]:
    """Yield the cause of each rollout that a new CA still needs, long after the edit."""
    ca = after.certificates.authority
    if ca is None or not ca.previous or ca == before.certificates.authority or after.spec.hibernated:
        return
    if after.certificates.leaves["member"].issuer != ca.key_id:
        yield f"It gets a certificate from the new CA, {_LATER}"
    yield f"The previous CA is removed, {_LATER}"


def _origin_messages(observed: ClusterObservation) -> Iterator[str]:
    bound = [member.pvc.name for member in observed.members if member.pvc and not member.pvc.waits]
    yield from backup_search(observed).notes
    if observed.workload is not None or observed.spec.restore_from is None:
        return
    continues = observed.state[BOOTSTRAP] if BOOTSTRAP in observed.state else recovery.was_interrupted(observed)
    if bound and not continues:
        yield f"spec.restoreFrom is ignored: the cluster starts from the existing PVCs {', '.join(bound)}."
    elif recovery.search_decides(observed) and not observed.spec.restore_from.empty:
        yield backup_search(observed).recovery_note
