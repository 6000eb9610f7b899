"""The storage in which an operator keeps the owners of a class's folders, in memory."""

from collections import defaultdict
from collections.abc import Mapping

from common.storage import failure
from common.storage.backends.records import Records
from common.storage.failure import Failure
from common.storage.transfer.storage import BucketConfig, StoredObject


class FakeBuckets:
    """Every bucket exists and takes any credentials. Two fake Kubernetes clusters can share `objects`."""

    def __init__(self) -> None:
        self.objects: dict[str, dict[str, bytes]] = defaultdict(dict)
        """By the name of the bucket, and by key."""
        self.modified: dict[tuple[str, str], float] = {}
        """When a Job has stored an object, by the name of the bucket and the key."""
        self.unreachable: set[str] = set()

    def open(self, config: BucketConfig, secret: Mapping[str, bytes]) -> Records:
        """Return the objects of a bucket. Raises Failure."""
        if config.bucket in self.unreachable:
            raise Failure(failure.ENDPOINT_UNREACHABLE, f"Cannot reach bucket {config.bucket}")
        return _FakeRecords(self, config.bucket)


class _FakeRecords(Records):
    def __init__(self, buckets: FakeBuckets, bucket: str) -> None:
        self._objects = buckets.objects[bucket]
        self._modified = buckets.modified
        self._bucket = bucket

    async def read(self, key: str) -> bytes | None:
        return self._objects.get(key)

    async def write(self, key: str, body: bytes, *, only_new: bool) -> None:
        if not (only_new and key in self._objects):
            self._objects[key] = body

    async def objects(self, prefix: str, limit: int) -> list[StoredObject]:
        keys = sorted(key for key in self._objects if key.startswith(prefix))[:limit]
        return [StoredObject(key, len(self._objects[key]), self._modified.get((self._bucket, key), 0)) for key in keys]

    async def folders(self, prefix: str) -> list[str]:
        paths = (key.removeprefix(prefix) for key in self._objects if key.startswith(prefix))
        return sorted({f"{prefix}{path.partition('/')[0]}/" for path in paths if "/" in path})
