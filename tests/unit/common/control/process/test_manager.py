"""The tasks of an operator process, with the real kopf."""

from __future__ import annotations

import asyncio
import signal
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from typing import Any
from unittest.mock import AsyncMock

import pytest

from common.control.key import Key
from common.control.operator import Operator, World
from common.control.process import manager
from common.control.process.installation import Installation
from common.control.process.manager import _Manager
from common.control.process.source import ResourceSource, live_world
from common.control.reconcile.controller import Controller
from common.control.reporting.events import EventRecorder
from common.kube.apply import Applier
from common.kube.lease import LeaderElection
from common.resources.kind import CustomResource
from tests.support.kube.api_server import ApiServer, until
from tests.support.kube.discovery import Discoverable
from tests.toy.operator import BOX, OPERATOR
from tests.unit.common.control.reconcile.test_controller import KEY, box


@asynccontextmanager
async def leading(api: ApiServer, operator: Operator) -> AsyncIterator[tuple[Controller, asyncio.Task[int]]]:
    """Run an operator with leader election, and yield once kopf is watching."""
    async with api.client() as client:
        world = live_world(operator, client)
        recorder = EventRecorder(client, operator.name)
        controller = Controller(operator, world, client, Applier(client, operator.name, world.stores), recorder)
        process = _Manager(
            operator, world, client, controller, ["a"], Installation("a", operator, world, client, recorder)
        )
        running = asyncio.create_task(process.run(client.access, LeaderElection(client, "a", "toy", "one")))
        await until(lambda: any(method == "WATCH" and "/boxes" in path for method, path in api.requests))
        yield controller, running
        running.cancel()
        await asyncio.gather(running, return_exceptions=True)
        await recorder.close()


async def break_kopf(api: ApiServer, caplog: pytest.LogCaptureFixture) -> None:
    api.inject_event("boxes", "ERROR", {"code": 500, "message": "unable to decode an event"})
    await until(lambda: "kopf exited" in caplog.text, 20)


async def test_the_leader_keeps_reconciling_after_kopf_fails(caplog: pytest.LogCaptureFixture) -> None:
    """On exit, kopf cancels every task that was created after it started."""
    api = Discoverable()
    reconciled = list[Key]()

    async def observe(key: Key, resource: CustomResource, world: World) -> Any:
        reconciled.append(key)
        return await OPERATOR.observe(key, resource, world)

    async with leading(api, replace(OPERATOR, kinds=(BOX,), observe=observe)) as (controller, _):
        await api.put("boxes", box())
        await until(lambda: reconciled)
        await break_kopf(api, caplog)
        reconciled.clear()
        controller.queue.add(KEY)
        await until(lambda: reconciled)


async def test_background_work_survives_when_kopf_fails(caplog: pytest.LogCaptureFixture) -> None:
    api = Discoverable()
    children = list[asyncio.Task[Any]]()

    async def background(*_: Any) -> None:
        async with asyncio.TaskGroup() as tasks:
            children.append(tasks.create_task(asyncio.Event().wait()))

    async with leading(api, replace(OPERATOR, kinds=(BOX,), background=background)):
        await until(lambda: children)
        await break_kopf(api, caplog)
        assert not children[0].done()


async def test_a_task_that_an_event_starts_survives_when_kopf_fails(caplog, monkeypatch):
    api = Discoverable()
    children = []
    monkeypatch.setattr(ResourceSource, "event", lambda *_: children.append(asyncio.create_task(asyncio.sleep(600))))
    async with leading(api, replace(OPERATOR, kinds=(BOX,))):
        await api.put("boxes", box())
        await until(lambda: children)
        await break_kopf(api, caplog)
        assert not children[0].done()
    for child in children:
        child.cancel()


