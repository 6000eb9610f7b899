"""The fault proxy between a client and a correct fake API server."""

from __future__ import annotations

import asyncio
import gc
import socket
import ssl
import time
import warnings
from collections.abc import AsyncIterator, Iterable
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager

import aiohttp
import pytest

from common.features.certificates.generate import generate_ca
from common.kube import informer as informer_module
from common.kube import transport
from common.kube.client import Client
from common.kube.codec import Bookmark
from common.kube.config import ClientConfig
from common.kube.errors import ApiError, Gone, TooManyRequests, Unreachable
from common.kube.informer import Informer, Watch
from common.kube.objects import Object
from common.kube.resource import CONFIG_MAP
from tests.support.faults.proxy import Proxy
from tests.support.faults.rules import (
    Cut,
    End,
    Ending,
    Fault,
    Hang,
    Lag,
    Lose,
    Match,
    Refuse,
    Repeat,
    Rule,
    Shuffle,
    Slow,
    Stale,
    stop_after,
)
from tests.support.kube.api_server import ApiServer, config_map, until

WRITE = Match(verbs=frozenset({"apply", "create", "patch", "delete"}))
LIST = Match(verbs=frozenset({"list"}))
WATCH = Match(verbs=frozenset({"watch"}))
FIRST_VERSION = str(ApiServer().version)


