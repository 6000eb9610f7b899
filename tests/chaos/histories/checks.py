"""The six invariants, judged from what a user could see. Each check yields its violations. Pure."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import combinations, pairwise
from typing import NamedTuple

from common.control.admission import OperationType as Type
from common.features.rehearsal.values import NO_BACKUP
from common.operations import table
from common.testing.conformance.violations import INVARIANTS
from tests.chaos.histories.actions import LOSSES
from tests.chaos.histories.timeline import Edit, Frame, Pod, Status, Volume

LAG_SECONDS = 20.0
"""How long the operator may take to notice what changes no generation: a lost pod, or an annotation."""
EXPLAINED_BY = {
    "hibernation": (),
    "missing": (Type.SCALE_UP,),
    "surplus": (Type.SCALE_DOWN, Type.VOLUME_MOVE),
    "version": (Type.UPGRADE,),
    "restart": (Type.RESTART, Type.UPGRADE),
    "cpu": (Type.RESIZE, Type.RESTART, Type.UPGRADE),
    "class": (Type.VOLUME_MOVE,),
    "capacity": (Type.GROWTH, Type.VOLUME_MOVE),
    "leader": (Type.SWITCHOVER,),
}
"""The waiting operations that account for each difference between a ready cluster and its spec."""
CLASS_STAYS = "StorageClassStays"
"""With this reason, a recreated resource says that it does not continue a volume move."""
NO_DATA_REASONS = ("NoSamplesYet", "NothingToRestore")


class Reading(NamedTuple):
    """The items that a client found."""

    writer: str
    began: float
    items: frozenset[int]
    restore: str = ""
    """The restore whose copy was read. Otherwise it was the cluster itself, while it was ready or recovering."""


class Backup(NamedTuple):
    """A backup that was reported as complete."""

    part: str
    until: float
    """It has the items of that part that were acknowledged before this time."""


class Loss(NamedTuple):
    """The destruction of the cluster with all its volumes."""

    began: float
    ended: float


def part_of(writer: str) -> str:
    """A writer to several replicas is named after them all, and its part after the first."""
    return writer.partition("+")[0]


@dataclass
class Evidence:
    """All that was observed. Times are seconds since the start of the history."""

    frames: Sequence[Frame] = ()
    ended: float = 0.0
    writes: Mapping[str, Sequence[float]] = field(default_factory=dict)
    """For each writer, when its items 0, 1, 2 and so on were acknowledged."""
    readings: list[Reading] = field(default_factory=list)
    requested: dict[str, float] = field(default_factory=dict)
    """When each snapshot and restore was created."""
    sources: dict[str, str] = field(default_factory=dict)
    """The snapshot of each restore."""
    rehearsals: dict[str, str] = field(default_factory=dict)
    """The snapshot that each rehearsal waits for."""
    restores_in_place: bool = False
    reported_backups: frozenset[str] = frozenset()
    stored_backups: frozenset[str] = frozenset()
    backups: set[Backup] = field(default_factory=set)
    losses: list[Loss] = field(default_factory=list)
    stall: str = ""
    """What the cluster lacked when it stopped making progress."""

    def reached(self, run: str, *phases: str) -> float:
        """Return when a snapshot or restore was first in one of these phases."""
        return next((f.at for f in self.frames if run in f.runs and f.runs[run].phase in phases), math.inf)

    def rollbacks(self) -> dict[str, float]:
        """Return when each restore replaced the cluster's data."""
        times = {restore: self.reached(restore, "Restoring", "Succeeded") for restore in self.sources}
        return {restore: at for restore, at in times.items() if self.restores_in_place and at < math.inf}

    def unsaved(self, reading: Reading) -> Iterator[tuple[float, float]]:
        """Yield the period that no backup covered at each loss before a reading."""
        part = part_of(reading.writer)
        is_shard = any(part in frame.spec.members for frame in self.frames)
        for loss in (loss for loss in self.losses if loss.began < reading.began):
            saved = [backup.until for backup in self.backups if backup.part == part and backup.until < loss.began]
            since = (frame for frame in self.frames if loss.began <= frame.at <= reading.began)
            is_left_out = is_shard and any(part not in frame.spec.members for frame in since)
            yield 0.0 if is_left_out else max(saved, default=0.0), loss.ended


