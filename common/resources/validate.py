"""Finds every invalid or unknown field of a value, and says what is expected there.

msgspec decides what the operators accept, but it stops at the first error and describes it in Python's terms.
"""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Iterator, Mapping, Sequence, Sized
from functools import cache, partial, reduce
from typing import Any, NamedTuple

import msgspec
from msgspec import inspect as types

from common.json_types import JsonDict, JsonMapping
from common.resources.corrections import did_you_mean
from common.resources.fields import PORT_REMEDY, QUANTITY_PATTERN, describe_pattern
from common.resources.shapes import MAX_NAME_LENGTH, field_path
from common.resources.spelling import nearest_field
from common.resources.typos import corrected

FieldPath = tuple[str | int, ...]

_KEBAB_CASE = re.compile(r"[a-z]{1,20}(-[a-z]{1,20}){1,4}")
_INTEGER = re.compile("0|[1-9][0-9]{0,17}")  # YAML reads a leading zero as octal
_SEQUENCES = (types.ListType, types.VarTupleType)
_JSON_TYPES: Mapping[type, tuple[type, ...]] = {
    types.BoolType: (bool,),
    types.IntType: (int,),
    types.FloatType: (int, float),
    types.StrType: (str,),
    types.LiteralType: (str, int),
    types.ListType: (list, tuple),
    types.VarTupleType: (list, tuple),
    types.DictType: (dict,),
    types.StructType: (dict,),
}
_BOUNDS = (
    ("ge", "at least", operator.ge),
    ("gt", "more than", operator.gt),
    ("le", "at most", operator.le),
    ("lt", "less than", operator.lt),
)
_BOOLEAN_WORDS = {True: ("true", "True", "On"), False: ("false", "False", "Off")}
_FOUND = {bool: "a boolean", int: "a number", float: "a number", str: "a string", list: "a list", dict: "a mapping"}


class Fault(NamedTuple):
    """What is wrong with one field."""

    path: FieldPath
    message: str
    unknown: bool = False
    """Whether the type has no such field. Decoding ignores those."""
    warning: bool = False
    """Whether the value is valid, but unlikely to do what was meant."""
    missing: bool = False
    """Whether a required field is absent."""
    contradiction: bool = False
    """Whether the fields of a mapping do not go together."""

    @property
    def field(self) -> str:
        """The path as text, such as `spec.snapshots[0].name`."""
        return format_path(self.path)


def format_path(path: FieldPath) -> str:
    """Return a path as one bounded line."""
    return reduce(_append_step, path, "").removeprefix(".")


def _append_step(path: str, step: str | int) -> str:
    if isinstance(step, int):
        return f"{path}[{step}]"
    return f"{path}.{step}" if _KEBAB_CASE.fullmatch(step) else field_path(path, step)


def find_faults(value: object, type_: object, path: FieldPath, *, unknown: bool = True) -> Iterator[Fault]:
    """Yield the faults of a JSON value. As in Kubernetes, a field or map entry that is null counts as absent."""
    return _Search(unknown).faults(value, type_info(type_), path)


type_info: Callable[[object], types.Type] = cache(types.type_info)
"""msgspec's description of a type, which is slow to build."""


class _Search(NamedTuple):
    unknown: bool
    """Whether to report what decoding accepts."""
    suggests: bool = True

    def faults(self, value: Any, declared: types.Type, path: FieldPath) -> Iterator[Fault]:
        members = _members(declared)
        if not all(type(member) in _JSON_TYPES for member in members):
            return
        type_ = next((member for member in members if type(value) in _JSON_TYPES[type(member)]), None)
        if remedy := _port_remedy(value, declared, type_):
            if type_ is None or self.unknown:
                message = f"{value!r} is taken as the name of a port, not as its number. {remedy}"
                yield Fault(path, message, warning=type_ is not None)
        elif type_ is None:
            yield Fault(path, _wrong_type(value, members, path[-1:]))
        elif isinstance(type_, types.StructType):
            yield from self._struct(value, type_, path)
        elif problem := _broken_constraint(value, type_, path[-1:]):
            yield Fault(path, problem)
        elif isinstance(type_, _SEQUENCES):
            for index, item in enumerate(value):
                yield from self.faults(item, type_.item_type, (*path, index))
            yield from _repeated_items(value, declared, path)
        elif isinstance(type_, types.DictType):
            yield from self._entries(value, type_, path)

    def _entries(self, value: JsonDict, type_: types.DictType, path: FieldPath) -> Iterator[Fault]:
        for key, item in value.items():
            if problem := _broken_constraint(key, _members(type_.key_type)[0]):
                yield Fault((*path, key), f"Invalid key: {problem}")
            if item is not None:
                yield from self.faults(item, type_.value_type, (*path, key))

    def _struct(self, value: JsonDict, type_: types.StructType, path: FieldPath) -> Iterator[Fault]:
        fields = {field.encode_name: field for field in type_.fields}
        given = {name: item for name, item in value.items() if item is not None}
        valid = True
        for name, item in given.items():
            if name in fields:
                for fault in self.faults(item, fields[name].type, (*path, name)):
                    valid = valid and (fault.unknown or fault.warning)
                    yield fault
            elif self.unknown:
                meant = nearest_field(name, type_, partial(_can_move, given, type_, name)) if self.suggests else None
                yield Fault((*path, name), f"Unknown field{f'. Did you mean {meant}?' if meant else ''}", True)
        for name in (name for name, field in fields.items() if field.required and name not in given):
            valid = False
            yield Fault((*path, name), f"Required, but missing. {_guidance(fields[name].type)}", missing=True)
        if valid and hasattr(type_.cls, "__post_init__"):
            yield from _contradiction(given, type_.cls, path)


