from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import pytest
from aiohttp import web

from common.kube.client import Client
from common.kube.lease import LeaderElection
from tests.support.kube.api_server import ApiServer, failure, until


class Replica:
    """A candidate for leadership."""

    def __init__(self, client: Client, name: str, **seconds: Any) -> None:
        given = {"lease_seconds": 1, "renew_seconds": 0.6, "retry_seconds": 0.05} | seconds
        self.election = LeaderElection(client, "home", "op", name, **given)
        self.leads = False
        self.lost = False

    async def run(self) -> None:
        try:
            await self.election.run(lambda: setattr(self, "leads", True), lambda: setattr(self, "lost", True))
        finally:
            self.leads = False


@asynccontextmanager
async def running(*replicas: Replica) -> AsyncIterator[list[asyncio.Task[None]]]:
    tasks = [asyncio.create_task(r.run()) for r in replicas]
    try:
        yield tasks
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


def spec(api: ApiServer) -> dict[str, Any]:
    found: dict[str, Any] = api.objects["leases"]["home", "op"]["spec"]
    return found


async def test_leader_renews_with_one_request() -> None:
    api = ApiServer("home")
    async with api.client() as client:
        one = Replica(client, "one")
        async with running(one):
            await until(lambda: one.leads)
            assert spec(api)["holderIdentity"] == "one"
            assert spec(api)["leaseTransitions"] == 0
            first = spec(api)["renewTime"]
            api.requests.clear()
            await until(lambda: spec(api)["renewTime"] != first and len(api.requests) > 2)
            assert {m for m, _ in api.requests} == {"PATCH"}


async def test_each_leader_writes_its_own_annotations() -> None:
    api = ApiServer("home")
    async with api.client() as client:
        for name in ("one", "two"):
            replica = Replica(client, name, annotations={"example.com/leader": name})
            async with running(replica):
                await until(lambda replica=replica: replica.leads)
                assert api.objects["leases"]["home", "op"]["metadata"]["annotations"] == {"example.com/leader": name}


async def test_standby_takes_over_immediately_when_the_leader_exits() -> None:
    api = ApiServer("home")
    async with api.client() as client:
        one = Replica(client, "one", lease_seconds=60)
        two = Replica(client, "two", lease_seconds=60)
        async with running(one) as (task,):
            await until(lambda: one.leads)
            async with running(two):
                await asyncio.sleep(0.2)
                assert not two.leads
                task.cancel()
                await asyncio.gather(task, return_exceptions=True)
                assert spec(api)["holderIdentity"] == ""
                assert spec(api)["leaseDurationSeconds"] == 1
                await until(lambda: two.leads, 1)
                assert spec(api)["leaseTransitions"] == 1
                assert not one.lost


async def test_dead_leader_is_replaced_after_expiry_on_the_local_clock() -> None:
    api = ApiServer("home")
    dead = {
        "metadata": {"name": "op", "namespace": "home"},
        # The holder's clock is years ahead. Only the absence of renewals matters.
        "spec": {"holderIdentity": "dead", "leaseDurationSeconds": 1, "renewTime": "2099-01-01T00:00:00.000000Z"},
    }
    await api.put("leases", dead)
    async with api.client() as client:
        one = Replica(client, "one")
        clock = asyncio.get_running_loop().time
        before = clock()
        async with running(one):
            await until(lambda: one.leads)
            assert clock() - before >= 1


async def test_renewing_leader_is_never_replaced() -> None:
    api = ApiServer("home")
    async with api.client() as client:
        one, two = (Replica(client, name, lease_seconds=2, renew_seconds=1.5) for name in ("one", "two"))
        async with running(one):
            await until(lambda: one.leads)
            async with running(two):
                await asyncio.sleep(2.5)
                assert one.leads
                assert not two.leads


async def test_leader_that_cannot_renew_steps_down_before_expiry() -> None:
    api = ApiServer("home")
    async with api.client() as client:
        one = Replica(client, "one", lease_seconds=5, renew_seconds=1)
        async with running(one) as (task,):
            await until(lambda: one.leads)
            api.answers.extend(failure(500, "InternalError") for _ in range(100))
            clock = asyncio.get_running_loop().time
            before = clock()
            await asyncio.wait_for(task, 10)
            assert one.lost
            assert clock() - before < 5  # when the Lease expires


