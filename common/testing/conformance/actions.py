"""The actions that are requested in the same way in every application."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from common.control.admission import OperationType as Type
from common.features.certificates.secret_annotations import REMOVE_PREVIOUS_CA, ROTATE_CA, ROTATION, TRUSTED_KEY_IDS
from common.kube.quantity import to_bytes
from common.kube.resource import POD, PVC, SECRET
from common.testing.conformance.faults import BAD_SETTING, FaultyProcesses
from common.testing.conformance.user import ANNOTATIONS, User, UserAction
from common.testing.kubernetes.cluster import STORAGE_CLASSES
from common.testing.kubernetes.documents import at, is_terminating
from common.testing.kubernetes.pods import FakePod
from common.testing.kubernetes.volumes import claims_of
from common.testing.kubernetes.workloads import POD_NAME
from common.text import timestamp
from common.workload.names import INSTANCE_LABEL

REQUIRED = (
    "create",
    "scale-up",
    "scale-down",
    "restart",
    "upgrade",
    "move",
    "growth",
    "snapshot",
    "restore",
    "rotate-ca",
    "hibernate",
    "resume",
    "pause",
    "close-window",
    "recreate",
    "delete-pvc",
)
OUTAGES = ("bad-edit", "hang")
"""The actions that take all members down, until the user edits the pod template."""
SCHEDULE = "*/10 * * * *"
SCHEDULE_SECONDS = 600.0
STALE_CACHE_SECONDS = 15.0
RECREATE_SECONDS = 4.0
_DISTANT_WINDOW = {"schedule": "0 0 15 * *", "duration": "1h"}


def members_of(user: User, cluster: str = "") -> list[FakePod]:
    """Return the scheduled StatefulSet pods of a cluster, by default the user's, sorted by name."""
    pods = (pod for _, pod in sorted(user.kubernetes.pods.items()))
    return [pod for pod in pods if POD_NAME in pod.labels and pod.labels.get(INSTANCE_LABEL) == (cluster or user.name)]


def standard_actions(sizes: Sequence[int], versions: Sequence[str]) -> dict[str, UserAction]:
    """Return the required actions, apart from `snapshot` and `restore`."""
    return {
        "create": UserAction(User.submit, (Type.CREATE,), creates=True),
        "scale-up": UserAction(lambda user: _advance(user, "size", sizes), (Type.SCALE_UP,)),
        "scale-down": UserAction(lambda user: _advance(user, "size", sizes[::-1]), (Type.SCALE_DOWN,)),
        "restart": UserAction(_restart, (Type.RESTART,)),
        "upgrade": UserAction(lambda user: _advance(user, "version", versions), (Type.UPGRADE,)),
        "move": UserAction(lambda user: _advance(user, "storage-class", STORAGE_CLASSES), (Type.VOLUME_MOVE,)),
        "growth": UserAction(_grow, (Type.GROWTH,)),
        "rotate-ca": UserAction(_rotate_ca, (Type.CA_ROTATION,), lift=_remove_previous_ca, lift_order=2),
        "hibernate": UserAction(_hibernate, (Type.HIBERNATE,), lift=_end_hibernation, lift_order=1),
        "resume": UserAction(_resume, (Type.RESUME,), prepare=_prepare_resume),
        "pause": UserAction(
            lambda user: user.set("paused", True),
            (Type.PAUSE,),
            lift=lambda user: user.set("paused", None),
            lift_order=-2,
        ),
        "close-window": UserAction(
            lambda user: user.set("windows", [_DISTANT_WINDOW]),
            (Type.CLOSED_WINDOW,),
            lift=lambda user: user.set("windows", None, plan=False),  # nobody runs `plan` when a window opens
            lift_order=-1,
        ),
        "recreate": UserAction(_recreate),
        "delete-pvc": UserAction(_delete_pvc, side_effects=(Type.REPAIR,), lift=_release_pvcs),
        "bad-edit": _fault(_edit_badly),
        "hang": _fault(_hang),
    }


