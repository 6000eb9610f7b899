"""What is read about StorageClasses."""

import msgspec
import pytest

from common.features.volumes.observation import StorageClasses
from common.features.volumes.observe import observe_classes
from common.kube.lookup import LookupForbidden
from common.kube.objects import ObjectMeta
from tests.support.volumes import group, moving

RESOURCE = ObjectMeta(name="db")
SLOW = frozenset({"slow"})


class Classes:
    """A Lookup that has these StorageClasses."""

    def __init__(self, **classes):
        self._classes = classes

    async def get(self, resource, namespace, name, type_):
        found = self._classes.get(name)
        return None if found is None else msgspec.convert({"metadata": {"name": name}, **found}, type_)


class Forbidden:
    async def get(self, resource, namespace, name, type_):
        raise LookupForbidden(name)


@pytest.mark.parametrize(
    ("lookup", "expected"),
    [
        (Classes(slow={"allowVolumeExpansion": True}), StorageClasses(expandable=SLOW)),
        (Classes(slow={}), StorageClasses(fixed=SLOW)),
        (Classes(slow={"provisioner": "kubernetes.io/no-provisioner"}), StorageClasses(fixed=SLOW, static=SLOW)),
        (Forbidden(), StorageClasses()),
        (None, StorageClasses()),
    ],
)
@pytest.mark.parametrize("limit", [{"size": 16}, {"max_size": 16}])
async def test_class_of_a_pvc_that_may_grow_is_read(lookup, expected, limit):
    assert await observe_classes([group(8, **limit)], RESOURCE, lookup) == expected


async def test_nothing_is_read_while_the_volumes_match_the_spec():
    assert await observe_classes([group(8, 12)], RESOURCE, Classes(slow={})) == StorageClasses()


@pytest.mark.parametrize(
    ("one", "missing"),
    [
        (moving(8), {"fast"}),
        (group((8, 0)), {"slow"}),
        (group(8, (8, 0), pvc={"provisioned": True}), {"slow"}),
        (group(8, (8, 0)), set()),
    ],
)
async def test_class_without_an_object_is_missing_unless_a_pvc_got_a_static_volume_of_it(one, missing):
    assert (await observe_classes([one], RESOURCE, Classes())).missing == missing


async def test_annotation_declares_a_class_without_an_object_as_static():
    resource = ObjectMeta(name="db", annotations={"triad.dev/static-volume-moves": "true"})
    classes = await observe_classes([moving(8)], resource, Classes())
    assert (classes.missing, classes.static) == (set(), {"fast"})
