"""Reads what the statuses of a cluster and of its snapshots and rehearsals prove about its backups. Pure.

The operator and `triad report` both start here, so they cannot disagree about the same statuses.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Literal

import msgspec
from msgspec import Struct, field

from common.control.annotations.values import parse_yaml
from common.control.errors.failures import INCOMPLETE
from common.features.backups.api import CopyStatus, Destination, DrillStatus, ScheduleStatus, TimeSpan
from common.features.backups.schedules.schedule_status import location_id
from common.json_types import JsonMapping
from common.keys import core_keys
from common.workload.start import Seconds, Start, recorded_start

STREAM_CONDITION = "ContinuousBackupHealthy"
BACKUP_ACCESS = "BackupAccessGranted"


class StoredCondition(Struct, rename="camel", frozen=True):
    """A condition in a status."""

    type: str = ""
    status: str = ""
    reason: str = ""
    message: str = ""
    last_transition_time: str = ""


class Snapshot(Struct, rename="camel", frozen=True):
    """An entry of `status.snapshots`."""

    time: str
    key: str = ""
    schedule: str = ""
    shard: int = 0
    size: int = 0
    partial: bool = False
    samples_from: str = ""
    samples_until: str = ""


class Stream(Struct, rename="camel", frozen=True):
    """An entry of `status.continuousBackup`."""

    schedule: str
    first_time: str = ""
    last_time: str = ""
    lag_seconds: int | None = None
    earlier_windows: tuple[TimeSpan, ...] = ()


class Drill(DrillStatus, frozen=True, kw_only=True):
    """The last drill of a cluster or of one shard."""

    shard: int = 0


class BackupStatus(Struct, rename="camel", frozen=True):
    """The fields about backups in the status of a cluster, or of a snapshot resource that has schedules of its own."""

    backup_schedules: tuple[ScheduleStatus, ...] | None = None
    """None if no operator has reported them."""
    snapshots: tuple[Snapshot, ...] = ()
    continuous_backup: tuple[Stream, ...] = ()
    copies: tuple[CopyStatus, ...] = ()
    drill: Drill | None = None
    shard_drills: tuple[Drill, ...] = ()
    conditions: tuple[StoredCondition, ...] = ()


class _Step(Struct, rename="camel", frozen=True):
    name: str = ""
    result: str = ""
    completion_time: str = ""
    duration_seconds: int | None = None


class _RehearsalStatus(Struct, rename="camel", frozen=True):
    cluster_uid: str = field(default="", name="clusterUID")
    backup: str = ""
    restored_all: bool = False
    layout: str = ""
    restore_seconds: Seconds = 0
    steps: tuple[_Step, ...] = ()


class Proof(Struct, rename="camel", frozen=True, kw_only=True):
    """A restore that has succeeded."""

    method: Literal["Drill", "Rehearsal"]
    time: str
    backup: str
    duration_seconds: int | None
    recovery_seconds: int | None
    """How long a recovery of the cluster takes. It is None if no start was timed with the layout that it has now."""
    unchecked: str
    """What it did not restore or compare; empty if it was complete."""


class Rehearsal(Struct, frozen=True):
    """The Restore step of a rehearsal, which is a whole recovery of its copy."""

    proof: Proof
    start: Start | None


class Evidence(Struct, frozen=True, kw_only=True):
    """What is known about the backups of one cluster."""

    created: str = ""
    layout: str = ""
    """The members and storage that a recovery has to create. It is empty if it is not known."""
    start: Start | None = None
    is_copy: bool = False
    has_pending_edit: bool = False
    """Whether a status describes an earlier generation of the cluster, or of a resource with a schedule."""
    starts_empty: bool = False
    """Whether the manifest tells every new cluster to ignore the backups."""
    awaits_choice: bool = False
    """Whether the manifest asks for no restore, so that a new cluster would wait beside its backups."""
    shards: int = 1
    conditions: tuple[StoredCondition, ...] = ()
    """Those of the cluster, followed by those of its schedules."""
    knows_schedules: bool = True
    """False if there may be schedules that no status describes."""
    schedules: tuple[ScheduleStatus, ...] = ()
    snapshots: tuple[Snapshot, ...] = ()
    on_demand: tuple[Snapshot, ...] = ()
    """The on-demand snapshots that are in the location of a schedule. A recovery searches nowhere else."""
    streams: tuple[Stream, ...] = ()
    copies: tuple[CopyStatus, ...] = ()
    drills: tuple[Drill, ...] = ()
    rehearsals: tuple[Rehearsal, ...] = ()

    def condition(self, type_: str) -> StoredCondition:
        """Return the condition of this type, or an empty one."""
        return next((found for found in self.conditions if found.type == type_), StoredCondition())

    def location_times(self, shard: int) -> list[str]:
        """Return since when each schedule of a shard has had its location. A time is empty if it is not known."""
        return [schedule.since for schedule in self.schedules if schedule.shard == shard] or [""]


class SnapshotResource(Struct, frozen=True):
    """A resource that requests one snapshot of the cluster, or that has a schedule."""

    is_scheduled: bool
    status: JsonMapping
    destination: Destination | None = None
    """None for that of the cluster's first schedule."""
    generation: int = 0


class _OnDemandStatus(Struct, rename="camel", frozen=True):
    key: str = ""
    bucket: str = ""
    start_time: str = ""
    snapshots: tuple[Snapshot, ...] = ()


