"""The `etcd.coreos.com/v1beta1` Cluster, the original kind of coreos/etcd-operator."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Struct, field

from common.sdk import (
    CustomResource,
    Destination,
    Embedded,
    JobSettings,
    JsonDict,
    JsonMapping,
    Kind,
    Refused,
    Resource,
    Resources,
    Retention,
    doc,
)
from common.sdk.resources import SCHEMALESS, EmbeddedList, Image, ObjectName, Text
from etcd_operator.api.coreos import (
    CLUSTER_API,
    CLUSTER_COLUMNS,
    NO_TLS,
    LegacyPodPolicy,
    ignored_fields,
    ignored_tls_fields,
    is_reserved_label,
    pod_template,
    shared_status,
    static_tls,
)
from etcd_operator.api.coreos_v1beta2 import DEFAULT_VERSION
from etcd_operator.api.hub import Hub
from etcd_operator.api.readiness import CLUSTER_READINESS
from etcd_operator.api.v1 import (
    DEFAULT_REPOSITORY,
    EtcdClusterSpec,
    EtcdOptions,
    InitialRestore,
    Size,
    Storage,
    Version,
)
from etcd_operator.api.v1_stream import EtcdSchedule

StorageType = Literal["PersistentVolume", "S3", "ABS"]


class PodPolicy(Struct, rename="camel", frozen=True, kw_only=True):
    """Settings of the member pods."""

    labels: Annotated[dict[str, Text], doc("Additional pod labels. app and etcd_* are reserved.")] = {}
    node_selector: Annotated[dict[str, Text], doc("Node selector of the pods.")] = {}
    anti_affinity: Annotated[bool, doc("Schedule at most one member per node.")] = False
    resources: Annotated[Resources, doc("Compute resources of the etcd container.")] = Resources()
    tolerations: Annotated[EmbeddedList, doc("Tolerations of the pods.")] = []
    etcd_env: Annotated[EmbeddedList, doc("Environment variables of the etcd container.")] = []
    automount_service_account_token: Annotated[bool | None, doc("Mount the ServiceAccount's token.")] = None


class VolumeSource(Struct, frozen=True):
    """Backups on a volume. Not supported."""

    volume_size: Annotated[int | None, doc("Size of the volume in MB.")] = field(default=None, name="volumeSizeInMB")


class S3Source(Struct, rename="camel", frozen=True):
    """S3 location of the backups."""

    s3_bucket: Annotated[Text | None, doc("Name of the bucket.")] = field(default=None, name="s3Bucket")
    aws_secret: Annotated[ObjectName | None, doc("Name of a Secret with the AWS files credentials and config.")] = None
    prefix: Annotated[Text | None, doc("Key prefix. /v1/<namespace>/<name> is appended to it.")] = None


class BackupPolicy(Struct, rename="camel", frozen=True, kw_only=True):
    """Periodic backups."""

    pod: Annotated[PodPolicy | None, SCHEMALESS, doc("Settings of the pods that take and restore backups.")] = None
    storage_type: Annotated[StorageType | None, doc("Type of backup storage. Only S3 is supported.")] = None
    pv: VolumeSource | None = None
    s3: S3Source | None = None
    backup_interval: Annotated[int | None, doc("Seconds between backups. Defaults to 1800.")] = field(
        default=None, name="backupIntervalInSecond"
    )
    max_backups: Annotated[int | None, doc("Number of backups to keep. 0 keeps all.")] = None
    cleanup_backups_on_cluster_delete: Annotated[bool | None, doc("Ignored: backups outlive the cluster.")] = None
    auto_delete: Annotated[bool | None, doc("Ignored: backups outlive the cluster.")] = None
    abs: Annotated[Embedded | None, doc("Not supported.")] = None


class RestorePolicy(Struct, rename="camel", frozen=True):
    """Creates the cluster from the newest backup of another cluster, found under spec.backup.s3."""

    backup_cluster_name: Annotated[ObjectName | None, doc("Name of the cluster that was backed up.")] = None
    storage_type: Annotated[StorageType | None, doc("Type of backup storage. Only S3 is supported.")] = None


class MemberSecrets(Struct, rename="camel", frozen=True):
    """Secrets with the members' certificates."""

    peer_secret: ObjectName | None = None
    server_secret: ObjectName | None = None
    client_secret: ObjectName | None = None
    """The name of `serverSecret` before coreos/etcd-operator 0.4."""


