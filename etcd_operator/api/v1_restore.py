"""`data.triad.dev/v1` EtcdRestore: a snapshot put back, once, when the resource is made."""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct

from common.kube.resource import Resource
from common.resources.fields import Conditions, Label, doc
from common.resources.kind import AGE, Column, Kind, OneShot
from etcd_operator.api.v1 import EtcdClusterSpec, RestoreFrom


class EtcdRestoreSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The snapshot, and where it goes. It is put back once; a later change of the spec does nothing."""

    cluster_name: Annotated[
        Label, doc("Name of the etcd cluster, in the same namespace. One that is there loses what it holds now.")
    ]
    source: Annotated[
        RestoreFrom, doc("Which snapshot: the newest of the cluster's first schedule if nothing is said.")
    ] = RestoreFrom()
    template: Annotated[
        EtcdClusterSpec | None, doc("The cluster to make where there is none of that name; else it is ignored.")
    ] = None


class EtcdRestoreStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """How far it is."""

    phase: Annotated[str, doc("In one word: Pending, Verifying, Stopping, Restoring, Succeeded, Failed.")] = ""
    message: Annotated[str, doc("What it waits for, why it failed, or what was lost.")] = ""
    key: Annotated[str, doc("The snapshot that was chosen.")] = ""
    revision: Annotated[int, doc("Its revision.")] = 0
    revision_before: Annotated[int, doc("Revision of the cluster when it was stopped; 0 if it did not answer.")] = 0
    revision_after: Annotated[int, doc("Revision that the cluster went on from.")] = 0
    safety_snapshot_key: Annotated[
        str, doc("Key of the snapshot taken right before the restore. Restore it to undo this restore.")
    ] = ""
    start_time: str = ""
    completion_time: str = ""
    conditions: Conditions = []
    observed_generation: int = 0


KIND = Kind(
    resource=Resource("data.triad.dev", "v1", "EtcdRestore", "etcdrestores"),
    spec=EtcdRestoreSpec,
    status=EtcdRestoreStatus,
    singular="etcdrestore",
    categories=("triad",),
    columns=(
        Column("Cluster", ".spec.clusterName"),
        Column("Phase", ".status.phase"),
        Column("Revision", ".status.revision", "integer"),
        Column("Key", ".status.key", priority=1),
        Column("Message", ".status.message", priority=1),
        AGE,
    ),
    family="restore",
    revision=2,
    one_shot=OneShot(overwrites=lambda resource: str(resource.spec.cluster_name)),
    doc="A snapshot of an etcd cluster that is put back.",
)
