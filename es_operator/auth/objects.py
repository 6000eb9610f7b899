"""The desired users and roles of a cluster, and the file realm files that hold them."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping

import msgspec
from msgspec import Struct

from common.sdk.resources import PasswordSource
from common.sdk.workload import decode_or
from es_operator.api.security import Auth, ElasticsearchRole, IndexPrivileges
from es_operator.auth import security_config
from es_operator.auth.observation import DASHBOARDS_USER, ELASTIC_USER, EXPORTER_USER, KIBANA_USER, OPERATOR_USER
from es_operator.workload.layout import Layout

OPERATOR_ROLE: Mapping[str, object] = {
    "cluster": ["all"],
    # Not `all`: the operator manages indices, but must not read their documents.
    "indices": [{"names": ["*"], "privileges": ["manage"], "allow_restricted_indices": True}],
}
EXPORTER_ROLE = ElasticsearchRole(
    name=EXPORTER_USER, cluster=["monitor"], indices=[IndexPrivileges(names=["*"], privileges=["monitor"])]
)
USERS_FILE = "users"
USERS_ROLES_FILE = "users_roles"
ROLES_FILE = "roles.yml"


class RealmUser(Struct, frozen=True, kw_only=True):
    """A desired user of the file realm."""

    roles: tuple[str, ...]
    password: PasswordSource
    generates_password: bool = False
    """Whether the operator generates a missing password."""


class FileRealm(Struct, frozen=True, kw_only=True):
    """The desired users and roles, including the operator's own."""

    users: Mapping[str, RealmUser]
    roles: Mapping[str, Mapping[str, object]]


def desired_realm(layout: Layout, auth: Auth | None) -> FileRealm:
    """Return the users and roles in the spec, plus those that the operator always creates."""
    auth = auth or Auth()
    secrets = layout.secrets
    users = {user.name: RealmUser(roles=tuple(user.roles), password=user.password_secret) for user in auth.users}
    users[OPERATOR_USER] = RealmUser(
        roles=(OPERATOR_USER,), password=PasswordSource(name=secrets.operator_user), generates_password=True
    )
    provided = auth.elastic_password_secret
    users[ELASTIC_USER] = RealmUser(
        roles=("superuser",),
        password=provided or PasswordSource(name=secrets.elastic_user),
        generates_password=provided is None,
    )
    users |= companion_users(layout)
    desired = [*auth.roles, *([EXPORTER_ROLE] if secrets.exporter_user else [])]
    if layout.secrets.admin:
        roles = {role.name: security_config.role_entry(role) for role in desired}
        return FileRealm(users=users, roles={**roles, OPERATOR_USER: security_config.OPERATOR_ROLE})
    roles = {role.name: role_definition(role) for role in desired}
    return FileRealm(users=users, roles={**roles, OPERATOR_USER: OPERATOR_ROLE})


def companion_users(layout: Layout) -> dict[str, RealmUser]:
    """Return the users of Kibana and the exporter, if the cluster has those."""
    name, role = (DASHBOARDS_USER, "kibana_server") if layout.secrets.admin else (KIBANA_USER, "kibana_system")
    users = [(name, role, layout.secrets.kibana_user)] if layout.kibana else []
    users += [(EXPORTER_USER, EXPORTER_USER, layout.secrets.exporter_user)] if layout.secrets.exporter_user else []
    return {
        n: RealmUser(roles=(r,), password=PasswordSource(name=secret), generates_password=True)
        for n, r, secret in users
    }


def role_definition(role: ElasticsearchRole) -> dict[str, object]:
    """Convert a role to the format of roles.yml."""
    indices = [
        {"names": i.names, "privileges": i.privileges, "allow_restricted_indices": i.allow_restricted_indices}
        for i in role.indices
    ]
    applications = msgspec.to_builtins(role.applications)
    found = {"cluster": role.cluster, "indices": indices, "applications": applications, "run_as": role.run_as}
    return {name: value for name, value in found.items() if value}


def realm_files(realm: FileRealm, hashes: Mapping[str, str]) -> dict[str, bytes]:
    """Render the three realm files. Users without a password hash are skipped."""
    members: dict[str, list[str]] = defaultdict(list)
    for name, user in sorted(realm.users.items()):
        for role in user.roles:
            if name in hashes:
                members[role].append(name)
    roles = "".join(f"{name}: {msgspec.json.encode(role).decode()}\n" for name, role in sorted(realm.roles.items()))
    return {
        USERS_FILE: "".join(f"{name}:{text}\n" for name, text in sorted(hashes.items())).encode(),
        USERS_ROLES_FILE: "".join(f"{role}:{','.join(names)}\n" for role, names in sorted(members.items())).encode(),
        ROLES_FILE: roles.encode(),  # JSON is valid YAML and escapes user input
    }


def parse_realm(files: Mapping[str, bytes]) -> FileRealm:
    """Return the users that have a role in the realm files, and the roles. Their password Secrets are unknown."""
    roles_of: dict[str, list[str]] = defaultdict(list)
    for line in files.get(USERS_ROLES_FILE, b"").decode().splitlines():
        role, _, members = line.partition(":")
        for name in members.split(","):
            roles_of[name].append(role)
    definitions = (line.partition(b": ") for line in files.get(ROLES_FILE, b"").splitlines())
    return FileRealm(
        users={name: RealmUser(roles=tuple(of), password=PasswordSource(name="")) for name, of in roles_of.items()},
        roles={name.decode(): decode_or(text, dict[str, object]()) for name, _, text in definitions},
    )


def security_plugin_files(realm: FileRealm, hashes: Mapping[str, str]) -> dict[str, bytes]:
    """Render OpenSearch's counterpart of the realm files. Users without a password hash are skipped."""
    users = {name: security_config.user_entry(hashes[name], realm.users[name].roles) for name in sorted(hashes)}
    return security_config.security_files(users, realm.roles)


def parse_users_file(users: bytes) -> dict[str, str]:
    """Return the password hash of each user in a users file."""
    pairs = (line.partition(":") for line in users.decode().splitlines())
    return {name: text for name, _, text in pairs if text}
