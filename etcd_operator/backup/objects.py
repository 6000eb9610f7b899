"""Builds the Jobs that take snapshots."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import Destination, JobSettings, Key, Retention
from common.sdk.backups import (
    ON_DEMAND_LABEL,
    SCHEDULE_LABEL,
    SECRETS_DIRECTORY,
    JobTemplate,
    Manifest,
    SecretMount,
    build_job,
    connection_options,
    default_destination,
    format_args,
    key_prefix,
    lineage_options,
    s3_mounts,
    with_container_user,
    without_empty,
)
from common.sdk.recovery import with_carried_out
from common.sdk.resources import PasswordSource
from common.sdk.workload import standard_labels
from etcd_operator.api import coreos_v1beta1
from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.api.v1_stream import EtcdSchedule
from etcd_operator.auth.observation import ROOT
from etcd_operator.backup.result import KeyStyle
from etcd_operator.cluster.observation import Observation
from etcd_operator.maintenance.quota import ETCD_QUOTA_BYTES, quota_bytes
from etcd_operator.restore.lineage import ignored_promotion
from etcd_operator.tls.objects import client_service_host
from etcd_operator.tls.observation import Credentials, TlsObservation
from etcd_operator.volumes.size import grown_bytes
from etcd_operator.workload.names import CONTAINER, OPERATOR

SNAPSHOT_APPLICATION = "etcd-snapshot"
"""The application label, which keeps these pods out of the Services and the member count."""
DEFAULT_TIMEOUT_SECONDS = 7200.0
"""Enough for 8 GiB, etcd's suggested maximum database size, at 1.2 MB per second."""
TLS_DIR = f"{SECRETS_DIRECTORY}/tls"
LOGIN_DIR = f"{SECRETS_DIRECTORY}/login"


class SnapshotSource(Struct, frozen=True, kw_only=True):
    """The cluster to snapshot, how to connect to it, and the settings of the Job's pods."""

    key: Key
    """The resource that is reconciled when the Job changes: the cluster, if the operator manages it."""
    owner: Mapping[str, object]
    uid: str
    """Identifies the cluster in the bucket."""
    lineage: Mapping[str, object] = {}
    """The options that say where its data came from."""
    endpoints: tuple[str, ...]
    tls_secret: str = ""
    tls_keys: tuple[str, ...] = ()
    """The keys of the TLS Secret to mount; all of them if empty."""
    server_name: str = ""
    """The name to verify in the members' certificates, instead of the host that is dialed."""
    image: str
    pod_template: Mapping[str, object] = {}
    """The members' pod template, from which the Job inherits its user, identity and placement."""
    settings: JobSettings = JobSettings()
    password: PasswordSource | None = None
    """The password to log in with, unless the certificate is enough."""


class SnapshotOptions(Struct, frozen=True, kw_only=True):
    """The destination, naming and retention of a snapshot or a schedule."""

    destination: Destination
    prefix: str
    style: KeyStyle = "plain"
    schedule: str = ""
    """Empty for an on-demand snapshot."""
    resource_name: str = ""
    """The name of the EtcdSnapshot, if there is one."""
    retention: Retention = Retention()
    continuous: bool = False
    longest: float = DEFAULT_TIMEOUT_SECONDS


def snapshot_task(source: SnapshotSource, options: SnapshotOptions) -> JobTemplate:
    """Return the Job template for one snapshot run."""
    key = source.key
    labels = standard_labels(OPERATOR, SNAPSHOT_APPLICATION, key.kind, key.name)
    return JobTemplate(
        program="snapshot",
        namespace=key.namespace,
        labels=labels | without_empty({SCHEDULE_LABEL: options.schedule, ON_DEMAND_LABEL: options.resource_name}),
        owner=source.owner,
        image=source.image,
        arguments=["etcd_operator", "snapshot", *format_args(_command_options(source, options))],
        secrets=s3_mounts(options.destination) | client_mounts(source),
        longest=options.longest,
        pod_template=with_container_user(source.pod_template, CONTAINER),
        settings=source.settings,
        location=options.destination,
    )


def client_mounts(source: SnapshotSource) -> dict[str, SecretMount]:
    """Return the Secrets with which a Job connects to the cluster."""
    tls = {"tls": SecretMount(source.tls_secret, source.tls_keys)} if source.tls_secret else {}
    login = {"login": SecretMount(source.password.name, (source.password.key,))} if source.password else {}
    return tls | login


def client_options(source: SnapshotSource) -> dict[str, object]:
    """Return the options with which a Job connects to the cluster."""
    return {
        "endpoint": list(source.endpoints),
        "tls": TLS_DIR if source.tls_secret else None,
        "tls-server-name": source.server_name or None,
        "user": ROOT if source.password else None,
        "password-file": f"{LOGIN_DIR}/{source.password.key}" if source.password else None,
    }


