"""The record of the defaults that a server got when it was created. One that ran before them has none.

It is an annotation of the resource, of its StatefulSets and of its PVCs, because any of them can outlive the others.
"""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

from common.sdk import JsonDict, ObjectMeta
from common.sdk.resources import prom_keys

ANNOTATION = prom_keys.SAFE_DEFAULTS


class SafeDefaults(Struct, frozen=True, kw_only=True):
    """The defaults that apply to a server. The names of the fields are stored."""

    availability: bool = False
    """Its replicas are spread, have a disruption budget, and overlap during a rollout."""
    volume: bool = False
    """Without spec.storage, it has PVCs of the default StorageClass."""
    retention: bool = False
    """Without a limit in the spec, its data is limited by the size of its volumes."""

    def encode(self) -> str:
        """Return the value of the annotation, such as `availability,retention`."""
        return ",".join(name for name in self.__struct_fields__ if getattr(self, name)) or "none"

    @property
    def annotations(self) -> dict[str, str]:
        """The annotations of a StatefulSet or PVC. Those of a server without these defaults stay as they are."""
        return {} if self == SafeDefaults() else {ANNOTATION: self.encode()}


def recorded_defaults(annotations: Mapping[str, str]) -> SafeDefaults:
    """Return the record on an object."""
    names = annotations.get(ANNOTATION, "").split(",")
    return SafeDefaults(**{name: name in names for name in SafeDefaults.__struct_fields__})


def default_storage(size: str) -> JsonDict:
    """Return the value of spec.storage for PVCs of the default StorageClass."""
    return {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": size}}}}}


def recorded_fields(volume_size: str, meta: ObjectMeta) -> JsonDict:
    """Return the fields that the record on a resource adds to its spec."""
    return {"storage": default_storage(volume_size)} if recorded_defaults(meta.annotations).volume else {}
