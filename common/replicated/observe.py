"""Reads a replicated cluster from the caches, and probes its members."""

from __future__ import annotations

import asyncio
import os
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager, suppress
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from msgspec.structs import replace

from common.control.key import Key
from common.control.objects.closed_service import service_state
from common.control.operator import World
from common.control.plan import Refused
from common.features.backups.copies.observe import with_copies
from common.features.backups.formats.result import decode_result
from common.features.backups.locations.observe import with_locations
from common.features.backups.recovery.observe import observe_search, schedule_locations
from common.features.backups.schedules import observe as snapshots
from common.features.backups.schedules.observation import SnapshotOutcome
from common.features.backups.schedules.observed_copies import CopyPod
from common.features.backups.workloads.jobs import job_name
from common.features.certificates.observe import observe_managed
from common.features.certificates.publication import is_unpublished
from common.features.certificates.secret_keys import STANDARD_KEYS
from common.features.resize.observe import Workloads, observe_resizes
from common.features.volumes.observe import observe_classes
from common.kube.errors import Forbidden
from common.kube.objects import Object, PersistentVolumeClaim, Pod, StatefulSet
from common.kube.ownership import may_delete
from common.kube.resource import CONFIG_MAP, POD, PVC, SERVICE, STATEFUL_SET
from common.limits.errors import ResponseTooLarge
from common.operations.observe import observe_operations
from common.replicated import extra_objects, objects, volume_record
from common.replicated.api import MAX_SIZE, ClusterSpec, SnapshotInfo
from common.replicated.application import ClusterContext, Connection, ReplicatedApplication
from common.replicated.certificates import publication
from common.replicated.observation import ClusterObservation, JobResult, Member, Workload
from common.replicated.resize import resize_application
from common.replicated.volume_record import groups
from common.resources.kind import CustomResource
from common.workload.manifests import has_previous_owner
from common.workload.payload import stored_data
from common.workload.pod import start_error
from common.workload.pvc import observe_pvc
from common.workload.registry import image_tag

PROBE_TIMEOUT_SECONDS = 5.0
MAX_MEMBERS = MAX_SIZE + 1  # a volume move adds one
MAX_ERROR_LENGTH = 300


class CredentialMissing(Exception):
    """A Secret key that the application needs does not exist."""


def snapshot_format(app: ReplicatedApplication) -> snapshots.SnapshotJobFormat[SnapshotInfo]:
    """Return how to find and read the application's snapshot Jobs."""

    def read(message: str, _: str) -> SnapshotOutcome[SnapshotInfo] | None:
        return snapshots.snapshot_outcome(decode_result(message, JobResult), lambda taken: taken)

    return snapshots.SnapshotJobFormat(f"{app.name}-snapshot", SnapshotInfo, read)


def observe_objects(
    app: ReplicatedApplication, key: Key, resource: CustomResource[ClusterSpec], world: World
) -> ClusterObservation:
    """Return what the caches know about a cluster."""

    def is_current(found: Object) -> bool:
        meta = found.metadata
        return meta.name == key.name and not (meta.deletion_timestamp or has_previous_owner(meta, own))

    own = resource.metadata
    members = _members(app, key, world)
    live: StatefulSet | None = next(filter(is_current, world.owned(key, STATEFUL_SET)), None)
    config_maps = (found for found in world.owned(key, CONFIG_MAP) if not found.metadata.deletion_timestamp)
    state = next((found for found in config_maps if found.metadata.name == f"{key.name}-state"), None)
    workload = None
    count = max(members, default=0) + 1
    if not (members and resource.spec.hibernated):  # a hibernated member without a PVC is reported as lost
        count = max(count, resource.spec.size)
    if live is not None:
        is_observed = live.status.observed_generation >= live.metadata.generation
        workload = Workload(metadata=live.metadata, replicas=live.resumed_replicas, is_observed=is_observed)
        count = min(max(workload.replicas, 1), MAX_MEMBERS)
    managed = observe_managed(key, resource, objects.desired_certificates(key), objects.labels(app, key), world)
    if managed.taken:
        message = f"Secret {managed.taken[0]} belongs to something else. Delete it, or give the cluster another name."
        raise Refused("NameTaken", message, 30.0)
    secrets = [name for schedule in resource.spec.snapshots for name in schedule.destination.secret_names]
    jobs = snapshots.jobs_with_pods(key, world, f"{app.name}-restore")
    own_jobs = [(job, pods) for job, pods in jobs if not has_previous_owner(job.metadata, own)]
    first_restore = job_name(key.name, "restore")
    restores = [(job, pods) for job, pods in own_jobs if job.metadata.name == first_restore]
    return ClusterObservation(
        resource=resource,
        now=world.now,
        members=tuple(members.get(n) or Member(name=f"{key.name}-{n}", problem="has no pod") for n in range(count)),
        removed=tuple(member for ordinal, member in sorted(members.items()) if ordinal >= count),
        state=stored_data(state),
        state_version="" if state is None else state.metadata.resource_version,
        workload=workload,
        _client_service=service_state(world.store(SERVICE).get(key.namespace, key.name)),
        certificates=managed,
        operations=observe_operations(resource, filter(None, [live]), world),
        snapshots=snapshots.observe_snapshot_jobs(key, resource, world, secrets, snapshot_format(app)),
        restore=next((snapshots.observe_job(job, pods, JobResult) for job, pods in restores), None),
        restore_uid=next((job.metadata.uid for job, _ in restores), ""),
        _refresh_jobs={
            job.metadata.uid: snapshots.observe_job(job, pods, JobResult)
            for job, pods in own_jobs
            if job.metadata.name != first_restore
        },
        state_metadata=None if state is None else state.metadata,
        extra_objects=tuple(
            (kind, found.metadata)
            for kind in extra_objects.kinds(app)
            for found in world.owned(key, kind)
            if extra_objects.is_extra(found.metadata, own) and may_delete(found.metadata)
        ),
        snapshot_requests=tuple(world.runs(app.run_kinds[0], key.namespace, key.name)),
    )


