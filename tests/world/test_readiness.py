"""After an edit, Ready turns True once, and only when the cluster matches the spec."""

import pytest

from common.kube.resource import POD, PVC
from tests.support.sampling import sampled
from tests.support.simulation.checkpoints import restored
from tests.support.simulation.es.scenario import ES
from tests.support.simulation.es.world import EsWorld, node_set
from tests.support.simulation.etcd.scenario import ETCD
from tests.support.simulation.etcd.world import EtcdWorld
from tests.support.simulation.scenario import converge

SEEDS = sampled(range(3), every=3)
MASTERS = node_set("m", 3, "master")
DATA = node_set("d", 3, "data")
WORLDS = {
    "etcd": (ETCD, EtcdWorld, {"size": 3, "version": "3.5.35", "storage": {"size": "1Gi"}}),
    "es": (ES, EsWorld, {"version": "8.19.4", "nodeSets": [MASTERS, DATA]}),
}
EDITS = [
    ("etcd", {"size": 5}),
    ("etcd", {"size": 1}),
    ("etcd", {"version": "3.6.16"}),
    ("etcd", {"resources": {"requests": {"cpu": "123m"}}}),
    ("etcd", {"storage": {"size": "4Gi"}}),
    ("etcd", {"storage": {"size": "512Mi"}}),
    ("es", {"nodeSets": [MASTERS, {**DATA, "count": 4}]}),
    ("es", {"nodeSets": [MASTERS, {**DATA, "count": 2}]}),
    ("es", {"nodeSets": [MASTERS, {**DATA, "name": "e"}]}),
    ("es", {"nodeSets": [MASTERS, {**DATA, "javaOptions": "-Dedit=1"}]}),
    ("es", {"nodeSets": [MASTERS, {**DATA, "storage": {"size": "64Gi"}}]}),
    ("es", {"version": "8.19.5"}),
]


def divergence(scenario, world):
    """No operator waits for Kubernetes to finish deleting the PVC of a removed member, so finish that first."""
    for name, pvc in list(world.api.of(PVC).items()):
        if pvc.metadata.deletion_timestamp and world.api.get(POD, name.removeprefix("data-")) is None:
            world.kubernetes.destroy_pvc(pvc)
    return scenario.divergence(world)


def record_ready(scenario, world):
    """Return a list that receives, for each status, how the cluster diverges if it is Ready and otherwise None."""
    seen = []
    reconcile = world.reconcile

    async def recording():
        if await reconcile():
            seen.append(divergence(scenario, world) if world.conditions["Ready"]["status"] == "True" else None)

    world.reconcile = recording
    return seen


async def follow_edit(application, edit, seed):
    scenario, new_world, spec = WORLDS[application]

    async def build():
        world = new_world(seed)
        world.edit_spec(**spec)
        with world.connected():
            await converge(scenario, world)
        return world

    world = await restored(("readiness", application, seed), build, seed)
    with world.connected():
        seen = record_ready(scenario, world)
        world.edit_spec(**edit)
        await converge(scenario, world)
    return world, seen


@pytest.mark.parametrize(("application", "edit"), EDITS)
@pytest.mark.parametrize("seed", SEEDS)
async def test_ready_follows_an_edit(application, edit, seed):
    world, seen = await follow_edit(application, edit, seed)
    assert seen[0] is None
    assert set(seen[seen.count(None) :]) == {""}
    assert world.resource.status["observedGeneration"] == world.resource.metadata.generation


@pytest.mark.parametrize("seed", SEEDS)
async def test_elasticsearch_is_not_ready_until_its_volumes_have_moved(seed):
    edit = {"nodeSets": [MASTERS, {**DATA, "storage": {"storageClassName": "fast"}}]}
    _, seen = await follow_edit("es", edit, seed)
    assert seen[0] is None
    assert set(seen[seen.count(None) :]) == {""}
