"""The `etcd.database.coreos.com/v1beta2` EtcdRestore of coreos/etcd-operator."""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct, field

from common.sdk import Column, Embedded, Kind, LegacyAPI, OneShot, Readiness, Resource, doc
from common.sdk.resources import AGE_COLUMN, ObjectName
from etcd_operator.api.coreos_v1beta2_backup import S3Source, unsupported_sources


class ClusterReference(Struct, frozen=True, kw_only=True):
    """The cluster to restore. Its data is replaced."""

    name: Annotated[ObjectName | None, doc("Name of the EtcdCluster. Must equal the name of the EtcdRestore.")] = None


class RestoreSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The backup to restore and the target cluster."""

    backup_storage_type: Annotated[str, doc("Type of backup storage. Only S3, the default, is supported.")] = "S3"
    s3: S3Source | None = field(default=None, name="s3")
    abs: Annotated[Embedded | None, doc("Not supported.")] = None
    gcs: Annotated[Embedded | None, doc("Not supported.")] = None
    oss: Annotated[Embedded | None, doc("Not supported.")] = None
    etcd_cluster: ClusterReference | None = None


KIND = Kind(
    resource=Resource("etcd.database.coreos.com", "v1beta2", "EtcdRestore", "etcdrestores"),
    spec=RestoreSpec,
    status=None,
    singular="etcdrestore",
    categories=("triad",),
    columns=(
        Column("Succeeded", ".status.succeeded", "boolean"),
        Column("Phase", ".status.phase"),
        Column("Reason", ".status.reason", priority=1),
        AGE_COLUMN,
    ),
    preserve_unknown=True,
    legacy=LegacyAPI(ignored_fields=unsupported_sources),
    family="restore",
    one_shot=OneShot(overwrites=lambda resource: resource.metadata.name, reuses_name=True),
    doc="A restore of an etcd backup in the v1beta2 API of coreos/etcd-operator.",
    revision=3,
    readiness=Readiness(),
)