def _members(app: ReplicatedApplication, key: Key, world: World) -> dict[int, Member]:
    """Return the ordinals that have a pod or a PVC."""
    pods: dict[str, Pod] = {pod.metadata.name: pod for pod in world.owned(key, POD)}
    pvcs = {pvc.metadata.name: observe_pvc(pvc) for pvc in world.owned(key, PVC)}
    annotations = {pvc.metadata.name: pvc.metadata.annotations for pvc in world.owned(key, PVC)}
    members: dict[int, Member] = {}
    for ordinal in range(MAX_MEMBERS):
        name = f"{key.name}-{ordinal}"
        pod = pods.get(name)
        pvc = pvcs.get(f"data-{name}")
        if pod is not None:
            failure = "" if pod.ready else start_error(pod)
            problem = "" if pod.ready else f"is not ready. {failure}".rstrip(". ")
            version = next((image_tag(c.image) for c in pod.spec.containers if c.name == app.name), "")
            members[ordinal] = Member(
                name=name,
                pod=pod.metadata,
                ready=pod.ready,
                pvc=pvc,
                problem=problem,
                version=version,
                failure_reason=failure,
            )
        elif pvc is not None:
            members[ordinal] = Member(name=name, pvc=pvc, problem="has no pod")
        if pvc is not None:
            members[ordinal] = replace(members[ordinal], pvc_annotations=annotations[pvc.name])
    return members


async def observe(
    app: ReplicatedApplication, key: Key, resource: CustomResource[ClusterSpec], world: World
) -> ClusterObservation:
    """Observe a cluster."""
    workloads = _workloads(key, world)
    observed = await _with_live_pvcs(app, observe_objects(app, key, resource, world), world)
    try:
        async with connections(app, key, resource.spec, world) as reachable:
            members = await asyncio.gather(*(_probe(app, member, reachable) for member in observed.members))
    except CredentialMissing as error:
        members = [_with_probe_error(member, f"was not probed: {error}") for member in observed.members]
    classes = await observe_classes(groups(observed), resource.metadata, world.lookup)
    destinations = [schedule.destination for schedule in resource.spec.snapshots]
    inherited = objects.job_inheritance(app, resource.spec.pod_template)
    pod = CopyPod(app.package, objects.labels(app, key, "snapshot"), inherited, resource.spec.jobs)
    stored = with_copies(observed.snapshots, resource, world, resource.spec.snapshots, pod)
    stored = with_locations(stored, resource, world, pod)
    stored = await snapshots.with_destinations(stored, key.namespace, destinations, world)
    unpublished = await is_unpublished(publication(key), resource, world)
    observed = replace(
        observed,
        certificates=replace(observed.certificates, unpublished=unpublished),
        members=tuple(members),
        fixed_classes=classes.fixed,
        snapshots=stored,
        _search=observe_search(
            key, resource, world, schedule_locations(key, resource.spec.snapshots, pod), pod=lambda: pod
        ),
        missing_classes=classes.missing,
    )
    resizes = await observe_resizes(resize_application(app), workloads, world, partial(used_memory, app, observed))
    return with_problems(app, replace(observed, _resizes=resizes))


def _workloads(key: Key, world: World) -> Workloads:
    stateful_sets = [found for found in world.owned(key, STATEFUL_SET) if found.metadata.name == key.name]
    deployed = {found.metadata.annotations.get(objects.DIGEST) for found in stateful_sets}
    pods = world.owned(key, POD)
    current = [pod.metadata.name for pod in pods if pod.metadata.annotations.get(objects.DIGEST) in deployed]
    return Workloads(stateful_sets, pods, current)


