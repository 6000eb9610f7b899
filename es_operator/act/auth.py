"""Writes the Secrets that hold passwords, Kibana's keys and the file realm, and sets the owner references of Secrets.

The file realm needs neither a master nor an index. The operator can therefore authenticate in any cluster state,
including after a restore that replaces other users. Source: Elasticsearch, "File-based user authentication".
OpenSearch has no file realm: its users Secret holds the files that `load_users` merges into its security index.
"""

from __future__ import annotations

import asyncio
import base64
import hashlib
import secrets
from collections.abc import Mapping
from functools import partial

from common.control.ownership import set_secret_owner, write_object
from common.kube.secrets import read_secret, secret_version
from common.sdk import SECRET, Client, Conflict, CustomResource, JsonDict, Key, Secret, World
from common.workload.manifests import encode_data
from es_operator.client.security_index import SecurityIndexClient
from es_operator.objects import security_config
from es_operator.objects.auth import USERS_FILE, desired_realm, parse_users_file, realm_files, security_plugin_files
from es_operator.objects.kibana import KEY_SETTINGS
from es_operator.objects.names import OPERATOR, layout_of
from es_operator.objects.secrets import OPAQUE_SECRET_TYPE, outlives_cluster, secret_manifest
from es_operator.objects.security_config import REQUIRED_DOCUMENTS, ROLES, USERS, password_hashes
from es_operator.observation.auth import LoadedUsers, LoadUsers
from es_operator.observation.calls import SetSecretOwners, WriteUsers
from es_operator.observation.layout import Layout
from es_operator.observe.auth import USERS_ANNOTATION, read_password, realm_digest
from es_operator.observe.cache import secrets_with_wrong_owner

PBKDF2_ROUNDS = 10_000  # Elasticsearch's default
PBKDF2_ROUNDS_LONG_PASSWORD = 1_000  # Elasticsearch's minimum; enough for a long random password
GENERATED_PASSWORD_LENGTH = 32
PASSWORD_BYTES = GENERATED_PASSWORD_LENGTH * 3 // 4  # base64 encodes three bytes as four characters
SALT_BYTES = 32
BCRYPT_COST = 10  # 60 ms for each user whenever one of them changes
BCRYPT_MAX_BYTES = 72  # the algorithm ignores the rest


class FileRealmWriter:
    """Writes the users of one cluster. It is safe to interrupt and repeat."""

    def __init__(self, key: Key, resource: CustomResource, layout: Layout, world: World, client: Client) -> None:
        self._key = key
        self._resource = resource
        self._layout = layout
        self._world = world
        self._client = client
        self._realm = desired_realm(layout, resource.hub.auth)
        self._opensearch = resource.hub.distribution == "opensearch"

    async def write(self, call: WriteUsers) -> None:
        """Generate the missing passwords, then write the realm files."""
        new_users = [user for user in call.new_passwords if user in self._realm.users]
        await asyncio.gather(*map(self._generate_password, new_users))
        found = await asyncio.gather(*(self._read(user.password.name) for user in self._realm.users.values()))
        by_user = {user: secret for user, secret in zip(self._realm.users, found, strict=True) if secret is not None}
        passwords = {user: read_password(secret, self._realm.users[user]) for user, secret in by_user.items()}
        hashes = await self._previous_hashes(call.secret)
        hash_one = bcrypt_password if self._opensearch else hash_password
        hashes |= await asyncio.to_thread(lambda: {user: hash_one(value) for user, value in passwords.items() if value})
        states = {user: secret_version(secret.metadata) for user, secret in by_user.items()}
        files = (security_plugin_files if self._opensearch else realm_files)(self._realm, hashes)
        manifest = self._secret(call.secret, {USERS_ANNOTATION: realm_digest(self._realm, states)}, files)
        await write_object(manifest, OPERATOR, self._world, self._client)

    async def _generate_password(self, user: str) -> None:
        source = self._realm.users[user].password
        await self._create(source.name, {"username": user, source.key: secrets.token_urlsafe(PASSWORD_BYTES)})

    async def create_kibana_keys(self, name: str) -> None:
        """Generate Kibana's encryption keys, which need at least 32 characters. Existing ones are never replaced."""
        await self._create(name, {setting: secrets.token_hex(32) for setting in KEY_SETTINGS})

    async def _create(self, name: str, values: Mapping[str, str]) -> None:
        try:
            response = await self._client.create(self._secret(name, {}, values))
        except Conflict:  # the Secret exists, but is not in the cache yet
            return
        self._world.remember(SECRET, response)
        if self._world.secrets is not None:
            self._world.secrets.keep(response)

    async def _previous_hashes(self, name: str) -> dict[str, str]:
        """Return the existing hashes. A user whose password Secret was deleted keeps the previous password."""
        known = self._world.store(SECRET).get(self._key.namespace, name)
        before = await read_secret(self._client, self._key.namespace, name) if known is not None else None
        data = before.data if before is not None else {}
        hashes = password_hashes(data) if self._opensearch else parse_users_file(data.get(USERS_FILE, b""))
        return {user: text for user, text in hashes.items() if user in self._realm.users}

    async def _read(self, name: str) -> Secret | None:
        """Read a Secret at its cached version or later. A concurrent change is handled by the next reconcile."""
        known = self._world.store(SECRET).get(self._key.namespace, name)
        if known is None or self._world.secrets is None:
            return await read_secret(self._client, self._key.namespace, name)
        return await self._world.secrets.read(known.metadata)

    def _secret(self, name: str, annotations: Mapping[str, str], values: Mapping[str, str | bytes]) -> JsonDict:
        data = encode_data(values)
        return secret_manifest(self._key, self._resource, self._layout, OPAQUE_SECRET_TYPE, name, annotations, data)


