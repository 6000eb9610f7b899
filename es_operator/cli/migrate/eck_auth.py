"""Converts the users and roles of ECK's file realm."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import msgspec
import yaml

from common.sdk.cli import Object
from es_operator.api.security import ElasticsearchRole
from es_operator.auth.objects import parse_users_file
from es_operator.cli.migrate.source import Context


def convert_auth(context: Context, name: str, auth: Object) -> Object:
    """Convert the users that have a password in a Secret. Any other in ECK's file realm would be locked out."""
    if auth.pop("disableElasticUser", False):
        context.block("spec.auth.disableElasticUser: the takeover needs the user elastic. Enable it in ECK first.")
    users = []
    for secret in (entry.pop("secretName") for entry in auth.get("fileRealm") or ()):
        if {"username", "password"} <= (data := context.secret(secret)).keys():
            roles = [role.strip() for role in data.get("roles", b"").decode().split(",") if role.strip()]
            password = {"name": secret, "key": "password"}
            users.append({"name": data["username"].decode(), "passwordSecret": password, "roles": roles})
    realm = context.secret(f"{name}-es-xpack-file-realm")
    known = {"elastic", *(user["name"] for user in users)}
    for user in parse_users_file(realm.get("users", b"")):
        if user not in known and not user.startswith("elastic-internal"):
            context.block(f"User {user} of the file realm would be locked out. Add it to spec.auth.users.")
    for token in parse_users_file(realm.get("service_tokens", b"")):
        context.block(f"Service token {token} would be rejected. Use spec.kibana, or give its owner a user.")
    files = (context.secret(entry.pop("secretName")).get("roles.yml", b"") for entry in auth.get("roles") or ())
    return {"users": users, "roles": [role for file in files for role in _roles(context, file)]}


def _roles(context: Context, file: bytes) -> Iterator[Object]:
    for name, body in (yaml.safe_load(file) or {}).items():
        role = {"name": name, **_camel(body or {})}
        try:
            modelled = msgspec.to_builtins(msgspec.convert(role, ElasticsearchRole))
        except msgspec.ValidationError:
            modelled = {}
        if _keys(role) <= _keys(modelled) | {"allowRestrictedIndices"}:
            yield role
        else:  # dropping a field such as `query` would grant more
            context.block(f"Role {name} has fields that spec.auth.roles lacks. Create it with the role API instead.")


def _camel(value: object) -> Any:
    if isinstance(value, list):
        return list(map(_camel, value))
    names = {"run_as": "runAs", "allow_restricted_indices": "allowRestrictedIndices"}
    return {names.get(key, key): _camel(part) for key, part in value.items()} if isinstance(value, dict) else value


def _keys(value: object) -> set[str]:
    parts = value.values() if isinstance(value, dict) else value if isinstance(value, list) else ()
    return set(value if isinstance(value, dict) else ()).union(*map(_keys, parts))
