"""How a call declares its effect, from which `triad plan` predicts a whole operation. Pure."""

from __future__ import annotations

from abc import abstractmethod
from typing import Any, Protocol

from common.control.plan import Call


class SimulatedCluster[ObservationT = Any](Protocol):
    """A cluster in which every step succeeds. Its StatefulSets, pods and PVCs change only through these methods."""

    observed: ObservationT

    def update(self, **fields: object) -> None:
        """Replace fields of the observation."""

    def unique_id(self) -> int:
        """Return a number that no object or member has as its ID."""

    def restart_pod(self, name: str) -> None:
        """Delete a pod, which its StatefulSet recreates."""

    def expand_pvc(self, name: str, size: str) -> None:
        """Raise the storage request of a PVC to a quantity."""

    def change_pvc(self, name: str, **fields: object) -> None:
        """Replace fields of an observed PVC."""

    def delete_pvc(self, name: str) -> None:
        """Delete a PVC whose data the other members have."""

    def scale_stateful_set(self, name: str, replicas: int) -> None:
        """Set the replicas of a StatefulSet."""

    def delete_stateful_set(self, name: str, *, orphan: bool = False) -> None:
        """Delete a StatefulSet. With `orphan`, its pods and PVCs stay."""

    def note(self, message: str) -> None:
        """Report an effect in a full sentence."""

    def note_step(self) -> None:
        """Report the explanation of the current step as an effect."""


class PredictedCall(Call, frozen=True):
    """A call that declares its effect. `triad plan` reports any other call as unknown."""

    @abstractmethod
    def predict(self, cluster: Any) -> None:
        """Change a SimulatedCluster as a successful call would."""


class InertCall(PredictedCall, frozen=True):
    """A call that changes no pod, no data, and nothing that a later step of a forecast depends on."""

    def predict(self, cluster: SimulatedCluster) -> None:
        """Change nothing."""