def read_evidence(
    status: JsonMapping,
    *,
    uid: str,
    created: str,
    annotations: Mapping[str, str],
    is_copy: bool,
    has_pending_edit: bool = False,
    restore_from: object = None,
    snapshot_resources: Sequence[SnapshotResource] = (),
    has_separate_schedules: bool = False,
    rehearsals: Iterable[JsonMapping] = (),
    layout: str | None = None,
) -> Evidence:
    """Combine the statuses. A kind that `has_separate_schedules` leaves its backups to the `snapshot_resources`.

    `restore_from` is that field as plain data, or the text of the annotation that takes its place.
    The operator passes the `layout` that it is about to record.
    """
    own = _read(status, BackupStatus)
    parts = [own]
    shards = 1
    knows_schedules = own.backup_schedules is not None
    if has_separate_schedules:
        parts = [_since(_read(resource.status, BackupStatus), created) for resource in snapshot_resources]
        shards = _shard_count(status, parts)
        scheduled = (part for part, resource in zip(parts, snapshot_resources, strict=True) if resource.is_scheduled)
        knows_schedules = all(part.backup_schedules is not None for part in scheduled)
    schedules = tuple(schedule for part in parts for schedule in part.backup_schedules or ())
    snapshots = tuple(taken for part in parts for taken in part.snapshots)
    return Evidence(
        created=created,
        layout=_recorded_layout(annotations, own) if layout is None else layout,
        start=recorded_start(annotations),
        is_copy=is_copy,
        has_pending_edit=has_pending_edit or any(map(_has_pending_edit, snapshot_resources)),
        starts_empty=_always_starts_empty(restore_from),
        shards=shards,
        conditions=(*own.conditions, *(c for part in parts if part is not own for c in _of_schedule(part))),
        knows_schedules=knows_schedules,
        schedules=schedules,
        snapshots=snapshots,
        on_demand=tuple(taken for one in snapshot_resources for taken in _on_demand(one, schedules, snapshots)),
        streams=own.continuous_backup,
        copies=tuple(copy for part in parts for copy in part.copies),
        drills=tuple(drill for part in parts for drill in part.shard_drills or filter(None, [part.drill])),
        rehearsals=tuple(filter(None, (_rehearsal(_read(found, _RehearsalStatus), uid) for found in rehearsals))),
    )


def _read[T: Struct](status: Mapping[str, object], type_: type[T]) -> T:
    """A status without a schema can hold anything. One that does not fit proves nothing."""
    try:
        return msgspec.convert(status, type_)
    except msgspec.ValidationError:
        return type_()


def _recorded_layout(annotations: Mapping[str, str], status: BackupStatus) -> str:
    """The annotation may be out of date while the operator is not allowed to write its records."""
    is_denied = any((found.type, found.status) == (INCOMPLETE, "True") for found in status.conditions)
    return "" if is_denied else annotations.get(core_keys.LAYOUT, "")


def _shard_count(status: JsonMapping, parts: Iterable[BackupStatus]) -> int:
    reported = status.get("shards")
    scheduled = (schedule.shard + 1 for part in parts for schedule in part.backup_schedules or ())
    return max(1, reported if isinstance(reported, int) else 1, *scheduled)


def _since(status: BackupStatus, created: str) -> BackupStatus:
    """Drop what a snapshot resource still lists of an earlier cluster with the same name."""

    def current(schedule: ScheduleStatus) -> ScheduleStatus:
        if schedule.newest_time >= created:
            return schedule
        return msgspec.structs.replace(schedule, oldest_time="", newest_time="", recovery_point="", size=0, gaps=())

    return msgspec.structs.replace(
        status,
        backup_schedules=status.backup_schedules and tuple(map(current, status.backup_schedules)),
        snapshots=tuple(taken for taken in status.snapshots if taken.time >= created),
        drill=None,
        shard_drills=tuple(drill for drill in status.shard_drills if drill.time >= created),
    )


def _of_schedule(status: BackupStatus) -> tuple[StoredCondition, ...]:
    return () if status.backup_schedules is None else status.conditions


def _always_starts_empty(restore_from: object) -> bool:
    fields = parse_yaml(restore_from, dict) if isinstance(restore_from, str) else restore_from
    return isinstance(fields, dict) and fields.get("empty") == "Always"


def _has_pending_edit(resource: SnapshotResource) -> bool:
    return resource.is_scheduled and resource.status.get("observedGeneration", 0) != resource.generation


def _on_demand(
    resource: SnapshotResource, schedules: Sequence[ScheduleStatus], snapshots: Sequence[Snapshot]
) -> list[Snapshot]:
    """Return the snapshots of a resource if a recovery would find them. Only the resource says where they are."""
    if resource.is_scheduled or not schedules:
        return []
    status = _read(resource.status, _OnDemandStatus)
    if resource.destination is None:
        first = schedules[0]
        is_searched = first.destination.endswith(f"/{status.bucket}") and status.start_time >= first.since
    else:
        is_searched = location_id(resource.destination) in {schedule.location for schedule in schedules}
    if not is_searched:
        return []
    return [taken for taken in snapshots if taken in status.snapshots or (status.key and taken.key == status.key)]


def _rehearsal(status: _RehearsalStatus, uid: str) -> Rehearsal | None:
    step = next((step for step in status.steps if (step.name, step.result) == ("Restore", "Succeeded")), None)
    if step is None or status.cluster_uid != uid or not status.backup:
        return None
    proof = Proof(
        method="Rehearsal",
        time=step.completion_time,
        backup=status.backup,
        duration_seconds=step.duration_seconds,
        recovery_seconds=step.duration_seconds,
        unchecked="" if status.restored_all else "The copy lacked some data; see status.unchecked of the rehearsal",
    )
    if step.duration_seconds is None:
        return Rehearsal(proof, None)
    start = Start(seconds=step.duration_seconds, layout=status.layout, restore_seconds=status.restore_seconds)
    return Rehearsal(proof, start)
