"""The action that changes the CPU of the members, for an adapter whose `fields` have `cpu`."""

from __future__ import annotations

from common.control.admission import OperationType
from common.kube.quantity import to_millis
from common.testing.conformance.actions import members_of
from common.testing.conformance.user import User, UserAction
from common.testing.kubernetes.documents import at
from common.testing.kubernetes.pods import FakePod
from common.testing.kubernetes.resizes import resources_of

_FIRST_REQUEST = "200m"
_STEP_MILLICORES = 10


def cpu_request(pod: FakePod) -> int:
    """Return the millicores that the kubelet has given the first container."""
    return to_millis(at(pod.resources, pod.container["name"], "requests", "cpu") or 0)


def _resize(user: User) -> None:
    """Go down, because the manifest may have a limit."""
    present = to_millis(user.get("cpu") or _FIRST_REQUEST)
    user.set("cpu", f"{max(present - _STEP_MILLICORES, 1)}m")


def _leave_best_effort(user: User) -> None:
    """The first request of a pod changes its QoS class, which takes a restart."""
    if not all(any(pod.resources.values()) for pod in members_of(user)):
        user.set("cpu", _FIRST_REQUEST)
        user.session.settle()


def _is_pending(user: User) -> bool:
    return any(pod.running and pod.resources != resources_of(pod.manifest) for pod in members_of(user))


RESIZE = UserAction(
    _resize,
    (OperationType.RESIZE,),
    side_effects=(OperationType.RESTART,),
    prepare=_leave_best_effort,
    under_way=_is_pending,
)
