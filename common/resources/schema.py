"""Structural schemas for CRDs, generated from Python types.

The API server rejects the $ref and anyOf in msgspec's own JSON schemas, so this module walks msgspec's type information
instead. See "Specifying a structural schema" in the Kubernetes documentation.
"""

from __future__ import annotations

import inspect
from collections.abc import Sequence

import msgspec
from msgspec import inspect as types

from common.json_types import JsonDict, JsonMapping
from common.resources.fields import DEFAULTED
from common.resources.patterns import RULES, exactly_one_rule

Schema = JsonDict
ANYTHING: Schema = {"x-kubernetes-preserve-unknown-fields": True}


class Unsupported(TypeError):
    """A type cannot be expressed as a structural schema. This is a programming error."""


def structural_schema(type_: object, *, preserve_unknown: bool = False) -> Schema:
    """Return the schema of a type. `preserve_unknown` keeps unknown fields and makes optional fields nullable."""
    return _SchemaBuilder(preserve_unknown).schema(types.type_info(type_), ())


class _SchemaBuilder:
    def __init__(self, preserve_unknown: bool) -> None:
        self._preserve_unknown = preserve_unknown
        self._within: list[type] = []

    def schema(self, type_: types.Type, path: tuple[str, ...]) -> Schema:  # noqa: C901, PLR0912 - one case per type
        match type_:
            case types.Metadata(extra={"unlisted": True}, extra_json_schema=extra):
                return _ordered({"type": "object", **ANYTHING, **(extra or {})})
            case types.Metadata(type=inner, extra_json_schema=extra):
                return _ordered({**self.schema(inner, path), **(extra or {})})
            case types.AnyType() | types.RawType():
                return dict(ANYTHING)
            case types.BoolType():
                return {"type": "boolean"}
            case types.IntType() | types.FloatType():
                return {"type": "integer" if isinstance(type_, types.IntType) else "number", **_range(type_)}
            case types.StrType():
                return {"type": "string", **_lengths(type_, "Length"), **_pattern(type_.pattern)}
            case types.DateTimeType():
                return {"type": "string", "format": "date-time"}
            case types.EnumType(cls=cls):
                return _enum([member.value for member in cls], path)
            case types.LiteralType(values=values):
                return _enum(values, path)
            case types.ListType() | types.VarTupleType() | types.SetType() | types.FrozenSetType():
                items = self.schema(type_.item_type, (*path, "[]"))
                return {"type": "array", "items": items, **_lengths(type_, "Items")}
            case types.DictType(value_type=value):
                values_ = self.schema(value, (*path, "{}"))
                content = ANYTHING if values_ == ANYTHING else {"additionalProperties": values_}
                return {"type": "object", **content, **_lengths(type_, "Properties")}
            case types.StructType():
                return self._struct(type_, path)
            case types.UnionType():
                return self._union(type_, path)
            case _:
                raise Unsupported(f"{_format_path(path)}: {type(type_).__name__} has no structural schema")

    def _struct(self, type_: types.StructType, path: tuple[str, ...]) -> Schema:
        if type_.cls in self._within:
            raise Unsupported(f"{_format_path(path)}: {type_.cls.__name__} contains itself; a CRD cannot be recursive")
        self._within.append(type_.cls)
        properties = {f.encode_name: self._field(f, (*path, f.encode_name)) for f in type_.fields}
        self._within.pop()
        required = [f.encode_name for f in type_.fields if f.required]
        return _ordered(
            {
                **({"description": about} if (about := _docstring(type_.cls)) else {}),
                "type": "object",
                **({"properties": properties} if properties else {}),
                **({"required": required} if required else {}),
                **({RULES: [exactly_one_rule(names)]} if (names := getattr(type_.cls, "exactly_one_of", ())) else {}),
                **(ANYTHING if self._preserve_unknown else {}),
            }
        )

    def _field(self, field: types.Field, path: tuple[str, ...]) -> Schema:
        schema = self.schema(field.type, path)
        extra = field.type.extra if isinstance(field.type, types.Metadata) else None
        if (extra or {}).get(DEFAULTED):
            schema["default"] = _default(field, path)
        if self._preserve_unknown and not field.required and "default" not in schema:
            schema["nullable"] = True
        return schema

    def _union(self, type_: types.UnionType, path: tuple[str, ...]) -> Schema:
        real = [t for t in type_.types if not isinstance(_unwrap(t), types.NoneType)]
        if len(real) == 1:
            return self.schema(real[0], path)
        if {type(_unwrap(t)) for t in real} == {types.IntType, types.StrType}:
            merged: Schema = {}
            for member in real:
                merged |= self.schema(member, path)
            del merged["type"]
            return {"x-kubernetes-int-or-string": True, **merged}
        raise Unsupported(f"{_format_path(path)}: the only supported unions are int | str and T | None")


