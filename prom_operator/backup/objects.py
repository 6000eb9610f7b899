"""The snapshot Jobs and CronJobs: each runs on the node of the replica that it reads. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from common.sdk.backups import (
    ON_DEMAND_LABEL,
    SCHEDULE_LABEL,
    JobTemplate,
    bucket_options,
    format_args,
    key_prefix,
    lineage_options,
    s3_mounts,
)
from common.sdk.workload import owner_reference, standard_labels
from prom_operator.api.v1_snapshot import KIND, shard_name
from prom_operator.backup.observation import (
    FALLBACK,
    ROLE_LABEL,
    SERVER_UID_LABEL,
    SOURCE_LABEL,
    SnapshotObservation,
    SnapshotSource,
)
from prom_operator.prometheus.arguments import DATA_DIR
from prom_operator.prometheus.replica import Replica
from prom_operator.server import names
from prom_operator.server.volumes.job_pod import next_to_pod
from prom_operator.server.workload.pod import route_prefix

DEADLINE_SECONDS = 21600.0
"""Enough to upload a terabyte at 50 MB/s."""


def snapshot_task(
    observed: SnapshotObservation,
    source: SnapshotSource,
    peers: Sequence[SnapshotSource] = (),
    role: str = "",
    *,
    schedule: str = "",
) -> JobTemplate:
    """Return the template of a Job that reads one replica.

    It first compares the `peers`, which include its own replica and start with the chosen one. `schedule` is
    the name to store the snapshot under, if that is not the resource's.
    """
    owner = observed.meta
    spec = observed.spec
    replica = source.replica
    options = _command_options(observed, source)
    if len(peers) > 1:
        options["peer"] = [f"{peer.replica.number}={_url(peer.replica, owner.namespace)}" for peer in peers]
    if schedule:
        options["schedule"] = schedule
    if role == FALLBACK:  # two replicas may upload in the same second
        options["label"] = f"{owner.name}-replica-{replica.number}"
    labels = standard_labels(names.OPERATOR, names.SNAPSHOT_APPLICATION, KIND.key, owner.name)
    labels |= {ON_DEMAND_LABEL: owner.name} if spec.schedule is None else {SCHEDULE_LABEL: shard_name(replica.shard)}
    labels[SOURCE_LABEL] = f"{shard_name(replica.shard)}-replica-{replica.number}"
    labels[SERVER_UID_LABEL] = source.meta.uid
    if role:
        labels[ROLE_LABEL] = role
    return JobTemplate(
        program="snapshot",
        namespace=owner.namespace,
        labels=labels,
        owner=owner_reference(KIND.resource, owner),
        image=source.image,
        arguments=["prom_operator", "snapshot", *format_args(options)],
        secrets=s3_mounts(spec.destination),
        longest=DEADLINE_SECONDS,
        pod_template=replica.pod_template,
        pod_patch=replica.pod_patch("snapshot", {"affinity": next_to_pod(replica.pod)}, read_only=True),
        settings=spec.jobs,
        location=spec.destination,
    )


def _url(replica: Replica, namespace: str) -> str:
    service = replica.spec.service_name or names.SERVER.governing_service
    scheme = "https" if replica.spec.web is not None and replica.spec.web.tls_config is not None else "http"
    return f"{scheme}://{replica.pod}.{service}.{namespace}.svc:9090{route_prefix(replica.spec)}"


def _command_options(observed: SnapshotObservation, source: SnapshotSource) -> dict[str, object]:
    """The options that backup/jobs/backup.py reads."""
    owner = observed.meta
    spec = observed.spec
    destination = spec.destination
    replica = source.replica
    meta = source.meta
    chosen = observed.sources[replica.shard]
    volumes = {other.volume_uid for other in (chosen, *chosen.others)} - {"", source.volume_uid}
    prefix = f"{key_prefix(destination, meta.namespace, meta.name)}/{shard_name(replica.shard)}"
    return {
        "url": _url(replica, meta.namespace),
        "data": DATA_DIR,
        **bucket_options(destination),
        "prefix": prefix,
        "shard": replica.shard,
        "owner-uid": meta.uid,
        "owner": f"{meta.namespace}/{meta.name}",
        "volume-uid": source.volume_uid or None,
        "label": owner.name,
        "schedule": owner.name if spec.schedule is not None else None,
        "keep": spec.retention.count,
        "max-age": spec.retention.oldest,
        "longest": round(spec.jobs.deadline(DEADLINE_SECONDS)),
        "path-style": destination.path_style,
        "peer-volume-uid": sorted(volumes),
        "shards": observed.shard_count,
        "format": spec.format,
        **lineage_options({**meta.annotations, **owner.annotations}, observed.ancestry, chosen.grown_bytes),
    }
