"""Compares another project's CRDs with the kinds that an operator serves in their place."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Literal, NamedTuple

from msgspec import Struct, field

from common.sdk import Kind
from common.sdk.resources import Shape, Shapes, field_path

Category = Literal["kind", "version", "ignored", "value", "type", "required", "extra"]


class Schema(Struct, rename="camel", frozen=True):
    """The parts of a structural schema that are compared."""

    type: str = ""
    int_or_string: bool = field(default=False, name="x-kubernetes-int-or-string")
    enum: tuple[str | int | float | bool | None, ...] = ()
    required: tuple[str, ...] = ()
    properties: dict[str, Schema] = {}
    items: Schema | None = None
    additional_properties: Schema | bool | None = None


class _Validation(Struct, frozen=True):
    root: Schema = field(name="openAPIV3Schema")


class _Version(Struct, frozen=True):
    name: str
    schema: _Validation
    served: bool = True


class _Names(Struct, frozen=True):
    kind: str


class CrdSpec(Struct, frozen=True):
    """The spec of a CRD."""

    group: str
    names: _Names
    versions: tuple[_Version, ...]


class Difference(Struct, frozen=True, order=True):
    """One difference between a CRD and our type."""

    kind: str
    version: str
    path: str
    category: Category
    message: str
    expected: bool = False
    """Whether this release was built with the difference in mind, so that it does not show a change upstream."""


class Values(NamedTuple):
    """The values of a string field that the operator handles, and those that it rejects on purpose."""

    accepted: Sequence[object]
    unsupported: Sequence[object] = ()


ValuesOf = Callable[[str], Values]
"""Returns the values for the path of a field whose type does not list them."""
_Found = tuple[str, Category, str, bool]


def differences(crds: Iterable[CrdSpec], kinds: Iterable[Kind], shapes: Shapes, values: ValuesOf) -> list[Difference]:
    """Return the differences of the served versions, sorted. Kinds without a CRD are not compared."""
    ours: dict[str, dict[str, Kind]] = {}
    for kind in kinds:
        ours.setdefault(kind.key, {})[kind.resource.version] = kind
    found: set[Difference] = set()
    for crd in crds:
        name = crd.names.kind
        versions = ours.get(f"{crd.names.kind}.{crd.group}")
        for version in (version for version in crd.versions if version.served):
            if versions is None:
                found.add(Difference(name, version.name, "", "kind", "the kind is not served"))
            elif version.name not in versions:
                found.add(Difference(name, version.name, "", "version", f"served only as {', '.join(versions)}"))
            else:
                spec = version.schema.root.properties.get("spec", Schema())
                compared = _compare("spec", spec, shapes.of(versions[version.name].spec), values)
                found.update(Difference(name, version.name, *item) for item in compared)
    return sorted(found)


def _compare(path: str, schema: Schema, shape: Shape, values: ValuesOf) -> Iterator[_Found]:
    theirs = {"integer", "string"} if schema.int_or_string else {schema.type} - {""}
    if shape.json_types and not theirs <= shape.json_types:
        yield path, "type", f"{_either(theirs)} in the CRD, but {_either(shape.json_types)} here", False
        return
    if schema.enum and shape.json_types:
        known = values(path) if shape.values is None else Values(shape.values)
        for value in schema.enum:
            if value is not None and value not in known.accepted:
                yield path, "value", f"{value!r} is not supported", value in known.unsupported
    if shape.fields is not None and schema.properties:
        yield from _compare_fields(path, schema, shape, shape.fields, values)
    inner = schema.items or schema.additional_properties
    if shape.inner is not None and isinstance(inner, Schema):
        yield from _compare(f"{path}[]", inner, shape.inner, values)


def _compare_fields(
    parent: str, schema: Schema, shape: Shape, fields: Mapping[str, Shape], values: ValuesOf
) -> Iterator[_Found]:
    for name in {*schema.properties, *fields}:
        path = field_path(parent, name)
        if name not in fields:
            expected = name in shape.without_effect
            yield path, "ignored", "the field has no effect" if expected else "the field is unknown", expected
        elif name not in schema.properties:
            yield path, "extra", "the CRD does not have this field", name not in shape.required
        else:
            if name in shape.required and name not in schema.required:
                yield path, "required", "optional in the CRD, but required here", False
            yield from _compare(path, schema.properties[name], fields[name], values)


def _either(types: Iterable[str]) -> str:
    return " or ".join(sorted(types))
