"""Observes a rehearsal and its copy.

Both are read live. With a stale cache, a removed copy could be recreated, or pass on its state before the edit.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

import msgspec
from msgspec.structs import replace

from common.control.isolation.observe import live_policies
from common.control.key import Key
from common.control.operator import World
from common.control.plan import Reason, Refused
from common.control.reconcile.bookkeeping import resource_key
from common.control.reporting.one_shot import FINAL_PHASES
from common.control.reporting.readiness import READY
from common.features.rehearsal import api
from common.features.rehearsal.application import RehearsalApplication
from common.features.rehearsal.check import check_job_name
from common.features.rehearsal.cleanup import LEFTOVER_KINDS
from common.features.rehearsal.observation import RehearsalObservation
from common.features.rehearsal.observe_exits import observe_exits
from common.features.rehearsal.observe_original import observe_original, with_original_state
from common.features.rehearsal.record import copy_progress, decode_record
from common.json_types import JsonDict
from common.kube.errors import ApiError, Conflict
from common.kube.lookup import Lookup, LookupForbidden
from common.kube.objects import Job, ObjectMeta, Pod
from common.kube.resource import JOB, PERSISTENT_VOLUME, POD, PVC, STATEFUL_SET
from common.resources.decode import decode
from common.resources.kind import CustomResource, Kind
from common.text import epoch
from common.workload.assigned_uids import uses_assigned_uids
from common.workload.manifests import to_unstructured
from common.workload.names import INSTANCE_LABEL, KIND_LABEL
from common.workload.payload import decode_spec
from common.workload.rehearsal_copy import REHEARSAL_UID, copy_name

_OFFLINE = Reason("Pending", "Whether the rehearsal can start depends on the live cluster and its backups")


async def observe(app: RehearsalApplication, key: Key, resource: CustomResource, world: World) -> RehearsalObservation:
    """Observe what the current phase needs. After the deadline, nothing is read that could block the cleanup."""
    status = msgspec.convert(resource.status, api.RehearsalStatus)
    record = decode_record(status.record)
    observed = RehearsalObservation(key=key, resource=resource, now=world.now, status=status, record=record)
    if status.phase in FINAL_PHASES:
        return observed
    if world.lookup is None:
        created = epoch(resource.metadata.creation_timestamp)
        return replace(observed, now=created, status=api.RehearsalStatus(), waiting=_OFFLINE)
    try:
        return await _observe_phase(app, observed, world, world.lookup)
    except Refused as refused:
        return replace(observed, failure=refused.reason)


async def _observe_phase(
    app: RehearsalApplication, observed: RehearsalObservation, world: World, lookup: Lookup
) -> RehearsalObservation:
    resource = observed.resource
    status = observed.status
    await _confirm_status(resource, world, lookup)
    if observed.seconds_left <= 0 and status.phase != api.CLEANING_UP:
        return observed
    if status.phase not in api.STEP_NAMES:
        return await observe_original(app, observed, world, lookup)
    copy_key = Key(app.cluster_kinds[0].key, observed.key.namespace, copy_name(resource.metadata.uid))
    copy = await _read(app.cluster_kinds[0], copy_key, lookup)
    if copy is not None and copy.metadata.annotations.get(REHEARSAL_UID) != resource.metadata.uid:
        message = f"Another cluster has the name {copy_key.name}. Create another rehearsal."
        return replace(observed, failure=Reason("NameTaken", message))
    observed = replace(
        observed,
        copy=copy,
        claim_prefixes=frozenset(_claim_prefixes(copy_key, world)),
        reclaim_policies=await _reclaim_policies(copy_key, world, lookup),
        check_job=await _check_job(observed, lookup),
        policies=tuple(await live_policies(lookup, observed.key.namespace) or ()),
        leftovers=tuple((kind, found.metadata) for kind in LEFTOVER_KINDS for found in world.owned(copy_key, kind)),
    )
    if copy is None or status.phase == api.CLEANING_UP:
        return observed
    observed = await _with_health(app, observed, copy, world, lookup)
    if copy.spec is None:
        return observed
    progress = copy_progress(copy.metadata)
    if progress.failure is not None:
        return replace(observed, failure=progress.failure)
    if progress.edited and observed.waiting and app.diagnose and (cause := await app.diagnose(copy, world)):
        return replace(observed, failure=Reason("EditFailed", cause))
    if status.phase == api.CHECKING:
        return await _with_check(app, observed, copy, world, lookup)
    return await _with_data(app, observed, copy, world)


async def _read(kind: Kind, key: Key, lookup: Lookup) -> CustomResource | None:
    found = await lookup.live(kind.resource, key.namespace, key.name, JsonDict)
    return None if found is None else decode(kind, found)


async def _confirm_status(resource: CustomResource, world: World, lookup: Lookup) -> None:
    live = await _read(resource.kind, resource_key(resource), lookup)
    if live is not None and any(live.status.get(name) != resource.status.get(name) for name in ("phase", "record")):
        world.custom[resource.kind.key].put(live)
        raise Conflict(409, "Changed", f"The status of {resource.metadata.name} has changed")


def _is_owned(found: ObjectMeta, owner: ObjectMeta) -> bool:
    return found.controller is not None and found.controller.uid == owner.uid


def _claim_prefixes(copy: Key, world: World) -> Iterator[str]:
    for stateful_set in world.owned(copy, STATEFUL_SET):
        owner = stateful_set.metadata.controller
        if owner is not None and owner.name == copy.name:
            for template in decode_spec(stateful_set, JsonDict).get("volumeClaimTemplates") or ():
                yield f"{template['metadata']['name']}-{stateful_set.metadata.name}"


async def _reclaim_policies(copy: Key, world: World, lookup: Lookup) -> dict[str, str]:
    policies = {}
    for name in filter(None, (pvc.spec.volume_name for pvc in world.owned(copy, PVC))):
        read = partial(lookup.live, PERSISTENT_VOLUME, "", name, JsonDict)
        try:
            if volume := await lookup.derived(PERSISTENT_VOLUME, copy.namespace, name, read):
                policies[name] = volume["spec"].get("persistentVolumeReclaimPolicy", "Retain")
        except LookupForbidden, ApiError:
            policies[name] = ""
    return policies


async def _check_job(observed: RehearsalObservation, lookup: Lookup) -> Job | None:
    if observed.resource.spec.check is None or observed.status.phase not in (api.CHECKING, api.CLEANING_UP):
        return None
    job = await lookup.live(JOB, observed.key.namespace, check_job_name(observed.status.copy_name), Job)
    return job if job is not None and _is_owned(job.metadata, observed.resource.metadata) else None


async def _with_health(
    app: RehearsalApplication, observed: RehearsalObservation, copy: CustomResource, world: World, lookup: Lookup
) -> RehearsalObservation:
    neighbors = (found for store in world.custom.values() for found in store.of(observed.key.namespace))
    restores = tuple(found for found in neighbors if _is_owned(found.metadata, copy.metadata))
    owners = (copy, *restores, observed.resource)
    observed = replace(
        observed,
        restores=restores,
        pods=tuple(pod for owner in owners for pod in world.owned(resource_key(owner), POD)),
        waiting=_unsettled(app, copy, world),
    )
    exits = await observe_exits(observed.servers, lookup, app.server_error, app.is_expected_exit)
    return with_original_state(app, replace(observed, exits=exits), world)


def _unsettled(app: RehearsalApplication, copy: CustomResource, world: World) -> Reason | None:
    accepted = copy.condition("Accepted")
    if copy.spec is None or accepted.get("observedGeneration") != copy.metadata.generation:
        return Reason("Pending", "Waiting for the copy to be reconciled")
    return (app.unsettled or _unready)(copy, world) or _unfinished_rollout(resource_key(copy), world)


def _unready(copy: CustomResource, world: World) -> Reason | None:
    """A cluster is also Ready while it is paused, or while an operation waits."""
    ready = copy.condition(READY)
    if ready.get("status") != "True" or ready.get("reason") != "Settled":
        return Reason("Pending", ready.get("message") or "Waiting for the copy to become ready")
    operations = copy.status.get("operations") or ()
    return next((Reason("Pending", operation.get("message", "")) for operation in operations), None)


def _unfinished_rollout(copy: Key, world: World) -> Reason | None:
    """The status of the copy can be older than its pods."""
    for stateful_set in world.owned(copy, STATEFUL_SET):
        meta = stateful_set.metadata
        pods = [pod for pod in world.owned(copy, POD) if _is_owned(pod.metadata, meta)]
        is_current = stateful_set.status.observed_generation >= meta.generation and len(pods) == stateful_set.replicas
        if not is_current or not all(pod.ready and pod.revision == stateful_set.status.update_revision for pod in pods):
            return Reason("Pending", f"Waiting for the pods of StatefulSet {meta.name} to be updated and ready")
    return None


async def _with_data(
    app: RehearsalApplication, observed: RehearsalObservation, copy: CustomResource, world: World
) -> RehearsalObservation:
    """Add the fingerprint when it is due: right before the edit, and once the copy has stayed healthy after it."""
    record = observed.record
    if observed.status.phase == api.RESTORING:
        backup = app.restored(copy, world)
        if isinstance(backup, Reason):
            return replace(observed, failure=backup)
        observed = replace(observed, backup=backup)
        is_due = backup is not None and (app.prepare is None or copy_progress(copy.metadata).prepared)
    else:
        is_due = record.healthy_since is not None and observed.now - record.healthy_since >= api.HEALTHY_SECONDS
    if not is_due or observed.waiting is not None:
        return observed
    fingerprint = await app.fingerprint(copy, record.fingerprint, world)
    if isinstance(fingerprint, Reason):
        return replace(observed, waiting=fingerprint)
    return replace(observed, fingerprint=to_unstructured(fingerprint))


async def _with_check(
    app: RehearsalApplication, observed: RehearsalObservation, copy: CustomResource, world: World, lookup: Lookup
) -> RehearsalObservation:
    job = observed.check_job
    if job is None:
        assigned_uids = uses_assigned_uids(copy.metadata, platform=world.assigns_uids)
        return replace(observed, check_access=app.check_access(copy, world), assigned_uids=assigned_uids)
    if job.end is None:
        return observed
    key = observed.key
    pods = await lookup.live_list(POD, key.namespace, Pod, f"{KIND_LABEL}={key.kind},{INSTANCE_LABEL}={key.name}")
    own = (pod for pod in pods if _is_owned(pod.metadata, job.metadata))
    return replace(observed, check_exits=await observe_exits(own, lookup))
