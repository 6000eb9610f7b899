"""Previews user resources, which may be in another namespace than their cluster, and who loses access by an edit."""

from __future__ import annotations

import copy
import dataclasses
from collections.abc import Iterable, Iterator
from functools import partial
from typing import Any

from common.cli.features.application import Application
from common.cli.features.forecast import Edit
from common.cli.preview.worlds import Worlds
from common.control.key import Key
from common.control.operator import World
from common.control.plan import SpecFinding
from common.features.users.api import ALLOWED_NAMESPACES_FIELD
from common.features.users.index import users_of
from common.features.users.policy import UserPolicy, cluster_of
from common.kube.client import Client
from common.kube.codec import Codec
from common.kube.errors import Forbidden, NotFound
from common.resources.decode import decode
from common.resources.kind import CustomResource, Kind

_Policy = UserPolicy[Any, Any]
_ACCESS_REVOKED = "AccessRevoked"


async def load_related(application: Application, worlds: Worlds, keys: Iterable[Key], client: Client) -> None:
    """Add the users and clusters of the other namespaces that these resources name."""
    policy = _policy(application)
    loaded = worlds.after.namespaces
    if policy is None or loaded is None:
        return
    both = (worlds.before, worlds.after)
    related = {name for key in keys for world in both for name in _named_namespaces(policy, world.resource(key))}
    for namespace in sorted(related - loaded):
        for kind in (policy.kind, *policy.cluster_kinds):
            await _load(kind, namespace, both, client)
    for world in both:
        world.namespaces = loaded | related


def without_login(edit: Edit) -> Edit:
    """Have a user judged only by its spec and its cluster's. Its author need not have access to the cluster's keys."""
    after = copy.copy(edit.after)
    after.offline = True
    after.secrets = None
    return dataclasses.replace(edit, after=after)


def revocations(application: Application, edit: Edit) -> Iterator[SpecFinding]:
    """Warn about the users that a cluster admits before an edit, but not after it."""
    policy = _policy(application)
    before = edit.before.resource(edit.key)
    after = edit.after.resource(edit.key)
    if policy is None or before is None or after is None or before.spec is None or not after.kind.is_cluster:
        return
    kind = policy.kind.resource.kind
    for namespace, name in sorted(_admitted(policy, before, edit.before) - _admitted(policy, after, edit.after)):
        yield _warning(f"{kind} {namespace}/{name} loses its access, because the cluster no longer allows it")
    old = {entry.name: entry for entry in policy.allowed_namespaces(before)}
    new = {entry.name: entry for entry in policy.allowed_namespaces(after)}
    for namespace in policy.namespaces(before):
        if old.get(namespace) != new.get(namespace) and not edit.before.knows(policy.kind, namespace):
            yield _warning(f"You may not list the {kind}s in namespace {namespace}, which may lose their access")


def _policy(application: Application) -> _Policy | None:
    return None if application.user is None else application.feature("users").POLICY


def _named_namespaces(policy: _Policy, resource: CustomResource | None) -> list[str]:
    if resource is None or resource.spec is None:
        return []
    if resource.kind.key == policy.kind.key and (cluster := cluster_of(resource)):
        return [cluster[0]]
    return policy.namespaces(resource) if resource.kind.is_cluster else []


async def _load(kind: Kind, namespace: str, worlds: Iterable[World], client: Client) -> None:
    stores = [world.custom[kind.key] for world in worlds]
    try:
        listing = await client.listing(kind.resource, namespace, Codec(CustomResource, partial(decode, kind)))
    except NotFound:
        return
    except Forbidden:
        for store in stores:
            store.forbidden.add(namespace)
        return
    for store in stores:
        for item in listing.items:
            store.put(item)


def _admitted(policy: _Policy, cluster: CustomResource, world: World) -> set[tuple[str, str]]:
    users = users_of(policy, world, cluster.metadata.namespace, cluster.metadata.name)
    surplus = policy.surplus(users, cluster)
    return {(user.metadata.namespace, user.metadata.name) for user in users if policy.admitted(user, cluster, surplus)}


def _warning(message: str) -> SpecFinding:
    return SpecFinding(_ACCESS_REVOKED, message, ALLOWED_NAMESPACES_FIELD, error=False)
