"""Objects that cannot be regenerated, and the Secrets that must live as long as the volumes."""

from __future__ import annotations

import logging
from collections.abc import Mapping
from typing import Any

import msgspec

from common.control.operator import Key, World
from common.kube.client import Client
from common.kube.errors import Forbidden
from common.kube.objects import Object
from common.kube.resource import CLAIM, CONFIG_MAP, SECRET, Resource
from common.resources.kind import CustomResource
from common.workload.owner import owner_reference
from etcd_operator.api.hub import hub_of
from etcd_operator.auth import notes
from etcd_operator.calls import SetSecretOwner
from etcd_operator.references import credential_secrets

log = logging.getLogger(__name__)


def state(key: Key, world: World) -> list[tuple[Resource, Object]]:
    """What an imported cluster waits for, and what is protected from pruning."""
    names = {SECRET: credential_secrets(key.name), CONFIG_MAP: (f"{key.name}-members", notes.name_of(key.name))}
    return [
        (resource, found)
        for resource in (CLAIM, SECRET, CONFIG_MAP)
        for found in world.owned(key, resource)
        if resource == CLAIM or found.metadata.name in names[resource]
    ]


def secret_owner(resource: CustomResource, name: str) -> Mapping[str, Any] | None:
    """The owner of a new Secret. Credentials have none if the volumes outlive the resource."""
    storage = hub_of(resource).spec.storage
    retained = not storage.ephemeral and storage.when_deleted == "Retain"
    if retained and name in credential_secrets(resource.metadata.name):
        return None
    return owner_reference(resource.kind.resource, resource.metadata)


async def set_secret_owner(call: SetSecretOwner, resource: CustomResource, world: World, client: Client) -> None:
    """Add or remove the resource as the owner of a Secret. Raises Conflict if the Secret changed meanwhile."""
    owners = [owner_reference(resource.kind.resource, resource.metadata)] if call.owned else None
    patch = {"metadata": {"resourceVersion": call.resource_version, "ownerReferences": owners}}
    try:
        answer = await client.merge_patch(SECRET, resource.metadata.namespace, call.secret, patch)
    except Forbidden as error:  # OwnerReferencesPermissionEnforcement also requires the right to delete Secrets
        log.warning("Cannot change the owner of a Secret", extra={"object": call.secret, "error": str(error)})
        return
    world.store(SECRET).put(msgspec.json.decode(answer, type=Object))
