"""Our types have every field of prometheus-operator's types, and accept every value that those accept."""

from collections.abc import Iterator
from functools import cache
from typing import Any

import msgspec
import pytest
from jsonschema import Draft4Validator
from msgspec import inspect as types

from common.resources.schema import structural_schema
from deploy.local.builds import OLDER_PROMETHEUS_OPERATOR, PROMETHEUS_OPERATOR_VERSION
from prom_operator.api.agent import PrometheusAgentSpec
from prom_operator.api.v1 import PrometheusSpec, ScrapingSpec
from prom_operator.server.selection.selectors import SELECTABLE_KINDS
from tests.parity.cases import cases
from tests.parity.schemas import KINDS, FieldPath, examples, fields, recorded

OURS: dict[str, Any] = {
    "Prometheus": PrometheusSpec,
    "PrometheusAgent": PrometheusAgentSpec,
    **{kind.resource.kind: kind.spec for kind in SELECTABLE_KINDS},
}
IN_THE_FILE = {*ScrapingSpec.__struct_encode_fields__, "alerting", "remoteRead"}
"""The fields of a Prometheus that its configuration file is generated from."""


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


def is_declared(type_: types.Type, path: FieldPath) -> bool:
    """Whether a Struct declares the field. Untyped values keep all their fields."""
    found = structs(type_)
    if not path or not found:
        return True
    return any(f.encode_name == path[0] and is_declared(f.type, path[1:]) for item in found for f in item.fields)


@pytest.mark.parametrize("kind", KINDS)
def test_every_upstream_field_is_declared(kind: str) -> None:
    ours = types.type_info(OURS[kind])
    upstream = {path for schemas in recorded().values() for path, _ in fields(schemas[kind])}
    assert sorted(path for path in upstream if not is_declared(ours, path)) == []


@pytest.mark.parametrize("kind", KINDS)
def test_every_upstream_value_is_accepted(kind: str) -> None:
    """Pod counts have a documented limit, and prometheus-operator checks selector operators after decoding."""
    crd = Draft4Validator(structural_schema(OURS[kind], preserve_unknown=True))
    specs = {
        msgspec.json.encode(spec): spec
        for schemas in recorded().values()
        for path, spec in examples(schemas[kind])
        if "matchExpressions" not in path and path not in (("replicas",), ("shards",))
    }
    assert len(specs) > 50
    for spec in specs.values():
        msgspec.convert(spec, OURS[kind])
        assert crd.is_valid(spec), spec


def leaves(value: Any, path: FieldPath = ()) -> Iterator[tuple[FieldPath, Any]]:
    if isinstance(value, dict):
        for name, inner in value.items():
            yield (*path, name), None
            yield from leaves(inner, (*path, name))
    elif isinstance(value, list):
        for inner in value:
            yield from leaves(inner, path)
    else:
        yield path, value


@cache
def in_cases() -> set[tuple[str, FieldPath, Any]]:
    specs = [(item["kind"], item.get("spec", {})) for case in cases() for item in case.manifests]
    return {(kind, path, value) for kind, spec in specs for path, value in leaves(spec)}


def configuration_fields(release: str) -> dict[tuple[str, FieldPath], dict[str, Any]]:
    """An agent has a subset of the fields of a Prometheus, and rule files are generated separately."""
    return {
        (kind, path): schema
        for kind in ("Prometheus", "ServiceMonitor", "PodMonitor", "Probe", "ScrapeConfig")
        for path, schema in fields(recorded()[release][kind])
        if kind != "Prometheus" or path[0] in IN_THE_FILE
    }


def test_every_newer_field_has_a_parity_case() -> None:
    newer = configuration_fields(PROMETHEUS_OPERATOR_VERSION).keys() - configuration_fields(OLDER_PROMETHEUS_OPERATOR)
    assert len(newer) > 30
    assert newer - {(kind, path) for kind, path, _ in in_cases()} == set()


def test_every_enum_value_has_a_parity_case() -> None:
    """An enum that occurs in several places needs each value in only one of them."""
    places: dict[tuple[str, ...], set[tuple[str, FieldPath]]] = {}
    for place, schema in configuration_fields(PROMETHEUS_OPERATOR_VERSION).items():
        if "enum" in schema:
            places.setdefault(tuple(schema["enum"]), set()).add(place)
    unused = [
        (min(where), value)
        for enum, where in places.items()
        for value in enum
        if not any((kind, path, value) in in_cases() for kind, path in where)
    ]
    assert unused == []