def next_value(user: User, setting: str, values: Sequence[object]) -> object:
    """Return the value that follows the manifest's, or the last."""
    position = values.index(user.get(setting) or values[0])
    return values[min(position + 1, len(values) - 1)]


def _advance(user: User, setting: str, values: Sequence[object]) -> None:
    user.set(setting, next_value(user, setting, values))


def _restart(user: User) -> None:
    user.set("restart", timestamp(user.kubernetes.now + len(user.requests)))


def _fault(request: Callable[[User], None]) -> UserAction:
    return UserAction(request, side_effects=(Type.RESTART, Type.REPAIR), lift=_restart, lift_order=-1)


def _edit_badly(user: User) -> None:
    """A rollout stops at the first member, so the others get the bad setting through a restart of their nodes."""
    FaultyProcesses.install(user)
    user.set("restart", BAD_SETTING)
    user.session.wait(RECREATE_SECONDS)
    for pod in members_of(user):
        user.kubernetes.api.delete(POD, pod.name)


def _hang(user: User) -> None:
    processes = FaultyProcesses.install(user)
    for pod in members_of(user):
        if pod.running:
            processes.hang(pod)


def _grow(user: User) -> None:
    user.set("storage-size", f"{to_bytes(user.get('storage-size')) // 2**30 + 1}Gi")


def _rotate_ca(user: User) -> None:
    user.annotate(ROTATE_CA, user.unique("rotation"))


def _ca_annotation(user: User, name: str) -> str:
    secrets = (
        one for one in user.kubernetes.api.all(SECRET) if at(one, "metadata", "labels", INSTANCE_LABEL) == user.name
    )
    return next(filter(None, (at(secret, *ANNOTATIONS, name) for secret in secrets)), "")


def _last_rotation(user: User) -> str:
    return _ca_annotation(user, ROTATION)


def _remove_previous_ca(user: User) -> None:
    """End the overlap early."""
    requested = at(user.manifest, *ANNOTATIONS, ROTATE_CA)
    user.session.expect(lambda: "" if _last_rotation(user) == requested else "the CA is not rotated")
    user.annotate(REMOVE_PREVIOUS_CA, requested)
    user.session.expect(
        lambda: "the previous CA is still trusted" if "," in _ca_annotation(user, TRUSTED_KEY_IDS) else ""
    )


def _hibernate(user: User) -> None:
    user.set("hibernated", True)


def _resume(user: User) -> None:
    user.set("hibernated", None)


def _miss_a_snapshot(user: User) -> None:
    user.session.expect(lambda: "the cluster does not hibernate" if members_of(user) else "")
    user.session.wait(SCHEDULE_SECONDS - user.kubernetes.now % SCHEDULE_SECONDS + 10)


def _prepare_resume(user: User) -> None:
    _hibernate(user)
    _miss_a_snapshot(user)


def _end_hibernation(user: User) -> None:
    if user.get("hibernated"):
        _miss_a_snapshot(user)
        _resume(user)


def _recreate(user: User) -> None:
    if user.cluster is not None:
        user.kubernetes.api.delete(user.resource, user.name)
        user.session.wait(RECREATE_SECONDS)
        user.submit()


def _delete_pvc(user: User) -> None:
    """Delete one PVC at most, and only while another member is ready, so that the user destroys no data."""
    ready = [pod for pod in members_of(user) if pod.ready and claims_of(pod.manifest)]
    is_first = sum(request.name == "delete-pvc" for request in user.requests) == 1
    if len(ready) > 1 and is_first:
        user.session.stall_watch(PVC, STALE_CACHE_SECONDS)
        user.kubernetes.api.delete(PVC, next(iter(claims_of(ready[-1].manifest).values())))


def _release_pvcs(user: User) -> None:
    api = user.kubernetes.api
    for pod in members_of(user):
        if any(is_terminating(api.require(PVC, claim)) for claim in claims_of(pod.manifest).values()):
            api.delete(POD, pod.name)
