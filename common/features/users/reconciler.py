"""Observes a user resource, and writes its Secret."""

from __future__ import annotations

import asyncio
from functools import partial
from typing import Any

from msgspec.structs import replace

from common.control.key import Key
from common.control.operator import Reconciler, World, oldest_resource
from common.control.plan import Call, Reason
from common.control.verdict import HIBERNATED, STANDBY
from common.features.certificates.parse import InvalidCertificate
from common.features.certificates.secret_keys import CERTIFICATE, PRIVATE_KEY
from common.features.users import identity
from common.features.users.accounts import current_secret, observe_account
from common.features.users.api import SYNCED
from common.features.users.application import IssuedCertificate, UserApplication
from common.features.users.binding import Binding, certificate_validity
from common.features.users.index import users_of
from common.features.users.observation import UserObservation, WriteBinding
from common.features.users.policy import cluster_of
from common.features.users.rules import CLUSTER_STOPPED, PROVISIONING, analyze
from common.kube.client import Client
from common.kube.errors import Conflict
from common.kube.objects import Object, ObjectMeta, Secret
from common.kube.ownership import create_only, write_secret
from common.kube.resource import SECRET
from common.kube.secrets import read_secret
from common.resources.kind import CustomResource

_Application = UserApplication[Any]


def user_reconciler(app: _Application) -> Reconciler:
    """Return the reconciler of an application's user kind. It needs a watch on the identities of Secrets."""
    return Reconciler((app.policy.kind,), partial(_observe, app), analyze, partial(_act, app))


async def _observe(app: _Application, key: Key, user: CustomResource, world: World) -> UserObservation:
    cluster = _find_cluster(app, user, world)
    name = app.policy.secret_name(user)
    meta = current_secret(app.policy, user, world)
    secret = None if meta is None else await world.secret(key.namespace, name)
    siblings = _siblings(app, user, world)
    surplus = set() if cluster is None else app.policy.surplus(siblings, cluster)
    observed = UserObservation(
        key=key,
        resource=user,
        now=world.now,
        secret_name=name,
        secret=meta if secret is None else secret.metadata,
        certificate_validity=certificate_validity(secret),
        lost_certificate=await _has_lost_certificate(app, user, meta, world),
        cluster_found=cluster is not None,
        waiting_users=sum(one.condition(SYNCED).get("reason", PROVISIONING) == PROVISIONING for one in siblings),
        rejection=app.policy.rejection(user, cluster, surplus),
    )
    if observed.rejection is not None:
        return observed
    if cluster is None:
        return replace(observed, problem=_missing_cluster(app, user, world))
    existing = world.store(SECRET).get(key.namespace, name)
    if existing is not None and not identity.belongs_to(existing.metadata, user):
        message = f"Secret {name} belongs to something else. Delete it, or recreate the user with another secretName."
        return replace(observed, problem=Reason("SecretTaken", message, "spec.secretName"))
    if world.offline:
        return replace(observed, outdated=f"Creating Secret {name}")
    observed = await _check(app, observed, cluster, secret, world)
    return observed if observed.problem is None else replace(observed, problem=_stopped(cluster) or observed.problem)


async def _has_lost_certificate(
    app: _Application, user: CustomResource, cached: ObjectMeta | None, world: World
) -> bool:
    """The loss revokes the certificate, so a live read confirms it. The cache may not have a new Secret yet."""
    has_password = app.policy.has_password(user.spec)
    if world.offline or not identity.has_lost_certificate(user, cached, has_password=has_password):
        return False
    if world.lookup is None:
        return True
    live = await world.lookup.live(SECRET, user.metadata.namespace, app.policy.secret_name(user), Object)
    return live is None or not identity.is_current(live.metadata, user)


async def _check(
    app: _Application, observed: UserObservation, cluster: CustomResource, secret: Secret | None, world: World
) -> UserObservation:
    """Add why the Secret is outdated, or else why its credentials do not work."""
    binding = await _binding(app, observed.resource, cluster, secret, world)
    if isinstance(binding, Reason):
        return replace(observed, problem=binding)
    try:
        observed = replace(observed, outdated=binding.why_outdated(), warning=binding.connection.warning)
    except InvalidCertificate as error:
        message = f"The cluster's CA cannot sign: {error}. Ask its owner to fix that."
        return replace(observed, problem=Reason("CertificateUnusable", message))
    if observed.outdated or secret is None:
        return observed
    if cluster.condition(HIBERNATED).get("status") == "True":
        return replace(observed, awaits_resume=True)
    account = await observe_account(app.policy, observed.resource, world)
    return replace(observed, problem=await app.verify(cluster, account, secret, world))


