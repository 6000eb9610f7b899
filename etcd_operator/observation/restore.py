"""Restore requests and observed restore Jobs."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from typing import Literal

import msgspec
from msgspec import Struct

from common.snapshot.api import Destination, SnapshotSchedule
from common.snapshot.arguments import default_destination
from common.snapshot.observation import ObservedDrills
from common.workload.registry import Registry
from etcd_operator.api.coreos_v1beta2_restore import RestoreSpec
from etcd_operator.api.v1 import RestoreFrom
from etcd_operator.observation.restore_result import RestoreResult

RestoreJobType = Literal["choose", "rebuild", "tidy", "drill"]
SnapshotLocation = tuple[Destination, str]
"""Where an EtcdSnapshot went, and its key."""
ID_LENGTH = 12
RESTORE_FROM_FIELD = "spec.restoreFrom"
"""Who asks for the restore that a new cluster starts from."""


class RestoreSource(Struct, frozen=True, kw_only=True):
    """Where to look for a snapshot, and for which."""

    destination: Destination
    prefix: str = ""
    key: str = ""
    before: str = ""
    """RFC 3339."""
    before_revision: int | None = None
    bump: int | None = None


class RestoreRequest(Struct, frozen=True, kw_only=True):
    """Somebody asks for a snapshot to be put back."""

    id: str
    asked_by: str
    """In words: the resource, or the field."""
    resource_name: str = ""
    """Name of the EtcdRestore, where it is one."""
    source: RestoreSource | None = None
    complaint: str = ""
    """Why there is no source; empty where there is one."""


class ObservedRestoreJob(Struct, frozen=True, kw_only=True):
    """A Job of a restore."""

    name: str
    uid: str = ""
    applied: str = ""
    """The hash of what it was made from; see common.kube.compare."""
    id: str
    part: str
    pod: str = ""
    """The member's pod whose volume it works on."""
    schedule: str = ""
    """Of a drill."""
    ended_at: float = 0.0
    """Seconds since the epoch."""
    ended: bool = False
    terminating: bool = False
    """It is being deleted, and goes when its pod has."""
    stranded: bool = False
    """Its pod is stuck on a dead node, so Kubernetes does not replace it."""
    succeeded: bool = False
    outcome: RestoreResult = RestoreResult()
    complaint: str = ""
    """Why it does not get on, in the kubelet's words."""

    @property
    def why(self) -> str:
        """Why it failed, in a sentence."""
        return self.outcome.message or self.outcome.reason or "the Job failed without a word"


class Survivor(Struct, frozen=True, kw_only=True):
    """A member that answers although no quorum does."""

    pod: str
    id: int
    raft_index: int
    """What it knows to be committed."""
    revision: int
    voters: frozenset[int] = frozenset()
    """IDs of those that vote, by the member list that it has; empty where it did not say."""


class RestoreObservation(Struct, frozen=True, kw_only=True):
    """All that is known of one cluster's restores."""

    requests: tuple[RestoreRequest, ...] = ()
    """EtcdRestores that have not come to their end, oldest first."""
    runs: tuple[ObservedRestoreJob, ...] = ()
    survivors: tuple[Survivor, ...] = ()
    image: str = ""
    """The operators' image."""
    registry: Registry = Registry()
    stopped: bool = False
    """The StatefulSet's controller says that no pod is wanted, and that none is left but those on dead nodes."""
    taken: Mapping[str, tuple[Destination, str]] = {}
    """Where EtcdSnapshots that succeeded went, and their keys; by their names."""
    drills: ObservedDrills = ObservedDrills()

    def run(self, id_: str, part: RestoreJobType, pod: str = "") -> ObservedRestoreJob | None:
        """One of its Jobs."""
        return next((r for r in self.runs if (r.id, r.part, r.pod) == (id_, part, pod)), None)


def make_restore_id(*text: str) -> str:
    """A name for one restore: it stands in names of Jobs and folders, and never means another one."""
    return hashlib.sha256("\0".join(text).encode()).hexdigest()[:ID_LENGTH]


def resolve_source(
    requested: RestoreFrom, prefix: str, schedules: Sequence[SnapshotSchedule], taken: Mapping[str, SnapshotLocation]
) -> RestoreSource | str:
    """Where to look, or why that is not known.

    What is not said is as the cluster's first schedule says it; `prefix` is that of a destination which names none.
    """
    if requested.snapshot_name is not None:
        found = taken.get(requested.snapshot_name)
        if found is None:
            return f"there is no EtcdSnapshot {requested.snapshot_name} that has succeeded"
        return RestoreSource(destination=found[0], key=found[1], bump=requested.bump_revision)
    destination = requested.destination or default_destination(schedules)
    if destination is None:
        return "say where the snapshots are: in source.destination, or in the cluster's schedules"
    return RestoreSource(
        destination=destination,
        prefix=(destination.prefix or prefix).strip("/"),
        key=requested.key or "",
        before=requested.before or "",
        before_revision=requested.before_revision,
        bump=requested.bump_revision,
    )


def build_request(id_: str, asked_by: str, source: RestoreSource | str, resource_name: str = "") -> RestoreRequest:
    """A wish, with its source or with what is missing."""
    if isinstance(source, str):
        return RestoreRequest(id=id_, asked_by=asked_by, resource_name=resource_name, complaint=source)
    return RestoreRequest(id=id_, asked_by=asked_by, resource_name=resource_name, source=source)


def restore_from_id(uid: str, requested: RestoreFrom) -> str:
    """Of what spec.restoreFrom asks for: another choice is another restore."""
    return make_restore_id(uid, msgspec.json.encode(requested).decode())


def resolve_legacy_source(spec: RestoreSpec) -> RestoreSource | str:
    """Where the backup is, or why that cannot be served."""
    if spec.backup_storage_type != "S3" or spec.s3 is None:
        return f"spec.backupStorageType: {spec.backup_storage_type} is not served; S3 with spec.s3 is"
    bucket, _, key = spec.s3.path.partition("/")
    if not bucket or not key:
        return "spec.s3.path: write <bucket>/<key>"
    destination = Destination(
        bucket=bucket,
        endpoint=spec.s3.endpoint or None,
        path_style=spec.s3.force_path_style,
        secret_name=spec.s3.aws_secret,
    )
    return RestoreSource(destination=destination, key=key)