def _faults(value: object, type_: types.Type) -> Iterator[Fault]:
    return _Search(unknown=True, suggests=False).faults(value, type_, ())


def _is_valid(value: object, type_: types.Type) -> bool:
    return not any(_faults(value, type_))


def _can_move(given: JsonDict, type_: types.StructType, name: str, target: str) -> bool:
    """Whether moving a value to `field` or `parent.field` replaces nothing and adds no fault."""
    edited = dict(given)
    value = edited.pop(name)
    parent, _, field = target.rpartition(".")
    siblings = edited.get(parent, {}) if parent else edited
    if not isinstance(siblings, dict) or field in siblings or _lacks_unit(value, type_, target):
        return False
    edited |= {parent: {**siblings, field: value}} if parent else {field: value}
    return set(_faults(edited, type_)) <= set(_faults(given, type_))


def _lacks_unit(value: object, type_: types.Type, target: str) -> bool:
    """A size accepts a number, but `replicas: 3` does not mean three bytes."""
    members = [type_]
    for name in target.split("."):
        fields = (field for member in members if isinstance(member, types.StructType) for field in member.fields)
        members = [member for field in fields if field.encode_name == name for member in _members(field.type)]
    return isinstance(value, int) and any(getattr(member, "pattern", "") == QUANTITY_PATTERN for member in members)


def _port_remedy(value: object, declared: types.Type, matched: types.Type | None) -> str:
    """Return the field's remedy if the value is a number that would be taken as a name."""
    extra = (declared.extra if isinstance(declared, types.Metadata) else None) or {}
    if PORT_REMEDY not in extra or isinstance(matched, types.IntType):
        return ""
    return str(extra[PORT_REMEDY]) if re.fullmatch("[0-9]{1,5}", str(value)) else ""


def _members(type_: types.Type) -> list[types.Type]:
    """Return the alternatives of a type other than null, without their annotations."""
    if isinstance(type_, types.Metadata):
        return _members(type_.type)
    if isinstance(type_, types.UnionType):
        return [member for inner in type_.types for member in _members(inner)]
    if isinstance(type_, types.EnumType):
        return [types.LiteralType(tuple(member.value for member in type_.cls))]
    return [] if isinstance(type_, types.NoneType) else [type_]


def _contradiction(value: JsonDict, struct: type, path: FieldPath) -> Iterator[Fault]:
    """Yield what the Struct's `__post_init__` objects to. The Structs inside it have been checked already."""
    try:
        msgspec.convert(value, struct)
    except msgspec.ValidationError as error:
        if isinstance(error.__cause__, ValueError):
            yield Fault(path, str(error.__cause__), contradiction=True)


def _repeated_items(items: Sequence[object], declared: types.Type, path: FieldPath) -> Iterator[Fault]:
    keys = _annotations(declared).get("x-kubernetes-list-map-keys", ())
    first_indexes: dict[str, int] = {}
    for index, item in enumerate(items if keys else ()):
        identity = [item.get(key) if isinstance(item, dict) else None for key in keys]
        if None not in identity and (first := first_indexes.setdefault(repr(identity), index)) != index:
            message = f"Has the same {' and '.join(keys)} as {format_path((*path, first))}. Rename one of them"
            yield Fault((*path, index), message)


