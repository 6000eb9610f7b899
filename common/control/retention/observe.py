"""Finds the cached objects that would delete what a spec retains, and keeps plans from creating such objects."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import Any

import msgspec
from msgspec.structs import replace

from common.control.key import Key
from common.control.operator import Operator, World
from common.control.plan import Apply, Manifest, Plan, Refused
from common.control.spec import accepted_spec
from common.control.spec.retained import POLICY, Retained, outdated_owners, protect_retained, retained_by
from common.json_types import JsonDict
from common.kube.objects import Object, ObjectMeta, RawObject
from common.kube.ownership import may_delete
from common.kube.resource import CRON_JOB, DEPLOYMENT, JOB, STATEFUL_SET, Resource
from common.resources.kind import CustomResource, InvalidResource
from common.workload.payload import decode_spec

_WORKLOADS = {kind.kind: kind for kind in (STATEFUL_SET, CRON_JOB, DEPLOYMENT)}


class _Policy(msgspec.Struct):
    policy: JsonDict | None = msgspec.field(default=None, name=POLICY)


def observe_retained(operator: Operator, key: Key, resource: CustomResource, world: World) -> Retained | None:
    """Return what the submitted spec retains, or the last accepted one if the former cannot be read."""
    if operator.retained is None:
        return None
    for candidate in _newest_first(resource.submitted or resource):
        reading = world.reading(key, candidate)
        if reading.spec is not None:
            with suppress(Refused, InvalidResource):
                return operator.retained(key, reading, world)
    return Retained()


def _newest_first(resource: CustomResource) -> Iterator[CustomResource]:
    yield resource
    if (accepted := accepted_spec.accepted_fallback(resource)) is not None:
        yield accepted


def own_workloads(key: Key, resource: CustomResource, world: World, kind: Resource) -> Iterator[Any]:
    """Yield the workloads of a resource, without copies that have its labels and leftovers of a deleted namesake."""
    for found in world.owned(key, kind):
        meta = found.metadata
        ours = meta.controller is None or meta.controller.uid == resource.metadata.uid
        if ours and may_delete(meta) and meta.deletion_timestamp is None:
            yield found


def unprotected_workloads(
    key: Key, resource: CustomResource, world: World, retained: Retained
) -> Iterator[tuple[Resource, RawObject]]:
    """Yield the workloads whose policies or limits keep less than the spec."""
    for kind in _WORKLOADS.values():
        for found in own_workloads(key, resource, world, kind):
            if _keeps_less(kind, found, retained):
                yield kind, found


def unprotected_jobs(key: Key, resource: CustomResource, world: World, retained: Retained) -> Iterator[ObjectMeta]:
    """Yield the unfinished Jobs that a schedule started with lower limits."""
    schedules = {found.metadata.uid for found in own_workloads(key, resource, world, CRON_JOB)}
    for job in world.owned(key, JOB):
        scheduled = any(owner.uid in schedules for owner in job.metadata.owner_references)
        if scheduled and job.end is None and _keeps_less(JOB, job, retained):
            yield job.metadata


def unprotected_pvcs(stateful_set: RawObject, pvcs: Iterable[Object]) -> Iterator[tuple[Object, set[str]]]:
    """Yield each PVC that contradicts the policy of its StatefulSet, with the UIDs of the owners to remove."""
    owned = [pvc for pvc in pvcs if pvc.metadata.owner_references and pvc.metadata.deletion_timestamp is None]
    policy = pvc_policy(stateful_set) if owned else {}
    for pvc in owned:
        if owners := {owner.uid for owner in outdated_owners(pvc.metadata, stateful_set.metadata, policy)}:
            yield pvc, owners


def pvc_policy(stateful_set: RawObject) -> JsonDict:
    """Return the PVC retention policy of a StatefulSet."""
    return decode_spec(stateful_set, _Policy).policy or {}


def _keeps_less(kind: Resource, found: RawObject, retained: Retained) -> bool:
    manifest = as_manifest(kind, found)
    return protect_retained(manifest, retained) != manifest


def as_manifest(kind: Resource, found: RawObject) -> Manifest:
    """Return the parts of a cached workload that decide what it retains."""
    meta = found.metadata
    metadata = {"name": meta.name, "labels": meta.labels, "annotations": meta.annotations}
    spec = {POLICY: pvc_policy(found)} if kind == STATEFUL_SET else decode_spec(found, JsonDict)
    return {"kind": kind.kind, "metadata": metadata, "spec": spec}


def with_protection(plan: Plan, retained: Retained, world: World) -> Plan:
    """Keep a plan that follows an earlier spec from undoing a protective edit.

    An edit that is paused or waits for a window is not recorded, so after a rejection only the workloads show it.
    """
    rejected = plan.rejects_spec
    steps = [step for step in plan.steps if not (rejected and isinstance(step.action, retained.owner_calls))]
    for index, step in enumerate(steps):
        if not isinstance(step.action, Apply) or (kind := _WORKLOADS.get(step.action.object["kind"])) is None:
            continue
        manifest = protect_retained(step.action.object, retained)
        meta = manifest["metadata"]
        live = world.store(kind).get(meta["namespace"], meta["name"]) if kind in world.stores else None
        if rejected and live is not None:
            manifest = protect_retained(manifest, retained_by(as_manifest(kind, live)))
        steps[index] = replace(step, action=replace(step.action, object=manifest))
    return replace(plan, steps=tuple(steps))