def _command_options(source: SnapshotSource, options: SnapshotOptions) -> dict[str, object]:
    """Return the options that backup/jobs/backup.py parses."""
    return {
        **client_options(source),
        "bucket": options.destination.name,
        "prefix": options.prefix,
        "style": options.style,
        **connection_options(options.destination),
        "owner-uid": source.uid,
        "owner": f"{source.key.namespace}/{source.key.name}",
        **source.lineage,
        "schedule": options.schedule or None,
        "keep": options.retention.count,
        "max-age": options.retention.oldest,
        "continuous": options.continuous,
        "longest": round(source.settings.deadline(options.longest)),
        "path-style": options.destination.path_style,
    }


def snapshot_job(observed: Observation, name: str, destination: Destination | None = None) -> Manifest | None:
    """Return a snapshot Job for `destination` or the first schedule's destination, or None if there is neither.

    Jobs are immutable, so apply it only while `observed.snapshots.run(name)` is None.
    """
    place = destination or default_destination(observed.spec.snapshots)
    if place is None:
        return None
    return build_job(name, snapshot_task(observed_source(observed), snapshot_options(observed.key, place)))


def scheduled_task(observed: Observation, schedule: EtcdSchedule) -> JobTemplate:
    """Return the Job of a schedule."""
    return snapshot_task(observed_source(observed), snapshot_options(observed.key, schedule.destination, schedule))


def snapshot_options(
    key: Key, destination: Destination, schedule: EtcdSchedule | None = None, resource_name: str = ""
) -> SnapshotOptions:
    """Return the options for a schedule or an on-demand snapshot."""
    prefix = key_prefix(destination, key.namespace, key.name)
    if schedule is None:
        return SnapshotOptions(destination=destination, prefix=prefix, resource_name=resource_name)
    # coreos v1beta1 clusters keep the keys that their users expect.
    style: KeyStyle = "2017" if key.kind == coreos_v1beta1.KIND.key else "plain"
    return SnapshotOptions(
        destination=destination,
        prefix=prefix,
        style=style,
        schedule=schedule.name,
        retention=schedule.retention,
        continuous=schedule.continuous,
    )


def observed_source(observed: Observation) -> SnapshotSource:
    """Return how a Job reaches the observed cluster."""
    key = observed.key
    uid = observed.meta.uid
    image = observed.snapshots.image
    source = cluster_source(key, uid, observed.spec, observed.tls, observed.credentials, image, observed.owner)
    return replace(source, password=observed.auth.login, lineage=history_options(observed))


def history_options(observed: Observation) -> dict[str, object]:
    """Return the options that give a cluster's snapshots their place in the lineage, and the quota to protect."""
    state = replace(observed.recovery_state, history=observed.history)
    annotations = observed.meta.annotations
    quota = quota_bytes(observed.spec, observed.record.default_quota if observed.record is not None else 0)
    recorded_id = observed.record.cluster_id if observed.record is not None else 0
    cluster_id = observed.cluster_id if observed.has_quorum else recorded_id
    return {
        "cluster-id": f"{cluster_id:x}" if cluster_id else None,
        "quota-bytes": None if quota in (0, ETCD_QUOTA_BYTES) else quota,
        "former-owner": list(state.former_owners(observed.meta.uid)),
        "ignore-promotion": ignored_promotion(observed) or None,
        **lineage_options(annotations, with_carried_out(state.history.ancestry, observed.meta), grown_bytes(observed)),
    }


def cluster_source(
    key: Key,
    uid: str,
    spec: EtcdClusterSpec,
    tls: TlsObservation,
    credentials: Credentials | None,
    image: str,
    owner: Mapping[str, object],
) -> SnapshotSource:
    """Return how a Job reaches the cluster with this key and UID."""
    tls_config = tls.config
    named = credentials.server_name if credentials is not None else client_service_host(key)
    # If the members require no client certificate, the Job needs only the CA.
    only_trust = (tls.keys_of("server").ca_bundle,) if tls_config.server and not tls_config.client else ()
    suffix = f".{spec.cluster_domain.strip('.')}" if spec.cluster_domain else ""
    return SnapshotSource(
        key=key,
        owner=owner,
        uid=uid,
        endpoints=(f"{tls_config.client_scheme}://{client_service_host(key)}{suffix}:{CLIENT_PORT}",),
        tls_secret=tls_config.client or tls_config.server,
        tls_keys=only_trust,
        server_name=named if tls_config.server else "",
        image=image,
        pod_template=spec.pod_template,
        settings=spec.jobs,
    )
