"""How far a restore or a rebuild is, as it stands in the cluster's record: whoever finds it can go on from there."""

from __future__ import annotations

from typing import Literal

import msgspec
from msgspec import Struct

from common.snapshot.api import S3Location
from common.workload.manifests import decode_or
from etcd_operator.observation.restore_result import SelectedSnapshot

MAX_HISTORY = 10


class SafetySnapshot(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """The snapshot of the data that a restore overwrites."""

    bucket: str = ""
    key: str = ""
    revision: int = 0
    skipped: str = ""
    """Why there is none."""


class ActiveRestore(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """A snapshot that is put back into all members."""

    id: str
    asked_by: str = ""
    """In words, for messages."""
    stage: Literal["Stopping", "Restoring"]
    chosen: SelectedSnapshot
    destination: S3Location
    members: tuple[str, ...]
    """The pods."""
    pending: tuple[str, ...] = ()
    """Those that have not answered yet. Only they may be restored."""
    bump: int | None = None
    before: int = 0
    """Revision of the cluster when it was last seen before; 0 where it did not answer."""
    old_cluster: int = 0
    """ID of the cluster before; what answers with it is not restored."""
    served_since: float = 0.0
    """Seconds since the epoch at which a quorum of the restored members first answered."""
    safety: SafetySnapshot | None = None


class ActiveRebuild(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """A cluster of one that is made of a survivor's volume."""

    id: str
    stage: Literal["Stopping", "Forcing", "Starting"]
    survivor: str
    """The pod."""
    member: int
    volume: str
    """UID of its claim."""
    before: int
    """Highest revision that was known."""
    lost: tuple[str, ...]
    """Pods whose volumes are gone."""
    after: int = 0


class FinishedRecovery(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """One that has come to its end."""

    id: str
    asked_by: str = ""
    """Empty if release 0.1.0 recorded it."""
    time: str
    source: str
    """The survivor's pod, or the snapshot's key."""
    before: int = 0
    after: int = 0
    snapshot: int = 0
    """Revision of the snapshot; after lies above it where revisions were bumped."""
    safety: SafetySnapshot | None = None


class RecoveryState(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """All that is written down of restores and rebuilds."""

    awaits: bool = False
    """The cluster is new, and starts from a snapshot that has yet to be chosen."""
    restoring: ActiveRestore | None = None
    lasting: ActiveRestore | None = None
    """One that is over, and still stands in the pods' template: a pod that goes takes its emptyDir with it."""
    rebuild: ActiveRebuild | None = None
    doubted_since: float = 0.0
    """Seconds since the epoch at which a majority was first seen to have lost its data."""
    leftovers: tuple[str, ...] = ()
    """Pods whose volumes still hold the data from before."""
    finished: tuple[FinishedRecovery, ...] = ()
    """Oldest first."""
    last_id: str = ""
    """Of the last restore that pods were told of."""

    @property
    def in_progress(self) -> bool:
        """Something is under way, or may have to begin by itself."""
        return self.awaits or bool(self.restoring or self.rebuild or self.doubted_since)

    @property
    def restored_but_not_serving(self) -> bool:
        """Members start from a snapshot, and no quorum has answered yet: a pod made anew is restored as well."""
        active = self.restoring
        return active is not None and active.stage == "Restoring" and not active.served_since

    @property
    def phase(self) -> str:
        """In one word; empty where nothing is under way."""
        if self.restoring is not None:
            return self.restoring.stage
        return "Rebuilding" if self.rebuild is not None else ""

    def is_finished(self, id_: str) -> bool:
        """It came to its end."""
        return any(f.id == id_ for f in self.finished)

    def with_finished(self, active: FinishedRecovery) -> tuple[FinishedRecovery, ...]:
        """The list with one more."""
        return (*self.finished, active)[-MAX_HISTORY:]

    @property
    def pending(self) -> str:
        """What pods are told: the restore, and who has yet to be restored."""
        active = self.restoring
        if active is not None and active.stage == "Restoring":
            return " ".join((active.id, *active.pending))
        return self.last_id


def decode_recovery_state(text: str) -> RecoveryState:
    """What cannot be read is taken as not written."""
    return decode_or(text, RecoveryState()) if text else RecoveryState()


def encode_recovery_state(progress: RecoveryState) -> str:
    """Empty where nothing ever happened."""
    return "" if progress == RecoveryState() else msgspec.json.encode(progress).decode()
