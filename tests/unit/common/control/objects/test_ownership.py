"""Changing the owner of a Secret."""

import msgspec
import pytest

from common.control.objects.ownership import set_secret_owner
from common.control.plan import Tolerated
from common.kube.errors import Conflict, Forbidden
from common.kube.objects import Object
from common.kube.resource import SECRET
from common.kube.store import Store
from tests.support.kube.api_server import ApiServer
from tests.support.vault.builders import resource, world_with
from tests.support.vault.operator import VAULT

OTHER = {"apiVersion": "v1", "kind": "ConfigMap", "name": "other", "uid": "other", "controller": False}
DB = resource(VAULT)


async def world_with_secret(api):
    secret = await api.put("secrets", {"metadata": {"name": "db-ca", "namespace": "a", "ownerReferences": [OTHER]}})
    world = world_with(DB)
    world.stores[SECRET] = Store(lambda _: None)
    world.store(SECRET).put(msgspec.convert(secret, Object))
    return world


def version(world):
    return world.store(SECRET).get("a", "db-ca").metadata.resource_version


def owners(api):
    return [owner["uid"] for owner in api.objects["secrets"]["a", "db-ca"]["metadata"]["ownerReferences"]]


async def test_other_owners_are_kept():
    api = ApiServer()
    async with api.client() as client:
        world = await world_with_secret(api)
        await set_secret_owner("db-ca", version(world), DB, world, client, owned=True)
        assert owners(api) == ["other", DB.metadata.uid]
        await set_secret_owner("db-ca", version(world), DB, world, client, owned=False)
        assert owners(api) == ["other"]


async def test_a_secret_that_changed_since_the_plan_is_not_patched():
    api = ApiServer()
    async with api.client() as client:
        world = await world_with_secret(api)
        with pytest.raises(Conflict, match="db-ca has changed"):
            await set_secret_owner("db-ca", "0", DB, world, client, owned=True)
    assert owners(api) == ["other"]


async def test_a_forbidden_change_is_tolerated(monkeypatch):
    async def forbidden(*_):
        raise Forbidden(403, "Forbidden", "cannot set an ownerRef on a resource you can't delete")

    api = ApiServer()
    async with api.client() as client:
        world = await world_with_secret(api)
        monkeypatch.setattr(client, "merge_patch", forbidden)
        with pytest.raises(Tolerated):
            await set_secret_owner("db-ca", version(world), DB, world, client, owned=True)
