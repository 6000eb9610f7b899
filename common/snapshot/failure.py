"""The exception and reasons for failed snapshots and restores."""

from __future__ import annotations

BUCKET_MISSING = "BucketMissing"
ACCESS_DENIED = "AccessDenied"
CREDENTIALS_MISSING = "CredentialsMissing"
ENDPOINT_UNREACHABLE = "EndpointUnreachable"
STORAGE_FULL = "StorageFull"
STORAGE_ERROR = "StorageError"
OBJECT_MISSING = "ObjectMissing"
PREFIX_TAKEN = "PrefixTaken"
CHECKSUM_MISMATCH = "ChecksumMismatch"

PERMANENT_REASONS = frozenset({BUCKET_MISSING, ACCESS_DENIED, CREDENTIALS_MISSING, PREFIX_TAKEN})
"""Reasons for which a retry cannot help."""


class Failure(Exception):
    """A failed snapshot or restore, with a machine-readable reason and a message for the user."""

    def __init__(self, reason: str, message: str) -> None:
        super().__init__(f"{reason}: {message}")
        self.reason = reason
        self.message = message
