"""Reads whether S3 Object Lock protects an object, and explains why retention kept it.

On a versioned bucket, a plain delete succeeds even for a locked object: it adds a delete marker, which hides the object
from listings and restores. Retention therefore has to ask first.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from typing import Any, Literal

from msgspec import Struct

from common.json_types import JsonMapping
from common.storage.transfer.s3_errors import ServerError
from common.text import timestamp

_NO_LOCK = frozenset({"ObjectLockConfigurationNotFoundError", "NoSuchObjectLockConfiguration", "InvalidRequest"})
"""A bucket without Object Lock answers InvalidRequest when asked about an object."""


class Lock(Struct, frozen=True):
    """What prevents the deletion of an object."""

    kind: Literal["retention", "legal hold", "unreadable", "refused"]
    """`unreadable`: the credentials may not read locks. `refused`: the server reported a lock only on deletion."""
    mode: str = ""
    """GOVERNANCE or COMPLIANCE."""
    until: float = 0.0
    """Seconds since the epoch."""


class LockReader:
    """Reads the locks in one bucket. It raises boto3's exceptions."""

    def __init__(self, client: Any, bucket: str) -> None:
        self._client = client
        self._bucket = bucket

    def read(self, key: str, now: float) -> Lock | None:
        """Return the lock on an object's current version, or None if it has none at this time."""
        head = self._client.head_object(Bucket=self._bucket, Key=key)
        retention = {"Mode": head.get("ObjectLockMode"), "RetainUntilDate": head.get("ObjectLockRetainUntilDate")}
        lock = _active_lock(retention, head.get("ObjectLockLegalHoldStatus"), now)
        if lock is not None or not head.get("VersionId") or not self._may_have_locks:
            return lock
        # HeadObject silently omits the locks that the credentials may not read. These calls fail instead.
        retained = self._ask("get_object_retention", Key=key)
        held = self._ask("get_object_legal_hold", Key=key)
        if retained is None or held is None:
            return Lock("unreadable")
        return _active_lock(retained.get("Retention", {}), held.get("LegalHold", {}).get("Status"), now)

    @cached_property
    def _may_have_locks(self) -> bool:
        found = self._ask("get_object_lock_configuration")
        return found is None or found.get("ObjectLockConfiguration", {}).get("ObjectLockEnabled") == "Enabled"

    def _ask(self, operation: str, **arguments: str) -> JsonMapping | None:
        """Return the response, which is empty if there is no lock or no support for locks, or None if it is denied."""
        from botocore.exceptions import ClientError

        try:
            response: JsonMapping = getattr(self._client, operation)(Bucket=self._bucket, **arguments)
        except ClientError as raised:
            error = ServerError(raised.response)
            if error.code in _NO_LOCK or error.status in (404, 405, 501):
                return {}
            if error.denied:
                return None
            raise
        return response


def _active_lock(retention: JsonMapping, legal_hold: str | None, now: float) -> Lock | None:
    if legal_hold == "ON":
        return Lock("legal hold")
    until = retention.get("RetainUntilDate")
    if until is not None and until.timestamp() > now:
        return Lock("retention", str(retention.get("Mode") or ""), until.timestamp())
    return None


def describe_locks(locks: Mapping[str, Lock]) -> str:
    """Say how many expired snapshots were kept. For each kind of lock, name the first snapshot and the remedy."""
    first: dict[str, str] = {}
    for key, lock in locks.items():
        first.setdefault(lock.kind, _describe(key, lock))
    kept = "1 expired snapshot" if len(locks) == 1 else f"{len(locks)} expired snapshots"
    return f"Retention kept {kept} because of Object Lock. {' '.join(first.values())}"


def _describe(key: str, lock: Lock) -> str:
    match lock.kind:
        case "retention":
            return (
                f"{key} is locked until {timestamp(lock.until)} ({lock.mode}), and a later run deletes it; "
                "raise the schedule's retention to cover the bucket's retention period."
            )
        case "legal hold":
            return f"{key} has a legal hold; remove the hold to let a later run delete it."
        case "unreadable":
            return f"The lock of {key} cannot be read; allow s3:GetObjectRetention and s3:GetObjectLegalHold."
        case "refused":
            return f"The server refuses to delete {key}; wait until its lock ends."
