"""Operations by users and their tools that destroy no data: invalid edits, pruning and recreating objects.

Each takes the world and may do nothing. They happen between reconciles, never between the steps of one.
"""

from __future__ import annotations

from functools import partial

from msgspec.structs import replace

from common.control.objects import inventory
from common.control.spec import accepted_spec
from common.kube.resource import JOB, POD, PVC, STATEFUL_SET
from tests.support.simulation.cluster import NAME

IMPORT_SECONDS = 60.0
BIND_SECONDS = (0.0, 0.0, 60.0, 400.0)


def invalid_edit(world):
    """Make an accepted spec invalid. The edit may never be reverted, and the cluster must still recover from faults."""
    resource = _resource(world)
    if world.spec.get("paused") or not accepted_spec.stored_spec(resource):
        return
    if not world.invalid and accepted_spec.spec_to_store(resource) is not None:
        return
    edit = world.rng.choice(world.invalid_edits)
    world.trace.log("** an invalid edit: {}", edit)
    world.submit(edit)


def prune_pvcs(world):
    """Delete one or all PVCs of running pods, as GitOps tools do. The user retains the volumes, as
    the status advises.
    """
    used = [pvc for name, pvc in world.api.of(PVC).items() if world.api.get(POD, name.removeprefix("data-"))]
    pvcs = [pvc for pvc in used if pvc.metadata.deletion_timestamp is None]
    if not pvcs or not world.formed:
        return
    for pvc in world.rng.choice((pvcs, [world.rng.choice(pvcs)])):
        world.trace.log("!! {} is pruned; its volume is retained", pvc.metadata.name)
        world.kubernetes.retained[pvc.metadata.name] = world.kubernetes.volumes[pvc.metadata.uid]
        world.kubernetes.delete_pvc(pvc)


def orphan_and_recreate(world):
    """`kubectl delete --cascade=orphan`, then the original manifest is applied."""
    if world.arrivals or not world.formed:
        return
    world.trace.log("!! the resource is deleted with --cascade=orphan and created again")
    for kind, found in _objects(world):
        if found.metadata.owner_references:
            world.api.put_status(kind, replace(found, metadata=replace(found.metadata, owner_references=())))
    recreate_resource(world, {})


def recreate_crd(world):
    """The CRD is deleted, the garbage collector takes what the resource owned, and the manifest is applied again."""
    if world.ephemeral or world.arrivals or not world.formed:
        return
    if world.kubernetes.retained or not all(s.metadata.owner_references for s in world.api.of(STATEFUL_SET).values()):
        return  # an unbound volume would leave no trace, and an unowned StatefulSet would keep its pods
    world.trace.log("!! the CRD is deleted and created again")
    for kind, found in _objects(world):
        if found.metadata.owner_references:
            world.api.remove(kind, found.metadata.name)
    for pod in list(world.api.of(POD).values()):
        world.kubernetes.end(pod)
    recreate_resource(world, {})


def export_and_import(world):
    """Every object is deleted and re-created in random order with a new UID, no status and no owner.

    The resource comes back at once, which is the hardest order for the operator. Pods and Jobs are not re-created.
    """
    annotations = _resource(world).metadata.annotations
    deleting = any(pvc.metadata.deletion_timestamp for pvc in world.api.of(PVC).values())
    if world.ephemeral or world.arrivals or deleting or inventory.ANNOTATION not in annotations:
        return
    world.trace.log("!! the namespace is exported, deleted and imported")
    for pod in list(world.api.of(POD).values()):
        world.kubernetes.vanish(pod)
    bound_at = world.api.now + world.rng.choice(BIND_SECONDS)
    for kind, found in _objects(world):
        name = found.metadata.name
        manifest = world.api.manifest(found)
        world.api.remove(kind, name)
        if kind == PVC:
            volume = world.kubernetes.retained[name] = world.kubernetes.volumes.pop(found.metadata.uid)
            volume.bound_at = bound_at
        if kind != JOB:
            at = world.api.now + world.rng.uniform(0.0, IMPORT_SECONDS)
            world.arrivals.append((at, partial(_import, world, kind, found, manifest)))
    recreate_resource(world, annotations)


def _import(world, kind, exported, manifest):
    name = exported.metadata.name
    if world.api.get(kind, name) is not None:
        world.trace.log("   {} {} exists and is not imported", kind.kind, name)
        return
    world.trace.log("   {} {} is imported", kind.kind, name)
    metadata = replace(
        exported.metadata, uid=world.api.uid(kind), owner_references=(), creation_timestamp=world.api.stamp()
    )
    imported = replace(exported, metadata=metadata)
    if kind == PVC:
        world.kubernetes.bind(imported)
        return
    if kind == STATEFUL_SET:
        imported.status = type(exported.status)()
    stored = world.api.put(kind, imported)
    if manifest is not None:
        world.api.manifests[stored.metadata.resource_version] = manifest


def recreate_resource(world, annotations):
    kind = world.definition.kind.resource
    before = _resource(world)
    metadata = replace(
        before.metadata, uid=world.api.uid(kind), annotations=annotations, creation_timestamp=world.api.stamp()
    )
    world.api.put(kind, replace(before, metadata=metadata, status={}))
    world.submit({})


def _resource(world):
    return world.api.get(world.definition.kind.resource, NAME)


def _objects(world):
    kinds = [kind for kind in world.api.objects if kind not in (POD, world.definition.kind.resource)]
    return [(kind, found) for kind in kinds for found in list(world.api.of(kind).values())]
