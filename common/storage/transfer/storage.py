"""The interface to a destination of backups. tests/integration/snapshot/test_contract.py states its contract."""

from __future__ import annotations

import hashlib
from abc import ABC, abstractmethod
from collections.abc import Iterable, Iterator, Mapping
from contextlib import AbstractContextManager, nullcontext
from functools import partial

import msgspec
from msgspec import Struct

from common.storage import failure
from common.storage.addressing import Provider
from common.storage.failure import Failure
from common.storage.streams.encryption import Keyring, ReadRange
from common.storage.transfer.object_lock import Lock

CONNECT_SECONDS = 5
READ_SECONDS = 60
"""How long a request may make no progress. Its total time has no limit."""
MAX_ATTEMPTS = 3
"""The attempts of a request for which the retry policy has no time."""
MAX_CONNECTIONS = 32
"""Connections that are kept open: enough for 16 threads that each download and upload."""
PART_BYTES = 8 << 20
"""S3 and Google allow 10,000 parts of at least 5 MiB. This permits 78 GiB, ten times etcd's recommended maximum."""
MAX_PARTS = 9000
STREAM_FOLDER = ".stream/"
"""The folder of a continuous backup under its prefix. It has too many objects to list them with the snapshots."""


class BucketConfig(Struct, frozen=True, kw_only=True):
    """The location of a bucket, container or volume, and of its credentials."""

    bucket: str
    """The name of the bucket, the container or the PVC."""
    endpoint: str = ""
    region: str = ""
    path_style: bool = False
    credentials: str = ""
    """The directory of the destination's Secret."""
    virtual_host: bool = False
    """Address the bucket in the host name. With neither this nor `path_style`, that is done only on AWS."""
    web_identity: bool = False
    """The destination names a role, so static keys are an error."""
    encryption: str = ""
    """AES256 or aws:kms; empty for the bucket's default."""
    kms_key_id: str = ""
    provider: Provider = "s3"
    account: str = ""
    """The Azure storage account."""
    directory: str = ""
    """Where the volume is mounted."""
    encryption_keys: str = ""
    """The directory of the Secret with the keys for client-side encryption."""


def bucket_config(options: Mapping[str, object]) -> BucketConfig:
    """Return the configuration in a Job's options. Each has the name of its field, except for `--s3-endpoint`."""
    values = {name.replace("-", "_"): value for name, value in options.items()}
    values["endpoint"] = values["s3_endpoint"]
    return msgspec.convert({name: value for name, value in values.items() if value is not None}, BucketConfig)


class StoredObject(Struct, frozen=True):
    """An entry of a listing."""

    key: str
    size: int
    modified: float
    """Seconds since the epoch."""
    archived: bool = False
    """Whether it is in an offline tier, from which it must be rehydrated before it can be read."""


class ExpiryRule(Struct, frozen=True, kw_only=True):
    """A lifecycle rule that deletes current objects."""

    name: str
    prefix: str
    when: str
    """For a message, such as "after 30 days"."""
    only_large_objects: bool = False


