"""Observes snapshot Jobs, drills and restores, and the search for the backups of an earlier cluster."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from common.sdk import CopyPod, CustomResource, Job, Key, ObjectMeta, ObservedSnapshots, Pod, SnapshotOutcome, World
from common.sdk.backups import (
    CREATED_BY_RESTORE,
    SCHEDULE_LABEL,
    ObservedDrill,
    ObservedDrills,
    SnapshotJobFormat,
    end_time,
    initial_restore_name,
    jobs_with_pods,
    observe_cron_jobs,
    observe_job,
    snapshot_outcome,
    with_copies,
    with_locations,
)
from common.sdk.jobs import decode_result
from common.sdk.recovery import BackupSearch, observe_search, schedule_locations
from common.sdk.resources import epoch
from common.sdk.workload import standard_labels
from es_operator.api import v1, v1_restore, v1_snapshot
from es_operator.api.snapshots import RestoreSource, SnapshotSummary
from es_operator.backup.objects import RESTORE_APPLICATION, SNAPSHOT_APPLICATION, job_pod_template, with_node_user
from es_operator.backup.observation import SnapshotEntry, SnapshotResult
from es_operator.restore.observation import RestoreReport, RestoreResult
from es_operator.workload.names import OPERATOR

ALREADY_RESTORED = "AlreadyRestored"


def _parse_snapshot_result(message: str, schedule: str) -> SnapshotOutcome[SnapshotSummary] | None:
    result = decode_result(message, SnapshotResult)
    if result is None:
        return None

    def taken(one: SnapshotEntry) -> SnapshotSummary:
        return SnapshotSummary(
            key=one.name,
            repository=result.repository,
            schedule=schedule,
            time=one.time,
            indices=one.indices,
            size=one.size,
            version=one.version,
            partial=one.partial,
        )

    return snapshot_outcome(result, taken)


SNAPSHOT_JOBS = SnapshotJobFormat(SNAPSHOT_APPLICATION, SnapshotSummary, _parse_snapshot_result)


def observe_drills(key: Key, resource: CustomResource, world: World) -> ObservedDrills:
    """Observe the cluster's restore drills, which are the restore Jobs that belong to a schedule."""
    return ObservedDrills(
        cron_jobs=observe_cron_jobs(key, world, RESTORE_APPLICATION),
        ended=tuple(
            _finished_drill(job, pods)
            for job, pods in jobs_with_pods(key, world, RESTORE_APPLICATION)
            if SCHEDULE_LABEL in job.metadata.labels and job.end is not None
        ),
        reported=resource.status.get("drill"),
    )


def _finished_drill(job: Job, pods: Sequence[Pod]) -> ObservedDrill:
    run = observe_job(job, pods, RestoreResult)
    result = run.result
    skipped = f"Skipped {'; '.join(result.skipped)}" if result.skipped else ""
    return ObservedDrill(
        name=run.name,
        started=epoch(job.metadata.creation_timestamp),
        ended=end_time(job),
        succeeded=run.succeeded,
        key=result.key,
        reason=result.reason,
        message=result.message,
        note=". ".join(filter(None, (result.verified, skipped))),
        unchecked=result.unchecked,
    )


def with_scheduled_copies(
    snapshots: ObservedSnapshots[SnapshotSummary],
    resource: CustomResource,
    hub: v1.ElasticsearchClusterSpec,
    world: World,
) -> ObservedSnapshots[SnapshotSummary]:
    """Add the copies. The nodes must be able to read what a Job writes to a PVC."""
    labels = standard_labels(OPERATOR, SNAPSHOT_APPLICATION, resource.kind.key, resource.metadata.name)
    destinations = [to for s in hub.snapshots if s.copy is not None for to in (s.destination, s.copy.destination)]
    pod = job_pod_template(hub) if destinations else {}
    for destination in destinations:
        pod = with_node_user(pod, destination)
    return with_copies(snapshots, resource, world, hub.snapshots, CopyPod("es_operator", labels, pod, hub.jobs))


