"""Decodes the spec or data of a cached object, which stays raw JSON until it is needed. Pure."""

from __future__ import annotations

import msgspec
from msgspec import Raw, Struct

from common.kube.objects import PodSpec, RawObject


class TemplateMeta(Struct, frozen=True):
    """The metadata of a pod or PVC template."""

    name: str = ""
    labels: dict[str, str] = {}
    annotations: dict[str, str] = {}


class PodTemplate(Struct, frozen=True):
    """The metadata and containers of a pod template."""

    metadata: TemplateMeta = TemplateMeta()
    spec: PodSpec = PodSpec()


class WorkloadSpec(Struct, rename="camel", frozen=True):
    """The spec of a StatefulSet or Deployment."""

    replicas: int = 1
    pod_management_policy: str = ""
    template: PodTemplate = PodTemplate()


def decode_spec[T](found: RawObject, type_: type[T]) -> T:
    """Decode an object's spec. A missing one counts as empty."""
    return msgspec.json.decode(found.spec if isinstance(found.spec, Raw) else b"{}", type=type_)


def stored_data(found: RawObject | None) -> dict[str, str]:
    """Return the data of a ConfigMap, or the encoded data of a Secret. It is empty if there is no such object."""
    data = found.data if found is not None and isinstance(found.data, Raw) else b"{}"
    return msgspec.json.decode(data, type=dict[str, str] | None) or {}
