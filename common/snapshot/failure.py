"""Why a snapshot was not taken, or could not be read: one word for machines, a sentence for people."""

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
"""Trying again changes nothing about these."""


class Failure(Exception):
    """A snapshot failed; nothing that looks like one was left behind."""

    def __init__(self, reason: str, message: str) -> None:
        super().__init__(f"{reason}: {message}")
        self.reason = reason
        self.message = message
