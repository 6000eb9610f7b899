"""Which deleted CRDs are registered again, and when."""

import pytest

from common.kube.resource import CRD
from common.resources.crd import MANAGED_BY, build_crds
from common.resources.register import INSTALL_VARIABLE, register
from common.resources.reregister import ONE_DELETED_SECONDS, SEVERAL_DELETED_SECONDS, CrdRestorer
from tests.integration.resources.conftest import OLD, remove
from tests.support.kube.sample_types import KIND

CRDS = build_crds([KIND, OLD])
FIRST, SECOND = NAMES = [crd["metadata"]["name"] for crd in CRDS]


@pytest.fixture
async def missing_after(client):
    """`await missing_after(seconds)` lets time pass, runs a check, and returns the CRDs that do not exist."""
    now = 0
    restorer = CrdRestorer(client, CRDS, "sample-operator", lambda: now)

    async def advance(seconds):
        nonlocal now
        now += seconds
        await restorer.check()
        return [name for name in NAMES if await client.get(CRD, None, name) is None]

    await register(client, CRDS, "sample-operator")
    await restorer.check()
    yield advance
    for name in NAMES:
        await remove(client, name)


async def test_one_crd_returns_each_time_that_it_is_deleted(client, missing_after):
    for _ in range(2):
        await remove(client, FIRST)
        assert await missing_after(0) == [FIRST]
        assert await missing_after(ONE_DELETED_SECONDS) == []


async def test_an_uninstall_has_time_to_stop_the_operator(client, missing_after):
    await remove(client, FIRST)
    await missing_after(0)
    await remove(client, SECOND)
    assert await missing_after(ONE_DELETED_SECONDS) == NAMES
    assert await missing_after(SEVERAL_DELETED_SECONDS - 1) == NAMES
    assert await missing_after(1) == []


async def test_the_crd_of_another_tool_is_left_to_it(client, missing_after):
    await client.merge_patch(CRD, None, FIRST, {"metadata": {"labels": {MANAGED_BY: "Helm"}}})
    await missing_after(0)
    await remove(client, FIRST)
    await missing_after(0)
    assert await missing_after(SEVERAL_DELETED_SECONDS) == [FIRST]


async def test_separately_installed_crds_are_not_registered(client, missing_after, monkeypatch):
    monkeypatch.setenv(INSTALL_VARIABLE, "false")
    await remove(client, FIRST)
    await missing_after(0)
    assert await missing_after(SEVERAL_DELETED_SECONDS) == [FIRST]
