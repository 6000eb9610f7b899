"""The CronJob that restores a shard to a temporary volume, starts Prometheus on it, and queries it. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Manifest
from common.sdk.backups import (
    SCHEDULE_LABEL,
    JobTemplate,
    bucket_options,
    build_cron_job,
    drill_name,
    format_args,
    key_prefix,
    s3_mounts,
)
from common.sdk.workload import owner_reference, standard_labels
from prom_operator.api.v1_restore import RecoverySource
from prom_operator.api.v1_snapshot import KIND, shard_name
from prom_operator.backup.objects import DEADLINE_SECONDS
from prom_operator.backup.observation import SnapshotObservation, SnapshotSource
from prom_operator.prometheus.arguments import DATA_DIR
from prom_operator.restore.scratch_server import RESTORE, TTL_SECONDS, temporary_volume, with_server
from prom_operator.restore.sources import with_sources
from prom_operator.server import names


def drill_cron_job(observed: SnapshotObservation, source: SnapshotSource, *, suspend: bool) -> Manifest:
    """Return the CronJob of a shard that has a StatefulSet."""
    spec = observed.spec
    shard = source.replica.shard
    name = drill_name(observed.key.name, shard_name(shard))
    task = _restore_task(observed, source)
    manifest = build_cron_job(name, task, spec.drill or "", suspend=suspend, time_zone=spec.time_zone)
    manifest["spec"] |= {"successfulJobsHistoryLimit": 1, "failedJobsHistoryLimit": 1}
    job = manifest["spec"]["jobTemplate"]["spec"]
    job["ttlSecondsAfterFinished"] = TTL_SECONDS
    job["template"] = with_server(job["template"], observed.containers[shard], ["drill"])
    return manifest


def _restore_task(observed: SnapshotObservation, source: SnapshotSource) -> JobTemplate:
    replica = source.replica
    destination = observed.spec.destination
    prefix = key_prefix(destination, source.meta.namespace, source.meta.name)
    labels = standard_labels(names.OPERATOR, names.RESTORE_APPLICATION, KIND.key, observed.key.name)
    size = source.grown_bytes or replica.volume_bytes
    options = {
        "data": DATA_DIR,
        **bucket_options(destination),
        "prefix": prefix,
        "shard": replica.shard,
        "shards": observed.shard_count,
        "schedule": observed.key.name,
        "owner-uid": source.meta.uid,
        "retention": replica.retention_seconds,
        "no-hold": True,
        "path-style": destination.path_style,
    }
    task = JobTemplate(
        program=RESTORE,
        namespace=observed.key.namespace,
        labels={**labels, SCHEDULE_LABEL: shard_name(replica.shard)},
        owner=owner_reference(KIND.resource, observed.meta),
        image=source.image,
        arguments=["prom_operator", RESTORE, *format_args(options)],
        secrets=s3_mounts(destination),
        longest=DEADLINE_SECONDS,
        pod_template=replica.pod_template,
        pod_patch=replica.pod_patch(RESTORE, {"volumes": [temporary_volume(replica, size)]}),
        settings=observed.spec.jobs,
        location=destination,
    )
    return with_sources(task, [RecoverySource(destination=replace(destination, prefix=prefix))])
