"""An operator that is uninstalled during a rolling restart leaves the cluster able to recover its replicas."""

import itertools

import pytest
from msgspec.structs import replace

from common.kube.resource import POD
from common.workload import names
from es_operator.api import v1
from es_operator.client.cluster import MAX_ENDPOINTS
from es_operator.operator import OPERATOR
from es_operator.settings.observation import ALLOCATION_SETTING
from tests.support.simulation.checkpoints import copy_of
from tests.support.simulation.objects import NAME
from tests.world.es.test_cases import converged, edited, run_reconciles


async def restarting(reconciles, replicas=1):
    world = await converged(0, replicas=replicas)
    world.edit_spec(nodeSets=edited(world, d={"javaOptions": "-Dedit=1"}))
    with world.connected():
        await run_reconciles(world, reconciles)
    return world


async def with_allocation_restricted():
    world = await restarting(0)
    with world.connected():
        for _ in range(20):
            if ALLOCATION_SETTING in world.es.persistent:
                return world
            await run_reconciles(world, 1)
    raise AssertionError("the restart did not begin")


async def shut_down(world):
    with world.connected():
        await OPERATOR.on_shutdown(world.operator.world)


@pytest.mark.parametrize("replicas", [0, 1])
async def test_allocation_is_enabled_wherever_the_restart_is_interrupted(replicas):
    restricted = 0
    original = await restarting(0, replicas)
    for reconciles in itertools.count(1):
        with original.connected():
            await run_reconciles(original, 1)
        world = copy_of(original)
        restricted += world.es.persistent.get(ALLOCATION_SETTING) == "primaries"
        await shut_down(world)
        assert ALLOCATION_SETTING not in world.es.persistent, f"after {reconciles} reconciles"
        if restricted and world.conditions["Progressing"]["status"] == "False":
            break
    assert restricted >= 3


async def test_allocation_is_enabled_before_the_status_reports_the_restart():
    world = await with_allocation_restricted()
    assert world.es.persistent[ALLOCATION_SETTING] == "primaries"
    cached = world.operator.world.resource(world.definition.key)
    cached.status["conditions"] = (await converged(0)).api.get(v1.KIND.resource, NAME).status["conditions"]
    await shut_down(world)
    assert ALLOCATION_SETTING not in world.es.persistent


async def test_allocation_that_the_user_disabled_stays_disabled():
    world = await with_allocation_restricted()
    world.es.persistent[ALLOCATION_SETTING] = "none"
    await shut_down(world)
    assert world.es.persistent[ALLOCATION_SETTING] == "none"


async def test_a_paused_cluster_is_not_changed():
    world = await with_allocation_restricted()
    world.edit_spec(paused=True)
    with world.connected():
        await world.reconcile()
    await shut_down(world)
    assert world.es.persistent[ALLOCATION_SETTING] == "primaries"


async def test_converged_cluster_gets_no_request(monkeypatch):
    world = await converged(0)
    requests = []
    monkeypatch.setattr(world.network, "send", lambda *request: requests.append(request))
    await shut_down(world)
    assert not requests


async def test_only_elasticsearch_pods_get_requests():
    world = await with_allocation_restricted()
    pods = world.operator.world.store(POD)
    ready = next(pod for pod in pods if pod.ready)
    labels = {**ready.metadata.labels, names.APPLICATION_LABEL: "kibana"}
    for number in range(MAX_ENDPOINTS):
        metadata = replace(ready.metadata, name=f"a-kibana-{number}", labels=labels)
        pods.put(replace(ready, metadata=metadata, status=replace(ready.status, pod_ip=f"192.0.2.{number}")))
    await shut_down(world)
    assert ALLOCATION_SETTING not in world.es.persistent
