"""Server-side apply of objects that differ from their manifests, and dry runs of replacements."""

from __future__ import annotations

import logging
import time
from collections import OrderedDict
from collections.abc import Callable, Mapping
from functools import partial

import msgspec

from common.kube.client import Client
from common.kube.compare import APPLIED_HASH, Manifest, difference_digests, differs, with_applied_hash
from common.kube.errors import Forbidden, Invalid
from common.kube.objects import RawObject
from common.kube.ownership import may_delete, write_owned
from common.kube.resource import Resource, resource_of
from common.kube.store import HasMeta, Store

log = logging.getLogger(__name__)

UNWATCHED_TTL_SECONDS = 600.0  # how long an unwatched object is assumed to be unchanged
MAX_CACHED_OBJECTS = 20_000  # of unwatched kinds, whose deletions go unnoticed

ObjectKey = tuple[Resource, str, str]
_BODY = msgspec.json.Decoder(RawObject)


async def apply[R: HasMeta](
    client: Client, manifest: Manifest, live: RawObject | None, field_manager: str, store: Store[R] | None = None
) -> bool:
    """Apply the manifest unless `live` matches it, and cache the response. Return whether a request was sent."""
    desired = with_applied_hash(manifest)
    if not differs(desired, live):
        return False
    response = await write_owned(client, desired, field_manager, live.metadata if live else None)
    if store is not None and store.decode is not None:
        store.put(store.decode(response))
    return True


class _InSync(msgspec.Struct, frozen=True):
    """Records that an object matches its manifest. Only the hash is kept, because manifests would dominate memory."""

    digest: str
    live: RawObject
    """The matching object. It is compared by identity, since a store never mutates an object."""


class _ToleratedDrift(msgspec.Struct, frozen=True):
    """Differences that remain after an apply."""

    uid: str
    digest: str
    fields: frozenset[tuple[str, int]]


