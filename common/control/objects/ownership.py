"""Writes the objects of calls, changes the owner of a Secret, and finds objects that another operator created."""

from __future__ import annotations

import logging

import msgspec

from common.control.operator import World
from common.control.plan import Manifest, Tolerated
from common.kube.client import Client
from common.kube.errors import Conflict, Forbidden
from common.kube.lookup import Lookup, LookupForbidden
from common.kube.objects import Object
from common.kube.ownership import write_owned
from common.kube.resource import SECRET, Resource, resource_of
from common.resources.kind import CustomResource
from common.workload.manifests import owner_reference
from common.workload.names import MANAGED_BY_LABEL

log = logging.getLogger(__name__)


async def write_object(manifest: Manifest, field_manager: str, world: World, client: Client) -> None:
    """Create or apply an object during a call, and cache it. Raises NameTaken if it belongs to something else."""
    resource = resource_of(manifest)
    meta = manifest["metadata"]
    known = world.store(resource).get(meta["namespace"], meta["name"])
    world.remember(resource, await write_owned(client, manifest, field_manager, known.metadata if known else None))


async def set_secret_owner(
    name: str, resource_version: str, resource: CustomResource, world: World, client: Client, *, owned: bool
) -> None:
    """Add or remove the resource as an owner, and keep other owners. Raises Conflict or Tolerated."""
    meta = resource.metadata
    store = world.store(SECRET)
    found = store.get(meta.namespace, name)
    if found is None or found.metadata.resource_version != resource_version:
        raise Conflict(409, "Changed", f"Secret {name} has changed")
    owners = [msgspec.to_builtins(owner) for owner in found.metadata.owner_references if owner.uid != meta.uid]
    if owned:
        owners.append(owner_reference(resource.kind.resource, meta))
    patch = {"metadata": {"resourceVersion": resource_version, "ownerReferences": owners or None}}
    try:
        response = await client.merge_patch(SECRET, meta.namespace, name, patch)
    except Forbidden as error:  # OwnerReferencesPermissionEnforcement also requires the right to delete Secrets
        log.warning("Cannot change the owner of a Secret", extra={"object": name, "error": str(error)})
        raise Tolerated from error
    store.put(msgspec.json.decode(response, type=Object))


async def find_unmanaged(
    resource: Resource, namespace: str, name: str, world: World, lookup: Lookup | None
) -> Object | None:
    """Return the named object if it exists and lacks the managed-by label, which hides it from the watches."""
    found: Object | None = world.store(resource).get(namespace, name)
    if found is None and lookup is not None:
        try:
            found = await lookup.get(resource, namespace, name, Object)
        except LookupForbidden:
            return None
    return None if found is None or MANAGED_BY_LABEL in found.metadata.labels else found
