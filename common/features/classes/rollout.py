"""The `rollout` section of a class, and its progress in the status."""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated

from msgspec import Meta, Struct, convert

from common.features.classes.backups.histories import Histories
from common.features.classes.selector import LabelSelector
from common.json_types import JsonDict
from common.resources.fields import (
    Conditions,
    Label,
    ObservedGeneration,
    Period,
    doc,
    duration_seconds,
    go_duration,
    keyed,
    matching,
)
from common.resources.kind import CustomResource

ROLLED_OUT = "RolledOut"
HALTED = "RolloutHalted"
SOME_BEHIND = "SomeClustersBehind"
LAST_WAVE = "remaining"
"""The wave of the clusters that no other one selects."""
MAX_WAVES = 16
MAX_CONCURRENT = 50
MAX_TRACKED = 100
"""The status lists at most this many clusters, so further ones wait until one has finished its soak."""

_Concurrency = Annotated[int, Meta(ge=1, le=MAX_CONCURRENT)]
_Skipped = Annotated[
    str,
    matching(r"[a-z0-9-]+(/[a-z0-9.-]+)?", "a namespace, a cluster such as shop/db, or a UID"),
    Meta(max_length=317),
]


class Wave(Struct, rename="camel", frozen=True, kw_only=True):
    """Clusters that get a revision before those of the next wave."""

    name: Annotated[Label, doc("Name of the wave, which the status shows.")]
    selector: Annotated[LabelSelector, doc("Selects clusters by their labels.")] = LabelSelector()
    namespace_selector: Annotated[LabelSelector, doc("Selects clusters by the labels of their namespace.")] = (
        LabelSelector()
    )
    max_concurrent: Annotated[_Concurrency | None, doc("Overrides rollout.maxConcurrent for this wave.")] = None
    soak: Annotated[Period | None, doc("Overrides rollout.soak for this wave.")] = None

    def __post_init__(self) -> None:
        if self.name == LAST_WAVE:
            raise ValueError(f"name: {LAST_WAVE} is the wave of the clusters that no other selects; use another name")


class Rollout(Struct, rename="camel", frozen=True, kw_only=True):
    """How an edit of the class reaches its running clusters. The first cluster always gets it alone."""

    waves: Annotated[
        list[Wave],
        doc("The order. A cluster belongs to the first wave that selects it, and comes last if none does."),
        keyed("name"),
        Meta(max_length=MAX_WAVES),
    ] = []
    max_concurrent: Annotated[_Concurrency, doc("How many clusters are updated at once. Defaults to 1.")] = 1
    soak: Annotated[
        Period, doc("How long an updated cluster must stay healthy before the next wave starts. Defaults to 10m.")
    ] = "10m"
    progress_deadline: Annotated[
        Period,
        doc("How long an update may go without replacing a pod, not counting waits for a window. Defaults to 30m."),
    ] = "30m"
    skip: Annotated[
        list[_Skipped],
        doc("Clusters that keep their revision and delay no other, each as namespace/name, UID or whole namespace."),
        Meta(max_length=1000),
    ] = []

    def __post_init__(self) -> None:
        if self.deadline_seconds < 60:
            raise ValueError("progressDeadline must be at least 1m, such as 30m")

    @property
    def wave_names(self) -> tuple[str, ...]:
        """The names of all waves, in order."""
        return (*(wave.name for wave in self.waves), LAST_WAVE)

    @property
    def deadline_seconds(self) -> float:
        """The progress deadline."""
        return _seconds(self.progress_deadline)

    def concurrency(self, wave: str) -> int:
        """Return how many clusters may be updating while one of this wave starts."""
        return next((one.max_concurrent for one in self.waves if one.name == wave), None) or self.max_concurrent

    def soak_seconds(self, wave: str) -> float:
        """Return the soak time of a cluster in this wave."""
        return _seconds(next((one.soak for one in self.waves if one.name == wave), None) or self.soak)


def _seconds(period: str) -> float:
    return duration_seconds(go_duration(period)) or 0.0


class State(StrEnum):
    """How far an admitted cluster has come."""

    UPDATING = "Updating"
    WAITING = "Waiting"
    SOAKING = "Soaking"
    FAILED = "Failed"
    RECOVERING = "Recovering"
    SUPERSEDED = "Superseded"


class Tracked(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """A cluster that was admitted to a revision, and has not finished its soak."""

    uid: Annotated[str, doc("UID of the cluster. Every team can read a class, so only `triad why` shows its name.")]
    wave: Annotated[str, doc("Name of its wave.")]
    revision: Annotated[str, doc("The revision that it was admitted to.")]
    state: Annotated[State, doc("How far it has come. Failed and Recovering halt the rollout.")]
    reason: Annotated[str, doc("What it waits for, or why it has failed.")] = ""
    start_time: Annotated[str, doc("When it was admitted (RFC 3339).")]
    since: Annotated[str, doc("When it entered this state, or last replaced a pod (RFC 3339).")]
    updated_pods: Annotated[int, doc("How many of its pods had their current template at that time.")] = 0
    fields: Annotated[tuple[str, ...], doc("The fields of its spec that the revision changes.")] = ()
    overrides: Annotated[str, doc("Digest of the values that its own spec had for those fields.")] = ""
    was_unhealthy: Annotated[bool, doc("Whether it had a problem before it was admitted.")] = False


class WaveStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """The progress of one wave."""

    name: Annotated[str, doc("Name of the wave.")]
    clusters: Annotated[int, doc("Number of its clusters.")] = 0
    updated: Annotated[int, doc("How many of them have settled on the revision, or need no change.")] = 0


class RolloutStatus(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """How far the current revision of a class has come."""

    revision: Annotated[str, doc("The revision that is being rolled out.")] = ""
    start_time: Annotated[str, doc("When its rollout began (RFC 3339).")] = ""
    stable_revision: Annotated[str, doc("The last revision that has passed all waves. New clusters get it.")] = ""
    wave: Annotated[str, doc("The current wave.")] = ""
    progress: Annotated[str, doc("The number of updated clusters and of all clusters, such as 3/10.")] = ""
    verified_fields: Annotated[
        tuple[str, ...], doc("The fields whose change at least one cluster has run for its soak time.")
    ] = ()
    waves: Annotated[tuple[WaveStatus, ...], doc("The progress of each wave that has clusters.")] = ()
    clusters: Annotated[tuple[Tracked, ...], doc("The clusters that are being updated, soak, or have failed.")] = ()


class ClassStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """Observed state of the class."""

    revision: Annotated[str, doc("Digest of the defaults and backups.")] = ""
    rollout: RolloutStatus = RolloutStatus()
    stable_spec: Annotated[str, doc("The defaults and backups of rollout.stableRevision, as JSON.")] = ""
    former_destinations: Annotated[
        list[JsonDict], doc("The last destinations of earlier stable revisions. A lost cluster may still have had one.")
    ] = []
    histories: Histories | None = None
    conditions: Conditions = []
    observed_generation: ObservedGeneration = 0


def stored_rollout(cluster_class: CustomResource) -> RolloutStatus:
    """Return the progress in the status of a class."""
    return convert(cluster_class.status.get("rollout", {}), RolloutStatus)
