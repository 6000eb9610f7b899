"""Which changes to users and roles take access away."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from etcd_operator.auth.observation import ALL_KEYS, ROOT, Grant, LiveAuth
from etcd_operator.cluster import calls
from etcd_operator.users.policy import contains


def restricts_access(live: LiveAuth, changes: Sequence[calls.AuthChange]) -> bool:
    """Whether a client can do something now that these changes may forbid."""
    return any(_restricts(live, change) for change in changes)


def _restricts(live: LiveAuth, change: calls.AuthChange) -> bool:
    if isinstance(change, calls.GrantPermission):  # it replaces the access that the role has to the same range
        return any(grant.has_range_of(change.grant) for grant in live.roles.get(change.role, ()))
    return not isinstance(change, calls.AddRole | calls.AddUser | calls.GrantRole | calls.DisableAuth)


def revokes_reading(live: LiveAuth, changes: Sequence[calls.AuthChange]) -> bool:
    """Whether a client may have a watch open that it could not start after these changes."""
    if not live.enabled:
        return calls.EnableAuth() in changes
    if calls.DisableAuth() in changes:
        return False
    after = _with_permission_changes(live, changes)
    logged_out = {change.user for change in changes if isinstance(change, calls.DeleteUser | calls.SetPassword)}
    for user in live.users:
        kept = [] if user in logged_out else _readable_ranges(after, user)
        if not all(contains(kept, grant) for grant in _readable_ranges(live, user)):
            return True
    return False


def _readable_ranges(auth: LiveAuth, user: str) -> list[Grant]:
    roles = auth.users[user]
    if ROOT in roles:
        return [Grant(ALL_KEYS, ALL_KEYS, "READ")]
    return [grant for role in roles for grant in auth.roles.get(role, ()) if grant.access != "WRITE"]


def _with_permission_changes(live: LiveAuth, changes: Sequence[calls.AuthChange]) -> LiveAuth:
    users = dict(live.users)
    roles = dict(live.roles)
    for change in changes:
        match change:
            case calls.GrantRole(user=user, role=role):
                users[user] = users.get(user, frozenset()) | {role}
            case calls.RevokeRole(user=user, role=role):
                users[user] -= {role}
            case calls.DeleteRole(role=role):
                del roles[role]
            case calls.GrantPermission(role=role, grant=grant) | calls.RevokePermission(role=role, grant=grant):
                others = frozenset(other for other in roles.get(role, ()) if not other.has_range_of(grant))
                roles[role] = others | {grant} if isinstance(change, calls.GrantPermission) else others
    return replace(live, users=users, roles=roles)
