"""Operations by users and their tools, one at a time, and races that only a live read can detect."""

import msgspec
import pytest

from common.kube.errors import Conflict
from common.kube.resource import CONFIG_MAP, POD, PVC, SECRET, STATEFUL_SET
from es_operator.cluster.act import act
from es_operator.cluster.calls import DeleteDrainedClaim, LowerReplicas, ReplaceBrokenPod
from es_operator.workload.names import DRAINED_ANNOTATION, settings_file
from es_operator.workload.observe import parse_stateful_set
from tests.support.simulation import operations
from tests.support.simulation.es.scenario import ES
from tests.support.simulation.faults import destroy
from tests.support.simulation.objects import NAME
from tests.support.simulation.scenario import converge
from tests.world.es.test_cases import SEEDS, converged, edited, run_reconciles

DATA = f"{NAME}-es-d"
LAST = f"{NAME}-es-d-2"
RECREATIONS = [operations.export_and_import, operations.orphan_and_recreate, operations.recreate_crd]


def node_ids(world):
    return {node.name: node.id for node in world.es.running.values()}


@pytest.mark.parametrize("operation", RECREATIONS)
@pytest.mark.parametrize("seed", SEEDS)
async def test_recreated_resource_adopts_its_cluster(seed, operation):
    world = await converged(seed)
    before = node_ids(world)
    uid = world.resource.metadata.uid
    operation(world)
    resource = world.resource
    assert resource.metadata.uid != uid
    with world.connected():
        await converge(ES, world)
    assert node_ids(world) == before
    assert world.api.get(SECRET, f"{NAME}-es-keystore").metadata.controller.uid == resource.metadata.uid


@pytest.mark.parametrize("edit", range(3))
async def test_invalid_edit_does_not_stop_remediation_after_an_operator_restart(edit):
    world = await converged(0)
    world.submit(world.invalid_edits[edit])
    world.operator = world.new_operator()
    world.api.remove(STATEFUL_SET, DATA)
    destroy(world, world.api.get(PVC, f"data-{LAST}"))
    with world.connected():
        await converge(ES, world)
    assert (world.conditions["Accepted"]["status"], world.conditions["Degraded"]["status"]) == ("False", "False")


async def test_removed_node_set_is_drained_although_the_config_map_was_deleted_and_its_pod_restarts():
    world = await converged(0)
    (masters, data) = world.spec["nodeSets"]
    world.edit_spec(nodeSets=[masters, {**data, "name": "next"}])
    world.api.remove(CONFIG_MAP, f"{NAME}-es-config")
    world.kubernetes.end(world.api.get(POD, LAST))
    with world.connected():
        await world.reconcile()
        files = msgspec.json.decode(world.api.get(CONFIG_MAP, f"{NAME}-es-config").data)
        config = parse_stateful_set(world.api.get(STATEFUL_SET, DATA)).config
        assert 'node.roles: ["data"' in files[settings_file(DATA, config)]
        await converge(ES, world)
    assert world.api.get(STATEFUL_SET, DATA) is None


async def lowered(seed=0):
    """Return a world in which the operator has just removed a drained node but has not deleted its PVC yet."""
    world = await converged(seed)
    world.edit_spec(nodeSets=edited(world, d={"count": 2}))
    with world.connected():
        while world.api.get(STATEFUL_SET, DATA).replicas == 3:
            world.pass_time(2.0)
            await world.reconcile()
    return world


def scale_manually(world, replicas):
    world.api.server.patch(STATEFUL_SET, DATA, {"spec": {"replicas": replicas}})


def wait(world, seconds=60):
    for _ in range(seconds // 2):
        world.pass_time(2.0)


async def test_a_manual_scale_down_deletes_no_volume_if_the_operator_stopped_during_a_removal():
    world = await lowered()
    pvcs = set(world.api.of(PVC))
    scale_manually(world, 0)
    wait(world)
    assert set(world.api.of(PVC)) == pvcs


async def test_pvc_of_a_drained_node_is_eventually_deleted():
    world = await lowered()
    with world.connected():
        await converge(ES, world)
    assert world.api.get(PVC, f"data-{LAST}") is None


async def refused(world, call, match):
    with world.connected(), pytest.raises(Conflict, match=match):
        await act(call, world.definition.key, world.operator.world, world.operator.client)


async def test_a_drained_pvc_is_kept_if_its_node_is_back_or_the_cluster_needs_it():
    world = await lowered()
    wait(world)
    pvc = world.api.get(PVC, f"data-{LAST}").metadata
    call = DeleteDrainedClaim(pvc.name, pvc.uid, LAST)
    scale_manually(world, 3)
    await refused(world, call, "running again")
    scale_manually(world, 0)
    wait(world)
    await refused(world, call, "may still need")


async def test_the_mark_of_a_drained_pvc_does_not_survive_an_import():
    world = await lowered()
    pvc = world.api.get(PVC, f"data-{LAST}")
    world.api.server.patch(
        PVC, pvc.metadata.name, {"metadata": {"annotations": {DRAINED_ANNOTATION: "an-earlier-uid"}}}
    )
    with world.connected():
        await run_reconciles(world, 40)
    assert world.api.get(PVC, pvc.metadata.name).metadata.deletion_timestamp is None


async def test_a_pvc_that_was_pruned_after_the_plan_stops_a_pod_deletion():
    world = await converged(0)
    pod = world.api.get(POD, LAST)
    world.es.stop(pod.metadata.uid)
    world.kubernetes.crashed(pod, "java.lang.OutOfMemoryError")
    world.kubernetes.delete_pvc(world.api.get(PVC, f"data-{LAST}"))
    await refused(world, ReplaceBrokenPod(LAST, pod.metadata.uid), "is being deleted")


async def test_a_pvc_that_was_pruned_after_the_plan_stops_a_scale_down():
    world = await converged(0)
    world.es.shards.clear()
    world.kubernetes.delete_pvc(world.api.get(PVC, f"data-{DATA}-0"))
    live = world.api.get(STATEFUL_SET, DATA).metadata
    await refused(world, LowerReplicas(DATA, live.uid, live.resource_version, 2, (LAST,)), "is being deleted")
