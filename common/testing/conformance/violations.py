"""The invariants, and the checks that belong to each."""

from __future__ import annotations

from enum import Enum

INVARIANTS = {
    1: "No acknowledged write is lost",
    2: "No volume is deleted that the spec retains",
    3: "At most one disruptive operation is under way, and only when it is allowed",
    4: "Ready means that the cluster has its data and matches its spec",
    5: "The cluster converges, or names a remedy that works",
    6: "Nothing more destructive happens than `triad plan` predicted",
    7: "The reported operations are those that happen",
    8: "A rehearsal harms nothing, leaves nothing, and passes only if it has happened",
    9: "A copy gets no traffic, identity or storage of its original, and sends nothing to the original's neighbors",
}


class Check(Enum):
    """One way to violate an invariant: its number, and what happened."""

    WRITE_LOST = 1, "writes are lost"
    VOLUME_DELETED = 2, "a retained volume is deleted"
    TERMINATING_PVC = 2, "a pod is stopped although its PVC is being deleted"
    TWO_DOWN = 3, "a member is stopped while another is down"
    STOP_IN_SNAPSHOT = 3, "a member is stopped during a snapshot"
    STOP_IN_RESTORE = 3, "a member is stopped during a restore"
    TWO_RESTORES = 3, "two restores run at once"
    CLOSED_WINDOW = 3, "a member is disrupted outside the maintenance windows"
    PAUSED = 3, "a paused cluster is changed"
    MIXED_VERSIONS = 3, "the cluster hibernates in the middle of an upgrade"
    HIBERNATED = 3, "a member of a hibernated cluster starts"
    SNAPSHOT_FAILED = 3, "a snapshot fails"
    FALSE_READY = 4, "the cluster is reported as ready"
    STUCK = 5, "the cluster does not converge"
    RUN_FAILED = 5, "a snapshot, restore or rehearsal fails"
    UNPREDICTED = 6, "an effect was not predicted"
    UNREPORTED = 7, "an operation is not reported"
    UNKNOWN_OPERATION = 7, "an operation is reported that the suite does not cover"
    STILL_REPORTED = 7, "an operation is reported at rest"
    ORIGINAL_HARMED = 8, "a rehearsal reaches beyond its copy"
    COPY_EXPOSED = 8, "a pod of a rehearsal is not isolated by a NetworkPolicy"
    COPY_LEFT = 8, "the copy outlives its rehearsal"
    FALSE_PASS = 8, "a rehearsal passes"
    NOT_REHEARSED = 8, "an upgrade starts before its rehearsal has passed"
    COPY_NOT_ISOLATED = 9, "a restored copy is not isolated"


class Violation(AssertionError):
    """An invariant does not hold."""

    def __init__(self, check: Check, detail: str) -> None:
        number, summary = check.value
        super().__init__(f"{check.name}: {summary}: {detail} (invariant {number}: {INVARIANTS[number]})")
        self.check = check