async def used_memory(app: ReplicatedApplication, observed: ClusterObservation, name: str) -> int:
    """Return the bytes that a member's probe has reported; 0 if it has not."""
    facts = observed.member(name).facts
    return 0 if facts is None or app.used_memory is None else app.used_memory(facts)


async def _with_live_pvcs(app: ReplicatedApplication, observed: ClusterObservation, world: World) -> ClusterObservation:
    """Read the PVCs that the cache may be wrong about.

    A StatefulSet mounts any PVC of the right name, but the cache has only those with the operator's labels. A move
    would drop its record of a PVC whose deletion is not cached yet.
    """
    if world.lookup is None:
        return observed
    key = observed.key
    members = []
    unmanaged = []
    replacement = volume_record.recorded(observed).replacement
    for ordinal in range(max(len(observed.members), volume_record.desired_size(observed))):
        member = observed.member(f"{key.name}-{ordinal}")
        live = None
        if member.pvc is None or (replacement is not None and replacement.pvc == member.pvc.uid):
            with suppress(Forbidden):  # `triad plan` has only the user's rights
                live = await world.lookup.live(PVC, key.namespace, f"data-{member.name}", PersistentVolumeClaim)
                member = replace(member, pvc=None, pvc_annotations={})
        if live is not None and objects.labels(app, key).items() <= live.metadata.labels.items():
            member = replace(member, pvc=observe_pvc(live), pvc_annotations=live.metadata.annotations)
        elif live is not None:
            member = replace(member, has_unmanaged_pvc=True)
            unmanaged.append(live.metadata.name)
        members.append(member)
    return replace(observed, members=tuple(members[: len(observed.members)]), unmanaged_pvcs=tuple(unmanaged))


def with_problems[SpecT: ClusterSpec](
    app: ReplicatedApplication, observed: ClusterObservation[SpecT]
) -> ClusterObservation[SpecT]:
    """Add the application's verdict on the members that answer."""
    if app.problem is None:
        return observed
    members = (m if m.problem else replace(m, problem=app.problem(observed, m.name, m.facts)) for m in observed.members)
    return replace(observed, members=tuple(members))


async def _probe(app: ReplicatedApplication, member: Member, reachable: Mapping[str, Connection]) -> Member:
    if member.name not in reachable:
        return replace(member, problem=member.problem or "was not probed")
    try:
        return replace(member, facts=await asyncio.wait_for(app.probe(reachable[member.name]), PROBE_TIMEOUT_SECONDS))
    except ResponseTooLarge:
        raise  # the member is up, so nothing may fail over
    except Exception as error:  # each client library has its own
        return _with_probe_error(member, f"does not answer: {error_text(error, reachable[member.name])}")


def _with_probe_error(member: Member, error: str) -> Member:
    return replace(member, problem=f"{member.problem}, and {error}" if member.problem else error)


def error_text(error: Exception, context: ClusterContext) -> str:
    """Describe an error of the application's code in one line, for the status."""
    return " ".join(context.mask(str(error)).split())[:MAX_ERROR_LENGTH] or type(error).__name__


async def _credentials(app: ReplicatedApplication, key: Key, spec: ClusterSpec, world: World) -> dict[str, str]:
    references = {} if app.credentials is None else app.credentials(key.name, spec)
    values = {}
    for name, reference in references.items():
        secret = await world.secret(key.namespace, reference.secret)
        if secret is None or reference.key not in secret.data:
            raise CredentialMissing(f"the key {reference.key} of Secret {reference.secret} does not exist; create it")
        values[name] = secret.data[reference.key].decode(errors="replace")
    return values


@asynccontextmanager
async def connections(
    app: ReplicatedApplication, key: Key, spec: ClusterSpec, world: World
) -> AsyncIterator[dict[str, Connection]]:
    """Yield the running members by name. The certificate is in files, because many client libraries need that."""
    names = {member.name for member in _members(app, key, world).values()}
    pods = [p for p in world.owned(key, POD) if p.metadata.name in names and p.status.pod_ip]
    secret = await world.secret(key.namespace, objects.desired_certificates(key).secrets["admin"]) if pods else None
    if secret is None:
        yield {}
        return
    credentials = await _credentials(app, key, spec, world)
    with TemporaryDirectory() as directory:
        for name in STANDARD_KEYS.all:
            with open(Path(directory, name), "wb", opener=lambda path, flags: os.open(path, flags, 0o600)) as file:  # noqa: ASYNC230
                file.write(secret.data.get(name, b""))
        found = {}
        for pod in pods:
            name = pod.metadata.name
            host, port = world.route(key.namespace, name, app.port) if world.route else (pod.status.pod_ip, app.port)
            found[name] = Connection(
                host, port, objects.service_host(key), Path(directory), name, spec=spec, credentials=credentials
            )
        yield found
