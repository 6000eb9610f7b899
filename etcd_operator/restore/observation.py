"""Restore requests and observed restore Jobs."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from typing import Literal

import msgspec
from msgspec import Struct

from common.sdk import ClaimState, Destination, Reason
from common.sdk.backups import ObservedDrills, RecoveryTarget, default_destination, volume_problem
from common.sdk.jobs import Owner
from common.sdk.recovery import Ancestry
from common.sdk.resources import user_keys
from common.sdk.workload import Registry
from etcd_operator.api.coreos_v1beta2_backup import S3Source
from etcd_operator.api.coreos_v1beta2_restore import RestoreSpec
from etcd_operator.api.v1 import RestoreFrom
from etcd_operator.api.v1_stream import EtcdSchedule, streaming_schedules
from etcd_operator.membership.observation import Member
from etcd_operator.restore.result import RestoreResult

RestoreJobType = Literal["choose", "stage", "unstage", "rebuild", "tidy", "drill", "notify", "keys"]
SnapshotLocation = tuple[Destination, str]
"""The destination and key of an EtcdSnapshot."""
ID_LENGTH = 12
RESTORE_FROM_FIELD = "spec.restoreFrom"
"""The `asked_by` value of a new cluster's initial restore."""
REFRESH_FIELD = "spec.restoreFrom.schedule"
"""That of the refresh of a clone."""
SKIP_SAFETY_SNAPSHOT = user_keys.SKIP_SAFETY_SNAPSHOT
"""An annotation, because it must take effect on an EtcdRestore that is already waiting, in either API group."""
REFRESH = "the scheduled refresh"
RESTORING_MEMBERS = "the members of a restore"
_ALWAYS_IN_ID = frozenset({"snapshotName", "destination", "key", "before", "beforeRevision", "bumpRevision"})
"""The fields of release 0.1.0. A later one is part of a restore's ID only if it is set."""


class Alternative(Struct, frozen=True, kw_only=True):
    """Another place that may have the most recent data."""

    destination: Destination
    prefix: str = ""
    is_schedule: bool = False
    key: str = ""
    time: str = ""
    """The key and the completion time of an on-demand snapshot."""


class RestoreSource(Struct, frozen=True, kw_only=True):
    """The location of the snapshots and the criteria for selecting one."""

    destination: Destination
    prefix: str = ""
    key: str = ""
    before: str = ""
    """An RFC 3339 time."""
    before_revision: int | None = None
    bump: int | None = None
    target: RecoveryTarget | None = None
    """Set for a point-in-time restore."""
    best_effort: bool = False
    """Whether a broken or missing continuous backup yields the latest reachable data instead of a failure."""
    successor: Owner | None = None
    """The new cluster, if it will store its own snapshots under the prefix that it is restored from."""
    backups_of: str = ""
    """An ID of the cluster whose backups count as the latest, if the prefix has those of several."""
    ancestry: Ancestry | None = None
    """What a search of all destinations knows of that cluster's ancestors."""
    read_only: bool = False
    """Whether the restore writes nothing, not even the hold that protects the snapshot from retention."""
    alternatives: tuple[Alternative, ...] = ()
    """The cluster's other destinations, if the most recent data is wanted."""


class RestoreRequest(Struct, frozen=True, kw_only=True):
    """A request to restore a snapshot."""

    id: str
    asked_by: str
    """The resource or field that requests the restore, for messages."""
    resource_name: str = ""
    """The name of the EtcdRestore, if there is one."""
    source: RestoreSource | None = None
    source_error: str = ""
    """Why `source` is None."""
    skip_safety_snapshot: bool = False
    obstacle: str = ""
    """Why its controller does not select the snapshot, as a noun phrase."""
    abandoned: frozenset[str] = frozenset()
    """The IDs of the selection Jobs that it no longer waits for."""

    @property
    def is_refresh(self) -> bool:
        """Whether the schedule of a clone requests it."""
        return self.asked_by == REFRESH_FIELD

    @property
    def description(self) -> str:
        """What to call it among the cluster's operations."""
        return REFRESH if self.is_refresh else f"restore {self.resource_name}"


