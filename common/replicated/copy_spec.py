"""The spec in effect for a copy of a replicated application. Pure."""

from __future__ import annotations

from msgspec import Struct
from msgspec.structs import FieldInfo, fields

from common.features.copies.spec import isolate_cluster, isolate_metadata, nested_mapping
from common.json_types import JsonDict
from common.kube.objects import ObjectMeta

_REDEFINABLE = ("service", "common_metadata", "rehearsal")
"""An application may have had fields of these names before the core did."""


def own_fields(spec_type: type[Struct], core_type: type[Struct]) -> list[FieldInfo]:
    """Return the fields whose effect only the application knows."""
    core = {field.name: field.type for field in fields(core_type)}
    return [
        field
        for field in fields(spec_type)
        if field.name not in core or (field.name in _REDEFINABLE and field.type != core[field.name])
    ]


def isolate_copy(spec_type: type[Struct], core_type: type[Struct], spec: JsonDict, copy: ObjectMeta) -> None:
    """Isolate the core's fields in place. For its own, the application asks `ClusterObservation.is_copy`."""
    isolate_cluster(spec, copy, own_fields=[field.encode_name for field in own_fields(spec_type, core_type)])
    isolate_metadata(nested_mapping(spec, "podTemplate", "metadata"), copy)
