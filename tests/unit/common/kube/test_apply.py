from __future__ import annotations

import json
import logging
import weakref
from typing import Any

import pytest

from common.kube.apply import Applier, apply
from common.kube.codec import codec_for
from common.kube.compare import with_applied_hash
from common.kube.errors import NameTaken
from common.kube.objects import RawObject
from common.kube.resource import CONFIG_MAP, SECRET
from common.kube.store import Store
from tests.support.kube.api_server import ApiServer, config_map


def body_store() -> Store[Any]:
    store: Store[Any] = Store()
    store.decode = codec_for(RawObject).decode
    return store


def owned(by: str, uid: str, kind: str = "EtcdCluster", **data: str) -> dict[str, Any]:
    owner = {"apiVersion": "data.triad.dev/v1", "kind": kind, "name": by, "uid": uid, "controller": True}
    manifest = config_map("x", **data)
    manifest["metadata"]["ownerReferences"] = [owner]
    return manifest


def writes(api: ApiServer) -> int:
    return sum(method == "PATCH" for method, _ in api.requests)


async def test_first_apply_creates_the_object_and_caches_the_response() -> None:
    api = ApiServer()
    store = body_store()
    async with api.client() as client:
        applier = Applier(client, "m", {CONFIG_MAP: store})
        assert applier.needed(config_map("x", k="1"))
        assert await applier.apply(config_map("x", k="1"))
        assert store.get("a", "x") is not None
        assert not applier.needed(config_map("x", k="1"))
        assert not await applier.apply(config_map("x", k="1"))
        assert writes(api) == 1


async def test_changed_manifest_is_applied() -> None:
    api = ApiServer()
    async with api.client() as client:
        applier = Applier(client, "m", {CONFIG_MAP: body_store()})
        await applier.apply(config_map("x", k="1"))
        assert applier.needed(config_map("x", k="2"))
        assert await applier.apply(config_map("x", k="2"))
        assert writes(api) == 2


async def test_external_change_is_reverted() -> None:
    api = ApiServer()
    store = body_store()
    async with api.client() as client:
        applier = Applier(client, "m", {CONFIG_MAP: store})
        await applier.apply(config_map("x", k="1"))
        drifted = api.objects["configmaps"]["a", "x"]
        drifted["data"]["k"] = "hacked"
        drifted = await api.put("configmaps", drifted)
        store.put(codec_for(RawObject).decode(json.dumps(drifted).encode()))
        assert applier.needed(config_map("x", k="1"))
        assert await applier.apply(config_map("x", k="1"))
        assert api.objects["configmaps"]["a", "x"]["data"]["k"] == "1"


async def test_deleted_object_is_recreated() -> None:
    api = ApiServer()
    store = body_store()
    async with api.client() as client:
        applier = Applier(client, "m", {CONFIG_MAP: store})
        await applier.apply(config_map("x", k="1"))
        await api.remove("configmaps", "a", "x")
        store.discard("a", "x", str(api.version))
        assert applier.needed(config_map("x", k="1"))
        assert await applier.apply(config_map("x", k="1"))


async def test_webhook_override_is_logged_once_and_tolerated(caplog: pytest.LogCaptureFixture) -> None:
    api = ApiServer()
    api.mutate = lambda written: written["data"].update(k="the webhook's")
    async with api.client() as client:
        applier = Applier(client, "m", {CONFIG_MAP: body_store()})
        with caplog.at_level(logging.WARNING):
            for _ in range(5):
                await applier.apply(config_map("x", k="ours", other="1"))
        assert writes(api) == 1
        assert len(caplog.records) == 1
        assert caplog.records[0].__dict__["fields"] == ["data.k"]


@pytest.mark.parametrize("key", ["other", "k"])
async def test_other_drift_is_reverted_despite_a_webhook_override(key: str) -> None:
    api = ApiServer()
    store = body_store()
    api.mutate = lambda written: written["data"].update(k="the webhook's")
    async with api.client() as client:
        applier = Applier(client, "m", {CONFIG_MAP: store})
        await applier.apply(config_map("x", k="ours", other="1"))
        drifted = api.objects["configmaps"]["a", "x"]
        drifted["data"][key] = "2"
        drifted["metadata"]["resourceVersion"] = "9999"
        store.put(codec_for(RawObject).decode(json.dumps(drifted).encode()))
        assert applier.needed(config_map("x", k="ours", other="1"))


async def test_tolerated_drift_does_not_carry_over_to_a_recreated_object() -> None:
    api = ApiServer()
    store = body_store()
    api.mutate = lambda written: written["data"].update(k="the webhook's")
    async with api.client() as client:
        applier = Applier(client, "m", {CONFIG_MAP: store})
        await applier.apply(config_map("x", k="ours"))
        recreated = api.objects["configmaps"]["a", "x"]
        recreated["metadata"] |= {"uid": "another", "resourceVersion": "9999"}
        store.put(codec_for(RawObject).decode(json.dumps(recreated).encode()))
        assert applier.needed(config_map("x", k="ours"))


async def test_restart_causes_no_writes() -> None:
    api = ApiServer()
    store = body_store()
    async with api.client() as client:
        await Applier(client, "m", {CONFIG_MAP: store}).apply(config_map("x", k="1"))
        assert not Applier(client, "m", {CONFIG_MAP: store}).needed(config_map("x", k="1"))


