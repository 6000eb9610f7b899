"""The `etcd.database.coreos.com/v1beta2` EtcdBackup of coreos/etcd-operator."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Annotated

from msgspec import Meta, Struct, field

from common.sdk import Column, Embedded, JsonDict, JsonMapping, Kind, LegacyAPI, OneShot, Readiness, Resource, doc
from common.sdk.resources import AGE_COLUMN, ObjectName, Text

MIN_TIMEOUT_SECONDS = 30.0
"""Lower bound for the timeout in the spec, because starting the pod counts against it."""


class S3Source(Struct, rename="camel", frozen=True, kw_only=True):
    """S3 location of the backup."""

    path: Annotated[Text, doc("Path of the backup, as <bucket>/<key>.")] = ""
    aws_secret: Annotated[ObjectName | None, doc("Name of a Secret with the AWS files credentials and config.")] = None
    endpoint: Annotated[Text, doc("S3 URL, such as https://s3.example.com. Defaults to AWS.")] = ""
    force_path_style: Annotated[
        bool | None, doc("true for path-style URLs, false for virtual-hosted ones. If unset, the endpoint decides.")
    ] = None

    @property
    def url(self) -> str | None:
        """The endpoint with a scheme. The AWS SDK for Go defaults to HTTPS."""
        return f"https://{self.endpoint}" if self.endpoint and "://" not in self.endpoint else self.endpoint or None


class BackupPolicy(Struct, frozen=True, kw_only=True):
    """Timeout, interval and retention of the backup."""

    timeout: Annotated[int, doc("Timeout in seconds, if positive.")] = field(default=0, name="timeoutInSecond")
    interval: Annotated[int, Meta(ge=0), doc("Seconds between backups. 0 takes a single backup.")] = field(
        default=0, name="backupIntervalInSecond"
    )
    max_backups: Annotated[int, Meta(ge=0), doc("Backups to keep. 0 keeps all.")] = field(default=0, name="maxBackups")


class BackupSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The backup to take."""

    etcd_endpoints: Annotated[list[Text], doc("Client URLs of the members or of the cluster's Service.")] = []
    cluster_name: Annotated[ObjectName | None, doc("Name of the cluster, as an alternative to etcdEndpoints.")] = None
    storage_type: Annotated[str, doc("Type of backup storage. Only S3 is supported.")]
    s3: S3Source | None = field(default=None, name="s3")
    abs: Annotated[Embedded | None, doc("Not supported.")] = None
    gcs: Annotated[Embedded | None, doc("Not supported.")] = None
    oss: Annotated[Embedded | None, doc("Not supported.")] = None
    backup_policy: BackupPolicy | None = None
    client_tls_secret: Annotated[
        ObjectName | None, doc("Secret with etcd-client.crt, etcd-client.key and etcd-client-ca.crt.")
    ] = field(default=None, name="clientTLSSecret")


def ignored_fields(spec: BackupSpec) -> Iterator[str]:
    """Yield the fields that are set but have no effect."""
    policy = spec.backup_policy or BackupPolicy()
    if spec.cluster_name and spec.etcd_endpoints:
        yield "spec.clusterName (etcdEndpoints takes precedence)"
    if 0 < policy.timeout < MIN_TIMEOUT_SECONDS:
        yield f"spec.backupPolicy.timeoutInSecond (raised to {MIN_TIMEOUT_SECONDS:.0f}, to let the pod start)"
    if policy.max_backups and not policy.interval:
        yield "spec.backupPolicy.maxBackups (a single backup deletes no others)"
    yield from unsupported_sources(spec)


def unsupported_sources(spec: object) -> Iterator[str]:
    """Yield the storage sources other than S3 that the spec of a backup or a restore sets."""
    return (f"spec.{name} (only S3 is supported)" for name in ("abs", "gcs", "oss") if getattr(spec, name))


def shape_status(status: JsonMapping) -> JsonDict:
    """Convert a status to the v1beta2 format, which capitalizes `Reason`."""
    shaped = {k: v for k, v in status.items() if k not in _LEGACY_FIELD_NAMES}
    for ours, theirs in _LEGACY_FIELD_NAMES.items():
        if status.get(ours) not in (None, "", 0):
            shaped[theirs] = status[ours]
    refused = rejection_condition(status)
    if refused is not None:
        shaped["Reason"] = f"{refused['reason']}: {refused['message']}"
    shaped.setdefault("succeeded", False)
    return shaped


def rejection_condition(status: JsonMapping) -> JsonMapping | None:
    """Return the Accepted condition if it is False."""
    conditions = status.get("conditions") or ()
    return next((c for c in conditions if c["type"] == "Accepted" and c["status"] == "False"), None)


def _phase(status: JsonMapping) -> str:
    """Return the final phase. Periodic and rejected backups have none."""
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
    categories=("triad",),
    columns=(
        Column("Succeeded", ".status.succeeded", "boolean"),
        Column("Last", ".status.lastSuccessDate", "date"),
        Column("Reason", ".status.Reason", priority=1),
        AGE_COLUMN,
    ),
    preserve_unknown=True,
    legacy=LegacyAPI(ignored_fields=ignored_fields),
    family="backup",
    one_shot=OneShot(phase=_phase),
    doc="A single or periodic etcd backup in the v1beta2 API of coreos/etcd-operator.",
    revision=3,
    readiness=Readiness(scheduled=lambda status: bool(status.get(PERIODIC))),
)