class StaticTLS(Struct, rename="camel", frozen=True):
    """User-provided certificates."""

    member: MemberSecrets = MemberSecrets()
    operator_secret: ObjectName | None = None


class TLSPolicy(Struct, frozen=True):
    """TLS for peer and client traffic."""

    static: StaticTLS = StaticTLS()


class ClusterSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """Desired state of the etcd cluster."""

    size: Annotated[Size, doc("Number of members, 1 to 7.")]
    version: Annotated[Version, doc(f"etcd version. Defaults to {DEFAULT_VERSION}.")] = DEFAULT_VERSION
    paused: Annotated[bool, doc("Pause reconciliation of the cluster.")] = False
    pod: PodPolicy | None = None
    backup: BackupPolicy | None = None
    restore: RestorePolicy | None = None
    self_hosted: Annotated[Embedded | None, doc("Not supported. A resource that sets it is rejected.")] = None
    tls: Annotated[TLSPolicy | None, SCHEMALESS, doc("TLS for peer and client traffic.")] = field(
        default=None, name="TLS"
    )
    base_image: Annotated[Image | None, doc(f"Image repository. Defaults to {DEFAULT_REPOSITORY}.")] = None


def to_hub(resource: CustomResource[ClusterSpec]) -> Hub:
    """Convert to the hub. Raises Refused if the spec uses an unsupported feature."""
    spec: ClusterSpec = resource.spec
    if spec.self_hosted is not None:
        message = "spec.selfHosted is not supported: Kubernetes must not depend on an operator that it runs. Remove it"
        raise Refused("SelfHostedNotSupported", message, field="spec.selfHosted")
    pod = spec.pod or PodPolicy()
    template = pod_template(
        LegacyPodPolicy(
            labels=pod.labels,
            node_selector=pod.node_selector,
            anti_affinity=pod.anti_affinity,
            tolerations=pod.tolerations,
            env=pod.etcd_env,
            automount_token=pod.automount_service_account_token,
        ),
        resource.metadata.name,
        corrections_deferred=resource.corrections_deferred,
    )
    snapshots, ignored_backup = _snapshots(resource, spec.backup)
    restore_from, ignored_restore = _restore(resource, spec)
    static = (spec.tls or TLSPolicy()).static
    server_secret = static.member.server_secret or static.member.client_secret
    tls = static_tls(static.member.peer_secret, server_secret, static.operator_secret)
    deferred = resource.corrections_deferred
    ignored = {
        **ignored_backup,
        ignored_restore: ignored_restore,
        **ignored_tls_fields(server_secret, static.operator_secret),
        "spec.TLS.static.member.clientSecret (serverSecret takes precedence)": static.member.client_secret
        not in (None, server_secret),
        "spec.baseImage (until the next rollout)": deferred and spec.base_image not in (None, DEFAULT_REPOSITORY),
        "spec.pod.automountServiceAccountToken (until the next rollout)": deferred
        and pod.automount_service_account_token,
    }
    return Hub(
        EtcdClusterSpec(
            size=spec.size,
            version=spec.version,
            repository=DEFAULT_REPOSITORY if deferred else spec.base_image or DEFAULT_REPOSITORY,
            paused=spec.paused,
            storage=Storage(ephemeral=True),
            etcd=EtcdOptions(auto_compaction_retention="0"),
            resources=pod.resources,
            pod_template=template,
            snapshots=snapshots,
            restore_from=restore_from,
            jobs=_job_settings(spec.backup.pod if spec.backup is not None else None),
            tls=tls,
            # Certificates issued for this API version only cover fully qualified names.
            cluster_domain=None if tls == NO_TLS else "cluster.local",
        ),
        ignored_fields(resource, ignored),
    )


DEFAULT_BACKUP_INTERVAL_SECONDS = 1800  # the default of coreos/etcd-operator


