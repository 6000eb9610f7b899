"""Lanes run concurrently after one live read, and the steps that follow wait for all of them."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from typing import Any

from common.control.key import Key
from common.control.operator import Operator
from common.control.plan import Apply, Plan, Step, in_lane
from common.control.reconcile.controller import MAX_CONCURRENT_NEW_PLANS
from common.kube.errors import Forbidden
from common.resources.decode import decode
from tests.support.kube.api_server import ApiServer, until
from tests.toy.operator import BOX, OPERATOR, Ring
from tests.unit.common.control.reconcile.test_controller import KEY, RECONCILED, box, config_maps, running_controller

LAST = Step(
    Apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "last", "namespace": "a"}}), "Applying"
)
FIRST = Ring(1)
SECOND = Ring(2)
OTHER = Ring(3)
STEPS = (
    *in_lane("a", [Step(FIRST, "Ringing"), Step(SECOND, "Ringing")]),
    *in_lane("b", [Step(OTHER, "Ringing")]),
    LAST,
)


def operator_with(act: Any) -> Operator:
    return replace(OPERATOR, act=act, analyze=lambda observed: Plan(STEPS))


async def test_a_lane_waits_for_its_own_steps_but_not_for_another_lane() -> None:
    started: list[Ring] = []
    finish = {call: asyncio.Event() for call in (FIRST, SECOND, OTHER)}

    async def act(call: Ring, *_: Any) -> None:
        started.append(call)
        await finish[call].wait()

    api = ApiServer()
    async with running_controller(api, operator_with(act)) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box())))
        controller.queue.add(KEY)
        await until(lambda: started == [FIRST, OTHER])
        finish[FIRST].set()
        finish[OTHER].set()
        await until(lambda: SECOND in started)
        assert [method for method, _ in api.requests] == ["GET"]
        finish[SECOND].set()
        await until(lambda: config_maps(api) == ["last"])


async def test_a_failure_skips_the_rest_of_its_lane_and_the_steps_that_follow() -> None:
    started: list[Ring] = []

    async def act(call: Ring, *_: Any) -> None:
        started.append(call)
        if call == FIRST:
            raise Forbidden(403, "Forbidden", "exceeded quota")

    api = ApiServer()
    async with running_controller(api, operator_with(act)) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box())))
        controller.queue.add(KEY)
        await until(lambda: started.count(OTHER) > 1)
        assert SECOND not in started
        assert config_maps(api) == []


async def test_no_lane_starts_for_a_deleted_resource() -> None:
    started: list[Ring] = []

    async def act(call: Ring, *_: Any) -> None:
        started.append(call)

    api = ApiServer()
    async with running_controller(api, operator_with(act)) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box())))
        await api.remove("boxes", "a", "x")
        controller.queue.add(KEY)
        await until(lambda: world.resource(KEY) is None)
        assert started == []


async def test_many_new_resources_are_limited_and_do_not_block_an_existing_one() -> None:
    started: set[str] = set()

    async def act(call: Ring, key: Key, *_: Any) -> None:
        started.add(key.name)
        await asyncio.Event().wait()

    api = ApiServer()
    async with running_controller(api, operator_with(act)) as (controller, world):
        for number in range(MAX_CONCURRENT_NEW_PLANS + 20):
            world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box(f"new-{number}"))))
            controller.queue.add(Key(BOX.key, "a", f"new-{number}"))
        await until(lambda: len(started) >= MAX_CONCURRENT_NEW_PLANS)
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box(**RECONCILED))))
        controller.queue.add(KEY)
        await until(lambda: KEY.name in started)
        assert len(started) == MAX_CONCURRENT_NEW_PLANS + 1
