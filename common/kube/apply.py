"""Server-side apply of objects that differ from their manifests, and dry runs of replacements."""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Mapping
from functools import partial
from typing import Any

import msgspec

from common.kube.client import Client
from common.kube.compare import APPLIED_HASH, Manifest, differences, differs, with_applied_hash
from common.kube.errors import Conflict, Forbidden, Invalid, NameTaken
from common.kube.objects import Object, ObjectMeta, RawObject
from common.kube.resource import Resource, resource_of
from common.kube.store import Store

log = logging.getLogger(__name__)

UNWATCHED_TTL_SECONDS = 600.0  # seconds for which an object that nothing watches is taken to be as it was applied
MAX_CACHED_OBJECTS = (
    20_000  # objects of which it is remembered that they are as wanted; more than any one operator owns
)

OWN_API_GROUP = "data.triad.dev/"

ObjectKey = tuple[Resource, str, str]
_BODY = msgspec.json.Decoder(RawObject)


async def apply(
    client: Client, manifest: Manifest, live: RawObject | None, field_manager: str, store: Store[Any] | None = None
) -> bool:
    """Make it so unless `live` already is; the answer goes into the store. True where a request was made."""
    desired = with_applied_hash(manifest)
    if not differs(desired, live):
        return False
    response = await client.apply(desired, field_manager)
    if store is not None and store.decode is not None:
        store.put(store.decode(response))
    return True


class _InSync(msgspec.Struct, frozen=True):
    """What is known of one object, so that a look at an unchanged one costs a hash and a few comparisons.

    Manifests themselves are not kept: those of some thousand objects are more than all else that the process holds.
    """

    digest: str
    live: RawObject | None
    """The live object that was found to be as wanted; identity counts, a store never changes an object in place."""
    until: float
    """When to look again although nothing was seen to change (monotonic); for objects that nothing watches."""


class _ToleratedDrift(msgspec.Struct, frozen=True):
    """Differences that stay after an apply."""

    uid: str
    digest: str
    paths: frozenset[str]