def lost_writes(evidence: Evidence) -> Iterator[str]:
    """A restore gives up the writes since its snapshot was requested, and a loss those since the last backup."""
    rolled_back = [(evidence.requested[evidence.sources[name]], at) for name, at in evidence.rollbacks().items()]
    if not evidence.stall and not any(reading.items for reading in evidence.readings):
        yield "no write was read back"
    for reading in evidence.readings:
        until = evidence.requested[evidence.sources[reading.restore]] if reading.restore else reading.began
        given_up = [*rolled_back, *evidence.unsaved(reading)]
        lost = [
            (item, at)
            for item, at in enumerate(evidence.writes[reading.writer])
            if at < until and item not in reading.items and not any(start <= at <= end for start, end in given_up)
        ]
        if lost:
            yield (
                f"{reading.began:.0f} s: {reading.restore or reading.writer} lacks {len(lost)} items from item "
                f"{lost[0][0]} on, acknowledged from {lost[0][1]:.1f} s to {lost[-1][1]:.1f} s"
            )


def wrong_deletions(evidence: Evidence) -> Iterator[str]:
    """A removal or a move that has begun may finish, even if a later edit reverts it."""
    for frame, volume in deleted_volumes(evidence.frames):
        specs = [edit.spec for edit in frame.edits]
        moved = any(spec.storage_class != volume.storage_class for spec in specs)
        # The specs before a scale-up lack the member too, and do not remove it.
        listed = [volume.member in spec.members for spec in specs]
        removed = not listed[-1] or (True, False) in pairwise(listed)
        if not volume.member or not (moved or (removed and not frame.spec.retains_removed)):
            yield f"{frame.at:.0f} s: PVC {volume.name} was deleted"
    for key in sorted(evidence.reported_backups - evidence.stored_backups):
        yield f"snapshot {key} is not at its destination"


def overlaps(evidence: Evidence) -> Iterator[str]:
    """Judge both what the status says and what happens to the pods."""
    reported = {frame.status.running: frame.at for frame in reversed(evidence.frames)}
    for running, at in reported.items():
        disruptive = [Type(type_) for type_ in running if table.TRAITS[Type(type_)].disruptive]
        for one, other in combinations(disruptive, 2):
            if not table.may_overlap(one, other) and not table.may_overlap(other, one):
                yield f"{at:.0f} s: {one} and {other} are both running"
    stopped: dict[str, Frame] = {}
    for frame, pod in stopped_pods(evidence.frames):
        if _stops_all(evidence, frame) or not _stays(pod.name, frame):
            continue
        for other, since in stopped.items():
            same_set = other != pod.name and other.rpartition("-")[0] == pod.name.rpartition("-")[0]
            between = (f.pods.get(other) for f in evidence.frames if since.at < f.at <= frame.at)
            if same_set and _stays(other, frame) and not any(p and p.running and not p.deleted for p in between):
                yield f"{frame.at:.0f} s: {pod.name} was stopped before {other} ran again"
        stopped[pod.name] = frame


def _stays(member: str, frame: Frame) -> bool:
    listed = [member in edit.spec.members for edit in frame.edits]
    return listed[-1] and (True, False) not in pairwise(listed)


def _stops_all(evidence: Evidence, frame: Frame) -> bool:
    """Whether hibernation or a restore may stop all pods at once."""
    recent = (f for f in evidence.frames if frame.at - LAG_SECONDS <= f.at <= frame.at)
    restoring = (evidence.requested[name] <= frame.at <= at for name, at in evidence.rollbacks().items())
    return any(f.spec.hibernated for f in recent) or any(restoring)


