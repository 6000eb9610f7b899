"""The storage settings that all applications share, and the PVC spec that follows from them. Pure."""

from __future__ import annotations

from typing import Annotated

import msgspec
from msgspec import Struct

from common.json_types import JsonDict, JsonMapping
from common.keys import core_keys
from common.kube.objects import ObjectMeta
from common.kube.quantity import MEBIBYTE, QuantityError, to_bytes
from common.resources.fields import ObjectName, Quantity, doc
from common.workload.manifests import decode_or_none


class VolumeSettings(Struct, rename="camel", frozen=True, kw_only=True):
    """The base of each application's `storage`, which gives `size` its default."""

    size: Quantity
    storage_class_name: Annotated[
        ObjectName | None,
        doc("StorageClass of the volumes. If unset, the default class. A change moves the data to new volumes."),
    ] = None
    volume_attributes_class_name: Annotated[
        ObjectName | None, doc("VolumeAttributesClass of the volumes. A change modifies them in place.")
    ] = None


def new_pvc_spec(settings: VolumeSettings) -> JsonDict:
    """Return the spec of a new PVC."""
    spec: JsonDict = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": settings.size}}}
    if settings.storage_class_name:
        spec["storageClassName"] = settings.storage_class_name
    if settings.volume_attributes_class_name:
        spec["volumeAttributesClassName"] = settings.volume_attributes_class_name
    return spec


class VolumeSpec(Struct, frozen=True, rename="camel", omit_defaults=True):
    """The parts of a PVC spec that an edit changes for existing members too."""

    storage_class: str
    """Empty for the default class."""
    size: int
    """In bytes."""
    attributes_class: str = ""

    @classmethod
    def of(cls, pvc_spec: JsonMapping) -> VolumeSpec:
        """Read the spec of a PVC or of a template. Raises QuantityError."""
        size = ((pvc_spec.get("resources") or {}).get("requests") or {}).get("storage")
        attributes_class = str(pvc_spec.get("volumeAttributesClassName") or "")
        return cls(pvc_spec.get("storageClassName") or "", to_bytes(size or 0), attributes_class)

    @classmethod
    def if_valid(cls, pvc_spec: JsonMapping) -> VolumeSpec | None:
        """Read a spec that has not been validated yet."""
        try:
            return cls.of(pvc_spec)
        except QuantityError:
            return None

    def __str__(self) -> str:
        return f"{self.size // MEBIBYTE}Mi" + (f" of StorageClass {self.storage_class}" if self.storage_class else "")


def created_for_annotation(volume: VolumeSpec) -> dict[str, str]:
    """Return the record of what a StatefulSet is created for. An admission policy may change its PVC template."""
    return {core_keys.CREATED_FOR_VOLUME: msgspec.json.encode(volume).decode()}


def created_for(stateful_set: ObjectMeta) -> VolumeSpec | None:
    """Return that record; None if it is missing or invalid."""
    text = stateful_set.annotations.get(core_keys.CREATED_FOR_VOLUME)
    recorded = None if text is None else decode_or_none(text, VolumeSpec)
    return recorded if recorded is not None and recorded.size else None
