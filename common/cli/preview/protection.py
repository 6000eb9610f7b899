"""Changes the caches of a preview as the operator changes the objects before it observes a resource."""

from __future__ import annotations

import msgspec
from msgspec.structs import replace

from common.cli.features.forecast import Edit
from common.control.retention import observe
from common.control.spec.retained import protect_retained
from common.json_types import JsonDict
from common.kube.objects import Object
from common.kube.resource import PVC, STATEFUL_SET, Resource
from common.resources.kind import CustomResource
from common.workload.payload import decode_spec


def assume_protection(edit: Edit, resource: CustomResource) -> list[str]:
    """Carry out the protective part of an edit in memory, and return the notes that describe it."""
    key = edit.key
    world = edit.after
    retained = observe.observe_retained(edit.operator, key, resource, world)
    if retained is None:
        return []
    notes = []
    for kind, found in observe.unprotected_workloads(key, resource, world, retained):
        manifest = protect_retained(observe.as_manifest(kind, found), retained)
        spec = msgspec.Raw(msgspec.json.encode(decode_spec(found, JsonDict) | manifest["spec"]))
        metadata = replace(found.metadata, annotations=manifest["metadata"]["annotations"])
        _overwrite(edit, kind, replace(found, metadata=metadata, spec=spec))
        notes.append(f"{kind.kind} {metadata.name} is updated at once to keep what the spec retains.")
    for stateful_set in observe.own_workloads(key, resource, world, STATEFUL_SET):
        for pvc, outdated in observe.unprotected_pvcs(stateful_set, world.owned(key, PVC)):
            owners = tuple(owner for owner in pvc.metadata.owner_references if owner.uid not in outdated)
            _overwrite(edit, PVC, replace(pvc, metadata=replace(pvc.metadata, owner_references=owners)))
    jobs = observe.unprotected_jobs(key, resource, world, retained)
    notes += (f"Job {job.name} is stopped, because it would delete snapshots that the spec retains." for job in jobs)
    return notes


def _overwrite(edit: Edit, kind: Resource, changed: Object) -> None:
    """Forecasts read the live objects from either World."""
    for world in (edit.before, edit.after):
        if world.store(kind).discard(changed.metadata.namespace, changed.metadata.name):
            world.store(kind).put(changed)
