"""The state of a volume move.

A PVC cannot be renamed, and binding its volume to another PVC needs access to PersistentVolumes. The data is therefore
copied twice: to a staging PVC, and from there to a new PVC with the original name.
"""

from __future__ import annotations

from typing import Annotated, Literal

import msgspec
from msgspec import UNSET, Meta, Struct, UnsetType

from common.sdk import ObservedPVC
from common.sdk.resources import prom_keys

RECORD_ANNOTATION = prom_keys.MOVE
"""On the staging PVC: its MoveRecord."""
ORIGIN_ANNOTATION = prom_keys.MOVED_FROM
"""On the new PVC: the UID of the staging PVC, and the digest of the spec that it was created with."""
APPLICATION = "prometheus-volume-move"

Phase = Literal["Checking", "Copying", "Copied", "Restored"]


def staging_name(pvc: str) -> str:
    """Return the name of the staging PVC for a replica's PVC."""
    return f"{pvc}-staging"


class MoveRecord(Struct, frozen=True, kw_only=True, rename="camel"):
    """How far the move of one replica has come."""

    pod: Annotated[str, Meta(pattern=r"-[0-9]+$")]
    pvc: str
    source_uid: str
    spec_digest: str
    """Of the PVC spec that the staging PVC was created with."""
    phase: Phase = "Checking"
    """Checking: the pod runs. Copying: it is stopped. Copied: the staging PVC has a verified copy, and the old PVC may
    be gone. Restored: the new PVC has a verified copy, and the pod may run."""
    attempt: int = 0
    """Counts the times that the pod was stopped. A copy is outdated once the pod has run again."""
    source_full: bool | UnsetType = UNSET
    """True if the pod was stopped on a full volume, where it must not start again. Otherwise it is not stored."""

    @property
    def stateful_set(self) -> str:
        """The name of the pod's StatefulSet."""
        return self.pod.rpartition("-")[0]

    def encode(self) -> str:
        """Return the value of RECORD_ANNOTATION."""
        return msgspec.json.encode(self).decode()


class ReplicaMove(Struct, frozen=True, kw_only=True):
    """The move that is in progress. A server has at most one."""

    record: MoveRecord
    staging: ObservedPVC
    current: ObservedPVC | None = None
    """The PVC that has the replica's name: the old one, the new one, or one that something else created."""
    origin: str = ""
    """Its ORIGIN_ANNOTATION."""
    pod_uid: str = ""
    """Empty if the replica has no pod."""
    pod_terminating: bool = False

    @property
    def source(self) -> ObservedPVC | None:
        """The old PVC, unless its deletion has started."""
        intact = (
            self.current is not None and self.current.uid == self.record.source_uid and not self.current.terminating
        )
        return self.current if intact else None

    @property
    def target(self) -> ObservedPVC | None:
        """The new PVC, unless its deletion has started."""
        ours = self.current is not None and self.origin.partition(" ")[0] == self.staging.uid
        return self.current if ours and self.current is not None and not self.current.terminating else None

    @property
    def is_stranded(self) -> bool:
        """Whether only the staging PVC has the data, so that the replica cannot start without a new PVC."""
        return self.record.phase == "Copied" and self.source is None

    @property
    def is_overtaken(self) -> bool:
        """Whether something else has started the replica on a new PVC before the copy to it was complete."""
        if self.record.phase != "Copied" or self.current is None or self.current.terminating or self.source:
            return False
        return self.target is None or bool(self.pod_uid)

    @property
    def stops_pod(self) -> bool:
        """Whether the pod must not run. Its StatefulSet must then not exist, since it would recreate the pod."""
        return self.record.phase in ("Copying", "Copied") and not self.is_overtaken

    @property
    def needs_room(self) -> bool:
        """Whether the pod is stopped, and would lose samples if it started on a volume as full as its old one.

        A user accepts that loss by deleting the staging PVC.
        """
        return self.stops_pod and self.record.source_full is True and not self.staging.terminating
