"""Predicts the changes to PVCs that stop no pod, by running the rule of the volumes feature. Pure."""

from __future__ import annotations

from typing import override

from common.sdk import ObservedPVC, Plan
from common.sdk.forecast import Effects, Forecast, Kubernetes, SimulatedPvc, Simulation, Templates, simulate
from common.sdk.volumes import update_pvcs
from prom_operator.server.observation import Workload
from prom_operator.server.volumes.usage import volumes


def predict_pvcs(observed: Workload) -> Forecast:
    """Return the messages about the PVCs, and why they cannot follow the spec."""
    if observed.hibernates:
        return Forecast()
    kubernetes = Kubernetes[ObservedPVC](
        stateful_sets=(),
        pods=(),
        pvcs=(SimulatedPvc(pvc, pod="") for pvc in observed.claims),
        templates=Templates(),
        effects=Effects(expandable=bool(observed.storage_classes.expandable)),
        new_pvc=lambda pvc, _: pvc,
    )
    blocked = simulate(_SimulatedPvcs(observed, kubernetes, observed.meta.annotations))
    return kubernetes.effects.forecast(blocked)


class _SimulatedPvcs(Simulation[Workload, ObservedPVC]):
    @override
    def analyze(self) -> Plan:
        return update_pvcs(volumes(self.observed))

    @override
    def observe(self) -> None:
        self.update(claims=tuple(pvc.observed for pvc in self.kubernetes.pvcs.values()))
