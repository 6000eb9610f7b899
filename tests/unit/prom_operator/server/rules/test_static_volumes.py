"""A move whose second PVC may get no volume stops no replica."""

import msgspec
import pytest

from tests.support.prom.deployed import SPECS, condition
from tests.support.prom.simulated import PVC, Simulated, storage
from tests.unit.prom_operator.server.rules.test_moves import CLAIM, NEW, OLD, assert_settled, in_phase

SELECTOR = {"selector": {"matchLabels": {"disk": "new"}}}


def new_storage(volume=NEW, **fields):
    found = storage(*volume)
    found["volumeClaimTemplate"]["spec"].update(fields)
    return found


class Classes:
    """A lookup in which every StorageClass has this provisioner, or none exists."""

    def __init__(self, provisioner):
        self._provisioner = provisioner

    async def get(self, resource, namespace, name, type_):
        if name == "version":
            return type_("v1.34.3")
        found = {"metadata": {"name": name}, "provisioner": self._provisioner}
        return self._provisioner and msgspec.convert(found, type_)

    async def serves_group(self, group):
        return False


def assert_refused(world, field):
    before = dict(world.objects)
    world.run()
    assert world.volumes() == [OLD] * world.spec["replicas"]
    assert world.objects == before
    assert world.last_plan.rejects_spec
    assert f"volumeClaimTemplate.spec.{field}: " in condition(world.last_plan, "Accepted").message


@pytest.mark.parametrize("kind", SPECS)
@pytest.mark.parametrize("replicas", [1, 2])
def test_move_to_a_named_volume_is_refused(kind, replicas):
    world = Simulated(kind, replicas=replicas)
    world.edit(storage=new_storage(volumeName="disk-1"))
    assert_refused(world, "volumeName")


def test_it_is_refused_during_hibernation_too():
    world = Simulated()
    world.annotate({"triad.dev/hibernated": "true"})
    world.run()
    world.edit(storage=new_storage(volumeName="disk-1"))
    assert_refused(world, "volumeName")


@pytest.mark.parametrize(
    ("fields", "provisioner", "field"),
    [
        (SELECTOR, "csi.example.com", "selector"),
        ({}, "kubernetes.io/no-provisioner", "storageClassName"),
        ({}, None, "storageClassName"),
    ],
)
def test_move_to_static_volumes_needs_the_annotation(fields, provisioner, field):
    world = Simulated()
    world.world.lookup = Classes(provisioner)
    world.edit(storage=new_storage(**fields))
    assert_refused(world, field)
    world.annotate({"triad.dev/static-volume-moves": "true"})
    world.run()
    assert_settled(world, NEW)


def test_data_source_does_not_fill_the_new_volumes():
    world = Simulated()
    world.world.lookup = Classes("csi.example.com")
    world.edit(storage=new_storage(dataSource={"kind": "VolumeSnapshot", "name": "s"}))
    world.run()
    assert_settled(world, NEW)
    assert "dataSource" not in world.objects[PVC, CLAIM]["spec"]


def test_named_volume_can_still_be_expanded():
    world = Simulated(replicas=1, storage=new_storage(OLD, volumeName="disk-1"))
    world.edit(storage=new_storage(("2Gi", "standard"), volumeName="disk-1"))
    world.run()
    assert_settled(world, (str(2 << 30), "standard"), 1)


def test_move_that_an_earlier_release_accepted_is_given_up():
    world = in_phase("Copying")
    world.edit(storage=new_storage(volumeName="disk-1"))
    world.accept()
    world.run()
    assert (world.volumes(), len(world.running())) == ([OLD] * 2, 2)
    assert not world.last_plan.rejects_spec
    assert condition(world.last_plan, "Reconciled").reason == "VolumeMoveFailed"


def test_replica_whose_old_pvc_is_gone_can_be_given_a_named_volume():
    world = in_phase("Copied")
    world.run(until=lambda: (PVC, CLAIM) not in world.objects)
    world.edit(storage=new_storage(volumeName="disk-2"))
    world.run()
    assert (world.volumes(), len(world.running())) == ([OLD, NEW], 2)
