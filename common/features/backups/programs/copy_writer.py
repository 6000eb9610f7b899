"""Copies single objects, and the owner and lineage of a folder, to a prefix that it has claimed."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Iterator
from contextlib import suppress

import msgspec

from common.features.backups.lineage.earlier_formats import derived_branches
from common.features.backups.lineage.graph import Lineage
from common.features.backups.lineage.model import Branch, Inventory, OwnerRecord
from common.features.backups.lineage.ownership import Claim, judge_claim
from common.features.backups.lineage.store import OWNER_MARKER, read_branches, read_owner, record_branch
from common.features.backups.programs.cleanup import abort_uploads
from common.features.backups.programs.copy_marker import CopyMarker
from common.storage.failure import (
    ACCESS_DENIED,
    OBJECT_ARCHIVED,
    OBJECT_LOCKED,
    OBJECT_MISSING,
    PREFIX_TAKEN,
    Failure,
    Ignoring,
)
from common.storage.runtime.termination import Terminated
from common.storage.transfer.parallel import transfer_slot
from common.storage.transfer.storage import PART_BYTES, Storage, part_bytes_for

log = logging.getLogger(__name__)
COPY_DIFFERS = "CopyDiffers"


class CopyWriter:
    """Its methods take the source's keys, raise Failure, and may be called from several threads."""

    def __init__(self, source: Storage, prefix: str, target: Storage, target_prefix: str) -> None:
        self.source = source
        self.prefix = prefix
        self.target = target
        self.target_prefix = target_prefix
        self.marker = CopyMarker(target, target_prefix, f"{source.name}/{prefix}")
        self.branches: list[Branch] = []
        """The lineage records that `owner` has found on both sides."""
        self.copied = self.present = self.size = 0
        self.stopped = False
        """Set it to abort the uploads of other threads, which no signal interrupts."""
        self._counting = threading.Lock()

    def moved(self, key: str) -> str:
        """Return the target's key for a key or folder of the source."""
        return (self.target_prefix + (key.removeprefix(self.prefix) if self.prefix else f"/{key}")).strip("/")

    def claim(self, *, scheduled: bool = False) -> None:
        """Mark an empty prefix as this source's copy, or check that it already is."""
        self.marker.claim(scheduled=scheduled)

    def count(self, *, copied: int = 0, present: int = 0, size: int = 0) -> None:
        """Add to the totals of the report."""
        with self._counting:
            self.copied += copied
            self.present += present
            self.size += size

    def owner(self, folder: str) -> None:
        """Copy a folder's owner and lineage, unless the copy belongs to a cluster that this owner did not succeed."""
        key = f"{folder}/{OWNER_MARKER}".lstrip("/")
        ours = _owner(self.source, key)
        theirs = _owner(self.target, self.moved(key))
        records = read_branches(self.source, folder)
        copied = read_branches(self.target, self.moved(folder))
        if theirs is not None and not (ours is not None and self._continues(ours, theirs, [*records, *copied])):
            problem = f"{self.target.name}/{self.moved(folder)} belongs to cluster {theirs} ({theirs.uid})"
            raise Failure(PREFIX_TAKEN, f"{problem}, which does not own the original; copy to an empty prefix")
        changed = ours is not None and ours != theirs
        if changed and theirs is not None:
            records += derived_branches(theirs, copied)
        for record in records:
            if record not in copied:
                record_branch(self.target, self.moved(folder), record)
        self.branches += (*records, *copied)
        if changed:
            with Ignoring(OBJECT_LOCKED, OBJECT_ARCHIVED):
                self.target.write(self.moved(key), msgspec.json.encode(ours))

    def _continues(self, ours: OwnerRecord, theirs: OwnerRecord, branches: list[Branch]) -> bool:
        if theirs.uid in (ours.predecessors or ()):
            return True
        claim = judge_claim(theirs, branches, Branch(owner=ours))
        if claim is Claim.RETURNED:
            # Unless the original still runs, the successor has taken over the copy, and may write to it.
            return bool(ours.reclaimed) or self.marker.scheduled
        # A test in another Kubernetes cluster has a backup volume of its own, but copies it to the same place.
        lineage = Lineage(Inventory(branches=tuple(branches)), owners=[theirs, ours])
        return claim is not None or (self.marker.scheduled and lineage.may_be_test(theirs, ours))

    def object(self, key: str, size: int, target_key: str = "") -> bool:
        """Copy an object as it is stored, unless the target has it. Return False if it was deleted meanwhile."""
        target_key = target_key or self.moved(key)
        found = self.target.size(target_key)
        if found == size:
            self.count(present=1)
            return True
        if found is not None and (found > size or not self._is_claimed(target_key)):
            raise self.differs(target_key)
        return self.upload(key, size, target_key)

    def upload(self, key: str, size: int, target_key: str) -> bool:
        """Like `object`, for a caller that has listed the target. It replaces what is there."""
        if size >= PART_BYTES:
            log.info("Copying", extra={"key": key, "bytes": size})
        try:
            with transfer_slot(size):
                written = self.target.upload(target_key, self._stream(key), part_bytes_for(size))
        except Failure as failed:
            if self._is_complete(target_key, size):  # a simultaneous copy finished first, and aborted this upload
                self.count(present=1)
                return True
            if failed.reason != OBJECT_MISSING or self.source.size(key) is not None:
                raise
            return False
        if size >= PART_BYTES:
            self._abort_other_uploads(target_key)
        self.count(copied=1, size=written)
        return True

    def record(self, key: str, body: bytes) -> None:
        """Write a small object, unless the target has it."""
        key = self.moved(key)
        if self.target.size(key) is None and self.target.write(key, body, only_new=True):
            self.count(copied=1)
        elif self.target.read(key) == body:
            self.count(present=1)
        else:
            raise self.differs(key)

    def mirror(self, folder: str) -> None:
        """Copy a folder of small records that the source overwrites. An immutable container keeps their first state."""
        for stored in self.source.scan(folder):
            key = self.moved(stored.key)
            with Ignoring(OBJECT_MISSING):
                body = self.source.read(stored.key) if stored.size else b""
                if body and (self.target.size(key) is None or self.target.read(key) != body):
                    with Ignoring(OBJECT_LOCKED, OBJECT_ARCHIVED):
                        self.target.write(key, body)

    def discard(self, target_key: str) -> bool:
        """Delete an object that failed its verification, so that the next run copies it. Return whether it is gone."""
        with Ignoring(ACCESS_DENIED):
            return self._is_claimed(target_key) and self.target.delete_unless_locked(target_key, time.time()) is None
        return False

    def differs(self, target_key: str) -> Failure:
        """Return the failure for an object that the target has with other contents."""
        remedy = "verify both, and delete the copy if the original is intact"
        return Failure(COPY_DIFFERS, f"{self.target.name}/{target_key} differs from its original; {remedy}")

    def _is_claimed(self, target_key: str) -> bool:
        """Legacy keys can lie next to the prefix."""
        return target_key.startswith(f"{self.target_prefix}/".lstrip("/"))

    def _stream(self, key: str) -> Iterator[bytes]:
        for chunk in self.source.stream(key):
            if self.stopped:
                raise Terminated
            yield chunk

    def _is_complete(self, key: str, size: int) -> bool:
        with suppress(Failure):  # the upload's own error says more
            return self.target.size(key) == size
        return False

    def _abort_other_uploads(self, key: str) -> None:
        """Discard the parts of killed runs. A running upload looks the same, so the object must be complete first."""
        abort_uploads(self.target, key, time.time(), lambda found: found == key)


def _owner(storage: Storage, key: str) -> OwnerRecord | None:
    return None if storage.size(key) is None else read_owner(storage, key)
