"""The `data.triad.dev/v1` ElasticsearchSnapshot."""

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
from es_operator.api.snapshots import Indices


class ElasticsearchSnapshotSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshot to take. It is taken once; later edits have no effect."""

    cluster_name: Annotated[Label, doc("Name of the Elasticsearch cluster in the same namespace.")]
    destination: Annotated[
        Destination | None, doc("Where to store it. Defaults to the destination of the cluster's first schedule.")
    ] = None
    indices: Indices = []


class ElasticsearchSnapshotStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """Observed state of the snapshot."""

    phase: SnapshotPhase = ""
    message: StatusMessage = ""
    bucket: StatusBucket = ""
    repository: Annotated[str, doc("Name of the snapshot repository in Elasticsearch.")] = ""
    key: Annotated[str, doc("Name of the snapshot. Deleting this resource does not delete the snapshot.")] = ""
    indices: Annotated[int, doc("Number of indices in the snapshot.")] = 0
    size: Annotated[int, doc("Total size of the indices in bytes.")] = 0
    version: Annotated[str, doc("Elasticsearch version that the snapshot was taken from.")] = ""
    start_time: StartTime = ""
    completion_time: CompletionTime = ""
    conditions: Conditions = []
    observed_generation: ObservedGeneration = 0


KIND = Kind(
    resource=Resource("data.triad.dev", "v1", "ElasticsearchSnapshot", "elasticsearchsnapshots"),
    spec=ElasticsearchSnapshotSpec,
    status=ElasticsearchSnapshotStatus,
    singular="elasticsearchsnapshot",
    short_names=("essnap",),
    categories=("triad",),
    columns=(
        Column("Cluster", ".spec.clusterName"),
        Column("Phase", ".status.phase"),
        Column("Indices", ".status.indices", "integer"),
        Column("Size", ".status.size", "integer", "Size in bytes."),
        Column("Key", ".status.key", priority=1),
        AGE,
    ),
    family="snapshot",
    container_resources=CLUSTER_JOB_RESOURCES,
    one_shot=OneShot(),
    doc="An on-demand snapshot of an Elasticsearch cluster.",
    revision=5,
    readiness=Readiness(),
)
