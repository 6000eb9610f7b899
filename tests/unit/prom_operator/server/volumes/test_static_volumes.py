"""A move whose second PVC may get no volume stops no replica."""

import msgspec
import pytest

from common.control.objects.storage import GrowClaim
from common.sdk import Delete
from prom_operator.server.calls import CreateMoveClaim
from tests.support.prom.deployed import SPECS, actions, condition, storage
from tests.support.prom.observations import find_applied
from tests.unit.prom_operator.server.volumes.test_moves import NEW, accepted, starts_move

SELECTOR = {"selector": {"matchLabels": {"disk": "new"}}}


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


def assert_refused(plan, field):
    assert plan.rejects_spec
    assert not actions(plan, Delete, CreateMoveClaim, GrowClaim)
    assert f"volumeClaimTemplate.spec.{field}: " in condition(plan, "Accepted").message


@pytest.mark.parametrize("kind", SPECS)
@pytest.mark.parametrize("replicas", [1, 2])
def test_move_to_a_named_volume_is_refused(kind, replicas):
    world = accepted(kind, replicas=replicas)
    assert_refused(world.edit(storage=storage(*NEW, volumeName="disk-1")), "volumeName")


def test_it_is_refused_during_hibernation_too():
    world = accepted()
    hibernating = find_applied(world.annotate({"triad.dev/hibernated": "true"}), "StatefulSet", world.name)
    assert hibernating["spec"]["replicas"] == 0
    world.change_stateful_set(annotations=hibernating["metadata"]["annotations"], spec=hibernating["spec"])
    for pod in world.pods:
        world.remove_pod(pod)
    assert_refused(world.edit(storage=storage(*NEW, volumeName="disk-1")), "volumeName")


@pytest.mark.parametrize(
    ("fields", "provisioner", "field"),
    [
        (SELECTOR, "csi.example.com", "selector"),
        ({}, "kubernetes.io/no-provisioner", "storageClassName"),
        ({}, None, "storageClassName"),
    ],
)
def test_move_to_static_volumes_needs_the_annotation(fields, provisioner, field):
    world = accepted()
    world.world.lookup = Classes(provisioner)
    assert_refused(world.edit(storage=storage(*NEW, **fields)), field)
    assert starts_move(world.annotate({"triad.dev/static-volume-moves": "true"}))


def test_named_volume_can_still_be_expanded():
    world = accepted(replicas=1, storage=storage(volumeName="disk-1"))
    plan = world.edit(storage=storage("2Gi", volumeName="disk-1"))
    assert not plan.rejects_spec
    assert [call.size for call in actions(plan, GrowClaim)] == ["2Gi"]
    assert not starts_move(plan)