async def test_sigterm_releases_the_lease_while_kopf_is_down(
    caplog: pytest.LogCaptureFixture,
) -> None:
    api = Discoverable()
    async with leading(api, replace(OPERATOR, kinds=(BOX,))) as (_, running):
        await until(lambda: api.objects["leases"])
        api.hung.add("boxes")
        await break_kopf(api, caplog)
        signal.raise_signal(signal.SIGTERM)
        assert await asyncio.wait_for(running, 5) == 0
        assert api.objects["leases"]["a", "toy"]["spec"]["holderIdentity"] == ""


def holder(api):
    return api.objects["leases"]["a", "toy"]["spec"]["holderIdentity"]


async def test_on_shutdown_runs_once_after_the_last_reconcile_and_before_the_lease_is_released():
    api = Discoverable()
    events = []

    async def observe(*_):
        events.append("reconciling")
        try:
            await asyncio.Event().wait()
        finally:
            events.append("cancelled")

    async def on_shutdown(world):
        await asyncio.sleep(0.1)
        events.append(f"shutdown while {holder(api)} leads")

    async with leading(api, replace(OPERATOR, kinds=(BOX,), observe=observe, on_shutdown=on_shutdown)) as (_, running):
        await api.put("boxes", box())
        await until(lambda: events)
        signal.raise_signal(signal.SIGTERM)
        assert await running == 0
    assert (events, holder(api)) == (["reconciling", "cancelled", "shutdown while one leads"], "")


async def test_on_shutdown_does_not_see_the_resources_of_another_installation():
    api = Discoverable()
    seen = []

    async def on_shutdown(world):
        seen.extend(resource.metadata.name for resource in world.custom[BOX.key])

    theirs = await api.put("boxes", box("theirs"))
    theirs["metadata"]["annotations"] = {"triad.dev/installation": f"b/{theirs['metadata']['uid']}"}
    for resource in (box("ours"), theirs):
        await api.put("boxes", resource)
    async with leading(api, replace(OPERATOR, kinds=(BOX,), on_shutdown=on_shutdown)) as (_, running):
        await until(lambda: api.objects["configmaps"])
        signal.raise_signal(signal.SIGTERM)
        assert await running == 0
    assert seen == ["ours"]


async def test_on_shutdown_that_hangs_does_not_keep_the_lease(monkeypatch, caplog):
    monkeypatch.setattr(manager, "SHUTDOWN_TIMEOUT_SECONDS", 0.1)
    api = Discoverable()
    operator = replace(OPERATOR, kinds=(BOX,), on_shutdown=lambda _: asyncio.Event().wait())
    async with leading(api, operator) as (_, running):
        await until(lambda: api.objects["leases"])
        signal.raise_signal(signal.SIGTERM)
        assert await running == 0
    assert holder(api) == ""
    assert "Cleanup at shutdown did not finish" in caplog.text


async def test_on_shutdown_is_skipped_in_a_standby_replica():
    api = Discoverable()
    on_shutdown = AsyncMock()
    spec = {"holderIdentity": "two", "leaseDurationSeconds": 600}
    await api.put("leases", {"metadata": {"name": "toy", "namespace": "a"}, "spec": spec})
    async with leading(api, replace(OPERATOR, kinds=(BOX,), on_shutdown=on_shutdown)) as (_, running):
        signal.raise_signal(signal.SIGTERM)
        assert await running == 0
    on_shutdown.assert_not_called()


@pytest.mark.parametrize("error", [None, RuntimeError("election failed")], ids=["lost", "crashed"])
async def test_on_shutdown_is_skipped_after_the_lease_is_gone(error, monkeypatch):
    api = Discoverable()
    on_shutdown = AsyncMock()
    gone = asyncio.Event()

    async def hold(*_):
        await gone.wait()
        if error:
            raise error

    monkeypatch.setattr(LeaderElection, "_hold", hold)
    async with leading(api, replace(OPERATOR, kinds=(BOX,), on_shutdown=on_shutdown)) as (_, running):
        gone.set()
        assert await running == 1
    on_shutdown.assert_not_called()
