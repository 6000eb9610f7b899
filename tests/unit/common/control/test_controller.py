"""The loop with a small API server: what it does when the cache of resources is behind."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from functools import partial
from typing import Any

from aiohttp import web

from common.control.controller import MAX_CONCURRENT_PLANS, REQUEUE_AFTER_DENIAL_SECONDS, Controller
from common.control.events import EventRecorder
from common.control.key import Key
from common.control.operator import Operator, World
from common.control.plan import Apply, Call, Plan, Step
from common.kube.apply import Applier
from common.kube.client import Client
from common.kube.codec import codec_for
from common.kube.errors import Forbidden
from common.kube.informer import Watch
from common.kube.objects import RawObject
from common.kube.resource import CONFIG_MAP, SERVICE
from common.resources.decode import decode
from tests.support.kube.api_server import ApiServer, until
from tests.toy.operator import BOX, OLD_BOX, OPERATOR, Ring, rung

KEY = Key(BOX.key, "a", "x")
LOOKED_AFTER: dict[str, Any] = {"size": 0, "conditions": [], "observedGeneration": 1}


def box(name: str = "x", **status: Any) -> dict[str, Any]:
    metadata = {"name": name, "namespace": "a", "generation": 1, "creationTimestamp": "2026-01-01T00:00:00Z"}
    return {"apiVersion": "toy.triad.dev/v1", "kind": "Box", "metadata": metadata, "spec": {}, "status": status}


@asynccontextmanager
async def working(api: ApiServer, operator: Operator = OPERATOR) -> AsyncIterator[tuple[Controller, World]]:
    async with api.client() as client:
        world = World(operator.kinds, operator.watches, clock=lambda: 1e9)
        world.store(CONFIG_MAP).decode = codec_for(RawObject).decode  # as the informer does
        recorder = EventRecorder(client, operator.name)
        applier = Applier(client, operator.name, world.stores)
        controller = Controller(operator, world, client, applier, recorder)
        task = asyncio.create_task(controller.run())
        try:
            yield controller, world
        finally:
            task.cancel()
            await asyncio.gather(task, return_exceptions=True)
            await recorder.close()
            controller.queue.close()


def made(api: ApiServer) -> list[str]:
    return [name for _, name in api.objects["configmaps"]]


async def test_a_new_resource_is_not_asked_for_again() -> None:
    api = ApiServer()
    async with working(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box())))
        controller.queue.add(KEY)
        await until(lambda: made(api) == ["x-contents"])
        assert not [path for method, path in api.requests if method == "GET"]


async def test_objects_that_vanished_are_made_anew_while_their_owner_is_there() -> None:
    api = ApiServer()
    async with working(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box(**LOOKED_AFTER))))
        controller.queue.add(KEY)
        await until(lambda: made(api) == ["x-contents"])


async def test_objects_that_vanished_with_their_owner_stay_away() -> None:
    api = ApiServer()
    async with working(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box(**LOOKED_AFTER))))
        await api.remove("boxes", "a", "x")
        controller.queue.add(KEY)
        await until(lambda: world.resource(KEY) is None)
        assert [method for method, _ in api.requests] == ["GET"]


async def test_a_successor_of_the_same_name_is_looked_after_instead() -> None:
    api = ApiServer()
    async with working(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box(**LOOKED_AFTER))))
        await api.remove("boxes", "a", "x")
        successor = await api.put("boxes", box())
        controller.queue.add(KEY)
        await until(lambda: made(api))
        (owner,) = api.objects["configmaps"]["a", "x-contents"]["metadata"]["ownerReferences"]
        assert owner["uid"] == successor["metadata"]["uid"]


async def test_a_look_that_applied_something_reports_nothing_that_it_saw_before() -> None:
    """The edit was carried over and nothing has come of it: whoever waits for the status must not be told otherwise."""
    api = ApiServer()
    async with working(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, json.dumps(await api.put("boxes", box())).encode()))
        controller.queue.add(KEY)
        await until(lambda: "observedGeneration" in api.objects["boxes"]["a", "x"]["status"])
        told = [kind for _, plural, kind, obj in api.history if plural == "boxes" and obj["status"]]
        assert told == ["MODIFIED"]
        assert api.objects["boxes"]["a", "x"]["status"]["conditions"][0]["reason"] == "Full"


async def test_an_edit_that_could_not_be_carried_over_is_not_called_settled() -> None:
    def refuse(written: dict[str, Any]) -> None:
        if written["kind"] == "ConfigMap":
            raise web.HTTPServiceUnavailable

    api = ApiServer()
    async with working(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, json.dumps(await api.put("boxes", box())).encode()))
        controller.queue.add(KEY)
        await until(lambda: "observedGeneration" in api.objects["boxes"]["a", "x"]["status"])
        api.mutate = refuse
        edited = json.loads(json.dumps(api.objects["boxes"]["a", "x"]))
        edited["spec"] = {"size": 2}
        edited["metadata"]["generation"] = 2
        world.custom[BOX.key].put(decode(BOX, json.dumps(await api.put("boxes", edited)).encode()))
        tried = len(api.requests)
        controller.queue.add(KEY)
        await until(lambda: sum("configmaps" in path for _, path in api.requests[tried:]) > 2)
        assert api.objects["boxes"]["a", "x"]["status"]["observedGeneration"] == 1
        api.mutate = lambda written: None
        await until(lambda: api.objects["boxes"]["a", "x"]["status"]["observedGeneration"] == 2)


def find_invalid(kind: str, written: dict[str, Any]) -> None:
    """The API server refuses objects of a kind."""
    if written["kind"] == kind:
        said = {"code": 422, "reason": "Invalid", "message": "spec.tolerations: Invalid value"}
        raise web.HTTPUnprocessableEntity(text=json.dumps(said))


async def test_what_the_api_server_refuses_is_told_to_whoever_wrote_it() -> None:
    """A typing error in a podTemplate shows nowhere else: the status stays as it was."""
    api = ApiServer()
    api.mutate = partial(find_invalid, "ConfigMap")
    async with working(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, json.dumps(await api.put("boxes", box())).encode()))
        controller.queue.add(KEY)
        await until(lambda: api.objects["events"])
        await until(lambda: sum("configmaps" in path for _, path in api.requests) > 2)
        (told,) = api.objects["events"].values()
        assert (told["type"], told["reason"]) == ("Warning", "Invalid")
        assert "spec.tolerations: Invalid value" in told["note"]


async def test_what_heals_is_done_though_the_api_server_refuses_an_object_before_it() -> None:
    """A typing error in a podTemplate stands for days; a member that was lost meanwhile must be replaced."""
    api = ApiServer()
    api.mutate = partial(find_invalid, "Service")
    rung.clear()
    heals = (Step(Ring(6), "the next one restarts"), Step(Ring(7), "a member is replaced", healing=True))
    async with working(api, wanting_a_service(*heals)) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, json.dumps(await api.put("boxes", box())).encode()))
        controller.queue.add(KEY)
        await until(lambda: "Invalid" in {told["reason"] for told in api.objects["events"].values()})
        assert set(rung) == {7}


THEIRS: dict[str, Any] = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "x", "namespace": "a"}}


async def look_at_a_taken_service(api: ApiServer, controller: Controller, world: World) -> None:
    world.custom[BOX.key].put(decode(BOX, json.dumps(await api.put("boxes", box())).encode()))
    await api.put("services", dict(THEIRS))
    controller.queue.add(KEY)
    await until(lambda: [e for e in api.objects["events"].values() if e["reason"] == "NameTaken"])
    assert "spec" not in api.objects["services"]["a", "x"]


def wanting_a_service(*more: Step) -> Operator:
    service = Step(Apply({**THEIRS, "spec": {"clusterIP": "None"}}), "created")
    watches = (*OPERATOR.watches, Watch(SERVICE, RawObject))
    return replace(OPERATOR, watches=watches, analyze=lambda seen: Plan((service, *more)))


async def test_a_service_that_is_somebody_elses_keeps_no_member_from_being_replaced() -> None:
    api = ApiServer()
    rung.clear()
    async with working(api, wanting_a_service(Step(Ring(7), "a member is replaced"))) as (controller, world):
        await look_at_a_taken_service(api, controller, world)
        await until(lambda: rung == [7])


async def test_a_name_that_is_taken_is_tried_again() -> None:
    """Nothing tells when it is free: what is somebody else's is not watched."""
    api = ApiServer()
    async with working(api, wanting_a_service()) as (controller, world):
        await look_at_a_taken_service(api, controller, world)
        await until(lambda: not controller.queue._active)
        assert KEY in controller.queue._due


