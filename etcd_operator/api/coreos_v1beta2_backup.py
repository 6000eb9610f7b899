"""`etcd.database.coreos.com/v1beta2` EtcdBackup, as coreos/etcd-operator's backup operator served it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated, Any

from msgspec import Meta, Struct, field

from common.kube.resource import Resource
from common.resources.fields import Embedded, ObjectName, Text, doc
from common.resources.kind import AGE, Column, Kind, OneShot


class S3Source(Struct, rename="camel", frozen=True, kw_only=True):
    """Where backups in S3 are kept."""

    path: Annotated[Text, doc("<bucket>/<key>.")] = ""
    aws_secret: Annotated[ObjectName | None, doc("Secret with the files `credentials` and `config`.")] = None
    endpoint: Annotated[Text, doc("URL of the S3 server; that of AWS if not set.")] = ""
    force_path_style: Annotated[bool, doc("Name the bucket in the path instead of the host.")] = False


class BackupPolicy(Struct, frozen=True, kw_only=True):
    """How long one may take, and whether more follow."""

    timeout: Annotated[Annotated[int, Meta(ge=0)], doc("Seconds that a backup may take.")] = field(
        default=0, name="timeoutInSecond"
    )
    interval: Annotated[Annotated[int, Meta(ge=0)], doc("Seconds between backups; 0 for a single one.")] = field(
        default=0, name="backupIntervalInSecond"
    )
    max_backups: Annotated[Annotated[int, Meta(ge=0)], doc("Number of backups that are kept; 0 keeps all.")] = field(
        default=0, name="maxBackups"
    )


class BackupSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The backup that is wanted."""

    etcd_endpoints: Annotated[list[Text], doc("URLs of the cluster's members, or of its Service.")] = []
    cluster_name: Annotated[ObjectName | None, doc("The cluster's name, in place of etcdEndpoints.")] = None
    storage_type: Annotated[str, doc("S3; ABS, GCS and OSS are not served.")]
    s3: Annotated[S3Source | None, doc("Where backups in S3 are kept.")] = field(default=None, name="s3")
    abs: Annotated[Embedded | None, doc("Not served.")] = None
    gcs: Annotated[Embedded | None, doc("Not served.")] = None
    oss: Annotated[Embedded | None, doc("Not served.")] = None
    backup_policy: Annotated[BackupPolicy | None, doc("How long one may take, and whether more follow.")] = None
    client_tls_secret: Annotated[
        ObjectName | None, doc("Secret with etcd-client.crt, etcd-client.key and etcd-client-ca.crt.")
    ] = field(default=None, name="clientTLSSecret")


def shape_status(status: Mapping[str, Any]) -> dict[str, Any]:
    """The status as this version's users read it: `Reason` with a capital letter is theirs."""
    shaped = {k: v for k, v in status.items() if k not in _LEGACY_FIELD_NAMES}
    for ours, theirs in _LEGACY_FIELD_NAMES.items():
        if status.get(ours) not in (None, "", 0):
            shaped[theirs] = status[ours]
    refused = rejection_condition(status)
    if refused is not None:
        shaped["Reason"] = f"{refused['reason']}: {refused['message']}"
    shaped.setdefault("succeeded", False)
    return shaped


def rejection_condition(status: Mapping[str, Any]) -> Mapping[str, Any] | None:
    """The condition that says why nothing was begun; None for one that was accepted."""
    conditions = status.get("conditions") or ()
    return next((c for c in conditions if c["type"] == "Accepted" and c["status"] == "False"), None)


def _phase(status: Mapping[str, Any]) -> str:
    """A periodic backup never ends, and a refused one has not begun."""
    if status.get(PERIODIC) or rejection_condition(status) is not None:
        return ""
    return "Succeeded" if status.get("succeeded") else "Failed" if status.get("Reason") else ""


PERIODIC = "periodic"
"""Status field that is true for a series of backups."""
_LEGACY_FIELD_NAMES = {
    "reason": "Reason",
    "version": "etcdVersion",
    "revision": "etcdRevision",
    "lastSnapshotTime": "lastSuccessDate",
}

KIND = Kind(
    resource=Resource("etcd.database.coreos.com", "v1beta2", "EtcdBackup", "etcdbackups"),
    spec=BackupSpec,
    status=None,
    singular="etcdbackup",
    columns=(
        Column("Succeeded", ".status.succeeded", "boolean"),
        Column("Last", ".status.lastSuccessDate", "date"),
        Column("Reason", ".status.Reason", priority=1),
        AGE,
    ),
    preserve_unknown=True,
    family="backup",
    one_shot=OneShot(phase=_phase),
    doc="A backup of an etcd cluster, or a series of them, as coreos/etcd-operator knew it.",
)
