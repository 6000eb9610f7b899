"""What a look at a cluster sees of restores: who asks for one, the Jobs at work, and members that outlived a quorum."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Literal

from msgspec import Struct

from common.control.snapshots.drills import DrillsSeen
from common.snapshot.spec import Destination
from common.workload.registry import Registry
from etcd_operator.restore.outcome import Outcome

Part = Literal["choose", "rebuild", "tidy", "drill"]


class Source(Struct, frozen=True, kw_only=True):
    """Where to look for a snapshot, and for which."""

    destination: Destination
    prefix: str = ""
    key: str = ""
    before: str = ""
    """RFC 3339."""
    before_revision: int | None = None
    bump: int | None = None


class Wish(Struct, frozen=True, kw_only=True):
    """Somebody asks for a snapshot to be put back."""

    id: str
    asked_by: str
    """In words: the resource, or the field."""
    by_hand: str = ""
    """Name of the EtcdRestore, where it is one."""
    source: Source | None = None
    complaint: str = ""
    """Why there is no source; empty where there is one."""


class RunSeen(Struct, frozen=True, kw_only=True):
    """A Job of a restore."""

    name: str
    uid: str = ""
    applied: str = ""
    """The hash of what it was made from; see common.kube.compare."""
    id: str
    part: str
    pod: str = ""
    """The member's pod whose volume it works on."""
    schedule: str = ""
    """Of a drill."""
    ended_at: float = 0.0
    """Seconds since the epoch."""
    ended: bool = False
    ending: bool = False
    """It is being deleted, and goes when its pod has."""
    stranded: bool = False
    """Its pod is stuck on a dead node, so Kubernetes does not replace it."""
    succeeded: bool = False
    outcome: Outcome = Outcome()
    complaint: str = ""
    """Why it does not get on, in the kubelet's words."""

    @property
    def why(self) -> str:
        """Why it failed, in a sentence."""
        return self.outcome.message or self.outcome.reason or "the Job failed without a word"


class Survivor(Struct, frozen=True, kw_only=True):
    """A member that answers although no quorum does."""

    pod: str
    id: int
    raft_index: int
    """What it knows to be committed."""
    revision: int
    voters: frozenset[int] = frozenset()
    """IDs of those that vote, by the member list that it has; empty where it did not say."""


class RestoreSeen(Struct, frozen=True, kw_only=True):
    """All that is known of one cluster's restores."""

    wishes: tuple[Wish, ...] = ()
    """EtcdRestores that have not come to their end, oldest first."""
    runs: tuple[RunSeen, ...] = ()
    survivors: tuple[Survivor, ...] = ()
    image: str = ""
    """The operators' image."""
    registry: Registry = Registry()
    stopped: bool = False
    """The StatefulSet's controller says that no pod is wanted, and that none is left but those on dead nodes."""
    taken: Mapping[str, tuple[Destination, str]] = {}
    """Where EtcdSnapshots that succeeded went, and their keys; by their names."""
    drills: DrillsSeen = DrillsSeen()

    def run(self, id_: str, part: Part, pod: str = "") -> RunSeen | None:
        """One of its Jobs."""
        return next((r for r in self.runs if (r.id, r.part, r.pod) == (id_, part, pod)), None)
