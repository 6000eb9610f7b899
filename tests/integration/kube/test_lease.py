"""Leader election against a real API server, and the Lease as other tools read it."""

from __future__ import annotations

import asyncio

import msgspec
import pytest

from common.kube.client import Client
from common.kube.config import load_client_config
from common.kube.errors import Conflict
from common.kube.lease import LeaderElection
from common.kube.resource import LEASE
from tests.support.relay import relayed_access


def election(client: Client, namespace: str, name: str) -> LeaderElection:
    return LeaderElection(client, namespace, "op", name, lease_seconds=2, renew_seconds=1.2, retry_seconds=0.1)


async def test_leadership_passes_on_at_shutdown(client: Client, namespace: str) -> None:
    order: list[str] = []
    first = asyncio.create_task(election(client, namespace, "one").run(lambda: order.append("one"), order.clear))
    async with asyncio.timeout(5):
        while not order:  # noqa: ASYNC110
            await asyncio.sleep(0.01)
        second = asyncio.create_task(election(client, namespace, "two").run(lambda: order.append("two"), order.clear))
        await asyncio.sleep(0.5)
        assert order == ["one"]
        first.cancel()
        with pytest.raises(asyncio.CancelledError):
            await first
        while order != ["one", "two"]:  # noqa: ASYNC110
            await asyncio.sleep(0.01)
    spec = msgspec.json.decode(await client.get(LEASE, namespace, "op") or b"")["spec"]
    assert spec["holderIdentity"] == "two"
    assert spec["leaseDurationSeconds"] == 2
    assert spec["leaseTransitions"] == 1
    assert spec["renewTime"] >= spec["acquireTime"]
    second.cancel()
    await asyncio.gather(second, return_exceptions=True)
    released = msgspec.json.decode(await client.get(LEASE, namespace, "op") or b"")["spec"]
    assert released.get("holderIdentity", "") == ""
    assert released["leaseDurationSeconds"] == 1


async def test_partitioned_leader_stops_before_the_next_one_starts(
    client: Client, kubeconfig: str, namespace: str
) -> None:
    clock = asyncio.get_running_loop().time
    at: dict[str, float] = {}
    began = asyncio.Event()

    def note(what: str) -> None:
        at[what] = clock()
        began.set()

    async with relayed_access(load_client_config(kubeconfig)) as (relay, through), Client(through) as shaky:
        one = asyncio.create_task(
            election(shaky, namespace, "one").run(lambda: note("one leads"), lambda: note("one lost"))
        )
        await asyncio.wait_for(began.wait(), 5)
        began.clear()
        two = asyncio.create_task(election(client, namespace, "two").run(lambda: note("two leads"), lambda: None))
        relay.disconnect()
        async with asyncio.timeout(10):
            await one
            while "two leads" not in at:  # noqa: ASYNC110
                await asyncio.sleep(0.01)
        two.cancel()
        await asyncio.gather(two, return_exceptions=True)
    assert at["one lost"] < at["two leads"]


async def test_concurrent_candidates_do_not_both_win(client: Client, namespace: str) -> None:
    leads: list[str] = []
    tasks = [
        asyncio.create_task(election(client, namespace, f"r{n}").run(lambda n=n: leads.append(f"r{n}"), leads.clear))
        for n in range(10)
    ]
    async with asyncio.timeout(20):
        while not leads:  # noqa: ASYNC110
            await asyncio.sleep(0.01)
    await asyncio.sleep(1)
    assert len(leads) == 1
    for task in tasks:
        task.cancel()
    await asyncio.gather(*tasks, return_exceptions=True)
    with pytest.raises(Conflict):
        await client.create(
            {"apiVersion": LEASE.api_version, "kind": "Lease", "metadata": {"name": "op", "namespace": namespace}}
        )
