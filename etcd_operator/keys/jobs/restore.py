"""`python -m etcd_operator restore-keys`: compares selected keys with a backup, and writes the differences."""

from __future__ import annotations

import argparse
import logging
from collections.abc import Iterator, Sequence
from itertools import chain, islice
from pathlib import Path
from tempfile import TemporaryDirectory

import msgspec
from aetcd import rpc
from msgspec.structs import replace

from common.sdk import Failure
from common.sdk.jobs import add_termination_log_option, bucket_config_from, run_job
from common.sdk.storage import Storage, open_storage, translate_volume_errors
from etcd_operator.api.v1_keys import KeyRestore, Outcome
from etcd_operator.backup.jobs.login import ETCD_REFUSED
from etcd_operator.backup.jobs.source import NO_QUORUM, UNREACHABLE, SnapshotClient, add_client_options
from etcd_operator.keys.changes import Change, Entry, restore_key, undo_key
from etcd_operator.keys.jobs.journal import Journal, Summary
from etcd_operator.keys.jobs.live import LiveKeys
from etcd_operator.keys.jobs.progress import Progress, ProgressStore
from etcd_operator.keys.jobs.stored import load_keys
from etcd_operator.keys.jobs.table import KeyTable, join, key_table
from etcd_operator.keys.jobs.tally import Tally
from etcd_operator.keys.jobs.writer import growth, require_room, write_changes
from etcd_operator.keys.result import CANNOT_RESUME, CLUSTER_REPLACED, NOT_A_JOURNAL, QUOTA_TOO_SMALL, KeysResult
from etcd_operator.keys.selection import KeySelection, from_text
from etcd_operator.restore.jobs.choose import source_from
from etcd_operator.restore.jobs.restore import PERMANENT_FAILURES, add_query_options
from etcd_operator.restore.result import RestoreResult

log = logging.getLogger(__name__)

OUTAGE_SECONDS = 300.0
"""Outlasts the restart of a cluster that has one member."""
KEYS_PER_RANGE = 2000
"""etcd visits every key of a range for each page of it."""
_PERMANENT = {
    *PERMANENT_FAILURES,
    ETCD_REFUSED,
    UNREACHABLE,
    NO_QUORUM,
    CANNOT_RESUME,
    CLUSTER_REPLACED,
    NOT_A_JOURNAL,
    QUOTA_TOO_SMALL,
}
Decision = tuple[bytes, Change | Outcome]


class NothingWritten(Failure):
    """The restore has failed before its first write."""


def main(arguments: Sequence[str]) -> int:
    """Restore the keys, write the result to the termination message and return the exit code."""
    options = parser().parse_args(arguments)
    wrote_nothing = False

    def work() -> bytes:
        nonlocal wrote_nothing
        try:
            return msgspec.json.encode(RestoreResult(keys=restore_keys(options)))
        except NothingWritten:
            wrote_nothing = True
            raise

    def failed(reason: str, message: str) -> bytes:
        return msgspec.json.encode(RestoreResult(reason=reason, message=message, wrote_nothing=wrote_nothing))

    return run_job(work, failed, _PERMANENT, options.termination_log)


def restore_keys(options: argparse.Namespace) -> KeysResult:
    """Start or resume the restore. Raises Failure."""
    bucket = open_storage(bucket_config_from(options))
    client = SnapshotClient(
        options.endpoints, options.tls_folder, options.server_name, options.user, options.password_file
    )
    with (
        TemporaryDirectory() as folder,
        translate_volume_errors(Path(folder)),
        LiveKeys(client, options.cluster_id, options.outage_timeout) as live,
    ):
        return _Restore(bucket, live, options, Path(folder)).run()


def parser() -> argparse.ArgumentParser:
    """Return the parser for the options that keys/objects.py generates."""
    command = argparse.ArgumentParser(prog="etcd-operator restore-keys", description="Restore keys into a cluster.")
    add = command.add_argument
    add("--keys", required=True, type=msgspec.json.Decoder(KeyRestore).decode, metavar="JSON", help="spec.keys")
    add("--journal", default="", metavar="KEY", help="object in which to store the changes before they are made")
    add("--outage-timeout", type=float, default=OUTAGE_SECONDS, metavar="SECONDS", help="how long to wait for etcd")
    add_client_options(command)
    add_query_options(command)
    add_termination_log_option(command)
    return command


