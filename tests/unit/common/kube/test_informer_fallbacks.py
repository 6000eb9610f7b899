"""Informers of kinds that the operator may not list."""

import asyncio
from contextlib import asynccontextmanager

import pytest

from common.kube import informer
from common.kube.informer import Informer, Watch
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import DEPLOYMENT, NODE
from tests.support.kube.api_server import ApiServer, failure, until


@asynccontextmanager
async def failing(status, namespaces=("a",), fallback=informer.fallback_unknown):
    api = ApiServer()
    api.answers.extend(failure(status, "Failed") for _ in range(100))
    async with api.client() as client:
        informer = Informer(client, Watch(NODE, Object, fallback=fallback), namespaces)
        task = asyncio.create_task(informer.run())
        try:
            yield api, informer
        finally:
            informer.stop()
            await task


async def test_forbidden_kind_is_unknown_until_access_is_granted():
    async with failing(403) as (api, informer):
        await until(informer.synced.is_set)
        assert informer.store.unknown
        api.answers.clear()
        await until(api.watching.is_set)
        assert not informer.store.unknown


@pytest.mark.parametrize(("status", "options"), [(500, {}), (403, {"namespaces": [None]}), (403, {"fallback": None})])
async def test_other_failures_keep_the_operator_unready(status, options):
    async with failing(status, **options) as (api, informer):
        await until(lambda: len(api.requests) > 1)
        assert not informer.synced.is_set()


async def test_polling_reports_each_change_once():
    found = Object(metadata=ObjectMeta(name="x"))
    polls = iter([[found], [found]])
    changes = []

    async def poll(client, namespaces):
        return next(polls, [])

    async with failing(403, fallback=poll) as (_, informer):
        informer.on_change.append(lambda *change: changes.append(change))
        await until(lambda: len(changes) > 1)
    assert changes == [(None, found), (found, None)]


@pytest.mark.parametrize("namespace", ["a", None])
async def test_optional_kind_is_forbidden_until_access_is_granted(namespace):
    api = ApiServer()
    api.answers.extend(failure(403, "Forbidden") for _ in range(100))
    async with api.client() as client:
        informer = Informer(client, Watch(DEPLOYMENT, Object, optional=True), [namespace])
        task = asyncio.create_task(informer.run())
        await until(informer.synced.is_set)
        assert (informer.store.forbids("a"), informer.store.forbids("b")) == (True, namespace is None)
        api.answers.clear()
        await until(api.watching.is_set)
        assert not informer.store.forbids("a")
        informer.stop()
        await task
