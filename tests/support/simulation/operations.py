"""Operations by users and their tools that destroy no data: invalid edits, pruning and recreating objects.

Each takes the world and may do nothing. They happen between reconciles, never between the steps of one.
"""

from __future__ import annotations

from functools import partial

from common.control.objects import inventory
from common.control.spec import accepted_spec
from common.kube.resource import JOB, POD, PVC, STATEFUL_SET
from common.resources.decode import decode
from common.testing.kubernetes.documents import merged, name_of
from tests.support.simulation.objects import NAME

IMPORT_SECONDS = 60.0
BIND_SECONDS = (0.0, 0.0, 60.0, 400.0)


def invalid_edit(world):
    """Make an accepted spec invalid. The edit may never be reverted, and the cluster must still recover from faults."""
    kind = world.definition.kind
    resource = decode(kind, world.api.server.require(kind.resource, NAME))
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
    recreate_resource(world, "Orphan")


def recreate_crd(world):
    """The CRD is deleted, the garbage collector takes what the resource owned, and the manifest is applied again."""
    if world.ephemeral or world.arrivals or not world.formed:
        return
    if world.kubernetes.retained or not all(s.metadata.owner_references for s in world.api.of(STATEFUL_SET).values()):
        return  # an unbound volume would leave no trace, and an unowned StatefulSet would keep its pods
    world.trace.log("!! the CRD is deleted and created again")
    recreate_resource(world, "Background")


def export_and_import(world):
    """Every object is deleted and re-created in random order with a new UID, no status and no owner.

    The resource comes back at once, which is the hardest order for the operator. Pods and Jobs are not re-created.
    """
    annotations = world.resource.metadata.annotations
    deleting = any(pvc.metadata.deletion_timestamp for pvc in world.api.of(PVC).values())
    if world.ephemeral or world.arrivals or deleting or inventory.INVENTORY_ANNOTATION not in annotations:
        return
    world.trace.log("!! the namespace is exported, deleted and imported")
    server = world.api.server
    exported = [(kind, server.require(kind, found.metadata.name)) for kind, found in other_objects(world)]
    for pod in list(world.api.of(POD).values()):
        world.kubernetes.vanish(pod)
    available_at = world.api.now + world.rng.choice(BIND_SECONDS)
    for name, pvc in list(world.api.of(PVC).items()):
        volume = world.kubernetes.retained[name] = world.kubernetes.volumes[pvc.metadata.uid]
        volume.available_at = available_at
        world.kubernetes.destroy_pvc(pvc)
    for kind, manifest in exported:
        if server.get(kind, name_of(manifest)) is not None:
            world.api.remove(kind, name_of(manifest))
        if kind != JOB:
            at = world.api.now + world.rng.uniform(0.0, IMPORT_SECONDS)
            world.arrivals.append((at, partial(_import, world, kind, manifest)))
    recreate_resource(world, "Background")
    server.patch(world.definition.kind.resource, NAME, {"metadata": {"annotations": annotations}})


def _import(world, kind, exported):
    """An export includes the field managers, so the operator still owns the fields."""
    name = name_of(exported)
    if world.api.get(kind, name) is not None:
        world.trace.log("   {} {} exists and is not imported", kind.kind, name)
        return
    world.trace.log("   {} {} is imported", kind.kind, name)
    manifest = merged(exported, {"metadata": dict.fromkeys(("uid", "resourceVersion", "ownerReferences"))})
    if kind == PVC:
        manifest = merged(manifest, {"spec": {"volumeName": None}})
    world.api.server.apply(manifest, world.definition.operator.name, kind)


def recreate_resource(world, propagation):
    """Delete the resource, and apply its manifest again once it is gone."""
    world.api.server.delete(world.definition.kind.resource, NAME, propagation)
    world.api.server.collect_garbage()
    world.recreated = True
    world.submit({})


def other_objects(world):
    """Return the objects of the namespace with their kinds, except the pods and the resource."""
    skipped = (POD, world.definition.kind.resource)
    return [(kind, found) for kind, found in world.api.everything() if kind not in skipped]
