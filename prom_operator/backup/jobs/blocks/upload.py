"""Stores an incremental snapshot: first its index, then the files that the bucket lacks."""

from __future__ import annotations

import hashlib
import logging
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime

import msgspec

from common.sdk import Failure, timestamp
from common.sdk.jobs import Manifest, UploadRequest
from common.sdk.storage import OBJECT_LOCKED, HashingStream, Storage, encrypt, key_suffix, part_bytes_for
from prom_operator.backup.jobs.archive import CHUNK_BYTES
from prom_operator.backup.jobs.blocks.index import INDEX_SUFFIX, Block, BlockFile, BlockIndex, digest_of
from prom_operator.backup.jobs.blocks.store import BlockStore
from prom_operator.backup.jobs.tsdb import CHANGED, LOG_FILE, DataFile, Tsdb

log = logging.getLogger(__name__)

MUTABLE_FILES = ("/meta.json", "/tombstones")
"""Deleting series rewrites these under the same ULID."""


class BlockUpload:
    """One run. Its methods raise Failure, and leave what was uploaded for the next run."""

    def __init__(self, bucket: Storage, request: UploadRequest, tsdb: Tsdb, logs: Sequence[DataFile]) -> None:
        self._bucket = bucket
        self._request = request
        self._tsdb = tsdb
        self._logs = logs
        self._sources = {file.name: file for file in (*tsdb.block_files, *logs)}
        self._recipients = bucket.keyring.recipients()
        # Files are stored again after a rotation. Otherwise new snapshots would still need the previous key.
        keys = (sorted(self._recipients), request.place.encryption, request.place.kms_key_id)
        self._key_id = hashlib.sha256(msgspec.json.encode(keys)).hexdigest()[:16]
        self.uploaded_bytes = 0
        self.warning = ""

    def run(self, label: str, moment: float) -> Manifest:
        """Store the snapshot. Its manifest is returned, but not yet written."""
        bucket = self._bucket
        folder = self._request.prefix
        key = f"{folder}/{datetime.fromtimestamp(moment, UTC):%Y%m%dT%H%M%SZ}-{label}{INDEX_SUFFIX}"
        index = self._describe(BlockStore(bucket, folder, online=True))
        body = msgspec.json.encode(index)
        if not bucket.write(key, body, only_new=True) and bucket.read(key) != body:
            raise Failure(CHANGED, f"Another run has started {key} in the same second")
        self.uploaded_bytes = len(body)

        store = BlockStore.for_writing(bucket, folder, index, moment)
        missing = store.missing(index)
        log.info("Uploading blocks", extra={"key": key, "files": len(missing), "bytes": sum(f.size for f in missing)})
        for file in missing:
            self._upload(file, store.new_key(file, key_suffix(self._recipients)))
        require_files(bucket, folder, index)
        self.warning = extend_locks(store, key, index.files, moment)
        return Manifest(
            key=key,
            time=timestamp(moment),
            size=sum(file.size for file in index.files),
            sha256="",
            index=digest_of(body),
            owner=self._request.owner,
            schedule=self._request.schedule,
            recipients=self._recipients or msgspec.UNSET,
            volume_bytes=self._request.volume_bytes or msgspec.UNSET,
        )

    def _describe(self, store: BlockStore) -> BlockIndex:
        files: dict[str, list[BlockFile]] = {}
        for source in self._tsdb.block_files:
            file = self._describe_file(store, source)
            files.setdefault(file.path.partition("/")[0], []).append(file)
        blocks = (
            Block(ulid=meta.ulid, min_time=meta.min_time, max_time=meta.max_time, files=tuple(files[meta.ulid]))
            for meta in self._tsdb.blocks
        )
        logs = (self._describe_file(store, source) for source in self._logs)
        return BlockIndex(version=2, blocks=tuple(blocks), logs=tuple(logs))

    def _describe_file(self, store: BlockStore, source: DataFile) -> BlockFile:
        is_mutable = source.name.endswith(MUTABLE_FILES) or LOG_FILE.fullmatch(source.name)
        sha256 = None if is_mutable else store.known_sha256(source.name, source.size, self._key_id)
        if sha256 is None:
            digest = hashlib.sha256()
            for chunk in source.read():
                digest.update(chunk)
            sha256 = digest.hexdigest()
        return BlockFile(path=source.name, size=source.size, sha256=sha256, key_id=self._key_id)

    def _upload(self, file: BlockFile, key: str) -> None:
        chunks = encrypt(self._read_unchanged(file), self._recipients)
        try:
            if file.size > CHUNK_BYTES:
                self.uploaded_bytes += self._bucket.upload(key, chunks, part_bytes_for(file.size))
            else:
                body = b"".join(chunks)
                self._bucket.write(key, body, content_type="application/octet-stream")
                self.uploaded_bytes += len(body)
        except Failure as failed:
            # An immutable container refuses the file if a concurrent run has stored it.
            if failed.reason != OBJECT_LOCKED or self._bucket.size(key) is None:
                raise

    def _read_unchanged(self, file: BlockFile) -> Iterator[bytes]:
        hashed = HashingStream(self._sources[file.path].read())
        yield from hashed
        if hashed.sha256 != file.sha256:
            raise Failure(CHANGED, f"{file.path} changed while it was being read")


def require_files(bucket: Storage, folder: str, index: BlockIndex) -> None:
    """Raise Failure unless the bucket now lists every file of a snapshot with its size."""
    store = BlockStore(bucket, folder)
    if missing := store.missing(index):
        raise store.absent(missing[0])


def extend_locks(store: BlockStore, key: str, files: Sequence[BlockFile], now: float) -> str:
    """Lock the files that a snapshot shares with earlier ones for as long as its index. Return a warning otherwise."""
    try:
        lock = store.bucket.lock(key, now)
        shared = [stored for file in files for stored in store.objects(file)[:1]]
        if lock is None or lock.kind == "legal hold" or not shared:
            return ""
        if lock.kind == "unreadable":
            raise Failure(OBJECT_LOCKED, "Its lock cannot be read")
        for stored in shared:
            current = store.bucket.lock(stored.key, now)
            if current is None or current.until < lock.until:
                store.bucket.extend_lock(stored.key, lock)
    except Failure as failed:
        problem = f"The blocks of {key} may lose their lock before it does"
        return f"{OBJECT_LOCKED}: {problem}; allow s3:GetObjectRetention and s3:PutObjectRetention. {failed.message}"
    return ""
