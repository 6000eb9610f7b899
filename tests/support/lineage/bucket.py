"""A fake bucket in memory, which can kill its client before or after any write."""

from common.storage.failure import OBJECT_MISSING, Failure
from common.storage.transfer.storage import BucketConfig, Storage, StoredObject


class Killed(BaseException):
    """The pod is gone, so no handler runs."""


class MemoryBucket(Storage):
    def __init__(self, name="bucket", clock=lambda: 0.0):
        super().__init__(BucketConfig(bucket=name))
        self.clock = clock
        self.objects = {}
        self.steps_left = None

    def _step(self):
        if self.steps_left is not None:
            self.steps_left -= 1
            if self.steps_left < 0:
                raise Killed

    def scan(self, prefix, after="", *, recursive=True):
        for key, (body, modified) in sorted(self.objects.items()):
            if key.startswith(prefix) and key > after and (recursive or "/" not in key.removeprefix(prefix)):
                yield StoredObject(key, len(body), modified)

    def folders(self, prefix):
        rests = (key.removeprefix(prefix) for key in self.objects if key.startswith(prefix))
        return sorted({f"{prefix}{rest.partition('/')[0]}/" for rest in rests if "/" in rest})

    def size(self, key):
        return len(self.objects[key][0]) if key in self.objects else None

    def read(self, key, first=None, length=0):
        if key not in self.objects:
            raise Failure(OBJECT_MISSING, key)
        body = self.objects[key][0]
        return body if first is None else body[first : first + length]

    def stream(self, key, chunk=1 << 20):
        yield self.read(key)

    def write(self, key, body, *, only_new=False, content_type=""):
        if only_new and key in self.objects:
            return False
        self._step()
        self.objects[key] = (body, self.clock())
        self._step()
        return True

    def upload(self, key, chunks, part_bytes=0):
        self.write(key, b"".join(chunks))
        return self.size(key)

    def delete(self, key):
        self._step()
        self.objects.pop(key, None)
