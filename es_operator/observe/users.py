"""Observes the user resources of a cluster, their accounts in the realm Secret, and their API keys."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import SECRET, CustomResource, Secret, World
from common.users.accounts import observe_accounts
from common.workload.manifests import decode_or
from es_operator.client.cluster import Client, RequestFailed, Unreachable
from es_operator.client.users import oldest_api_keys, security_indices
from es_operator.objects.auth import desired_realm
from es_operator.observation.cluster import Observation
from es_operator.observation.layout import Layout
from es_operator.observation.users import (
    ACCOUNTS_ANNOTATION,
    INVALIDATED_ANNOTATION,
    LEDGER_KEY,
    IssuedCredentials,
    Ledger,
    UserResources,
)
from es_operator.rules.user_accounts import fitting_accounts, requested_accounts
from es_operator.rules.user_policy import POLICY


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


async def with_issued_credentials(client: Client, observed: Observation) -> Observation:
    """Add the API keys if the cluster has had user resources, or has the data of a cluster that may have."""
    users = observed.auth.resources
    has_api_keys = observed.tls.config.secured and observed.hub.distribution == "elasticsearch"
    if not has_api_keys or not (users.digest or observed.was_restored):
        return observed
    issued = IssuedCredentials()
    try:
        issued = replace(issued, indices=await security_indices(client))
        if issued.indices:
            issued = replace(issued, oldest_keys=await oldest_api_keys(client, observed.now))
    except (Unreachable, RequestFailed) as error:
        issued = replace(issued, error=str(error))
    return replace(observed, auth=replace(observed.auth, resources=replace(users, issued=issued)))
