"""How far a restore or a rebuild is, as it stands in the cluster's record: whoever finds it can go on from there."""

from __future__ import annotations

from typing import Literal

import msgspec
from msgspec import Struct

from common.snapshot.spec import Where
from etcd_operator.restore.outcome import Chosen

MOST_FINISHED = 10


class Safety(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """The snapshot of the data that a restore overwrites."""

    bucket: str = ""
    key: str = ""
    revision: int = 0
    skipped: str = ""
    """Why there is none."""


class Restoration(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """A snapshot that is put back into all members."""

    id: str
    asked_by: str = ""
    """In words, for messages."""
    stage: Literal["Stopping", "Restoring"]
    chosen: Chosen
    destination: Where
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
    safety: Safety | None = None


class Rebuild(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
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


class Finished(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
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
    safety: Safety | None = None


class Progress(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """All that is written down of restores and rebuilds."""

    awaits: bool = False
    """The cluster is new, and starts from a snapshot that has yet to be chosen."""
    restoring: Restoration | None = None
    lasting: Restoration | None = None
    """One that is over, and still stands in the pods' template: a pod that goes takes its emptyDir with it."""
    rebuild: Rebuild | None = None
    doubted_since: float = 0.0
    """Seconds since the epoch at which a majority was first seen to have lost its data."""
    leftovers: tuple[str, ...] = ()
    """Pods whose volumes still hold the data from before."""
    finished: tuple[Finished, ...] = ()
    """Oldest first."""
    last_id: str = ""
    """Of the last restore that pods were told of."""

    @property
    def busy(self) -> bool:
        """Something is under way, or may have to begin by itself."""
        return self.awaits or bool(self.restoring or self.rebuild or self.doubted_since)

    @property
    def unserved(self) -> bool:
        """Members start from a snapshot, and no quorum has answered yet: a pod made anew is restored as well."""
        one = self.restoring
        return one is not None and one.stage == "Restoring" and not one.served_since

    @property
    def doing(self) -> str:
        """In one word; empty where nothing is under way."""
        if self.restoring is not None:
            return self.restoring.stage
        return "Rebuilding" if self.rebuild is not None else ""

    def is_finished(self, id_: str) -> bool:
        """It came to its end."""
        return any(f.id == id_ for f in self.finished)

    def with_finished(self, one: Finished) -> tuple[Finished, ...]:
        """The list with one more."""
        return (*self.finished, one)[-MOST_FINISHED:]

    @property
    def pending(self) -> str:
        """What pods are told: the restore, and who has yet to be restored."""
        one = self.restoring
        if one is not None and one.stage == "Restoring":
            return " ".join((one.id, *one.pending))
        return self.last_id


def read(text: str) -> Progress:
    """What cannot be read is taken as not written."""
    try:
        return msgspec.json.decode(text, type=Progress) if text else Progress()
    except msgspec.MsgspecError:
        return Progress()


def written(progress: Progress) -> str:
    """Empty where nothing ever happened."""
    return "" if progress == Progress() else msgspec.json.encode(progress).decode()
