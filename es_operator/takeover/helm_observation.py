"""What the Helm release of a takeover's source could still delete, and the calls that protect it."""

from __future__ import annotations

from typing import ClassVar

from msgspec import Struct

from common.sdk import ObjectMeta
from common.sdk.forecast import InertCall
from common.sdk.helm import ReleaseRecord


class SharedObject(Struct, frozen=True):
    """An object of the release that the cluster needs."""

    kind: str
    name: str
    live: ObjectMeta | None = None
    """None if only its copy is left."""
    copied: bool = True
    """Whether its copy is current, or it needs none."""
    selector_keys: frozenset[str] = frozenset()


class HelmObservation(Struct, frozen=True, kw_only=True):
    """All fields are empty once no release has anything that the cluster needs."""

    holders: tuple[ReleaseRecord, ...] = ()
    """The releases that have a StatefulSet of the cluster. One whose record is damaged lists no objects."""
    unrecorded: tuple[str, ...] = ()
    """The releases that may have one: no record of them has ever been observed."""
    newly_recorded: tuple[str, ...] = ()
    objects: tuple[SharedObject, ...] = ()
    forbidden: tuple[str, ...] = ()
    """The objects that RBAC hides."""
    unowned_pods: tuple[str, ...] = ()
    """The pods that would be garbage collected with their StatefulSet."""
    owned_claims: tuple[str, ...] = ()
    """Likewise, the PVCs."""
    budgets: tuple[ObjectMeta, ...] = ()
    """The release's PodDisruptionBudgets."""
    obsolete_copies: bool = False

    @property
    def may_delete_stateful_sets(self) -> bool:
        """Whether removing a release can delete a StatefulSet of the cluster."""
        return bool(self.holders or self.unrecorded)


class AddPodOwner(InertCall, frozen=True):
    """Make the resource a second owner of these pods."""

    printed_name: ClassVar[str] = "OwnPods"

    pods: tuple[str, ...]


class LabelReleaseObject(InertCall, frozen=True):
    """Add these labels and annotations to an object."""

    printed_name: ClassVar[str] = "KeepReleaseObject"

    kind: str
    name: str
    uid: str
    labels: tuple[tuple[str, str], ...]
    annotations: tuple[tuple[str, str], ...]


class ResetSelector(InertCall, frozen=True):
    """Patch the selector of a Service. None removes a label."""

    service: str
    uid: str
    selector: tuple[tuple[str, str | None], ...]


class CopyReleaseObjects(InertCall, frozen=True):
    """Update the copies of these objects, given by kind and name, and note that these releases have a record."""

    objects: tuple[tuple[str, str], ...]
    recorded: tuple[str, ...]


class RecreateReleaseObject(InertCall, frozen=True):
    """Create an object from its copy."""

    kind: str
    name: str


class DeleteReleaseCopies(InertCall, frozen=True):
    """Delete all copies."""


HelmCall = (
    AddPodOwner | LabelReleaseObject | ResetSelector | CopyReleaseObjects | RecreateReleaseObject | DeleteReleaseCopies
)
