"""The controller against a fake API server, including stale caches and rejected requests."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from functools import partial
from typing import Any

from aiohttp import web

from common.control.key import Key
from common.control.operator import Operator, World
from common.control.plan import Apply, Call, Plan, Step
from common.control.reconcile.controller import MAX_CONCURRENT_PLANS, REQUEUE_AFTER_DENIAL_SECONDS, Controller
from common.control.reporting.events import EventRecorder
from common.kube.apply import Applier
from common.kube.client import Client
from common.kube.codec import codec_for
from common.kube.errors import Forbidden
from common.kube.informer import Watch
from common.kube.objects import RawObject
from common.kube.resource import CONFIG_MAP, SERVICE
from common.resources.decode import decode
from common.workload.names import MANAGED_BY_LABEL
from tests.support.kube.api_server import ApiServer, config_map, until
from tests.support.kube.in_memory import NOW
from tests.toy.operator import BOX, OLD_BOX, OPERATOR, Ring, rung

KEY = Key(BOX.key, "a", "x")
RECONCILED: dict[str, Any] = {"size": 0, "conditions": [], "observedGeneration": 1}


def box(name: str = "x", **status: Any) -> dict[str, Any]:
    metadata = {"name": name, "namespace": "a", "generation": 1, "creationTimestamp": "2026-01-01T00:00:00Z"}
    return {"apiVersion": "toy.triad.dev/v1", "kind": "Box", "metadata": metadata, "spec": {}, "status": status}


@asynccontextmanager
async def running_controller(api: ApiServer, operator: Operator = OPERATOR) -> AsyncIterator[tuple[Controller, World]]:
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


def config_maps(api: ApiServer) -> list[str]:
    return [name for _, name in api.objects["configmaps"]]


async def test_a_new_resource_needs_no_live_read() -> None:
    api = ApiServer()
    async with running_controller(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box())))
        controller.queue.add(KEY)
        await until(lambda: config_maps(api) == ["x-contents"])
        assert not [path for method, path in api.requests if method == "GET"]


async def test_deleted_objects_are_recreated_while_their_owner_exists() -> None:
    api = ApiServer()
    async with running_controller(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box(**RECONCILED))))
        controller.queue.add(KEY)
        await until(lambda: config_maps(api) == ["x-contents"])


async def test_objects_of_a_deleted_owner_are_not_recreated() -> None:
    api = ApiServer()
    async with running_controller(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box(**RECONCILED))))
        await api.remove("boxes", "a", "x")
        controller.queue.add(KEY)
        await until(lambda: world.resource(KEY) is None)
        assert [method for method, _ in api.requests] == ["GET"]


async def test_a_recreated_resource_replaces_the_cached_one() -> None:
    api = ApiServer()
    async with running_controller(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box(**RECONCILED))))
        await api.remove("boxes", "a", "x")
        successor = await api.put("boxes", box())
        controller.queue.add(KEY)
        await until(lambda: config_maps(api))
        (owner,) = api.objects["configmaps"]["a", "x-contents"]["metadata"]["ownerReferences"]
        assert owner["uid"] == successor["metadata"]["uid"]


async def test_a_resource_that_adopts_objects_does_not_overwrite_one_that_the_cache_lacks() -> None:
    """After an import, the resource has no status, and a ConfigMap may hold state that cannot be rebuilt."""
    api = ApiServer()
    labels = {MANAGED_BY_LABEL: OPERATOR.name, "triad.dev/kind": BOX.key}

    def manifest(name: str, state: str, **metadata: Any) -> dict[str, Any]:
        found = config_map(name, state=state)
        return found | {"metadata": {**found["metadata"], "labels": labels, **metadata}}

    async with running_controller(api, replace(OPERATOR, analyze=lambda _: plan())) as (controller, world):
        store = world.store(CONFIG_MAP)
        resource = decode(BOX, await api.put("boxes", box()))
        owners = [{"apiVersion": "toy.triad.dev/v1", "kind": "Box", "name": "x", "uid": resource.metadata.uid}]

        def plan() -> Plan:
            state = "lost" if store.get("a", "record") is None else "kept"
            return Plan(tuple(Step(Apply(manifest(n, state, ownerReferences=owners)), "") for n in ("other", "record")))

        store.put(store.decode(json.dumps(await api.put("configmaps", manifest("other", "kept"))).encode()))
        await api.put("configmaps", manifest("record", "kept"))
        world.custom[BOX.key].put(resource)
        controller.queue.add(KEY)
        await until(lambda: "ownerReferences" in api.objects["configmaps"]["a", "record"]["metadata"])
        assert {found["data"]["state"] for found in api.history("configmaps")} == {"kept"}


async def test_a_reconcile_that_applied_objects_writes_no_stale_status() -> None:
    """A client that waits for the status must not see an edit as complete before it has taken effect."""
    api = ApiServer()
    async with running_controller(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, json.dumps(await api.put("boxes", box())).encode()))
        controller.queue.add(KEY)
        await until(lambda: "observedGeneration" in api.objects["boxes"]["a", "x"]["status"])
        assert len([found for found in api.history("boxes") if found.get("status")]) == 1
        assert api.objects["boxes"]["a", "x"]["status"]["conditions"][0]["reason"] == "Full"


async def test_an_edit_that_cannot_be_applied_keeps_the_observed_generation() -> None:
    def refuse(written: dict[str, Any]) -> None:
        if written["kind"] == "ConfigMap":
            raise web.HTTPServiceUnavailable

    api = ApiServer()
    async with running_controller(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, json.dumps(await api.put("boxes", box())).encode()))
        controller.queue.add(KEY)
        await until(lambda: "observedGeneration" in api.objects["boxes"]["a", "x"]["status"])
        api.mutate = refuse
        edited = api.objects["boxes"]["a", "x"]
        edited["spec"] = {"size": 2}
        world.custom[BOX.key].put(decode(BOX, json.dumps(await api.put("boxes", edited)).encode()))
        tried = len(api.requests)
        controller.queue.add(KEY)
        await until(lambda: sum("configmaps" in path for _, path in api.requests[tried:]) > 2)
        assert api.objects["boxes"]["a", "x"]["status"]["observedGeneration"] == 1
        api.mutate = lambda written: None
        await until(lambda: api.objects["boxes"]["a", "x"]["status"]["observedGeneration"] == 2)


def reject_kind(kind: str, written: dict[str, Any]) -> None:
    """Reject objects of this kind with a 422."""
    if written["kind"] == kind:
        body = {"code": 422, "reason": "Invalid", "message": "spec.tolerations: Invalid value"}
        raise web.HTTPUnprocessableEntity(text=json.dumps(body))


async def test_a_rejected_object_emits_one_warning() -> None:
    api = ApiServer()
    api.mutate = partial(reject_kind, "ConfigMap")
    async with running_controller(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, json.dumps(await api.put("boxes", box())).encode()))
        controller.queue.add(KEY)
        await until(lambda: api.objects["events"])
        await until(lambda: sum("configmaps" in path for _, path in api.requests) > 2)
        (event,) = api.objects["events"].values()
        assert (event["type"], event["reason"]) == ("Warning", "Invalid")
        assert "spec.tolerations: Invalid value" in event["note"]


async def test_remediation_runs_after_an_object_is_rejected() -> None:
    """A typo in a podTemplate can stay for days, and a member that is lost meanwhile must be replaced."""
    api = ApiServer()
    api.mutate = partial(reject_kind, "Service")
    rung.clear()
    steps = (Step(Ring(6), "Restarting a pod"), Step(Ring(7), "Replacing a member", healing=True))
    async with running_controller(api, operator_with_service(*steps)) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, json.dumps(await api.put("boxes", box())).encode()))
        controller.queue.add(KEY)
        await until(lambda: "Invalid" in {event["reason"] for event in api.objects["events"].values()})
        await until(lambda: len(rung) > 1)
        assert set(rung) == {7}


FOREIGN_SERVICE: dict[str, Any] = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "x", "namespace": "a"}}


async def reconcile_with_service_conflict(api: ApiServer, controller: Controller, world: World) -> None:
    world.custom[BOX.key].put(decode(BOX, json.dumps(await api.put("boxes", box())).encode()))
    await api.put("services", FOREIGN_SERVICE)
    controller.queue.add(KEY)
    await until(lambda: [e for e in api.objects["events"].values() if e["reason"] == "NameTaken"])
    assert "spec" not in api.objects["services"]["a", "x"]


def operator_with_service(*more: Step) -> Operator:
    service = Step(Apply({**FOREIGN_SERVICE, "spec": {"clusterIP": "None"}}), "created")
    watches = (*OPERATOR.watches, Watch(SERVICE, RawObject))
    return replace(OPERATOR, watches=watches, analyze=lambda observed: Plan((service, *more)))


async def test_a_service_name_conflict_does_not_block_later_steps() -> None:
    api = ApiServer()
    rung.clear()
    async with running_controller(api, operator_with_service(Step(Ring(7), "Replacing a member"))) as (
        controller,
        world,
    ):
        await reconcile_with_service_conflict(api, controller, world)
        await until(lambda: rung == [7])


async def test_a_name_conflict_is_retried() -> None:
    """Objects of other owners are not watched, so no event reports that the name is free."""
    api = ApiServer()
    async with running_controller(api, operator_with_service()) as (controller, world):
        await reconcile_with_service_conflict(api, controller, world)
        await until(lambda: not controller.queue._active)
        assert KEY in controller.queue._due


def rejections(api: ApiServer) -> list[str]:
    conditions = api.objects["boxes"]["a", "x"]["status"].get("conditions") or ()
    return [c["reason"] for c in conditions if (c["type"], c["status"]) == ("Accepted", "False")]


async def test_a_name_conflict_is_reported_until_its_object_is_written() -> None:
    """A reconcile that fails for another reason does not show that the name is free."""

    def unavailable(written: dict[str, Any]) -> None:
        if written["kind"] == "ConfigMap":
            raise web.HTTPServiceUnavailable

    api = ApiServer()
    await api.put("configmaps", config_map("x-contents", team="ours"))
    async with running_controller(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box(**RECONCILED))))
        controller.queue.add(KEY)
        await until(lambda: rejections(api) == ["NameTaken"])
        await api.remove("configmaps", "a", "x-contents")
        api.mutate, tried = unavailable, len(api.requests)
        await until(lambda: sum(m == "PATCH" and "configmaps" in path for m, path in api.requests[tried:]) > 2)
        assert rejections(api) == ["NameTaken"]
        api.mutate = lambda written: None
        await until(lambda: not rejections(api))
        assert config_maps(api) == ["x-contents"]


async def test_a_failing_call_does_not_keep_a_resolved_name_conflict() -> None:
    async def fail(*_: Any) -> None:
        raise ConnectionRefusedError

    api = ApiServer()
    operator = replace(operator_with_service(Step(Ring(7), "Replacing a member")), act=fail)
    async with running_controller(api, operator) as (controller, world):
        world.store(SERVICE).decode = codec_for(RawObject).decode
        await reconcile_with_service_conflict(api, controller, world)
        await until(lambda: rejections(api) == ["NameTaken"])
        await api.remove("services", "a", "x")
        await until(lambda: not rejections(api))
        assert api.objects["services"]["a", "x"]["spec"] == {"clusterIP": "None"}


async def test_repeated_denials_do_not_delay_reconciles() -> None:
    """A quota that blocks volume expansion must not hide an outage for the maximum backoff of 1,000 s."""

    async def refuse(*_: Any) -> None:
        raise Forbidden(403, "Forbidden", "exceeded quota")

    api = ApiServer()
    operator = replace(OPERATOR, act=refuse, analyze=lambda observed: Plan((Step(Ring(1), "Expanding a PVC"),)))
    async with running_controller(api, operator) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, json.dumps(await api.put("boxes", box())).encode()))
        for _ in range(30):
            controller.queue.add_rate_limited(KEY)
        controller.queue.add(KEY)
        await until(lambda: api.objects["events"] and not controller.queue._active)
        assert controller.queue._due[KEY].when() - asyncio.get_running_loop().time() <= REQUEUE_AFTER_DENIAL_SECONDS


async def test_no_call_is_made_for_a_stale_spec() -> None:
    api = ApiServer()
    rung.clear()
    async with running_controller(api) as (controller, world):
        earlier = await api.put("boxes", box(**RECONCILED) | {"spec": {"size": 2, "ring": True}})
        world.custom[BOX.key].put(decode(BOX, json.dumps(earlier).encode()))
        await api.put("boxes", earlier | {"spec": {"size": 3, "ring": True}})
        controller.queue.add(KEY)
        await until(lambda: rung)
        assert rung[0] == 3


async def test_eviction_removes_a_deleted_resource_but_not_its_successor() -> None:
    api = ApiServer()
    async with running_controller(api) as (_, world):
        observed = decode(BOX, await api.put("boxes", box()))
        world.custom[BOX.key].put(observed)
        world.evict(observed)
        assert world.resource(KEY) is None
        await api.remove("boxes", "a", "x")
        successor = decode(BOX, await api.put("boxes", box()))
        world.custom[BOX.key].put(successor)
        world.evict(observed)
        assert world.resource(KEY) is successor


async def test_eviction_enqueues_resources_that_wait_for_the_name() -> None:
    """The deletion event arrives after the eviction and is ignored."""
    api = ApiServer()
    async with running_controller(api) as (_, world):
        holder = decode(BOX, json.dumps(await api.put("boxes", box())).encode())
        world.custom[BOX.key].put(holder)
        api.storage.now = lambda: NOW + 1
        world.custom[OLD_BOX.key].put(decode(OLD_BOX, await api.put(OLD_BOX.resource.qualified_name, box())))
        world.evict(holder)
        await until(lambda: config_maps(api) == ["x-contents"])
        assert api.objects["configmaps"]["a", "x-contents"]["metadata"]["labels"]["triad.dev/kind"] == OLD_BOX.key


async def test_a_resource_without_a_status_subresource_is_reconciled() -> None:
    """The CRDs that legacy operators installed have none. The status write is not repeated."""
    api = ApiServer()
    api.without_status = {"boxes"}
    async with running_controller(api) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, json.dumps(await api.put("boxes", box())).encode()))
        controller.queue.add(KEY)
        await until(lambda: ("PATCH", "/apis/toy.triad.dev/v1/namespaces/a/boxes/x/status") in api.requests)
        await api.remove("configmaps", "a", "x-contents")
        world.store(CONFIG_MAP).discard("a", "x-contents")
        controller.queue.add(KEY)
        await until(lambda: config_maps(api) == ["x-contents"])
        await until(lambda: len(controller.queue) == 0 and not controller.queue._active)
        resource = world.resource(KEY)
        assert resource is not None
        assert resource.status["conditions"][0]["reason"] == "Full"
        assert sum(path.endswith("/status") for _, path in api.requests) == 1


async def _add_boxes(api: ApiServer, controller: Controller, world: World, spec: dict[str, Any]) -> None:
    for number in range(MAX_CONCURRENT_PLANS + 20):
        name = f"x{number}"
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box(name, **RECONCILED) | {"spec": spec})))
        controller.queue.add(Key(BOX.key, "a", name))


async def test_concurrent_plans_are_limited() -> None:
    """A plan holds all objects of its cluster, so plans that wait for the API server would use too much memory."""
    api = ApiServer()
    planned = []

    def analyze(observed: Any) -> Plan:
        planned.append(observed)
        return OPERATOR.analyze(observed)

    api.hung = {"configmaps"}
    async with running_controller(api, replace(OPERATOR, analyze=analyze)) as (controller, world):
        await _add_boxes(api, controller, world, {})
        await until(lambda: len(planned) >= MAX_CONCURRENT_PLANS)
        for _ in range(100):
            await asyncio.sleep(0)
        assert len(planned) == MAX_CONCURRENT_PLANS


async def test_a_slow_call_does_not_block_other_clusters() -> None:
    api = ApiServer()
    called = []
    never = asyncio.Event()

    async def act(call: Call, key: Key, world: World, client: Client) -> None:
        called.append(key)
        await never.wait()

    async with running_controller(api, replace(OPERATOR, act=act)) as (controller, world):
        await _add_boxes(api, controller, world, {"ring": True})
        await until(lambda: len(called) == MAX_CONCURRENT_PLANS + 20)
