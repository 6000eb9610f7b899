"""The exception and reasons for failed snapshots and restores."""

from __future__ import annotations

import re
from contextlib import AbstractContextManager

BUCKET_MISSING = "BucketMissing"
ACCESS_DENIED = "AccessDenied"
CREDENTIALS_MISSING = "CredentialsMissing"
ENDPOINT_UNREACHABLE = "EndpointUnreachable"
STORAGE_FULL = "StorageFull"
STORAGE_ERROR = "StorageError"
OBJECT_MISSING = "ObjectMissing"
OBJECT_ARCHIVED = "ObjectArchived"
PREFIX_TAKEN = "PrefixTaken"
WRONG_CLUSTER = "WrongCluster"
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
        WRONG_CLUSTER,
        CREDENTIALS_CONFLICT,
        IDENTITY_REJECTED,
        ENCRYPTION_FAILED,
        OBJECT_LOCKED,
        OBJECT_ARCHIVED,
        VIRTUAL_HOST_UNUSABLE,
        KEY_MISSING,
        KEY_INVALID,
    }
)
"""Reasons for which a retry cannot help."""
_STORED = re.compile(r"(?P<reason>\w*)(?:: (?P<message>.*))?", re.DOTALL)


class Failure(Exception):
    """A failed snapshot or restore, with a machine-readable reason and a message for the user."""

    def __init__(self, reason: str, message: str) -> None:
        super().__init__(f"{reason}: {message}")
        self.reason = reason
        self.message = message


class Unavailable(Failure):
    """A storage request that may succeed later. It says nothing about the object."""

    def __init__(self, reason: str, message: str, *, connected: bool = True) -> None:
        super().__init__(reason, message)
        self.connected = connected
        """False if the failure is what a wrong endpoint would give."""


class Ignoring(AbstractContextManager[None]):
    """Suppresses a Failure with one of these reasons."""

    def __init__(self, reason: str, *more: str) -> None:
        self._reasons = (reason, *more)

    def __exit__(self, kind: object, error: BaseException | None, trace: object) -> bool:
        return isinstance(error, Failure) and error.reason in self._reasons


def stored_failure(text: str) -> Failure:
    """Decode `str(failure)`, the stored format of a Job's warning and of the message in a failed status.

    Any other text, such as that of coreos/etcd-operator, is all message.
    """
    stored = _STORED.fullmatch(text)
    return Failure(stored["reason"] or "Failed", stored["message"] or "") if stored else Failure("Failed", text)
