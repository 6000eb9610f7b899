"""The live checks for the accounts of user resources, and the invalidation of their API keys and tokens."""

from __future__ import annotations

from collections.abc import Collection
from itertools import groupby

import msgspec
from msgspec.structs import replace

from common.sdk import SECRET, Conflict, CustomResource, Key, World
from common.sdk import Client as Kubernetes
from common.sdk.control import require_resource
from common.sdk.kube import Forbidden, read_secret
from common.sdk.users import confirm_revocation
from common.sdk.workload import encode_data
from es_operator.client.cluster import Client
from es_operator.client.users import invalidate
from es_operator.users.objects import revocations_role
from es_operator.users.observation import (
    INVALIDATED_ANNOTATION,
    LEDGER_KEY,
    InvalidateCredentials,
    RecordLoadedRevocations,
)
from es_operator.users.observe import parse_ledger
from es_operator.users.policy import POLICY
from es_operator.workload.names import layout_of

RELOAD_SECONDS = 5.0
"""A node checks each realm file at this interval, so it can load the roles that much earlier than the passwords."""


async def unconfirmed_deletions(
    cluster: CustomResource, usernames: Collection[str], world: World, kubernetes: Kubernetes
) -> list[str]:
    """Return the accounts that must stay for now. One namespace holds up neither the others nor the cluster."""
    unconfirmed = []
    for _, in_namespace in groupby(sorted(usernames), key=lambda name: name.partition(".")[0]):
        names = list(in_namespace)
        try:
            await confirm_revocation(POLICY, cluster, names, world, kubernetes)
        except Conflict, Forbidden:
            unconfirmed += names
    return unconfirmed


async def invalidate_credentials(
    client: Client, kubernetes: Kubernetes, key: Key, world: World, call: InvalidateCredentials
) -> None:
    """Invalidate API keys and tokens. Raises Conflict if one of their owners may just have been created."""
    cluster = require_resource(key, world)
    await confirm_revocation(POLICY, cluster, call.key_owners, world, kubernetes)
    await invalidate(client, call.key_owners, call.token_owners)
    if call.mark:
        name = layout_of(key, cluster, cluster.hub).secrets.users
        patch = {"metadata": {"annotations": {INVALIDATED_ANNOTATION: call.mark}}}
        world.remember(SECRET, await kubernetes.merge_patch(SECRET, key.namespace, name, patch))


async def record_loaded_revocations(
    kubernetes: Kubernetes, key: Key, world: World, call: RecordLoadedRevocations
) -> None:
    """End the time in which new API keys count as revoked. Raises Conflict if more has been revoked since."""
    cluster = require_resource(key, world)
    name = layout_of(key, cluster, cluster.hub).secrets.users
    realm = await read_secret(kubernetes, key.namespace, name)
    ledger = parse_ledger(realm)
    if realm is None or revocations_role(ledger) != call.revision:
        raise Conflict(409, "Changed", f"Secret {name} has changed")
    ledger = replace(ledger, loaded=dict.fromkeys(call.users, world.now + RELOAD_SECONDS) | ledger.loaded)
    data = encode_data({LEDGER_KEY: msgspec.json.encode(ledger, order="sorted")})
    patch = {"metadata": {"resourceVersion": realm.metadata.resource_version}, "data": data}
    world.remember(SECRET, await kubernetes.merge_patch(SECRET, key.namespace, name, patch))
