"""Checks the defaults of a class, which the API server stores without a schema. Pure."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain

from msgspec import Struct

from common.control.annotations.check import check_metadata
from common.features.classes.limits import allows_version
from common.json_types import JsonMapping
from common.keys import DECLARED, PREFIX, user_keys
from common.kube.objects import ObjectMeta
from common.resources.class_meta import CLASS_NAME
from common.resources.class_record import Limits
from common.resources.kind import Kind
from common.resources.validate import Fault, FieldPath, find_faults

METADATA = "metadata"
"""The key of the defaults that holds `annotations`. It is no part of a spec."""
_OWN_FIELDS = (CLASS_NAME, "paused", "hibernated")
_OWN_ANNOTATIONS = (user_keys.CLASS, user_keys.HIBERNATED, user_keys.COPY_OF, user_keys.RETIRED)
_OWN_SETTING = "Only a cluster itself can set this. Remove it"


class _Metadata(Struct):
    annotations: dict[str, str] = {}


def check_class(kind: Kind, defaults: JsonMapping, limits: Limits, section: FieldPath) -> None:
    """Raise ValueError for the first mistake in what a class says about one kind."""
    path = ("defaults", *section)
    faults = chain(
        _spec_faults(kind, defaults, path),
        _metadata_faults(kind, defaults.get(METADATA) or {}, (*path, METADATA)),
        _limit_faults(kind, defaults, limits, section),
    )
    if (fault := next(faults, None)) is not None:
        raise ValueError(f"{fault.field}: {fault.message}")


def _spec_faults(kind: Kind, defaults: JsonMapping, path: FieldPath) -> Iterator[Fault]:
    own_fields = (*_OWN_FIELDS, *(kind.classes.own_fields if kind.classes else ()))
    yield from (Fault((*path, name), _OWN_SETTING) for name in own_fields if name in defaults)
    fields = {name: value for name, value in defaults.items() if name != METADATA}
    yield from (fault for fault in find_faults(fields, kind.spec, path) if not (fault.missing or fault.warning))


def _metadata_faults(kind: Kind, metadata: JsonMapping, path: FieldPath) -> Iterator[Fault]:
    """The annotations exist only in the operator's view, so no other tool would see its own."""
    yield from find_faults(metadata, _Metadata, path)
    annotations = metadata.get("annotations") or {}
    for key, value in annotations.items():
        place = (*path, "annotations", key)
        if key in _OWN_ANNOTATIONS or (key in DECLARED and not DECLARED[key].set_by_user):
            yield Fault(place, _OWN_SETTING)
        if not key.startswith(PREFIX) or value is None:
            yield Fault(place, f"Expected an annotation of triad with a value, such as {user_keys.MAINTENANCE_WINDOWS}")
        for finding in check_metadata(kind, ObjectMeta(name="", annotations={key: value})):
            yield Fault(place, finding.message.removeprefix(f"{finding.field}: "))


def _limit_faults(kind: Kind, defaults: JsonMapping, limits: Limits, section: FieldPath) -> Iterator[Fault]:
    if (version := defaults.get("version")) and not allows_version(limits, version):
        yield Fault(("defaults", *section, "version"), "The class's own limits do not allow it. Add it to versions")
    if limits.backups_required and kind.isolate_copy is None:
        yield Fault(("limits", *section, "backupsRequired"), f"A {kind.resource.kind} has no backups. Remove it")
