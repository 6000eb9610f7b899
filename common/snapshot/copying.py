"""Copies backups to another destination. It adds objects only to a prefix that it has claimed, and deletes none."""

from __future__ import annotations

import logging
import time
from collections.abc import Iterable, Iterator
from contextlib import suppress

import msgspec

from common.snapshot.catalog import encode_manifest, read_manifest_at
from common.snapshot.failure import OBJECT_MISSING, PREFIX_TAKEN, Failure
from common.snapshot.lineage.model import OwnerRecord
from common.snapshot.lineage.store import OWNER_MARKER, read_owner
from common.snapshot.listing import COMPLETE, StoredSnapshot
from common.snapshot.manifest import MANIFEST_SUFFIX, Manifest
from common.snapshot.report import Check
from common.snapshot.storage import PART_BYTES, Storage, part_bytes_for

log = logging.getLogger(__name__)
COPY_MARKER = ".copy.json"
"""The object that records of which source a prefix is the copy."""
COPY_DIFFERS = "CopyDiffers"


class Copier:
    """One run from a prefix to another. Its methods take the source's keys, and raise Failure."""

    def __init__(self, source: Storage, prefix: str, target: Storage, target_prefix: str) -> None:
        self.source, self.prefix, self.target, self.target_prefix = source, prefix, target, target_prefix
        self.copied = self.present = self.size = 0
        self.keys: set[str] = set()
        """The target's keys of the source's snapshots. Older ones in the target are not verified again."""

    def moved(self, key: str) -> str:
        """Return the target's key for a key or folder of the source."""
        return (self.target_prefix + (key.removeprefix(self.prefix) if self.prefix else f"/{key}")).strip("/")

    def claim(self) -> None:
        """Mark an empty prefix as this source's copy, or check that it already is."""
        folder = f"{self.target_prefix}/".lstrip("/")
        key, body = folder + COPY_MARKER, msgspec.json.encode({"source": f"{self.source.name}/{self.prefix}"})
        if self.target.size(key) is None and next(self.target.scan(folder), None) is None:
            self.target.write(key, body, only_new=True)
        if self.target.size(key) is None or self.target.read(key) != body:
            problem = f"{self.target.name}/{folder} has objects that are not a copy of {self.source.name}/{self.prefix}"
            raise Failure(PREFIX_TAKEN, f"{problem}; copy to an empty prefix")

    def owner(self, folder: str) -> None:
        """Copy a folder's owner record, unless a cluster that was restored from the copy now writes there."""
        key = f"{folder}/{OWNER_MARKER}".lstrip("/")
        ours, theirs = _owner(self.source, key), _owner(self.target, self.moved(key))
        if theirs is not None and not (ours and (ours.is_same(theirs) or theirs.uid in (ours.predecessors or ()))):
            problem = f"Cluster {theirs} ({theirs.uid}) has taken over {self.target.name}/{self.moved(folder)}"
            raise Failure(PREFIX_TAKEN, f"{problem}; copy to an empty prefix")
        if ours is not None and (theirs is None or theirs.uid != ours.uid):
            self.target.write(self.moved(key), msgspec.json.encode(ours))

    def object(self, key: str, size: int, target_key: str = "") -> bool:
        """Copy an object as it is stored, unless the target has it. Return False if it was deleted meanwhile."""
        target_key = target_key or self.moved(key)
        found = self.target.size(target_key)
        if found == size:
            self.present += 1
            return True
        # A smaller one was copied while Elasticsearch was writing it. Legacy keys can lie next to the claimed prefix.
        if found is not None and (found > size or not target_key.startswith(f"{self.target_prefix}/")):
            raise self._differs(target_key)
        if size >= PART_BYTES:
            log.info("Copying", extra={"key": key, "bytes": size})
        try:
            self.size += self.target.upload(target_key, self.source.stream(key), part_bytes_for(size))
        except Failure as failed:
            if self._is_complete(target_key, size):  # a simultaneous copy finished first, and aborted this upload
                self.present += 1
                return True
            if failed.reason != OBJECT_MISSING or self.source.size(key) is not None:
                raise
            return False
        if size >= PART_BYTES:
            self._abort_other_uploads(target_key)
        self.copied += 1
        return True

    def record(self, key: str, body: bytes) -> None:
        """Write a small object, unless the target has it."""
        key = self.moved(key)
        if self.target.size(key) is None and self.target.write(key, body, only_new=True):
            self.copied += 1
        elif self.target.read(key) == body:
            self.present += 1
        else:
            raise self._differs(key)

    def manifest(self, manifest: Manifest) -> Manifest:
        """Return a manifest as the target has it."""
        return msgspec.structs.replace(manifest, key=self.moved(manifest.key))

    def snapshots(self, newest_first: Iterable[StoredSnapshot]) -> Iterator[Check]:
        """Copy snapshots, each before its manifest. Yield a check for each one that is corrupt."""
        snapshots = list(newest_first)[::-1]
        for folder in sorted({snapshot.key.rpartition("/")[0] for snapshot in snapshots}):
            if folder.startswith(self.prefix):
                self.owner(folder)
        for snapshot in snapshots:
            manifest = read_manifest_at(self.source, snapshot.key + MANIFEST_SUFFIX)
            if snapshot.state != COMPLETE:
                yield Check(snapshot.name, "Failed", "Not copied: the original does not have the size in its manifest")
            elif self.object(snapshot.key, snapshot.size or 0):
                self.keys.add(self.moved(snapshot.key))
                if manifest is not None:
                    self.record(snapshot.key + MANIFEST_SUFFIX, encode_manifest(self.manifest(manifest)))

    def _is_complete(self, key: str, size: int) -> bool:
        with suppress(Failure):  # the upload's own error says more
            return self.target.size(key) == size
        return False

    def _abort_other_uploads(self, key: str) -> None:
        """Discard the parts of killed runs. A running upload looks the same, so the object must be complete first."""
        with suppress(Failure):  # not every server lists uploads
            for found, upload in self.target.unfinished(key, time.time()):
                if found == key:
                    self.target.abort(key, upload)

    def _differs(self, key: str) -> Failure:
        remedy = "verify both, and delete the copy if the original is intact"
        return Failure(COPY_DIFFERS, f"{self.target.name}/{key} differs from its original; {remedy}")


def _owner(storage: Storage, key: str) -> OwnerRecord | None:
    return None if storage.size(key) is None else read_owner(storage, key)
