"""Prometheus's part of `triad backup`, `backups` and `restore`."""

from __future__ import annotations

import msgspec

from common.sdk import Key, ObjectMeta
from common.sdk.backups import without_empty
from common.sdk.cli import (
    Api,
    Backup,
    CommandError,
    JobPod,
    Object,
    Place,
    RestoreRequest,
    Row,
    Subject,
    destination_fields,
)
from common.sdk.rehearsal import detach_claim, detach_volumes, nested_mapping
from common.sdk.resources import decode_spec
from common.sdk.workload import standard_labels, without_fixed_ids
from prom_operator.api import v1, v1_snapshot
from prom_operator.backup.analyze import blocker
from prom_operator.backup.observation import SnapshotObservation
from prom_operator.prometheus.replica import Replica, volume_blocker
from prom_operator.server import names


class PrometheusBackups(Backup):
    """One snapshot for each shard, under a prefix that they share."""

    CLUSTER_KINDS = (v1.KIND,)
    SNAPSHOT_KIND = v1_snapshot.KIND
    APPLICATION = "prometheus"
    COPY_ISOLATION = "it gets none of its queries, and does not scrape, evaluate rules, write remotely or upload"

    def detach(self, spec: Object) -> list[str]:
        """Give the new server its own volumes."""
        claim = nested_mapping(spec, "storage", "volumeClaimTemplate", "spec")
        return [*detach_claim(claim, "spec.storage.volumeClaimTemplate.spec"), *detach_volumes(spec, "spec")]

    def own_places(self, api: Api, subject: Subject) -> list[Place]:
        """Return none: schedules are PrometheusSnapshots."""
        return []

    def job_pod(self, subject: Subject, place: Place, assigned_uids: bool) -> JobPod:
        """Return what a snapshot Job inherits from the first replica, without its volume."""
        labels = standard_labels(
            names.OPERATOR, names.SNAPSHOT_APPLICATION, v1_snapshot.KIND.key, place.resource_name[:63] or subject.name
        )
        if subject.resource is None:
            return JobPod(labels, without_fixed_ids({}) if assigned_uids else {}, place.jobs)
        replica = Replica(subject.name, subject.resource.spec, assigned_uids=assigned_uids)
        return JobPod(labels, replica.pod_template, place.jobs)

    def snapshot_fields(self, subject: Subject, place: Place) -> Object:
        """Return the Job settings that go with the destination, unless the server does not allow snapshots."""
        observed = SnapshotObservation(
            key=Key(v1_snapshot.KIND.key, subject.namespace, ""),
            meta=ObjectMeta(name=""),
            status={},
            spec=v1_snapshot.PrometheusSnapshotSpec(prometheus_name=subject.name, destination=place.destination),
            prometheus=subject.resource.spec if subject.resource else None,
        )
        if (reason := blocker(observed)) is not None:
            raise CommandError(f"{reason.message}.")
        return _job_fields(place)

    def restore_fields(self, request: RestoreRequest) -> Object:
        """Select the snapshots that were shown. A restore always creates a Prometheus."""
        spec = _template(request)
        if (reason := volume_blocker(request.target, spec)) is not None:
            raise CommandError(f"{reason.message}.")
        shards = len({snapshot.key.rpartition("/")[0] for snapshot in request.snapshots})  # each has a folder
        if max(1, spec.shards) != shards:
            raise CommandError(f"The snapshot needs spec.shards: {shards}. Give such a manifest with -f.")
        destination = destination_fields(request.place.destination, prefix=request.snapshots[0].prefix)
        if len(request.snapshots) > shards:
            recovery = {"sources": _sources(request, destination)}
            return {"source": {"destination": destination}, "recovery": recovery, **_job_fields(request.place)}
        keys = [snapshot.key for snapshot in request.snapshots]
        return {"source": {"destination": destination, "keys": keys}, **_job_fields(request.place)}

    def restore_effects(self, api: Api, request: RestoreRequest) -> list[Row]:
        """Say for how long the new server keeps the samples."""
        spec = _template(request)
        retention = " or ".join(filter(None, (spec.retention, spec.retention_size))) or "24h"
        if request.target != request.subject.name:
            return [("Retention", f"unlimited; only a replacement deletes the samples that exceed {retention}")]
        return [("Retention", f"{retention}; the new server deletes the restored samples that exceed it")]


BACKUP = PrometheusBackups()


def _template(request: RestoreRequest) -> v1.PrometheusSpec:
    spec: v1.PrometheusSpec = decode_spec(v1.KIND, request.template)[0]
    return spec


def _sources(request: RestoreRequest, destination: Object) -> list[Object]:
    """Name each server up to its last snapshot that was shown, so that the Jobs combine the same ones."""
    ends = {one.owner_uid: one.time for one in sorted(request.snapshots, key=lambda one: one.taken)}
    sources = ({"destination": destination, "ids": [uid] if uid else [], "until": end} for uid, end in ends.items())
    return list(sources)[::-1]


def _job_fields(place: Place) -> Object:
    return without_empty({"jobs": without_empty(msgspec.to_builtins(place.jobs))})
