"""Merges the defaults of a class under a cluster's own spec. Pure.

Mappings merge by key, and anything else in the cluster's spec replaces the default. As in Kubernetes, null means unset.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

import msgspec

from common.json_types import JsonDict, JsonMapping
from common.resources.class_meta import ClassedMeta
from common.resources.class_record import ClassRecord
from common.resources.class_support import ClassSupport
from common.text import format_names

SCHEDULES = "snapshots"
_LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
_ATOMIC_FIELDS = frozenset({"affinity", "check", "destination", "importFrom", "issuerRef", "restoreFrom", "standby"})
"""Like selectors, these mean something only as a whole. A mix could send the class's credentials to another address."""
_RETENTIONS = (f"{SCHEDULES}[].retention", f"{SCHEDULES}[].copy.retention")
"""These too: the class's `count` would delete what the cluster's `maxAge` is meant to keep."""


def effective_spec(support: ClassSupport, meta: ClassedMeta, spec: object) -> object:
    """Return the stored spec of a cluster with the defaults in its record."""
    spec = {} if spec is None else spec
    if not isinstance(spec, Mapping):
        return spec
    return merge_defaults(support, meta.record.defaults, written_fields(meta, spec))


def written_fields(meta: ClassedMeta, spec: JsonMapping) -> JsonDict:
    """Return a stored spec without the values that the API server has filled in where the class has a default."""
    defaults = meta.record.defaults
    return without_paths(spec, (path for path in meta.filled_in if value_at_path(defaults, path) is not None))


def merge_defaults(support: ClassSupport, defaults: JsonMapping, own: JsonMapping) -> JsonDict:
    """Return a spec with defaults. It shares its values with the arguments."""
    excluded = (path for path, rivals in support.excluded_by.items() if any(_is_set(own, rival) for rival in rivals))
    inherited = without_paths(defaults, excluded)
    if own.get(SCHEDULES) == []:
        inherited.pop("restoreFrom", None)  # an optional restore would wait for a schedule forever
    return _merged(support, inherited, own, "")


def _merged(support: ClassSupport, defaults: JsonMapping, own: JsonMapping, prefix: str) -> JsonDict:
    result = dict(own)
    for name, default in defaults.items():
        value = own.get(name)
        path = f"{prefix}{name}"
        if value is None:
            result[name] = default
        elif isinstance(value, dict) and isinstance(default, dict) and not _is_atomic(name, path):
            result[name] = _merged(support, default, value, f"{path}.")
        elif path == SCHEDULES and isinstance(value, list) and isinstance(default, list):
            result[name] = merge_schedules(default, value)
        elif path in support.merged_lists and isinstance(value, list) and isinstance(default, list):
            result[name] = [_merged_item(support, default, item, f"{path}[].") for item in value]
    return result


def _merged_item(support: ClassSupport, defaults: list[Any], item: object, prefix: str) -> object:
    if not isinstance(item, dict):
        return item
    namesakes = (one for one in defaults if isinstance(one, dict) and one.get("name") == item.get("name"))
    return _merged(support, next(namesakes, {}), item, prefix)


def merge_schedules(defaults: list[Any], own: list[Any]) -> list[Any]:
    """Return a cluster's schedules. One without a destination changes the class's schedule of the same name.

    The class's other schedules then stay. A list in which each has its own destination replaces the class's.
    """
    if not any(map(is_schedule_override, own)):
        return own
    names = [one.get("name") for one in own if isinstance(one, dict)]
    merged = [
        next((_overridden(default, one) for one in own if _is_namesake(one, default)), default) for default in defaults
    ]
    added = [one for one in own if not any(_is_namesake(one, default) for default in defaults)]
    return merged + added if all(names.count(name) == 1 for name in names) else own


def unmatched_override(defaults: JsonMapping, own: object) -> tuple[str, str] | None:
    """Return the field and the problem of the first schedule that changes one which the class does not have."""
    schedules = value_at_path(own, SCHEDULES)
    names = [one.get("name") for one in defaults.get(SCHEDULES) or ()]
    for index, one in enumerate(schedules if isinstance(schedules, list) else ()):
        if is_schedule_override(one) and one.get("name") not in names:
            known = format_names(names) if names else "it has none"
            problem = f"A schedule without a destination must name a schedule of the class ({known})"
            return f"spec.{SCHEDULES}[{index}].name", f"{problem}. Change the name, or add a destination"
    return None


def is_schedule_override(schedule: object) -> bool:
    """Whether a cluster's schedule changes one of its class."""
    return isinstance(schedule, dict) and schedule.get("destination") is None


def _is_namesake(schedule: object, default: JsonMapping) -> bool:
    return isinstance(schedule, dict) and schedule.get("name") == default.get("name")


def _overridden(default: JsonMapping, own: JsonDict) -> JsonDict:
    return _merged(ClassSupport(), default, own, f"{SCHEDULES}[].") if is_schedule_override(own) else own


def _is_atomic(name: str, path: str) -> bool:
    return name in _ATOMIC_FIELDS or name.endswith("Selector") or path in _RETENTIONS


def _is_set(spec: JsonMapping, path: str) -> bool:
    value = value_at_path(spec, path)
    return value is not None and value is not False


def value_at_path(node: object, path: str) -> Any:
    """Return the value at a dotted path, or None if there is none."""
    for name in path.split("."):
        node = node.get(name) if isinstance(node, Mapping) else None
    return node


def without_paths(spec: JsonMapping, paths: Iterable[str]) -> JsonDict:
    """Return a copy of a spec without the values at these dotted paths."""
    result = dict(spec)
    for path in paths:
        name, _, rest = path.partition(".")
        if not rest:
            result.pop(name, None)
        elif isinstance(result.get(name), dict):
            result[name] = without_paths(result[name], [rest])
    return result


def filled_in(manifest: JsonMapping, record: ClassRecord) -> tuple[str, ...]:
    """Return the paths of a stored spec whose value is known to come from the defaults of its CRD."""
    defaults = record.crd_defaults.items()
    candidates = (path for path, default in defaults if value_at_path(manifest, f"spec.{path}") == default)
    return tuple(path for path in candidates if not _may_be_written(manifest, path))


def _may_be_written(manifest: JsonMapping, path: str) -> bool:
    """A request that is not an apply owns the defaults in its object too, so whatever it owns counts as the user's.

    A client-side apply is such a request, but its annotation shows what it has sent.
    """
    entries = [entry.get("fieldsV1") or {} for entry in value_at_path(manifest, "metadata.managedFields") or ()]
    annotations = value_at_path(manifest, "metadata.annotations") or {}
    try:
        applied = msgspec.json.decode(annotations.get(_LAST_APPLIED, "{}"))
    except msgspec.DecodeError:
        return True
    if not entries or value_at_path(applied, f"spec.{path}") is not None:
        return True
    owned_path = ".".join(f"f:{name}" for name in ("spec", *path.split(".")))
    owners = (fields for fields in entries if value_at_path(fields, owned_path) is not None)
    return any(f"f:{_LAST_APPLIED}" not in (value_at_path(one, "f:metadata.f:annotations") or {}) for one in owners)