async def test_who_is_refused_something_for_months_is_looked_after_all_the_same() -> None:
    """A quota that lets no volume grow must not hide for a quarter of an hour that the application needs somebody."""

    async def refuse(*_: Any) -> None:
        raise Forbidden(403, "Forbidden", "exceeded quota")

    api = ApiServer()
    operator = replace(OPERATOR, act=refuse, analyze=lambda seen: Plan((Step(Ring(1), "a volume is to grow"),)))
    async with working(api, operator) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, json.dumps(await api.put("boxes", box())).encode()))
        for _ in range(30):
            controller.queue.add_rate_limited(KEY)
        controller.queue.add(KEY)
        await until(lambda: api.objects["events"] and not controller.queue._active)
        assert controller.queue._due[KEY].when() - asyncio.get_running_loop().time() <= REQUEUE_AFTER_DENIAL_SECONDS


async def test_no_call_is_made_for_a_wish_that_is_no_longer_so() -> None:
    api = ApiServer()
    rung.clear()
    async with working(api) as (controller, world):
        earlier = await api.put("boxes", box(**LOOKED_AFTER) | {"spec": {"size": 2, "ring": True}})
        world.custom[BOX.key].put(decode(BOX, json.dumps(earlier).encode()))
        later = json.loads(json.dumps(earlier)) | {"spec": {"size": 3, "ring": True}}
        later["metadata"]["generation"] = 2
        await api.put("boxes", later)
        controller.queue.add(KEY)
        await until(lambda: rung)
        assert rung[0] == 3


