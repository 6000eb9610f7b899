"""`etcd.coreos.com/v1beta1` Cluster: the first type of coreos/etcd-operator, of 2017."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated, Any, Literal

import msgspec
from msgspec import Struct, field

from common.control.plan import Refused
from common.kube.resource import Resource
from common.resources.fields import Embedded, EmbeddedList, ObjectName, Resources, Text, doc
from common.resources.kind import AGE, Column, CustomResource, Kind
from common.snapshot.api import Destination, Retention, ScheduleWithDrill
from etcd_operator.api.coreos import NO_TLS, LegacyPodPolicy, pod_template, shared_status, static_tls
from etcd_operator.api.coreos_v1beta2 import DEFAULT_VERSION
from etcd_operator.api.hub import Hub
from etcd_operator.api.v1 import EtcdClusterSpec, EtcdOptions, RestoreFrom, Size, Storage, Version
from etcd_operator.api.v1_security import TLS

StorageType = Literal["PersistentVolume", "S3", "ABS"]


class PodPolicy(Struct, rename="camel", frozen=True, kw_only=True):
    """How the members' pods are made."""

    labels: Annotated[dict[str, Text], doc('Further labels; "app" and "etcd_*" are reserved.')] = {}
    node_selector: Annotated[dict[str, Text], doc("Labels that a node must have.")] = {}
    anti_affinity: Annotated[bool, doc("No two members on one node.")] = False
    resources: Annotated[Resources, doc("Resources of etcd's container.")] = Resources()
    tolerations: Annotated[EmbeddedList, doc("Tolerations of the pods.")] = []
    etcd_env: Annotated[EmbeddedList, doc("Environment variables of etcd.")] = []


class VolumeSource(Struct, frozen=True):
    """Where backups on a volume are kept."""

    volume_size: Annotated[int | None, doc("Size of the volume in MB.")] = field(default=None, name="volumeSizeInMB")


class S3Source(Struct, rename="camel", frozen=True):
    """Where backups in S3 are kept."""

    s3_bucket: Annotated[Text | None, doc("Name of the bucket.")] = field(default=None, name="s3Bucket")
    aws_secret: Annotated[ObjectName | None, doc("Secret with the files `credentials` and `config`.")] = None
    prefix: Annotated[Text | None, doc("Prefix of the keys.")] = None


class BackupPolicy(Struct, rename="camel", frozen=True, kw_only=True):
    """Periodic backups."""

    pod: Annotated[Embedded | None, doc("How the backup pod is made.")] = None
    storage_type: Annotated[StorageType | None, doc("Where backups are kept.")] = None
    pv: Annotated[VolumeSource | None, doc("Backups on a volume.")] = None
    s3: Annotated[S3Source | None, doc("Backups in S3.")] = None
    backup_interval: Annotated[int | None, doc("Seconds between backups.")] = field(
        default=None, name="backupIntervalInSecond"
    )
    max_backups: Annotated[int | None, doc("Number of backups that are kept; 0 keeps all.")] = None
    cleanup_backups_on_cluster_delete: Annotated[bool | None, doc("Delete the backups with the cluster.")] = None


class RestorePolicy(Struct, rename="camel", frozen=True):
    """A cluster whose backup the new one starts from."""

    backup_cluster_name: Annotated[ObjectName | None, doc("Name of the cluster that was backed up.")] = None
    storage_type: Annotated[StorageType | None, doc("Where its backups are kept.")] = None


class ClusterSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The cluster that is wanted."""

    size: Annotated[Size, doc("Number of members, 1 to 7.")]
    version: Annotated[Version, doc("Version of etcd, with or without a leading v.")] = DEFAULT_VERSION
    paused: Annotated[bool, doc("Leave the cluster alone.")] = False
    pod: Annotated[PodPolicy | None, doc("How the members' pods are made.")] = None
    backup: Annotated[BackupPolicy | None, doc("Periodic backups.")] = None
    restore: Annotated[RestorePolicy | None, doc("A cluster whose backup the new one starts from.")] = None
    self_hosted: Annotated[Embedded | None, doc("Not served: etcd as the store of its own Kubernetes.")] = None
    tls: Annotated[Embedded | None, doc("Encryption between members and with clients.")] = field(
        default=None, name="TLS"
    )


def to_hub(resource: CustomResource) -> Hub:
    """The same wish in v1's words. Raises Refused for what cannot be served."""
    spec: ClusterSpec = resource.spec
    if spec.self_hosted is not None:
        raise Refused(
            "SelfHostedNotSupported",
            "spec.selfHosted: the store of the Kubernetes that this operator runs on cannot depend on it; take it out",
        )
    pod = spec.pod or PodPolicy()
    template = pod_template(
        LegacyPodPolicy(
            labels=pod.labels,
            node_selector=pod.node_selector,
            anti_affinity=pod.anti_affinity,
            tolerations=pod.tolerations,
            env=pod.etcd_env,
        ),
        resource.metadata.name,
    )
    snapshots, unserved = _snapshots(resource, spec.backup)
    restore_from, without = _restore(resource, spec)
    ignored = {unserved: unserved or None, without: without or None}
    tls = _tls(spec.tls or {})
    return Hub(
        EtcdClusterSpec(
            size=spec.size,
            version=spec.version,
            paused=spec.paused,
            storage=Storage(ephemeral=True),
            etcd=EtcdOptions(auto_compaction_retention="0"),
            resources=pod.resources,
            pod_template=template,
            snapshots=snapshots,
            restore_from=restore_from,
            tls=tls,
            # The certificates of 2017 are good for names with the domain only.
            cluster_domain=None if tls == NO_TLS else "cluster.local",
        ),
        tuple(path for path, value in ignored.items() if value is not None),
    )


