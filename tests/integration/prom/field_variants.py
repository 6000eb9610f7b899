"""Variants of valid resources, each with one more field of its type."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from typing import Any

from msgspec import inspect as types

from prom_operator.api.shared import SecretKey, SecretOrConfigMap
from tests.parity.cases import COMMON, SECRET, cases

Path = tuple[str, ...]
Variant = tuple[int, Path, Any]
"""The length of the path prefix that already existed, the path, and the resulting value."""

VALID = {
    "region": "fr-par", "service": "VPS", "files": "/a/*.json", "path": "/p", "pathPrefix": "/p", "scrapeTimeout": "1s",
    "scheme": "https", "regex": "a.*", "scrapeClass": "", "server": "http://h.example.com", "host": "http://h:80",
    "filter": 'a == "b"', "version": "v3.5.0", "action": "replace", "operator": "In", "separator": ";",
    "tenantID": "a", "clientID": "a",
}  # fmt: skip
KEYS = {"ca": "ca", "cert": "cert", "keySecret": "key"}
TIMES = ("duration", "interval", "timeout", "tolerance", "period", "delay", "window", "deadline", "backoff", "limit")


@cache
def field_variants(kind: str, spec: type) -> dict[str, dict[str, Any]]:
    """Return specs of a kind, keyed by the field that was added to a parity case.

    Each field is added to the case that already has the longest part of its path.
    """
    best: dict[Path, Variant] = {}
    known = types.type_info(spec)
    there = [item["spec"] for case in cases() for item in case.manifests if item["kind"] == kind and "spec" in item]
    for given in (COMMON[kind], *there):
        for item in _variants(known, "", given, ()):
            if item[1] not in best or best[item[1]][0] < item[0]:
                best[item[1]] = item
    return {".".join(path): whole for _, path, whole in best.values()}


def _variants(type_: Any, name: str, given: Any, path: Path) -> Iterator[Variant]:
    """Yield `given` with one more field, or every possible value if nothing is given."""
    match _bare(type_):
        case types.StructType(cls=cls) if issubclass(cls, SecretKey | SecretOrConfigMap):
            if given is None:
                yield 0, path, _minimal(type_, name)
        case types.StructType(fields=fields):
            for field in fields:
                parent = _minimal(type_, name) if given is None else given
                if not isinstance(parent, dict):
                    return
                inner = _variants(
                    field.type, field.encode_name, parent.get(field.encode_name), (*path, field.encode_name)
                )
                for there, at, value in inner:
                    yield there + (given is not None), at, {**parent, field.encode_name: value}
        case types.VarTupleType(item_type=item):
            for there, at, value in _variants(item, name, given[0] if given else None, path):
                yield there, at, [value, *(given or ())[1:]]
        case bare if given is None:
            yield 0, path, _minimal(bare, name)


def _bare(type_: Any) -> Any:
    if isinstance(type_, types.Metadata):
        return _bare(type_.type)
    if isinstance(type_, types.UnionType):
        return _bare(next(item for item in type_.types if not isinstance(item, types.NoneType)))
    return type_


def _minimal(type_: Any, name: str) -> Any:
    """Return the smallest meaningful value of a type."""
    match _bare(type_):
        case types.StructType(cls=cls) if issubclass(cls, SecretKey):
            return {"name": SECRET, "key": KEYS.get(name, "token")}
        case types.StructType(cls=cls) if cls is SecretOrConfigMap:
            return {"secret": {"name": SECRET, "key": KEYS.get(name, "id")}}
        case types.StructType(fields=fields):
            return {f.encode_name: _minimal(f.type, f.encode_name) for f in fields if f.required}
        case types.VarTupleType(item_type=item) | types.ListType(item_type=item):
            return [_minimal(item, name)]
        case types.DictType(value_type=value):
            return {"k": _minimal(value, name)}
        case types.BoolType():
            return True
        case types.IntType() | types.FloatType():
            return 1
        case types.LiteralType(values=values):
            return values[-1]
        case types.StrType():
            return _text(name)
    return {}


def _text(name: str) -> str:
    if name in VALID:
        return VALID[name]
    low = name.lower()
    if "sizelimit" in low:
        return "10MB"
    if "url" in low or "endpoint" in low:
        return "http://h.example.com/p"
    return "1m" if low.endswith(TIMES) else "abc"
