"""Fixtures that register the sample CRDs as an operator does, and delete them afterwards."""

from __future__ import annotations

import asyncio
import dataclasses
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import suppress
from itertools import count
from typing import Any

import pytest
from kubernetes import config as official_config

from common.kube.client import Client
from common.kube.config import load_client_config
from common.kube.errors import NotFound
from common.kube.resource import CRD, Resource
from common.resources.crd import build_crds
from common.resources.register import register
from tests.support.kube.sample_types import KIND, OLD_KIND

OLD = dataclasses.replace(OLD_KIND, resource=Resource("old.sample.triad.dev", "v1", "Sample", "samples"), storage=True)
"""A legacy type without a schema, in its own group."""


@pytest.fixture
async def client(kubeconfig: str) -> AsyncIterator[Client]:
    async with Client(load_client_config(kubeconfig)) as connection:
        yield connection


@pytest.fixture(scope="session")
def api(kubeconfig: str) -> Iterator[Any]:
    connection = official_config.new_client_from_config(kubeconfig)
    yield connection
    connection.close()


@pytest.fixture(scope="module")
def registered(kubeconfig: str) -> Iterator[None]:
    """Register once per module, because the API server delays creates for two seconds after a CRD is established."""
    crds = build_crds([KIND, OLD])

    async def with_client(act: Callable[[Client], Awaitable[None]]) -> None:
        async with Client(load_client_config(kubeconfig)) as client:
            await act(client)

    async def remove_all(client: Client) -> None:
        for crd in crds:
            await remove(client, crd["metadata"]["name"])

    asyncio.run(with_client(lambda client: register(client, crds, "sample-operator")))
    yield
    asyncio.run(with_client(remove_all))


async def remove(client: Client, crd: str) -> None:
    """Delete a CRD and wait until it is gone.

    The finalizer fails while the storage of a new CRD initializes, and then backs off. An edit wakes it.
    """
    await client.delete(CRD, None, crd)
    async with asyncio.timeout(20):
        for attempt in count(1):
            if await client.get(CRD, None, crd) is None:
                return
            await asyncio.sleep(0.05)
            if attempt % 40 == 0:
                with suppress(NotFound):
                    await client.merge_patch(CRD, None, crd, {"metadata": {"annotations": {"attempt": str(attempt)}}})
