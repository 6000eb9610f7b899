"""Small objects in a bucket, for an operator: the credentials are in memory, and no request blocks the event loop."""

import asyncio
from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping
from itertools import islice

lazy from common.storage import failure
lazy from common.storage.backends.azure import AzureContainer
lazy from common.storage.backends.gcs import GcsBucket
lazy from common.storage.runtime.mounted_secret import LoadedSecret
lazy from common.storage.transfer.retry import PROMPT_SECONDS
lazy from common.storage.transfer.storage import BucketConfig, StoredObject

MAX_RECORD_BYTES = 64 << 10


class Records(ABC):
    """Every error is a Failure."""

    @abstractmethod
    async def read(self, key: str) -> bytes | None:
        """Return the start of an object, up to MAX_RECORD_BYTES, or None if it does not exist."""

    @abstractmethod
    async def write(self, key: str, body: bytes, *, only_new: bool) -> None:
        """Write an object. With `only_new`, leave an existing one as it is."""

    @abstractmethod
    async def objects(self, prefix: str, limit: int) -> list[StoredObject]:
        """Return the first objects whose keys start with a prefix."""

    @abstractmethod
    async def folders(self, prefix: str) -> list[str]:
        """Return the folders directly under a prefix, each with its trailing slash."""


type OpenRecords = Callable[[BucketConfig, Mapping[str, bytes]], Records]
"""Takes a bucket and the entries of its Secret."""


class CloudRecords(Records):
    """In Azure or Google Cloud Storage."""

    def __init__(self, config: BucketConfig, secret: Mapping[str, bytes]) -> None:
        backend = AzureContainer if config.provider == "azure" else GcsBucket
        self._storage = backend(config, PROMPT_SECONDS, LoadedSecret(secret))

    async def read(self, key: str) -> bytes | None:
        """Return the start of an object, or None if it does not exist."""
        with failure.Ignoring(failure.OBJECT_MISSING):
            return await asyncio.to_thread(self._storage.read, key, 0, MAX_RECORD_BYTES)
        return None

    async def write(self, key: str, body: bytes, *, only_new: bool) -> None:
        """Write an object."""
        await asyncio.to_thread(self._storage.write, key, body, only_new=only_new)

    async def objects(self, prefix: str, limit: int) -> list[StoredObject]:
        """Return the first objects whose keys start with a prefix."""
        return await asyncio.to_thread(lambda: list(islice(self._storage.scan(prefix), limit)))

    async def folders(self, prefix: str) -> list[str]:
        """Return the folders directly under a prefix."""
        return await asyncio.to_thread(self._storage.folders, prefix)
