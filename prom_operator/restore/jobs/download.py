"""Downloads the blocks and logs that a restore has chosen, from snapshots of either format."""

from __future__ import annotations

import logging
import shutil
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from msgspec.structs import replace

from common.sdk import Failure
from common.sdk.jobs import Manifest, hold_snapshot
from common.sdk.recovery import TimeRange
from common.sdk.storage import CHECKSUM_MISMATCH, VOLUME_TOO_SMALL, HashingStream, Storage
from prom_operator.backup.job_results import RestoredPart
from prom_operator.backup.jobs.archive import unpack, write_file
from prom_operator.backup.jobs.blocks.index import (
    Block,
    BlockFile,
    BlockIndex,
    decode_index,
    is_incremental,
    read_index_body,
)
from prom_operator.backup.jobs.blocks.store import BlockStore, folder_of
from prom_operator.backup.jobs.coverage import overlap
from prom_operator.backup.jobs.tsdb import NOT_BLOCKS, BlockMeta, decode_meta
from prom_operator.backup.jobs.wal.merge import merge_heads
from prom_operator.restore.jobs.volume import TargetVolume

log = logging.getLogger(__name__)
BlockFilter = Callable[[BlockMeta], bool]


class Download(NamedTuple):
    """What a restore takes from one snapshot."""

    bucket: Storage
    manifest: Manifest
    ranges: tuple[TimeRange, ...] = ()
    """Without any, all of its blocks. Its head is always restored."""
    excluded_ranges: tuple[TimeRange, ...] = ()
    """The times that its blocks must not overlap."""

    def includes(self, block: Block | BlockMeta) -> bool:
        """Whether a block is needed. It is never cut, because Prometheus merges overlapping blocks."""
        span = [(block.min_time, block.max_time)]
        return not self.ranges or (overlap(span, self.ranges) and not overlap(span, self.excluded_ranges))

    @property
    def part(self) -> RestoredPart:
        """Its entry in the result."""
        ranges = self.ranges or ((self.manifest.min_time, self.manifest.max_time),)
        return RestoredPart(self.manifest.key, self.manifest.time, ranges[0][0], ranges[-1][1])


class Damaged(Failure):
    """A snapshot was read, and is not intact."""

    def __init__(self, download: Download, cause: Failure) -> None:
        super().__init__(cause.reason, cause.message)
        self.download = download


class Downloader:
    """The attempts of one Job to fill a volume."""

    def __init__(self, volume: TargetVolume, *, hold: bool, is_needed: BlockFilter | None = None) -> None:
        self._volume = volume
        self._hold = hold
        self._is_needed = is_needed
        self._failed_files: dict[tuple[Storage, BlockFile], Failure] = {}
        """Snapshots that share one of these are not downloaded."""

    @contextmanager
    def staged(self, downloads: Sequence[Download]) -> Iterator[list[str]]:
        """Download and verify the files, for the caller to commit. If several snapshots have a block, the first wins.

        Yields the keys of the snapshots whose logs were merged into those of the first.
        """
        prepared = [self._prepare(download) for download in downloads]
        with self._volume.staging() as directory:
            older: dict[Path, str] = {}
            for number, (download, index) in enumerate(zip(downloads, prepared, strict=True)):
                log.info("Restoring snapshot", extra={"key": download.manifest.key, "ranges": download.ranges})
                logs = directory / f"head-{number}" if number else directory
                with _blaming(download):
                    if index is None:
                        _fetch_archive(download, directory, logs, self._is_needed)
                    else:
                        self._fetch_files(download, index, directory, logs)
                if number and logs.exists():
                    older[logs] = download.manifest.key
            if len(downloads) > 1:
                merge_heads(directory, list(older))
            yield list(older.values())

    def _prepare(self, download: Download) -> BlockIndex | None:
        """Hold a snapshot. If it is incremental, return the part of its index that is needed."""
        bucket = download.bucket
        key = download.manifest.key
        if not is_incremental(key):
            if self._hold:
                hold_snapshot(bucket, key)
            return None
        with _blaming(download):
            store = BlockStore(bucket, folder_of(key))
            # The index still exists after the listing, so retention has deleted none of its files.
            body = read_index_body(bucket, download.manifest)
            index = decode_index(key, body)
            index = replace(index, blocks=tuple(filter(download.includes, index.blocks)))
            if (is_needed := self._is_needed) is not None:
                index = replace(index, blocks=tuple(one for one in index.blocks if is_needed(_read_meta(store, one))))
            for file in index.files:
                if not store.objects(file):
                    raise Failure(CHECKSUM_MISMATCH, f"{store.absent(file).message}; use another snapshot")
                if (failed := self._failed_files.get((bucket, file))) is not None:
                    raise failed
        if self._hold:
            hold_snapshot(bucket, key, body)
        return index

    def _fetch_files(self, download: Download, index: BlockIndex, directory: Path, logs: Path) -> None:
        present = {path.name for path in directory.iterdir()}
        new_blocks = (block for block in index.blocks if block.ulid not in present)
        files = {directory / file.path: file for block in new_blocks for file in block.files}
        files |= {logs / file.path: file for file in index.logs}
        _require_room(download, sum(file.size for file in files.values()), directory)
        store = BlockStore(download.bucket, folder_of(download.manifest.key))
        for path, file in files.items():
            try:
                write_file(path, store.contents(file))
            except Failure as failed:
                self._failed_files[download.bucket, file] = failed
                raise


def _read_meta(store: BlockStore, block: Block) -> BlockMeta:
    metas = (file for file in block.files if file.path.endswith("/meta.json"))
    return decode_meta(block.ulid, b"".join(chunk for file in metas for chunk in store.contents(file)))


def _fetch_archive(download: Download, directory: Path, logs: Path, is_needed: BlockFilter | None) -> None:
    def is_selected(block: BlockMeta) -> bool:
        return download.includes(block) and (is_needed is None or is_needed(block))

    manifest = download.manifest
    is_whole = not download.ranges and is_needed is None
    if is_whole:
        _require_room(download, manifest.size, directory)
    stream = HashingStream(download.bucket.contents(manifest.key))
    unpack(stream, directory, logs, None if is_whole else is_selected)
    if stream.sha256 != manifest.sha256:
        raise Failure(CHECKSUM_MISMATCH, f"{manifest.key} does not match its checksum; use another snapshot")


def _require_room(download: Download, size: int, directory: Path) -> None:
    if size > shutil.disk_usage(directory.parent).free:
        raise Failure(VOLUME_TOO_SMALL, f"{download.manifest.key} needs {size} bytes; restore to a larger volume")


@contextmanager
def _blaming(download: Download) -> Iterator[None]:
    """Any other failure says nothing about the snapshot."""
    try:
        yield
    except Failure as failed:
        if failed.reason in (CHECKSUM_MISMATCH, NOT_BLOCKS):
            raise Damaged(download, failed) from None
        raise