class Storage(ABC):
    """Objects by key. A write is atomic, and is listed once it has returned. Threads may share a Storage.

    Every error is a Failure, and only the reason ObjectMissing shows that an object does not exist.
    """

    def __init__(self, config: BucketConfig) -> None:
        self.name = config.bucket
        self.keyring = Keyring(config.encryption_keys)

    @abstractmethod
    def scan(self, prefix: str, after: str = "", *, recursive: bool = True) -> Iterator[StoredObject]:
        """Lazily yield the objects whose keys start with the prefix and sort after `after`, in that order."""

    @abstractmethod
    def folders(self, prefix: str) -> list[str]:
        """Return the common prefixes under a prefix that contain objects, each with its trailing slash."""

    @abstractmethod
    def size(self, key: str) -> int | None:
        """Return an object's size in bytes, or None if it does not exist."""

    @abstractmethod
    def read(self, key: str, first: int | None = None, length: int = 0) -> bytes:
        """Return an object, or up to `length` bytes of it from offset `first`."""

    @abstractmethod
    def stream(self, key: str, chunk: int = 1 << 20) -> Iterator[bytes]:
        """Yield an object in chunks."""

    @abstractmethod
    def write(self, key: str, body: bytes, *, only_new: bool = False, content_type: str = "application/json") -> bool:
        """Write a small object. With `only_new`, return False if it already exists."""

    @abstractmethod
    def upload(self, key: str, chunks: Iterable[bytes], part_bytes: int = PART_BYTES) -> int:
        """Write a stream and return its size in bytes. No error or signal leaves a partial object."""

    @abstractmethod
    def delete(self, key: str) -> None:
        """Delete an object if it exists."""

    def listing_once(self) -> AbstractContextManager[object]:
        """Return a context in which a folder is listed only once, for a reader that needs no later changes to it."""
        return nullcontext()

    def reload_credentials(self) -> None:  # noqa: B027 - optional
        """Use the Secret's current files if they have changed, for a process that outlives its keys."""

    def unfinished(self, prefix: str, before: float) -> list[tuple[str, str]]:
        """Return the key and ID of each incomplete upload under the prefix that started before a time, if known."""
        return []

    def abort(self, key: str, upload: str) -> None:  # noqa: B027 - optional
        """Discard an upload that `unfinished` has returned."""

    def lacks_encryption(self, key: str) -> bool:
        """Whether server-side encryption is configured, and an existing object was stored without it."""
        return False

    def expiry_rules(self) -> list[ExpiryRule]:
        """Return the lifecycle rules that delete current objects, if the service reveals them."""
        return []

    def lock(self, key: str, now: float) -> Lock | None:
        """Return the lock that protects an object, if the service reveals it before a deletion."""
        return None

    def extend_lock(self, key: str, lock: Lock) -> None:  # noqa: B027 - optional
        """Retain an object for as long as a lock that `lock` has returned for another one."""

    def delete_unless_locked(self, key: str, now: float) -> Lock | None:
        """Delete an object if it exists, or else return the lock that protects it."""
        try:
            if (lock := self.lock(key, now)) is not None:
                return lock
            self.delete(key)
        except Failure as failed:
            if failed.reason == failure.OBJECT_LOCKED:
                return Lock("refused")
            if failed.reason != failure.OBJECT_MISSING:
                raise
        return None

    def list_(self, prefix: str) -> list[StoredObject]:
        """Return all objects whose keys start with the prefix, sorted by key, except those of continuous backups."""
        found = list(self.scan(prefix, recursive=False))
        for folder in self.folders(prefix):
            if not folder.endswith(f"/{STREAM_FOLDER}"):
                found += self.list_(folder)
        return sorted(found, key=lambda stored: stored.key)

    def contents(self, key: str) -> Iterable[bytes]:
        """Yield an object in chunks, decrypted if it is encrypted."""
        return self.keyring.decrypt(key, self.stream(key))

    def ranges(self, key: str) -> ReadRange:
        """Return a function that reads parts of `contents`."""
        return self.keyring.decrypt_ranges(key, partial(self.read, key))


def part_bytes_for(size: int) -> int:
    """Return the part size for an object of about this many bytes."""
    return max(PART_BYTES, size // MAX_PARTS)


class HashingStream:
    """A stream that tracks the size and SHA-256 of the chunks it has yielded."""

    def __init__(self, chunks: Iterable[bytes]) -> None:
        self._chunks = chunks
        self._digest = hashlib.sha256()
        self.size = 0

    def __iter__(self) -> Iterator[bytes]:
        for chunk in self._chunks:
            self._digest.update(chunk)
            self.size += len(chunk)
            yield chunk

    @property
    def sha256(self) -> str:
        """The hexadecimal digest of the chunks so far."""
        return self._digest.hexdigest()
