"""A standby member's copy of the primary's data. Every change can be interrupted.

    standby/head       how far the copy reaches; replacing this file commits a change
    standby/<n>.keys   the key log of generation n: compacted at its floor, followed by every later revision
    standby/<n>.base   the rest of that generation, which does not change

Compacting the log, or loading another snapshot, starts the next generation.
"""

from __future__ import annotations

import hashlib
import os
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

import msgspec
from aetcd import rpc
from msgspec import Struct
from msgspec.structs import replace

from common.sdk.storage import Storage, fsync_path, remove_path
from etcd_operator.backup.jobs.snapshot_file import BoltReader, Element, translate_format_errors
from etcd_operator.restore.jobs.replay.database import history_of, is_tombstone, last_changes, lease_ttls
from etcd_operator.restore.jobs.volume import STANDBY_FOLDER, download_verified, write_file
from etcd_operator.standby.jobs.key_log import KeyLog
from etcd_operator.stream.jobs.format.chain import Start, read_revisions
from etcd_operator.stream.jobs.format.segment import Revision
from etcd_operator.stream.jobs.format.store import Base, StreamStore

BATCH_BYTES = 8 << 20
MIN_GROWTH_BYTES = 16 << 20
MAX_GROWTH_SHARE = 0.25
"""History counts toward the quota after a promotion, so the log is compacted once it has grown by this much."""
_EMPTIED = (b"alarm", b"key", b"lease", b"members", b"members_removed")
"""These buckets describe the primary's members, or are written from the log."""

Tick = Callable[[], None]
"""Called often during long work."""


class Generation(Struct, frozen=True, kw_only=True):
    """What belongs to a key log."""

    base: Base
    cluster_id: str
    page_bytes: int
    buckets: dict[bytes, list[Element]]
    floor: int
    """The oldest revision that the log can provide."""
    floor_pages: int
    """The pages up to the floor."""
    leased: dict[bytes, int]
    """The lease of each key that had one at the floor."""

    @property
    def settings_digest(self) -> str:
        """Identifies the users, roles and cluster version, which all members must start with."""
        shared = [(name, elements) for name, elements in self.buckets.items() if name != b"meta"]
        return hashlib.sha256(msgspec.msgpack.encode(shared)).hexdigest()[:16]


class Head(Struct, frozen=True, kw_only=True):
    """The last revision of a copy."""

    generation: int
    pages: int
    revision: int
    digest: int
    observed: int
    ttls: dict[int, int]
    """The granted TTL by lease ID, where it is known."""


