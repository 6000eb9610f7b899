"""Publishes the CAs that a cluster's clients must trust in a ConfigMap, so that reading them needs no Secret."""

from __future__ import annotations

from collections.abc import Mapping

import msgspec

from common.control.objects.ownership import write_object
from common.control.operator import World
from common.control.plan import Tolerated
from common.features.certificates.calls import PublishCaBundle
from common.features.certificates.parse import only_certificates
from common.features.certificates.secret_keys import CA_BUNDLE
from common.kube.client import Client
from common.kube.errors import ApiError
from common.kube.resource import CONFIG_MAP
from common.resources.kind import CustomResource
from common.workload.manifests import object_metadata, owner_reference


async def is_unpublished(call: PublishCaBundle, resource: CustomResource, world: World) -> bool:
    """Whether the Secret has a bundle that the resource's ConfigMap lacks."""
    bundle = await _read_bundle(call, resource, world)
    if not bundle:
        return False
    found = world.store(CONFIG_MAP).get(resource.metadata.namespace, call.config_map)
    if found is None or found.metadata.controller is None or not isinstance(found.data, msgspec.Raw):
        return True
    return bool(msgspec.json.decode(found.data).get(CA_BUNDLE) != bundle)


async def publish(
    call: PublishCaBundle,
    operator: str,
    resource: CustomResource,
    labels: Mapping[str, str],
    world: World,
    client: Client,
) -> None:
    """Write the ConfigMap. No pod needs it, so a failure raises Tolerated."""
    bundle = await _read_bundle(call, resource, world)
    if not bundle:
        return
    owner = owner_reference(resource.kind.resource, resource.metadata)
    metadata = object_metadata(resource.metadata.namespace, call.config_map, labels, owner)
    manifest = {"apiVersion": "v1", "kind": CONFIG_MAP.kind, "metadata": metadata, "data": {CA_BUNDLE: bundle}}
    try:
        await write_object(manifest, operator, world, client)
    except ApiError as error:
        raise Tolerated from error


async def _read_bundle(call: PublishCaBundle, resource: CustomResource, world: World) -> str:
    secret = await world.secret(resource.metadata.namespace, call.secret)
    return "" if secret is None else only_certificates(secret.data.get(call.key, b"")).decode()