def with_former_locations(
    snapshots: ObservedSnapshots[SnapshotSummary],
    resource: CustomResource,
    hub: v1.ElasticsearchClusterSpec,
    world: World,
) -> ObservedSnapshots[SnapshotSummary]:
    """Add the locations. `location_task` gives their Jobs the settings of the nodes."""
    labels = standard_labels(OPERATOR, SNAPSHOT_APPLICATION, resource.kind.key, resource.metadata.name)
    return with_locations(snapshots, resource, world, CopyPod("es_operator", labels, {}, hub.jobs))


def observe_backup_search(
    key: Key, resource: CustomResource, hub: v1.ElasticsearchClusterSpec, world: World
) -> BackupSearch:
    """The prefix without a UID covers the repositories of earlier clusters. The legacy kind has no such prefix."""
    if key.kind != v1.KIND.key:
        return BackupSearch()
    labels = standard_labels(OPERATOR, SNAPSHOT_APPLICATION, key.kind, key.name)
    pod = CopyPod("es_operator", labels, job_pod_template(hub) if hub.snapshots or hub.restore_from else {}, hub.jobs)
    locations = (
        replace(at, pod_template=with_node_user(pod.pod_template, at.destination))
        for at in schedule_locations(key, hub.snapshots, pod)
    )
    return observe_search(key, resource, world, locations, pod=lambda: pod)


def was_restored(cluster: ObjectMeta, world: World) -> bool:
    """Whether a restore into this cluster, and not into an earlier one of its name, has succeeded."""
    return bool(_successful_restores(cluster, world))


def _restores(cluster: ObjectMeta, world: World) -> list[CustomResource]:
    """A restore that has given way to the cluster's own history has brought no data."""
    restores = world.runs(v1_restore.KIND, cluster.namespace, cluster.name)
    return [restore for restore in restores if restore.condition("Succeeded").get("reason") != ALREADY_RESTORED]


def _successful_restores(cluster: ObjectMeta, world: World) -> list[CustomResource]:
    """Return them in the order of their completion."""
    succeeded = (restore for restore in _restores(cluster, world) if restore.status.get("phase") == "Succeeded")
    own = (restore for restore in succeeded if restore.status.get("completionTime", "") >= cluster.creation_timestamp)
    return sorted(own, key=lambda restore: restore.status.get("completionTime", ""))


def _initial_restore(cluster: ObjectMeta, world: World) -> CustomResource | None:
    """Return the restore for spec.restoreFrom, or the one whose template the cluster comes from."""
    if (own := world.resource(Key(v1_restore.KIND.key, cluster.namespace, initial_restore_name(cluster)))) is not None:
        return own
    restores = _restores(cluster, world)
    return next((one for one in restores if one.metadata.uid == cluster.annotations.get(CREATED_BY_RESTORE)), None)


def source_cluster_name(cluster: CustomResource, world: World) -> str:
    """Return the cluster in the same namespace whose snapshot this one was created for; empty if that is unknown."""
    restore = _initial_restore(cluster.metadata, world)
    spec: v1_restore.ElasticsearchRestoreSpec | None = None if restore is None else restore.spec
    source: RestoreSource | None = cluster.hub.restore_from if spec is None else spec.source
    if source is None:
        return ""
    if source.snapshot_name is not None:
        snapshot = world.custom[v1_snapshot.KIND.key].get(cluster.metadata.namespace, source.snapshot_name)
        if snapshot is not None and snapshot.spec is not None:
            return str(snapshot.spec.cluster_name)
    return source.cluster_name or (spec and spec.copy_of) or ""


def initial_restore_phase(cluster: ObjectMeta, world: World) -> str:
    """Return the phase of the restore that the cluster was created for; empty if there is none."""
    restore = _initial_restore(cluster, world)
    return "" if restore is None else str(restore.status.get("phase", "Pending"))


def observe_restore_report(cluster: ObjectMeta, world: World) -> RestoreReport:
    """Observe the restore that the cluster was created for or, if that has failed, the first that has succeeded."""
    restore = _initial_restore(cluster, world)
    if restore is None or restore.status.get("phase") == "Failed":
        restore = next(iter(_successful_restores(cluster, world)), restore)
    if restore is None:
        return RestoreReport()
    return RestoreReport(
        name=restore.metadata.name,
        parts=tuple(restore.status.get("parts", ())),
        skipped=tuple(restore.status.get("skipped", ())),
        ancestry=restore.status.get("ancestry", ""),
    )
