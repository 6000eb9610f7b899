"""Which of two installations acts on a resource, with a fake API server and a clock that the test advances."""

import asyncio
from contextlib import asynccontextmanager
from dataclasses import replace

import pytest

from common.control.operator import World
from common.control.process.installation import (
    DEFER_SECONDS,
    HOLDER,
    PROBE,
    PROBE_SECONDS,
    TAKEOVER_SECONDS,
    Installation,
)
from common.control.reporting.events import EventRecorder
from common.resources.decode import decode
from tests.support.kube.api_server import ApiServer, failure, until
from tests.toy.operator import BOX, OPERATOR
from tests.unit.common.control.reconcile.test_controller import box


class Installed:
    """An installation whose cache is updated, and whose writes are made, only when the test says so."""

    def __init__(self, api, client, namespace):
        self.api = api
        self.now = 0.0
        self.excluded = set()
        operator = replace(OPERATOR, why_unmanaged=lambda r, _: "excluded" * (r.metadata.name in self.excluded))
        self.world = World(operator.kinds, operator.watches, clock=lambda: self.now)
        self.recorder = EventRecorder(client, operator.name)
        self.installation = Installation(namespace, operator, self.world, client, self.recorder, lambda: self.now)

    def watch(self):
        for stored in self.api.objects["boxes"].values():
            self.world.custom[BOX.key].put(decode(BOX, stored))

    async def sweep(self, after=0.0, *, stale=False):
        self.now += after
        if not stale:
            self.watch()
        self.installation.sweep()
        while self.installation._writes:
            await asyncio.wait(list(self.installation._writes.values()))
        await self.recorder.close()

    def acts_on(self):
        self.watch()
        cached = self.world.custom[BOX.key]
        return {r.metadata.name for r in cached if not self.installation.why_unmanaged(r, self.world)}


@asynccontextmanager
async def installations(*names):
    api = ApiServer()
    for name in names:
        await api.put("boxes", box(name))
    async with api.client() as client:
        yield api, Installed(api, client, "first"), Installed(api, client, "second")


def patches(api):
    return sum(method == "PATCH" for method, _ in api.requests)


async def test_of_two_simultaneous_installations_one_wins():
    async with installations("x") as (_, first, second):
        assert first.acts_on() == second.acts_on() == set()
        await first.sweep(stale=True)
        await second.sweep(stale=True)
        assert (first.acts_on(), second.acts_on()) == ({"x"}, set())


async def test_a_single_installation_writes_once():
    async with installations("x") as (api, first, _):
        for _ in range(3):
            await first.sweep(3600)
        assert patches(api) == 1


async def test_a_holder_that_answers_keeps_its_resources_and_only_one_is_probed():
    async with installations("x", "y", "z") as (api, first, second):
        await first.sweep()
        for _ in range(3):
            await second.sweep(PROBE_SECONDS)
            await second.sweep()
            await second.sweep(TAKEOVER_SECONDS - 1)
            await first.sweep()
        assert (first.acts_on(), second.acts_on()) == ({"x", "y", "z"}, set())
        assert patches(api) == 3 + 3 * 2
        assert [event["reason"] for event in api.objects["events"].values()] == ["ManagedByOtherInstallation"] * 3


@pytest.mark.parametrize("answered", [False, True], ids=["silent", "answer-not-seen"])
async def test_all_resources_are_taken_over_only_from_a_silent_holder(answered):
    async with installations("x", "y") as (_, first, second):
        await first.sweep()
        await second.sweep()
        await second.sweep()
        if answered:
            await first.sweep()
        await second.sweep(TAKEOVER_SECONDS, stale=True)
        await first.sweep()
        winner, loser = (first, second) if answered else (second, first)
        assert (winner.acts_on(), loser.acts_on()) == ({"x", "y"}, set())


async def test_a_failed_answer_is_retried_between_the_rare_sweeps_of_a_large_fleet(monkeypatch):
    monkeypatch.setattr("common.control.process.installation.SWEEP_SECONDS", 0.01)
    monkeypatch.setattr("common.control.process.installation.RESOURCES_PER_SWEEP", 1e-6)
    async with installations("x") as (api, first, second):
        await first.sweep()
        await second.sweep()
        first.watch()

        def is_probed():
            return PROBE in next(iter(api.objects["boxes"].values()))["metadata"]["annotations"]

        assert is_probed()
        api.answers += [failure(401, "Unauthorized"), failure(409, "Conflict"), failure(409, "Conflict")]
        running = asyncio.create_task(first.installation.run())
        try:
            await until(lambda: not is_probed())
        finally:
            running.cancel()
        assert not api.answers


async def test_a_new_resource_is_first_left_to_the_holder_of_its_neighbors():
    async with installations("x") as (api, first, second):
        await first.sweep()
        await api.put("boxes", box("new"))
        await second.sweep()
        assert second.acts_on() == set()
        await second.sweep(DEFER_SECONDS)
        assert second.acts_on() == {"new"}


async def test_a_resource_that_leaves_the_scope_of_its_holder_is_handed_over_at_once():
    async with installations("x") as (api, first, second):
        second.excluded = {"x"}
        await second.sweep()
        await first.sweep()
        await second.sweep()
        assert (patches(api), api.objects["events"]) == (1, {})
        first.excluded = {"x"}
        second.excluded = set()
        await first.sweep()
        await second.sweep()
        assert (first.acts_on(), second.acts_on()) == (set(), {"x"})


async def test_the_annotation_of_an_imported_resource_is_void():
    async with installations() as (api, _, second):
        imported = box()
        imported["metadata"]["annotations"] = {HOLDER: "first/uid-in-another-cluster"}
        await api.put("boxes", imported)
        await second.sweep()
        assert second.acts_on() == {"x"}


@pytest.mark.parametrize("code", [400, 403, 422])
async def test_a_resource_that_cannot_be_annotated_is_still_managed(code):
    async with installations("x") as (api, first, _):
        api.answers.append(failure(code, "Denied"))
        await first.sweep()
        await first.sweep(30)
        assert (first.acts_on(), patches(api)) == ({"x"}, 1)
        await first.sweep(30)
        assert patches(api) == 2
