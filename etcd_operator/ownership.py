"""Objects that cannot be regenerated, and the Secrets that must live as long as the volumes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from common.control.operator import Key, World
from common.kube.objects import Object
from common.kube.resource import CLAIM, CONFIG_MAP, SECRET, Resource
from common.resources.kind import CustomResource
from common.workload.owner import owner_reference
from etcd_operator.api.hub import hub_of
from etcd_operator.auth import notes
from etcd_operator.references import credential_secrets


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
