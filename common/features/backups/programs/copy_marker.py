"""The object that reserves a prefix for the copy of one source, and records how far that copy is verified."""

from __future__ import annotations

import threading
from contextlib import suppress
from functools import cached_property

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from common.features.backups.retirement.records import RETIREMENTS_FOLDER
from common.storage.failure import OBJECT_ARCHIVED, OBJECT_LOCKED, PREFIX_TAKEN, Failure
from common.storage.transfer.storage import Storage

COPY_MARKER = ".copy.json"


class _Contents(Struct, frozen=True, omit_defaults=True):
    source: str
    verified: bool = False
    scheduled: bool = False
    checkpoints: dict[str, tuple[int, ...]] = {}


_DECODER = msgspec.json.Decoder(_Contents)


class CopyMarker:
    """The marker of one prefix. Its methods raise Failure.

    If it is immutable or archived, it cannot be overwritten, and its next version gets the next number as a suffix.
    """

    def __init__(self, storage: Storage, prefix: str, source: str) -> None:
        self._storage = storage
        self._folder = f"{prefix}/".lstrip("/")
        self._source = source
        self._version = 0
        self._lock = threading.RLock()

    def claim(self, *, scheduled: bool = False) -> None:
        """Mark an empty prefix as this source's copy, or check that it already is."""
        listed = self._storage.scan(self._folder)
        others = (stored for stored in listed if not stored.key.startswith(self._folder + RETIREMENTS_FOLDER))
        if all(stored.key.endswith("/") and not stored.size for stored in others):
            first = _Contents(self._source, verified=True, scheduled=scheduled)
            self._storage.write(self._key, msgspec.json.encode(first), only_new=True)
        found = self._read()
        if found is None or found.source != self._source:
            problem = f"{self._storage.name}/{self._folder} has objects that are not a copy of {self._source}"
            raise Failure(PREFIX_TAKEN, f"{problem}; copy to an empty prefix")
        if found.scheduled and not scheduled:  # it would bring back what retention is deleting
            problem = f"{self._storage.name}/{self._folder} is a scheduled copy"
            raise Failure(PREFIX_TAKEN, f"{problem}; create a Job from its CronJob, or copy to an empty prefix")
        self._contents = found
        self._save(replace(found, scheduled=scheduled))

    @property
    def scheduled(self) -> bool:
        """Whether the copy has a retention of its own."""
        return self._contents.scheduled

    @property
    def verified(self) -> bool:
        """Whether each backup was verified before it was listed. Earlier releases did that afterwards."""
        return self._contents.verified

    def set_verified(self) -> None:
        """Record that the backups which an earlier release copied have been verified."""
        self._save(replace(self._contents, verified=True))

    def checkpoint(self, name: str) -> tuple[int, ...]:
        """Return what an application has recorded under a name; empty if nothing."""
        return self._contents.checkpoints.get(name, ())

    def set_checkpoint(self, name: str, *values: int) -> None:
        """Store a checkpoint, or without values remove it."""
        with self._lock:
            checkpoints = {**self._contents.checkpoints, name: values}
            self._save(replace(self._contents, checkpoints={key: one for key, one in checkpoints.items() if one}))

    @cached_property
    def _contents(self) -> _Contents:
        return self._read() or _Contents(self._source, verified=True)

    @property
    def _key(self) -> str:
        return self._folder + COPY_MARKER + (f".{self._version}" if self._version else "")

    def _read(self) -> _Contents | None:
        start = self._folder + COPY_MARKER
        suffixes = (stored.key.removeprefix(start).lstrip(".") or "0" for stored in self._storage.scan(start))
        if versions := [int(suffix) for suffix in suffixes if suffix.isdecimal()]:
            self._version = max(versions)
            with suppress(msgspec.MsgspecError):
                return _DECODER.decode(self._storage.read(self._key))
        return None

    def _save(self, contents: _Contents) -> None:
        if contents == self._contents:
            return
        try:
            self._storage.write(self._key, msgspec.json.encode(contents))
        except Failure as failed:
            if failed.reason not in (OBJECT_LOCKED, OBJECT_ARCHIVED):
                raise
            self._version += 1
            self._storage.write(self._key, msgspec.json.encode(contents))
        self._contents = contents
