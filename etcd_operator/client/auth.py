"""Reads and changes users and roles through the etcd Auth API."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Sequence
from typing import Any

from etcd_operator.auth.observation import Access, Grant, LiveAuth
from etcd_operator.client.cluster import PermissionDeniedError, Session
from etcd_operator.cluster import calls

_ACCESS: tuple[Access, ...] = ("READ", "WRITE", "READWRITE")
"""In the order of etcd's Permission.Type enum."""
_CONCURRENT_READS = 32
"""Each read is a Raft entry, and etcd commits concurrent ones together."""


async def read_auth_status(member: Session) -> LiveAuth:
    """Return whether authentication is enabled and the auth revision, without users or roles."""
    response = await member.auth("AuthStatus")
    return LiveAuth(enabled=response.enabled, revision=response.authRevision)


async def read_auth_state(member: Session) -> LiveAuth:
    """Return the auth status with all users and roles."""
    current = await read_auth_status(member)
    users = await _get_each(member, "UserGet", "name", (await member.auth("UserList")).users)
    roles = await _get_each(member, "RoleGet", "role", (await member.auth("RoleList")).roles)
    return LiveAuth(
        enabled=current.enabled,
        revision=current.revision,
        users={name: frozenset(response.roles) for name, response in users.items()},
        roles={name: _grants(response) for name, response in roles.items()},
    )


async def read_own_role(member: Session, role: str, *, logs_in: bool) -> frozenset[Grant]:
    """Return the permissions of a role. Raises PermissionDeniedError unless the session's user has it."""
    if logs_in and not await member.log_in():
        raise PermissionDeniedError("etcd rejects the password")
    return _grants(await member.auth("RoleGet", role=role))


async def _get_each(member: Session, method: str, field: str, names: Sequence[str]) -> dict[str, Any]:
    responses: list[Any] = []
    for first in range(0, len(names), _CONCURRENT_READS):
        batch = names[first : first + _CONCURRENT_READS]
        responses += await asyncio.gather(*(member.auth(method, **{field: name}) for name in batch))
    return dict(zip(names, responses, strict=True))


def _grants(response: Any) -> frozenset[Grant]:
    return frozenset(Grant(entry.key, entry.range_end, _ACCESS[entry.permType]) for entry in response.perm)


async def apply_auth_change(
    member: Session, change: calls.AuthChange, password_of: Callable[[str], str | None]
) -> None:
    """Apply one change. A user without a password can authenticate only with a certificate."""
    match change:
        case calls.AddRole(role=role):
            await member.auth("RoleAdd", name=role)
        case calls.GrantPermission(role=role, grant=grant):
            permission = {"permType": _ACCESS.index(grant.access), "key": grant.key, "range_end": grant.end}
            await member.auth("RoleGrantPermission", name=role, perm=permission)
        case calls.RevokePermission(role=role, grant=grant):
            await member.auth("RoleRevokePermission", role=role, key=grant.key, range_end=grant.end)
        case calls.AddUser(user=user):
            password = password_of(user)
            options = {"no_password": True} if password is None else {}
            await member.auth("UserAdd", name=user, password=password or "", options=options)
        case calls.SetPassword(user=user):
            await member.auth("UserChangePassword", name=user, password=password_of(user) or "")
        case calls.GrantRole(user=user, role=role):
            await member.auth("UserGrantRole", user=user, role=role)
        case calls.RevokeRole(user=user, role=role):
            await member.auth("UserRevokeRole", name=user, role=role)
        case calls.DeleteUser(user=user):
            await member.auth("UserDelete", name=user)
        case calls.DeleteRole(role=role):
            await member.auth("RoleDelete", role=role)
        case calls.EnableAuth():
            await member.auth("AuthEnable")
        case calls.DisableAuth():
            await member.auth("AuthDisable")
        case _:
            raise TypeError(f"Unknown auth change {type(change).__name__}")
