"""The progress of a key restore, which limits how much of etcd's history a new attempt has to read."""

from __future__ import annotations

import logging
import time

import msgspec
from msgspec import Struct

from common.sdk import Failure
from common.sdk.storage import Storage, encrypt, key_suffix
from etcd_operator.api.v1_keys import KeyGroup

log = logging.getLogger(__name__)
SAVE_SECONDS = 1.0


class Progress(Struct, frozen=True):
    """The number of the journal's changes that are finished, and all outcomes so far."""

    finished: int
    groups: tuple[KeyGroup, ...]
    revision: int
    """No attempt had made any of the remaining changes at this revision."""


class ProgressStore:
    """The object next to a journal."""

    def __init__(self, bucket: Storage, journal_key: str) -> None:
        self._bucket = bucket
        self._recipients = bucket.keyring.recipients()
        self._key = f"{journal_key.rpartition('/')[0]}/progress.json{key_suffix(self._recipients)}"
        self._saved_at = time.monotonic()

    @property
    def is_due(self) -> bool:
        """Whether it is time to save."""
        return time.monotonic() - self._saved_at >= SAVE_SECONDS

    def load(self) -> Progress | None:
        """Return what an earlier attempt saved last. Raises Failure."""
        if self._bucket.size(self._key) is None:
            return None
        return msgspec.json.decode(b"".join(self._bucket.contents(self._key)), type=Progress)

    def save(self, progress: Progress) -> None:
        """Store the progress. The restore continues if that fails, as it does in an immutable container."""
        try:
            self._bucket.write(self._key, b"".join(encrypt([msgspec.json.encode(progress)], self._recipients)))
        except Failure as failure:
            log.warning("Cannot store the progress", extra={"key": self._key, "error": failure.message})
        self._saved_at = time.monotonic()
