"""Finds the user resources of a cluster across namespaces, and requeues each when the other changes."""

from __future__ import annotations

from collections import defaultdict
from functools import partial
from typing import Any
from weakref import WeakKeyDictionary

from common.control.key import Key, owner_key
from common.control.operator import World
from common.control.reconcile.bookkeeping import resource_key
from common.features.users.api import ROTATE_CREDENTIALS, UserSpec
from common.features.users.policy import UserPolicy, cluster_of
from common.kube.objects import Object
from common.kube.resource import SECRET
from common.resources.class_meta import edit_id
from common.resources.kind import CustomResource

_Policy = UserPolicy[Any, Any]
_Index = defaultdict[tuple[str, str], dict[Key, CustomResource]]
_INDEXES: WeakKeyDictionary[World, dict[str, _Index]] = WeakKeyDictionary()


def users_of[UserSpecT: UserSpec](
    policy: UserPolicy[UserSpecT, Any], world: World, namespace: str, name: str
) -> list[CustomResource[UserSpecT]]:
    """Return the resources that name a cluster, oldest first. The first call subscribes to the caches."""
    if policy.kind.key not in world.custom:
        return []
    indexes = _INDEXES.setdefault(world, {})
    if policy.kind.key not in indexes:
        indexes[policy.kind.key] = _subscribe(policy, world)
    users = indexes[policy.kind.key].get((namespace, name), {}).values()
    return sorted(users, key=lambda user: (user.metadata.creation_timestamp, resource_key(user)))


def _subscribe(policy: _Policy, world: World) -> _Index:
    index: _Index = defaultdict(dict)
    users = world.custom[policy.kind.key]
    for user in users:
        _reindex(index, None, user)
    users.on_change += [partial(_reindex, index), partial(_on_user, policy, world)]
    for kind in policy.cluster_kinds:
        world.custom[kind.key].on_change.append(partial(_on_cluster, policy, world))
    world.store(SECRET).on_change.append(partial(_on_secret, policy, world))
    return index


def _reindex(index: _Index, old: CustomResource | None, new: CustomResource | None) -> None:
    if old is not None and (cluster := cluster_of(old)):
        index[cluster].pop(resource_key(old), None)
        if not index[cluster]:
            del index[cluster]
    if new is not None and (cluster := cluster_of(new)):
        index[cluster][resource_key(new)] = new


def _on_user(policy: _Policy, world: World, old: CustomResource | None, new: CustomResource | None) -> None:
    if _spec_version(old) != _spec_version(new):
        _requeue_cluster(policy, world, old)
        _requeue_cluster(policy, world, new)


def _on_cluster(policy: _Policy, world: World, old: CustomResource | None, new: CustomResource | None) -> None:
    changed = _spec_version(old) != _spec_version(new) or _statuses(old) != _statuses(new)
    if changed and (cluster := new or old) is not None:
        _requeue_users(policy, world, resource_key(cluster))


def _on_secret(policy: _Policy, world: World, old: Object | None, new: Object | None) -> None:
    secret = new or old
    if secret is None or (owner := owner_key(secret)) is None:
        return
    if owner.kind == policy.kind.key:
        _requeue_cluster(policy, world, world.custom[owner.kind].get(owner.namespace, owner.name))
    else:
        _requeue_users(policy, world, owner)


def _requeue_cluster(policy: _Policy, world: World, user: CustomResource | None) -> None:
    if user is not None and (cluster := cluster_of(user)):
        world.requeue_named(policy.cluster_kinds, *cluster)


def _requeue_users(policy: _Policy, world: World, cluster: Key) -> None:
    for user in users_of(policy, world, cluster.namespace, cluster.name):
        world.requeue(resource_key(user))


def _spec_version(resource: CustomResource | None) -> object:
    if resource is None:
        return None
    meta = resource.metadata
    credentials = (meta.annotations.get(ROTATE_CREDENTIALS), resource.status.get("identity"))
    return meta.uid, edit_id(meta), meta.deletion_timestamp, credentials


def _statuses(resource: CustomResource | None) -> dict[str, str]:
    conditions = () if resource is None else resource.status.get("conditions") or ()
    return {condition.get("type"): condition.get("status") for condition in conditions}
