from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass

import msgspec
import pytest

from common.kube import informer as module
from common.kube.informer import Informer, Watch
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import CONFIG_MAP, NAMESPACE
from tests.support.kube.api_server import ApiServer, config_map, failure, line, until

Changes = list[tuple[str, str]]
WATCH = Watch(CONFIG_MAP, Object)


@pytest.fixture(autouse=True)
def quick(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "INITIAL_BACKOFF_SECONDS", 0.01)


@asynccontextmanager
async def running_informer(
    api: ApiServer, namespaces: Sequence[str | None] = (None,), watch: Watch[Object] = WATCH
) -> AsyncIterator[tuple[Informer[Object], Changes]]:
    """Yield a synced informer and the changes that it reports."""
    changes: Changes = []

    def note(old: Object | None, new: Object | None) -> None:
        observed = new or old
        assert observed is not None
        kind = "+" if old is None else "-" if new is None else "*"
        changes.append((kind, observed.metadata.name))

    async with api.client() as client:
        informer = Informer(client, watch, namespaces)
        informer.on_change.append(note)
        task = asyncio.create_task(informer.run())
        async with asyncio.timeout(5):
            await informer.synced.wait()
        try:
            yield informer, changes
        finally:
            informer.stop()
            await task


def names(informer: Informer[Object]) -> list[str]:
    return sorted(o.metadata.name for o in informer.store.all())


async def test_existing_objects_and_changes_are_reported_once() -> None:
    api = ApiServer()
    await api.put("configmaps", config_map("x"))
    async with running_informer(api) as (informer, changes):
        await api.put("configmaps", config_map("y"))
        await api.put("configmaps", config_map("x", k="2"))
        await api.remove("configmaps", "a", "y")
        await until(lambda: len(changes) == 4)
        assert changes == [("+", "x"), ("+", "y"), ("*", "x"), ("-", "y")]
        assert names(informer) == ["x"]
        assert [m for m, _ in api.requests] == ["GET", "WATCH"]


async def test_interrupted_watch_resumes() -> None:
    api = ApiServer()
    async with running_informer(api) as (informer, changes):
        await api.put("configmaps", config_map("x"))
        await until(lambda: changes)
        api.cut_watches()
        await api.put("configmaps", config_map("y"))
        await api.remove("configmaps", "a", "x")
        await until(lambda: names(informer) == ["y"])
        assert changes == [("+", "x"), ("+", "y"), ("-", "x")]
        assert [m for m, _ in api.requests].count("GET") == 1


@pytest.mark.parametrize("in_band", [True, False])
async def test_410_causes_a_relist_that_reports_deletions(in_band: bool) -> None:
    api = ApiServer()
    for name in "xyz":
        await api.put("configmaps", config_map(name))
    async with running_informer(api) as (informer, changes):
        await until(lambda: api.watching.is_set())
        api.gone_in_band = in_band
        changes.clear()
        api.cut_watches()
        await api.remove("configmaps", "a", "x")  # no event is delivered
        await api.put("configmaps", config_map("y", k="2"))
        api.compact()
        await until(lambda: len(changes) == 2)
        assert sorted(changes) == [("*", "y"), ("-", "x")]
        assert names(informer) == ["y", "z"]


async def test_error_event_causes_a_relist() -> None:
    api = ApiServer()
    await api.put("configmaps", config_map("x"))
    status = {"kind": "Status", "code": 500, "reason": "InternalError", "message": "etcd is unavailable"}
    api.watch_lines.append(line("ERROR", status).decode())
    async with running_informer(api) as (_, _changes):
        await until(lambda: api.watching.is_set())
        assert [m for m, _ in api.requests] == ["GET", "WATCH", "GET", "WATCH"]


async def test_failed_list_is_retried() -> None:
    api = ApiServer()
    api.answers.extend([failure(500, "InternalError"), failure(403, "Forbidden"), failure(404, "NotFound")])
    await api.put("configmaps", config_map("x"))
    async with running_informer(api) as (informer, _):
        assert names(informer) == ["x"]


async def test_bookmarks_advance_the_resource_version() -> None:
    api = ApiServer()
    bookmark = {"kind": "ConfigMap", "metadata": {"resourceVersion": "4711", "creationTimestamp": None}, "data": None}
    api.watch_lines.append(line("BOOKMARK", bookmark).decode())
    async with running_informer(api):
        await until(lambda: api.watching.is_set())
        assert "resourceVersion=4711" in api.requests[-1][1]


async def test_undecodable_object_does_not_hide_others() -> None:
    api = ApiServer()
    await api.put("configmaps", config_map("odd", size="1"))
    async with running_informer(api, watch=Watch(CONFIG_MAP, Box, decode=decode_box)) as (informer, changes):
        await api.put("configmaps", config_map("odd", size="huge"))
        await api.put("configmaps", config_map("x", size="1"))
        await until(lambda: ("+", "x") in changes)
        assert names(informer) == ["odd", "x"]  # its last known state is kept
        api.cut_watches()
        await api.put("configmaps", config_map("y", size="1"))
        api.compact()
        await until(lambda: ("+", "y") in changes)
        assert names(informer) == ["odd", "x", "y"]  # also after a relist


