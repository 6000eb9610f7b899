"""The definition of a fault: an instant or lasting disruption of the cluster that can be reverted."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import NamedTuple

from tests.chaos.target import Target


class Draw(NamedTuple):
    """The random values of one fault, each between 0 and 1. They depend on the seed only."""

    place: float
    """Selects the member."""
    duration: float
    variant: float


@dataclass
class InjectedFault:
    """A fault that has been injected."""

    text: str
    undo: Callable[[], None] = lambda: None
    """Reverts the fault. It is idempotent, and works even if the target is gone."""


@dataclass(frozen=True)
class Fault:
    """One kind of fault."""

    name: str
    inject: Callable[[Target, Draw], InjectedFault]
    """Raises NotApplicable if the current state does not allow the fault."""
    seconds: tuple[float, float] = (0.0, 0.0)
    """The minimum and maximum duration; zero for an instant fault."""
    weight: int = 2
    local: bool = False
    """Whether the fault needs the node or the pod networks of a local cluster."""
    shared: bool = True
    """Whether the fault is safe on a shared cluster."""
    alone: bool = False
    """Whether the fault needs a healthy cluster with no other active fault."""

    def lasts(self, draw: Draw) -> float:
        """Return the duration in seconds."""
        least, most = self.seconds
        return least + draw.duration * (most - least)
