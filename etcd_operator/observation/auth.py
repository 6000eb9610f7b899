"""Users and roles: the desired state, the state in etcd, and the record of what the operator manages."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Literal

import msgspec
from msgspec import Struct, field

from common.resources.fields import PasswordSource
from etcd_operator.api.v1_security import Auth, Permission

ROOT = "root"
"""The user and the role that may do everything; etcd asks for both before it checks anybody."""
Access = Literal["READ", "WRITE", "READWRITE"]
_ACCESS: Mapping[str, Access] = {"Read": "READ", "Write": "WRITE", "ReadWrite": "READWRITE"}
ALL_KEYS = b"\0"
"""As a key: the first of all. As an end of a range: none."""
USERS_KEY, ROLES_KEY, PASSWORDS_KEY, ENABLED_KEY = "users", "roles", "passwords", "enabled"
FORMER_USERS_KEY, WAS_ENABLED_KEY = "former-users", "was-enabled"
SYNCED_KEY = "settled"
"""A digest of what was wanted, and etcd's revision of users and roles when all was so."""
_RESTORED_PASSWORD_VERSION = "restored"  # noqa: S105 - a Secret version, not a password
"""In place of a Secret's state: it fits none."""


class Grant(Struct, frozen=True, order=True):
    """What a role may do with a range of keys; `end` is empty for a single key."""

    key: bytes
    end: bytes
    access: Access


class DesiredUser(Struct, frozen=True, kw_only=True):
    """A user as he is wanted."""

    roles: frozenset[str] = frozenset()
    password: PasswordSource | None = None
    """Where his password stands; None where he comes by certificate only."""


class DesiredAuth(Struct, frozen=True, kw_only=True):
    """Users and roles as they are wanted; root among them."""

    users: Mapping[str, DesiredUser]
    roles: Mapping[str, frozenset[Grant]]


def desired_auth(cluster: str, auth: Auth) -> DesiredAuth:
    """What the resource asks for."""
    root = auth.root_password_secret or PasswordSource(name=root_secret_name(cluster))
    users = {user.name: DesiredUser(roles=frozenset(user.roles), password=user.password_secret) for user in auth.users}
    users[ROOT] = DesiredUser(roles=frozenset({ROOT}), password=root)
    roles = {role.name: _grants(role.permissions) for role in auth.roles}
    return DesiredAuth(users=users, roles={**roles, ROOT: frozenset()})


def _grants(permissions: Iterable[Permission]) -> frozenset[Grant]:
    """One for each range, as etcd keeps them: to read and to write it are one access."""
    found: dict[tuple[bytes, bytes], Access] = {}
    for entry in map(to_grant, permissions):
        before = found.get((entry.key, entry.end), entry.access)
        found[entry.key, entry.end] = entry.access if entry.access == before else "READWRITE"
    return frozenset(Grant(key, end, access) for (key, end), access in found.items())


def root_secret_name(cluster: str) -> str:
    """The Secret with root's password where the resource names none; the operator makes it."""
    return f"{cluster}-root"


def to_grant(permission: Permission) -> Grant:
    """A permission as etcd writes it. A prefix is the range up to the next key that does not begin with it."""
    key, end = permission.key.encode(), (permission.range_end or "").encode()
    if permission.prefix:
        end = _prefix_range_end(key)
        key = key or ALL_KEYS
    return Grant(key, end, _ACCESS[permission.access])


def _prefix_range_end(prefix: bytes) -> bytes:
    """The first key after all that begin with the prefix; no text has a byte that cannot be counted up."""
    return prefix[:-1] + bytes([prefix[-1] + 1]) if prefix else ALL_KEYS


class LiveAuth(Struct, frozen=True, kw_only=True):
    """Users and roles as etcd has them."""

    enabled: bool = False
    revision: int = 0
    """Goes up with every change of them."""
    users: Mapping[str, frozenset[str]] = field(default_factory=dict)
    """Roles by user."""
    roles: Mapping[str, frozenset[Grant]] = field(default_factory=dict)


class ManagedAuth(Struct, frozen=True, kw_only=True):
    """What was written down: whom the operator made, and of which state of a Secret a password is."""

    users: frozenset[str] = frozenset()
    roles: frozenset[str] = frozenset()
    passwords: Mapping[str, str] = field(default_factory=dict)
    """By user: UID and resourceVersion of the Secret."""
    enabled: bool = False
    former: frozenset[str] = frozenset()
    """Users that it made and that are gone: a snapshot may bring them back."""
    was_enabled: bool = False
    """It turned authentication off again: a snapshot may bring that back too."""


class AuthObservation(Struct, frozen=True, kw_only=True):
    """Users and roles of one cluster at one moment; no password."""

    live: LiveAuth | None = None
    """None where no quorum could be asked, or where nothing was asked for."""
    managed: ManagedAuth = ManagedAuth()
    secrets: Mapping[str, str] = field(default_factory=dict)
    """By user: the state of the Secret with his password."""
    missing: tuple[str, ...] = ()
    """Secrets that are named and not there."""
    unusable: tuple[str, ...] = ()
    """What is wrong with those that are there."""
    settled: bool = False
    """All was as wanted when it was last changed, and neither the wish nor etcd's state has changed since."""


NO_AUTH = AuthObservation()


def auth_config_map_name(cluster: str) -> str:
    """Name of the ConfigMap."""
    return f"{cluster}-auth"


def decode_managed_auth(data: Mapping[str, str]) -> ManagedAuth:
    """What the ConfigMap says. What cannot be read is taken as not written."""
    pairs = (line.rpartition(" ") for line in data.get(PASSWORDS_KEY, "").splitlines())
    return ManagedAuth(
        users=frozenset(data.get(USERS_KEY, "").splitlines()),
        roles=frozenset(data.get(ROLES_KEY, "").splitlines()),
        passwords={user: state for user, _, state in pairs if user},
        enabled=data.get(ENABLED_KEY) == "true",
        former=frozenset(data.get(FORMER_USERS_KEY, "").splitlines()),
        was_enabled=data.get(WAS_ENABLED_KEY) == "true",
    )


def encode_managed_auth(managed: ManagedAuth, settled: str) -> dict[str, str]:
    """The ConfigMap's data."""
    return {
        SYNCED_KEY: settled,
        USERS_KEY: "".join(f"{name}\n" for name in sorted(managed.users)),
        ROLES_KEY: "".join(f"{name}\n" for name in sorted(managed.roles)),
        PASSWORDS_KEY: "".join(f"{user} {state}\n" for user, state in sorted(managed.passwords.items())),
        ENABLED_KEY: "true" if managed.enabled else "false",
        FORMER_USERS_KEY: "".join(f"{name}\n" for name in sorted(managed.former)),
        WAS_ENABLED_KEY: "true" if managed.was_enabled else "false",
    }


def managed_auth_after_restore(managed: ManagedAuth) -> ManagedAuth:
    """Users and their passwords are as old as the snapshot: who was deleted since may be there again."""
    return msgspec.structs.replace(
        managed,
        users=managed.users | managed.former,
        passwords=dict.fromkeys(managed.passwords, _RESTORED_PASSWORD_VERSION),
        enabled=managed.enabled or managed.was_enabled,
    )
