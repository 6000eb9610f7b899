"""The `data.triad.dev/v1` PrometheusRestore."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct

from common.resources.fields import ObjectName, StatusMessage, Timestamp
from common.sdk import (
    Destination,
    Embedded,
    JobSettings,
    Label,
    Resource,
    doc,
)
from common.snapshot.kinds import MESSAGE, PHASE, BaseRunStatus, run_kind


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


class PrometheusRestoreSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshot to restore and the Prometheus to create. The restore runs once; later edits have no effect."""

    prometheus_name: Annotated[Label, doc("Name of the Prometheus to create. It must not exist yet.")]
    source: RestoreSource
    template: Annotated[Embedded, doc("Spec of the new Prometheus. It must set storage.volumeClaimTemplate.")]
    jobs: JobSettings = JobSettings()


class PrometheusRestoreStatus(BaseRunStatus, rename="camel", frozen=True):
    """Observed state of the restore."""

    phase: Annotated[str, doc("Current phase: Pending, Restoring, Succeeded or Failed.")] = ""
    message: StatusMessage = ""
    keys: Annotated[list[str], doc("Object keys of the restored snapshots, one per shard.")] = []  # noqa: RUF012


KIND = run_kind(
    "restore",
    Resource("data.triad.dev", "v1", "PrometheusRestore", "prometheusrestores"),
    PrometheusRestoreSpec,
    PrometheusRestoreStatus,
    columns=(PHASE, MESSAGE),
    doc="A one-time restore of a snapshot into a new Prometheus.",
    revision=6,
    short_names=("promrestore",),
    target="prometheus",
)
