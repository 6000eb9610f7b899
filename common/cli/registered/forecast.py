"""The part of `triad plan` that predicts the effects of an edit for a registered application."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.certificates import overlap
from common.certificates.rules import rotation_reason
from common.cli.features.forecast import Edit
from common.cli.features.resizes import with_resizes
from common.cli.registered.resizes import with_predicted_resizes
from common.control.plan import Call, Reason, SpecFinding
from common.control.reconcile.executor import needed_steps
from common.engine.forecast.result import DataLoss, Forecast, Restart
from common.engine.forecast.wording import HIBERNATION_NOTE, unknown_effect
from common.features.volumes.expansion import unsupported_expansion
from common.kube.apply import Applier
from common.kube.quantity import to_bytes
from common.kube.resource import PVC
from common.operations.gate import waiting_message
from common.operations.report import OPERATION_WAITS
from common.replicated import creation, extra_objects, moves, recovery, rollout, scaling, volume_record, volumes
from common.replicated.analyze import is_passive
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import BOOTSTRAP, ClusterObservation, Member, backup_search, resizes_of
from common.replicated.observe import observe
from common.replicated.operations import derive_gate, is_stopping
from common.replicated.resize import resize_application
from common.snapshot.recovery.search import OPTIONAL_RESTORE_NOTE

_REISSUE = "it gets a certificate from the new CA"
_REMOVAL = "the previous CA is removed"
_LATER = "on request or shortly before the previous CA expires"


class Forecaster:
    """Stands in for the module `forecast`."""

    KnownCall = Call
    """`forecast` reports the unknown steps itself."""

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
        observed = await observe(self._app, edit.key, resource, edit.after)
        observed = await with_predicted_resizes(self._app, edit, observed)
        return with_resizes(predict(self._app, observed), resize_application(self._app), resizes_of(observed))

    async def check_unselected(self, documents: Sequence[object], namespace: str) -> list[SpecFinding]:
        """Return no findings."""
        return []


def predict(app: ReplicatedApplication, observed: ClusterObservation) -> Forecast:
    """Return what the rules do until the cluster matches its spec."""
    if observed.spec.paused:
        return Forecast(messages=("While spec.paused is set, the operator does not change the cluster.",))
    observed = replace(observed, gate=derive_gate(app, observed))
    if not observed.spec.hibernated:
        return _running(app, observed)
    # The rules go on for as long as hibernation waits.
    before = Forecast() if is_stopping(observed) else _running(app, observed)
    pods = (*before.removed, *(member.name for member in observed.members if member.pod), *before.added)
    return replace(before, removed=tuple(dict.fromkeys(pods)), messages=(*before.messages, HIBERNATION_NOTE))


def _running(app: ReplicatedApplication, observed: ClusterObservation) -> Forecast:
    size = observed.spec.size
    kept = replace(observed, members=observed.members[:size])
    own = dict(app.restarts(observed)) if app.restarts else {}
    removed = list(filter(None, (scaling.removed_member(observed), *reversed(observed.members[size:]))))
    problem = creation.unmanaged_pvc_problem(app, observed) or moves.problem(app, observed)
    moving = [] if problem else volume_record.members_to_move(kept)
    # The application's rules run first. If they restart the leader, they are taken to choose another.
    leader = next((m for m in (*removed, *moving) if app.is_leader(observed, m) and m.name not in own), None)
    stays = None if leader is None else scaling.leader_must_change(observed, leader.name)
    moved = [member for member in moving if member is not leader]
    extra = [f"{observed.key.name}-{size}"] if moved else []
    rebuilt = [*moved, *(member for member in _being_replaced(app, kept) if member not in moved)]
    losses = {f"data-{name}": f"{name} exists only during the move" for name in extra}
    losses |= {m.pvc.name: f"{m.name} is removed or rebuilt" for m in (*removed, *rebuilt) if m.pvc}
    names = [*(f"{observed.key.name}-{ordinal}" for ordinal in range(size)), *extra]
    return Forecast(
        restarts=_restarts(app, observed if moved else kept, own, rebuilt),
        added=tuple(name for name in names if observed.member(name).pod is None),
        removed=tuple(dict.fromkeys((*(member.name for member in removed), *extra))),
        data_loss=(*_own_losses(app, observed), *(DataLoss(PVC.kind, name, why, True) for name, why in losses.items())),
        messages=tuple(_notes(app, kept)),
        blocked=problem or _own_obstacle(app, observed) or stays or unsupported_expansion(volumes.volumes(app, kept)),
        unknown=_unknown(app, observed),
    )


def _own_losses(app: ReplicatedApplication, observed: ClusterObservation) -> Iterator[DataLoss]:
    if app.data_loss is not None and (loss := app.data_loss(observed)):
        yield DataLoss(app.kind.resource.kind, observed.key.name, loss)


def _own_obstacle(app: ReplicatedApplication, observed: ClusterObservation) -> Reason | None:
    own = () if app.operations is None else app.operations(observed)
    return next((Reason(OPERATION_WAITS, waiting_message(one, one.obstacle)) for one in own if one.obstacle), None)


def _being_replaced(app: ReplicatedApplication, observed: ClusterObservation) -> list[Member]:
    """Return the members whose PVC is replaced without an extra member: it is unbound, or already being deleted."""
    unbound = () if moves.problem(app, observed) else volume_record.planned(observed).unbound
    return [m for m in observed.members if m.pvc and (m.pvc.uid in unbound or volume_record.is_given_up(observed, m))]


def _restarts(
    app: ReplicatedApplication, observed: ClusterObservation, own: dict[str, str], rebuilt: Sequence[Member]
) -> tuple[Restart, ...]:
    restarts = [Restart(pod, why, 1) for pod, why in own.items()]
    restarts += (Restart(m.name, "its PVC is gone", 1) for m in observed.members if rollout.has_lost_pvc(observed, m))
    outdated = [member.name for member in rollout.outdated_members(app, observed) if member.name not in own]
    # Another leader would change the order.
    restarts += (Restart(pod, "its pod template changes", 2 if own else n) for n, pod in enumerate(outdated, 1))
    later = [(member.name, "it moves to a new volume") for member in rebuilt]
    ordered = rollout.restart_order(app, observed)
    later += ((member.name, why) for why in _certificate_changes(observed) for member in ordered)
    first = max((restart.wave for restart in restarts), default=0) + 1
    return (*restarts, *(Restart(pod, why, wave) for wave, (pod, why) in enumerate(later, first)))


def _certificate_changes(observed: ClusterObservation) -> Iterator[str]:
    """Yield the cause of each rollout that the certificates still need."""
    ca = observed.certificates.authority
    leaf = observed.certificates.leaves.get("member")
    if ca is None or leaf is None:
        return
    annotations = observed.resource.metadata.annotations
    if leaf.trust != str(ca.trust):
        yield "the trusted CAs change"
    signer = overlap.serving_ca(observed.certificates, "member", annotations, observed.now) or ca
    if leaf.issuer != signer.key_id:
        yield _REISSUE
    if overlap.due_for_removal(observed.certificates, annotations, observed.now):
        yield _REMOVAL
    if rotation_reason(ca, annotations, observed.now):
        yield "it must trust the new CA"
        at_once = overlap.replacement_requested(ca, annotations)
        yield from (cause if at_once else f"{cause}, {_LATER}" for cause in (_REISSUE, _REMOVAL))


def _notes(app: ReplicatedApplication, observed: ClusterObservation) -> Iterator[str]:
    size = observed.spec.storage.size
    moving = volume_record.members_to_move(observed)
    small = [m.pvc.name for m in observed.members if m.pvc and m.pvc.may_grow(to_bytes(size)) and m not in moving]
    if small and unsupported_expansion(volumes.volumes(app, observed)) is None:
        yield f"The PVCs {', '.join(small)} expand to {size}."
    if observed.extra_objects:
        for delete in extra_objects.obsolete(observed, extra_objects.desired(app, observed)):
            yield f"{delete.kind} {delete.name} is deleted."
    bound = [member.pvc.name for member in observed.members if member.pvc and not member.pvc.waits]
    if observed.spec.restore_from is None:
        yield from backup_search(observed).notes
    if observed.workload is not None or observed.spec.restore_from is None:
        return
    continues = observed.state[BOOTSTRAP] if BOOTSTRAP in observed.state else recovery.was_interrupted(observed)
    if bound and not continues:
        yield f"spec.restoreFrom is ignored: the cluster starts from the existing PVCs {', '.join(bound)}."
    elif recovery.is_optional(observed):
        yield OPTIONAL_RESTORE_NOTE


def _unknown(app: ReplicatedApplication, observed: ClusterObservation) -> tuple[str, ...]:
    if app.restarts is not None or observed.workload is None:
        return ()
    plans = filter(None, (rule(observed) for rule in app.rules))
    if all(map(is_passive, plans)) and not (app.operations and any(app.operations(observed))):
        return ()
    return (f"A rule of {app.operator_name} applies, and its effects are not known.",)
