"""The snapshot Jobs and CronJobs: one per shard, on the node of its first replica. Pure."""

from __future__ import annotations

from common.sdk import ObjectMeta
from common.snapshot.arguments import bucket_options, format_args, key_prefix, s3_mounts
from common.snapshot.jobs import JobTemplate
from common.snapshot.observation import ON_DEMAND_LABEL, SCHEDULE_LABEL
from common.workload import names as common_names
from common.workload.manifests import owner_reference
from prom_operator.api.v1_snapshot import KIND, PrometheusSnapshotSpec, shard_name
from prom_operator.controllers.prometheus.objects.arguments import DATA_DIR
from prom_operator.controllers.snapshot.observation import SnapshotSource
from prom_operator.server import names
from prom_operator.server.objects.job_pod import next_to_pod
from prom_operator.server.objects.pod import route_prefix

DEADLINE_SECONDS = 21600.0
"""Enough to upload a terabyte at 50 MB/s."""


def snapshot_task(source: SnapshotSource, owner: ObjectMeta, spec: PrometheusSnapshotSpec) -> JobTemplate:
    """Return the template of the snapshot Job for one shard."""
    replica, secrets = source.replica, s3_mounts(spec.destination)
    labels = common_names.labels(names.OPERATOR, names.SNAPSHOT_APPLICATION, KIND.key, owner.name)
    labels |= {ON_DEMAND_LABEL: owner.name} if spec.schedule is None else {SCHEDULE_LABEL: shard_name(replica.shard)}
    return JobTemplate(
        program="snapshot",
        namespace=owner.namespace,
        labels=labels,
        owner=owner_reference(KIND.resource, owner),
        image=source.image,
        arguments=["prom_operator", "snapshot", *format_args(_command_options(source, owner, spec))],
        secrets=secrets,
        longest=DEADLINE_SECONDS,
        pod_template=replica.pod_template,
        more=replica.pod_patch("snapshot", {"affinity": next_to_pod(replica.pod)}),
        settings=spec.jobs,
        location=spec.destination,
    )


def _command_options(source: SnapshotSource, owner: ObjectMeta, spec: PrometheusSnapshotSpec) -> dict[str, object]:
    """The options that jobs/backup.py reads."""
    destination, keep, replica, meta = spec.destination, spec.retention, source.replica, source.meta
    service = replica.spec.service_name or names.SERVER.governing_service
    scheme = "https" if replica.spec.web is not None and replica.spec.web.tls_config is not None else "http"
    prefix = f"{key_prefix(destination, meta.namespace, meta.name)}/{shard_name(replica.shard)}"
    return {
        "url": f"{scheme}://{replica.pod}.{service}.{meta.namespace}.svc:9090{route_prefix(replica.spec)}",
        "data": DATA_DIR,
        **bucket_options(destination),
        "prefix": prefix,
        "shard": replica.shard,
        "owner-uid": meta.uid,
        "owner": f"{meta.namespace}/{meta.name}",
        "volume-uid": source.volume_uid or None,
        "label": owner.name,
        "schedule": owner.name if spec.schedule is not None else None,
        "keep": keep.count,
        "max-age": keep.oldest,
        "longest": round(spec.jobs.deadline(DEADLINE_SECONDS)),
        "path-style": destination.path_style,
    }
