"""The entries of an ElasticsearchUser in the realm files, and their size."""

from __future__ import annotations

from collections.abc import Mapping

import msgspec
from msgspec.structs import replace

from common.sdk.resources import PasswordSource
from common.sdk.workload import json_digest
from es_operator.api.security import ElasticsearchRole, IndexPrivileges
from es_operator.api.user_permissions import Permissions
from es_operator.api.versions import Version
from es_operator.auth.objects import FileRealm, RealmUser, realm_files, role_definition, security_plugin_files
from es_operator.auth.observation import OPERATOR_USER
from es_operator.auth.security_config import role_entry
from es_operator.users.observation import Ledger, RealmAccount

_LONGEST_HASH = "x" * 110
INTERNAL_ROLE_PREFIX = "_triad-"
_KEY_SEARCH_ROLE = f"{INTERNAL_ROLE_PREFIX}key-search"


def revision_role(realm: FileRealm, permissions: Permissions) -> str:
    """Return the name of a role that grants nothing, and shows which permissions a node has loaded for a user.

    The role with the privileges keeps its name, or requests would fail until a node has reloaded both files.
    """
    definitions = [realm.roles.get(name) for name in permissions.roles]
    return f"{INTERNAL_ROLE_PREFIX}revision-{json_digest((permissions, definitions))}"


def with_accounts(realm: FileRealm, accounts: Mapping[str, RealmAccount], *, opensearch: bool) -> FileRealm:
    """Add a user and its two roles for each account. Its password is not in the cluster's namespace."""
    users = dict(realm.users)
    roles = dict(realm.roles)
    for name, account in accounts.items():
        permissions = account.permissions
        revision = revision_role(realm, permissions)
        indices = msgspec.convert(msgspec.to_builtins(permissions.indices), list[IndexPrivileges])
        own = ElasticsearchRole(name=name, cluster=permissions.cluster, indices=indices)
        roles[name] = role_entry(own) if opensearch else role_definition(own)
        roles[revision] = {} if opensearch else _revision_definition(revision)
        users[name] = RealmUser(roles=(name, revision, *permissions.roles), password=PasswordSource(name=""))
    return replace(realm, users=users, roles=roles)


def _revision_definition(name: str) -> dict[str, object]:
    """Elasticsearch lists a user's index patterns only for roles that it has loaded. No index can have this name."""
    return {"indices": [{"names": [name], "privileges": ["monitor"]}]}


def revocations_role(ledger: Ledger) -> str:
    """Return the name of a role of the operator that grants nothing, and shows which revocations a node has loaded."""
    return f"{INTERNAL_ROLE_PREFIX}revocations-{json_digest(sorted(ledger.revoked.items()))}"


def with_revocations(realm: FileRealm, ledger: Ledger) -> FileRealm:
    """Give the operator that role, if anything was revoked."""
    name = revocations_role(ledger)
    return _with_operator_role(realm, name, _revision_definition(name)) if ledger.revoked else realm


def with_key_search(realm: FileRealm, version: Version | None) -> FileRealm:
    """Let the operator find API keys and tokens in old versions, which search for them with the caller's privileges."""
    if version is None or version.is_opensearch or version >= Version(8, 0, 0):
        return realm
    role = {"indices": [{"names": [".security*"], "privileges": ["read"], "allow_restricted_indices": True}]}
    return _with_operator_role(realm, _KEY_SEARCH_ROLE, role)


def _with_operator_role(realm: FileRealm, name: str, role: Mapping[str, object]) -> FileRealm:
    operator = realm.users[OPERATOR_USER]
    operator = replace(operator, roles=(*operator.roles, name))
    return FileRealm(users={**realm.users, OPERATOR_USER: operator}, roles={**realm.roles, name: role})


def realm_bytes(realm: FileRealm, *, opensearch: bool) -> int:
    """Return an upper bound for the size of the realm files."""
    render = security_plugin_files if opensearch else realm_files
    return sum(map(len, render(realm, dict.fromkeys(realm.users, _LONGEST_HASH)).values()))


def account_bytes(name: str, account: RealmAccount, *, opensearch: bool) -> int:
    """Return an upper bound for what an account adds to the realm Secret, including its entries in the ledger."""
    alone = with_accounts(FileRealm(users={}, roles={}), {name: account}, opensearch=opensearch)
    return realm_bytes(alone, opensearch=opensearch) + len(msgspec.json.encode((name, account, name)))
