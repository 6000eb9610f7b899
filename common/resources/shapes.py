"""The fields of a spec that have an effect, and the search for all others in a submitted spec."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from msgspec import inspect as types

from common.json_types import JsonMapping

MAX_NAME_LENGTH = 60
MAX_PATH_LENGTH = 200
MAX_PATHS = 20


@dataclass(frozen=True, slots=True, eq=False)
class Shape:
    """What the operator reads of a JSON value. Without `fields` and `inner`, it reads all of it."""

    json_types: frozenset[str] = frozenset()
    """The accepted types; empty for any."""
    values: tuple[object, ...] | None = None
    """The accepted values, if the type lists them."""
    inner: Shape | None = None
    """The items of a list, or the values of a map."""
    fields: dict[str, Shape] | None = None
    required: frozenset[str] = frozenset()
    without_effect: frozenset[str] = frozenset()
    """Fields that are accepted, but are not in `fields`."""


@dataclass(frozen=True)
class Shapes:
    """Derives shapes from Structs. The exceptions are given by class, and also apply to its subclasses."""

    without_effect: Mapping[type, Sequence[str]]
    """The paths of known fields that have no effect, such as `tlsConfig.ca`."""
    read_as: Mapping[type, JsonMapping]
    """For embedded objects that are not passed on whole: a type with the keys that are read."""
    _structs: dict[type, Shape] = field(default_factory=dict)

    def of(self, spec: type) -> Shape:
        """Return the shape of a Struct."""
        return self._structs.get(spec) or self._shape(types.type_info(spec))

    def _shape(self, type_: types.Type) -> Shape:
        match type_:
            case types.Metadata(type=inner):
                return self._shape(inner)
            case types.UnionType(types=members):
                shapes = [self._shape(member) for member in members if not isinstance(member, types.NoneType)]
                return shapes[0] if len(shapes) == 1 else Shape(frozenset(t for s in shapes for t in s.json_types))
            case types.StructType():
                return self._structs.get(type_.cls) or self._struct(type_)
            case types.ListType(item_type=item) | types.VarTupleType(item_type=item):
                return Shape(frozenset({"array"}), inner=self._shape(item))
            case types.DictType(value_type=value):
                inner_shape = self._shape(value)
                return Shape(frozenset({"object"}), inner=inner_shape if inner_shape.json_types else None)
            case types.LiteralType(values=values):
                return Shape(frozenset("string" if isinstance(v, str) else "integer" for v in values), values)
            case _:
                return _SCALARS.get(type(type_), _ANYTHING)

    def _struct(self, type_: types.StructType) -> Shape:
        classes = type_.cls.__mro__
        paths = [path for cls in classes for path in self.without_effect.get(cls, ())]
        read_as = {name: read for cls in classes for name, read in self.read_as.get(cls, {}).items()}
        fields: dict[str, Shape] = {}
        required = frozenset(f.encode_name for f in type_.fields if f.required)
        own = frozenset(path for path in paths if "." not in path)
        # Stored before it is filled, because `read_as` can make a type contain itself.
        shape = self._structs[type_.cls] = Shape(frozenset({"object"}), None, None, fields, required, own)
        for name, declared in ((f.encode_name, f.type) for f in type_.fields if f.encode_name not in own):
            fields[name] = self._shape(types.type_info(read_as[name]) if name in read_as else declared)
        for name, *below in (path.split(".") for path in paths if path not in own):
            fields[name] = _without(fields[name], below)
        return shape


_ANYTHING = Shape()
_SCALARS: Mapping[type, Shape] = {
    types.BoolType: Shape(frozenset({"boolean"})),
    types.IntType: Shape(frozenset({"integer"})),
    types.FloatType: Shape(frozenset({"integer", "number"})),
    types.StrType: Shape(frozenset({"string"})),
}


def _without(shape: Shape, path: Sequence[str]) -> Shape:
    if shape.inner is not None:
        return replace(shape, inner=_without(shape.inner, path))
    fields = dict(shape.fields or {})
    name, *below = path
    if below:
        return replace(shape, fields={**fields, name: _without(fields[name], below)})
    del fields[name]
    return replace(shape, fields=fields, without_effect=shape.without_effect | {name})


def ignored_paths(spec: object, shape: Shape) -> tuple[str, ...]:
    """Return the sorted paths of the fields that are set but have no effect, and then the number of those left out.

    null, "" and [] mean unset. {} does not: an empty selector selects everything.
    """
    paths = sorted(_search(spec, shape))
    more = len(paths) - MAX_PATHS
    return (*paths[:MAX_PATHS], *([f"{more} more"] if more > 0 else []))


def _search(spec: object, shape: Shape) -> Iterator[str]:
    pending = [("spec", spec, shape)]  # not recursive, because routes can be nested thousands of levels deep
    while pending:
        path, value, shape = pending.pop()
        if isinstance(value, dict) and shape.fields is not None:
            for name, item in value.items():
                if (known := shape.fields.get(name)) is None:
                    if item not in (None, "", []) and not (item == {} and name in shape.without_effect):
                        yield field_path(path, name)
                elif known.fields is not None or known.inner is not None:
                    pending.append((field_path(path, name), item, known))
        elif (inner := shape.inner) is not None and (inner.fields is not None or inner.inner is not None):
            if isinstance(value, list):
                pending += ((f"{path}[{index}]", item, inner) for index, item in enumerate(value))
            elif isinstance(value, dict):
                pending += ((field_path(path, key), item, inner) for key, item in value.items())


def field_path(parent: str, name: str) -> str:
    """Return the path of a field as one bounded line. An unusual name is quoted, so that it cannot pass for a path."""
    if len(name) > MAX_NAME_LENGTH:
        name = name[:MAX_NAME_LENGTH] + "…"
    path = f"{parent}.{name}" if name.isascii() and name.isidentifier() else f"{parent}[{name!r}]"
    return (
        path if len(path) <= MAX_PATH_LENGTH else f"{path[: MAX_PATH_LENGTH // 2]}…{path[-MAX_PATH_LENGTH // 2 + 1 :]}"
    )
