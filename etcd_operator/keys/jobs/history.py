"""`python -m etcd_operator history`: sends the changes or the values of keys to `triad history`, never to the log."""

from __future__ import annotations

import argparse
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from pathlib import Path
from tempfile import TemporaryDirectory

import msgspec
from aetcd import rpc

from common.sdk import BaseResult
from common.sdk.backups import RecoveryTarget
from common.sdk.jobs import (
    add_bucket_options,
    add_download_options,
    add_termination_log_option,
    bucket_config_from,
    run_restore_job,
    send_download,
    write_report,
)
from common.sdk.storage import Storage, open_storage
from etcd_operator.keys.deletions import DeletionFinder
from etcd_operator.keys.history_format import (
    LARGE_DELETION_KEYS,
    PROGRAM,
    Deletion,
    Difference,
    HistoryQuery,
    LargeDeletions,
    Notice,
    Point,
    Record,
    Version,
    Write,
)
from etcd_operator.keys.jobs.revisions import read_range
from etcd_operator.keys.jobs.stored import load_keys
from etcd_operator.keys.jobs.table import KeyTable, join, key_table
from etcd_operator.keys.selection import common_prefix
from etcd_operator.restore.jobs.choose import SourceQuery
from etcd_operator.restore.jobs.replay.target import Target, format_time, past_time
from etcd_operator.restore.jobs.restore import PERMANENT_FAILURES
from etcd_operator.restore.jobs.select import SnapshotQuery
from etcd_operator.stream.jobs.format.segment import Revision
from etcd_operator.stream.jobs.format.store import StreamStore

CHUNK_BYTES = 256 << 10
MAX_TAIL_BYTES = 32 << 20
"""The last changes wait in memory until the end of the range."""


