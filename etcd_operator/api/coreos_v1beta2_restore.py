"""`etcd.database.coreos.com/v1beta2` EtcdRestore, as coreos/etcd-operator's restore operator served it.

It puts a backup back into the EtcdCluster of its own name: `spec.etcdCluster.name` has to be the same.
"""

from __future__ import annotations

from typing import Annotated

from msgspec import Struct, field

from common.kube.resource import Resource
from common.resources.fields import Embedded, ObjectName, doc
from common.resources.kind import AGE, Column, Kind, OneShot
from etcd_operator.api.coreos_v1beta2_backup import S3Source


class ClusterReference(Struct, frozen=True, kw_only=True):
    """The cluster that is put back."""

    name: Annotated[ObjectName | None, doc("Its name; the same as the EtcdRestore's.")] = None


class RestoreSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The backup, and the cluster."""

    backup_storage_type: Annotated[str, doc("S3; ABS, GCS and OSS are not served.")] = "S3"
    s3: Annotated[S3Source | None, doc("Where the backup is.")] = field(default=None, name="s3")
    abs: Annotated[Embedded | None, doc("Not served.")] = None
    gcs: Annotated[Embedded | None, doc("Not served.")] = None
    oss: Annotated[Embedded | None, doc("Not served.")] = None
    etcd_cluster: Annotated[ClusterReference | None, doc("The cluster that is put back.")] = None


KIND = Kind(
    resource=Resource("etcd.database.coreos.com", "v1beta2", "EtcdRestore", "etcdrestores"),
    spec=RestoreSpec,
    status=None,
    singular="etcdrestore",
    columns=(
        Column("Succeeded", ".status.succeeded", "boolean"),
        Column("Phase", ".status.phase"),
        Column("Reason", ".status.reason", priority=1),
        AGE,
    ),
    preserve_unknown=True,
    family="restore",
    one_shot=OneShot(overwrites=lambda resource: resource.metadata.name, reuses_name=True),
    doc="A backup of an etcd cluster that is put back, as coreos/etcd-operator knew it.",
)
