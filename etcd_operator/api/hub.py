"""The hub that every cluster kind converts to."""

from __future__ import annotations

from msgspec import Struct

from common.sdk import CustomResource, Refused
from etcd_operator.api.v1 import EtcdClusterSpec


class Hub(Struct, frozen=True):
    """A cluster of any API version, expressed as a v1 spec."""

    spec: EtcdClusterSpec
    not_acted_on: tuple[str, ...] = ()
    """Paths of the fields that are set but ignored."""


def hub_of(resource: CustomResource) -> Hub:
    """Convert a resource to the hub. Raises Refused if it uses an unsupported feature."""
    desired = resource.hub
    return desired if isinstance(desired, Hub) else Hub(resource.spec)


def spec_of(resource: CustomResource) -> EtcdClusterSpec | None:
    """Return the v1 spec of a resource, or None if the resource is invalid."""
    try:
        return None if resource.spec is None else hub_of(resource).spec
    except Refused:
        return None
