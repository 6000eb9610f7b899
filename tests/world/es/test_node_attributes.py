"""An attribute from a node label is added and removed, with each edit forecast before the operator carries it out."""

from common.kube.resource import NODE
from es_operator.settings.observation import AWARENESS_SETTING
from tests.support.es.node_attributes import ZONE, ZONE_LABEL
from tests.support.simulation.es.forecast import forecast_since, read
from tests.world.es.test_cases import converged, edited
from tests.world.es.test_forecast import carried_out


async def test_attribute_is_added_survives_a_drain_and_is_removed_in_two_edits():
    world = await converged(0)
    for name in world.kubernetes.nodes:
        world.api.server.patch(NODE, name, {"metadata": {"labels": {ZONE_LABEL: name}}})

    def edit_data_nodes(**fields):
        world.edit_spec(nodeSets=edited(world, d=fields))

    added = await carried_out(world, lambda: edit_data_nodes(**ZONE))
    assert len(added.restarts) == 6
    drained = await carried_out(world, lambda: edit_data_nodes(count=2))
    assert drained.removed == ("db-es-d-2",)
    with world.connected():
        before = read(world)
        edit_data_nodes(nodeAttributes=[])
        assert (await forecast_since(before, world)).blocked.code == "AwarenessAttributeMissing"
        edit_data_nodes(**ZONE)
    await carried_out(world, lambda: world.edit_spec(config={AWARENESS_SETTING: []}))
    without = edited(world, d={"nodeAttributes": []})
    removed = await carried_out(world, lambda: world.edit_spec(config={}, nodeSets=without))
    assert removed.blocked is None
