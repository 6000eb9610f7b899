"""The index from referenced names to resources follows the cache without scanning it."""

from __future__ import annotations

from common.control.key import Key
from common.control.operator import World
from common.control.reconcile.references import ReferenceIndex
from common.resources.decode import decode
from common.resources.kind import CustomResource
from tests.toy.operator import BOX, OPERATOR


class Boxes:
    """Boxes that each reference the name `size-<size>`."""

    def __init__(self) -> None:
        self.world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0)
        self.index = ReferenceIndex((BOX,), self._references)
        self.inspected: list[str] = []

    def _references(self, key: Key, resource: CustomResource) -> list[str]:
        self.inspected.append(key.name)
        return [f"size-{resource.spec.size}"]

    def put(self, name: str, size: object, namespace: str = "a") -> None:
        manifest = {"metadata": {"name": name, "namespace": namespace}, "spec": {"size": size}}
        self.world.custom[BOX.key].put(decode(BOX, manifest))

    def referrers(self, name: str) -> list[str]:
        return [key.name for key in self.index.referrers(self.world, "a", name)]


def test_the_index_follows_creations_edits_and_deletions() -> None:
    boxes = Boxes()
    boxes.put("x", 1)
    boxes.put("elsewhere", 1, namespace="b")
    assert boxes.referrers("size-1") == ["x"]
    boxes.put("y", 1)
    assert boxes.referrers("size-1") == ["x", "y"]
    boxes.put("x", 2)
    assert (boxes.referrers("size-1"), boxes.referrers("size-2")) == (["y"], ["x"])
    boxes.world.custom[BOX.key].discard("a", "y")
    assert boxes.referrers("size-1") == []


def test_an_invalid_spec_references_nothing() -> None:
    boxes = Boxes()
    boxes.put("x", "large")
    assert boxes.referrers("size-large") == []


def test_a_lookup_inspects_only_the_resources_that_changed() -> None:
    boxes = Boxes()
    for number in range(20):
        boxes.put(f"box-{number}", 1)
    boxes.referrers("size-1")
    boxes.inspected.clear()
    boxes.put("box-7", 2)
    for _ in range(3):
        assert boxes.referrers("size-2") == ["box-7"]
    assert boxes.inspected == ["box-7"]