async def _binding(
    app: _Application, user: CustomResource, cluster: CustomResource, secret: Secret | None, world: World
) -> Binding | Reason:
    has_password = app.policy.has_password(user.spec)
    desired = identity.desired_identity(user, None if secret is None else secret.metadata, has_password=has_password)
    account = await observe_account(app.policy, user, world)
    account = replace(account, username=identity.username(user.metadata, desired))
    connection = await app.connection(cluster, account, world)
    if isinstance(connection, Reason):
        return connection
    source = None
    if (certificate := connection.certificate) is not None:
        name = certificate.ca_secret if isinstance(certificate, IssuedCertificate) else certificate.secret
        source = await world.secret(cluster.metadata.namespace, name)
        if source is None or not (source.data.get(CERTIFICATE) and source.data.get(PRIVATE_KEY)):
            return Reason(PROVISIONING, f"Waiting for a certificate in Secret {cluster.metadata.namespace}/{name}")
    return Binding(
        user=user,
        name=account.secret,
        type=app.policy.application,
        identity=desired,
        has_password=has_password,
        connection=connection,
        certificate_source=source,
        current=secret,
        now=world.now,
    )


async def _act(app: _Application, call: Call, key: Key, world: World, client: Client) -> None:
    """Derive the Secret from its live version, so that a repeated call generates no second password."""
    if not isinstance(call, WriteBinding):
        raise TypeError(f"{key.kind} does not support the call {type(call).__name__}")
    changed = Conflict(409, "Changed", f"The inputs of Secret {call.secret} changed after they were observed")
    live = await read_secret(client, key.namespace, call.secret)
    submitted = world.custom[key.kind].get(key.namespace, key.name)
    if submitted is None or (cluster := _find_cluster(app, submitted, world)) is None:
        raise changed
    user = app.policy.admitted(submitted, cluster, app.policy.surplus(_siblings(app, submitted, world), cluster))
    if user is None or (live is not None and not identity.belongs_to(live.metadata, user)):
        raise changed
    current = live if live is not None and identity.is_current(live.metadata, user) else None
    binding = await _binding(app, user, cluster, current, world)
    if isinstance(binding, Reason):
        raise changed
    manifest = await asyncio.to_thread(binding.manifest, app.operator)
    if live is None:
        response = await create_only(client, manifest, app.operator)
    else:
        response = await write_secret(client, manifest, app.operator, live)
    world.remember(SECRET, response)


def _find_cluster(app: _Application, user: CustomResource, world: World) -> CustomResource | None:
    reference = cluster_of(user)
    if reference is None or reference[0] in world.inaccessible:
        return None
    found = oldest_resource(world, app.policy.cluster_kinds, *reference)
    return None if found is None or found[1].spec is None else found[1]


def _siblings(app: _Application, user: CustomResource, world: World) -> list[CustomResource]:
    """The index is also read without a cluster, because it requeues the user when the cluster appears."""
    reference = cluster_of(user)
    return [] if reference is None else users_of(app.policy, world, *reference)


def _missing_cluster(app: _Application, user: CustomResource, world: World) -> Reason:
    kind = app.policy.cluster_kinds[0]
    namespace = user.spec.cluster_namespace or user.metadata.namespace
    described = f"{kind.resource.kind} {namespace}/{user.spec.cluster_name}"
    if not world.knows(kind, namespace):
        message = (
            f"{described} cannot be read, so the user was not checked against it. One installation of the operator "
            "must watch both namespaces."
        )
        return Reason("ClusterUnreadable", message, "spec.clusterNamespace")
    return Reason("ClusterNotFound", f"Waiting for {described} to be created with a valid spec", "spec.clusterName")


def _stopped(cluster: CustomResource) -> Reason | None:
    if getattr(cluster.spec, "paused", False):
        state = "paused"
    elif cluster.condition(HIBERNATED).get("status") == "True":
        state = "hibernated"
    elif cluster.condition(STANDBY).get("status") == "True":
        state = "a standby"
    else:
        return None
    return Reason(CLUSTER_STOPPED, f"The user cannot be applied while cluster {cluster.metadata.name} is {state}")
