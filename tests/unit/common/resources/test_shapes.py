"""The search for fields that have no effect."""

from typing import Annotated, Any

import pytest
from msgspec import Struct, field

from common.resources.fields import SCHEMALESS, Embedded, EmbeddedList
from common.resources.shapes import MAX_PATH_LENGTH, Shapes, ignored_paths


class Key(Struct):
    name: str = ""
    note: Embedded | None = None


class Node(Struct, rename="camel"):
    first_key: Annotated[Key | None, SCHEMALESS] = None
    keys: dict[str, tuple[Key, ...]] = field(default_factory=dict)
    whole: Embedded | None = None
    children: EmbeddedList = field(default_factory=list)


class Root(Node):
    others: tuple[Key, ...] = ()


SHAPES = Shapes(
    without_effect={Key: ("note",), Root: ("others.name",)},
    read_as={Node: {"children": list[Node]}},
)


def ignored(spec: Any) -> tuple[str, ...]:
    return ignored_paths(spec, SHAPES.of(Root))


def test_fields_are_found_in_structs_lists_maps_and_embedded_objects() -> None:
    spec = {
        "first_key": 1,
        "firstKey": {"name": "a", "x": 0},
        "keys": {"a-b": [{}, {"x": False}]},
        "whole": {"x": 1},
        "children": [{"children": [{"x": {"y": 1}}]}],
    }
    assert ignored(spec) == (
        "spec.children[0].children[0].x",
        "spec.firstKey.x",
        "spec.first_key",
        "spec.keys['a-b'][1].x",
    )


def test_declared_field_can_lack_an_effect_everywhere_or_in_one_place() -> None:
    key = {"name": "a", "note": {"a": 1}}
    assert ignored({"firstKey": key, "others": [key]}) == (
        "spec.firstKey.note",
        "spec.others[0].name",
        "spec.others[0].note",
    )


def test_empty_values_are_unset_except_for_an_unknown_object() -> None:
    assert ignored({"a": None, "b": "", "c": [], "d": {}, "firstKey": {"note": {}}}) == ("spec.d",)


@pytest.mark.parametrize("spec", [None, [], 1, {"children": [1, None, []], "keys": 1, "firstKey": "a"}])
def test_values_of_the_wrong_type_are_left_to_validation(spec: Any) -> None:
    assert ignored(spec) == ()


def test_names_stay_one_line_of_text() -> None:
    assert ignored({"a\nb\x1b\u202e, spec.c": 1, "z" * 1000: 1}) == (
        r"spec['a\nb\x1b\u202e, spec.c']",
        f"spec['{'z' * 60}…']",
    )


def test_deep_nesting_gives_a_bounded_path() -> None:
    spec: dict[str, Any] = {"x": 1}
    for _ in range(5000):
        spec = {"children": [spec]}
    (path,) = ignored(spec)
    assert len(path) == MAX_PATH_LENGTH
    assert path.startswith("spec.children[0]")
    assert path.endswith("children[0].x")
