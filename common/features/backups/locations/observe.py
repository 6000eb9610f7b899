"""Observes where a resource has backups, and the Jobs that look after its former locations."""

from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from common.control.key import Key
from common.control.operator import World
from common.control.spec.accepted_spec import is_paused
from common.features.backups.api import SnapshotSchedule, TimeSpan
from common.features.backups.formats.report import LocationsResult
from common.features.backups.location_records import ClusterName, has_locations, known_locations, schedules_of
from common.features.backups.locations.history import History
from common.features.backups.locations.jobs import LOCATIONS_APPLICATION, with_result
from common.features.backups.locations.recall import with_recalled
from common.features.backups.locations.server_history import ServerHistory
from common.features.backups.schedules.observation import ObservedSnapshots, SnapshotEntry
from common.features.backups.schedules.observe import JOB_NAME, end_time, find_missing_secrets, observe_job
from common.features.backups.schedules.observed_copies import CopyPod
from common.features.backups.schedules.observed_locations import LocationRun, ObservedLocations
from common.features.backups.schedules.schedule_status import schedule_status
from common.kube.objects import ObjectMeta
from common.kube.resource import JOB, POD
from common.resources.kind import CustomResource
from common.workload import names
from common.workload.manifests import owner_reference


def with_locations[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T],
    resource: CustomResource,
    world: World,
    pod: CopyPod,
    *,
    cluster: ObjectMeta | None = None,
    shards: Sequence[str] = (),
    streams: Mapping[str, TimeSpan] = {},
    server: ServerHistory | None = None,
) -> ObservedSnapshots[T]:
    """Add the locations of a resource's schedules, and its former ones.

    A snapshot resource gives its `cluster`, the `shards` under whose names its Jobs report, and the history of its
    `server`. `streams` has the window of each continuous backup, by the name of its schedule.
    """
    if not has_locations(resource.kind):
        return snapshots
    meta = resource.metadata
    key = Key(resource.kind.key, meta.namespace, meta.name)
    cluster = cluster or meta
    schedules = schedules_of(resource.spec, meta.name)
    previous = known_locations(resource)
    runs = tuple(_runs(key, world))
    name = ClusterName.of(resource)
    inherited = server.inherited_by(meta.name) if server else ()
    history = History(
        cluster=name,
        previous=with_recalled((*previous, *inherited), key, name, runs),
        schedules=schedules,
        now=world.now,
        siblings=[one for one in server.schedules() if one.name != meta.name] if server else (),
        stored={one.name: span for one in schedules if (span := _stored(snapshots, one, shards)) is not None},
        unlocated={**_on_demand(snapshots, previous[0].schedule["name"]), **streams} if previous else {},
        snapshots=snapshots.catalogue,
    )
    former = []
    for location in history.former():
        secrets = find_missing_secrets(key, world, location.schedule.destination.secret_names)
        if (checked := with_result(replace(location, missing_secrets=secrets), key, runs)) is not None:
            former.append(checked)
    statuses = (*history.current(), *(location.status for location in former))
    observed = ObservedLocations(
        key=key,
        owner=owner_reference(resource.kind.resource, meta),
        cluster=cluster,
        annotations={**cluster.annotations, **meta.annotations},
        now=world.now,
        pod=pod,
        statuses=previous if previous and is_paused(resource) else statuses,  # a paused edit is not in effect
        former=tuple(former),
        reported=previous,
        runs=runs,
    )
    return replace(snapshots, locations=observed)


def _stored[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T], schedule: SnapshotSchedule, shards: Sequence[str]
) -> TimeSpan | None:
    """Return None unless every shard has a snapshot in the schedule's destination."""
    statuses = [schedule_status(snapshots, replace(schedule, name=name)) for name in shards or [schedule.name]]
    newest = min(status.newest_time for status in statuses)
    return TimeSpan(min(status.oldest_time for status in statuses), newest) if newest else None


def _on_demand[T: SnapshotEntry](snapshots: ObservedSnapshots[T], first_schedule: str) -> dict[str, TimeSpan]:
    """An on-demand snapshot is in the destination of the first schedule, unless it names another."""
    times = [taken.time for taken in snapshots.catalogue if not taken.schedule]
    return {first_schedule: TimeSpan(min(times), max(times))} if times else {}


def _runs(key: Key, world: World) -> Iterator[LocationRun]:
    for job in world.owned(key, JOB):
        meta = job.metadata
        if meta.labels.get(names.APPLICATION_LABEL) == LOCATIONS_APPLICATION:
            pods = [pod for pod in world.owned(key, POD) if pod.metadata.labels.get(JOB_NAME) == meta.name]
            result = observe_job(job, pods, LocationsResult).result
            yield LocationRun(name=meta.name, uid=meta.uid, ended=end_time(job), result=result)
