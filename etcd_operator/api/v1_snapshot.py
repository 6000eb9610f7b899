"""`data.triad.dev/v1` EtcdSnapshot: one snapshot, taken when the resource is made."""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct

from common.kube.resource import Resource
from common.resources.fields import Conditions, Label, doc
from common.resources.kind import AGE, Column, Kind, OneShot
from common.snapshot.api import Destination


class EtcdSnapshotSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshot that is wanted. It is taken once; a later change of the spec takes no other."""

    cluster_name: Annotated[Label, doc("Name of the etcd cluster, in the same namespace.")]
    destination: Annotated[
        Destination | None, doc("Where it goes; to where the cluster's first schedule puts its own if not set.")
    ] = None


class EtcdSnapshotStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """What became of it."""

    phase: Annotated[str, doc("In one word: Pending, Running, Succeeded, Failed.")] = ""
    message: Annotated[str, doc("Why it is pending or has failed.")] = ""
    bucket: str = ""
    key: Annotated[str, doc("The object's key in its bucket. The object stays when this resource is deleted.")] = ""
    revision: int = 0
    size: Annotated[int, doc("Bytes.")] = 0
    version: Annotated[str, doc("Version of etcd that it was taken from.")] = ""
    hash: Annotated[str, doc("SHA-256 of the object.")] = ""
    start_time: str = ""
    completion_time: str = ""
    conditions: Conditions = []
    observed_generation: int = 0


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
        Column("Size", ".status.size", "integer", "Bytes"),
        Column("Key", ".status.key", priority=1),
        AGE,
    ),
    family="snapshot",
    one_shot=OneShot(),
    doc="A snapshot of an etcd cluster, taken by hand.",
)
