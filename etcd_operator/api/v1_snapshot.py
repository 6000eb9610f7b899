"""The `data.triad.dev/v1` EtcdSnapshot."""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct

from common.resources.fields import CompletionTime, StartTime, StatusMessage
from common.resources.kind import AGE
from common.sdk import (
    Column,
    Conditions,
    Destination,
    Kind,
    Label,
    ObservedGeneration,
    OneShot,
    Readiness,
    Resource,
    doc,
)
from common.snapshot.api import SnapshotPhase, StatusBucket
from common.snapshot.job_settings import CLUSTER_JOB_RESOURCES


class EtcdSnapshotSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshot to take. It is taken once; later edits have no effect."""

    cluster_name: Annotated[Label, doc("Name of the etcd cluster in the same namespace.")]
    destination: Annotated[
        Destination | None, doc("Where to store it. Defaults to the destination of the cluster's first schedule.")
    ] = None


class EtcdSnapshotStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """Observed state of the snapshot."""

    phase: SnapshotPhase = ""
    message: StatusMessage = ""
    bucket: StatusBucket = ""
    key: Annotated[str, doc("Object key of the snapshot. Deleting this resource does not delete the object.")] = ""
    revision: Annotated[int, doc("etcd revision of the snapshot.")] = 0
    size: Annotated[int, doc("Size of the snapshot in bytes.")] = 0
    version: Annotated[str, doc("etcd version that the snapshot was taken from.")] = ""
    hash: Annotated[str, doc("SHA-256 checksum of the object.")] = ""
    start_time: StartTime = ""
    completion_time: CompletionTime = ""
    conditions: Conditions = []
    observed_generation: ObservedGeneration = 0


KIND = Kind(
    resource=Resource("data.triad.dev", "v1", "EtcdSnapshot", "etcdsnapshots"),
    spec=EtcdSnapshotSpec,
    status=EtcdSnapshotStatus,
    singular="etcdsnapshot",
    categories=("triad",),
    columns=(
        Column("Cluster", ".spec.clusterName"),
        Column("Phase", ".status.phase"),
        Column("Revision", ".status.revision", "integer"),
        Column("Size", ".status.size", "integer", "Size in bytes."),
        Column("Key", ".status.key", priority=1),
        AGE,
    ),
    family="snapshot",
    container_resources=CLUSTER_JOB_RESOURCES,
    one_shot=OneShot(),
    doc="An on-demand snapshot of an etcd cluster.",
    revision=5,
    readiness=Readiness(),
)
