"""The ownership record: what the operator created, stored in etcd so that every volume and snapshot has it.

Users and roles have no metadata, and clients could see or delete a key. The record is therefore a role that no user
has. Each entry is a permission for a key such as `triad.dev/user/app`, which only root can change.
"""

from __future__ import annotations

from collections.abc import Iterable

from etcd_operator.auth.observation import ROOT, Grant, ManagedAuth

RECORD_ROLE = "triad.dev/managed"
USER = "triad.dev/user/"
ROLE = "triad.dev/role/"
PASSWORD = "triad.dev/password/"  # noqa: S105 - a key prefix
"""The user was created with a password. etcd does not report that."""
UNKNOWN_USER = "triad.dev/unknown-user/"
UNKNOWN_ROLE = "triad.dev/unknown-role/"
ENABLED = Grant(b"triad.dev/enabled", b"", "READ")
HAD_ACCOUNTS = Grant(b"triad.dev/had-accounts", b"", "READ")
COMPLETE = Grant(b"triad.dev/complete", b"", "READ")
"""Written last when the record is created. A record without it is ignored, except for ENABLED."""


def entries(prefix: str, names: Iterable[str]) -> frozenset[Grant]:
    """Return the entries of one kind for these names."""
    return frozenset(Grant(f"{prefix}{name}".encode(), b"", "READ") for name in names)


def names_in(record: frozenset[Grant], prefix: str) -> frozenset[str]:
    """Return the names in the entries of one kind."""
    keys = (entry.key.decode(errors="replace") for entry in record)
    return frozenset(key.removeprefix(prefix) for key in keys if key.startswith(prefix))


def encode_record(managed: ManagedAuth) -> frozenset[Grant]:
    """Return the entries of a complete record."""
    return frozenset({COMPLETE, ENABLED} if managed.enabled else {COMPLETE}).union(
        [HAD_ACCOUNTS] if managed.had_accounts else [],
        entries(USER, managed.users),
        entries(ROLE, managed.roles),
        entries(PASSWORD, managed.users.intersection(managed.passwords) - {ROOT}),
        entries(UNKNOWN_USER, managed.unknown_users),
        entries(UNKNOWN_ROLE, managed.unknown_roles),
    )
