"""`data.triad.dev/v1` ElasticsearchRestore: indices put back from a snapshot, once, when the resource is made."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct

from common.kube.resource import Resource
from common.resources.fields import Conditions, Label, doc, matching
from common.resources.kind import AGE, Column, Kind, OneShot
from es_operator.api.snapshots import Indices, RestoreFrom
from es_operator.api.v1 import ElasticsearchClusterSpec

FeatureName = Annotated[str, matching("[A-Za-z][-A-Za-z0-9_.]*"), Meta(max_length=63)]


class Rename(Struct, rename="camel", frozen=True, kw_only=True):
    """New names for what is restored, so that it stands beside what is there."""

    pattern: Annotated[str, doc("A regular expression, such as (.+)."), Meta(min_length=1, max_length=255)]
    replacement: Annotated[str, doc("Such as restored-$1."), Meta(min_length=1, max_length=255)]


class ElasticsearchRestoreSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshot, and what of it is put back where. It is done once; a later change of the spec does nothing."""

    cluster_name: Annotated[Label, doc("Name of the Elasticsearch cluster, in the same namespace.")]
    source: Annotated[
        RestoreFrom, doc("Which snapshot: the newest of the cluster's first schedule if nothing is said.")
    ] = RestoreFrom()
    indices: Indices = []
    rename: Annotated[Rename | None, doc("Give the indices other names.")] = None
    include_global_state: Annotated[
        bool,
        doc("Also templates, pipelines and persistent settings; what they say of allocation is taken out again."),
    ] = False
    feature_states: Annotated[
        list[FeatureName],
        doc("Features whose system indices are replaced with those of the snapshot, such as security or kibana."),
        Meta(max_length=50),
    ] = []
    skip_safety_snapshot: Annotated[
        bool, doc("Overwrite closed indices, global state and feature states without saving them first.")
    ] = False
    template: Annotated[
        ElasticsearchClusterSpec | None,
        doc("The cluster to make where there is none of that name; else it is ignored."),
    ] = None


class ElasticsearchRestoreStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """How far it is."""

    phase: Annotated[str, doc("In one word: Pending, Restoring, Succeeded, Failed.")] = ""
    message: Annotated[str, doc("What it waits for, or why it failed.")] = ""
    key: Annotated[str, doc("The snapshot that was chosen.")] = ""
    indices: Annotated[int, doc("How many indices were put back.")] = 0
    progress: Annotated[str, doc("Part of the data that is back, in percent.")] = ""
    safety_snapshot: Annotated[str, doc("The snapshot of the data that this restore overwrote.")] = ""
    undo: Annotated[str, doc("How to undo this restore, if it overwrote data.")] = ""
    start_time: str = ""
    completion_time: str = ""
    conditions: Conditions = []
    observed_generation: int = 0


KIND = Kind(
    resource=Resource("data.triad.dev", "v1", "ElasticsearchRestore", "elasticsearchrestores"),
    spec=ElasticsearchRestoreSpec,
    status=ElasticsearchRestoreStatus,
    singular="elasticsearchrestore",
    short_names=("esrestore",),
    categories=("triad",),
    columns=(
        Column("Cluster", ".spec.clusterName"),
        Column("Phase", ".status.phase"),
        Column("Progress", ".status.progress"),
        Column("Indices", ".status.indices", "integer"),
        Column("Key", ".status.key", priority=1),
        Column("Message", ".status.message", priority=1),
        AGE,
    ),
    family="restore",
    revision=2,
    one_shot=OneShot(overwrites=lambda resource: resource.spec.cluster_name),
    doc="A snapshot of an Elasticsearch cluster that is put back.",
)
