"""Observes the user resources of a cluster, their accounts in the realm Secret, and their API keys."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence

from msgspec.structs import replace

from common.sdk import SECRET, SERVICE, CustomResource, Secret, World
from common.sdk.control import service_state
from common.sdk.users import observe_accounts
from common.sdk.workload import decode_or
from es_operator.api import v1_restore
from es_operator.auth.objects import desired_realm
from es_operator.client.cluster import Client, RequestFailed, Unauthorized, Unreachable, connect
from es_operator.client.credentials import Credentials
from es_operator.client.users import oldest_api_keys, own_index_patterns, security_indices
from es_operator.cluster.observation import Observation
from es_operator.users.accounts import fitting_accounts, requested_accounts
from es_operator.users.objects import revocations_role
from es_operator.users.observation import (
    ACCOUNTS_ANNOTATION,
    INVALIDATED_ANNOTATION,
    LEDGER_KEY,
    IssuedCredentials,
    Ledger,
    UserResources,
)
from es_operator.users.policy import POLICY
from es_operator.users.revocation_observation import may_have_revoked_keys, replaces_api_keys
from es_operator.workload.layout import Layout


async def observe_user_resources(cluster: CustomResource, layout: Layout, world: World) -> UserResources:
    """Observe the user resources. For a cluster that never had any, this sends no request."""
    namespace = cluster.metadata.namespace
    found = world.store(SECRET).get(namespace, layout.secrets.users)
    annotations = {} if found is None else found.metadata.annotations
    digest = annotations.get(ACCOUNTS_ANNOTATION, "")
    accounts = await observe_accounts(POLICY, cluster, world)
    if not digest and not accounts.admitted:
        return UserResources(accounts=accounts)
    ledger = parse_ledger(await world.secret(namespace, layout.secrets.users))
    realm = desired_realm(layout, cluster.hub.auth)
    requested = requested_accounts(accounts, ledger)
    desired = fitting_accounts(realm, requested, ledger, opensearch=cluster.hub.distribution == "opensearch")
    return UserResources(
        accounts=accounts,
        desired=desired,
        overflow=tuple(name for name, account in requested.items() if desired.get(name) != account),
        ledger=ledger,
        digest=digest,
        invalidated=annotations.get(INVALIDATED_ANNOTATION, ""),
        denied_by_edit=await _denied_by_edit(cluster, replace(ledger, accounts=desired), world),
    )


def parse_ledger(realm: Secret | None) -> Ledger:
    """Return the ledger in the realm Secret. An unreadable one is rebuilt from the resources."""
    return Ledger() if realm is None else decode_or(realm.data.get(LEDGER_KEY, b""), Ledger())


async def _denied_by_edit(cluster: CustomResource, ledger: Ledger, world: World) -> tuple[str, ...]:
    if cluster.submitted is None or cluster.submitted.spec is None:
        return ()
    allowed = requested_accounts(await observe_accounts(POLICY, cluster.submitted, world), ledger)
    return tuple(name for name in ledger.accounts if name not in allowed)


def with_client_access(observed: Observation, world: World) -> Observation:
    """Add the state of the client Service, and whether a restore is a reason to close it."""
    key = observed.key
    service = service_state(world.store(SERVICE).get(key.namespace, observed.layout.http_service))
    restores = world.runs(v1_restore.KIND, key.namespace, key.name) if observed.is_restoring else ()
    running = (one.spec for one in restores if one.spec is not None and one.status.get("phase") == "Restoring")
    keys = any(replaces_api_keys(spec.feature_states) for spec in running)
    return _with_resources(observed, replace(observed.auth.resources, service=service, restores_keys=keys))


async def with_issued_credentials(client: Client, observed: Observation) -> Observation:
    """Add the API keys if the cluster has had user resources, or may have revoked ones."""
    users = observed.auth.resources
    has_api_keys = observed.tls.config.secured and observed.hub.distribution == "elasticsearch"
    if not has_api_keys or not (users.digest or may_have_revoked_keys(observed)):
        return observed
    issued = IssuedCredentials()
    try:
        issued = replace(issued, indices=await security_indices(client))
        if issued.indices:
            issued = replace(issued, oldest_keys=await oldest_api_keys(client, observed.now))
        issued = replace(issued, complete=True)
    except (Unreachable, RequestFailed) as error:
        issued = replace(issued, error=str(error))
    return _with_resources(observed, replace(users, issued=issued))


async def with_loaded_revocations(observed: Observation, addresses: Sequence[str], login: Credentials) -> Observation:
    """Ask the ready nodes whether they have loaded the latest revocations. Any other node may not have."""
    users = observed.auth.resources
    unconfirmed = set(users.ledger.propagating(observed.now)) - users.ledger.loaded.keys()
    if not unconfirmed or not users.issued.complete or len(addresses) < len(observed.pods):
        return observed
    role = revocations_role(users.ledger)
    loaded = all(await asyncio.gather(*(_has_role(address, login, role) for address in addresses)))
    return _with_resources(observed, replace(users, issued=replace(users.issued, revocations_loaded=loaded)))


async def _has_role(address: str, login: Credentials, role: str) -> bool:
    try:
        async with connect([address], login) as client:
            return role in await own_index_patterns(client)
    except Unreachable, Unauthorized, RequestFailed:
        return False


def _with_resources(observed: Observation, users: UserResources) -> Observation:
    return replace(observed, auth=replace(observed.auth, resources=users))
