"""The `data.triad.dev/v1` PrometheusRestore."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct

from common.sdk import (
    Destination,
    Embedded,
    JobSettings,
    Label,
    Resource,
    doc,
)
from common.sdk.backups import MESSAGE_COLUMN, PHASE_COLUMN, BaseRunStatus, CopyOf, SnapshotTime, run_kind
from common.sdk.resources import ObjectName, StatusMessage, Timestamp


class RestoreSource(Struct, rename="camel", frozen=True, kw_only=True):
    """Selects the snapshot to restore, by resource or by location."""

    snapshot_name: Annotated[
        ObjectName | None,
        doc("Name of a PrometheusSnapshot in the same namespace. Its newest snapshot is used."),
    ] = None
    destination: Annotated[
        Destination | None,
        doc("Location to search, with the prefix of the source Prometheus, which need not exist."),
    ] = None
    before: Annotated[
        Timestamp | None,
        doc(
            "Use the last snapshot before this time, such as 2026-01-31T12:00:00Z. Defaults to this resource's "
            "creation time."
        ),
    ] = None
    keys: Annotated[
        list[Annotated[str, Meta(min_length=1, max_length=1024)]],
        doc("Object keys of the snapshots to restore, one per shard and in that order. Needs destination."),
    ] = []

    def __post_init__(self) -> None:
        if self.keys and (self.snapshot_name or self.before):
            raise ValueError("keys cannot be combined with snapshotName or before; remove one of them")


class RecoverySource(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshots of one Prometheus in one destination."""

    destination: Destination
    ids: Annotated[list[str], doc("UIDs that the Prometheus has had.")] = []
    until: Annotated[str, doc("Time after which its snapshots are not used.")] = ""


class Recovery(Struct, rename="camel", frozen=True, kw_only=True):
    """The backups to combine. The operator and `triad restore` set this."""

    sources: Annotated[list[RecoverySource], doc("Its snapshots and those of its ancestors, newest first.")] = []
    ancestry: Annotated[str, doc("Encoded list of the servers that the data comes from.")] = ""
    volume_bytes: Annotated[int, doc("Size of the PVCs in bytes, if the template requests less.")] = 0
    backfill: Annotated[bool, doc("Add the samples to the Prometheus that owns this restore, while it runs.")] = False


class PrometheusRestoreSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshot to restore and the Prometheus to create. The restore runs once; later edits have no effect."""

    prometheus_name: Annotated[Label, doc("Name of the Prometheus to create. It must not exist yet.")]
    source: RestoreSource
    template: Annotated[Embedded, doc("Spec of the new Prometheus. It must set storage.volumeClaimTemplate.")]
    jobs: JobSettings = JobSettings()
    recovery: Recovery | None = None
    copy_of: CopyOf = None

    @property
    def is_backfill(self) -> bool:
        """Whether it adds samples to a server that runs."""
        return self.recovery is not None and self.recovery.backfill


class RestoredSamples(Struct, rename="camel", frozen=True, kw_only=True):
    """The samples that were restored from one snapshot."""

    shard: Annotated[int, doc("Index of the shard, starting at 0.")] = 0
    key: Annotated[str, doc("Object key of the snapshot.")] = ""
    time: SnapshotTime = ""
    samples_from: Annotated[str, doc("Time of the first sample.")] = ""
    samples_until: Annotated[str, doc("Time of the last sample.")] = ""


class PrometheusRestoreStatus(BaseRunStatus, rename="camel", frozen=True):
    """Observed state of the restore."""

    phase: Annotated[str, doc("Current phase: Pending, Restoring, Succeeded or Failed.")] = ""
    message: StatusMessage = ""
    keys: Annotated[list[str], doc("Object keys of the restored snapshots, one per shard.")] = []  # noqa: RUF012
    parts: Annotated[list[RestoredSamples], doc("Which samples came from which snapshot.")] = []  # noqa: RUF012
    left_out: Annotated[list[str], doc("What the backups hold but was not restored, and why.")] = []  # noqa: RUF012
    ancestry: Annotated[str, doc("Encoded list of the servers that the data comes from.")] = ""


KIND = run_kind(
    "restore",
    Resource("data.triad.dev", "v1", "PrometheusRestore", "prometheusrestores"),
    PrometheusRestoreSpec,
    PrometheusRestoreStatus,
    columns=(PHASE_COLUMN, MESSAGE_COLUMN),
    doc="A one-time restore of a snapshot into a new Prometheus.",
    revision=9,
    short_names=("promrestore",),
    target="prometheus",
)