def bcrypt_password(password: bytes) -> str:
    """Hash a password for OpenSearch, which verifies only its one configured algorithm."""
    import bcrypt

    return bcrypt.hashpw(password[:BCRYPT_MAX_BYTES], bcrypt.gensalt(BCRYPT_COST)).decode()


def hash_password(password: bytes) -> str:
    """Hash a password for the users file. Every version accepts PBKDF2, whatever its default algorithm is."""
    salt = secrets.token_bytes(SALT_BYTES)
    rounds = PBKDF2_ROUNDS_LONG_PASSWORD if len(password) >= GENERATED_PASSWORD_LENGTH else PBKDF2_ROUNDS
    key = hashlib.pbkdf2_hmac("sha512", password, salt, rounds, 32)
    return f"{{PBKDF2}}{rounds}${base64.b64encode(salt).decode()}${base64.b64encode(key).decode()}"


async def set_secret_owners(
    call: SetSecretOwners, key: Key, resource: CustomResource, world: World, client: Client
) -> None:
    """Add or remove the owner reference. Raises Conflict if a Secret has changed since it was observed."""
    layout, store = layout_of(key, resource, resource.hub), world.store(SECRET)
    for name in set(call.secrets).intersection(secrets_with_wrong_owner(key, resource, layout, world)):
        if (found := store.get(key.namespace, name)) is not None:
            version = found.metadata.resource_version
            await set_secret_owner(name, version, resource, world, client, owned=not outlives_cluster(name, layout))


async def load_users(index: SecurityIndexClient, client: Client, namespace: str, call: LoadUsers) -> None:
    """Load the current content of the users Secret. Raises Conflict if it is gone."""
    secret = await read_secret(client, namespace, call.secret)
    if secret is None or not security_config.password_hashes(secret.data):
        raise Conflict(409, "Changed", f"Secret {call.secret} holds no users")
    digest = secret.metadata.annotations.get(USERS_ANNOTATION, "")
    await write_security_index(index, secret.data, digest)


async def write_security_index(index: SecurityIndexClient, files: Mapping[str, bytes], digest: str) -> None:
    """Write what is missing or outdated. The record comes last, so that an interrupted call is repeated."""
    await index.create()
    versions = {kind: await index.update(kind, partial(_desired_document, kind, files)) for kind in REQUIRED_DOCUMENTS}
    nodes = await index.reload(REQUIRED_DOCUMENTS)
    await index.record(LoadedUsers(digest=digest, versions=versions, nodes=nodes))


def _desired_document(kind: str, files: Mapping[str, bytes], existing: JsonDict | None) -> JsonDict:
    current = existing if existing is not None else security_config.document(kind, REQUIRED_DOCUMENTS[kind])
    managed = kind in (USERS, ROLES)
    return security_config.merge(current, security_config.parse_file(files, kind)) if managed else current
