"""Decides which users and roles are the operator's, keeps the record of that, and reports what it leaves alone."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.sdk import format_names
from etcd_operator.auth import record
from etcd_operator.auth.observation import RESTORED_PASSWORD_VERSION, ROOT, DesiredAuth, Grant, LiveAuth, ManagedAuth
from etcd_operator.auth.record import RECORD_ROLE, entries, names_in
from etcd_operator.cluster import calls
from etcd_operator.cluster.observation import Observation

OWNERSHIP_UNKNOWN = "OwnershipUnknown"


def resolve_ownership(cached: ManagedAuth, live: LiveAuth, desired: DesiredAuth, *, imported: bool) -> ManagedAuth:
    """Return what the operator owns in this data.

    The record in etcd takes precedence over the ConfigMap, which is deleted with the resource and does not go back in
    time with a restore. `imported` means that the cluster is known to have had another owner.
    """
    stored = live.roles.get(RECORD_ROLE, frozenset())
    managed = refresh_managed_users(cached, live)
    if record.COMPLETE in stored:
        managed = _from_record(managed, stored)
    elif not imported and _has_unrecorded_history(cached, live):
        managed = replace(managed, unknown_users=frozenset(live.users), unknown_roles=frozenset(live.roles))
    other_users = live.users.keys() - managed.users - {ROOT}
    other_roles = live.roles.keys() - managed.roles - {ROOT, RECORD_ROLE}
    return replace(
        managed,
        enabled=managed.enabled or record.ENABLED in stored,
        users=managed.users.intersection(live.users),
        roles=managed.roles.intersection(live.roles) - {RECORD_ROLE},
        passwords={user: version for user, version in managed.passwords.items() if user in live.users},
        unknown_users=managed.unknown_users.union(desired.users).intersection(other_users),
        unknown_roles=managed.unknown_roles.union(desired.roles).intersection(other_roles),
    )


def refresh_managed_users(managed: ManagedAuth, live: LiveAuth) -> ManagedAuth:
    """Mark deleted users as former, and forget a former user whose name exists again: someone else created it."""
    existing = live.users.keys()
    return replace(managed, users=managed.users & existing, former=(managed.former | managed.users) - existing)


def _from_record(cached: ManagedAuth, stored: frozenset[Grant]) -> ManagedAuth:
    users = names_in(stored, record.USER)
    with_password = names_in(stored, record.PASSWORD)
    without_password = users - with_password - {ROOT}
    versions = {user: version for user, version in cached.passwords.items() if user not in without_password}
    return replace(
        cached,
        users=users,
        roles=names_in(stored, record.ROLE),
        passwords=dict.fromkeys(with_password, RESTORED_PASSWORD_VERSION) | versions,
        had_accounts=cached.had_accounts or record.HAD_ACCOUNTS in stored,
        unknown_users=names_in(stored, record.UNKNOWN_USER),
        unknown_roles=names_in(stored, record.UNKNOWN_ROLE),
    )


def _has_unrecorded_history(cached: ManagedAuth, live: LiveAuth) -> bool:
    """Whether an operator may have created users that the ConfigMap does not list. Each one creates root."""
    restored = cached.passwords.get(ROOT) == RESTORED_PASSWORD_VERSION
    return ROOT in live.users and (restored or ROOT not in cached.users)


def with_record_updates(
    changes: Sequence[calls.AuthChange], desired: DesiredAuth, live: LiveAuth, managed: ManagedAuth
) -> Iterator[calls.AuthChange]:
    """Yield the changes, recording each object before it is created and until it is deleted.

    No record is created while it would list nothing, because any change invalidates the JWTs of all clients.
    """
    current = record.encode_record(replace(managed, enabled=managed.enabled and live.enabled))
    if RECORD_ROLE not in live.roles:
        if not changes and current <= {record.COMPLETE, record.ENABLED}:
            return
        yield calls.AddRole(RECORD_ROLE)
    yield from _update(live.roles.get(RECORD_ROLE, frozenset()), current)
    for change in changes:
        claimed = current | _created_by(change, desired)
        yield from _update(current, claimed)
        yield change
        current = claimed - _deleted_by(change)
        yield from _update(claimed, current)


def _update(before: frozenset[Grant], after: frozenset[Grant]) -> Iterator[calls.AuthChange]:
    yield from (calls.RevokePermission(RECORD_ROLE, entry) for entry in sorted(before - after))
    added = sorted(after - before, key=lambda entry: (entry == record.COMPLETE, entry))
    yield from (calls.GrantPermission(RECORD_ROLE, entry) for entry in added)


def _created_by(change: calls.AuthChange, desired: DesiredAuth) -> frozenset[Grant]:
    match change:
        case calls.AddUser(user=user) if user != ROOT and desired.users[user].password is not None:
            return entries(record.USER, [user]) | entries(record.PASSWORD, [user])
        case calls.AddUser(user=user):
            return entries(record.USER, [user])
        case calls.AddRole(role=role):
            return entries(record.ROLE, [role])
        case calls.EnableAuth():
            return frozenset({record.ENABLED})
    return frozenset()


def _deleted_by(change: calls.AuthChange) -> frozenset[Grant]:
    match change:
        case calls.DeleteUser(user=user):
            return entries(record.USER, [user]) | entries(record.PASSWORD, [user])
        case calls.DeleteRole(role=role):
            return entries(record.ROLE, [role])
        case calls.DisableAuth():
            return frozenset({record.ENABLED})
    return frozenset()


def ownership_risks(observed: Observation) -> list[tuple[str, str]]:
    """Return the reason and message for each difference from the spec that is not the operator's to remove."""
    auth = observed.spec.auth
    if auth is None:
        return []
    managed = observed.auth.managed
    users = sorted(managed.unknown_users - {user.name for user in auth.users})
    roles = sorted(managed.unknown_roles - {role.name for role in auth.roles})
    messages = []
    if names := [*(f"user {name}" for name in users), *(f"role {name}" for name in roles)]:
        key = record.UNKNOWN_USER + users[0] if users else record.UNKNOWN_ROLE + roles[0]
        messages.append(
            f"Not in spec.auth, but kept because the operator has no record of creating them: {format_names(names)}. "
            f"Delete each with etcdctl, or keep it: etcdctl role revoke-permission {RECORD_ROLE} {key}"
        )
    passwordless = {user.name for user in auth.users if user.password_secret is None}
    if names := sorted(passwordless.intersection(managed.unknown_users, managed.passwords)):
        messages.append(
            f"The password of {format_names(names)} still works, because the operator has no record of creating the "
            "user. Delete the user with etcdctl, and the operator recreates it without a password"
        )
    is_enabled = observed.auth.settled and observed.auth.live is not None and observed.auth.live.enabled
    if is_enabled and not auth.enabled and not managed.enabled:
        messages.append(
            "Authentication stays enabled, because the operator has no record of enabling it. Run etcdctl auth disable"
        )
    return [(OWNERSHIP_UNKNOWN, message) for message in messages]
