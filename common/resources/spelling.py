"""Matches the keys of a spec to the fields of its type as Go's JSON decoders did for the legacy operators.

A key matches in any case, and an empty string is the same as no value. Kubernetes clients matched that way from 1.8
until kubernetes/kubernetes#65034, and exactly from then on. So the exact key wins, and otherwise the last one in the
sorted order in which the API server returns them.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Mapping
from functools import cache
from typing import Any, NamedTuple

import msgspec
from msgspec import inspect as types

from common.resources.kind import LegacyAPI
from common.resources.typos import corrected, letters

MAX_REPORTED_KEYS = 20
MAX_KEY_LENGTH = 60
_SYNONYMS = (
    ("size", "replicas", "count", "members", "instances"),
    ("nodeSets", "nodes", "nodePools", "nodeGroups"),
    ("storage", "persistence", "volumeClaimTemplate", "volumeClaimTemplates"),
    ("storageClassName", "storageClass", "className"),
    ("snapshots", "backup", "backups"),
    ("destination", "s3"),
    ("schedule", "cron"),
    ("retention", "retentionPolicy"),
    ("count", "keep", "maxCount", "maxBackups"),
    ("maxAge", "expireAfter", "ttl"),
    ("tls", "ssl"),
    ("validity", "duration"),
    ("version", "tag"),
    ("secretName", "secret", "secretRef", "credentials"),
    ("endpoint", "url", "endpointURL"),
    ("prefix", "path"),
    ("pathStyle", "forcePathStyle"),
    ("podTemplate", "pod", "template"),
    ("paused", "suspend"),
)
"""Names that other operators and charts use for the same thing."""


class _Field(NamedTuple):
    name: str
    inner: _Fields | None
    """The fields of its value, or of its items."""
    struct: type[msgspec.Struct]

    @property
    def annotation(self) -> Any:
        return next(field.type for field in msgspec.structs.fields(self.struct) if field.encode_name == self.name)


_Fields = dict[str, _Field]
"""By lower-case name."""


def normalize(raw: object, type_: object, api: LegacyAPI, *, exact: bool = False) -> tuple[object, tuple[str, ...]]:
    """Return the spec with exact keys only, and a description of each key that has a value but no effect.

    With `exact`, a key in another case has no effect.
    """
    matcher = _Matcher(api, exact)
    spec = matcher.value(raw, _fields_of(type_), "spec")
    ignored = matcher.ignored[:MAX_REPORTED_KEYS]
    more = len(matcher.ignored) - MAX_REPORTED_KEYS
    return spec, (*ignored, *([f"{more} more keys"] if more > 0 else []))


def nearest(written: str, names: Iterable[str], fits: Callable[[str], bool] = lambda name: True) -> str | None:
    """Return the field of which the written name is an evident typo or a synonym, if the user's value `fits` it."""
    by_letters = {letters(name): name for name in names}
    synonyms = (letters(name) for group in _SYNONYMS if letters(written) in map(letters, group) for name in group)
    candidates = (corrected(written, by_letters.values()), *map(by_letters.get, synonyms))
    return next((name for name in candidates if name is not None and fits(name)), None)


def nearest_field(written: str, struct: types.Type, fits: Callable[[str], bool] = lambda path: True) -> str | None:
    """Return the field that was meant: one of the Struct, or the only one of this name a level further down."""
    fields = (_fields(struct) or {}).values()
    lower = written.lower()
    below = [f"{field.name}.{field.inner[lower].name}" for field in fields if field.inner and lower in field.inner]
    meant = nearest(written, (field.name for field in fields), fits)
    if (
        len(below) == 1
        and (meant is None or below[0].startswith(f"{meant}.") or _is_suffix(meant, lower))
        and fits(below[0])
    ):
        return below[0]
    return meant


def _is_suffix(field: str, lower: str) -> bool:
    """Such a field is the worse match: storageClassName is not className."""
    return lower != field.lower() and lower.endswith(field.lower())


def has_field(struct: object, path: str) -> bool:
    """Whether a Struct has a field such as `nodeSets[].storage.size`."""
    fields = _fields_of(struct)
    for name in path.lower().replace("[]", "").split("."):
        if fields is None or name not in fields:
            return False
        fields = fields[name].inner
    return True


class _Matcher:
    def __init__(self, api: LegacyAPI, exact: bool) -> None:
        self._exact = exact
        self._api = api
        self.ignored: list[str] = []

    def value(self, raw: object, fields: _Fields | None, path: str) -> object:
        if fields is not None and isinstance(raw, list):
            return [self.value(item, fields, f"{path}[{i}]") for i, item in enumerate(raw)]
        if fields is None or not isinstance(raw, Mapping):
            return raw
        spellings: dict[str, list[str]] = {}
        for key in sorted((key for key, value in raw.items() if value not in (None, "")), key=str):
            if (lower := str(key).lower()) in fields:
                spellings.setdefault(lower, []).append(key)
            elif raw[key] not in ({}, []):
                self._unknown(path, key, raw, fields)
        matched = {}
        for lower, keys in spellings.items():
            name, inner, _ = fields[lower]
            if (key := self._winner(path, name, keys)) is not None:
                matched[name] = self.value(raw[key], inner, f"{path}.{name}")
        return matched

    def _winner(self, path: str, name: str, keys: list[str]) -> str | None:
        winner: str | None = name if name in keys else keys[-1]
        why = f"{winner} takes precedence"
        if winner != name and f"{path}.{name}" in self._api.guarded:
            winner = None
            why = f"write it as {name}"
        elif winner != name and self._exact:
            winner = None
            why = f"read as {name} from the next rollout on"
        self.ignored += (f"{path}.{key} ({why})" for key in keys if key != winner)
        return winner

    def _unknown(self, path: str, key: object, raw: Mapping[Any, object], fields: _Fields) -> None:
        shown = "".join(c if c.isprintable() else " " for c in str(key)[:MAX_KEY_LENGTH])
        if f"{path}.{shown}" in self._api.internal:
            return
        hint = self._hint(key, raw, fields) if len(self.ignored) < MAX_REPORTED_KEYS else ""
        self.ignored.append(f"{path}.{shown} (unknown field{hint})")

    def _hint(self, key: object, raw: Mapping[Any, object], fields: _Fields) -> str:
        given = {str(name).lower() for name in raw}
        unset = (field.name for lower, field in fields.items() if lower not in given)
        meant = nearest(str(key), unset, lambda name: self._fits(raw[key], fields[name.lower()]))
        return f"; did you mean {meant}?" if meant else ""

    def _fits(self, raw: object, field: _Field) -> bool:
        matcher = _Matcher(self._api, self._exact)
        try:
            msgspec.convert(matcher.value(raw, field.inner, ""), field.annotation)
        except msgspec.ValidationError:
            return False
        return not matcher.ignored


@cache
def _fields_of(type_: Hashable) -> _Fields | None:
    return _fields(types.type_info(type_))


def _fields(type_: types.Type) -> _Fields | None:
    """Return None for scalars, maps and embedded core objects, whose keys are kept as they are."""
    match type_:
        case types.Metadata(type=inner) | types.ListType(item_type=inner):
            return _fields(inner)
        case types.UnionType(types=members):
            return next(filter(None, map(_fields, members)), None)
        case types.StructType(fields=fields):
            return {f.encode_name.lower(): _Field(f.encode_name, _fields(f.type), type_.cls) for f in fields}
        case _:
            return None