def false_greens(evidence: Evidence) -> Iterator[str]:
    """`lost_writes` covers the data, which is read whenever the cluster becomes ready."""
    since: dict[tuple[str, str], float] = {}
    found: dict[str, float] = {}
    ends = [*(frame.at for frame in evidence.frames[1:]), evidence.ended]
    for frame, end in zip(evidence.frames, ends, strict=False):
        is_ready = frame.status.ready and not frame.lost
        unexplained = [one for one in frame.differences() if is_ready and not _explains(frame.status, one[0])]
        since = {difference: since.get(difference, frame.at) for difference in unexplained}
        for (aspect, text), began in since.items():
            asserted = isinstance(frame.change.subject, Status) and aspect not in ("missing", "hibernation")
            if asserted or end - began > LAG_SECONDS:
                found.setdefault(text, began)
    yield from (f"{at:.0f} s: ready, although {text}" for text, at in found.items())
    yield from _ineffective_restore(evidence)


def _explains(status: Status, aspect: str) -> bool:
    if aspect == "class" and CLASS_STAYS in status.reasons:
        return True
    return any(type_ in EXPLAINED_BY[aspect] for type_, _ in status.waiting)


def _ineffective_restore(evidence: Evidence) -> Iterator[str]:
    """The last restore must have removed what was written between its snapshot and its creation."""
    rollbacks = evidence.rollbacks()
    if not rollbacks:
        return
    restore = max(rollbacks, key=rollbacks.get)
    if any(loss.ended > rollbacks[restore] for loss in evidence.losses):
        return  # the newest backup may be from before the restore
    taken = evidence.reached(evidence.sources[restore], "Succeeded")
    for reading in (one for one in evidence.readings[-1:] if one.began > evidence.reached(restore, "Succeeded")):
        spans = enumerate(pairwise(evidence.writes[reading.writer]), 1)
        later = {item for item, (sent, answered) in spans if taken < sent and answered < evidence.requested[restore]}
        if kept := later & reading.items:
            yield f"{restore} succeeded, but {len(kept)} items from after its snapshot remain"


def stalls(evidence: Evidence) -> Iterator[str]:
    """A snapshot or restore may fail only if the user interrupted it, or if there was nothing to save."""
    if evidence.stall:
        yield evidence.stall
    for waiting, at in {
        frame.status.waiting: frame.at for frame in evidence.frames if not frame.status.running
    }.items():
        for one, other in waiting:
            if one < other and (other, one) in waiting:
                yield f"{at:.0f} s: {one} and {other} wait for each other"
    runs = evidence.frames[-1].runs if evidence.frames else {}
    for run in (run for run in runs.values() if run.phase == "Failed"):
        if run.name in evidence.rehearsals:
            # A snapshot does not count for a resource that was created after it.
            since = evidence.rehearsals[run.name] if run.reason == NO_BACKUP else run.name
            if not _lost_its_original(evidence, run.name, evidence.requested[since]):
                yield f"{run.name} failed with {run.reason}: {run.message}"
            continue
        snapshot = evidence.sources.get(run.name, run.name)
        without_source = snapshot != run.name and runs[snapshot].phase == "Failed"
        has_data = all(times and times[0] < evidence.requested[snapshot] for times in evidence.writes.values())
        empty = run.reason in NO_DATA_REASONS and not has_data
        if not (without_source or empty or _was_interrupted(evidence, run.name)):
            yield f"{run.name} failed with {run.reason}: {run.message}"


def _lost_its_original(evidence: Evidence, rehearsal: str, start: float) -> bool:
    end = evidence.reached(rehearsal, "Failed")
    changes = (frame.change for frame in evidence.frames if start <= frame.at <= end)
    return any(isinstance(change.subject, Status) and change.gone for change in changes)


