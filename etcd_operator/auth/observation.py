"""Users and roles: the desired state, the state in etcd, and the record of what the operator manages."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Literal

from msgspec import Struct, field
from msgspec.structs import replace

from common.sdk.resources import PasswordSource
from common.sdk.users import Accounts
from etcd_operator.api.v1_security import Auth, Permission
from etcd_operator.api.v1_user import EtcdUserSpec

ROOT = "root"
"""The superuser and its role. etcd requires both before authentication can be enabled."""
Access = Literal["READ", "WRITE", "READWRITE"]
_ACCESS: Mapping[str, Access] = {"Read": "READ", "Write": "WRITE", "ReadWrite": "READWRITE"}
ALL_KEYS = b"\0"
"""As a key, the lowest key. As a range end, no upper bound."""
USERS_KEY = "users"
ROLES_KEY = "roles"
PASSWORDS_KEY = "passwords"
ENABLED_KEY = "enabled"
FORMER_USERS_KEY = "former-users"
WAS_ENABLED_KEY = "was-enabled"
UNKNOWN_USERS_KEY = "unknown-users"
UNKNOWN_ROLES_KEY = "unknown-roles"
ACCOUNT_GRANTS_KEY = "account-grants"
HAD_ACCOUNTS_KEY = "had-accounts"
WATCHED_PODS_KEY = "watched-pods"
SYNCED_KEY = "settled"
"""Holds a digest of the desired state, and the auth revision at which etcd matched it."""
RESTORED_PASSWORD_VERSION = "restored"  # noqa: S105 - a Secret version, not a password
"""Matches no real Secret version, so the password is set again."""
EtcdAccounts = Accounts[EtcdUserSpec]


class Grant(Struct, frozen=True, order=True):
    """A role's access to a key range. `end` is empty for a single key."""

    key: bytes
    end: bytes
    access: Access

    @property
    def is_empty(self) -> bool:
        """Whether the range has no key, in which case etcd rejects it."""
        return not self.key or (self.end not in (b"", ALL_KEYS) and self.end <= self.key)

    def has_range_of(self, other: Grant) -> bool:
        """Whether both are for the same keys."""
        return (self.key, self.end) == (other.key, other.end)


class DesiredUser(Struct, frozen=True, kw_only=True):
    """The desired roles and password of a user."""

    roles: frozenset[str] = frozenset()
    password: PasswordSource | None = None
    """None for a user who authenticates only with a certificate."""


class DesiredAuth(Struct, frozen=True, kw_only=True):
    """The desired users and roles, including root."""

    users: Mapping[str, DesiredUser]
    roles: Mapping[str, frozenset[Grant]]

    @property
    def names(self) -> frozenset[str]:
        """The names of all users and roles."""
        return frozenset((*self.users, *self.roles))

    def __or__(self, other: DesiredAuth) -> DesiredAuth:
        return DesiredAuth(users={**self.users, **other.users}, roles={**self.roles, **other.roles})


def desired_auth(cluster: str, auth: Auth) -> DesiredAuth:
    """Return the users and roles that the spec asks for."""
    root = auth.root_password_secret or PasswordSource(name=root_secret_name(cluster))
    users = {user.name: DesiredUser(roles=frozenset(user.roles), password=user.password_secret) for user in auth.users}
    users[ROOT] = DesiredUser(roles=frozenset({ROOT}), password=root)
    roles = {role.name: merged_grants(role.permissions) for role in auth.roles}
    return DesiredAuth(users=users, roles={**roles, ROOT: frozenset()})


def merged_grants(permissions: Iterable[Permission]) -> frozenset[Grant]:
    """Return one grant per range, as etcd stores them: read and write merge into READWRITE."""
    found: dict[tuple[bytes, bytes], Access] = {}
    for entry in map(to_grant, permissions):
        before = found.get((entry.key, entry.end), entry.access)
        found[entry.key, entry.end] = entry.access if entry.access == before else "READWRITE"
    return frozenset(Grant(key, end, access) for (key, end), access in found.items())


def root_secret_name(cluster: str) -> str:
    """Return the name of the root password Secret that the operator generates if the spec names none."""
    return f"{cluster}-root"


def password_history_name(cluster: str) -> str:
    """Return the name of the Secret with the root passwords that the operator has set, if it logs in with them."""
    return f"{cluster}-root-history"


def to_grant(permission: Permission) -> Grant:
    """Convert a permission to etcd's form, in which a prefix is a key range."""
    key = permission.key.encode()
    end = (permission.range_end or "").encode()
    if permission.prefix:
        end = _prefix_range_end(key)
        key = key or ALL_KEYS
    return Grant(key, end, _ACCESS[permission.access])


def _prefix_range_end(prefix: bytes) -> bytes:
    """Return the first key after all keys with the prefix. UTF-8 has no 0xff byte, so the increment cannot overflow."""
    return prefix[:-1] + bytes([prefix[-1] + 1]) if prefix else ALL_KEYS


class LiveAuth(Struct, frozen=True, kw_only=True):
    """The users and roles in etcd."""

    enabled: bool = False
    revision: int = 0
    """Increases with every change to users or roles."""
    users: Mapping[str, frozenset[str]] = field(default_factory=dict)
    """The roles of each user."""
    roles: Mapping[str, frozenset[Grant]] = field(default_factory=dict)


