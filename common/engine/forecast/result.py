"""What an edit does to pods and data by the time the operator has finished with it."""

from __future__ import annotations

import msgspec

from common.control.admission import OperationStatus
from common.control.plan import Reason, SpecFinding


class Restart(msgspec.Struct, frozen=True):
    """A running pod that is replaced by one of the same name."""

    pod: str
    why: str
    wave: int
    """Waves run in order, starting at 1. The pods of one wave restart together, or in no fixed order."""


class Resize(msgspec.Struct, frozen=True, rename="camel"):
    """A running pod that gets new resources in place. It is restarted if Kubernetes refuses that."""

    pod: str
    restart_loses_data: bool = False


class DataLoss(msgspec.Struct, frozen=True):
    """Stored data that is deleted or overwritten."""

    kind: str
    """PersistentVolumeClaim; Pod, for an emptyDir; or the cluster's kind, for part of its contents."""
    name: str
    why: str
    replicated: bool = False
    """Whether the cluster keeps this data on other members, or its successor restores it."""


class UncheckedSelection(msgspec.Struct, frozen=True):
    """A resource that may or may not be selected."""

    subject: tuple[str, str, str]
    """Its kind, namespace and name."""
    field: str
    """The path of the selector."""
    message: str


class Forecast(msgspec.Struct, frozen=True, rename="camel"):
    """The effects of an edit."""

    restarts: tuple[Restart, ...] = ()
    added: tuple[str, ...] = ()
    """New pods."""
    removed: tuple[str, ...] = ()
    """Pods that are deleted for good, in order."""
    data_loss: tuple[DataLoss, ...] = ()
    messages: tuple[str, ...] = msgspec.field(default=(), name="notes")
    """Other effects, as sentences: expanded or retained PVCs, downtime, fields without effect."""
    blocked: Reason | None = None
    """Why the operator would accept the edit but not carry it out now."""
    unknown: tuple[str, ...] = ()
    """What could not be determined, and why. A gate fails on these, because an effect may be missing."""
    findings: tuple[SpecFinding, ...] = ()
    """What the operator reports about the spec, and about the resources that it selects."""
    selected: frozenset[tuple[str, str, str]] = frozenset()
    """The kind, namespace and name of those resources."""
    deferred_until: str = ""
    """When the maintenance window opens that some of these effects wait for."""
    waits: tuple[OperationStatus, ...] = ()
    """The operations that would have to wait for another one."""
    resizes: tuple[Resize, ...] = ()
    unchecked: tuple[UncheckedSelection, ...] = ()

    def with_notes_of(self, other: Forecast) -> Forecast:
        """Add the messages and the unknown effects of another forecast."""
        messages = tuple(dict.fromkeys((*self.messages, *other.messages)))
        unknown = tuple(dict.fromkeys((*self.unknown, *other.unknown)))
        return msgspec.structs.replace(self, messages=messages, unknown=unknown)
