"""Combines the heads of several snapshots on one volume.

A server has one WAL, and ignores its samples from before the end of the newest block. It accepts any sample from the
WBL, whatever its `outOfOrderTimeWindow`, and later writes it to a block. So the samples of the older heads go there,
and their series go to the WAL under new IDs. The server unites the series that have the same labels.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from common.sdk.storage import remove_path
from prom_operator.backup.jobs.archive import read_file, write_file
from prom_operator.backup.jobs.tsdb import WAL, WBL, read_blocks, replay_start, wal_segments, wbl_segments
from prom_operator.backup.jobs.wal import records
from prom_operator.backup.jobs.wal.segments import new_record, read_records, write_records

REF_GAP = 1 << 24
"""Separates the series IDs of two heads. A log can have samples of series that it no longer declares."""


def merge_heads(data: Path, older: Sequence[Path], before: float = float("inf")) -> None:
    """Move the logs of other directories, up to a time, into a TSDB that already has all of its blocks."""
    own = wal_segments(data)
    if not own and not older:
        return
    wal = data / "merged"
    offset = _declare_series(wal, own, 0)
    # A block of an older snapshot can end after the newest head begins.
    _move_samples(data / WBL, own, 0, before=replay_start(read_blocks(data)))
    for directory in older:
        segments = wal_segments(directory)
        _move_samples(data / WBL, [*segments, *wbl_segments(directory)], offset, before)
        offset = _declare_series(wal, segments, offset)
        remove_path(directory)
    # These come last, because a server forgets the samples of a series when it is declared again.
    for segment in own:
        segment.rename(_next_segment(wal))
    remove_path(data / WAL)
    wal.rename(data / WAL)


def _declare_series(wal: Path, segments: Sequence[Path], offset: int) -> int:
    """Append the series of a head to a WAL, and return the offset for the IDs of the next head."""
    highest = 0

    def declared() -> Iterator[bytes]:
        nonlocal highest
        for record in _read(segments):
            if refs := [ref for ref, _ in records.series(record)]:
                highest = max(highest, *refs)
                yield records.with_shifted_refs(record, offset)

    _append(wal, declared())
    return offset + highest + REF_GAP


def _move_samples(wbl: Path, segments: Sequence[Path], offset: int, before: float) -> None:
    """Append the records that have samples before a time to a WBL, to which tombstones do not apply."""
    deletions = records.read_deletions(_read(segments))
    for segment in segments:
        kept = (_without_deleted(record, deletions) for record in _read([segment]))
        needed = (record for record in kept if any(time < before for time in records.sample_times(record)))
        _append(wbl, (records.with_shifted_refs(record, offset) for record in needed))


def _without_deleted(record: bytes, deletions: records.Deletions) -> bytes:
    if not deletions or record[0] != records.FLOATS:
        return record
    return records.encode_floats([sample for sample in records.floats(record) if not sample.is_deleted(deletions)])


def _read(segments: Iterable[Path]) -> Iterator[bytes]:
    return (record.data for segment in segments for record in read_records(read_file(segment)))


def _append(log: Path, contents: Iterable[bytes]) -> None:
    write_file(_next_segment(log), write_records(map(new_record, contents)))


def _next_segment(log: Path) -> Path:
    last = max((int(segment.name) for segment in log.glob("*")), default=-1)
    return log / f"{last + 1:08d}"