def _snapshots(resource: CustomResource, backup: BackupPolicy | None) -> tuple[list[EtcdSchedule], dict[str, object]]:
    """Return the backup policy as snapshot schedules, and the fields that are ignored if they are set."""
    if backup is None:
        return [], {}
    if backup.storage_type != "S3":
        storage_type = backup.storage_type or "PersistentVolume"
        return [], {f"spec.backup ({storage_type} is not supported; use S3 with a bucket)": True}
    if backup.s3 is None or not backup.s3.s3_bucket:
        return [], {"spec.backup (the operator has no default bucket; set s3.s3Bucket)": True}
    meta = resource.metadata
    prefix = _prefix(backup.s3, resource, meta.name)
    destination = Destination(bucket=backup.s3.s3_bucket, prefix=prefix, secret_name=backup.s3.aws_secret)
    schedule = EtcdSchedule(
        name="backup",
        schedule=f"@every {backup.backup_interval or DEFAULT_BACKUP_INTERVAL_SECONDS}s",
        destination=destination,
        retention=Retention(count=max(0, backup.max_backups or 0) or None),
    )
    pod = backup.pod or PodPolicy()
    return [schedule], {
        "spec.backup.cleanupBackupsOnClusterDelete (backups are kept)": backup.cleanup_backups_on_cluster_delete,
        "spec.backup.autoDelete (backups are kept)": backup.auto_delete,
        "spec.backup.pv": backup.pv,
        "spec.backup.abs": backup.abs,
        "spec.backup.pod.antiAffinity": pod.anti_affinity,
        "spec.backup.pod.etcdEnv": pod.etcd_env,
        "spec.backup.pod.resources": pod.resources != Resources(),
        "spec.backup.pod.labels app and etcd_* (reserved)": any(map(is_reserved_label, pod.labels)),
    }


def _job_settings(pod: PodPolicy | None) -> JobSettings:
    """Convert the fields that coreos/etcd-operator applied to its backup pod. They replace those of the members."""
    if pod is None:
        return JobSettings()
    labels = {label: value for label, value in pod.labels.items() if not is_reserved_label(label)}
    spec = {
        "nodeSelector": {"$patch": "replace", **pod.node_selector} if pod.node_selector else None,
        "tolerations": pod.tolerations or None,
        "automountServiceAccountToken": pod.automount_service_account_token,
    }
    given = {name: value for name, value in spec.items() if value is not None}
    return JobSettings(pod_template={"metadata": {"labels": labels}, "spec": given})


def _restore(resource: CustomResource, spec: ClusterSpec) -> tuple[InitialRestore | None, str]:
    """Return the snapshot source for the restore policy, or the field that is ignored."""
    policy = spec.restore
    backup = spec.backup
    if policy is None or policy.backup_cluster_name is None:
        return None, "" if policy is None else "spec.restore (backupClusterName is not set)"
    s3 = backup.s3 if backup is not None else None
    if policy.storage_type != "S3" or s3 is None or not s3.s3_bucket:
        storage_type = policy.storage_type or "PersistentVolume"
        return None, f"spec.restore ({storage_type} is not supported; use S3 and set spec.backup.s3)"
    prefix = _prefix(s3, resource, policy.backup_cluster_name)
    return InitialRestore(destination=Destination(bucket=s3.s3_bucket, prefix=prefix, secret_name=s3.aws_secret)), ""


def _prefix(s3: S3Source, resource: CustomResource, cluster: str) -> str:
    return "/".join(p for p in ((s3.prefix or "").strip("/"), "v1", resource.metadata.namespace, cluster) if p)


def shape_status(status: JsonMapping) -> JsonDict:
    """Convert a v1 status to the v1beta1 format. Conditions keep their additional `status` and `message`."""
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
    # Conditions written by coreos/etcd-operator survive a rejected spec, and only have transitionTime.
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
    categories=("triad",),
    columns=CLUSTER_COLUMNS,
    to_hub=to_hub,
    preserve_unknown=True,
    legacy=CLUSTER_API,
    container_resources={"StatefulSet": "spec.pod.resources"},
    accepted_spec="status",
    live_status=("size", "members"),
    doc="An etcd cluster in the original API of coreos/etcd-operator.",
    revision=3,
    readiness=CLUSTER_READINESS,
)
