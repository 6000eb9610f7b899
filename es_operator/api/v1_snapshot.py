"""`data.triad.dev/v1` ElasticsearchSnapshot: one snapshot, taken when the resource is made."""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct

from common.kube.resource import Resource
from common.resources.fields import Conditions, Label, doc
from common.resources.kind import AGE, Column, Kind, OneShot
from common.snapshot.api import Destination
from es_operator.api.snapshots import Indices


class ElasticsearchSnapshotSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshot that is wanted. It is taken once; a later change of the spec takes no other."""

    cluster_name: Annotated[Label, doc("Name of the Elasticsearch cluster, in the same namespace.")]
    destination: Annotated[
        Destination | None, doc("Where it goes; to where the cluster's first schedule puts its own if not set.")
    ] = None
    indices: Indices = []


class ElasticsearchSnapshotStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """What became of it."""

    phase: Annotated[str, doc("In one word: Pending, Running, Succeeded, Failed.")] = ""
    message: Annotated[str, doc("Why it is pending or has failed.")] = ""
    bucket: str = ""
    repository: Annotated[str, doc("Name of the repository, as Elasticsearch knows it.")] = ""
    key: Annotated[
        str, doc("The snapshot's name in its repository. The snapshot stays when this resource is deleted.")
    ] = ""
    indices: Annotated[int, doc("How many indices are in it.")] = 0
    size: Annotated[int, doc("Bytes of its indices.")] = 0
    version: Annotated[str, doc("Version of Elasticsearch that it was taken from.")] = ""
    start_time: str = ""
    completion_time: str = ""
    conditions: Conditions = []
    observed_generation: int = 0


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
        Column("Size", ".status.size", "integer", "Bytes"),
        Column("Key", ".status.key", priority=1),
        AGE,
    ),
    family="snapshot",
    one_shot=OneShot(),
    doc="A snapshot of an Elasticsearch cluster, taken by hand.",
)