def _was_interrupted(evidence: Evidence, run: str) -> bool:
    start = evidence.reached(run, "Running", "Verifying", "Restoring", "Failed") - LAG_SECONDS
    end = evidence.reached(run, "Failed")
    changes = (frame.change.subject for frame in evidence.frames if start <= frame.at <= end)
    return any(isinstance(change, Edit) and change.deleted_pods for change in changes)


def unpredicted_effects(evidence: Evidence) -> Iterator[str]:
    """Edits overlap, so an effect must be in the plan of one of the unfinished edits."""
    stops: Counter[tuple[int, str]] = Counter()
    for frame, pod in stopped_pods(evidence.frames):
        plans = [edit.prediction for edit in frame.edits if edit.prediction]
        key = (id(frame.edits[0]), pod.name)  # the first edit is replaced whenever the cluster has settled
        if _is_unknown(frame):
            continue
        stops[key] += 1
        predicted = sum(plan.stops.count(pod.name) for plan in plans)
        if stops[key] > predicted:
            yield f"{frame.at:.0f} s: stop {stops[key]} of {pod.name}, with {predicted} predicted"
    for frame, volume in deleted_volumes(evidence.frames):
        plans = [edit.prediction for edit in frame.edits if edit.prediction]
        if not _is_unknown(frame) and not any(volume.name in plan.deleted_volumes for plan in plans):
            yield f"{frame.at:.0f} s: the deletion of PVC {volume.name} was not predicted"
    for restore, at in evidence.rollbacks().items():
        frame = next(frame for frame in evidence.frames if frame.at >= at)
        plans = [edit.prediction for edit in frame.edits if edit.prediction]
        if not any(plan.unknown or plan.loses_data for plan in plans):
            yield f"{at:.0f} s: {restore} replaced the data, and no loss was predicted"


def _is_unknown(frame: Frame) -> bool:
    """An unknown effect permits any, until a later plan covers all pending work. Those of a restore or pause do not."""
    if any(edit.action in (*LOSSES, "lose-disk") for edit in frame.edits):
        return True  # a plan does not read the backups or the disks
    for edit in reversed(frame.edits):
        if edit.prediction and (edit.prediction.unknown or edit.action not in ("restore", "pause")):
            return edit.prediction.unknown
    return False


def stopped_pods(frames: Sequence[Frame]) -> Iterator[tuple[Frame, Pod]]:
    """Yield the deletion of each pod that has served, unless the user deleted it."""
    ignored = {uid for frame in frames for uid in frame.edits[-1].deleted_pods}
    served = set()
    for frame in frames:
        pod = frame.change.subject
        if not isinstance(pod, Pod) or pod.uid in ignored:
            continue
        if pod.ready:
            served.add(pod.uid)
        if pod.deleted and pod.uid in served:
            ignored.add(pod.uid)
            if not frame.lost:
                yield frame, pod


def deleted_volumes(frames: Sequence[Frame]) -> Iterator[tuple[Frame, Volume]]:
    """Yield the deletion of each PVC that holds backups, or on which a member has served, unless it was lost."""
    lost = {frame.edits[-1].lost_volume for frame in frames}
    used = set()
    for frame in frames:
        serving = {name for name, pod in frame.pods.items() if pod.ready}
        used |= {v.uid for v in frame.volumes.values() if not v.deleted and (not v.member or v.member in serving)}
        volume = frame.change.subject
        if isinstance(volume, Volume) and volume.deleted and volume.uid in used:
            used.remove(volume.uid)
            if not frame.lost and volume.uid not in lost:
                yield frame, volume


CHECKS = {1: lost_writes, 2: wrong_deletions, 3: overlaps, 4: false_greens, 5: stalls, 6: unpredicted_effects}


def violations(evidence: Evidence) -> list[str]:
    """Return one message for each violation. The invariants are those of the conformance suite."""
    return [f"invariant {n} ({INVARIANTS[n]}): {text}" for n, check in CHECKS.items() for text in check(evidence)]
