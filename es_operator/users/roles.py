"""Finds the users that an edit of roles takes a permission from. Their API keys would keep it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from es_operator.api.user_permissions import IndexGrant, Permissions
from es_operator.auth.objects import FileRealm
from es_operator.auth.observation import OPERATOR_USER
from es_operator.users.objects import INTERNAL_ROLE_PREFIX
from es_operator.users.policy import first_excess


class _Indices(Struct):
    names: list[str]
    privileges: list[str]
    allow_restricted_indices: bool = False


class _Role(Struct):
    cluster: list[str] = []
    indices: list[_Indices] = []
    applications: list[dict[str, Any]] = []
    run_as: list[str] = []


def restricted_users(before: FileRealm, after: FileRealm) -> list[str]:
    """Return the users of both realms that are not certain to keep every permission."""
    restricted = []
    for name in sorted(before.users.keys() & after.users.keys() - {OPERATOR_USER}):
        previous = _permissions(before.users[name].roles, before.roles)
        current = _permissions(after.users[name].roles, after.roles)
        changed = [grant for grant in previous.indices if grant not in current.indices]  # may be regular expressions
        if "superuser" not in current.roles and first_excess(replace(previous, indices=changed), current):
            restricted.append(name)
    return restricted


def _permissions(roles: Iterable[str], definitions: Mapping[str, Mapping[str, object]]) -> Permissions:
    """Merge a user's roles. What only Elasticsearch can compare becomes a name in `roles`."""
    merged = Permissions([], [], [])
    for name in (name for name in roles if not name.startswith(INTERNAL_ROLE_PREFIX)):
        if name not in definitions:
            merged.roles.append(name)
            continue
        role = msgspec.convert(definitions[name], _Role)
        merged.cluster.extend(role.cluster)
        merged.indices.extend(IndexGrant(**msgspec.structs.asdict(entry)) for entry in role.indices)
        merged.roles.extend(f"run as {user}" for user in role.run_as)
        merged.roles.extend(msgspec.json.encode(entry, order="sorted").decode() for entry in role.applications)
    return merged
