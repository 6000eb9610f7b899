"""What a user could see of a history: the changes in order, and the state after each. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from tests.chaos.histories.actions import LOSSES

QUIET_SECONDS = 10.0
"""How long a cluster must stay settled for its edits to count as finished. An annotation changes no generation, so
nothing else shows that the operator has seen it."""


class Spec(NamedTuple):
    """What a manifest asks for, in terms that can be compared with pods and PVCs."""

    members: frozenset[str]
    version: str
    restart: str
    storage_class: str
    volume_bytes: int
    hibernated: bool = False
    retains_removed: bool = False
    """Whether a removed member keeps its PVC."""
    leader: str = ""
    standby: bool = False
    millicores: int = 0


class Prediction(NamedTuple):
    """The output of `triad plan`."""

    stops: tuple[str, ...] = ()
    """A pod's name for each of its restarts, and for its removal."""
    deleted_volumes: tuple[str, ...] = ()
    loses_data: bool = False
    unknown: bool = False


class Edit(NamedTuple):
    """An action that the API server has accepted."""

    action: str
    spec: Spec
    prediction: Prediction | None = None
    deleted_pods: frozenset[str] = frozenset()
    """The UIDs of the pods that the user deleted, directly or with their resource."""
    lost_volume: str | None = None
    """The UID of the PVC whose disk was lost."""


class Pod(NamedTuple):
    name: str
    uid: str
    version: str
    restart: str
    running: bool = True
    ready: bool = True
    deleted: bool = False
    revision: str = ""
    millicores: int = 0
    """The CPU request that the kubelet reports."""


class Volume(NamedTuple):
    name: str
    uid: str
    member: str
    """Empty for the PVC of the backups."""
    storage_class: str
    capacity_bytes: int
    deleted: bool = False


class Status(NamedTuple):
    ready: bool = False
    """Whether the resource reports that its current generation is ready."""
    running: tuple[str, ...] = ()
    waiting: tuple[tuple[str, str], ...] = ()
    """The type of each waiting operation, and that of the one it waits for."""
    reasons: tuple[str, ...] = ()
    leader: str = ""
    message: str = ""


class Run(NamedTuple):
    """A snapshot, restore or rehearsal resource."""

    name: str
    phase: str
    reason: str = ""
    message: str = ""

    @property
    def finished(self) -> bool:
        return self.phase in ("Succeeded", "Failed")


class Change(NamedTuple):
    at: float
    subject: Edit | Pod | Volume | Status | Run
    gone: bool = False


@dataclass(frozen=True)
class Frame:
    """The state after a change."""

    change: Change
    edits: tuple[Edit, ...] = ()
    """The edits that the operator may still be working on, after the spec with which the cluster last settled."""
    status: Status = field(default_factory=Status)
    pods: Mapping[str, Pod] = field(default_factory=dict)
    volumes: Mapping[str, Volume] = field(default_factory=dict)
    runs: Mapping[str, Run] = field(default_factory=dict)
    lost: bool = False
    """Whether a disaster is destroying the cluster. The next edit applies it again."""

    @property
    def at(self) -> float:
        return self.change.at

    @property
    def spec(self) -> Spec:
        return self.edits[-1].spec

    def differences(self) -> Iterator[tuple[str, str]]:
        """Yield each aspect in which the cluster differs from the newest spec, with a description."""
        spec = self.spec
        if spec.hibernated:
            yield from (("hibernation", f"{name} exists") for name in self.pods)
            return
        if spec.standby:  # its pods do not run the application
            return
        pods = {name: pod for name, pod in self.pods.items() if not pod.deleted}
        yield from (("surplus", f"{name} is not in the spec") for name in sorted(pods.keys() - spec.members))
        for name in sorted(spec.members):
            pod = pods.get(name)
            if pod is None or not pod.ready:
                yield "missing", f"{name} is not ready"
            if pod and pod.version != spec.version:
                yield "version", f"{name} runs {pod.version} instead of {spec.version}"
            if pod and pod.restart != spec.restart:
                yield "restart", f"{name} has not been restarted"
            if pod and pod.ready and pod.millicores != spec.millicores:
                yield "cpu", f"{name} has {pod.millicores}m of CPU instead of {spec.millicores}m"
        for volume in (volume for volume in self.volumes.values() if volume.member in spec.members):
            if spec.storage_class and volume.storage_class != spec.storage_class:
                yield "class", f"{volume.name} has the class {volume.storage_class}"
            if volume.capacity_bytes < spec.volume_bytes:
                yield "capacity", f"{volume.name} has {volume.capacity_bytes} of {spec.volume_bytes} bytes"
        if spec.leader and self.status.leader != spec.leader:
            yield "leader", f"{spec.leader} is not the leader"

    def unsettled(self) -> list[str]:
        """Return what keeps the cluster from being settled. Schedules start routine work at any time."""
        found = [] if self.status.ready else [f"not ready: {self.status.message}"]
        found += (text for _, text in self.differences())
        if not self.spec.hibernated:
            listed = {*self.status.running, *(type_ for type_, _ in self.status.waiting)}
            found += (f"{type_} is in progress" for type_ in sorted(listed - {"Snapshot", "Maintenance"}))
            found += (f"{run.name} is {run.phase}: {run.message}" for run in self.runs.values() if not run.finished)
        return found

    def progress(self) -> object:
        """Return a value that is new whenever the cluster gets further. It has no UIDs, so a loop repeats it."""
        objects = frozenset(one._replace(uid="") for one in (*self.pods.values(), *self.volumes.values()))
        return objects, self.status.reasons, frozenset((run.name, run.phase) for run in self.runs.values())


def frames_of(changes: Iterable[Change]) -> list[Frame]:
    """Return the state after each change, from the first edit on."""
    frames = []
    frame = Frame(Change(0.0, Status()))
    settled_since = None
    for change in changes:
        if settled_since is not None and change.at - settled_since >= QUIET_SECONDS:
            frame = replace(frame, edits=(Edit("settle", frame.spec),))
        frame = _after(frame, change)
        if not frame.edits:
            continue
        frames.append(frame)
        if frame.lost or frame.spec.hibernated or "Paused" in frame.status.reasons or frame.unsettled():
            settled_since = None
        elif settled_since is None or isinstance(change.subject, Edit):
            settled_since = change.at
    return frames


def _after(frame: Frame, change: Change) -> Frame:
    subject = change.subject
    if isinstance(subject, Edit):
        return replace(frame, change=change, edits=(*frame.edits, subject), lost=subject.action in LOSSES)
    if isinstance(subject, Status):
        return replace(frame, change=change, status=Status(message="deleted") if change.gone else subject)
    collection = {Pod: "pods", Volume: "volumes", Run: "runs"}[type(subject)]
    objects = {**getattr(frame, collection), subject.name: subject}
    if change.gone:
        del objects[subject.name]
    return replace(frame, change=change, **{collection: objects})
