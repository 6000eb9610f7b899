"""Our types have every field of prometheus-operator's types, under the same name."""

from collections.abc import Iterator
from typing import Any

import pytest
from msgspec import inspect as types

from prom_operator.api.agent import PrometheusAgentSpec
from prom_operator.api.v1 import PrometheusSpec
from prom_operator.server.observation.selectors import SELECTABLE_KINDS
from tests.parity.fields import Fields, recorded

OURS: dict[str, Any] = {
    "Prometheus": PrometheusSpec,
    "PrometheusAgent": PrometheusAgentSpec,
    **{kind.resource.kind: kind.spec for kind in SELECTABLE_KINDS},
}


def structs(type_: types.Type) -> list[types.StructType]:
    """Return the Structs that a value of this type can hold; none for an untyped value."""
    match type_:
        case types.Metadata(type=inner):
            return structs(inner)
        case types.StructType():
            return [type_]
        case types.UnionType(types=several):
            return [found for item in several for found in structs(item)]
        case types.ListType(item_type=inner) | types.VarTupleType(item_type=inner) | types.DictType(value_type=inner):
            return structs(inner)
        case _:
            return []


def missing(type_: types.Type, desired: Fields | None, path: str = "") -> Iterator[str]:
    """Find the fields that no Struct declares. Untyped values keep all their fields."""
    found = structs(type_)
    if not found:
        return
    fields = {field.encode_name: field.type for item in found for field in item.fields}
    for name, below in (desired or {}).items():
        if name in fields:
            yield from missing(fields[name], below, f"{path}{name}.")
        else:
            yield path + name


@pytest.mark.parametrize("kind", OURS)
def test_every_upstream_field_is_declared(kind: str) -> None:
    assert list(missing(types.type_info(OURS[kind]), recorded()[kind])) == []
