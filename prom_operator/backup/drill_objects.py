"""The CronJob that restores a shard to a temporary volume, starts Prometheus on it, and queries it. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import JsonMapping, Manifest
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
from common.sdk.workload import find_container, owner_reference, standard_labels
from prom_operator.api.v1_restore import RecoverySource
from prom_operator.api.v1_snapshot import KIND, shard_name
from prom_operator.backup.objects import DEADLINE_SECONDS
from prom_operator.backup.observation import SnapshotObservation, SnapshotSource
from prom_operator.prometheus.arguments import DATA_DIR
from prom_operator.prometheus.replica import DATA_VOLUME
from prom_operator.restore.sources import with_sources
from prom_operator.server import names

TTL_SECONDS = 900
"""A finished pod keeps its volume."""
_RESTORE = "restore"
_ADDRESS = "127.0.0.1:9090"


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
    job["template"] = _with_check(job["template"], observed.containers[shard])
    return manifest


def _restore_task(observed: SnapshotObservation, source: SnapshotSource) -> JobTemplate:
    replica = source.replica
    destination = observed.spec.destination
    prefix = key_prefix(destination, source.meta.namespace, source.meta.name)
    labels = standard_labels(names.OPERATOR, names.RESTORE_APPLICATION, KIND.key, observed.key.name)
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
        program=_RESTORE,
        namespace=observed.key.namespace,
        labels={**labels, SCHEDULE_LABEL: shard_name(replica.shard)},
        owner=owner_reference(KIND.resource, observed.meta),
        image=source.image,
        arguments=["prom_operator", _RESTORE, *format_args(options)],
        secrets=s3_mounts(destination),
        longest=DEADLINE_SECONDS,
        pod_template=replica.pod_template,
        pod_patch=replica.pod_patch(_RESTORE, {"volumes": [_temporary_volume(source)]}),
        settings=observed.spec.jobs,
        location=destination,
    )
    return with_sources(task, [RecoverySource(destination=replace(destination, prefix=prefix))])


def _temporary_volume(source: SnapshotSource) -> Manifest:
    """An emptyDir could fill the node's own disk. The template's selector and data source are the server's alone."""
    template = source.replica.pvc_template["spec"]
    size = source.grown_bytes or source.replica.volume_bytes
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": str(size)}}}
    if storage_class := template.get("storageClassName"):
        spec["storageClassName"] = storage_class
    return {"name": DATA_VOLUME, "ephemeral": {"volumeClaimTemplate": {"spec": spec}}}


def _with_check(pod: Manifest, original: JsonMapping) -> Manifest:
    """Make the restore an init container, followed by a server like the `original` container, and by the queries."""
    restore = find_container(pod, _RESTORE)
    mounts = [mount for mount in restore["volumeMounts"] if mount["name"] == DATA_VOLUME]
    server = {
        "name": names.SERVER.container,
        "image": original.get("image"),
        "restartPolicy": "Always",  # a sidecar, which stops when the queries are done
        "args": [
            "--config.file=/dev/null",
            f"--storage.tsdb.path={DATA_DIR}",
            "--storage.tsdb.retention.time=100y",
            f"--web.listen-address={_ADDRESS}",
            *(flag for flag in original.get("args") or () if flag.endswith("allow-overlapping-blocks")),
        ],
        "resources": original.get("resources") or {},
        "securityContext": restore["securityContext"],
        "volumeMounts": mounts,
    }
    arguments = ["prom_operator", "drill", f"--data={DATA_DIR}", f"--url=http://{_ADDRESS}"]
    check = {**restore, "name": "drill", "args": arguments, "volumeMounts": mounts}
    spec = pod["spec"]
    containers = {
        "initContainers": [*spec.get("initContainers", ()), restore, server],
        "containers": [check if container["name"] == _RESTORE else container for container in spec["containers"]],
    }
    return {**pod, "spec": {**spec, **containers}}
