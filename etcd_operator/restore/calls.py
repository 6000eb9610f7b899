"""Live looks that a restore rests on, as steps before the one that writes it down. They change nothing."""

from __future__ import annotations

from common.control.plan import Call


class RestoreCall(Call, frozen=True):
    """One of them."""


class ConfirmRestore(RestoreCall, frozen=True):
    """Nothing is known of this restore yet, and no other one is under way."""

    id: str


class ConfirmStopped(RestoreCall, frozen=True):
    """No pod is wanted, and none is left but a minority on dead nodes."""

    id: str


class ConfirmLoss(RestoreCall, frozen=True):
    """The new volumes of these voters are empty, no quorum answers, and stopping the pods releases no PVC."""

    lost: tuple[str, ...]


class ConfirmVolume(RestoreCall, frozen=True):
    """The survivor's claim is the one that it was chosen for."""

    pod: str
    uid: str