@pytest.fixture(autouse=True)
def quick(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(informer_module, "INITIAL_BACKOFF_SECONDS", 0.01)
    monkeypatch.setattr(informer_module, "MAX_BACKOFF_SECONDS", 0.02)
    monkeypatch.setattr(transport, "MAX_RETRY_AFTER_SECONDS", 0.01)


@asynccontextmanager
async def proxied(api: ApiServer, *rules: Rule, seed: int = 0) -> AsyncIterator[tuple[Proxy, Client]]:
    async with (
        api.client() as direct,
        Proxy(direct.access, rules, seed) as proxy,
        Client(ClientConfig(server=proxy.url)) as client,
    ):
        yield proxy, client


async def names(client: Client) -> list[str]:
    items, _ = await client.list_(CONFIG_MAP, "a", Object)
    return [o.metadata.name for o in items]


async def seen(client: Client, most: int = 100) -> list[str]:
    """Return the object names in the events of one watch from the beginning."""
    told = []
    async for event in client.watch(CONFIG_MAP, "a", Object, FIRST_VERSION):
        assert not isinstance(event, Bookmark)
        told.append(event.object.metadata.name)
        if len(told) == most:
            break
    return told


async def test_without_rules_everything_passes_and_writes_are_counted() -> None:
    api = ApiServer()
    async with proxied(api) as (proxy, client):
        await client.apply(config_map("x"), "test")
        assert await names(client) == ["x"]
        assert await seen(client, 1) == ["x"]
        assert await client.delete(CONFIG_MAP, "a", "x")
        assert not await client.delete(CONFIG_MAP, "a", "x")
        assert [(str(w.asked), w.took_effect) for w in proxy.writes] == [
            ("apply configmaps/x", True), ("delete configmaps/x", True), ("delete configmaps/x", False),
        ]  # fmt: skip


@pytest.mark.parametrize(
    ("fault", "error", "there"),
    [
        (Refuse(500), ApiError, False),
        (Refuse(500, after=True), ApiError, True),
        (Refuse(503), ApiError, False),
        (Cut(half=True), Unreachable, True),
        (Hang(0.05), Unreachable, False),
        (Hang(0.05, after=True), Unreachable, True),
    ],
)
async def test_write_fails_before_or_after_taking_effect(fault: Fault, error: type[ApiError], there: bool) -> None:
    api = ApiServer()
    async with proxied(api, Rule(WRITE, fault)) as (proxy, client):
        with pytest.raises(error):
            await client.create(config_map("x"))
        assert bool(api.objects["configmaps"]) == bool(proxy.writes) == there
        await client.apply(config_map("y"), "test")


@pytest.mark.parametrize("after", [False, True])
async def test_cut_patch_is_retried_and_counted_again(after: bool) -> None:
    api = ApiServer()
    async with proxied(api, Rule(WRITE, Cut(after=after))) as (proxy, client):
        await client.apply(config_map("x"), "test")
        assert len(proxy.writes) == 1 + after


async def test_throttled_request_is_retried() -> None:
    api = ApiServer()
    shed = Rule(Match(times=3), Refuse(429, retry_after=1))
    async with proxied(api, shed) as (proxy, client):
        await client.apply(config_map("x"), "test")
        assert len(proxy.faults.happened) == 3
        proxy.faults.set([Rule(Match(times=None), Refuse(429, retry_after=1))])
        with pytest.raises(TooManyRequests):
            await client.apply(config_map("x"), "test")


async def test_slow_request_is_delayed() -> None:
    async with proxied(ApiServer(), Rule(WRITE, Slow(0.2))) as (_, client):
        began = time.monotonic()
        await client.apply(config_map("x"), "test")
        assert time.monotonic() - began >= 0.2


async def test_stopped_client_can_neither_send_nor_receive() -> None:
    api = ApiServer()
    async with proxied(api, stop_after(2)) as (proxy, client):
        ended: list[int] = []
        proxy.on_stop = lambda: ended.append(len(proxy.writes))
        watching = asyncio.create_task(seen(client))
        await until(lambda: api.watching.is_set())
        await client.apply(config_map("x"), "test")
        with pytest.raises(Unreachable):
            await client.apply(config_map("y"), "test")
        with pytest.raises(Unreachable):
            await client.apply(config_map("z"), "test")
        with pytest.raises(Unreachable):
            await watching
        assert ended == [2]
        assert [name for _, name in api.objects["configmaps"]] == ["x", "y"]
        proxy.resume()
        await client.apply(config_map("z"), "test")
        assert len(api.objects["configmaps"]) == 3


async def test_reported_application_calls_count_as_writes() -> None:
    async with proxied(ApiServer(), stop_after(2)) as (proxy, client), aiohttp.ClientSession() as session:
        await client.apply(config_map("x"), "test")
        with pytest.raises(aiohttp.ClientConnectionError):
            await session.put(f"{proxy.url}/told/AddLearner")
        assert str(proxy.writes[-1].asked) == "call AddLearner"
        assert proxy.stopped.is_set()


async def test_only_first_list_is_stale_and_its_watch_delivers_missed_events() -> None:
    api = ApiServer()
    async with proxied(api) as (proxy, client):
        _, version = await client.list_(CONFIG_MAP, "a", Object)
        await client.apply(config_map("x"), "test")
        proxy.faults.set([Rule(LIST, Stale())])
        assert await names(client) == ["x"], "only after a start"
        proxy.resume()
        proxy.faults.set([Rule(LIST, Stale())])
        items, stale_version = await client.list_(CONFIG_MAP, "a", Object)
        assert (items, stale_version) == ([], version)
        async for event in client.watch(CONFIG_MAP, "a", Object, stale_version):
            assert not isinstance(event, Bookmark)
            assert event.object.metadata.name == "x"
            break
        assert await names(client) == ["x"]


@pytest.mark.parametrize(
    ("by", "error"), [("gone", Gone), ("error", ApiError), ("half", Unreachable), ("cut", Unreachable), ("close", None)]
)
async def test_every_watch_ending(by: Ending, error: type[ApiError] | None) -> None:
    api = ApiServer()
    for number in range(5):
        await api.put("configmaps", config_map(f"x{number}"))
    async with proxied(api, Rule(WATCH, End(by, events=3))) as (_, client):
        told: list[str] = []
        try:
            async for event in client.watch(CONFIG_MAP, "a", Object, FIRST_VERSION):
                assert not isinstance(event, Bookmark)
                told.append(event.object.metadata.name)
        except ApiError as raised:
            assert error is not None
            assert type(raised) is error
        else:
            assert error is None
        assert told == ["x0", "x1", "x2"]


def test_no_upstream_connection_outlives_the_proxy(tmp_path) -> None:
    """The upstream here never answers a TLS shutdown. A busy API server answers it after the event loop has closed."""
    pair = generate_ca("upstream", time.time())
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    (tmp_path / "pair").write_bytes(pair.certificate + pair.key)
    context.load_cert_chain(tmp_path / "pair")

    def start_watch(listener):
        connection = context.wrap_socket(listener.accept()[0], server_side=True)
        connection.recv(4096)
        connection.sendall(b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n")
        return connection

    async def abandon_watch(port):
        async with Proxy(ClientConfig(server=f"https://127.0.0.1:{port}", insecure=True)) as proxy:
            async with aiohttp.request("GET", f"{proxy.url}/api/v1/configmaps?watch=true") as response:
                assert response.status == 200
            await asyncio.sleep(0.1)

    with socket.create_server(("127.0.0.1", 0)) as listener, ThreadPoolExecutor() as pool:
        listener.settimeout(60)
        upstream = pool.submit(start_watch, listener)
        gc.collect()
        with warnings.catch_warnings(record=True, action="always", category=ResourceWarning) as leaks:
            asyncio.run(abandon_watch(listener.getsockname()[1]))
            gc.collect()
        upstream.result().close()
    assert [str(leak.message) for leak in leaks] == []


async def test_watch_is_rejected_or_ended_immediately() -> None:
    api = ApiServer()
    rules = [Rule(WATCH, Refuse(410)), Rule(Match(verbs=WATCH.verbs, times=3), Cut())]  # aiohttp retries once by itself
    async with proxied(api, *rules) as (_, client):
        with pytest.raises(Gone):
            await seen(client)
        with pytest.raises(Unreachable):
            await seen(client)


async def test_large_event_arrives_intact() -> None:
    api = ApiServer()
    await api.put("configmaps", config_map("x", data="y" * 1_000_000))
    async with proxied(api) as (_, client):
        assert await seen(client, 1) == ["x"]


@asynccontextmanager
async def followed(client: Client) -> AsyncIterator[Informer[Object]]:
    informer = Informer(client, Watch(CONFIG_MAP, Object), ["a"])
    task = asyncio.create_task(informer.run())
    try:
        async with asyncio.timeout(5):
            await informer.synced.wait()
        yield informer
    finally:
        informer.stop()
        await task


EVERY_WAY: Iterable[tuple[Fault, ...]] = (
    (Lag(0.2),), (Repeat(0.5, 0.2),), (Shuffle(0.2),), (Lose(0.3, 0.05, "gone"),), (Lose(0.3, 0.05, "error"),),
    (Shuffle(0.1), End("cut", events=3)), (Repeat(0.5, 0.1), Lag(0.05), End("half", seconds=0.1)),
    (Lag(0.05), End("gone", events=2)), (End("close", events=1),), (Lose(0.5, 0.1, "gone"), Shuffle(0.1)),
)  # fmt: skip


@pytest.mark.parametrize("faults", EVERY_WAY, ids=lambda faults: "+".join(type(f).__name__ for f in faults))
async def test_informer_converges_under_any_watch_fault(faults: tuple[Fault, ...]) -> None:
    api = ApiServer()
    rules = [Rule(Match(verbs=WATCH.verbs, times=None), fault) for fault in faults]
    async with proxied(api, *rules) as (proxy, client), followed(client) as informer:
        for number in range(40):
            await api.put("configmaps", config_map(f"x{number % 7}", n=str(number)))
            if number % 5 == 4:
                await api.remove("configmaps", "a", f"x{number % 7}")
            await asyncio.sleep(0.005)
        assert proxy.faults.happened

        def known() -> dict[str, str]:
            return {o.metadata.name: o.metadata.resource_version for o in informer.store.all()}

        there = {name: o["metadata"]["resourceVersion"] for (_, name), o in api.objects["configmaps"].items()}
        await until(lambda: known() == there, 10)
