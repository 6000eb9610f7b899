"""The `data.triad.dev/v1` ElasticsearchSnapshot."""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct

from common.sdk import (
    Column,
    Label,
    Resource,
    doc,
)
from common.sdk.backups import (
    KEY_COLUMN,
    PHASE_COLUMN,
    SIZE_COLUMN,
    BaseRunStatus,
    SnapshotDestination,
    SnapshotPhase,
    StatusBucket,
    run_kind,
)
from common.sdk.resources import StatusMessage
from es_operator.api.snapshots import Indices


class ElasticsearchSnapshotSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshot to take. It is taken once; later edits have no effect."""

    cluster_name: Annotated[Label, doc("Name of the Elasticsearch cluster in the same namespace.")]
    destination: SnapshotDestination = None
    indices: Indices = []


class ElasticsearchSnapshotStatus(BaseRunStatus, rename="camel", frozen=True):
    """Observed state of the snapshot."""

    phase: SnapshotPhase = ""
    message: StatusMessage = ""
    bucket: StatusBucket = ""
    repository: Annotated[str, doc("Name of the snapshot repository in Elasticsearch.")] = ""
    key: Annotated[str, doc("Name of the snapshot. Deleting this resource does not delete the snapshot.")] = ""
    indices: Annotated[int, doc("Number of indices in the snapshot.")] = 0
    size: Annotated[int, doc("Total size of the indices in bytes.")] = 0
    version: Annotated[str, doc("Elasticsearch version that the snapshot was taken from.")] = ""


KIND = run_kind(
    "snapshot",
    Resource("data.triad.dev", "v1", "ElasticsearchSnapshot", "elasticsearchsnapshots"),
    ElasticsearchSnapshotSpec,
    ElasticsearchSnapshotStatus,
    columns=(PHASE_COLUMN, Column("Indices", ".status.indices", "integer"), SIZE_COLUMN, KEY_COLUMN),
    doc="An on-demand snapshot of an Elasticsearch cluster.",
    revision=5,
    short_names=("essnap",),
)
