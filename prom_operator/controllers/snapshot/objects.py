"""The Jobs and CronJobs that take snapshots: one for each shard, beside its first replica. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from common.kube.objects import ObjectMeta
from common.snapshot.api import Destination
from common.snapshot.jobs import SECRETS_DIRECTORY, JobTemplate, SecretMount
from common.snapshot.observation import ON_DEMAND_LABEL, SCHEDULE_LABEL
from common.workload import names as common_names
from common.workload.manifests import owner_reference
from prom_operator.api.v1_snapshot import KIND, PrometheusSnapshotSpec, shard_name
from prom_operator.controllers.prometheus.objects.arguments import DATA_DIR, route_prefix
from prom_operator.controllers.snapshot.observation import SnapshotSource
from prom_operator.server import names

APPLICATION = "prometheus-snapshot"
"""The label that keeps these pods out of the Service and the count of servers."""
DEADLINE_SECONDS = 21600.0
"""After which a run is ended: a terabyte at 50 MB a second."""
S3_DIR = f"{SECRETS_DIRECTORY}/s3"


def key_prefix(destination: Destination, namespace: str, name: str) -> str:
    """What keys begin with: as is asked for, else by the namespace and name of the Prometheus."""
    return (destination.prefix or f"{namespace}/{name}").strip("/")


def snapshot_task(source: SnapshotSource, owner: ObjectMeta, spec: PrometheusSnapshotSpec) -> JobTemplate:
    """One run for one shard."""
    secret = spec.destination.secret_name
    secrets = {"s3": SecretMount(secret)} if secret else {}
    prometheus = source.replica.spec
    pod_patch = source.replica.pod_patch("snapshot", secrets)
    pod_patch["spec"]["affinity"] = source.replica.affinity
    return JobTemplate(
        program="snapshot",
        namespace=owner.namespace,
        labels=job_labels(owner.name, source.replica.shard, scheduled=spec.schedule is not None),
        owner=owner_reference(KIND.resource, owner),
        image=source.image,
        arguments=["prom_operator", "snapshot", *arguments(source, owner, spec)],
        secrets=secrets,
        longest=DEADLINE_SECONDS,
        pod_template={
            "spec": {"tolerations": prometheus.tolerations, "imagePullSecrets": prometheus.image_pull_secrets}
        },
        more=pod_patch,
    )


def job_labels(name: str, shard: int, *, scheduled: bool) -> dict[str, str]:
    """By these the result finds its way back to the PrometheusSnapshot."""
    labels = common_names.labels(names.OPERATOR, APPLICATION, KIND.key, name)
    return labels | ({SCHEDULE_LABEL: shard_name(shard)} if scheduled else {ON_DEMAND_LABEL: name})


def arguments(source: SnapshotSource, owner: ObjectMeta, spec: PrometheusSnapshotSpec) -> list[str]:
    """The program's options; program.py reads them. Secrets are files: never here, where everybody may see them."""
    destination, keep, replica, meta = spec.destination, spec.retention, source.replica, source.meta
    service = replica.spec.service_name or names.SERVER.governing_service
    scheme = "https" if replica.spec.web is not None and replica.spec.web.tls_config is not None else "http"
    prefix = f"{key_prefix(destination, meta.namespace, meta.name)}/{shard_name(replica.shard)}"
    configured: Mapping[str, Any] = {
        "url": f"{scheme}://{replica.pod}.{service}.{meta.namespace}.svc:9090{route_prefix(replica.spec)}",
        "data": DATA_DIR,
        **bucket_flags(destination),
        "prefix": prefix,
        "shard": replica.shard,
        "owner-uid": meta.uid,
        "owner": f"{meta.namespace}/{meta.name}",
        "volume-uid": source.volume_uid or None,
        "label": owner.name,
        "schedule": owner.name if spec.schedule is not None else None,
        "keep": keep.count,
        "max-age": keep.oldest,
        "longest": round(DEADLINE_SECONDS),
    }
    return format_flags(configured, destination)


def bucket_flags(destination: Destination) -> dict[str, str | None]:
    """The options of a bucket."""
    return {
        "bucket": destination.bucket,
        "s3-endpoint": destination.endpoint,
        "region": destination.region,
        "credentials": S3_DIR if destination.secret_name else None,
    }


def format_flags(configured: Mapping[str, Any], destination: Destination) -> list[str]:
    """As words of a command line."""
    flags = ["--path-style"] if destination.path_style else []
    return [f"--{option}={value}" for option, value in configured.items() if value is not None] + flags