class Applier:
    """Applies manifests for one operator, and knows which need it.

    Some differences stay, whatever is applied: a mutating webhook or another owner has the last word on a field. Asking
    for it again at every look would be a war that nobody wins, so such a field is reported once and then left alone,
    until the manifest changes or yet another field differs.
    Objects that nothing watches are read before they are applied, and then trusted for ten minutes.
    """

    def __init__(
        self,
        client: Client | None,
        field_manager: str,
        stores: Mapping[Resource, Store[Any]],
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._client = client
        self._field_manager = field_manager
        self._stores = stores
        self._clock = clock
        self._in_sync: dict[ObjectKey, _InSync] = {}
        self._drift: dict[ObjectKey, _ToleratedDrift] = {}
        for resource, store in stores.items():
            store.on_change.append(partial(self._forget, resource))

    def _forget(self, resource: Resource, old: Any, new: Any) -> None:
        """A deleted object is of no more use, and nobody may ever ask for its name again."""
        if new is None:
            object_key = resource, old.metadata.namespace, old.metadata.name
            self._in_sync.pop(object_key, None)
            self._drift.pop(object_key, None)

    def needed(self, manifest: Manifest) -> bool:
        """True where `apply` would make a request. Makes none itself."""
        object_key, desired = _object_key(manifest), with_applied_hash(manifest)
        store = self._stores.get(object_key[0])
        if store is None:
            return not self._was_recently_applied(object_key, desired)
        return not self._is_in_sync(object_key, desired, store.get(object_key[1], object_key[2]))

    def creates(self, manifest: Manifest) -> bool:
        """True where its object is watched, and was not seen."""
        resource, namespace, name = _object_key(manifest)
        store = self._stores.get(resource)
        return store is not None and store.get(namespace, name) is None

    def adopts(self, manifest: Manifest) -> bool:
        """True where applying it gives an existing object an owner that it does not have."""
        resource, namespace, name = _object_key(manifest)
        store = self._stores.get(resource)
        live = None if store is None else store.get(namespace, name)
        owners = {owner["uid"] for owner in manifest["metadata"].get("ownerReferences", ())}
        return live is not None and not owners <= {owner.uid for owner in live.metadata.owner_references}

    async def apply(self, manifest: Manifest) -> bool:
        """Make it so. True where something was written, False where it already is so."""
        object_key, desired = _object_key(manifest), with_applied_hash(manifest)
        resource, namespace, name = object_key
        store = self._stores.get(resource)
        if store is None and self._was_recently_applied(object_key, desired):
            return False
        if self._client is None:
            raise RuntimeError("there is no cluster to apply to")
        if store is None:
            live = await self._client.get_as(resource, namespace or None, name, RawObject)
        else:
            live = store.get(namespace, name)
        if self._is_in_sync(object_key, desired, live):
            return False
        if live is None:
            response = await self._create(self._client, object_key, desired)
        elif _has_other_controller(desired, live.metadata):
            raise _name_taken(object_key, live.metadata)
        else:
            response = await self._client.apply(desired, self._field_manager, resource=resource)
        self._store_response(object_key, desired, response, store)
        return True

    async def _create(self, client: Client, object_key: ObjectKey, desired: Manifest) -> bytes:
        """Apply what was not seen. Watches show our own objects alone: a user may have a Service of that name, in use.

        Only a conflict tells of it, so that a new object costs no more than its apply. Raises Taken.
        """
        resource, namespace, name = object_key
        try:
            return await client.apply(desired, self._field_manager, force=False, resource=resource)
        except Conflict:
            found = await client.get_as(resource, namespace or None, name, Object)
            if found is not None and not _is_adoptable(desired, found.metadata):
                raise _name_taken(object_key, found.metadata) from None
        return await client.apply(desired, self._field_manager, resource=resource)

    def _was_recently_applied(self, object_key: ObjectKey, desired: Manifest) -> bool:
        known = self._in_sync.get(object_key)
        return known is not None and known.digest == _digest(desired) and self._clock() < known.until

    def _is_in_sync(self, object_key: ObjectKey, desired: Manifest, live: RawObject | None) -> bool:
        if live is None:
            self._in_sync.pop(object_key, None)
            self._drift.pop(object_key, None)
            return False
        digest = _digest(desired)
        known = self._in_sync.get(object_key)
        if known is not None and known.live is live and known.digest == digest:
            return True
        kept = self._drift.get(object_key)
        allowed = kept.paths if kept and (kept.uid, kept.digest) == (live.metadata.uid, digest) else frozenset()
        if any(path not in allowed for path in differences(desired, live)):
            return False
        self._mark_in_sync(object_key, digest, live)
        return True

    def _mark_in_sync(self, object_key: ObjectKey, digest: str, live: RawObject) -> None:
        self._in_sync.pop(object_key, None)
        watched = object_key[0] in self._stores
        self._in_sync[object_key] = _InSync(digest, live if watched else None, self._clock() + UNWATCHED_TTL_SECONDS)
        if len(self._in_sync) > MAX_CACHED_OBJECTS:
            oldest = next(iter(self._in_sync))
            del self._in_sync[oldest]
            self._drift.pop(oldest, None)

    def _store_response(
        self, object_key: ObjectKey, desired: Manifest, response: bytes, store: Store[Any] | None
    ) -> None:
        decode = _BODY.decode if store is None or store.decode is None else store.decode
        live = decode(response)
        digest = _digest(desired)
        paths = frozenset(differences(desired, live))
        if paths:
            self._drift[object_key] = _ToleratedDrift(live.metadata.uid, digest, paths)
            log.warning(
                "another owner or a webhook keeps fields different from what is applied",
                extra={
                    "kind": object_key[0].kind,
                    "object": f"{object_key[1]}/{object_key[2]}",
                    "fields": sorted(paths)[:20],
                },
            )
        else:
            self._drift.pop(object_key, None)
        self._mark_in_sync(object_key, digest, live)
        if store is not None and store.decode is not None:
            store.put(live)


def _digest(desired: Manifest) -> str:
    digest: str = desired["metadata"]["annotations"][APPLIED_HASH]
    return digest


def _is_adoptable(desired: Manifest, found: ObjectMeta) -> bool:
    """It belongs to the same resource: an operator before this one may have made it. Or to none, and was applied.

    Under the names of a type that came with another operator stands that one's work, or what it would have replaced.
    """
    owners = desired["metadata"].get("ownerReferences", ())
    if not {owner["uid"] for owner in owners}.isdisjoint(owner.uid for owner in found.owner_references):
        return True
    of_others = any(not owner["apiVersion"].startswith(OWN_API_GROUP) for owner in owners)
    return found.controller is None and (of_others or APPLIED_HASH in found.annotations)


def _has_other_controller(desired: Manifest, observed: ObjectMeta) -> bool:
    """The clusters `a` and `a-client` both want a Service `a-client`, and would take it from each other for ever.

    What is left of an earlier resource of the same name is taken over.
    """
    owners = {(o["kind"], o["name"]) for o in desired["metadata"].get("ownerReferences", ()) if o.get("controller")}
    return (
        bool(owners)
        and observed.controller is not None
        and (observed.controller.kind, observed.controller.name) not in owners
    )


def _name_taken(object_key: ObjectKey, found: ObjectMeta) -> NameTaken:
    owner = found.controller
    return NameTaken(f"{object_key[0].kind} {object_key[2]}", f"{owner.kind} {owner.name}" if owner is not None else "")


def _object_key(manifest: Manifest) -> ObjectKey:
    metadata = manifest["metadata"]
    return resource_of(manifest), metadata.get("namespace", ""), metadata["name"]


DRY_RUN_SUFFIX = "-triad-dry-run"
"""The name itself is taken as yet. Nobody may have the other either: it would be taken for a change of that object, and
refused for ever."""
MAX_DRY_RUN_PREFIX_LENGTH = 63 - len(DRY_RUN_SUFFIX)
IGNORED_DRY_RUN_ERRORS = ("exceeded quota", "does not support dry run")
"""What an answer has in it that is about the rehearsal alone: the one that goes makes room for the next; and webhooks
of before admissionregistration.k8s.io/v1 may not know what a dry run is."""


async def dry_run_create(client: Client, manifest: Manifest, field_manager: str) -> None:
    """Have it validated and admitted, and not made. Raises Forbidden or Invalid where it would be refused.

    Source: Kubernetes, "API concepts: dry-run".
    """
    metadata = manifest["metadata"]
    name = metadata["name"]
    other = f"{name[:MAX_DRY_RUN_PREFIX_LENGTH].rstrip('-.')}{DRY_RUN_SUFFIX}"
    try:
        await client.apply({**manifest, "metadata": {**metadata, "name": other}}, field_manager, dry_run=True)
    except (Forbidden, Invalid) as refused:
        if any(words in refused.message for words in IGNORED_DRY_RUN_ERRORS):
            return
        raise type(refused)(refused.status, refused.reason, refused.message.replace(other, name)) from None
