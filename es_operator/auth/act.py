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

import msgspec
from msgspec.structs import replace

from common.sdk import SECRET, Client, Conflict, CustomResource, JsonDict, Key, Secret, World
from common.sdk.control import set_secret_owner, write_object
from common.sdk.kube import read_secret, secret_version
from common.sdk.users import observe_accounts
from common.sdk.users import read_password as read_account_password
from common.sdk.workload import encode_data, json_digest
from es_operator.api.versions import parse_version
from es_operator.auth import security_config
from es_operator.auth.objects import (
    USERS_FILE,
    FileRealm,
    desired_realm,
    parse_realm,
    parse_users_file,
    realm_files,
    security_plugin_files,
)
from es_operator.auth.observation import LoadedUsers, LoadUsers
from es_operator.auth.observe import USERS_ANNOTATION, read_password, realm_digest
from es_operator.auth.security_config import REQUIRED_DOCUMENTS, ROLES, USERS, password_hashes
from es_operator.backup.observe import source_cluster_name
from es_operator.client.security_index import SecurityIndexClient
from es_operator.cluster.calls import SetSecretOwners, WriteUsers
from es_operator.cluster.observe_cache import secrets_with_wrong_owner
from es_operator.companions.kibana import KEY_SETTINGS, SAVED_OBJECTS_KEY
from es_operator.users.accounts import fitting_accounts, next_ledger, requested_accounts
from es_operator.users.act import unconfirmed_deletions
from es_operator.users.objects import with_accounts, with_key_search, with_revocations
from es_operator.users.observation import ACCOUNTS_ANNOTATION, LEDGER_KEY, Ledger, RealmAccount
from es_operator.users.observe import parse_ledger
from es_operator.users.policy import POLICY
from es_operator.users.roles import restricted_users
from es_operator.workload.layout import Layout
from es_operator.workload.names import OPERATOR, kibana_keys_secret, layout_of
from es_operator.workload.secrets import OPAQUE_SECRET_TYPE, outlives_cluster, secret_manifest

PBKDF2_ROUNDS = 10_000  # Elasticsearch's default
PBKDF2_ROUNDS_LONG_PASSWORD = 1_000  # Elasticsearch's minimum; enough for a long random password
GENERATED_PASSWORD_LENGTH = 32
PASSWORD_BYTES = GENERATED_PASSWORD_LENGTH * 3 // 4  # base64 encodes three bytes as four characters
SALT_BYTES = 32
BCRYPT_COST = 10  # 60 ms for each password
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
        states = {user: secret_version(secret.metadata) for user, secret in by_user.items()}
        versions = {user: f"{state}/{self._realm.users[user].password.key}" for user, state in states.items()}
        before = await self._read_realm(call.secret)
        ledger = parse_ledger(before)
        hashes = self._hashes(before)
        accounts, passwords = await self._accounts(ledger)
        touched = (user for user in by_user if user not in hashes or ledger.hashed.get(user) != versions[user])
        candidates = {user: read_password(by_user[user], self._realm.users[user]) for user in touched}
        passwords |= await asyncio.to_thread(self._new_passwords, candidates, hashes)
        hash_one = bcrypt_password if self._opensearch else hash_password
        new = await asyncio.to_thread(lambda: {user: hash_one(value) for user, value in passwords.items() if value})
        accounts = {name: account for name, account in accounts.items() if name in hashes or name in new}
        realm = with_accounts(self._realm, accounts, opensearch=self._opensearch)

        rotated = hashes.keys() & new.keys() & self._realm.users.keys()
        revoked = rotated | (hashes.keys() - realm.users.keys())
        if before is None and self._resource.status.get("clusterUUID") and self._resource.hub.takeover is None:
            revoked.update(new_users)  # the previous hashes were deleted together with the passwords
        if before is not None and not self._opensearch:
            revoked.update(restricted_users(parse_realm(before.data), realm))
        ledger = replace(ledger, hashed={user: versions.get(user, "") for user in self._realm.users})
        ledger = next_ledger(ledger, accounts, self._world.now, revoked)
        await self._write_realm(call.secret, realm, realm_digest(self._realm, states), hashes | new, ledger)

    def _new_passwords(self, passwords: Mapping[str, bytes], hashes: Mapping[str, str]) -> dict[str, bytes]:
        """Return those that differ from their hash. A Secret also gets a new version for a label, or from a backup."""
        matches = matches_bcrypt if self._opensearch else matches_hash
        return {user: value for user, value in passwords.items() if not matches(value, hashes.get(user, ""))}

    async def _accounts(self, ledger: Ledger) -> tuple[dict[str, RealmAccount], dict[str, bytes]]:
        """Return the accounts of the user resources, and those of their passwords that have changed."""
        observed = await observe_accounts(POLICY, self._resource, self._world)
        admitted = []
        passwords = {}
        for account in observed.admitted:
            previous = ledger.accounts.get(account.username)
            changed = previous is None or previous.password_version != account.password_version
            password = await read_account_password(account, self._world) if changed else ""
            passwords[account.username] = password.encode()
            admitted.append(account if password else replace(account, password_version=""))
        requested = requested_accounts(replace(observed, admitted=tuple(admitted)), ledger)
        deleted = ledger.accounts.keys() - requested.keys()
        for name in await unconfirmed_deletions(self._resource, deleted, self._world, self._client):
            requested[name] = ledger.accounts[name]
        accounts = fitting_accounts(self._realm, requested, ledger, opensearch=self._opensearch)
        return accounts, {name: password for name, password in passwords.items() if name in accounts}

    async def _write_realm(
        self, name: str, realm: FileRealm, digest: str, hashes: Mapping[str, str], ledger: Ledger
    ) -> None:
        if not self._opensearch:
            realm = with_key_search(with_revocations(realm, ledger), parse_version(self._resource.hub.version))
        files = {}
        annotations = {USERS_ANNOTATION: digest}
        if ledger.accounts or ledger.revoked:
            files[LEDGER_KEY] = msgspec.json.encode(ledger, order="sorted")
            annotations[ACCOUNTS_ANNOTATION] = json_digest(ledger.accounts)
        render = security_plugin_files if self._opensearch else realm_files
        files |= render(realm, {user: text for user, text in hashes.items() if user in realm.users})
        await write_object(self._secret(name, annotations, files), OPERATOR, self._world, self._client)

    async def _generate_password(self, user: str) -> None:
        source = self._realm.users[user].password
        await self._create(source.name, {"username": user, source.key: secrets.token_urlsafe(PASSWORD_BYTES)})

    async def create_kibana_keys(self, name: str) -> None:
        """Generate Kibana's encryption keys, which need at least 32 characters. Existing ones are never replaced."""
        keys = {setting: secrets.token_hex(32) for setting in KEY_SETTINGS}
        await self._create(name, keys | await self._restored_kibana_key())

    async def _restored_kibana_key(self) -> dict[str, str]:
        """Return the key of the snapshot's cluster, which alone decrypts the restored rules and connectors.

        A copy has no Kibana, so it gets the key only once it is made a replacement.
        """
        name = kibana_keys_secret(source_cluster_name(self._resource, self._world))
        if self._world.store(SECRET).get(self._key.namespace, name) is None:
            return {}
        found = await read_secret(self._client, self._key.namespace, name)
        key = found.data.get(SAVED_OBJECTS_KEY) if found is not None else None
        return {SAVED_OBJECTS_KEY: key.decode()} if key else {}

    async def _create(self, name: str, values: Mapping[str, str]) -> None:
        try:
            response = await self._client.create(self._secret(name, {}, values))
        except Conflict:  # the Secret exists, but is not in the cache yet
            return
        self._world.remember(SECRET, response)
        if self._world.secrets is not None:
            self._world.secrets.keep(response)

    async def _read_realm(self, name: str) -> Secret | None:
        known = self._world.store(SECRET).get(self._key.namespace, name)
        return await read_secret(self._client, self._key.namespace, name) if known is not None else None

    def _hashes(self, realm: Secret | None) -> dict[str, str]:
        """Return the existing hashes. A user whose password Secret was deleted keeps the previous password."""
        data = realm.data if realm is not None else {}
        return password_hashes(data) if self._opensearch else parse_users_file(data.get(USERS_FILE, b""))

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