class LocalCopy:
    """Its methods raise Failure and OSError."""

    def __init__(self, volume: Path) -> None:
        self._folder = volume / STANDBY_FOLDER
        self.state: tuple[Generation, Head] | None = None
        """None until a snapshot has been loaded. It is replaced as a whole, so another thread may read it."""
        try:
            head = msgspec.msgpack.decode((self._folder / "head").read_bytes(), type=Head)
            generation = msgspec.msgpack.decode(self._file(head.generation, "base").read_bytes(), type=Generation)
            if self._file(head.generation, "keys").stat().st_size >= head.pages * generation.page_bytes:
                self.state = generation, head
        except FileNotFoundError, msgspec.MsgspecError:
            pass  # it is loaded again

    def current(self) -> tuple[Generation, Head]:
        """Return the state of a copy that exists."""
        assert self.state is not None  # noqa: S101
        return self.state

    @property
    def log(self) -> KeyLog:
        """The key log."""
        generation, head = self.current()
        return KeyLog(self._file(head.generation, "keys"), generation.page_bytes, head.pages)

    @property
    def needs_compaction(self) -> bool:
        """Whether the log may hold much history."""
        generation, head = self.current()
        grown = head.pages - generation.floor_pages
        return grown > max(generation.floor_pages * MAX_GROWTH_SHARE, MIN_GROWTH_BYTES / generation.page_bytes)

    def extend(self, store: StreamStore, until: int | None = None, on_progress: Tick = lambda: None) -> None:
        """Append the stored revisions up to `until`, or to the end. After a failure, those before it are kept."""
        generation, head = self.current()
        batch = list[Revision]()
        size = 0
        try:
            for revision in read_revisions(store, Start(generation.base.timeline, head.revision, head.digest), until):
                batch.append(revision)
                size += sum(len(event.kv) for event in revision.events)
                if size >= BATCH_BYTES:
                    full = batch
                    batch = []
                    size = 0
                    self._append(full)
                    on_progress()
        finally:
            self._append(batch)

    def _append(self, revisions: list[Revision]) -> None:
        if revisions:
            generation, head = self.current()
            ttls = dict(head.ttls)
            last = revisions[-1]
            pages = self.log.append(history_of(revisions, ttls)).pages
            position = {"revision": last.number, "digest": last.digest, "observed": last.observed}
            self._commit(generation, replace(head, pages=pages, ttls=ttls, **position))

    def load(self, bucket: Storage, base: Base, cluster_id: str, tick: Tick = lambda: None) -> None:
        """Replace the copy with a snapshot. Until that has succeeded, the copy stays, and `tick` may extend it."""
        number = self._next_generation()
        file = self._folder / "snapshot.db"
        try:
            download_verified(bucket, base.manifest.key, base.manifest.sha256, file, tick)
            with file.open("rb") as opened, translate_format_errors():
                reader = BoltReader(lambda first, length: os.pread(opened.fileno(), length, first))
                empty = KeyLog(self._file(number, "keys"), reader.page_bytes)
                log, leased = _write_compacted(lambda: reader.items(b"key"), base.revision, empty, tick)
                buckets = {name: [] if name in _EMPTIED else list(reader.items(name)) for name in reader.bucket_names()}
                ttls = lease_ttls(reader)
        finally:
            remove_path(file)
        generation = Generation(
            base=base,
            cluster_id=cluster_id,
            page_bytes=log.page_bytes,
            buckets=buckets,
            floor=base.revision,
            floor_pages=log.pages,
            leased=leased,
        )
        head = Head(
            generation=number,
            pages=log.pages,
            revision=base.revision,
            digest=base.digest,
            observed=base.observed,
            ttls=ttls,
        )
        self._switch(generation, head)

    def compact(self, floor: Head, tick: Tick = lambda: None) -> None:
        """Drop the history before an earlier head of this generation. `tick` may extend the copy meanwhile."""
        number = self._next_generation()
        old = self.log._replace(pages=floor.pages)
        empty = KeyLog(self._file(number, "keys"), old.page_bytes)
        log, leased = _write_compacted(old.elements, floor.revision, empty, tick)
        floor_pages = log.pages
        copied = floor.pages
        leases = set(leased.values())
        # The second pass copies what arrived during the first, and nothing may arrive during it.
        for during in (tick, lambda: None):
            source = self.log
            log = log.append(_collecting_leases(source.elements(copied), leases, during))
            copied = source.pages
        generation, head = self.current()
        ttls = {lease: head.ttls[lease] for lease in leases if lease in head.ttls}
        self._switch(
            replace(generation, floor=floor.revision, floor_pages=floor_pages, leased=leased),
            replace(head, generation=number, pages=log.pages, ttls=ttls),
        )

    def _next_generation(self) -> int:
        self._folder.mkdir(exist_ok=True)
        self._remove_unused()
        return 1 if self.state is None else self.state[1].generation + 1

    def _switch(self, generation: Generation, head: Head) -> None:
        write_file(self._file(head.generation, "base"), [msgspec.msgpack.encode(generation)])
        fsync_path(self._folder)
        self._commit(generation, head)
        self._remove_unused()

    def _commit(self, generation: Generation, head: Head) -> None:
        write_file(part := self._folder / "head.part", [msgspec.msgpack.encode(head)])
        part.replace(self._folder / "head")
        fsync_path(self._folder)
        self.state = generation, head

    def _remove_unused(self) -> None:
        used = () if self.state is None else ("head", str(self.state[1].generation))
        for path in self._folder.iterdir():
            if path.stem not in used:
                remove_path(path)

    def _file(self, generation: int, suffix: str) -> Path:
        return self._folder / f"{generation}.{suffix}"


def _write_compacted(
    history: Callable[[], Iterable[Element]], floor: int, log: KeyLog, tick: Tick
) -> tuple[KeyLog, dict[bytes, int]]:
    """Write what a compaction at the history's last revision keeps, and return the leases of those keys."""
    leased: dict[bytes, int] = {}

    def ticking() -> Iterator[Element]:
        for element in history():
            tick()
            yield element

    def kept() -> Iterator[Element]:
        for revision, encoded in last_changes(ticking, floor):
            track_lease(leased, revision, encoded)
            yield revision, encoded

    return log.append(kept()), leased


def _collecting_leases(history: Iterable[Element], leases: set[int], tick: Tick) -> Iterator[Element]:
    for revision, encoded in history:
        tick()
        leases.add(rpc.KeyValue.FromString(encoded).lease)
        yield revision, encoded


def track_lease(leased: dict[bytes, int], revision: bytes, encoded: bytes) -> None:
    """Update the leases by key with the next entry of a history."""
    key_value = rpc.KeyValue.FromString(encoded)
    if key_value.lease and not is_tombstone(revision):
        leased[key_value.key] = key_value.lease
    else:
        leased.pop(key_value.key, None)
