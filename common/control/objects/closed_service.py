"""Keeps clients away from a cluster whose first start is not recorded. Pure.

Until that record is stored, a member that finds its volume empty creates new data instead of reporting a loss. The
operator may be down or paused meanwhile, so the client Service selects no pod, and no write can be lost that way.

An application can keep the Service closed for longer, such as until it has revoked the access that old data grants.
"""

from __future__ import annotations

from enum import Enum, auto

from msgspec import Struct

from common.control.plan import Condition
from common.keys import label_keys
from common.kube.objects import RawObject
from common.workload.payload import decode_spec

CLOSED_LABEL = label_keys.AWAITS_INITIAL_RESTORE
"""No pod has this label, so a Service that selects it has no endpoints."""
SERVICE_CLOSED = "ServiceClosed"


class ServiceState(Enum):
    """Whether the existing client Service can select a pod."""

    MISSING = auto()
    CLOSED = auto()
    OPEN = auto()


class _ServiceSpec(Struct, frozen=True):
    selector: dict[str, str] | None = None


def service_state(service: RawObject | None) -> ServiceState:
    """Return the state of a cached Service."""
    if service is None:
        return ServiceState.MISSING
    selector = decode_spec(service, _ServiceSpec).selector or {}
    return ServiceState.CLOSED if CLOSED_LABEL in selector else ServiceState.OPEN


def must_be_closed(state: ServiceState, *, start_recorded: bool, may_be_serving: bool) -> bool:
    """Whether the client Service must select no pod.

    An open Service stays open if the cluster may be serving: an earlier release has created it that way, and the
    operator may never have reached its members.
    """
    if start_recorded:
        return False
    return not (state is ServiceState.OPEN and may_be_serving)


def closing_selector(*, closed: bool) -> dict[str, str]:
    """Return what to add to the selector of a client Service."""
    return {CLOSED_LABEL: "true"} if closed else {}


def closed_condition(service: str, until: str = "the operator has recorded that the cluster has started") -> Condition:
    """Return Available for a cluster whose members respond behind a closed Service."""
    return Condition("Available", "False", SERVICE_CLOSED, f"Service {service} is closed to clients until {until}")
