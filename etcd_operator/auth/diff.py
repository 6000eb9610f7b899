"""Computes the changes that turn the users and roles in etcd into the desired ones."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping

from etcd_operator.auth.observation import ROOT, DesiredAuth, Grant, LiveAuth, ManagedAuth
from etcd_operator.cluster import calls


def diff_auth(
    desired: DesiredAuth, live: LiveAuth, managed: ManagedAuth, secrets: Mapping[str, str], *, enabled: bool
) -> tuple[calls.AuthChange, ...]:
    """Return the changes to apply, in an order that is safe to interrupt.

    Roles precede their users, authentication is enabled once all exist, and deletions come last. `secrets` maps each
    user to the version of its password Secret.
    """
    return (
        *_role_changes(desired, live),
        *_user_changes(desired, live, managed, secrets),
        *([calls.EnableAuth()] if enabled and not live.enabled else []),
        *_deletions(desired, live, managed),
        *([calls.DisableAuth()] if not enabled and live.enabled and managed.enabled else []),
    )


def _role_changes(desired: DesiredAuth, live: LiveAuth) -> Iterator[calls.AuthChange]:
    for role, grants in sorted(desired.roles.items()):
        # The role root works without being defined, and any change invalidates the JWTs of all clients.
        if role not in live.roles and not (role == ROOT and ROOT in live.users.get(ROOT, ())):
            yield calls.AddRole(role)
        if role != ROOT:
            yield from _grant_changes(role, grants, live.roles.get(role, frozenset()))


def _grant_changes(role: str, desired: frozenset[Grant], live: frozenset[Grant]) -> Iterator[calls.AuthChange]:
    """A new grant for a range replaces the old one, but etcd looks only at the first grant that starts at its key.

    Where several start at one key, the range is revoked first, which removes all of its grants.
    """
    by_range = {(grant.key, grant.end): grant for grant in desired}
    outdated = {(grant.key, grant.end): grant for grant in sorted(live - desired)}
    added = [grant for grant in desired - live if (grant.key, grant.end) not in outdated]
    starts = Counter(grant.key for grant in (*live, *added))
    yield from (calls.GrantPermission(role, grant) for grant in sorted(added))
    for key_range, grant in outdated.items():
        if key_range not in by_range or starts[grant.key] > 1:
            yield calls.RevokePermission(role, grant)
        if key_range in by_range:
            yield calls.GrantPermission(role, by_range[key_range])


def _user_changes(
    desired: DesiredAuth, live: LiveAuth, managed: ManagedAuth, secrets: Mapping[str, str]
) -> Iterator[calls.AuthChange]:
    """Root comes first, so that it has its role before etcd writes any other user.

    etcd 3.5 looks one entry past the end of its read buffer, where a committed version of a user can remain
    (bucketBuffer.Range, fixed in 3.6). If that is root without its role, the member denies root until its next commit.
    The first entry is always overwritten.
    """
    for name, user in sorted(desired.users.items(), key=lambda entry: (entry[0] != ROOT, entry[0])):
        if name not in live.users:
            yield calls.AddUser(name)
        elif (user.password is None) != (name not in managed.passwords) and name in managed.users and name != ROOT:
            # etcd can neither add a password to a passwordless user nor remove one.
            yield calls.DeleteUser(name)
            yield calls.AddUser(name)
            yield from (calls.GrantRole(name, role) for role in sorted(user.roles))
            continue
        elif user.password is not None and secrets.get(name, "") not in ("", managed.passwords.get(name)):
            yield calls.SetPassword(name)
        has = live.users.get(name, frozenset())
        yield from (calls.GrantRole(name, role) for role in sorted(user.roles - has))
        yield from (calls.RevokeRole(name, role) for role in sorted(has - user.roles))


def _deletions(desired: DesiredAuth, live: LiveAuth, managed: ManagedAuth) -> Iterator[calls.AuthChange]:
    for name in sorted((managed.users & live.users.keys()) - desired.users.keys()):
        yield calls.DeleteUser(name)
    for name in sorted((managed.roles & live.roles.keys()) - desired.roles.keys()):
        yield calls.DeleteRole(name)
