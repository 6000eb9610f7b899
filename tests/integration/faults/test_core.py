"""The core under faults. The toy operator is used because it has no application to wait for."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from functools import partial
from pathlib import Path
from typing import Any

import msgspec
import pytest

from common.kube.client import Client
from common.kube.config import ClientConfig
from common.kube.resource import CONFIG_MAP
from common.resources.crd import build_crds
from common.resources.register import register
from tests.support.faults.harness import QUIET_SECONDS, Harness
from tests.support.faults.request_info import WRITES
from tests.support.faults.rules import Lose, Match, Rule, Slow, stop_after
from tests.support.faults.schedule import random_rules
from tests.support.faults.state import State, differences, state
from tests.toy.operator import BOX, OPERATOR

BOXES = 4
SEEDS = 3


@pytest.fixture
async def harness(access: ClientConfig, tmp_path: Path) -> AsyncIterator[Harness]:
    async with Client(access) as client:
        await register(client, build_crds(OPERATOR.kinds), OPERATOR.name)
    async with Harness(access, "tests.toy.operator", (CONFIG_MAP, BOX.resource), tmp_path) as harness:
        yield harness


def box(harness: Harness, name: str, **spec: Any) -> dict[str, Any]:
    metadata = {"name": name, "namespace": harness.namespace}
    return {"apiVersion": BOX.resource.api_version, "kind": "Box", "metadata": metadata, "spec": spec}


async def unfilled(harness: Harness, name: str) -> str:
    raw = await harness.client.get(BOX.resource, harness.namespace, name)
    if raw is None:
        return f"{name} does not exist"
    seen = msgspec.json.decode(raw)
    conditions = {c["type"]: c["status"] for c in seen.get("status", {}).get("conditions", [])}
    if conditions.get("Available") != "True" or seen["status"]["observedGeneration"] != seen["metadata"]["generation"]:
        return f"{name} is not filled"
    raw = await harness.client.get(CONFIG_MAP, harness.namespace, f"{name}-contents")
    full = raw is not None and msgspec.json.decode(raw)["data"]["size"] == str(seen["spec"]["size"])
    return "" if full else f"{name} has the wrong contents"


async def all_filled(harness: Harness) -> str:
    return next(filter(None, [await unfilled(harness, f"b{n}") for n in range(BOXES)]), "")


async def state_of(harness: Harness) -> State:
    return await state(harness.client, harness.namespace, (CONFIG_MAP, BOX.resource))


async def test_box_converges_when_cut_off_after_each_write(harness: Harness) -> None:
    filled = partial(unfilled, harness, "a")
    baseline = await harness.during([], partial(harness.client.create, box(harness, "a", size=2), BOX.resource), filled)
    expected = await state_of(harness)
    assert len(baseline.writes) >= 3
    assert baseline.starts == 0
    for number in range(1, len(baseline.writes) + 1):
        await harness.client.delete(BOX.resource, harness.namespace, "a")
        await harness.client.delete(CONFIG_MAP, harness.namespace, "a-contents")
        while harness.audit.count["deleted", "ConfigMap", "a-contents"] < number:  # noqa: ASYNC110 - polls a counter
            await asyncio.sleep(0.01)
        create = partial(harness.client.create, box(harness, "a", size=2), BOX.resource)
        outcome = await harness.during([stop_after(number)], create, filled)
        assert outcome.starts == 1
        assert outcome.more_than(baseline) == []
        assert differences(await state_of(harness), expected) == []


async def test_the_harness_waits_for_a_reconcile_that_outlasts_its_quiet_period(harness: Harness) -> None:
    slow = Rule(Match(verbs=WRITES, resources=frozenset({"configmaps"})), Slow(3 * QUIET_SECONDS))

    async def not_started() -> str:
        return "" if harness.proxy.faults.happened else "no write was delayed"

    await harness.during([slow], partial(harness.client.create, box(harness, "a", size=2), BOX.resource), not_started)
    assert await unfilled(harness, "a") == ""


@pytest.mark.parametrize("seed", range(SEEDS))
async def test_boxes_converge_under_random_faults(harness: Harness, seed: int) -> None:
    async def life() -> None:
        for number in range(BOXES):
            await harness.client.create(box(harness, f"b{number}", size=1), BOX.resource)
        for size in range(2, 6):
            await asyncio.sleep(0.3)
            for number in range(BOXES):
                await harness.client.merge_patch(
                    BOX.resource, harness.namespace, f"b{number}", {"spec": {"size": size, "label": str(number)}}
                )

    outcome = await harness.during(random_rules(seed), life, partial(all_filled, harness), lasting=3)
    assert harness.proxy.faults.happened
    once = {("created", kind, name) for kind, name in (
        *(("Box", f"b{n}") for n in range(BOXES)), *(("ConfigMap", f"b{n}-contents") for n in range(BOXES)),
    )}  # fmt: skip
    assert outcome.count == dict.fromkeys(once, 1)


async def test_missed_deletion_is_detected_through_its_dependents(harness: Harness) -> None:
    filled = partial(unfilled, harness, "gone")
    await harness.during([], partial(harness.client.create, box(harness, "gone", size=1), BOX.resource), filled)
    await asyncio.sleep(0)
    lose = Rule(
        Match(verbs=frozenset({"watch"}), resources=frozenset({BOX.resource.plural}), times=None), Lose(seconds=3)
    )

    async def nothing_left() -> str:
        there = await harness.client.get(CONFIG_MAP, harness.namespace, "gone-contents")
        return "" if there is None else "the contents still exist"

    async def delete() -> None:
        harness.proxy.cut()  # restarts the watches with the rule in effect
        await asyncio.sleep(1)
        await harness.client.delete(BOX.resource, harness.namespace, "gone")
        await harness.client.delete(CONFIG_MAP, harness.namespace, "gone-contents")

    outcome = await harness.during([lose], delete, nothing_left)
    assert outcome.count == {("deleted", "Box", "gone"): 1, ("deleted", "ConfigMap", "gone-contents"): 1}
