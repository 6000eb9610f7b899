"""Changes of owned objects share a reconcile, except for deletions and for objects that a resource depends on."""

from __future__ import annotations

from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import replace
from functools import partial

from common.control.key import Key
from common.control.operator import Operator
from common.control.process.installation import Installation
from common.control.process.manager import _Manager
from common.control.process.source import live_world
from common.control.reconcile.controller import Controller
from common.control.reconcile.queue import WorkQueue
from common.control.reporting.events import EventRecorder
from common.kube.apply import Applier
from common.kube.informer import Watch
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import CONFIG_MAP
from tests.support.kube.api_server import ApiServer
from tests.toy.operator import OPERATOR
from tests.unit.common.control.reconcile.test_controller import KEY

OWNED = Object(metadata=ObjectMeta(name="x-contents", namespace="a"))


@asynccontextmanager
async def watching(operator: Operator = OPERATOR) -> AsyncIterator[tuple[Callable[..., None], WorkQueue[Key]]]:
    """Yield the listener of a watch whose objects belong to KEY, and the queue that it fills."""
    async with ApiServer().client() as client:
        world = live_world(operator, client)
        recorder = EventRecorder(client, operator.name)
        controller = Controller(operator, world, client, Applier(client, operator.name, world.stores), recorder)
        manager = _Manager(
            operator, world, client, controller, ["a"], Installation("a", operator, world, client, recorder)
        )
        yield partial(manager._on_change, Watch(CONFIG_MAP, Object, key_of=lambda _: KEY)), controller.queue


async def test_changes_of_owned_objects_are_enqueued_later() -> None:
    async with watching() as (on_change, queue):
        on_change(None, OWNED)
        on_change(OWNED, OWNED)
        assert len(queue) == 0
        assert await queue.get() == KEY


async def test_a_deletion_is_enqueued_at_once() -> None:
    async with watching() as (on_change, queue):
        on_change(OWNED, None)
        assert len(queue) == 1


async def test_an_affected_resource_is_enqueued_at_once() -> None:
    async with watching(replace(OPERATOR, affected=lambda *_: [KEY])) as (on_change, queue):
        on_change(OWNED, OWNED)
        assert len(queue) == 1