class ObservedRestoreJob(Struct, frozen=True, kw_only=True):
    """A Job of a restore, rebuild or drill."""

    name: str
    uid: str = ""
    applied: str = ""
    """The hash of the manifest that created it; see common.kube.compare."""
    id: str
    part: str
    pod: str = ""
    """The member pod whose volume it uses."""
    resource_name: str = ""
    """The name of its EtcdRestore, if there is one."""
    schedule: str = ""
    """Set only for a drill."""
    started_at: float = 0.0
    ended_at: float = 0.0
    ended: bool = False
    terminating: bool = False
    succeeded: bool = False
    outcome: RestoreResult = RestoreResult()
    stall_reason: str = ""
    """Why it makes no progress, as Kubernetes reports it."""
    source_digest: str = ""
    """Identifies the destination in which it selects a snapshot, if that was recorded."""

    def reads(self, destination: Destination) -> bool:
        """Whether its result holds for this destination. A schedule's can be edited while the restore waits."""
        return self.source_digest in ("", destination_digest(destination))

    @property
    def why(self) -> str:
        """The failure message."""
        return self.outcome.message or self.outcome.reason or "The Job failed without a termination message"


class Survivor(Struct, frozen=True, kw_only=True):
    """A member that responds while the cluster has no quorum."""

    pod: str
    id: int
    raft_index: int
    """The highest index that it knows to be committed."""
    revision: int
    voters: frozenset[int] = frozenset()
    """The voter IDs in its local member list; empty if it did not return one."""
    members: tuple[Member, ...] = ()
    """That member list, without the members' status."""


class RestoreObservation(Struct, frozen=True, kw_only=True):
    """The restore requests, Jobs and drills of one cluster."""

    requests: tuple[RestoreRequest, ...] = ()
    """The unfinished EtcdRestores, oldest first."""
    started_key_restores: Mapping[str, str] = {}
    """The names of the unfinished EtcdRestores that may have written some of their keys, by ID."""
    runs: tuple[ObservedRestoreJob, ...] = ()
    survivors: tuple[Survivor, ...] = ()
    learners: Mapping[str, int] = {}
    """The IDs of the learners that respond, by pod name."""
    image: str = ""
    """The operator image."""
    registry: Registry = Registry()
    stopped: bool = False
    """True if the StatefulSet's controller reports zero replicas, apart from pods stuck on dead nodes."""
    taken: Mapping[str, tuple[Destination, str]] = {}
    """The destination and key of each successful EtcdSnapshot that a restore of the cluster names."""
    on_demand: Alternative | None = None
    """The newest successful EtcdSnapshot of the cluster."""
    drills: ObservedDrills = ObservedDrills()

    def run(self, id_: str, part: RestoreJobType, pod: str = "") -> ObservedRestoreJob | None:
        """Return the Job with this restore ID, type and pod, if it exists."""
        return next((r for r in self.runs if (r.id, r.part, r.pod) == (id_, part, pod)), None)


def make_restore_id(*text: str) -> str:
    """Derive a unique restore ID, which is used in Job and directory names."""
    return hashlib.sha256("\0".join(text).encode()).hexdigest()[:ID_LENGTH]


def destination_digest(destination: Destination) -> str:
    """Identify a destination, with the Secrets and the identity that give access to it."""
    return make_restore_id(msgspec.json.encode(destination.digest_fields()).decode())


