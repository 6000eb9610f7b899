"""Checks the defaults of a class, which the API server stores without a schema. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from common.json_types import JsonMapping
from common.resources.class_record import Limits
from common.resources.kind import Kind
from common.resources.validate import Fault, FieldPath, find_faults

METADATA = "metadata"
"""The key of the defaults that holds `annotations`. It is no part of a spec."""
_OWN_FIELDS = ("className", "paused")


def check_class(kind: Kind, defaults: JsonMapping, limits: Limits, section: FieldPath) -> None:
    """Raise ValueError for the first mistake in what a class says about one kind."""
    if (fault := next(_faults(kind, defaults, ("defaults", *section)), None)) is not None:
        raise ValueError(f"{fault.field}: {fault.message}")


def _faults(kind: Kind, defaults: JsonMapping, path: FieldPath) -> Iterator[Fault]:
    for name in _OWN_FIELDS:
        if name in defaults:
            yield Fault((*path, name), "Only a cluster itself can set this field. Remove it")
    fields = {name: value for name, value in defaults.items() if name != METADATA}
    yield from (fault for fault in find_faults(fields, kind.spec, path) if not (fault.missing or fault.warning))
