"""What every version is converted to: the wish in v1's words, and what those words leave out."""

from __future__ import annotations

from msgspec import Struct

from common.control.plan import Refused
from common.resources.kind import CustomResource
from etcd_operator.api.v1 import EtcdClusterSpec


class Hub(Struct, frozen=True):
    """A resource of any version."""

    spec: EtcdClusterSpec
    not_acted_on: tuple[str, ...] = ()
    """Fields that were set and that nothing is done about, as paths."""


def hub_of(resource: CustomResource) -> Hub:
    """The wish of a resource. Raises Refused for what cannot be served."""
    desired = resource.hub
    return desired if isinstance(desired, Hub) else Hub(resource.spec)


def spec_of(resource: CustomResource) -> EtcdClusterSpec | None:
    """The same for those who only look on; None where a person has to mend the resource first."""
    try:
        return None if resource.spec is None else hub_of(resource).spec
    except Refused:
        return None
