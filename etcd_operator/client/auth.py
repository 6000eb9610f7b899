"""Reads and changes users and roles through the etcd Auth API."""

from __future__ import annotations

from collections.abc import Callable

from etcd_operator.client.cluster import Session
from etcd_operator.observation import calls
from etcd_operator.observation.auth import Access, Grant, LiveAuth

_ACCESS: tuple[Access, ...] = ("READ", "WRITE", "READWRITE")
"""In the order of etcd's Permission.Type enum."""


async def read_auth_status(member: Session) -> LiveAuth:
    """Return whether authentication is enabled and the auth revision, without users or roles."""
    response = await member.auth("AuthStatus")
    return LiveAuth(enabled=response.enabled, revision=response.authRevision)


async def read_auth_state(member: Session) -> LiveAuth:
    """Return the auth status with all users and roles."""
    current = await read_auth_status(member)
    users, roles = {}, {}
    for name in (await member.auth("UserList")).users:
        users[name] = frozenset((await member.auth("UserGet", name=name)).roles)
    for name in (await member.auth("RoleList")).roles:
        response = await member.auth("RoleGet", role=name)
        roles[name] = frozenset(Grant(p.key, p.range_end, _ACCESS[p.permType]) for p in response.perm)
    return LiveAuth(enabled=current.enabled, revision=current.revision, users=users, roles=roles)


async def apply_auth_change(
    member: Session, change: calls.AuthChange, password_of: Callable[[str], str | None]
) -> None:
    """Apply one change. A user without a password can authenticate only with a certificate."""
    match change:
        case calls.AddRole(role=role):
            await member.auth("RoleAdd", name=role)
        case calls.Allow(role=role, grant=grant):
            permission = {"permType": _ACCESS.index(grant.access), "key": grant.key, "range_end": grant.end}
            await member.auth("RoleGrantPermission", name=role, perm=permission)
        case calls.Forbid(role=role, grant=grant):
            await member.auth("RoleRevokePermission", role=role, key=grant.key, range_end=grant.end)
        case calls.AddUser(user=user):
            password = password_of(user)
            options = {"no_password": True} if password is None else {}
            await member.auth("UserAdd", name=user, password=password or "", options=options)
        case calls.SetPassword(user=user):
            await member.auth("UserChangePassword", name=user, password=password_of(user) or "")
        case calls.GiveRole(user=user, role=role):
            await member.auth("UserGrantRole", user=user, role=role)
        case calls.TakeRole(user=user, role=role):
            await member.auth("UserRevokeRole", name=user, role=role)
        case calls.DeleteUser(user=user):
            await member.auth("UserDelete", name=user)
        case calls.DeleteRole(role=role):
            await member.auth("RoleDelete", role=role)
        case calls.Enable():
            await member.auth("AuthEnable")
        case calls.Disable():
            await member.auth("AuthDisable")
        case _:
            raise TypeError(f"Unknown auth change {type(change).__name__}")
