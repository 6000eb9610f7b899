"""Copies incremental snapshots. Towards a collector in the target, a copy is a writer like any other."""

from __future__ import annotations

import time
from functools import partial

from common.sdk import Failure
from common.sdk.jobs import MANIFEST_SUFFIX, Check, Copier, Manifest, StoredSnapshot
from common.sdk.storage import (
    CHECKSUM_MISMATCH,
    ENCRYPTED_SUFFIX,
    OBJECT_ARCHIVED,
    OBJECT_MISSING,
    Ignoring,
    Storage,
    StoredObject,
    in_parallel,
    transfer_slot,
)
from prom_operator.backup.jobs.blocks.index import INDEX_SUFFIX, BlockFile, decode_index, read_index_body
from prom_operator.backup.jobs.blocks.store import BlockStore, checked_file, folder_of
from prom_operator.backup.jobs.blocks.upload import extend_locks, require_files
from prom_operator.backup.jobs.blocks.verify import drain


class BlockCopy:
    """One run. It copies one snapshot at a time, and reads each object back once."""

    def __init__(self, copier: Copier) -> None:
        self._copier = copier
        self._committed: dict[str, dict[str, float]] = {}
        self._verified: set[str] = set()

    def transfer(self, snapshot: StoredSnapshot, manifest: Manifest) -> Check:
        """Copy and verify all of a snapshot but its manifest. Raises Failure."""
        copier = self._copier
        key = copier.moved(manifest.key)
        folder = folder_of(key)
        body = read_index_body(copier.source, manifest)
        index = decode_index(manifest.key, body)
        if folder not in self._committed:
            self._committed[folder] = _commit_times(copier.target, folder)
        copier.record(manifest.key, body)
        read_index_body(copier.target, copier.manifest(manifest))

        source = BlockStore(copier.source, folder_of(manifest.key))
        target = BlockStore.for_writing(copier.target, folder, index, time.time())
        pending = [file for file in index.files if not self._is_verified(folder, file, target.objects(file))]
        list(in_parallel(partial(self._copy_file, source, target), pending))
        require_files(copier.target, folder, index)
        message = f"{manifest.size} bytes in {len(index.files)} files, {len(pending)} of them new"
        if warning := extend_locks(target, key, index.files, time.time()):
            copier.warnings.append(warning)
        return Check(snapshot.name, "OK", f"{message}. {warning}" if warning else message)

    def _is_verified(self, folder: str, file: BlockFile, objects: list[StoredObject]) -> bool:
        """A killed run may have left an object that it had not read back."""
        committed = self._committed[folder].get(file.name, float("-inf"))
        return bool(objects) and (objects[0].key in self._verified or objects[0].modified <= committed)

    def _copy_file(self, source: BlockStore, target: BlockStore, file: BlockFile) -> None:
        present = target.objects(file)
        key = present[0].key if present else self._copy_object(source, target, file)
        try:
            with transfer_slot(file.size):
                drain(checked_file(target.bucket, key, file))
        except Failure as failed:
            if failed.reason != CHECKSUM_MISMATCH:
                raise
            self._copier.discard(key)
            raise Failure(CHECKSUM_MISMATCH, f"The copy of {file.path} is damaged; verify the original") from None
        self._verified.add(key)

    def _copy_object(self, source: BlockStore, target: BlockStore, file: BlockFile) -> str:
        for stored in source.objects(file):
            key = target.new_key(file, ENCRYPTED_SUFFIX if stored.key.endswith(ENCRYPTED_SUFFIX) else "")
            if self._copier.object(stored.key, stored.size, key):
                return key
        raise source.absent(file)


def _commit_times(bucket: Storage, folder: str) -> dict[str, float]:
    """Return for the name of each file when the last manifest of a snapshot with that file was written."""
    times: dict[str, float] = {}
    for stored in sorted(bucket.scan(f"{folder}/", recursive=False), key=lambda stored: stored.modified):
        if stored.key.endswith(INDEX_SUFFIX + MANIFEST_SUFFIX):
            key = stored.key.removesuffix(MANIFEST_SUFFIX)
            with Ignoring(OBJECT_MISSING, CHECKSUM_MISMATCH, OBJECT_ARCHIVED):
                times |= {file.name: stored.modified for file in decode_index(key, bucket.read(key)).files}
    return times
