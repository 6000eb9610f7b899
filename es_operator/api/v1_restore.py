"""The `data.triad.dev/v1` ElasticsearchRestore."""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct

from common.sdk import Column, Conditions, Label, ObservedGeneration, Resource, doc
from common.sdk.backups import KEY_COLUMN, MESSAGE_COLUMN, PHASE_COLUMN, CopyOf, run_kind
from common.sdk.resources import CompletionTime, StartTime, StatusMessage
from es_operator.api.snapshots import (
    FeatureStates,
    IncludeGlobalState,
    Indices,
    Rename,
    RestoredParts,
    RestoreSource,
    SkippedParts,
)
from es_operator.api.v1 import ElasticsearchClusterSpec


class ElasticsearchRestoreSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshot to restore and the target cluster. The restore runs once; later edits have no effect."""

    cluster_name: Annotated[Label, doc("Name of the target cluster in the same namespace.")]
    source: Annotated[
        RestoreSource, doc("Snapshot to restore. Defaults to the newest one of the cluster's first schedule.")
    ] = RestoreSource()
    indices: Indices = []
    rename: Rename | None = None
    include_global_state: IncludeGlobalState = None
    feature_states: FeatureStates = []
    skip_safety_snapshot: Annotated[
        bool, doc("Overwrite closed indices, global state and feature states without taking a snapshot first.")
    ] = False
    template: Annotated[ElasticsearchClusterSpec | None, doc("Cluster to create if it does not exist.")] = None
    copy_of: CopyOf = None


class ElasticsearchRestoreStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """Observed state of the restore."""

    phase: Annotated[str, doc("Current phase: Pending, Restoring, Succeeded or Failed.")] = ""
    message: StatusMessage = ""
    key: Annotated[str, doc("Name of the selected snapshot.")] = ""
    indices: Annotated[int, doc("Number of restored indices.")] = 0
    progress: Annotated[str, doc("Share of the data that is restored, such as 40%.")] = ""
    safety_snapshot: Annotated[str, doc("Snapshot of the data that this restore overwrote.")] = ""
    undo: Annotated[str, doc("How to undo this restore, if it overwrote data.")] = ""
    start_time: StartTime = ""
    completion_time: CompletionTime = ""
    conditions: Conditions = []
    observed_generation: ObservedGeneration = 0
    feature_states: Annotated[list[str], doc("Features whose system indices were restored.")] = []
    skipped: SkippedParts = []
    parts: RestoredParts = []
    ancestry: Annotated[str, doc("Clusters whose data a new cluster got, as JSON. Its own backups record this.")] = ""


KIND = run_kind(
    "restore",
    Resource("data.triad.dev", "v1", "ElasticsearchRestore", "elasticsearchrestores"),
    ElasticsearchRestoreSpec,
    ElasticsearchRestoreStatus,
    columns=(
        PHASE_COLUMN,
        Column("Progress", ".status.progress"),
        Column("Indices", ".status.indices", "integer"),
        KEY_COLUMN,
        MESSAGE_COLUMN,
    ),
    doc="A one-time restore of Elasticsearch indices from a snapshot.",
    revision=14,
    short_names=("esrestore",),
)