async def test_leader_survives_a_short_outage() -> None:
    api = ApiServer("home")
    async with api.client() as client:
        one = Replica(client, "one", lease_seconds=3, renew_seconds=2)
        async with running(one):
            await until(lambda: one.leads)
            api.answers.extend(failure(500, "InternalError") for _ in range(3))
            await until(lambda: not api.answers)
            await asyncio.sleep(2.2)
            assert one.leads
            assert not one.lost


async def test_leader_survives_one_hung_request() -> None:
    """If one of several API servers dies silently, the next request goes to another."""
    api = ApiServer("home")
    async with api.client() as client:
        one = Replica(client, "one", lease_seconds=3, renew_seconds=1)
        async with running(one):
            await until(lambda: one.leads)
            api.hung.add("leases")
            asked = len(api.requests)
            await until(lambda: len(api.requests) > asked)
            api.hung.clear()
            await asyncio.sleep(1.2)
            assert one.leads
            assert not one.lost


class Failing(ApiServer):
    """Executes one write, responds late, and then stops responding."""

    async def _serve(self, http: web.Request) -> web.StreamResponse:
        version = self.version
        answer = await super()._serve(http)
        if self.version != version:
            await asyncio.sleep(1)
            self.answers.extend(failure(500, "InternalError") for _ in range(100))
        return answer


async def test_late_response_does_not_extend_the_renewal_deadline() -> None:
    api = Failing("home")
    async with api.client() as client:
        one = Replica(client, "one", lease_seconds=3, renew_seconds=2.4)
        clock = asyncio.get_running_loop().time
        before = clock()
        async with running(one) as (task,):
            await asyncio.wait_for(task, 10)
            assert one.lost
            assert clock() - before < 3  # when the Lease expires, counted from before the response


async def test_deleted_lease_is_recreated() -> None:
    api = ApiServer("home")
    async with api.client() as client:
        one = Replica(client, "one")
        async with running(one):
            await until(lambda: one.leads)
            await api.remove("leases", "home", "op")
            await until(lambda: ("home", "op") in api.objects["leases"])
            await asyncio.sleep(0.8)
            assert spec(api)["holderIdentity"] == "one"
            assert one.leads


async def test_stolen_lease_is_lost_immediately() -> None:
    api = ApiServer("home")
    async with api.client() as client:
        one = Replica(client, "one", lease_seconds=60, renew_seconds=50)
        async with running(one) as (task,):
            await until(lambda: one.leads)
            taken = api.objects["leases"]["home", "op"]
            taken["spec"]["holderIdentity"] = "thief"
            await api.put("leases", taken)
            await asyncio.wait_for(task, 10)
            assert one.lost
            assert spec(api)["holderIdentity"] == "thief"


async def test_unrelated_update_does_not_affect_leadership() -> None:
    api = ApiServer("home")
    async with api.client() as client:
        one = Replica(client, "one")
        async with running(one):
            await until(lambda: one.leads)
            touched = api.objects["leases"]["home", "op"]
            touched["metadata"]["labels"] = {"a": "b"}
            await api.put("leases", touched)
            before = spec(api)["renewTime"]
            await until(lambda: spec(api)["renewTime"] != before)
            assert one.leads


async def test_lease_is_released_after_a_cancelled_renewal() -> None:
    api = ApiServer("home")
    async with api.client() as client:
        one = Replica(client, "one", lease_seconds=60, renew_seconds=50, retry_seconds=20)
        async with running(one) as (task,):
            await until(lambda: one.leads)
            renewed = api.objects["leases"]["home", "op"]
            renewed["spec"]["renewTime"] = "2099-01-01T00:00:00.000000Z"
            await api.put("leases", renewed)
            task.cancel()
            await asyncio.gather(task, return_exceptions=True)
            assert spec(api)["holderIdentity"] == ""


async def test_exactly_one_concurrent_candidate_leads() -> None:
    api = ApiServer("home")
    async with api.client() as client:
        replicas = [Replica(client, f"r{n}") for n in range(8)]
        async with running(*replicas):
            await asyncio.sleep(0.5)
            assert sum(r.leads for r in replicas) == 1


def test_inconsistent_durations_are_rejected() -> None:
    with pytest.raises(ValueError, match="lease_seconds must exceed renew_seconds"):
        LeaderElection(None, "a", "b", "c", lease_seconds=5, renew_seconds=5)
