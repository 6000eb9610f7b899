"""Responses are bounded in sum, and one namespace cannot starve another."""

import asyncio
import json
import tracemalloc
from dataclasses import replace

import pytest

from common.control.reporting import failure_log
from common.limits.errors import ResponseTooLarge
from common.limits.memory import (
    GUARANTEED_BYTES,
    MAX_NAMESPACE_BYTES,
    MAX_TOTAL_BYTES,
    decoded_size,
    memory_account,
    reserve_memory,
)
from common.resources.decode import decode
from tests.support.kube.api_server import ApiServer, until
from tests.toy.operator import BOX, OPERATOR
from tests.unit.common.control.reconcile.test_controller import KEY, RECONCILED, box, running_controller


def test_accounts_of_a_namespace_share_its_limit_until_they_end():
    with memory_account("a"):
        reserve_memory(MAX_NAMESPACE_BYTES, "pod")
        with memory_account("a"), pytest.raises(ResponseTooLarge, match="one namespace"):
            reserve_memory(1, "pod")
    with memory_account("a"):
        reserve_memory(MAX_NAMESPACE_BYTES, "pod")


def test_namespace_keeps_its_guarantee_when_others_use_the_total():
    with memory_account("a"):
        reserve_memory(MAX_NAMESPACE_BYTES, "pod")
        with memory_account("b"):
            reserve_memory(MAX_TOTAL_BYTES - MAX_NAMESPACE_BYTES, "pod")
            with memory_account("c"):
                reserve_memory(GUARANTEED_BYTES, "pod")
                with pytest.raises(ResponseTooLarge, match="other namespaces"):
                    reserve_memory(1, "pod")


async def test_task_that_outlives_its_account_leaves_no_charge():
    async def poll():
        reserve_memory(MAX_NAMESPACE_BYTES, "pod")

    with memory_account("a"):
        tasks = [asyncio.create_task(poll()) for _ in range(2)]
    assert await asyncio.gather(*tasks, return_exceptions=True) == [None, None]


@pytest.mark.parametrize(
    "value",
    [[{"a": {}}] * 9999, [[[0]]] * 9999, ["ab"] * 9999, dict.fromkeys(range(9999), "ab"), "a" * 99999 + "😀"],
    ids=["objects", "lists", "strings", "keys", "wide"],
)
def test_estimate_covers_the_decoded_json(value):
    body = json.dumps(value, separators=(",", ":")).encode()
    tracemalloc.start()
    try:
        decoded = json.loads(body)
        used, _ = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert len(decoded) == len(value)
    assert used <= decoded_size(body)


async def test_controller_sums_the_responses_of_an_observation_and_reports_the_excess(monkeypatch):
    async def observe(*_):
        reserve_memory(MAX_NAMESPACE_BYTES, "first")
        reserve_memory(1, "second")

    monkeypatch.setattr(failure_log, "TRANSIENT_SECONDS", 0)
    api = ApiServer()
    async with running_controller(api, replace(OPERATOR, observe=observe)) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box(**RECONCILED))))
        controller.queue.add(KEY)
        await until(lambda: world.resource(KEY).condition("ReconcileFailed"))
        assert world.resource(KEY).condition("ReconcileFailed")["reason"] == "ResponseTooLarge"
