"""A status reaches the resource that it was planned for, and no other."""

from dataclasses import replace

from common.control.plan import Plan
from common.resources.decode import decode
from tests.support.kube.api_server import ApiServer, until
from tests.toy.operator import BOX, OPERATOR
from tests.unit.common.control.reconcile.test_controller import KEY, box, running_controller


async def status_after(change):
    """Return the stored status after a reconcile during whose observation the resource changes."""
    api = ApiServer()
    observed = []

    async def observe(key, resource, world):
        observed.append(resource)
        if len(observed) == 1:
            await change(api)

    operator = replace(OPERATOR, observe=observe, analyze=lambda _: Plan(status={"size": 7}, requeue_after=0.01))
    async with running_controller(api, operator) as (controller, world):
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box(size=1))))
        controller.queue.add(KEY)
        await until(lambda: len(observed) > 1)
    return api.objects["boxes"]["a", "x"]["status"]


async def test_a_successor_with_the_same_name_does_not_get_the_status():
    async def recreate(api):
        await api.remove("boxes", "a", "x")
        await api.put("boxes", box(size=2))

    assert await status_after(recreate) == {"size": 2}


async def test_another_write_to_the_resource_does_not_lose_the_status():
    async def write_status(api):
        await api.put("boxes", box(size=2))

    assert (await status_after(write_status))["size"] == 7
