"""Reads the state of the search for earlier backups from the caches."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator

from msgspec.structs import replace

from common.control.key import Key
from common.control.objects import inventory
from common.control.operator import World
from common.control.reporting.one_shot import is_tool_managed, started_restores
from common.features.backups.api import CopySchedule, SnapshotSchedule
from common.features.backups.formats.result import decode_result
from common.features.backups.lineage.request import Request
from common.features.backups.location_records import locations_of, schedule_of
from common.features.backups.one_time.restore import CREATED_BY_RESTORE
from common.features.backups.recovery.named_cluster import observe_named_cluster
from common.features.backups.recovery.observe_retirement import has_retirement, observe_retirement
from common.features.backups.recovery.progress import is_starting, of_other_revisions, reported
from common.features.backups.recovery.restore_from import RestoreFields, read_request, restore_fields, uses_annotation
from common.features.backups.recovery.search import (
    APPLICATION,
    REFRESHED,
    BackupSearch,
    Location,
    NamedSource,
    NewestBackup,
    SearchJob,
)
from common.features.backups.schedules.copy_names import COPY_SUFFIX
from common.features.backups.schedules.observe import job_image, job_start_error, termination_result
from common.features.backups.schedules.observed_copies import CopyPod
from common.features.backups.workloads.arguments import key_prefix
from common.keys import class_keys, user_keys
from common.kube.objects import Job, ObjectMeta, Pod
from common.kube.resource import JOB, POD, PVC, STATEFUL_SET
from common.resources.kind import CustomResource
from common.text import epoch
from common.workload import names
from common.workload.job_completion import with_early_success
from common.workload.manifests import has_previous_owner, owner_reference

RECENT_SECONDS = 3600.0
"""A schedule may be added, or the first reconcile be interrupted, for this long after the resource was created."""
GRACE_SECONDS = 30.0
"""How long a pod may lag behind its Job in the cache, or take to be scheduled."""


def observe_search(
    key: Key,
    resource: CustomResource,
    world: World,
    locations: Iterable[Location],
    fields: RestoreFields | None = None,
    pod: Callable[[], CopyPod] | None = None,
) -> BackupSearch:
    """Observe the search of these locations. Without a cluster, no search starts on its own.

    `fields` takes the place of `restoreFrom` for a resource that has yet to create its cluster. `pod` says how the
    Jobs run that read the backups of another namespace.
    """
    meta = resource.metadata
    own = list(_by_job(locations, meta).values())
    own += _of_other_revisions(resource, own)
    fields = fields or restore_fields(resource)
    request = _request(fields, resource, world, own)
    named = NamedSource()
    theirs: list[Location] = []
    if request.named_cluster and pod is not None:
        named, theirs = observe_named_cluster(key, resource, request.named_cluster, world, own, pod)
    if request.predecessor and named.exists:
        theirs = [replace(location, occasion="before deletion") for location in theirs]
    for_start = _by_job(theirs if is_starting(resource) else (), meta)
    for_refresh = _by_job((replace(one, occasion="refresh") for one in theirs if request.schedule), meta)
    by_job = _by_job((*own, *for_start.values()), meta)
    seed = _seed_location(fields, request, own)
    former = () if pod is None else tuple(_former_locations(key, resource, own, pod))
    readers = by_job | for_refresh | _by_job(() if seed is None else (seed,), meta)
    jobs = {
        job.metadata.name: _observe_job(job, readers.get(job.metadata.name), world)
        for job in world.owned(key, JOB)
        if job.metadata.labels.get(names.APPLICATION_LABEL) == APPLICATION
    }
    young = not resource.status or world.now - epoch(meta.creation_timestamp) < RECENT_SECONDS
    search = BackupSearch(
        key=key,
        meta=meta,
        owner=owner_reference(resource.kind.resource, meta),
        image=job_image(),
        now=world.now,
        locations={name: replace(at, is_exclusive=_is_granted(at, key, world)) for name, at in by_job.items()},
        jobs={name: job for name, job in jobs.items() if name not in for_refresh},
        request=request,
        setting=f"the annotation {user_keys.RESTORE_FROM}" if uses_annotation(resource) else "spec.restoreFrom",
        seed=seed,
        named=named,
        reported=reported(resource),
        retirement=observe_retirement(key, resource, world, by_job.values(), former),
        former=former,
        restores=started_restores(meta, world),
        recent=young and not world.offline,
        has_class=resource.class_record is not None and not world.offline,
        previewed=(world.offline or world.is_preview) and not resource.status,
        inherits_data=CREATED_BY_RESTORE in meta.annotations or _has_earlier_objects(key, resource, world),
    )
    if not request.schedule:
        return search
    refresh_jobs = {name: job for name, job in jobs.items() if name in for_refresh}
    if theirs and not named.exists:  # its last backup would come back for ever
        named = NamedSource(problem="That cluster no longer exists. Remove the schedule, or clone its successor")
        for_refresh = {}
    refresh = replace(
        search,
        locations=for_refresh,
        jobs=refresh_jobs,
        named=named,
        reported=reported(resource, REFRESHED),
        is_refresh=True,
    )
    return replace(search, refresh=refresh)


def _of_other_revisions(cluster: CustomResource, own: list[Location]) -> list[Location]:
    """Like second copies, they are only read. Their Jobs run like that of the first schedule."""
    return [
        replace(first, destination=to, prefix=to.prefix or "", role="copy")
        for first in own[:1]
        for to in of_other_revisions(cluster)
    ]


def _by_job(locations: Iterable[Location], meta: ObjectMeta) -> dict[str, Location]:
    by_job: dict[str, Location] = {}
    for location in locations:
        by_job.setdefault(location.job_name(meta), location)
    return by_job


def _former_locations(
    key: Key, cluster: CustomResource, own: Iterable[Location], pod: Callable[[], CopyPod]
) -> Iterator[Location]:
    """Yield the places that have backups of a cluster with a retirement, although no schedule names them."""
    if not has_retirement(cluster):
        return
    known = {at.destination.address(at.prefix) for at in own}
    stored = (one for one in locations_of(cluster) if one.newest_time or one.state != "Current")
    for at in schedule_locations(key, map(schedule_of, stored), pod()):
        if (address := at.destination.address(at.prefix)) not in known:
            known.add(address)
            yield at


def _is_granted(location: Location, cluster: Key, world: World) -> bool:
    """A class grants the credentials for a folder only in the Kubernetes cluster that owns it."""
    name = location.destination.secret_name
    secret = world.find_secret(cluster.namespace, name) if name else None
    return secret is not None and class_keys.CLASS_GRANT in secret.metadata.labels


def _request(
    fields: RestoreFields | None, resource: CustomResource, world: World, locations: list[Location]
) -> Request:
    """The source of a restore is a seed too, unless the `triad` command has just created that restore."""
    meta = resource.metadata
    request = read_request(fields, meta, ((location.destination, location.prefix) for location in locations))
    if request.seed is None or not locations or (restore := _creator(resource, world)) is None:
        return request
    run = restore.metadata.annotations.get(user_keys.RUN)
    if run == restore.metadata.name:
        return replace(request, is_new=True)
    # Release 0.4.0 may have carried it out and recorded no ID, so the ID does not show that the request is new.
    return replace(request, id="") if run is None and is_tool_managed(restore) else request


def _creator(resource: CustomResource, world: World) -> CustomResource | None:
    """Return the restore that creates the cluster. The annotation alone may have come from Git."""
    meta = resource.metadata
    if resource.kind.family == "restore":
        return resource
    if (uid := meta.annotations.get(CREATED_BY_RESTORE)) is None:
        return None
    neighbors = (one for store in world.custom.values() for one in store.of(meta.namespace))
    return next((one for one in neighbors if one.metadata.uid == uid), None)


def _seed_location(fields: RestoreFields | None, request: Request, locations: Iterable[Location]) -> Location | None:
    """Its Job runs like that of the first schedule."""
    first = next(iter(locations), None)
    place = None if fields is None else fields.place
    if first is None or place is None or request.seed is None or request.seed.is_own:
        return None
    return replace(first, schedule="", destination=place[0], prefix=place[1], role="seed")


def schedule_locations(key: Key, schedules: Iterable[SnapshotSchedule], pod: CopyPod) -> Iterator[Location]:
    """Yield the locations of the schedules in a cluster's own spec, and then those of their copies."""
    copies: list[Location] = []
    for schedule in schedules:
        prefix = key_prefix(schedule.destination, key.namespace, key.name)
        location = Location(schedule.name, schedule.destination, prefix, pod.labels, pod.pod_template, pod.settings)
        yield location
        if schedule.copy is not None:
            copies.append(copy_location(key, location, schedule.copy))
    yield from copies


