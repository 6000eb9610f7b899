"""Leaves room for the defaults of a class in the schema of a cluster. Pure."""

from __future__ import annotations

from common.json_types import JsonDict
from common.resources.class_merge import SCHEDULES, value_at_path, without_paths
from common.resources.class_meta import CLASS_NAME
from common.resources.class_record import FIELD
from common.resources.class_support import ClassSupport
from common.resources.schema import Schema

_SCHEDULE = f"properties.{SCHEDULES}.items"
"""It needs only the name of the class's schedule that it changes."""


def with_class_fields(support: ClassSupport, spec: Schema) -> tuple[Schema, list[JsonDict]]:
    """Return the schema of a spec in which a class can set any field, and the CEL rules of the whole resource.

    A required field stays required wherever it is certain that no class sets it. A new resource may get the default
    class, which the API server does not know, so the operator rejects that one.
    """
    defaults = (f"properties.{path.replace('.', '.properties.')}.default" for path in support.unstored_defaults)
    relaxed = without_paths(spec, ("required", *defaults, f"{_SCHEDULE}.properties.copy.required"))
    if (schedule := value_at_path(relaxed, _SCHEDULE)) is not None:
        relaxed["properties"] = {
            **relaxed["properties"],
            SCHEDULES: {**relaxed["properties"][SCHEDULES], "items": {**schedule, "required": ["name"]}},
        }
    return relaxed, [rule for name in spec.get("required", ()) for rule in _required_without_class(name)]


def _required_without_class(name: str) -> list[JsonDict]:
    """The second rule reads oldSelf, so it applies only to updates."""
    is_set = f"(has(self.spec) && has(self.spec.{name}))"
    names_class = f"(has(self.spec) && has(self.spec.{CLASS_NAME}))"
    has_class = f"(has(self.status) && has(self.status.{FIELD}))"
    was_set = f"(has(oldSelf.spec) && has(oldSelf.spec.{name}))"
    return [
        {
            "rule": f"{is_set} || !{names_class} || self.spec.{CLASS_NAME} != ''",
            "message": f"spec.{name}: Required value for a cluster without a class",
        },
        {
            "rule": f"{is_set} || !{was_set} || {names_class} || {has_class}",
            "message": f"spec.{name}: Required value. It can be removed only from a cluster with a class",
        },
    ]
