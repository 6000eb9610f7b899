"""Builds the Jobs and CronJobs that take snapshots."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from msgspec import Struct

from common.control.key import Key
from common.snapshot.api import Destination, Retention, SnapshotSchedule
from common.snapshot.arguments import (
    connection_options,
    default_destination,
    format_args,
    key_prefix,
    s3_mounts,
    without_empty,
)
from common.snapshot.jobs import (
    SECRETS_DIRECTORY,
    JobTemplate,
    Manifest,
    SecretMount,
    build_cron_job,
    build_job,
    cron_job_name,
)
from common.snapshot.observation import ON_DEMAND_LABEL, SCHEDULE_LABEL
from common.workload import names
from common.workload.manifests import owner_reference
from etcd_operator.api import coreos_v1beta1
from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.objects.names import OPERATOR
from etcd_operator.objects.tls import client_service_host
from etcd_operator.observation.backup_result import KeyStyle
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.tls import Credentials, TlsObservation

SNAPSHOT_APPLICATION = "etcd-snapshot"
"""The label that keeps these pods out of the Services and the count of members."""
DEFAULT_TIMEOUT_SECONDS = 7200.0
"""After which a run is ended: a database of 8 GiB, the most that etcd is made for, at 1.2 MB a second."""
TLS_DIR = f"{SECRETS_DIRECTORY}/tls"


class SnapshotSource(Struct, frozen=True, kw_only=True):
    """Whose snapshot it is, how its members are reached, and what its pods need to run."""

    key: Key
    """Of the resource that hears of the Job: the cluster, where it is one of ours."""
    operator: str
    owner: Mapping[str, Any]
    """Owner reference: what the Job goes with."""
    uid: str
    """Stands for the cluster in the bucket."""
    endpoints: tuple[str, ...]
    tls_secret: str = ""
    tls_keys: tuple[str, ...] = ()
    """What of it the program sees; all if none is named."""
    server_name: str = ""
    """What members' certificates are asked for, in place of the names that they are dialled by."""
    image: str
    pod_template: Mapping[str, Any] = {}
    """The members': the Job's pods tolerate and pull what they do."""


class SnapshotOptions(Struct, frozen=True, kw_only=True):
    """What one run, or each run of a schedule, is to do."""

    destination: Destination
    prefix: str
    style: KeyStyle = "plain"
    schedule: str = ""
    """Name of the schedule; empty for a single one."""
    resource_name: str = ""
    """Name of the resource by hand."""
    retention: Retention = Retention()
    longest: float = DEFAULT_TIMEOUT_SECONDS


def snapshot_task(source: SnapshotSource, options: SnapshotOptions) -> JobTemplate:
    """One run."""
    key = source.key
    labels = names.labels(source.operator, SNAPSHOT_APPLICATION, key.kind, key.name)
    tls = {"tls": SecretMount(source.tls_secret, source.tls_keys)} if source.tls_secret else {}
    return JobTemplate(
        program="snapshot",
        namespace=key.namespace,
        labels=labels | without_empty({SCHEDULE_LABEL: options.schedule, ON_DEMAND_LABEL: options.resource_name}),
        owner=source.owner,
        image=source.image,
        arguments=["etcd_operator", "snapshot", *format_args(_command_options(source, options))],
        secrets=s3_mounts(options.destination) | tls,
        longest=options.longest,
        pod_template=source.pod_template,
    )


def _command_options(source: SnapshotSource, options: SnapshotOptions) -> dict[str, object]:
    """The options that jobs/backup.py reads."""
    return {
        "endpoint": list(source.endpoints),
        "tls": TLS_DIR if source.tls_secret else None,
        "tls-server-name": source.server_name or None,
        "bucket": options.destination.bucket,
        "prefix": options.prefix,
        "style": options.style,
        **connection_options(options.destination),
        "owner-uid": source.uid,
        "owner": f"{source.key.namespace}/{source.key.name}",
        "schedule": options.schedule or None,
        "keep": options.retention.count,
        "max-age": options.retention.oldest,
        "longest": round(options.longest),
        "path-style": options.destination.path_style,
    }


def snapshot_job(observed: Observation, name: str, destination: Destination | None = None) -> Manifest | None:
    """A Job that takes one snapshot of this cluster, under a name of the caller's.

    To be applied while `seen.snapshots.run(name)` is None, and never again: a Job cannot be changed. What became of it
    stands there. Without a destination it goes to where the first schedule puts its own; None where there is none.
    """
    place = destination or default_destination(observed.spec.snapshots)
    if place is None:
        return None
    return build_job(name, snapshot_task(observed_source(observed), snapshot_options(observed.key, place)))


def snapshot_cron_job(observed: Observation, schedule: SnapshotSchedule) -> Manifest:
    """The CronJob of a schedule."""
    options = snapshot_options(observed.key, schedule.destination, schedule)
    name = cron_job_name(observed.key.name, schedule.name)
    return build_cron_job(
        name, snapshot_task(observed_source(observed), options), schedule.schedule, suspend=schedule.suspend
    )


def snapshot_options(
    key: Key, destination: Destination, schedule: SnapshotSchedule | None = None, resource_name: str = ""
) -> SnapshotOptions:
    """What a run is to do."""
    prefix = key_prefix(destination, key.namespace, key.name)
    if schedule is None:
        return SnapshotOptions(destination=destination, prefix=prefix, resource_name=resource_name)
    return SnapshotOptions(
        destination=destination, prefix=prefix, style=key_style(key), schedule=schedule.name,
        retention=schedule.retention,
    )  # fmt: skip


def key_style(key: Key) -> KeyStyle:
    """How those of a schedule are named: users of the first type know where their backups are."""
    return "2017" if key.kind == coreos_v1beta1.KIND.key else "plain"


def observed_source(observed: Observation) -> SnapshotSource:
    """How the cluster is reached."""
    owner, image = owner_reference(observed.resource, observed.meta), observed.snapshots.image
    key, uid = observed.key, observed.meta.uid
    return cluster_source(key, uid, observed.spec, observed.tls, observed.credentials, image, owner)


def cluster_source(
    key: Key,
    uid: str,
    spec: EtcdClusterSpec,
    tls: TlsObservation,
    credentials: Credentials | None,
    image: str,
    owner: Mapping[str, Any],
) -> SnapshotSource:
    """Return how a Job reaches the cluster with this key and UID."""
    tls_config = tls.config
    named = credentials.server_name if credentials is not None else client_service_host(key)
    # Where members ask for no certificate, all that a Job needs is whom to trust.
    only_trust = (tls.keys_of("server").authorities,) if tls_config.server and not tls_config.client else ()
    suffix = f".{spec.cluster_domain.strip('.')}" if spec.cluster_domain else ""
    return SnapshotSource(
        key=key,
        operator=OPERATOR,
        owner=owner,
        uid=uid,
        endpoints=(f"{tls_config.client_scheme}://{client_service_host(key)}{suffix}:{CLIENT_PORT}",),
        tls_secret=tls_config.client or tls_config.server,
        tls_keys=only_trust,
        server_name=named if tls_config.server else "",
        image=image,
        pod_template=spec.pod_template,
    )
