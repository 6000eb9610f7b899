"""The users and roles of an OpenSearch cluster, in the format of the security plugin's configuration documents.

The users Secret holds them as files. Nodes create the security index from those, and the operator merges later changes
into it. Source: OpenSearch, "Modifying the YAML files".
"""

from __future__ import annotations

from collections.abc import Mapping

import msgspec

from common.sdk import JsonDict
from es_operator.api import security_plugin
from es_operator.api.security import ElasticsearchRole
from es_operator.api.security_plugin import CLUSTER_EQUIVALENTS, INDEX_EQUIVALENTS, META_KEY, permissions

USERS = "internalusers"
ROLES = "roles"
ROLE_MAPPINGS = "rolesmapping"
FILES = {USERS: "internal_users.yml", ROLES: "roles.yml", ROLE_MAPPINGS: "roles_mapping.yml"}
"""The keys of the users Secret, by document."""
MANAGED = {"reserved": True, "description": "Managed by the triad operator"}
"""Marks the operator's entries. The REST API and OpenSearch Dashboards refuse to change a reserved one."""
OPERATOR_ROLE: Mapping[str, object] = {
    "cluster_permissions": list(CLUSTER_EQUIVALENTS["all"]),
    # A restore requires the permission to index. Reading documents is not granted.
    "index_permissions": [{"index_patterns": ["*"], "allowed_actions": ["manage", "indices:data/write/index"]}],
}
MULTI_INDEX_ACTIONS = (
    "indices:data/read/mget", "indices:data/read/msearch", "indices:data/read/mtv", "indices:data/read/scroll*",
    "indices:data/write/bulk",
)  # fmt: skip
"""The plugin checks these as cluster permissions first, and then checks every index that they touch."""
_PASSWORD_LOGIN = {
    "http_enabled": True,
    "order": 0,
    "http_authenticator": {"type": "basic", "challenge": True},
    "authentication_backend": {"type": "intern"},
}
REQUIRED_DOCUMENTS: Mapping[str, Mapping[str, object]] = {
    "config": {"config": {"dynamic": {"authc": {"basic_internal_auth_domain": _PASSWORD_LOGIN}}}},
    "actiongroups": {},
    "tenants": {},
    ROLE_MAPPINGS: {},
    ROLES: {},
    USERS: {},
}
"""The documents without which a node accepts no password, and the entries that they get if they are lost."""


def role_entry(role: ElasticsearchRole) -> dict[str, object]:
    """Convert a role of the spec."""
    indices = [
        {"index_patterns": i.names, "allowed_actions": permissions(i.privileges, INDEX_EQUIVALENTS)}
        for i in role.indices
    ]
    cluster = [*role.cluster, *(MULTI_INDEX_ACTIONS if indices else ())]
    return {"cluster_permissions": permissions(cluster, CLUSTER_EQUIVALENTS), "index_permissions": indices}


def user_entry(password_hash: str, roles: tuple[str, ...]) -> dict[str, object]:
    """Return the entry of a user. It names its roles itself, so that the role mappings are left to the user."""
    return {"hash": password_hash, "opendistro_security_roles": [security_plugin.ROLE_ALIASES.get(r, r) for r in roles]}


def document(kind: str, entries: Mapping[str, object]) -> JsonDict:
    """Return a configuration document with these entries."""
    return {META_KEY: {"type": kind, "config_version": 2}, **entries}


def security_files(
    users: Mapping[str, Mapping[str, object]], roles: Mapping[str, Mapping[str, object]]
) -> dict[str, bytes]:
    """Render the files as JSON, which is valid YAML. The empty role mappings replace the image's demo mappings."""
    entries = {USERS: users, ROLES: roles, ROLE_MAPPINGS: {}}
    return {
        file: msgspec.json.encode(document(kind, {name: {**entry, **MANAGED} for name, entry in entries[kind].items()}))
        for kind, file in FILES.items()
    }


def parse_file(data: Mapping[str, bytes], kind: str) -> JsonDict:
    """Return a document from the data of the users Secret."""
    return msgspec.json.decode(data.get(FILES[kind], b"{}"), type=JsonDict)


def password_hashes(data: Mapping[str, bytes]) -> dict[str, str]:
    """Return the password hash of each user from the data of the users Secret."""
    return {name: entry["hash"] for name, entry in parse_file(data, USERS).items() if name != META_KEY}


def merge(existing: JsonDict, desired: JsonDict) -> JsonDict:
    """Replace the operator's entries, and keep those that were created through the API."""
    others = {name: entry for name, entry in existing.items() if not MANAGED.items() <= (entry or {}).items()}
    return others | desired
