"""How far the comparison of a shard's replicas has come, and what it has found."""

from __future__ import annotations

from enum import StrEnum
from typing import NamedTuple

from msgspec import Struct


class Phase(StrEnum):
    """Until it is FINISHED, a partition keeps the other replicas on their template."""

    COMPARING = "Comparing"
    STOPPED = "Stopped"
    FINISHED = "Finished"


class ComparisonRecord(NamedTuple):
    """The value of COMPARISON_ANNOTATION, through which a stop outlasts a restart of the operator."""

    phase: Phase
    template_digest: str

    def __str__(self) -> str:
        return f"{self.phase} {self.template_digest}"


def parse_record(text: str) -> ComparisonRecord | None:
    """Return None for a missing or invalid annotation."""
    phase, _, digest = text.partition(" ")
    return ComparisonRecord(Phase(phase), digest) if phase in Phase else None


class Comparison(Struct, frozen=True):
    """The result for one updated pod."""

    pod: str
    losses: tuple[str, ...] = ()
    """What it lacks and the other replicas have, as noun phrases."""
    problem: str = ""
    """Why there is no result, as a clause."""
    unchecked: tuple[str, ...] = ()
    """What the result does not cover, as noun phrases."""

    @property
    def matches(self) -> bool:
        """Whether the pod has caught up."""
        return not self.losses and not self.problem