async def test_unwatched_object_is_read_first_and_cached() -> None:
    api = ApiServer()
    now = [0.0]
    async with api.client() as client:
        await api.put("configmaps", with_applied_hash(config_map("x", k="1")))
        applier = Applier(client, "m", {}, clock=lambda: now[0])
        assert applier.needed(config_map("x", k="1"))
        assert not await applier.apply(config_map("x", k="1"))
        assert not applier.needed(config_map("x", k="1"))
        assert not await applier.apply(config_map("x", k="1"))
        assert [m for m, _ in api.requests] == ["GET"]
        now[0] = 601.0
        assert applier.needed(config_map("x", k="1"))
        assert await applier.apply(config_map("x", k="2"))
        assert not await applier.apply(config_map("x", k="2"))
        assert [m for m, _ in api.requests] == ["GET", "GET", "PATCH"]


def test_needed_works_without_a_client() -> None:
    assert Applier(None, "m", {CONFIG_MAP: body_store()}).needed(config_map("x"))


async def test_apply_function_writes_only_on_a_difference() -> None:
    api = ApiServer()
    store = body_store()
    async with api.client() as client:
        assert await apply(client, config_map("x", k="1"), None, "m", store)
        assert not await apply(client, config_map("x", k="1"), store.get("a", "x"), "m", store)
        assert writes(api) == 1


async def test_string_data_is_sent_as_data_and_stays_in_sync() -> None:
    api = ApiServer()
    secret = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "x", "namespace": "a"},
        "stringData": {"k": "v"},
    }
    async with api.client() as client:
        applier = Applier(client, "m", {SECRET: body_store()})
        await applier.apply(secret)
        assert json.loads(api.bodies[0])["data"] == {"k": "dg=="}
        assert not applier.needed(secret)


@pytest.mark.parametrize(("kind", "name"), [("EtcdCluster", "db-client"), ("EtcdBackup", "db")])
async def test_object_of_another_resource_is_not_taken_over(kind: str, name: str) -> None:
    """Names can collide between resources.

    The clusters `db` and `db-client` both need a Service `db-client`. An EtcdBackup `db` and the schedule `backup` of
    the cluster `db` use the same CronJob name.
    """
    api = ApiServer()
    store = body_store()
    async with api.client() as client:
        applier = Applier(client, "m", {CONFIG_MAP: store})
        await applier.apply(owned(name, "1", kind, k="theirs"))
        with pytest.raises(NameTaken, match=f"belongs to {kind} {name}"):
            await applier.apply(owned("db", "2", k="ours"))
        assert api.objects["configmaps"]["a", "x"]["data"]["k"] == "theirs"


async def test_object_of_another_triad_operator_is_not_taken_over() -> None:
    """Its objects have the same hash annotation but are not in this operator's caches."""
    api = ApiServer()
    async with api.client() as client:
        await Applier(client, "other", {CONFIG_MAP: body_store()}).apply(owned("db", "1", k="theirs"))
        with pytest.raises(NameTaken, match="belongs to EtcdCluster db"):
            await Applier(client, "m", {CONFIG_MAP: body_store()}).apply(owned("db", "2", k="ours"))
        assert writes(api) == 2


async def test_objects_of_a_deleted_cluster_with_the_same_name_are_adopted() -> None:
    api = ApiServer()
    async with api.client() as client:
        applier = Applier(client, "m", {CONFIG_MAP: body_store()})
        await applier.apply(owned("db", "1", k="1"))
        assert await applier.apply(owned("db", "2", k="2"))


class WeakObject(RawObject, weakref=True, kw_only=True):
    """Supports weak references, so that a test can tell whether it was freed."""


async def test_deleted_object_is_freed() -> None:
    """Prometheus objects can be a megabyte each, so leaking them would exhaust memory within days."""
    api = ApiServer()
    store = body_store()
    store.decode = codec_for(WeakObject).decode
    async with api.client() as client:
        applier = Applier(client, "m", {CONFIG_MAP: store})
        await applier.apply(config_map("x", k="1"))
        reference = weakref.ref(store.get("a", "x"))
        assert not applier.needed(config_map("x", k="1"))
        await api.remove("configmaps", "a", "x")
        store.discard("a", "x", str(api.version))
        assert reference() is None


async def test_only_unwatched_objects_are_forgotten_beyond_the_limit(monkeypatch) -> None:
    monkeypatch.setattr("common.kube.apply.MAX_CACHED_OBJECTS", 2)
    manifests = [config_map(name, k="1") for name in "xyz"]
    async with ApiServer().client() as client:
        unwatched = Applier(client, "m", {})
        watched = Applier(client, "m", {CONFIG_MAP: body_store()})
        for manifest in manifests:
            await watched.apply(manifest)
            await unwatched.apply(manifest)
    monkeypatch.setattr("common.kube.apply.difference_digests", lambda *_: pytest.fail("compared again"))
    assert [watched.needed(manifest) for manifest in manifests] == [False, False, False]
    assert [unwatched.needed(manifest) for manifest in manifests] == [True, False, False]
