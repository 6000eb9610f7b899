"""An in-memory cache of the objects of one resource type, indexed by name and by owning cluster.

A Store sends no requests. It is filled by informers, by responses to writes, and by `plan` from files.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Hashable, Iterable, Iterator, MutableMapping
from typing import Any, Protocol

import msgspec

from common.kube.compact import CompactObjects
from common.kube.objects import ObjectMeta, RawObject

log = logging.getLogger(__name__)

MAX_TOMBSTONES = 1024  # far more than the number of responses that can be in flight


class HasMeta(Protocol):
    """An object that a Store can hold."""

    @property
    def metadata(self) -> ObjectMeta:
        """The name, namespace and resourceVersion of the object."""


def parse_resource_version(resource_version: str) -> int:
    """Return a resourceVersion as a number, or 0 if it is not numeric, as for an object from a file.

    These were long documented as opaque, but every storage backend increments them and KEP-5504 allows comparing them.
    """
    return int(resource_version) if resource_version.isdecimal() else 0


class Store[T: HasMeta]:
    """Holds the newest known version of each object.

    The response to a write and its watch event can arrive in either order, so `put` accepts only a newer
    resourceVersion and a late response cannot bring back a deleted object. `on_change` listeners are called once per
    change, with the old and the new object.
    """

    def __init__(
        self,
        key_of: Callable[[T], Hashable | None] | None = None,
        *more: Callable[[T], Hashable | None],
        compact: bool = False,
    ) -> None:
        """Each function gives an object's key in one index, or None. Keys of different indexes must differ."""
        self.on_change: list[Callable[[T | None, T | None], None]] = []
        self.decode: Callable[[msgspec.Raw | bytes], T] | None = None
        """Decodes an API response into an object of this store. The informer sets it."""
        self.unknown = False
        """True while the operator may not read this kind: an object that is not in the store may still exist."""
        self.forbidden: set[str | None] = set()
        """The namespaces in which the operator may not list this optional kind. None stands for all."""
        self._indexers = more if key_of is None else (key_of, *more)
        objects: MutableMapping[tuple[str, str], Any] = CompactObjects() if compact else {}
        self._objects: MutableMapping[tuple[str, str], T] = objects
        self._index: dict[Hashable, dict[tuple[str, str], T]] = {}
        self._tombstones: dict[tuple[str, str], int] = {}

    def forbids(self, namespace: str) -> bool:
        """Whether RBAC hides the objects of a namespace."""
        return None in self.forbidden or namespace in self.forbidden

    def get(self, namespace: str, name: str) -> T | None:
        """Return the object, or None if it is not cached."""
        return self._objects.get((namespace, name))

    def of(self, key: Hashable) -> list[T]:
        """Return the objects that have this key in an index, sorted by name."""
        found = self._index.get(key, {})
        return [found[object_key] for object_key in sorted(found, key=lambda object_key: object_key[::-1])]

    def unsorted(self, key: Hashable) -> Iterable[T]:
        """Return the same objects as `of`, in no order and without a copy. Do not iterate across an await."""
        return self._index.get(key, {}).values()

    def all(self) -> list[T]:
        """Return all objects in a new list, which is safe to iterate while the store changes."""
        return list(self._objects.values())

    def names(self) -> Iterator[tuple[str, str]]:
        """Yield the namespace and name of each object. The store must not change meanwhile."""
        return iter(self._objects)

    def __len__(self) -> int:
        return len(self._objects)

    def __iter__(self) -> Iterator[T]:
        return iter(self.all())

    def put(self, new: T) -> bool:
        """Add or update an object. Return False if it is not newer than the known version."""
        object_key = (new.metadata.namespace, new.metadata.name)
        version = parse_resource_version(new.metadata.resource_version)
        old = self._objects.get(object_key)
        if version:
            deleted_at = self._tombstones.get(object_key, 0)
            if version <= (deleted_at if old is None else parse_resource_version(old.metadata.resource_version)):
                return False
        if isinstance(new, RawObject) and isinstance(old, RawObject):
            new.share_payload(old)
        self._objects[object_key] = new
        self._tombstones.pop(object_key, None)
        self._reindex(object_key, old, new)
        self._notify(old, new)
        return True

    def discard(self, namespace: str, name: str, resource_version: str = "") -> bool:
        """Remove a deleted object. Return False if it is not cached or is newer than the deletion."""
        object_key = (namespace, name)
        version = parse_resource_version(resource_version)
        old = self._objects.get(object_key)
        if old is not None and version and version < parse_resource_version(old.metadata.resource_version):
            return False
        if version:
            self._add_tombstone(object_key, version)
        if old is None:
            return False
        del self._objects[object_key]
        self._reindex(object_key, old, None)
        self._notify(old, None)
        return True

    def _add_tombstone(self, object_key: tuple[str, str], version: int) -> None:
        self._tombstones[object_key] = max(version, self._tombstones.pop(object_key, 0))
        if len(self._tombstones) > MAX_TOMBSTONES:
            del self._tombstones[next(iter(self._tombstones))]

    def _reindex(self, object_key: tuple[str, str], old: T | None, new: T | None) -> None:
        for key_of in self._indexers:
            before = None if old is None else key_of(old)
            after = None if new is None else key_of(new)
            if before is not None and before != after:
                group = self._index[before]
                del group[object_key]
                if not group:
                    del self._index[before]
            if after is not None and new is not None:
                self._index.setdefault(after, {})[object_key] = new

    def _notify(self, old: T | None, new: T | None) -> None:
        for listener in self.on_change:
            try:
                listener(old, new)
            except Exception:
                # A failing listener must not affect the other listeners or end the watch.
                log.exception("A store listener failed")
