"""Adds ElasticsearchUser resources to a Stage, and runs their real reconciler."""

from contextlib import asynccontextmanager

from common.control.reconcile.bookkeeping import resource_key
from common.kube.resource import NAMESPACE
from common.kube.secrets import read_secret
from common.resources.decode import decode
from es_operator.api.v1_user import KIND
from es_operator.users.controller import RECONCILER
from tests.support.es.observations import spec_of
from tests.support.es.security import stage


def grant(names, privileges="read", **more):
    return {"names": names.split(), "privileges": privileges.split(), **more}


AUTH = {"allowedNamespaces": [{"name": "shop", "cluster": ["all"], "indices": [grant("shop-*", "all")]}]}


def user_manifest(name="app", namespace="shop", **spec):
    metadata = {"name": name, "namespace": namespace, "uid": f"uid-{name}", "generation": 1}
    return {"metadata": metadata, "spec": {"clusterName": "c", "clusterNamespace": "ns", **spec}}


@asynccontextmanager
async def shared_cluster(secrets=(), **spec):
    """Yield a running cluster that allows the namespace shop."""
    async with stage(spec_of(**{"auth": AUTH, **spec})) as play:
        play.api.served.append(KIND.resource)
        play.api.storage.create({"metadata": {"name": "shop"}}, NAMESPACE)
        play.world.custom[play.key.kind].put(play.resource)
        for name, data in dict(secrets).items():
            await play.put(name, data)
        await play.start()
        yield play


async def reconcile_user(play, name="app", namespace="shop", **spec):
    """Create or edit a user, and return the plan that follows the write of its Secret."""
    manifest = user_manifest(name, namespace, **spec)
    del manifest["metadata"]["uid"]  # the API server assigns it
    user = decode(KIND, await play.api.put(KIND.resource.plural, manifest))
    play.world.custom[KIND.key].put(user)
    key = resource_key(user)
    for step in RECONCILER.analyze(await RECONCILER.observe(key, user, play.world)).steps:
        await RECONCILER.act(step.action, key, play.world, play.client)
    return RECONCILER.analyze(await RECONCILER.observe(key, user, play.world))


async def binding(play, name="app", namespace="shop"):
    secret = await read_secret(play.client, namespace, f"{name}-elasticsearch")
    return secret and {key: value.decode() for key, value in secret.data.items()}


async def apply_user(play, name="app", namespace="shop", **spec):
    """Create or edit a user, reconcile the cluster, and return the username."""
    await reconcile_user(play, name, namespace, **spec)
    await play.turn()
    return (await binding(play, name, namespace))["username"]


async def delete_user(play, name="app", namespace="shop"):
    await play.api.remove(KIND.resource.plural, namespace, name)
    play.world.custom[KIND.key].discard(namespace, name)