def copy_location(key: Key, original: Location, copy: CopySchedule) -> Location:
    """Return the location of a schedule's second copy."""
    return replace(
        original,
        schedule=original.schedule + COPY_SUFFIX,
        destination=copy.readable(original.destination),
        prefix=key_prefix(copy.destination, key.namespace, key.name),
        role="copy",
    )


def _has_earlier_objects(key: Key, resource: CustomResource, world: World) -> bool:
    """Whether a PVC or StatefulSet is older than the resource, or arrived while its import was awaited."""
    meta = resource.metadata
    cutoff = epoch(meta.creation_timestamp)
    if inventory.was_imported(resource):
        cutoff += inventory.IMPORT_TIMEOUT_SECONDS
    return any(
        epoch(found.creation_timestamp) < cutoff and not (found.deletion_timestamp or has_previous_owner(found, meta))
        for found in (one.metadata for kind in (PVC, STATEFUL_SET) for one in world.owned(key, kind))
    )


def _observe_job(job: Job, location: Location | None, world: World) -> SearchJob:
    meta = job.metadata
    pods = _pods(job, location, world) if location is not None else []
    end = with_early_success(job, pods).end
    if end is None:
        late = world.now - epoch(meta.creation_timestamp) > GRACE_SECONDS
        return SearchJob(uid=meta.uid, problem=_start_problem(job, location, pods) if late else "")
    ended = epoch(end.last_transition_time or meta.creation_timestamp)
    result = termination_result(pods, lambda message: decode_result(message, NewestBackup))
    if result is not None and result.reason:
        return SearchJob(uid=meta.uid, ended=ended, problem=f"{result.reason}: {result.message}")
    if end.type != "Complete":
        return SearchJob(uid=meta.uid, ended=ended, problem=f"Job {meta.name} failed: {end.reason}: {end.message}")
    if result is None and world.now - ended > GRACE_SECONDS:
        return SearchJob(uid=meta.uid, ended=ended, problem=f"The result of Job {meta.name} was lost")
    return SearchJob(uid=meta.uid, ended=ended, result=result)


def _pods(job: Job, location: Location, world: World) -> list[Pod]:
    """Return the pods of this Job, and not those of an earlier attempt with the same name."""
    labels = location.pod_labels
    meta = job.metadata
    pods: list[Pod] = world.owned(Key(labels[names.KIND_LABEL], meta.namespace, labels[names.INSTANCE_LABEL]), POD)
    return [pod for pod in pods if any(owner.uid == meta.uid for owner in pod.metadata.owner_references)]


def _start_problem(job: Job, location: Location | None, pods: list[Pod]) -> str:
    """The kubelet reports a missing Secret only in an event."""
    name = job.metadata.name
    secret = " and ".join(location.destination.secret_names if location is not None else ())
    if error := job_start_error(job, pods):
        return f"Job {name} cannot start: {error}"
    if secret and pods and all(pod.status.phase == "Pending" for pod in pods):
        return f"The pod of Job {name} has not started. Check that Secret {secret} exists."
    return ""