class Applier:
    """Applies the manifests of one operator and tracks which objects are in sync.

    A mutating webhook or another field manager can override a field on every apply. Such a field is logged once, and
    that value of it is tolerated until the manifest changes or another field differs.

    Unwatched objects are read before they are applied, and then assumed to be unchanged for ten minutes.
    """

    def __init__(
        self,
        client: Client | None,
        field_manager: str,
        stores: Mapping[Resource, Store[RawObject]],
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._client = client
        self._field_manager = field_manager
        self._stores = stores
        self._clock = clock
        self._in_sync: dict[ObjectKey, _InSync] = {}
        self._unwatched: OrderedDict[ObjectKey, tuple[str, float]] = OrderedDict()
        """The hash of each unwatched object that matched, and the monotonic time at which to read it again."""
        self._drift: dict[ObjectKey, _ToleratedDrift] = {}
        for resource, store in stores.items():
            store.on_change.append(partial(self._forget, resource))

    def _forget(self, resource: Resource, old: HasMeta | None, new: HasMeta | None) -> None:
        """Drop the entries of a deleted object, whose name may never be used again."""
        if new is None and old is not None:
            object_key = resource, old.metadata.namespace, old.metadata.name
            self._in_sync.pop(object_key, None)
            self._drift.pop(object_key, None)

    def needed(self, manifest: Manifest) -> bool:
        """Whether `apply` would send a request. This check uses only the caches."""
        object_key = _object_key(manifest)
        desired = with_applied_hash(manifest)
        if object_key[0] not in self._stores:
            return not self._was_recently_applied(object_key, desired)
        return not self._is_in_sync(object_key, desired, self._cached(*object_key))

    async def refresh(self, manifest: Manifest) -> None:
        """Read an unwatched object, so that `needed` knows whether it is up to date. Writes nothing."""
        resource, namespace, name = object_key = _object_key(manifest)
        if self._client is not None and resource not in self._stores:
            live = await self._client.get_as(resource, namespace or None, name, RawObject)
            self._unwatched.pop(object_key, None)
            self._is_in_sync(object_key, with_applied_hash(manifest), live)

    def creates(self, manifest: Manifest) -> bool:
        """Whether the object's kind is watched and the object is not in the cache."""
        object_key = _object_key(manifest)
        return object_key[0] in self._stores and self._cached(*object_key) is None

    def adopts(self, manifest: Manifest) -> bool:
        """Whether applying the manifest would add an owner to an existing object."""
        live = self._cached(*_object_key(manifest))
        owners = {owner["uid"] for owner in manifest["metadata"].get("ownerReferences", ())}
        return live is not None and not owners <= {owner.uid for owner in live.metadata.owner_references}

    def may_delete(self, resource: Resource, namespace: str, name: str) -> bool:
        """Whether the cache gives no reason to keep an object that a plan would delete."""
        return (live := self._cached(resource, namespace, name)) is None or may_delete(live.metadata)

    def _cached(self, resource: Resource, namespace: str, name: str) -> RawObject | None:
        return self._stores[resource].get(namespace, name) if resource in self._stores else None

    async def apply(self, manifest: Manifest) -> bool:
        """Apply the manifest unless the object is in sync. Return whether anything was written. Raises NameTaken."""
        object_key = _object_key(manifest)
        desired = with_applied_hash(manifest)
        resource, namespace, name = object_key
        store = self._stores.get(resource)
        if store is None and self._was_recently_applied(object_key, desired):
            return False
        if self._client is None:
            raise RuntimeError("Cannot apply a manifest without an API client")
        if store is None:
            live = await self._client.get_as(resource, namespace or None, name, RawObject)
        else:
            live = store.get(namespace, name)
        if self._is_in_sync(object_key, desired, live):
            return False
        response = await write_owned(self._client, desired, self._field_manager, live.metadata if live else None)
        self._store_response(object_key, desired, response, store)
        return True

    def _was_recently_applied(self, object_key: ObjectKey, desired: Manifest) -> bool:
        digest, until = self._unwatched.get(object_key, ("", 0.0))
        return digest == _digest(desired) and self._clock() < until

    def _is_in_sync(self, object_key: ObjectKey, desired: Manifest, live: RawObject | None) -> bool:
        if live is None:
            self._in_sync.pop(object_key, None)
            self._unwatched.pop(object_key, None)
            self._drift.pop(object_key, None)
            return False
        digest = _digest(desired)
        known = self._in_sync.get(object_key)
        if known is not None and known.live is live and known.digest == digest:
            return True
        drift = self._drift.get(object_key)
        allowed = drift.fields if drift and (drift.uid, drift.digest) == (live.metadata.uid, digest) else frozenset()
        if any(field not in allowed for field in difference_digests(desired, live)):
            return False
        self._mark_in_sync(object_key, digest, live)
        return True

    def _mark_in_sync(self, object_key: ObjectKey, digest: str, live: RawObject) -> None:
        if object_key[0] in self._stores:
            self._in_sync[object_key] = _InSync(digest, live)
            return
        self._unwatched[object_key] = digest, self._clock() + UNWATCHED_TTL_SECONDS
        self._unwatched.move_to_end(object_key)
        if len(self._unwatched) > MAX_CACHED_OBJECTS:
            self._drift.pop(self._unwatched.popitem(last=False)[0], None)

    def _store_response(
        self, object_key: ObjectKey, desired: Manifest, response: bytes, store: Store[RawObject] | None
    ) -> None:
        decode = _BODY.decode if store is None or store.decode is None else store.decode
        live = decode(response)
        digest = _digest(desired)
        fields = frozenset(difference_digests(desired, live))
        if fields:
            self._drift[object_key] = _ToleratedDrift(live.metadata.uid, digest, fields)
            paths = sorted(path for path, _ in fields)[:20]
            extra = {"kind": object_key[0].kind, "object": "/".join(object_key[1:]), "fields": paths}
            log.warning("Another field manager or a webhook overrides applied fields", extra=extra)
        else:
            self._drift.pop(object_key, None)
        self._mark_in_sync(object_key, digest, live)
        if store is not None and store.decode is not None:
            store.put(live)


def _digest(desired: Manifest) -> str:
    return str(desired["metadata"]["annotations"][APPLIED_HASH])


def _object_key(manifest: Manifest) -> ObjectKey:
    metadata = manifest["metadata"]
    return resource_of(manifest), metadata.get("namespace", ""), metadata["name"]


DRY_RUN_SUFFIX = "-triad-dry-run"
"""The real name is still in use, and a dry run against any existing object would be validated as an update."""
MAX_DRY_RUN_PREFIX_LENGTH = 63 - len(DRY_RUN_SUFFIX)
IGNORED_DRY_RUN_ERRORS = ("exceeded quota", "does not support dry run")
"""Errors that affect only the dry run: deleting the old object frees its quota, and webhooks older than
admissionregistration.k8s.io/v1 may not support dry runs.
"""


async def dry_run_create(client: Client, manifest: Manifest, field_manager: str) -> None:
    """Run validation and admission for a new object without storing it. Raises Forbidden or Invalid."""
    metadata = manifest["metadata"]
    name = metadata["name"]
    other = f"{name[:MAX_DRY_RUN_PREFIX_LENGTH].rstrip('-.')}{DRY_RUN_SUFFIX}"
    try:
        await client.apply({**manifest, "metadata": {**metadata, "name": other}}, field_manager, dry_run=True)
    except (Forbidden, Invalid) as error:
        if any(text in error.message for text in IGNORED_DRY_RUN_ERRORS):
            return
        raise type(error)(error.status, error.reason, error.message.replace(other, name)) from None
