"""The exception and reasons for failed snapshots and restores."""

from __future__ import annotations

from contextlib import AbstractContextManager

BUCKET_MISSING = "BucketMissing"
ACCESS_DENIED = "AccessDenied"
CREDENTIALS_MISSING = "CredentialsMissing"
ENDPOINT_UNREACHABLE = "EndpointUnreachable"
STORAGE_FULL = "StorageFull"
STORAGE_ERROR = "StorageError"
OBJECT_MISSING = "ObjectMissing"
PREFIX_TAKEN = "PrefixTaken"
CHECKSUM_MISMATCH = "ChecksumMismatch"
SNAPSHOT_EMPTY = "SnapshotEmpty"
CREDENTIALS_CONFLICT = "CredentialsConflict"
IDENTITY_REJECTED = "IdentityRejected"
TOKEN_EXPIRED = "TokenExpired"  # noqa: S105
ENCRYPTION_FAILED = "EncryptionFailed"
OBJECT_LOCKED = "ObjectLocked"
VIRTUAL_HOST_UNUSABLE = "VirtualHostUnusable"
KEY_MISSING = "EncryptionKeyMissing"
KEY_INVALID = "EncryptionKeyInvalid"
VOLUME_TOO_SMALL = "VolumeTooSmall"
VOLUME_ERROR = "VolumeError"

PERMANENT_REASONS = frozenset(
    {
        BUCKET_MISSING,
        ACCESS_DENIED,
        CREDENTIALS_MISSING,
        PREFIX_TAKEN,
        CREDENTIALS_CONFLICT,
        IDENTITY_REJECTED,
        ENCRYPTION_FAILED,
        OBJECT_LOCKED,
        VIRTUAL_HOST_UNUSABLE,
        KEY_MISSING,
        KEY_INVALID,
    }
)
"""Reasons for which a retry cannot help."""


class Failure(Exception):
    """A failed snapshot or restore, with a machine-readable reason and a message for the user."""

    def __init__(self, reason: str, message: str) -> None:
        super().__init__(f"{reason}: {message}")
        self.reason = reason
        self.message = message


class Ignoring(AbstractContextManager[None]):
    """Suppresses a Failure with this reason."""

    def __init__(self, reason: str) -> None:
        self._reason = reason

    def __exit__(self, kind: object, error: BaseException | None, trace: object) -> bool:
        return isinstance(error, Failure) and error.reason == self._reason