DEFAULT_BACKUP_INTERVAL_SECONDS = 1800  # seconds; what the first operator took where nothing was said


def _snapshots(resource: CustomResource, backup: BackupPolicy | None) -> tuple[list[ScheduleWithDrill], str]:
    """Its backups as a schedule, and what of them cannot be served."""
    if backup is None:
        return [], ""
    if backup.storage_type != "S3" or backup.s3 is None or not backup.s3.s3_bucket:
        return [], f"spec.backup ({backup.storage_type or 'PersistentVolume'} is not served; name a bucket, with S3)"
    meta = resource.metadata
    prefix = _prefix(backup.s3, resource, meta.name)
    destination = Destination(bucket=backup.s3.s3_bucket, prefix=prefix, secret_name=backup.s3.aws_secret)
    schedule = ScheduleWithDrill(
        name="backup",
        schedule=f"@every {backup.backup_interval or DEFAULT_BACKUP_INTERVAL_SECONDS}s",
        destination=destination,
        retention=Retention(count=max(0, backup.max_backups or 0) or None),
    )
    unserved = "spec.backup.cleanupBackupsOnClusterDelete (backups are kept)"
    return [schedule], unserved if backup.cleanup_backups_on_cluster_delete else ""


def _restore(resource: CustomResource, spec: ClusterSpec) -> tuple[RestoreFrom | None, str]:
    """The newest backup of another cluster, where this one keeps its own; or what cannot be served."""
    policy, backup = spec.restore, spec.backup
    if policy is None or policy.backup_cluster_name is None:
        return None, "" if policy is None else "spec.restore (name the cluster)"
    s3 = backup.s3 if backup is not None else None
    if policy.storage_type != "S3" or s3 is None or not s3.s3_bucket:
        return (
            None,
            f"spec.restore ({policy.storage_type or 'PersistentVolume'} is not served; S3 with spec.backup.s3 is)",
        )
    prefix = _prefix(s3, resource, policy.backup_cluster_name)
    return RestoreFrom(destination=Destination(bucket=s3.s3_bucket, prefix=prefix, secret_name=s3.aws_secret)), ""


def _prefix(s3: S3Source, resource: CustomResource, cluster: str) -> str:
    return "/".join(p for p in ((s3.prefix or "").strip("/"), "v1", resource.metadata.namespace, cluster) if p)


def _tls(policy: Mapping[str, Any]) -> TLS:
    """`static` as its users wrote it; until release 0.4 `serverSecret` was called `clientSecret`."""
    static = _mapping(policy.get("static"))
    member = _mapping(static.get("member"))
    secrets = (member.get("peerSecret"), member.get("serverSecret") or member.get("clientSecret"))
    return static_tls(*(_name(secret) for secret in (*secrets, static.get("operatorSecret"))))


def _mapping(value: Any) -> Mapping[str, Any]:
    return value if isinstance(value, Mapping) else {}


def _name(value: Any) -> str | None:
    if value in (None, ""):
        return None
    try:
        return msgspec.convert(value, ObjectName)
    except msgspec.ValidationError:
        raise Refused("InvalidSpec", f"spec.TLS.static: {str(value)[:80]!r} is not the name of a Secret") from None


def shape_status(status: Mapping[str, Any]) -> dict[str, Any]:
    """The status as this version's users read it; `status` and `message` of conditions are new to them."""
    shaped = shared_status(status)
    if snapshots := status.get("snapshots"):
        newest = snapshots[0]
        shaped["backupServiceStatus"] = {
            "recentBackup": {
                "creationTime": newest["time"],
                "size": _megabytes(newest["size"]),
                "version": newest["version"],
            },
            "backups": len(snapshots),
            "backupSize": _megabytes(sum(s["size"] for s in snapshots)),
        }
    # Those of the first operator, which a refusal leaves as they are, have no other time.
    shaped["conditions"] = [{**c, "transitionTime": c.get("lastTransitionTime") or c.get("transitionTime", "")}
                            for c in status.get("conditions", ())]  # fmt: skip
    return shaped


def _megabytes(size: int) -> float:
    return round(size / 1e6, 3)


KIND = Kind(
    resource=Resource("etcd.coreos.com", "v1beta1", "Cluster", "clusters"),
    spec=ClusterSpec,
    status=None,
    singular="cluster",
    columns=(
        Column("Size", ".spec.size", "integer"),
        Column("Version", ".status.currentVersion"),
        Column("Phase", ".status.phase"),
        Column("Available", '.status.conditions[?(@.type=="Available")].status'),
        AGE,
    ),
    to_hub=to_hub,
    preserve_unknown=True,
    accepted_spec="status",
    live_status=("size", "members"),
    doc="An etcd cluster, as the first coreos/etcd-operator knew it.",
)
