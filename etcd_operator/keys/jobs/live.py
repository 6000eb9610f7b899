"""Reads and conditionally writes the keys of the running cluster, while its members may restart."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack
from functools import lru_cache
from typing import Any

import grpc  # type: ignore[import-untyped]
from aetcd import rpc

from common.sdk import Failure
from common.sdk.jobs import retry_failures
from etcd_operator.backup.jobs.login import ETCD_REFUSED
from etcd_operator.backup.jobs.source import NO_QUORUM, UNREACHABLE, Candidate, SnapshotClient, select_member
from etcd_operator.keys.changes import Change, Entry
from etcd_operator.keys.jobs.written import read_written_keys
from etcd_operator.keys.result import CLUSTER_REPLACED
from etcd_operator.keys.selection import KeyRange

CALL_TIMEOUT_SECONDS = 30.0
MAX_RESPONSE_BYTES = 16 << 20
FIRST_PAGE_KEYS = 16
MAX_PAGE_KEYS = 128
SMALL_PAGE_BYTES = 1 << 20
"""Pages grow while they are smaller. etcd builds a whole page in memory, and each value can have megabytes."""
_TRANSIENT_CODES = (grpc.StatusCode.UNAVAILABLE, grpc.StatusCode.DEADLINE_EXCEEDED, grpc.StatusCode.CANCELLED)
_TRANSIENT_ERRORS = ("too many requests", "request timed out", "context deadline exceeded", "context canceled")
_TOO_LARGE_ERRORS = ("too many operations", "request is too large", "message larger than max")
_LEASE_MISSING_ERROR = "lease not found"


class TooLarge(Exception):
    """A request or a response exceeds a limit."""


class LeaseMissing(Exception):
    """A lease has ended."""


class LiveKeys(ExitStack):
    """A connection to one cluster, which moves to another member if its own fails. Its methods raise Failure."""

    def __init__(self, client: SnapshotClient, cluster_id: str, timeout: float) -> None:
        super().__init__()
        self._client = client
        self._timeout = timeout
        self._channel: grpc.Channel | None = None
        self._url = ""
        self._page_keys = FIRST_PAGE_KEYS
        self._last_revision = 0
        """The highest in any response."""
        self.cluster_id = cluster_id
        """In hexadecimal. If it is empty, the first connection sets it."""
        self.is_alive = lru_cache(10_000)(self._has_lease)

    def status(self) -> Any:
        """Return the member's StatusResponse."""
        return self._call(lambda channel: rpc.MaintenanceStub(channel).Status, rpc.StatusRequest())

    def revision(self) -> int:
        """Return the revision of the last acknowledged write."""
        return int(self._call(_range, rpc.RangeRequest(key=b"\0", count_only=True)).header.revision)

    def read(self, keys: KeyRange) -> Iterator[tuple[bytes, Entry]]:
        """Yield the keys of a range in order. Each page is current when it is read, so no compaction ends this."""
        start = keys.start or b"\0"
        while True:
            try:
                page = self._call(
                    _range, rpc.RangeRequest(key=start, range_end=keys.end or b"\0", limit=self._page_keys)
                )
            except TooLarge:
                if self._page_keys == 1:
                    raise Failure(ETCD_REFUSED, f"A selected value has more than {MAX_RESPONSE_BYTES} bytes") from None
                self._page_keys //= 2
                continue
            if page.more and page.ByteSize() < SMALL_PAGE_BYTES:
                self._page_keys = min(2 * self._page_keys, MAX_PAGE_KEYS)
            for found in page.kvs:
                yield found.key, Entry(found.value, found.lease, found.mod_revision)
            if not page.more:
                return
            start = page.kvs[-1].key + b"\0"

    def get(self, key: bytes) -> Entry | None:
        """Return what a key holds."""
        return next((entry for _, entry in self.read(KeyRange(key, key + b"\0"))), None)

    def written_since(self, revision: int) -> set[bytes]:
        """Return the keys that were put or deleted after a revision."""
        return self._retry(lambda: read_written_keys(self._client, self._member(), revision))

    def commit(self, changes: Sequence[Change]) -> list[Change]:
        """Make all changes in one transaction, or none and return those whose key has been written since it was read.

        Raises TooLarge or LeaseMissing. After a lost response, the transaction's own writes are among those returned.
        """
        revision = self._last_revision
        may_have_recreated = False

        def attempt() -> list[Change]:
            nonlocal may_have_recreated
            written = self.written_since(revision) if may_have_recreated else ()
            may_have_recreated = any(change.before is None for change in changes)
            return [change for change in changes if change.key in written] or self._transact(changes)

        return self._retry(attempt)

    def _transact(self, changes: Sequence[Change]) -> list[Change]:
        request = rpc.TxnRequest()
        for change in changes:
            request.compare.add(key=change.key, target=rpc.Compare.MOD, mod_revision=change.expected_revision)
            request.failure.add(request_range={"key": change.key, "keys_only": True})
            if (after := change.after) is None:
                request.success.add(request_delete_range={"key": change.key})
            else:
                request.success.add(request_put={"key": change.key, "value": after.value, "lease": after.lease})
        response = self._send(lambda channel: rpc.KVStub(channel).Txn, request)
        if response.succeeded:
            return []
        revisions = (sum(found.mod_revision for found in read.response_range.kvs) for read in response.responses)
        return [change for change, found in zip(changes, revisions, strict=True) if found != change.expected_revision]

    def _has_lease(self, lease: int) -> bool:
        request = rpc.LeaseTimeToLiveRequest(ID=lease)
        try:
            return bool(self._call(lambda channel: rpc.LeaseStub(channel).LeaseTimeToLive, request).TTL >= 0)
        except LeaseMissing:  # the answer before etcd 3.2
            return False

    def _call(self, method: Callable[[grpc.Channel], Callable[..., Any]], request: object) -> Any:
        return self._retry(lambda: self._send(method, request))

    def _retry[V](self, attempt: Callable[[], V]) -> V:
        return retry_failures(attempt, self._timeout, (UNREACHABLE, NO_QUORUM))

    def _send(self, method: Callable[[grpc.Channel], Callable[..., Any]], request: object) -> Any:
        try:
            response = method(self._connection())(request, timeout=CALL_TIMEOUT_SECONDS)
        except grpc.RpcError as error:
            raise self._translate(error) from None
        self._last_revision = max(self._last_revision, response.header.revision)
        return response

    def _translate(self, error: grpc.RpcError) -> Exception:
        details = error.details() or ""
        if any(text in details for text in _TOO_LARGE_ERRORS):
            return TooLarge()
        if _LEASE_MISSING_ERROR in details:
            return LeaseMissing()
        if error.code() in _TRANSIENT_CODES or any(text in details for text in _TRANSIENT_ERRORS):
            self._channel = None
            self.close()
            return Failure(UNREACHABLE, f"{self._url}: {details}")
        return Failure(ETCD_REFUSED, f"{self._url}: {details}")

    def _connection(self) -> grpc.Channel:
        if self._channel is None:
            self._url = self._member().url
            self._channel = self.enter_context(self._client.channel(self._url, MAX_RESPONSE_BYTES))
        return self._channel

    def _member(self) -> Candidate:
        member = select_member(self._client.candidates())
        found = f"{member.cluster_id:x}"
        if self.cluster_id not in ("", found):
            problem = f"The members belong to etcd cluster {found} instead of {self.cluster_id}"
            raise Failure(CLUSTER_REPLACED, f"{problem}, as after a full restore. Restore the keys again")
        self.cluster_id = found
        return member


def _range(channel: grpc.Channel) -> Any:
    return rpc.KVStub(channel).Range
