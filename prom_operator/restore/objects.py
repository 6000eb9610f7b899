"""The PVCs of a Prometheus that does not exist yet, and the Jobs that restore to them. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import JsonMapping, Manifest
from common.sdk.backups import CREATED_BY_RESTORE, JobTemplate, bucket_options, format_args, s3_mounts
from common.sdk.recovery import is_refresh_restore
from common.sdk.workload import owner_reference, preferred_anti_affinity, standard_labels
from prom_operator.api.v1_restore import KIND, Recovery, RecoverySource
from prom_operator.backup.objects import DEADLINE_SECONDS
from prom_operator.prometheus.arguments import DATA_DIR
from prom_operator.prometheus.replica import Replica
from prom_operator.prometheus.topology import node_selector
from prom_operator.restore.observation import RestoreObservation, SnapshotLocation
from prom_operator.restore.restored_volumes import STATE_ANNOTATION, UNFINISHED
from prom_operator.restore.sources import with_sources
from prom_operator.server import names
from prom_operator.server.workload.objects import pvc_from_template

APPLICATION = names.RESTORE_APPLICATION
"""A separate application label keeps these pods out of the Service and the replica count."""


def restore_pvc(replica: Replica, observed: RestoreObservation) -> Manifest:
    """Return the PVC that the StatefulSet would create, so that it uses this one."""
    server = names.SERVER if observed.copy is None else names.COPY
    labels = server.pod_selector(replica.name, replica.shard)
    marks = {CREATED_BY_RESTORE: observed.meta.uid, STATE_ANNOTATION: UNFINISHED}
    pvc = pvc_from_template(replica.pvc_template, observed.meta.namespace, replica.pvc_name, labels, marks)
    if observed.copy is not None:  # the StatefulSet becomes its controller later
        owner = {**owner_reference(server.resource, observed.copy), "controller": False}
        pvc["metadata"]["ownerReferences"] = [owner]
    size = (observed.spec.recovery or Recovery()).volume_bytes
    if size <= replica.volume_bytes:
        return pvc
    resources = {**pvc["spec"].get("resources", {}), "requests": {"storage": str(size)}}
    return {**pvc, "spec": {**pvc["spec"], "resources": resources}}


def restore_task(
    replica: Replica, location: SnapshotLocation, observed: RestoreObservation, pod_spec: JsonMapping | None = None
) -> JobTemplate:
    """Return the template of the Job that restores one volume. Unless a key is given, it may need several snapshots."""
    owner = observed.meta
    spec = observed.spec
    prometheus = replica.spec
    recovery = spec.recovery or Recovery()
    labels = standard_labels(names.OPERATOR, APPLICATION, KIND.key, owner.name)
    nodes = node_selector(prometheus, replica.shard)
    placement = {"affinity": _anti_affinity(prometheus.affinity, labels), "nodeSelector": nodes}
    key = location.keys.get(replica.shard)
    is_refresh = observed.is_backfill and is_refresh_restore(owner)
    options = {
        "data": DATA_DIR,
        **bucket_options(location.destination),
        "prefix": location.prefix,
        "shard": replica.shard,
        "shards": max(1, prometheus.shards),
        "schedule": location.schedule or None,
        "key": key,
        # All replicas must select the same snapshot, even if a new one is taken in the meantime.
        "before": None if key else spec.source.before or owner.creation_timestamp,
        "path-style": location.destination.path_style,
        "restore-id": owner.uid,
        "replace": observed.initial,
        "retention": replica.retention_seconds if observed.new_copy is None else None,  # a copy keeps everything
        "ancestry": recovery.ancestry or None,
        "owner-uid": location.owner_uid or None,
        "no-hold": observed.copy is not None or is_refresh,  # a clone writes nothing to its source
        "only-newer": is_refresh,
    }
    task = JobTemplate(
        program="restore",
        namespace=owner.namespace,
        labels=labels,
        owner=owner_reference(KIND.resource, owner),
        image=observed.image,
        arguments=["prom_operator", "restore", *format_args(options)],
        secrets=s3_mounts(location.destination),
        longest=DEADLINE_SECONDS,
        pod_template=replica.pod_template,
        pod_patch=replica.pod_patch("restore", pod_spec or placement),
        settings=spec.jobs,
        location=location.destination,
    )
    latest = RecoverySource(destination=replace(location.destination, prefix=location.prefix))
    return task if location.keys else with_sources(task, recovery.sources or [latest])


def _anti_affinity(affinity: dict[str, object] | None, labels: dict[str, str]) -> dict[str, object]:
    """Spread the Jobs over nodes, because a volume may stay bound to the node where its Job ran."""
    return {**(affinity or {}), "podAntiAffinity": preferred_anti_affinity(labels)}
