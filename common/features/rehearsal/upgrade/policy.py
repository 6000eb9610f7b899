"""Which fields of a spec choose the release, and which wait with it. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from common.json_types import JsonDict, JsonMapping
from common.manifests.document import value_at
from common.resources.kind import Kind
from common.workload.manifests import to_unstructured
from common.workload.pod_template import as_mapping, as_mappings

Release = dict[str, str]
"""The version without a leading v, and the images that a spec sets, by the path of their field."""
VERSION = "spec.version"
STANDARD_IMMEDIATE_FIELDS = (
    "className",
    "commonMetadata",
    "hibernated",
    "jobs",
    "maintenanceWindows",
    "paused",
    "recoveryObjectives",
    "rehearsal",
    "restoreFrom",
    "service",
    "snapshots",
)
_EACH = "[]"


@dataclass(frozen=True, kw_only=True)
class UpgradePolicy:
    """What an application supplies. In a path, `nodeSets[].count` is the count of each named item of a list."""

    cluster_kind: Kind
    container: str
    immediate_fields: tuple[str, ...]
    """The fields that apply while an upgrade waits. Any other one may be meant for the new version, and waits too."""
    image_fields: tuple[str, ...] = ("image",)
    containers_field: str = "podTemplate.spec.containers"
    version_annotation: str = ""
    """Where a StatefulSet has its version, if that can lag behind the accepted spec."""
    plain_spec: Callable[[Any], JsonDict] = to_unstructured
    reports_operations: bool = True

    def release(self, spec: JsonMapping) -> Release:
        """Return the fields that decide which program opens the data."""
        found = {f"spec.{name}": spec.get(name) for name in self.image_fields}
        found[VERSION] = str(spec.get("version") or "").removeprefix("v")
        for path, containers in _values(spec, self.containers_field, "spec"):
            for container in as_mappings(containers):
                if container.get("name") == self.container and container.get("image"):
                    found[f"{path}[{self.container}].image"] = container["image"]
        return {path: str(value) for path, value in sorted(found.items()) if value}

    def with_immediate_fields(self, spec: JsonMapping, edited: JsonMapping) -> JsonDict:
        """Return a spec with the immediate fields of an edited one."""
        return _with_fields(spec, edited, self.immediate_fields)

    def with_version(self, spec: JsonMapping, edited: JsonMapping) -> JsonDict:
        """Return a spec with the version and the image fields of an edited one."""
        return _with_fields(spec, edited, ("version", *self.image_fields))

    def waiting_fields(self, spec: JsonMapping) -> JsonDict:
        """Return a spec without its immediate fields, which is the edit that a rehearsal vouches for."""
        lists = (path.partition(_EACH)[0] for path in self.immediate_fields if _EACH in path)
        skeleton = {field: [{"name": name} for name in _by_name(spec.get(field))] for field in lists}
        return self.with_immediate_fields(spec, skeleton)


def describe(release: Release) -> str:
    """Return a release as the fields to set."""
    return ", ".join(f"{path}: {value}" for path, value in release.items())


def _by_name(items: object) -> dict[object, JsonMapping]:
    return {item.get("name"): item for item in as_mappings(items)}


def _values(node: JsonMapping, path: str, location: str) -> Iterator[tuple[str, object]]:
    field, is_list, rest = path.partition(f"{_EACH}.")
    if is_list:
        for name, item in _by_name(node.get(field)).items():
            yield from _values(item, rest, f"{location}.{field}[{name}]")
    else:
        yield f"{location}.{path}", value_at(node, *path.split("."))


def _with_fields(target: JsonMapping, source: JsonMapping, paths: Iterable[str]) -> JsonDict:
    result = dict(target)
    for path in paths:
        result = _carried_over(result, source, path)
    return result


def _carried_over(target: JsonMapping, source: JsonMapping, path: str) -> JsonDict:
    step, _, rest = path.partition(".")
    field = step.removesuffix(_EACH)
    value = source.get(field)
    if step.endswith(_EACH):
        items = _by_name(target.get(field))
        edited = _by_name(value)
        if items.keys() != edited.keys():
            return dict(target)  # an item may shrink only because another one, which waits, is added
        value = [_carried_over(item, edited[name], rest) for name, item in items.items()]
    elif rest:
        value = _carried_over(as_mapping(target.get(field)), as_mapping(value), rest) or None
    others = {name: kept for name, kept in target.items() if name != field}
    return others if value is None else {**others, field: value}
