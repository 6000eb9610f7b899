"""The part of `triad plan` that predicts the effects of an edit for a registered application."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from common.cli.preview.forecast import HIBERNATION_NOTE, DataLoss, Edit, Forecast, Restart, unknown_effect
from common.control.executor import needed_steps
from common.control.plan import Call, SpecFinding
from common.kube.apply import Applier
from common.kube.quantity import to_bytes
from common.kube.resource import PVC
from common.replicated import rules, volumes
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import ClusterObservation
from common.replicated.observe import observe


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
        return predict(self._app, await observe(self._app, edit.key, resource, edit.after))

    async def check_unselected(self, documents: Sequence[object], namespace: str) -> list[SpecFinding]:
        """Return no findings."""
        return []


def predict(app: ReplicatedApplication, observed: ClusterObservation) -> Forecast:
    """Return what the rules do until the cluster matches its spec."""
    spec, members = observed.spec, observed.members
    if spec.paused:
        return Forecast(messages=("While spec.paused is set, the operator does not change the cluster.",))
    if spec.hibernated:
        return Forecast(removed=tuple(m.name for m in members if m.pod), messages=(HIBERNATION_NOTE,))
    kept, removed = replace(observed, members=members[: spec.size]), members[spec.size :][::-1]
    own = dict(app.restarts(observed)) if app.restarts else {}
    moved = [m for m in volumes.members_to_move(kept) if len(kept.members) > 1]
    stays = next((m.name for m in (*removed, *moved) if app.is_leader(observed, m) and m.name not in own), "")
    outdated = [m.name for m in rules.outdated_members(app, kept) if m.name not in own]
    # The application's rules run first, and may choose another leader, which would change the order.
    restarts = [Restart(pod, why, 1) for pod, why in own.items()]
    restarts += (Restart(pod, "its pod template changes", 2 if own else n) for n, pod in enumerate(outdated, 1))
    moved = [member for member in moved if member.name != stays]
    first = max((restart.wave for restart in restarts), default=0) + 1
    restarts += (Restart(m.name, "it moves to a new volume", wave) for wave, m in enumerate(moved, first))
    plans = () if app.restarts or observed.workload is None else filter(None, (rule(observed) for rule in app.rules))
    small = [m.pvc.name for m in kept.members if m.pvc and m.pvc.may_grow(to_bytes(spec.storage.size))]
    expansion = volumes.expand(kept)
    blocked = expansion.reasons[0] if expansion and expansion.reasons[0].code == "VolumesCannotGrow" else None
    names = (f"{observed.key.name}-{ordinal}" for ordinal in range(spec.size))
    return Forecast(
        restarts=tuple(restarts),
        added=tuple(name for name in names if observed.member(name).pod is None),
        removed=tuple(member.name for member in removed),
        data_loss=tuple(
            DataLoss(PVC.kind, m.pvc.name, f"{m.name} is removed or rebuilt", True) for m in (*removed, *moved) if m.pvc
        ),
        messages=(f"The PVCs {', '.join(small)} expand to {spec.storage.size}.",) * bool(small and not blocked),
        blocked=rules.leader_must_change(stays) if stays else blocked,
        unknown=(f"A rule of {app.operator_name} applies, and its effects are not known.",) * any(plans),
    )
