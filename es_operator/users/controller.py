"""What the core's reconciler of an ElasticsearchUser needs: the content of its Secret, and a login on every node."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from functools import partial

from common.sdk import CustomResource, Reason, Secret, World
from common.sdk.certificates import CA_BUNDLE, CERTIFICATE, InvalidCertificate, parse_certificate
from common.sdk.control import resource_key
from common.sdk.users import PROVISIONING, Account, Connection, UserApplication, password_of, user_reconciler
from es_operator.api.security import ClientAddress
from es_operator.api.security_plugin import ROLE_ALIASES
from es_operator.api.v1_user import ElasticsearchUserSpec
from es_operator.auth.objects import desired_realm
from es_operator.client.cluster import Client, RequestFailed, Unauthorized, Unreachable, connect
from es_operator.client.credentials import Credentials
from es_operator.client.users import own_index_patterns, own_roles, role_exists
from es_operator.cluster.observation import Observation
from es_operator.cluster.observe import current_credentials, current_tls_config, ready_addresses
from es_operator.cluster.observe_cache import observe_cached
from es_operator.restore.initial_observation import is_closed
from es_operator.tls.objects import service_name
from es_operator.users.connection import certified_host, declared_address, network_warning
from es_operator.users.objects import revision_role
from es_operator.users.observation import RealmAccount
from es_operator.users.observe import observe_user_resources, parse_ledger
from es_operator.users.policy import POLICY
from es_operator.workload.names import OPERATOR

_Account = Account[ElasticsearchUserSpec]


async def connection(cluster: CustomResource, account: _Account, world: World) -> Connection | Reason:
    """Return the address and the CAs for a user's Secret, or why no Secret would work."""
    observed = observe_cached(resource_key(cluster), cluster, world)
    config = current_tls_config(observed, world)
    if not config.secured:
        return Reason(
            "AuthNotPossible",
            f"Cluster {observed.key.name} runs without TLS and passwords, so it has no users. Connect without a login, "
            "or restore a snapshot into a new cluster with spec.tls.mode: Own.",
        )
    address = declared_address(observed) or ClientAddress(host=service_name(observed.key, observed.layout))
    warning = network_warning(observed, account.key.namespace)
    if not config.https:
        return Connection(entries=_address("http", address.host, address.port), warning=warning)
    served = await world.secret(observed.key.namespace, observed.layout.secrets.http)
    if served is None or not {CERTIFICATE, CA_BUNDLE} <= served.data.keys():
        return Reason(PROVISIONING, "Waiting for the cluster's HTTP certificate")
    try:
        host = certified_host(observed, account.key.namespace, parse_certificate(served.data[CERTIFICATE]).names)
    except InvalidCertificate as error:
        return Reason("CertificateUnusable", f"The cluster's HTTP certificate cannot be read: {error}")
    if host is None:
        return Reason(
            "ServiceNotInCertificate",
            f"Clients would reject the cluster's HTTP certificate, which lacks the name {address.host}. Ask its owner "
            "to add that name, or to set spec.auth.clientAddress to one that the certificate has.",
        )
    entries = _address("https", host, address.port)
    return Connection(entries={**entries, CA_BUNDLE: served.data[CA_BUNDLE]}, warning=warning)


def _address(scheme: str, host: str, port: int) -> dict[str, str]:
    """Spring Cloud Bindings reads `uris`."""
    uri = f"{scheme}://{host}:{port}"
    return {"host": host, "port": str(port), "uri": uri, "uris": uri}


async def verify(cluster: CustomResource, account: _Account, secret: Secret, world: World) -> Reason | None:
    """Return why not every ready node accepts the Secret with the user's current permissions."""
    observed = observe_cached(resource_key(cluster), cluster, world)
    if (unwritten := await _why_not_in_realm(cluster, observed, account, world)) is not None:
        return unwritten
    addresses = ready_addresses(observed, world)
    if not addresses or not observed.cluster_uuid or is_closed(observed):
        return Reason("ClusterNotReady", f"Cluster {observed.key.name} does not serve clients at the moment")
    credentials = Credentials(
        ca_bundle=secret.data[CA_BUNDLE] if current_tls_config(observed, world).https else b"",
        server_name=secret.data["host"].decode(),
        user=account.username,
        password=password_of(secret),
    )
    realm = desired_realm(observed.layout, observed.hub.auth)
    opensearch = observed.hub.distribution == "opensearch"
    revision = revision_role(realm, account.spec.permissions)
    check = partial(check_node, credentials, revision, account.spec.roles, opensearch=opensearch)
    problem = next(filter(None, await asyncio.gather(*map(check, addresses))), None)
    undefined = [role for role in account.spec.roles if role not in realm.roles]
    if problem is not None or opensearch or not undefined:
        return problem
    try:
        async with connect(addresses, await current_credentials(observed.key, cluster, world)) as client:
            return await _missing_role(client, undefined)
    except (Unreachable, Unauthorized, RequestFailed) as error:
        return Reason("ClusterUnreachable", f"The roles in spec.roles cannot be checked: {error}")


async def _why_not_in_realm(
    cluster: CustomResource, observed: Observation, account: _Account, world: World
) -> Reason | None:
    ledger = parse_ledger(await world.secret(observed.key.namespace, observed.layout.secrets.users))
    if ledger.accounts.get(account.username) == RealmAccount(account.spec.permissions, account.password_version):
        if observed.hub.distribution == "elasticsearch" and account.username in ledger.propagating(world.now):
            return Reason(PROVISIONING, "Waiting for every node to stop accepting the user's previous access")
        return None
    if account.username in (await observe_user_resources(cluster, observed.layout, world)).overflow:
        message = "The cluster has no room for these permissions. Shorten them, or ask its owner to delete other users."
        return Reason("RealmFull", message)
    return Reason(PROVISIONING, f"Waiting for cluster {observed.key.name} to apply the user")


async def check_node(
    credentials: Credentials, revision: str, roles: Sequence[str], address: str, *, opensearch: bool
) -> Reason | None:
    """Log in to one node, and return why it does not have this revision of the user's permissions."""
    loading = Reason(PROVISIONING, "Waiting for every node to load the user's password and permissions")
    try:
        async with connect([address], credentials) as client:
            if opensearch or "superuser" in roles:  # before 8.0, the other roles of a superuser are never loaded
                loaded = await own_roles(client, opensearch=opensearch)
            else:
                loaded = await own_index_patterns(client)
    except Unauthorized:
        return loading
    except (Unreachable, RequestFailed) as error:
        if isinstance(error, RequestFailed) and error.status == 400:
            return Reason("PrivilegeUnknown", f"This version rejects one of the user's privileges: {error}")
        return Reason("ClusterUnreachable", f"The login cannot be checked on the node at {address}: {error}")
    if revision not in loaded:
        return loading
    missing = [role for role in roles if opensearch and ROLE_ALIASES.get(role, role) not in loaded]
    return _role_not_found(missing[0]) if missing else None


async def _missing_role(client: Client, roles: Sequence[str]) -> Reason | None:
    for role in roles:
        if not await role_exists(client, role):
            return _role_not_found(role)
    return None


def _role_not_found(role: str) -> Reason:
    message = f"spec.roles: the cluster has no role {role}. Correct the name, or ask its owner to create the role."
    return Reason("RoleNotFound", message, "spec.roles")


RECONCILER = user_reconciler(UserApplication(operator=OPERATOR, policy=POLICY, connection=connection, verify=verify))