class _Restore:
    def __init__(self, bucket: Storage, live: LiveKeys, options: argparse.Namespace, folder: Path) -> None:
        self._bucket = bucket
        self._live = live
        self._options = options
        self._request: KeyRestore = options.keys
        self._folder = folder
        self._journal = Journal(folder / "journal")

    def run(self) -> KeysResult:
        stored_at = self._options.journal
        if stored_at and self._bucket.size(stored_at) is not None:
            log.info("Resuming", extra={"journal": stored_at})
            self._journal.download(self._bucket, stored_at)
            summary = self._journal.summary()
            self._live.cluster_id = summary.cluster_id
            return self._write(summary.result, is_resumed=True)
        try:
            summary, needed = self._plan()
            require_room(self._live, self._options.quota_bytes, needed)
            if self._request.preview or not needed:
                return summary.result
            if stored_at:
                self._journal.upload(self._bucket, stored_at)
        except Failure as failure:
            raise NothingWritten(failure.reason, failure.message) from None
        return self._write(summary.result, is_resumed=False)

    def _write(self, planned: KeysResult, *, is_resumed: bool) -> KeysResult:
        store = ProgressStore(self._bucket, self._options.journal) if self._options.journal else None
        earlier = (store and store.load()) or Progress(0, planned.groups, planned.revision_before)
        written = self._written_since(earlier) if is_resumed else set()
        last_written = max(written, default=b"")
        finished = earlier.finished
        tally = Tally(earlier.groups)
        changes = islice(self._journal.changes(), finished, None)
        for batch in write_changes(self._live, changes, self._options.quota_bytes, written):
            finished += len(batch)
            for change, outcome in batch:
                tally.add(change.key, outcome)
            # Until the last written key, a newer revision would hide those writes from the next attempt.
            if store is not None and store.is_due and any(change.key >= last_written for change, _ in batch):
                store.save(Progress(finished, tally.groups(), self._live.revision()))
        after = self._live.revision()
        if store is not None:
            store.save(Progress(finished, tally.groups(), after))
        return replace(planned, groups=tally.groups(), revision_after=after)

    def _written_since(self, progress: Progress) -> set[bytes]:
        """Return the keys that remain to be recreated, but that an earlier attempt or a client has written."""
        remaining = islice(self._journal.changes(), progress.finished, None)
        missing = (change.key for change in remaining if change.before is None)
        if (first := next(missing, None)) is None:
            return set()
        return self._live.written_since(progress.revision).intersection(chain([first], missing))

    def _plan(self) -> tuple[Summary, int]:
        """Write the local journal. Return its summary, and the most bytes that its changes add to the database."""
        tally = Tally()
        needed = 0
        with key_table(self._folder / "keys.sqlite") as table, self._journal.writer() as write:
            keys, source = self._load_journal(table) if self._request.undo else self._load_backup(table)
            before = self._live.revision()
            for key, decision in self._decide(table, keys):
                if not isinstance(decision, Change):
                    tally.add(key, decision)
                    continue
                needed += growth(decision)
                if self._request.preview:
                    tally.add(key, decision.outcome)
                else:
                    write(decision)
            result = replace(source, revision_before=before, groups=tally.groups())
            summary = Summary(cluster_id=self._live.cluster_id, keys=keys, result=result)
            write(summary)
        return summary, needed

    def _load_backup(self, table: KeyTable) -> tuple[KeySelection, KeysResult]:
        keys = KeySelection.parse(self._request.prefixes, self._request.names)
        into = from_text(self._request.into_prefix or "")
        selected = load_keys(self._bucket, source_from(self._options), keys, table, self._folder, into)
        return keys.under(into), KeysResult(
            key=selected.key,
            revision=selected.restored_revision,
            timeline=selected.replay.timeline if selected.replay is not None else "",
            time=selected.restored_time,
            warning=selected.warning,
        )

    def _load_journal(self, table: KeyTable) -> tuple[KeySelection, KeysResult]:
        undone = Journal(self._folder / "undone")
        undone.download(self._bucket, self._options.key)
        keys = undone.summary().keys
        for change in undone.changes():
            table.put(change.key, msgspec.msgpack.encode(change))
        return keys, KeysResult(key=self._options.key)

    def _decide(self, table: KeyTable, keys: KeySelection) -> Iterator[Decision]:
        request = self._request
        is_alive = self._live.is_alive
        current = chain.from_iterable(map(self._live.read, table.split(keys.ranges(), KEYS_PER_RANGE)))
        for key, data, live in join(table.items(), current):
            if not request.undo:
                yield key, restore_key(request, key, None if data is None else _entry(data), live, is_alive)
            elif data is not None:
                yield key, undo_key(request, msgspec.msgpack.decode(data, type=Change), live, is_alive)


def _entry(key_value: bytes) -> Entry:
    decoded = rpc.KeyValue.FromString(key_value)
    return Entry(decoded.value, decoded.lease)