def matches_bcrypt(password: bytes, hashed: str) -> bool:
    """Whether `bcrypt_password` has returned this hash for the password."""
    import bcrypt

    try:
        return bcrypt.checkpw(password[:BCRYPT_MAX_BYTES], hashed.encode())
    except ValueError:
        return False


def hash_password(password: bytes) -> str:
    """Hash a password for the users file. Every version accepts PBKDF2, whatever its default algorithm is."""
    rounds = PBKDF2_ROUNDS_LONG_PASSWORD if len(password) >= GENERATED_PASSWORD_LENGTH else PBKDF2_ROUNDS
    return _pbkdf2(password, secrets.token_bytes(SALT_BYTES), rounds)


def matches_hash(password: bytes, hashed: str) -> bool:
    """Whether `hash_password` has returned this hash for the password."""
    try:
        rounds, salt, _ = hashed.removeprefix("{PBKDF2}").split("$")
        return int(rounds) <= PBKDF2_ROUNDS and _pbkdf2(password, base64.b64decode(salt), int(rounds)) == hashed
    except ValueError:
        return False


def _pbkdf2(password: bytes, salt: bytes, rounds: int) -> str:
    key = hashlib.pbkdf2_hmac("sha512", password, salt, rounds, 32)
    return f"{{PBKDF2}}{rounds}${base64.b64encode(salt).decode()}${base64.b64encode(key).decode()}"


async def set_secret_owners(
    call: SetSecretOwners, key: Key, resource: CustomResource, world: World, client: Client
) -> None:
    """Add or remove the owner reference. Raises Conflict if a Secret has changed since it was observed."""
    layout = layout_of(key, resource, resource.hub)
    store = world.store(SECRET)
    for name in set(call.secrets).intersection(secrets_with_wrong_owner(key, resource, layout, world)):
        if (found := store.get(key.namespace, name)) is not None:
            version = found.metadata.resource_version
            await set_secret_owner(name, version, resource, world, client, owned=not outlives_cluster(name, layout))


async def load_users(index: SecurityIndexClient, client: Client, namespace: str, call: LoadUsers) -> None:
    """Load the current content of the users Secret. Raises Conflict if it is gone."""
    secret = await read_secret(client, namespace, call.secret)
    if secret is None or not security_config.password_hashes(secret.data):
        raise Conflict(409, "Changed", f"Secret {call.secret} holds no users")
    digest = "".join(secret.metadata.annotations.get(name, "") for name in (USERS_ANNOTATION, ACCOUNTS_ANNOTATION))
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
