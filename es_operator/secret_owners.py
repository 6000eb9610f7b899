"""Which of a cluster's Secrets are deleted together with its resource."""

from __future__ import annotations

import msgspec

from common.control.operator import Key, World
from common.control.secret_owner import set_secret_owner
from common.kube.client import Client
from common.kube.objects import Meta
from common.kube.resource import SECRET
from common.resources.kind import CustomResource
from es_operator.calls import SetSecretOwners
from es_operator.layout import Layout, layout_of


def wrongly_owned(key: Key, resource: CustomResource, layout: Layout, world: World) -> tuple[str, ...]:
    """Credentials that would not outlive the resource though they should, and Secrets that an import left unowned."""
    secrets = (secret.metadata for secret in world.owned(key, SECRET))
    return tuple(sorted(meta.name for meta in secrets if _is_wrong(meta, resource, layout)))


def _outlives(name: str, layout: Layout) -> bool:
    return layout.keep_secrets and name in msgspec.structs.astuple(layout.secrets)


def _is_wrong(secret: Meta, resource: CustomResource, layout: Layout) -> bool:
    if _outlives(secret.name, layout):
        return secret.controller is not None and secret.controller.uid == resource.metadata.uid
    # A user's own Secret may carry the cluster's labels.
    generated = secret.name in (layout.keystore, *msgspec.structs.astuple(layout.secrets))
    return generated and secret.controller is None


async def set_owners(call: SetSecretOwners, key: Key, resource: CustomResource, world: World, client: Client) -> None:
    """Add or remove the owner reference. Raises Conflict if a Secret has changed since it was observed."""
    layout, store = layout_of(key, resource, resource.hub), world.store(SECRET)
    for name in set(call.secrets).intersection(wrongly_owned(key, resource, layout, world)):
        if (found := store.get(key.namespace, name)) is not None:
            version = found.metadata.resource_version
            await set_secret_owner(name, version, resource, world, client, owned=not _outlives(name, layout))