def _unwrap(type_: types.Type) -> types.Type:
    return _unwrap(type_.type) if isinstance(type_, types.Metadata) else type_


MAX_SCHEMA_INTEGER = 2**63 - 512
"""The API server stores a maximum as a float. From this value up, it rounds to 2**63 and overflows to the lowest int64,
which rejects every value.
"""


def _range(type_: types.IntType | types.FloatType) -> Schema:
    schema: Schema = {}
    if type_.ge is not None or type_.gt is not None:
        schema["minimum"] = type_.ge if type_.ge is not None else type_.gt
    if type_.gt is not None:
        schema["exclusiveMinimum"] = True
    most = type_.le if type_.le is not None else type_.lt
    if most is not None and most < MAX_SCHEMA_INTEGER:
        schema["maximum"] = most
        if type_.lt is not None:
            schema["exclusiveMaximum"] = True
    if type_.multiple_of is not None:
        schema["multipleOf"] = type_.multiple_of
    return schema


def _lengths(type_: types.StrType | types.CollectionType | types.DictType, of_what: str) -> Schema:
    limits = {f"min{of_what}": type_.min_length, f"max{of_what}": type_.max_length}
    return {name: limit for name, limit in limits.items() if limit is not None}


def _pattern(pattern: str | None) -> Schema:
    r"""Go's `$` is Python's `\Z`: the end of the string and nothing else."""
    if pattern is None:
        return {}
    if pattern.endswith(r"\Z"):
        pattern = pattern.removesuffix(r"\Z") + "$"
    return {"pattern": pattern}


def _enum(values: Sequence[object], path: tuple[str, ...]) -> Schema:
    for json_type, python_type in (("string", str), ("integer", int)):
        if all(type(value) is python_type for value in values):
            return {"type": json_type, "enum": list(values)}
    raise Unsupported(f"{_format_path(path)}: enum values must be all strings or all integers")


def _default(field: types.Field, path: tuple[str, ...]) -> object:
    """Return the default as JSON. For a Struct it is {}, which makes the API server default the nested fields."""
    if field.default_factory is not msgspec.NODEFAULT:
        value = field.default_factory()
    elif field.default is not msgspec.NODEFAULT:
        value = field.default
    else:
        raise Unsupported(f"{_format_path(path)}: has no default to put into the schema")
    if isinstance(value, msgspec.Struct):
        if value != type(value)():
            raise Unsupported(f"{_format_path(path)}: set the defaults on the fields of {type(value).__name__}")
        return {}
    if value is None:
        raise Unsupported(f"{_format_path(path)}: None cannot be a schema default; remove defaulted=True")
    return msgspec.to_builtins(value, str_keys=True)


def _docstring(cls: type) -> str:
    """Return the first paragraph of the class's own docstring, on one line."""
    written = cls.__dict__.get("__doc__") or ""
    return " ".join(inspect.cleandoc(written).split("\n\n")[0].split())


_FIRST = ("description", "type", "default", "enum", "nullable")


def _ordered(schema: JsonMapping) -> Schema:
    """Put the most informative keys first."""
    return {key: schema[key] for key in (*_FIRST, *(k for k in schema if k not in _FIRST)) if key in schema}


def _format_path(path: tuple[str, ...]) -> str:
    return ".".join(path) or "the type"
