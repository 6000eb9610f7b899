"""Matches the keys of a spec to the fields of its type as Go's JSON decoders did for the legacy operators.

A key matches in any case, and an empty string is the same as no value. Kubernetes clients matched that way from 1.8
until kubernetes/kubernetes#65034, and exactly from then on. So the exact key wins, and otherwise the last one in the
sorted order in which the API server returns them.
"""

from __future__ import annotations

import difflib
from collections.abc import Hashable, Iterable, Mapping
from functools import cache

from msgspec import inspect as types

from common.resources.kind import LegacyAPI

MAX_REPORTED_KEYS = 20
MAX_KEY_LENGTH = 60
_MIN_SIMILARITY = 0.75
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

_Fields = dict[str, tuple[str, "_Fields | None"]]
"""By the lower-case name of each field: its exact name, and the fields of its value or of its items."""


def normalize(raw: object, type_: object, api: LegacyAPI, *, exact: bool = False) -> tuple[object, tuple[str, ...]]:
    """Return the spec with exact keys only, and a description of each key that has a value but no effect.

    With `exact`, a key in another case has no effect.
    """
    matcher = _Matcher(api, exact)
    spec = matcher.value(raw, _fields_of(type_), "spec")
    ignored, more = matcher.ignored[:MAX_REPORTED_KEYS], len(matcher.ignored) - MAX_REPORTED_KEYS
    return spec, (*ignored, *([f"{more} more keys"] if more > 0 else []))


def nearest(written: str, names: Iterable[str]) -> str | None:
    """Return the name that is a synonym of the written one, or close enough to it to be what was meant."""
    by_letters = {_letters(name): name for name in names}
    letters = _letters(written[:MAX_KEY_LENGTH])
    synonyms = [_letters(name) for group in _SYNONYMS if letters in map(_letters, group) for name in group]
    anagrams = [known for known in by_letters if sorted(known) == sorted(letters)]
    similar = difflib.get_close_matches(letters, by_letters, n=1, cutoff=_MIN_SIMILARITY)
    return next((by_letters[known] for known in (letters, *synonyms, *anagrams, *similar) if known in by_letters), None)


def nearest_field(written: str, struct: types.Type) -> str | None:
    """Return the field that was probably meant: one of the Struct, or one that belongs a level further down."""
    fields = _fields(struct) or {}
    lower = written.lower()
    below = [f"{name}.{inner[lower][0]}" for name, inner in fields.values() if inner and lower in inner]
    similar = nearest(written, (name for name, _ in fields.values()))
    if len(below) == 1 and (similar is None or below[0].startswith(f"{similar}.")):
        return below[0]
    return similar


def _letters(name: str) -> str:
    return "".join(filter(str.isalnum, name.lower()))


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
                self._unknown(path, key, fields)
        matched = {}
        for lower, keys in spellings.items():
            name, inner = fields[lower]
            if (key := self._winner(path, name, keys)) is not None:
                matched[name] = self.value(raw[key], inner, f"{path}.{name}")
        return matched

    def _winner(self, path: str, name: str, keys: list[str]) -> str | None:
        winner: str | None = name if name in keys else keys[-1]
        why = f"{winner} takes precedence"
        if winner != name and f"{path}.{name}" in self._api.guarded:
            winner, why = None, f"write it as {name}"
        elif winner != name and self._exact:
            winner, why = None, f"read as {name} from the next rollout on"
        self.ignored += (f"{path}.{key} ({why})" for key in keys if key != winner)
        return winner

    def _unknown(self, path: str, key: object, fields: _Fields) -> None:
        shown = "".join(c if c.isprintable() else " " for c in str(key)[:MAX_KEY_LENGTH])
        if f"{path}.{shown}" in self._api.internal:
            return
        reported = len(self.ignored) < MAX_REPORTED_KEYS
        similar = nearest(shown, (name for name, _ in fields.values())) if reported else None
        hint = f"; did you mean {similar}?" if similar else ""
        self.ignored.append(f"{path}.{shown} (unknown field{hint})")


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
            return {f.encode_name.lower(): (f.encode_name, _fields(f.type)) for f in fields}
        case _:
            return None
