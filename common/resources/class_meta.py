"""Which class a resource asks for, and the metadata of one that has a class. Pure."""

from __future__ import annotations

from collections.abc import Mapping

import msgspec
from msgspec import Struct

from common.json_types import JsonDict
from common.keys import core_keys, user_keys
from common.kube.objects import ObjectMeta
from common.kube.quantity import to_bytes
from common.resources.class_record import CLASS_RECORDED, FIELD, ClassRecord

CLASS_NAME = "className"
AWAITING_CLASS = "AwaitingClass"


class Origin(Struct, frozen=True, omit_defaults=True):
    """What a cluster leaves on its resource and its PVCs, for a successor without its status.

    Users can write it, so it holds only what they could put into the spec.
    """

    name: str
    """The name of its class."""
    version: str = ""


class ClassedMeta(ObjectMeta, frozen=True, kw_only=True):
    """The metadata of a cluster with a record, which reaches every rule that way. It has the class's annotations."""

    record: ClassRecord
    own_annotations: dict[str, str]
    own_spec_json: bytes
    """The spec as it is stored."""
    filled_in: tuple[str, ...] = ()
    """The paths of that spec that the API server has defaulted."""


def with_record(meta: ObjectMeta, record: ClassRecord, own_spec_json: bytes, filled_in: tuple[str, ...]) -> ClassedMeta:
    """Return the metadata of a cluster with a record. Its own annotations win."""
    fields = {**msgspec.structs.asdict(meta), "annotations": {**record.annotations, **meta.annotations}}
    own = meta.annotations
    return ClassedMeta(**fields, record=record, own_annotations=own, own_spec_json=own_spec_json, filled_in=filled_in)


def own_metadata(meta: ObjectMeta) -> ObjectMeta:
    """Return the metadata as it is stored."""
    if not isinstance(meta, ClassedMeta):
        return meta
    fields = {name: getattr(meta, name) for name in ObjectMeta.__struct_fields__}
    return ObjectMeta(**{**fields, "annotations": meta.own_annotations})


def without_record(status: JsonDict) -> JsonDict:
    """Return the rest of a status that has a record."""
    rest = {name: value for name, value in status.items() if name not in (FIELD, "conditions")}
    conditions = [one for one in status.get("conditions") or () if one.get("type") != CLASS_RECORDED]
    return {**rest, "conditions": conditions} if conditions else rest


def recorded_origin(annotations: Mapping[str, str]) -> Origin | None:
    """Return the origin on a resource or a PVC, or None if it is missing or invalid."""
    if core_keys.CLASS_ORIGIN not in annotations:
        return None
    try:
        return msgspec.json.decode(annotations[core_keys.CLASS_ORIGIN], type=Origin)
    except msgspec.MsgspecError:
        return None


def named_class(by_annotation: bool, annotations: Mapping[str, str], spec: object) -> str | None:
    """Return the class that a user has named: "" for none, and None if nothing is said."""
    if by_annotation:
        return annotations.get(user_keys.CLASS)
    name = spec.get(CLASS_NAME) if isinstance(spec, Mapping) else None
    return name if isinstance(name, str) else None


def awaited_class(meta: ObjectMeta, named: str | None) -> str:
    """Return the class whose record a resource needs and lacks, or "". The copy of a rehearsal has a whole spec."""
    if isinstance(meta, ClassedMeta):
        return named if named and named != meta.record.name else ""
    if core_keys.REHEARSAL_UID in meta.annotations:
        return ""
    origin = recorded_origin(meta.annotations)
    return origin.name if named is None and origin is not None else named or ""


def class_field(by_annotation: bool) -> str:
    """Return the path of the field that names the class."""
    return f'metadata.annotations["{user_keys.CLASS}"]' if by_annotation else f"spec.{CLASS_NAME}"


def class_sequence(meta: ObjectMeta) -> int:
    """Return how many revisions of a class a cluster has taken."""
    return meta.record.sequence if isinstance(meta, ClassedMeta) else 0


def backups_since(meta: ObjectMeta) -> str:
    """Return the time from which a cluster's class needs a snapshot of each schedule, or "" if it needs none."""
    return meta.record.backups_since if isinstance(meta, ClassedMeta) else ""


def edit_id(meta: ObjectMeta) -> str:
    """Return the generation, extended so that a new revision of the class changes it, too."""
    sequence = class_sequence(meta)
    return f"{meta.generation}r{sequence}" if sequence else str(meta.generation)


def max_volume_bytes(meta: ObjectMeta) -> int:
    """Return the size beyond which the cluster's class lets no volume grow, or 0 if there is none."""
    return to_bytes(meta.record.limits.max_volume_size or 0) if isinstance(meta, ClassedMeta) else 0