def main(arguments: Sequence[str]) -> int:
    """Run the command and return its exit code."""
    options = parser().parse_args(arguments)

    def work() -> BaseResult:
        bucket = open_storage(bucket_config_from(options))
        with TemporaryDirectory() as folder:
            records = History(bucket, options.prefix, options.owner_uid, options.query).records(Path(folder))
            return write_report(send_download(options, _chunks(records)))

    return run_restore_job(work, PERMANENT_FAILURES, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """Return the parser for the options that cli/history.py passes."""
    command = argparse.ArgumentParser(prog=f"etcd-operator {PROGRAM}", description="Send the history of keys.")
    add = command.add_argument
    add("--query", required=True, type=msgspec.json.Decoder(HistoryQuery).decode, metavar="JSON", help="what to send")
    add_bucket_options(command)
    add("--prefix", default="", help="key prefix of the cluster")
    add("--owner-uid", default="", help="UID of the cluster, if it exists")
    add_download_options(command)
    add_termination_log_option(command)
    return command


def _chunks(records: Iterable[Record]) -> Iterator[bytes]:
    chunk = bytearray()
    for record in records:
        chunk += msgspec.json.encode(record) + b"\n"
        if len(chunk) >= CHUNK_BYTES:
            yield chunk.take_bytes()
    yield chunk.take_bytes()


class History:
    """Answers one query. Its methods raise Failure."""

    def __init__(self, bucket: Storage, prefix: str, owner_uid: str, query: HistoryQuery) -> None:
        self._store = StreamStore(bucket, prefix)
        self._owner_uid = owner_uid
        self._query = query

    def records(self, folder: Path) -> Iterator[Record]:
        """Yield the answer. `folder` is for scratch files."""
        return self._changes() if self._query.view == "changes" else self._states(folder)

    def _changes(self) -> Iterator[Record]:
        query = self._query
        finder = DeletionFinder()
        tail = _Tail(query.limit)
        ends: list[tuple[str, int, int]] = []
        for found in read_range(self._store, _target(query.since), _target(query.until)):
            if isinstance(found, Notice):
                yield found
                continue
            timeline, revision = found
            ends = [*ends[:1], (timeline, revision.number, revision.observed)]
            if query.limit:
                tail.extend(self._writes(timeline, revision, finder))
            else:
                yield from self._writes(timeline, revision, finder)
        if tail.dropped:
            yield Notice(message=f"{tail.dropped} earlier changes are not shown; --limit 0 shows all")
        yield from tail.records
        for timeline, number, observed in ends:
            yield Point(timeline=timeline, revision=number, time=format_time(observed))
        yield LargeDeletions(deletions=finder.largest())

    def _writes(self, timeline: str, revision: Revision, finder: DeletionFinder) -> Iterator[Write | Deletion]:
        """Yield the selected changes of a revision. With a limit, one record stands for many deletions."""
        selected = [event for event in revision.events if rpc.KeyValue.FromString(event.kv).key in self._query.keys]
        if not selected:
            return
        number = revision.number
        time = format_time(revision.observed)
        summarize = False
        if deleted := [rpc.KeyValue.FromString(event.kv).key for event in selected if event.deleted]:
            prefix = common_prefix(deleted)
            deletion = Deletion(
                timeline=timeline, revision=number, last_revision=number, time=time, prefix=prefix, count=len(deleted)
            )
            finder.add(deletion, revision.observed)
            summarize = bool(self._query.limit) and deletion.count >= LARGE_DELETION_KEYS
            if summarize:
                yield deletion
        for event in selected:
            if not (event.deleted and summarize):
                key = rpc.KeyValue.FromString(event.kv).key
                put = None if event.deleted else self._version(event.kv)
                yield Write(timeline=timeline, revision=number, time=time, key=key, put=put)

    def _states(self, folder: Path) -> Iterator[Record]:
        query = self._query
        with key_table(folder / "before.sqlite") as before, key_table(folder / "after.sqlite") as after:
            if query.view == "diff":
                yield from self._load(query.since, before, folder)
            yield from self._load(query.until, after, folder)
            differences = (row for row in join(before.items(), after.items()) if not _has_same_value(row[1], row[2]))
            for key, old, new in islice(differences, query.limit or None):
                yield Difference(key=key, before=self._version(old), after=self._version(new))
            if more := sum(1 for _ in differences):
                yield Notice(message=f"{more} more keys are not shown; --limit 0 shows all")

    def _load(self, point: RecoveryTarget, table: KeyTable, folder: Path) -> Iterator[Record]:
        source = SourceQuery(SnapshotQuery(prefix=self._store.prefix), _target(point), self._owner_uid)
        selected = load_keys(self._store.bucket, source, self._query.keys, table, folder)
        timeline = selected.replay.timeline if selected.replay is not None else ""
        yield Point(timeline=timeline, revision=selected.restored_revision, time=selected.restored_time)
        if selected.warning:
            yield Notice(message=selected.warning)

    def _version(self, key_value: bytes | None) -> Version | None:
        if key_value is None:
            return None
        found = rpc.KeyValue.FromString(key_value)
        value = found.value
        shown = value if self._query.values else None
        return Version(revision=found.mod_revision, size=len(value), lease=found.lease, value=shown)


class _Tail:
    """The last records of a listing."""

    def __init__(self, limit: int) -> None:
        self._limit = limit
        self._bytes = 0
        self.records: deque[Write | Deletion] = deque()
        self.dropped = 0

    def extend(self, records: Iterable[Write | Deletion]) -> None:
        for record in records:
            self.records.append(record)
            self._bytes += _memory(record)
            while len(self.records) > self._limit or self._bytes > MAX_TAIL_BYTES:
                oldest = self.records.popleft()
                self._bytes -= _memory(oldest)
                self.dropped += oldest.count if isinstance(oldest, Deletion) else 1


def _memory(record: Write | Deletion) -> int:
    """Return about how many bytes a record occupies."""
    if isinstance(record, Deletion):
        return 300 + len(record.prefix)
    return 300 + len(record.key) + len((record.put and record.put.value) or b"")


def _has_same_value(one: bytes | None, other: bytes | None) -> bool:
    if one is None or other is None:
        return False
    return bool(rpc.KeyValue.FromString(one).value == rpc.KeyValue.FromString(other).value)


def _target(point: RecoveryTarget) -> Target:
    time = past_time(point.time) if point.time else None
    return Target(revision=point.revision, time=time, timeline=point.timeline or "")
