"""The controller while a StatefulSet is being recreated."""

from dataclasses import replace
from typing import Any

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Apply, Plan, Step
from common.kube.informer import Watch
from common.kube.objects import ObjectMeta, StatefulSet
from common.kube.resource import STATEFUL_SET
from common.resources.decode import decode
from tests.support.kube.api_server import ApiServer, until
from tests.toy.operator import BOX, OPERATOR
from tests.unit.common.control.reconcile.test_controller import KEY, box, running_controller


async def test_a_stateful_set_that_vanished_during_the_observation_is_not_recreated_from_it() -> None:
    """The plan keeps its immutable fields, which its deletion was meant to change."""
    api = ApiServer()

    async def observe(key: Key, resource: Any, world: World) -> str:
        size = "old" if world.owned(key, STATEFUL_SET) else "new"
        world.store(STATEFUL_SET).discard("a", "x")
        return size

    def analyze(size: str) -> Plan:
        metadata = {"name": "x", "namespace": "a", "labels": {"size": size}}
        return Plan(
            (Step(Apply({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": metadata, "spec": {}}), ""),)
        )

    watches = (*OPERATOR.watches, Watch(STATEFUL_SET, StatefulSet, key_of=lambda _: KEY))
    operator = replace(OPERATOR, watches=watches, observe=observe, analyze=analyze)
    async with running_controller(api, operator) as (controller, world):
        world.store(STATEFUL_SET).put(StatefulSet(metadata=ObjectMeta(name="x", namespace="a", uid="deleted")))
        world.custom[BOX.key].put(decode(BOX, await api.put("boxes", box())))
        controller.queue.add(KEY)
        await until(lambda: api.objects["statefulsets"])
    first = api.history("statefulsets")[0]
    assert first["metadata"]["labels"] == {"size": "new"}
