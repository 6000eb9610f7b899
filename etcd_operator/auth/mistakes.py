"""The mistakes in `spec.auth`, and the rest of it, which is applied in spite of them."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import Reason
from etcd_operator.api.v1_security import Auth
from etcd_operator.auth.observation import ROOT
from etcd_operator.auth.record import RECORD_ROLE
from etcd_operator.users.policy import permission_problem


def auth_mistakes(auth: Auth) -> Iterator[Reason]:
    """Yield each user, role and permission that cannot be applied."""
    roles = {role.name for role in auth.roles} | {ROOT}
    for role in auth.roles:
        if role.name == ROOT:
            yield _mistake("spec.auth.roles", role.name, "it is built in and has full access; remove it")
        if role.name == RECORD_ROLE:
            yield _mistake("spec.auth.roles", role.name, "it is the operator's ownership record; rename the role")
        for problem in filter(None, map(permission_problem, role.permissions)):
            yield _mistake("spec.auth.roles", role.name, problem)
    for user in auth.users:
        if user.name == ROOT:
            yield _mistake("spec.auth.users", user.name, "it is built in; use spec.auth.rootPasswordSecret")
        for name in user.roles:
            if name not in roles:
                yield _mistake("spec.auth.users", user.name, f"role {name} is not in spec.auth.roles")
    for position, allowed in enumerate(auth.allowed_namespaces):
        for index, permission in enumerate(allowed.permissions):
            if problem := permission_problem(permission):
                field = f"spec.auth.allowedNamespaces[{position}].permissions[{index}]"
                yield Reason("InvalidPermission", f"{field}: {problem}", field)


def _mistake(field: str, name: str, problem: str) -> Reason:
    return Reason("InvalidPermission", f"{field} {name}: {problem}", field)


def without_mistakes(auth: Auth) -> Auth:
    """Return the valid users, roles and permissions. A mistake grants nothing, so it cannot hold up a revocation."""
    roles = [
        replace(role, permissions=[entry for entry in role.permissions if not permission_problem(entry)])
        for role in auth.roles
        if role.name not in (ROOT, RECORD_ROLE)
    ]
    names = {role.name for role in roles} | {ROOT}
    users = [replace(user, roles=[name for name in user.roles if name in names]) for user in auth.users]
    return replace(auth, roles=roles, users=users)
