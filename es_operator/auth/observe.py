"""Observes the password Secrets and the file realm, and reads the operator's own credentials."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec.structs import replace

from common.sdk import SECRET, CustomResource, Key, Secret, World
from common.sdk.certificates import InvalidCertificate
from common.sdk.kube import secret_version
from common.sdk.resources import es_keys
from common.sdk.workload import json_digest
from es_operator.auth.objects import FileRealm, RealmUser, desired_realm
from es_operator.auth.observation import DASHBOARDS_USER, ELASTIC_USER, EXPORTER_USER, KIBANA_USER, AuthObservation
from es_operator.auth.security_config import REQUIRED_DOCUMENTS
from es_operator.client.cluster import Client, RequestFailed, Unreachable
from es_operator.client.credentials import PASSWORD_KEY, Credentials, parse_admin_credentials, parse_credentials
from es_operator.client.security_index import SecurityIndexClient
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import TlsConfig
from es_operator.tls.objects import service_name
from es_operator.tls.observation import HTTP
from es_operator.tls.observe_sources import is_public, with_public_roots
from es_operator.users.observe import observe_user_resources
from es_operator.workload.layout import Layout

USERS_ANNOTATION = es_keys.USERS
"""On the realm Secret, a digest of the users, roles and password versions that it was built from."""


async def observe_auth(key: Key, resource: CustomResource, layout: Layout, world: World) -> AuthObservation:
    """Observe the users of a cluster with authentication enabled."""
    realm = desired_realm(layout, resource.hub.auth)
    store = world.store(SECRET)
    files = store.get(key.namespace, layout.secrets.users)
    current_digest = "" if files is None else files.metadata.annotations.get(USERS_ANNOTATION, "")
    states: dict[str, str] = {}
    missing_passwords = []
    problems = []
    for name, user in sorted(realm.users.items()):
        found = store.get(key.namespace, user.password.name)
        if found is not None:
            states[name] = secret_version(found.metadata)
        elif user.generates_password:
            missing_passwords.append(name)
        elif not world.offline:
            problems.append(
                f"{name}: Secret {user.password.name} does not exist; create it with the key {user.password.key}"
            )
    current = realm_digest(realm, states)
    for name in states:
        if current != current_digest or not realm.users[name].generates_password:
            problems += await _password_problems(key, name, realm.users[name], world)
    return AuthObservation(
        missing_passwords=tuple(missing_passwords),
        problems=tuple(problems),
        desired_digest=current,
        current_digest=current_digest,
        kibana=states.get(DASHBOARDS_USER if layout.secrets.admin else KIBANA_USER, ""),
        exporter=states.get(EXPORTER_USER, ""),
        resources=await observe_user_resources(resource, layout, world),
    )


def read_password(secret: Secret, user: RealmUser) -> bytes:
    """Return a password verbatim, including quotes and newlines. The result is empty if it is missing or not UTF-8."""
    value = secret.data.get(user.password.key, b"")
    try:
        value.decode()
    except UnicodeDecodeError:
        return b""
    return value


async def _password_problems(key: Key, name: str, user: RealmUser, world: World) -> list[str]:
    no_key = f"{name}: Secret {user.password.name} has no key {user.password.key}"
    if world.file_secret_lacks(key.namespace, user.password.name, user.password.key):
        return [no_key]
    secret = await world.secret(key.namespace, user.password.name)
    if secret is None or read_password(secret, user):
        return []
    if not secret.data.get(user.password.key):
        return [no_key]
    return [f"{name}: {user.password.key} in Secret {secret.metadata.name} is not valid UTF-8"]


def realm_digest(realm: FileRealm, states: Mapping[str, str]) -> str:
    """Return a digest of the desired realm and the versions of its password Secrets."""
    return json_digest((realm, dict(states)))


async def with_security_index(client: Client, observed: Observation) -> Observation:
    """Add the state of the security index if the cluster runs OpenSearch with TLS."""
    if not observed.tls.config.secured or observed.hub.distribution != "opensearch":
        return observed
    try:
        index = await SecurityIndexClient(client).state(REQUIRED_DOCUMENTS)
    except Unreachable, RequestFailed:  # one hung node must not fail the observation
        return observed
    return replace(observed, auth=replace(observed.auth, index=index))


async def read_credentials(observed: Observation, config: TlsConfig, world: World) -> Credentials | None:
    """Return the operator's credentials, or None if their Secrets cannot be read yet."""
    if any(pod.adopted for pod in observed.pods):
        return await _read_source_credentials(observed, config, world)
    key = observed.key
    layout = observed.layout
    http_secret = await world.secret(key.namespace, layout.secrets.http)
    user_secret = await world.secret(key.namespace, layout.secrets.admin or layout.secrets.operator_user)
    if http_secret is None or user_secret is None:
        return None
    if layout.secrets.admin:
        return parse_admin_credentials(http_secret.data, user_secret.data, service_name(key, layout))
    return parse_credentials(http_secret.data if config.https else None, user_secret.data, service_name(key, layout))


async def _read_source_credentials(observed: Observation, config: TlsConfig, world: World) -> Credentials | None:
    """Log in as elastic, the only user that both the source's nodes and the operator's know.

    Bitnami's chart has one certificate for each role, and localhost is the only name that they share.
    """
    namespace = observed.key.namespace
    user = desired_realm(observed.layout, observed.hub.auth).users[ELASTIC_USER]
    password = await world.secret(namespace, user.password.name)
    served = None
    if config.https:
        copy = observed.layout.secrets.http
        served = await world.secret(namespace, config.http) or await world.secret(namespace, copy)
    if password is None or (config.https and served is None):
        return None
    login = {PASSWORD_KEY: read_password(password, user)}
    try:
        if served is not None and is_public(served, HTTP):
            served = with_public_roots(served, world.now)
        return parse_credentials(served.data if served else None, login, "localhost", ELASTIC_USER)
    except InvalidCertificate:  # a validation rule reports this
        return None
