"""Reads the records of `triad history` from the current continuous backup, and from those in former locations."""

from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from tempfile import TemporaryFile
from typing import IO

import msgspec

from common.sdk.backups import RecoveryTarget
from common.sdk.cli import CommandError, Place, Transfer, combined_failure
from etcd_operator.keys.history_format import (
    PROGRAM,
    Deletion,
    HistoryQuery,
    LargeDeletions,
    Notice,
    Point,
    Record,
    Write,
)

_DECODER = msgspec.json.Decoder[Record](Record)
_EARLIEST = RecoveryTarget(revision=1)


def read_history(transfer: Transfer, query: HistoryQuery, files: ExitStack) -> Iterator[Record]:
    """Return the records, which wait in temporary `files`. Raises CommandError."""
    if query.view == "changes":
        return _changes(transfer, query, files)
    failures = []
    for place in transfer.continuous_sources(query.until):
        try:
            return _records(_fetch(transfer, place, query, files))
        except CommandError as error:
            failures.append(error)
    raise combined_failure(failures)


def _changes(transfer: Transfer, query: HistoryQuery, files: ExitStack) -> Iterator[Record]:
    """Go back through the locations until the start of the range, or until there are enough rows."""
    parts: list[IO[bytes]] = []
    failures = []
    start = None
    rows = 0
    for place in transfer.continuous_sources(_EARLIEST if query.since.is_latest else query.since):
        try:
            part = _fetch(transfer, place, query, files)
        except CommandError as error:
            failures.append(error)
            continue
        parts.append(part)
        rows += sum(isinstance(record, Write | Deletion) for record in _records(part))
        start = _start(part) or start
        has_start = start is not None and start.revision <= (query.since.revision or 0) + 1
        if has_start or 0 < query.limit <= rows:
            break
    if not parts:
        raise combined_failure(failures)
    return _joined(parts, () if query.until.timeline else failures)  # only one location has that timeline


def _fetch(transfer: Transfer, place: Place, query: HistoryQuery, files: ExitStack) -> IO[bytes]:
    file = files.enter_context(TemporaryFile())  # noqa: SIM115
    transfer.fetch(place, PROGRAM, {"query": msgspec.json.encode(query).decode()}, file, scratch=True)
    return file


def _records(file: IO[bytes]) -> Iterator[Record]:
    file.seek(0)
    return map(_DECODER.decode, file)


def _start(file: IO[bytes]) -> Point | None:
    return next((record for record in _records(file) if isinstance(record, Point)), None)


def _joined(newest_first: Sequence[IO[bytes]], failures: Sequence[CommandError]) -> Iterator[Record]:
    """Two locations overlap, because one continues until the next holds a backup. The later one has those rows."""
    starts = list(map(_start, newest_first))
    points: list[Point] = []
    deletions: list[Deletion] = []
    for index, file in reversed(list(enumerate(newest_first))):
        later = next(filter(None, reversed(starts[:index])), None)
        for record in _records(file):
            if isinstance(record, Point):
                points = [*points[:1], record]
            elif isinstance(record, LargeDeletions):
                deletions += (one for one in record.deletions if _precedes(one, later))
            elif not isinstance(record, Write | Deletion) or _precedes(record, later):
                yield record
    yield from (Notice(message=f"Changes may be missing: {str(error).removesuffix('.')}") for error in failures)
    yield from points
    yield LargeDeletions(deletions=deletions)


def _precedes(row: Write | Deletion, point: Point | None) -> bool:
    return point is None or row.revision < point.revision
