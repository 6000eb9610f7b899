"""Observes users and roles: the operator's record, the password Secrets and the state in etcd."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec.structs import replace

from common.sdk import CONFIG_MAP, SECRET, Key, ObjectMeta, RawObject, World
from common.sdk.control import READY
from common.sdk.kube import secret_version
from common.sdk.resources import PasswordSource
from common.sdk.workload import json_digest, stored_data
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.auth import observation as auth_state
from etcd_operator.auth.login import (
    PasswordCredentials,
    certificate_is_root,
    decode_password_history,
    password_text,
    requests_password_login,
    with_passwords,
)
from etcd_operator.auth.mistakes import without_mistakes
from etcd_operator.auth.record import RECORD_ROLE
from etcd_operator.client.auth import read_auth_state, read_auth_status
from etcd_operator.client.cluster import ClusterVersionError, EtcdError, PermissionDeniedError, session
from etcd_operator.tls.observation import Credentials, TlsObservation


def root_login(key: Key, spec: EtcdClusterSpec, tls: TlsObservation, world: World) -> PasswordSource | None:
    """Return the root password with which the operator and its Jobs log in, or None if they need none.

    A cluster that has used a password keeps using it, because members adopt new TLS settings one at a time.
    """
    if spec.auth is None or spec.auth.root_password_secret is None:
        return None
    needed = requests_password_login(spec) and not certificate_is_root(tls)
    return spec.auth.root_password_secret if needed or _history(key, world) is not None else None


async def observe_credentials(
    key: Key, uid: str, login: PasswordSource | None, tls: Credentials | None, world: World
) -> Credentials | None:
    """Add the root password to the TLS credentials, and the earlier ones.

    etcd has an earlier password until the operator has changed it, and again after a restore.
    """
    history = _history(key, world)
    if login is None and history is None:
        return tls
    secret = await world.secret(key.namespace, login.name) if login is not None else None
    current = secret.data.get(login.key) if secret is not None and login is not None else None
    earlier = await world.secret(key.namespace, history.name) if history is not None else None
    passwords = [
        *([password_text(current)] if current else []),
        *decode_password_history(earlier.data if earlier else {}),
    ]
    return with_passwords(tls, uid, passwords)


def _history(key: Key, world: World) -> ObjectMeta | None:
    name = auth_state.password_history_name(key.name)
    return next((secret.metadata for secret in world.owned(key, SECRET) if secret.metadata.name == name), None)


async def observe_auth(
    key: Key,
    spec: EtcdClusterSpec,
    leader: str,
    credentials: Credentials | None,
    world: World,
    login: PasswordSource | None = None,
    accounts: auth_state.EtcdAccounts = auth_state.NO_AUTH.accounts,
) -> auth_state.AuthObservation:
    """Observe users and roles if they are or were managed. `leader` is the leader's address, or empty."""
    config_map = world.store(CONFIG_MAP).get(key.namespace, auth_state.auth_config_map_name(key.name))
    if spec.auth is None and config_map is None:
        return auth_state.NO_AUTH
    managed, settled = read_auth_config_map(config_map)
    if spec.auth is None:
        return replace(await _read_live_auth(leader, credentials, None), managed=managed, accounts=accounts)
    desired = auth_state.desired_auth(key.name, without_mistakes(spec.auth))
    secrets, missing, unusable = await _password_versions(key, desired, managed, world)
    with_password = {name for name, user in desired.users.items() if user.password is not None}
    current = auth_digest(desired, secrets, spec.auth.enabled, logs_in=login is not None)
    current += accounts_digest(accounts, managed)
    synced_revision = settled.removeprefix(f"{current} ") if settled.startswith(f"{current} ") else None
    found = await _read_live_auth(leader, credentials, synced_revision)
    if found.error and synced_revision is not None and not _is_recovering(key, world):
        found = replace(found, error="")
    return replace(
        found,
        managed=managed,
        secrets=secrets,
        missing=missing,
        unusable=unusable,
        unreadable_passwords=frozenset() if world.offline else frozenset(with_password.difference(secrets)),
        settled=found.live is not None and settled == f"{current} {found.live.revision}",
        login=login,
        accounts=accounts,
    )


def _is_recovering(key: Key, world: World) -> bool:
    """Whether the cluster is not Ready. Its members may then have earlier users than those that were last applied."""
    resource = world.resource(key)
    return resource is not None and resource.condition(READY).get("status") == "False"


def read_auth_config_map(config_map: RawObject | None) -> tuple[auth_state.ManagedAuth, str]:
    """Return the record of managed users and roles, and the value of SYNCED_KEY."""
    data = stored_data(config_map)
    return auth_state.decode_managed_auth(data), data.get(auth_state.SYNCED_KEY, "")


def auth_digest(
    desired: auth_state.DesiredAuth, secrets: Mapping[str, str], enabled: bool, *, logs_in: bool = False
) -> str:
    """Return a digest of the desired auth state, which includes having an ownership record."""
    return json_digest((desired, dict(secrets), enabled, RECORD_ROLE, *(["login"] if logs_in else [])))


def accounts_digest(accounts: auth_state.EtcdAccounts, managed: auth_state.ManagedAuth) -> str:
    """Return a digest of the desired accounts and of those that must stay. It is empty if there are none."""
    desired = [(account.username, account.spec, account.password_version) for account in accounts.admitted]
    unknown = sorted(filter(accounts.is_unknown, managed.users | managed.roles))
    return json_digest((desired, unknown)) if desired or unknown else ""


async def _read_live_auth(
    leader: str, credentials: Credentials | None, settled: str | None
) -> auth_state.AuthObservation:
    """Read all users and roles, or only the auth status if its revision still equals `settled`."""
    if not leader:
        return auth_state.NO_AUTH
    try:
        async with session(leader, credentials=credentials) as member:
            if settled is not None:
                current = await read_auth_status(member)
                if str(current.revision) == settled:
                    return auth_state.AuthObservation(live=current)
            return auth_state.AuthObservation(live=await read_auth_state(member))
    except ClusterVersionError:
        return auth_state.AuthObservation(deferred=True)
    except EtcdError as error:
        denied = isinstance(error, PermissionDeniedError) and isinstance(credentials, PasswordCredentials)
        return auth_state.AuthObservation(denied=denied, error="" if denied else str(error))


async def _password_versions(
    key: Key, desired: auth_state.DesiredAuth, managed: auth_state.ManagedAuth, world: World
) -> tuple[dict[str, str], tuple[str, ...], tuple[str, ...]]:
    """Return the Secret version of each password, and the missing and unusable Secrets. Reads only changed Secrets."""
    states: dict[str, str] = {}
    missing = []
    unusable = []
    for name, user in desired.users.items():
        if user.password is None:
            continue
        found = world.store(SECRET).get(key.namespace, user.password.name)
        if found is None:
            if not world.offline:
                missing.append(user.password.name)
            continue
        states[name] = secret_version(found.metadata)
        problem = f"Secret {user.password.name} has no key {user.password.key}"
        if world.file_secret_lacks(key.namespace, user.password.name, user.password.key):
            unusable.append(problem)
        if states[name] == managed.passwords.get(name) or world.secrets is None:
            continue
        secret = await world.secrets.read(found.metadata)
        if secret is None or not secret.data.get(user.password.key):
            unusable.append(problem)
            del states[name]
        else:
            states[name] = secret_version(secret.metadata)
    return states, tuple(missing), tuple(unusable)
