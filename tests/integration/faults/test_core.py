"""The core under faults, with the toy operator: no application makes anybody wait."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from functools import partial
from pathlib import Path
from typing import Any

import msgspec
import pytest

from common.kube.client import Client
from common.kube.config import Access
from common.kube.resource import CONFIG_MAP
from common.resources.crd import crds_of
from common.resources.register import register
from tests.support.faults.schedule import at_random
from tests.support.faults.stage import Stage
from tests.support.faults.state import State, differences, state
from tests.support.faults.vocabulary import Lose, On, Rule, stop_after
from tests.toy.operator import BOX, OPERATOR

BOXES = 4
SEEDS = 3


@pytest.fixture
async def stage(access: Access, tmp_path: Path) -> AsyncIterator[Stage]:
    async with Client(access) as client:
        await register(client, crds_of(OPERATOR.kinds), OPERATOR.name)
    async with Stage(access, "tests.toy.operator", (CONFIG_MAP, BOX.resource), tmp_path) as stage:
        yield stage


def box(stage: Stage, name: str, **spec: Any) -> dict[str, Any]:
    metadata = {"name": name, "namespace": stage.namespace}
    return {"apiVersion": BOX.resource.api_version, "kind": "Box", "metadata": metadata, "spec": spec}


async def unfilled(stage: Stage, name: str) -> str:
    raw = await stage.client.get(BOX.resource, stage.namespace, name)
    if raw is None:
        return f"{name} is not there"
    seen = msgspec.json.decode(raw)
    conditions = {c["type"]: c["status"] for c in seen.get("status", {}).get("conditions", [])}
    if conditions.get("Available") != "True" or seen["status"]["observedGeneration"] != seen["metadata"]["generation"]:
        return f"{name} is not filled"
    raw = await stage.client.get(CONFIG_MAP, stage.namespace, f"{name}-contents")
    full = raw is not None and msgspec.json.decode(raw)["data"]["size"] == str(seen["spec"]["size"])
    return "" if full else f"{name} holds something else"


async def all_filled(stage: Stage) -> str:
    return next(filter(None, [await unfilled(stage, f"b{n}") for n in range(BOXES)]), "")


async def state_of(stage: Stage) -> State:
    return await state(stage.client, stage.namespace, (CONFIG_MAP, BOX.resource))


async def test_a_box_is_cut_off_after_each_write(stage: Stage) -> None:
    filled = partial(unfilled, stage, "a")
    calm = await stage.during([], partial(stage.client.create, box(stage, "a", size=2), BOX.resource), filled)
    expected = await state_of(stage)
    assert len(calm.writes) >= 3
    assert calm.starts == 0
    for number in range(1, len(calm.writes) + 1):
        await stage.client.delete(BOX.resource, stage.namespace, "a")
        await stage.client.delete(CONFIG_MAP, stage.namespace, "a-contents")
        while stage.audit.count["deleted", "ConfigMap", "a-contents"] < number:  # noqa: ASYNC110 - it is a count
            await asyncio.sleep(0.01)
        create = partial(stage.client.create, box(stage, "a", size=2), BOX.resource)
        played = await stage.during([stop_after(number)], create, filled)
        assert played.starts == 1
        assert played.more_than(calm) == []
        assert differences(await state_of(stage), expected) == []


@pytest.mark.parametrize("seed", range(SEEDS))
async def test_boxes_come_to_the_same_whatever_happens(stage: Stage, seed: int) -> None:
    async def life() -> None:
        for number in range(BOXES):
            await stage.client.create(box(stage, f"b{number}", size=1), BOX.resource)
        for size in range(2, 6):
            await asyncio.sleep(0.3)
            for number in range(BOXES):
                await stage.client.merge_patch(
                    BOX.resource, stage.namespace, f"b{number}", {"spec": {"size": size, "label": str(number)}}
                )

    played = await stage.during(at_random(seed), life, partial(all_filled, stage), lasting=3)
    assert stage.proxy.faults.happened
    once = {("created", kind, name) for kind, name in (
        *(("Box", f"b{n}") for n in range(BOXES)), *(("ConfigMap", f"b{n}-contents") for n in range(BOXES)),
    )}  # fmt: skip
    assert played.count == dict.fromkeys(once, 1)


async def test_a_deletion_that_no_watch_tells_of_is_found_by_what_went_with_it(stage: Stage) -> None:
    filled = partial(unfilled, stage, "gone")
    await stage.during([], partial(stage.client.create, box(stage, "gone", size=1), BOX.resource), filled)
    await asyncio.sleep(0)
    lose = Rule(On(verbs=frozenset({"watch"}), resources=frozenset({BOX.resource.plural}), times=None), Lose(seconds=3))

    async def nothing_left() -> str:
        there = await stage.client.get(CONFIG_MAP, stage.namespace, "gone-contents")
        return "" if there is None else "the contents are still there"

    async def delete() -> None:
        stage.proxy.cut()  # the watches begin anew, and with the rule
        await asyncio.sleep(1)
        await stage.client.delete(BOX.resource, stage.namespace, "gone")
        await stage.client.delete(CONFIG_MAP, stage.namespace, "gone-contents")

    played = await stage.during([lose], delete, nothing_left)
    assert played.count == {("deleted", "Box", "gone"): 1, ("deleted", "ConfigMap", "gone-contents"): 1}