def _broken_constraint(value: Any, type_: types.Type, name: FieldPath = ()) -> str:
    match type_:
        case types.LiteralType(values=values) if value not in values:
            meant = corrected(str(value), map(str, values))
            hint = f". Did you mean {meant}?" if meant else ""
            return f"Expected {_expected([type_])}, but got {str(value)[:MAX_NAME_LENGTH]!r}{hint}"
        case types.IntType() | types.FloatType():
            bounds = ((getattr(type_, name), holds) for name, _, holds in _BOUNDS)
            within = all(bound is None or holds(value, bound) for bound, holds in bounds)
            return "" if within else f"Expected {_expected([type_])}"
        case types.StrType(pattern=pattern):
            if pattern is None or re.search(pattern, value):
                return _wrong_length(value, type_, "character")
            expected = ". ".join(filter(None, (f"Expected {_expected([type_])}", did_you_mean(value, pattern, *name))))
            return _wrong_length(value, type_, "character") or expected
        case types.ListType() | types.VarTupleType() | types.DictType():
            return _wrong_length(value, type_, "item")
        case _:
            return ""


def _wrong_length(value: Sized, type_: types.StrType | types.CollectionType | types.DictType, unit: str) -> str:
    for limit, words, holds in ((type_.min_length, "least", operator.ge), (type_.max_length, "most", operator.le)):
        if limit is not None and not holds(len(value), limit):
            units = unit if limit == 1 else f"{unit}s"
            return f"Expected at {words} {limit} {units}, but got {len(value)}"
    return ""


def _wrong_type(value: object, members: list[types.Type], name: FieldPath) -> str:
    message = f"Expected {_expected(members)}, but got {_FOUND.get(type(value), 'null')}"
    remedy = next(filter(None, (_remedy(value, member, name) for member in members)), "")
    return f"{message}. {remedy}" if remedy else message


def _remedy(value: object, type_: types.Type, name: FieldPath) -> str:
    match value, type_:
        case False, types.LiteralType(values=values) if "Disabled" in values:
            return 'YAML reads an unquoted Off as a boolean: write Disabled, or "Off" in quotes'
        case bool(), types.StrType() | types.LiteralType() if any(_is_valid(w, type_) for w in _BOOLEAN_WORDS[value]):
            return "YAML reads unquoted true, false, yes, no, y, n, on and off as booleans: put the value in quotes"
        case bool(), _:
            return ""
        case int() | float(), types.StrType(pattern=str(pattern)) if _is_amount(value, pattern):
            return did_you_mean(value, pattern, *name)
        case int() | float(), types.StrType() if not _broken_constraint(str(value), type_):
            return "Put the value in quotes"
        case str(), types.IntType() | types.FloatType() if _INTEGER.fullmatch(value) and _is_valid(int(value), type_):
            return "Remove the quotes"
        case str(), types.BoolType() if value.lower() in ("true", "false"):
            return "Remove the quotes"
        case dict() | str(), types.ListType() | types.VarTupleType() if _is_valid([value], type_):
            return "Start each item with a dash"
        case _:
            return ""


def _is_amount(value: float, pattern: str) -> bool:
    """Whether a number lacks a unit, as opposed to quotes."""
    return pattern == QUANTITY_PATTERN or not re.search(pattern, str(value))


def _guidance(declared: types.Type) -> str:
    expected = _expected(_members(declared))
    description = _annotations(declared).get("description", "") if expected in ("a string", "a list") else ""
    return description.removesuffix(".") or f"Set it to {expected}"


def _annotations(declared: types.Type) -> JsonMapping:
    return (declared.extra_json_schema if isinstance(declared, types.Metadata) else None) or {}


def _expected(members: list[types.Type]) -> str:
    """Describe the valid values. The description of a pattern covers the numbers that are allowed beside it."""
    patterns = [member.pattern for member in members if isinstance(member, types.StrType) and member.pattern]
    return describe_pattern(patterns[0]) if patterns else " or ".join(map(_describe, members))


def _describe(type_: types.Type) -> str:
    match type_:
        case types.BoolType():
            return "true or false"
        case types.IntType() | types.FloatType():
            noun = "an integer" if isinstance(type_, types.IntType) else "a number"
            bounds = [
                f"{words} {getattr(type_, name)}" for name, words, _ in _BOUNDS if getattr(type_, name) is not None
            ]
            return f"{noun} of {' and '.join(bounds)}" if bounds else noun
        case types.LiteralType(values=values):
            *others, last = (str(value) for value in values if value != "")
            return f"{', '.join(others)} or {last}" if others else last
        case types.StructType(fields=fields) if fields:
            return f"a mapping with fields such as {fields[0].encode_name}"
        case types.StructType() | types.DictType():
            return "a mapping"
        case types.ListType() | types.VarTupleType():
            return "a list"
        case types.StrType():
            return "a string"
        case _:
            return "a value"