def resolve_source(
    requested: RestoreFrom,
    prefix: str,
    schedules: Sequence[EtcdSchedule],
    taken: Mapping[str, SnapshotLocation],
    on_demand: Alternative | None = None,
) -> RestoreSource | str:
    """Return the source of a restore, or a message that says why it is unknown.

    A request that names nothing searches all destinations. Otherwise the destination defaults to that of the first
    schedule, or for a point in time the first continuous one. Its prefix defaults to `prefix`.
    """
    if requested.snapshot_name is not None:
        found = taken.get(requested.snapshot_name)
        if found is None:
            return f"EtcdSnapshot {requested.snapshot_name} does not exist or has not succeeded"
        return RestoreSource(destination=found[0], key=found[1], bump=requested.bump_revision)
    if requested.point_in_time:
        schedules = streaming_schedules(schedules) or [s for s in schedules if s.continuous] or schedules
    destination = requested.destination or default_destination(schedules)
    if destination is None and requested.names_nothing and on_demand is not None:
        return RestoreSource(destination=on_demand.destination, key=on_demand.key, bump=requested.bump_revision)
    if destination is None:
        return "The snapshot location is unknown; set source.destination or add a snapshot schedule to the cluster"
    source = RestoreSource(
        destination=destination,
        prefix=(destination.prefix or prefix).strip("/"),
        key=requested.key or "",
        before=requested.before or "",
        before_revision=requested.before_revision,
        bump=requested.bump_revision,
        target=RecoveryTarget(revision=requested.to_revision, time=requested.to_time, timeline=requested.timeline)
        if requested.point_in_time
        else None,
    )
    return with_alternatives(source, prefix, schedules, on_demand) if requested.names_nothing else source


def with_alternatives(
    source: RestoreSource, prefix: str, schedules: Sequence[EtcdSchedule], on_demand: Alternative | None
) -> RestoreSource:
    """Add the other destinations of the schedules, then their second copies, then a snapshot outside of those."""
    originals = [(schedule.destination, True) for schedule in schedules]
    copies = [(schedule.copy.readable(schedule.destination), False) for schedule in schedules if schedule.copy]
    known = {source.destination.address(source.prefix)}
    alternatives = []
    for destination, is_schedule in (*originals, *copies):
        path = (destination.prefix or prefix).strip("/")
        if destination.address(path) not in known:
            known.add(destination.address(path))
            alternatives.append(Alternative(destination=destination, prefix=path, is_schedule=is_schedule))
    if on_demand is not None and on_demand.destination.address(on_demand.key.rpartition("/")[0]) not in known:
        alternatives.append(on_demand)
    return msgspec.structs.replace(source, alternatives=tuple(alternatives))


def restore_volume_problem(volumes: Mapping[str, ClaimState], source: RestoreSource, size: int) -> Reason | None:
    """Return why the members could not mount the source's PVC, which they would only try after they have stopped."""
    members_read_it = size > 1 and not source.alternatives
    return volume_problem(volumes, source.destination, RESTORING_MEMBERS if members_read_it else "")


def build_request(id_: str, asked_by: str, source: RestoreSource | str, resource_name: str = "") -> RestoreRequest:
    """Return a request with either its source or the reason why it has none."""
    if isinstance(source, str):
        return RestoreRequest(id=id_, asked_by=asked_by, resource_name=resource_name, source_error=source)
    return RestoreRequest(id=id_, asked_by=asked_by, resource_name=resource_name, source=source)


def restore_from_id(uid: str, requested: RestoreFrom) -> str:
    """Return the restore ID for `spec.restoreFrom`. Changing the field, apart from a schedule, changes the ID."""
    fields = {name: value for name, value in msgspec.to_builtins(requested).items() if value or name in _ALWAYS_IN_ID}
    fields = {name: value for name, value in fields.items() if name not in ("schedule", "timeZone")}
    if requested.destination is not None:
        fields["destination"] = requested.destination.digest_fields()
    return make_restore_id(uid, msgspec.json.encode(fields).decode())


def resolve_legacy_source(spec: RestoreSpec) -> RestoreSource | str:
    """Return the source of a legacy EtcdRestore, or a message that says why it is not supported."""
    if spec.backup_storage_type != "S3" or spec.s3 is None:
        return f"spec.backupStorageType: {spec.backup_storage_type} is not supported; use S3 and set spec.s3"
    bucket, _, key = spec.s3.path.partition("/")
    if not bucket or not key:
        return "spec.s3.path: must be <bucket>/<key>, such as backups/db"
    return RestoreSource(destination=s3_destination(spec.s3, bucket), key=key)


def s3_destination(s3: S3Source, bucket: str, prefix: str | None = None) -> Destination:
    """Return the v1 form of an S3 source, given the parts of its path."""
    return Destination(
        bucket=bucket, prefix=prefix, endpoint=s3.url, path_style=s3.force_path_style, secret_name=s3.aws_secret
    )
