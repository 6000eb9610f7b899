import pytest

from common.control.objects import inventory
from common.kube.objects import ObjectMeta, PersistentVolumeClaim
from common.kube.resource import PVC as PVC_RESOURCE
from tests.support.vault.builders import plan_of, resource, world_with
from tests.support.vault.operator import VAULT

PVC = PersistentVolumeClaim(metadata=ObjectMeta(name="data-db-0", namespace="a"))
LISTED = {inventory.INVENTORY_ANNOTATION: inventory.encode(resource(VAULT, uid="old"), [(PVC_RESOURCE, PVC)])}


async def test_an_imported_resource_creates_nothing_until_its_objects_are_back():
    imported = resource(VAULT, annotations=LISTED)
    world = world_with(imported, age=119)
    plan = await plan_of(imported, world)
    assert plan.steps == ()
    assert plan.provisional
    assert "PersistentVolumeClaim/data-db-0" in plan.reasons[0].message
    world.store(PVC_RESOURCE).put(PVC)
    assert (await plan_of(imported, world)).steps


@pytest.mark.parametrize(
    ("metadata", "age"),
    [
        ({}, 120),
        ({"uid": "old"}, 0),
        ({"name": "clone"}, 0),
        ({"annotations": {inventory.INVENTORY_ANNOTATION: "{"}}, 0),
    ],
    ids=["timeout", "not imported", "renamed copy", "corrupt annotation"],
)
async def test_other_resources_do_not_wait_for_an_import(metadata, age):
    found = resource(VAULT, **{"annotations": LISTED, **metadata})
    assert (await plan_of(found, world_with(found, age=age))).steps