async def test_outdated_event_is_ignored() -> None:
    api = ApiServer()
    async with running_informer(api) as (informer, changes):
        await api.put("configmaps", config_map("x"))
        await until(lambda: changes)
        decode = informer.store.decode
        assert decode is not None
        await api.put("configmaps", config_map("x", k="stale"))
        written = await api.put("configmaps", config_map("x", k="written"))
        informer.store.put(decode(json.dumps(written).encode()))  # before either event arrives
        await api.put("configmaps", config_map("y"))
        await until(lambda: ("+", "y") in changes)
        assert changes == [("+", "x"), ("*", "x"), ("+", "y")]


async def test_object_written_during_a_list_is_kept() -> None:
    api = ApiServer()
    async with running_informer(api) as (informer, changes):
        await api.put("configmaps", config_map("old"))
        await until(lambda: changes)
        decode = informer.store.decode
        assert decode is not None

        def written_meanwhile() -> None:
            made = config_map("made")
            made["metadata"]["resourceVersion"] = str(api.version + 50)
            informer.store.put(decode(json.dumps(made).encode()))

        api.on_page = written_meanwhile
        api.cut_watches()
        await api.remove("configmaps", "a", "old")
        api.compact()
        await until(lambda: ("-", "old") in changes)
        assert names(informer) == ["made"]


async def test_namespaces_share_a_store_and_are_watched_independently() -> None:
    api = ApiServer("a", "b", "c")
    for namespace in ("a", "b", "c"):
        await api.put("configmaps", config_map("x", namespace))
    async with running_informer(api, ["a", "b", "a"]) as (informer, changes):
        assert sorted(o.metadata.namespace for o in informer.store.all()) == ["a", "b"]
        await api.put("configmaps", config_map("y", "b"))
        await until(lambda: ("+", "y") in changes)
        assert [m for m, _ in api.requests].count("GET") == 2


async def test_synced_only_after_every_namespace_is_listed() -> None:
    api = ApiServer()
    api.answers.append(failure(403, "Forbidden"))
    async with api.client() as client:
        informer = Informer(client, WATCH, ["a", "b"])
        task = asyncio.create_task(informer.run())
        await until(lambda: len(api.requests) >= 2)
        async with asyncio.timeout(5):
            await informer.synced.wait()
        assert sum(m == "GET" for m, _ in api.requests) == 3
        task.cancel()
        with pytest.raises(asyncio.CancelledError):
            await task


async def test_cluster_scoped_resources_are_watched_once() -> None:
    api = ApiServer()
    async with running_informer(api, ["a", "b"], Watch(NAMESPACE, Object)):
        assert api.requests[0] == ("GET", "/api/v1/namespaces?limit=500")


async def test_metadata_only_watch_requests_partial_objects() -> None:
    api = ApiServer()
    async with running_informer(api, watch=Watch(CONFIG_MAP, Object, "app=x", only_metadata=True)):
        await until(lambda: len(api.headers) == 2)
        assert "as=PartialObjectMetadataList" in api.headers[0]["Accept"]
        assert "as=PartialObjectMetadata;" in api.headers[1]["Accept"]
        assert all("labelSelector=app%3Dx" in path for _, path in api.requests)


async def test_stopping_ends_the_run_and_keeps_the_store() -> None:
    api = ApiServer()
    await api.put("configmaps", config_map("x"))
    async with running_informer(api) as (informer, _):
        informer.stop()
    assert names(informer) == ["x"]


async def test_backoff_grows_to_a_limit() -> None:
    delays = module.Backoff(first=0.001, longest=0.004)
    for _ in range(5):
        await delays.next()
    assert delays._delay == 0.004
    delays.reset()
    assert delays._delay == 0.001


@dataclass
class Box:
    """A view that msgspec cannot decode directly."""

    metadata: ObjectMeta
    size: int


def decode_box(raw: msgspec.Raw | bytes) -> Box:
    whole = msgspec.json.decode(raw)
    return Box(
        msgspec.convert(whole["metadata"], ObjectMeta), msgspec.convert(whole["data"]["size"], int, strict=False)
    )


async def test_view_can_have_a_custom_decoder() -> None:
    api = ApiServer()
    await api.put("configmaps", config_map("x", size="1"))
    await api.put("configmaps", config_map("odd", size="huge"))
    async with api.client() as client:
        informer = Informer(client, Watch(CONFIG_MAP, Box, decode=decode_box), [None])
        task = asyncio.create_task(informer.run())
        await until(lambda: informer.synced.is_set() and api.watching.is_set())
        await api.put("configmaps", config_map("x", size="2"))
        await api.put("configmaps", config_map("odd", size="3"))
        await until(lambda: len(informer.store) == 2)
        assert {b.metadata.name: b.size for b in informer.store.all()} == {"x": 2, "odd": 3}
        informer.stop()
        await task
