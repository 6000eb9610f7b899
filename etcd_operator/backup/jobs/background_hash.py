"""A SHA-256 that is computed while the caller transfers the next chunk."""

from __future__ import annotations

import hashlib
from collections import deque
from concurrent.futures import Future, ThreadPoolExecutor

MAX_PENDING_CHUNKS = 4
MIN_CHUNK_BYTES = 256 << 10
"""A smaller chunk is not worth a thread switch."""


class BackgroundSha256:
    """Hashes in a second thread. The transfer stays in the caller's, where a signal can interrupt it."""

    def __init__(self) -> None:
        self._hash = hashlib.sha256()
        self._worker = ThreadPoolExecutor(1)  # its thread ends when this object is collected
        self._pending: deque[Future[None]] = deque()

    def update(self, chunk: bytes | memoryview) -> None:
        """Add a chunk, which must not be modified afterwards."""
        if len(chunk) < MIN_CHUNK_BYTES and not self._pending:
            self._hash.update(chunk)
            return
        self._pending.append(self._worker.submit(self._hash.update, chunk))
        if len(self._pending) > MAX_PENDING_CHUNKS:
            self._pending.popleft().result()

    def digest(self) -> bytes:
        """Return the digest of all chunks so far. More may follow."""
        while self._pending:
            self._pending.popleft().result()
        return self._hash.digest()