class ManagedAuth(Struct, frozen=True, kw_only=True):
    """The users, roles and passwords that the operator manages. See record.py for the part that is in etcd."""

    users: frozenset[str] = frozenset()
    roles: frozenset[str] = frozenset()
    passwords: Mapping[str, str] = field(default_factory=dict)
    """The UID and resourceVersion of the Secret from which each user's password was set."""
    enabled: bool = False
    former: frozenset[str] = frozenset()
    """Managed users that were deleted. A snapshot without an ownership record may bring them back."""
    was_enabled: bool = False
    """True if the operator disabled authentication. A restore may enable it again."""
    unknown_users: frozenset[str] = frozenset()
    """Users that are or may have been in the spec, without a record that the operator created them."""
    unknown_roles: frozenset[str] = frozenset()
    account_grants: Mapping[str, str] = field(default_factory=dict)
    """A digest of the permissions that the account of each EtcdUser has in etcd."""
    had_accounts: bool = False
    """True from before the first EtcdUser gets credentials. It stays, because a certificate outlasts its account."""
    watched_pods: frozenset[str] = frozenset()
    """The UIDs of the pods that may serve a watch from before a revocation."""


class AuthObservation(Struct, frozen=True, kw_only=True):
    """The observed users and roles of a cluster. It contains no passwords."""

    live: LiveAuth | None = None
    """None if there is no quorum or authentication is not configured."""
    managed: ManagedAuth = ManagedAuth()
    secrets: Mapping[str, str] = field(default_factory=dict)
    """The current version of each user's password Secret."""
    missing: tuple[str, ...] = ()
    """Referenced Secrets that do not exist."""
    unusable: tuple[str, ...] = ()
    """Messages about Secrets that exist but cannot be used."""
    unreadable_passwords: frozenset[str] = frozenset()
    """The users whose password Secret is missing or unusable."""
    settled: bool = False
    """True if neither the spec nor etcd's auth state has changed since they last matched."""
    login: PasswordSource | None = None
    """The root password with which the operator and its Jobs log in; None if their certificate makes them root."""
    denied: bool = False
    """True if the leader accepts none of the passwords. Before 3.5.28 and 3.6.9, it still reports its status."""
    deferred: bool = False
    """True if users and roles were not read, because the cluster version is below 3.5."""
    error: str = ""
    """Why users and roles could not be read, if the spec has yet to be applied or the cluster is not Ready."""
    accounts: EtcdAccounts = Accounts()


NO_AUTH = AuthObservation()


def auth_config_map_name(cluster: str) -> str:
    """Return the name of the ConfigMap that stores ManagedAuth."""
    return f"{cluster}-auth"


def decode_managed_auth(data: Mapping[str, str]) -> ManagedAuth:
    """Decode the ConfigMap's data, ignoring invalid entries."""
    return ManagedAuth(
        users=frozenset(data.get(USERS_KEY, "").splitlines()),
        roles=frozenset(data.get(ROLES_KEY, "").splitlines()),
        passwords=_decode_pairs(data.get(PASSWORDS_KEY, "")),
        enabled=data.get(ENABLED_KEY) == "true",
        former=frozenset(data.get(FORMER_USERS_KEY, "").splitlines()),
        was_enabled=data.get(WAS_ENABLED_KEY) == "true",
        unknown_users=frozenset(data.get(UNKNOWN_USERS_KEY, "").splitlines()),
        unknown_roles=frozenset(data.get(UNKNOWN_ROLES_KEY, "").splitlines()),
        account_grants=_decode_pairs(data.get(ACCOUNT_GRANTS_KEY, "")),
        had_accounts=data.get(HAD_ACCOUNTS_KEY) == "true",
        watched_pods=frozenset(data.get(WATCHED_PODS_KEY, "").splitlines()),
    )


def _decode_pairs(text: str) -> dict[str, str]:
    pairs = (line.rpartition(" ") for line in text.splitlines())
    return {name: value for name, _, value in pairs if name}


def _encode_pairs(values: Mapping[str, str]) -> str:
    return "".join(f"{name} {value}\n" for name, value in sorted(values.items()))


def encode_managed_auth(managed: ManagedAuth, settled: str) -> dict[str, str]:
    """Encode the record as ConfigMap data."""
    return {
        SYNCED_KEY: settled,
        USERS_KEY: "".join(f"{name}\n" for name in sorted(managed.users)),
        ROLES_KEY: "".join(f"{name}\n" for name in sorted(managed.roles)),
        PASSWORDS_KEY: _encode_pairs(managed.passwords),
        ENABLED_KEY: "true" if managed.enabled else "false",
        FORMER_USERS_KEY: "".join(f"{name}\n" for name in sorted(managed.former)),
        WAS_ENABLED_KEY: "true" if managed.was_enabled else "false",
        UNKNOWN_USERS_KEY: "".join(f"{name}\n" for name in sorted(managed.unknown_users)),
        UNKNOWN_ROLES_KEY: "".join(f"{name}\n" for name in sorted(managed.unknown_roles)),
        ACCOUNT_GRANTS_KEY: _encode_pairs(managed.account_grants),
        HAD_ACCOUNTS_KEY: "true" if managed.had_accounts else "false",
        WATCHED_PODS_KEY: "".join(f"{uid}\n" for uid in sorted(managed.watched_pods)),
    }


def managed_auth_after_restore(managed: ManagedAuth) -> ManagedAuth:
    """Adjust the record for a restore, which brings back old passwords and possibly deleted users."""
    return replace(
        managed,
        users=managed.users | managed.former,
        passwords=dict.fromkeys(managed.passwords, RESTORED_PASSWORD_VERSION),
        enabled=managed.enabled or managed.was_enabled,
        account_grants={},
    )