async def test_a_status_that_finds_nobody_says_that_the_resource_is_gone() -> None:
    api = ApiServer()
    async with working(api) as (controller, world):
        seen = decode(BOX, await api.put("boxes", box()))
        world.custom[BOX.key].put(seen)
        controller._evict(seen)
        assert world.resource(KEY) is None
        successor = decode(BOX, await api.put("boxes", box() | {"metadata": {**box()["metadata"], "uid": "other"}}))
        world.custom[BOX.key].put(successor)
        controller._evict(seen)
        assert world.resource(KEY) is successor


async def test_who_waited_for_a_name_is_looked_at_when_its_holder_is_found_to_be_gone() -> None:
    """The event of the deletion comes later, and is no news by then."""
    api = ApiServer()
    async with working(api) as (controller, world):
        holder = decode(BOX, json.dumps(await api.put("boxes", box())).encode())
        world.custom[BOX.key].put(holder)
        younger = box() | {"metadata": box()["metadata"] | {"creationTimestamp": "2026-01-02T00:00:00Z"}}
        world.custom[OLD_BOX.key].put(decode(OLD_BOX, json.dumps(await api.put("boxes", younger)).encode()))
        controller._evict(holder)
        await until(lambda: made(api) == ["x-contents"])
        assert api.objects["configmaps"]["a", "x-contents"]["metadata"]["labels"]["triad.dev/kind"] == OLD_BOX.key


async def test_a_resource_whose_type_has_no_status_is_looked_after_all_the_same() -> None:
    """As with the types that the operators of 2017 installed: nothing can be written there, and nothing is repeated."""
    api = ApiServer()
    api.without_status = {"boxes"}
    async with working(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, json.dumps(await api.put("boxes", box())).encode()))
        controller.queue.add(KEY)
        await until(lambda: ("PATCH", "/apis/toy.triad.dev/v1/namespaces/a/boxes/x/status") in api.requests)
        await api.remove("configmaps", "a", "x-contents")
        world.store(CONFIG_MAP).discard("a", "x-contents")
        controller.queue.add(KEY)
        await until(lambda: made(api) == ["x-contents"])
        await until(lambda: len(controller.queue) == 0 and not controller.queue._active)
        resource = world.resource(KEY)
        assert resource is not None
        assert resource.status["conditions"][0]["reason"] == "Full"
        assert sum(path.endswith("/status") for _, path in api.requests) == 1


async def _add_boxes(api: ApiServer, controller: Controller, world: World, spec: dict[str, Any]) -> None:
    for number in range(MAX_CONCURRENT_PLANS + 20):
        name = f"x{number}"
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box(name) | {"spec": spec})))
        controller.queue.add(Key(BOX.key, "a", name))


async def test_no_more_plans_are_made_than_are_carried_out() -> None:
    """A plan holds all objects of its cluster: a thousand of them that wait for the API server are no small thing."""
    api, planned = ApiServer(), []

    def analyze(seen: Any) -> Plan:
        planned.append(seen)
        return OPERATOR.analyze(seen)

    api.hung = {"configmaps"}
    async with working(api, replace(OPERATOR, analyze=analyze)) as (controller, world):
        await _add_boxes(api, controller, world, {})
        await until(lambda: len(planned) >= MAX_CONCURRENT_PLANS)
        for _ in range(100):
            await asyncio.sleep(0)
        assert len(planned) == MAX_CONCURRENT_PLANS


async def test_a_call_that_takes_long_holds_no_other_cluster_up() -> None:
    api, called, never = ApiServer(), [], asyncio.Event()

    async def act(call: Call, key: Key, world: World, client: Client) -> None:
        called.append(key)
        await never.wait()

    async with working(api, replace(OPERATOR, act=act)) as (controller, world):
        await _add_boxes(api, controller, world, {"ring": True})
        await until(lambda: len(called) == MAX_CONCURRENT_PLANS + 20)
