"""What the reconciler of a cluster reads about its user resources."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from common.control.operator import World
from common.control.reconcile.bookkeeping import resource_key
from common.features.users import identity
from common.features.users.api import UserSpec
from common.features.users.index import users_of
from common.features.users.observation import Account, Accounts
from common.features.users.policy import UserPolicy
from common.kube.client import Client
from common.kube.errors import Conflict, Forbidden, NotFound
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import SECRET
from common.resources.kind import CustomResource


async def observe_accounts[UserSpecT: UserSpec](
    policy: UserPolicy[UserSpecT, Any], cluster: CustomResource, world: World
) -> Accounts[UserSpecT]:
    """Return the accounts that a cluster should have. Without user resources, this sends no request."""
    unreadable = tuple(name for name in policy.namespaces(cluster) if not world.knows(policy.kind, name))
    users = users_of(policy, world, cluster.metadata.namespace, cluster.metadata.name)
    surplus = policy.surplus(users, cluster)
    admitted = []
    for submitted in users:
        user = policy.admitted(submitted, cluster, surplus)
        if user is not None and user.metadata.namespace not in unreadable:
            admitted.append(await observe_account(policy, user, world))
    return Accounts(admitted=tuple(admitted), unreadable=unreadable)


async def observe_account[UserSpecT: UserSpec](
    policy: UserPolicy[UserSpecT, Any], user: CustomResource[UserSpecT], world: World
) -> Account[UserSpecT]:
    """Return the account of an admitted user."""
    secret = current_secret(policy, user, world)
    has_password = policy.has_password(user.spec)
    name = identity.username(user.metadata, identity.desired_identity(user, secret, has_password=has_password))
    password = ""
    if secret is not None and has_password:
        password = await _password(world, secret.namespace, secret.name)
    return Account(
        key=resource_key(user),
        username=name,
        spec=user.spec,
        secret=policy.secret_name(user),
        password_version=identity.password_version(name, password),
    )


def current_secret(policy: UserPolicy[Any, Any], user: CustomResource, world: World) -> ObjectMeta | None:
    """Return the metadata of a user's Secret, if it exists and belongs to this resource."""
    found: Object | None = world.store(SECRET).get(user.metadata.namespace, policy.secret_name(user))
    return found.metadata if found is not None and identity.is_current(found.metadata, user) else None


async def read_password(account: Account[Any], world: World) -> str:
    """Return the password of the observed version, or an empty string if it has changed; that requeues the cluster."""
    password = await _password(world, account.key.namespace, account.secret)
    return password if identity.password_version(account.username, password) == account.password_version else ""


async def confirm_revocation(
    policy: UserPolicy[Any, Any], cluster: CustomResource, usernames: Collection[str], world: World, client: Client
) -> None:
    """Raise Conflict if one of these accounts may belong to a resource that the cache does not show yet."""
    for namespace in policy.namespaces(cluster):
        names = [name for name in usernames if name.startswith(identity.username_prefix(namespace))]
        if not any(map(identity.is_generated, names)):
            continue
        try:
            live, _ = await client.list_(policy.kind.resource, namespace, Object, only_metadata=True)
        except NotFound:  # the CRD was deleted, and its resources with it
            return
        prefixes = {name.rpartition(".")[0] for name in names}
        for meta in (user.metadata for user in live):
            cached = world.custom[policy.kind.key].get(namespace, meta.name)
            missed = cached is None or cached.metadata.uid != meta.uid
            if missed and identity.username_prefix(namespace, meta.name) in prefixes:
                raise Conflict(409, "Changed", f"{policy.kind.resource.kind} {namespace}/{meta.name} was just created")


async def _password(world: World, namespace: str, name: str) -> str:
    try:
        return identity.password_of(await world.secret(namespace, name))
    except Forbidden:  # one tenant's namespace must not stop the reconciliation of the cluster
        return ""
