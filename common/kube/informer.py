"""Informers keep a Store in sync by list and watch, or by a fallback if RBAC forbids the list."""

from __future__ import annotations

import asyncio
import logging
import random
from collections import defaultdict
from collections.abc import AsyncIterator, Awaitable, Callable, Hashable, Sequence
from contextlib import AbstractContextManager, aclosing, nullcontext
from dataclasses import dataclass
from functools import partial

import msgspec

from common.kube.client import PAGE_SIZE, Client, Listing
from common.kube.codec import Bookmark, Codec, codec_for
from common.kube.compact import decode_identity, decode_own_or_identity
from common.kube.errors import ApiError, Forbidden, Gone, TooManyRequests, Unreachable
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import NAMESPACE, Resource
from common.kube.store import HasMeta, Store

log = logging.getLogger(__name__)

type Fallback[T] = Callable[[Client, Sequence[str]], Awaitable[Sequence[T] | None]]

INITIAL_BACKOFF_SECONDS = 0.2
MAX_BACKOFF_SECONDS = 30.0  # as in client-go's reflector
BACKOFF_RESET_SECONDS = 5.0  # a watch that lasted this long counts as healthy
METADATA_PAGE_SIZE = 25  # the annotations of one object can have 256 KiB


def no_key(observed: object) -> Hashable | None:
    """The index function for objects that are looked up only by name."""
    return None


@dataclass(frozen=True)
class Watch[T: HasMeta]:
    """The resource to watch and the projection to cache."""

    resource: Resource
    view: type[T]
    label_selector: str = ""
    key_of: Callable[[T], Hashable | None] = no_key
    only_metadata: bool = False
    """Requests PartialObjectMetadata, so that Secret data is never transferred."""
    decode: Callable[[msgspec.Raw | bytes], T] | None = None
    """A custom decoder for a view that msgspec cannot decode directly."""
    fallback: Fallback[T] | None = None
    """Polled while an operator that is limited to some namespaces may not list this cluster-scoped kind.

    It gets those namespaces, and returns the objects that matter, or None if they are unknown.
    """
    optional: bool = False
    """For a namespaced kind that only one feature needs. Where RBAC forbids the list, `Store.forbids` says so."""
    compact: bool = False
    """For a `decode` that reduces most objects to their identity; see `common.kube.compact`."""

    @property
    def codec(self) -> Codec[T]:
        """Decodes responses into the view."""
        return Codec(self.view, self.decode) if self.decode else codec_for(self.view)


def identities(
    resource: Resource, label_selector: str = "", *, own: str = "", key_of: Callable[[Object], Hashable | None] = no_key
) -> Watch[Object]:
    """Watch which objects exist and when they change. Those of the operator `own` also keep their metadata."""
    decode = partial(decode_own_or_identity, own) if own else decode_identity
    return Watch(resource, Object, label_selector, key_of, only_metadata=True, decode=decode, compact=True)


class Informer[T: HasMeta]:
    """Fills one Store from one watch per namespace. A namespace of None means all namespaces.

    An interrupted watch resumes from the last resourceVersion. After a 410 or an ERROR event, the informer lists again
    and reports the objects that are missing from the list as deleted.
    """

    def __init__(
        self, client: Client, watch: Watch[T], namespaces: Sequence[str | None], store: Store[T] | None = None
    ) -> None:
        self.store: Store[T] = Store(watch.key_of, compact=watch.compact) if store is None else store
        self.synced = asyncio.Event()
        """Set after the initial list of every namespace."""
        self.answered = asyncio.Event()
        """Set when the initial list of every namespace has succeeded or was reported to `on_denied`."""
        self.on_denied: Callable[[str, Forbidden], None] | None = None
        """Receives each namespace that RBAC hides, except for an optional kind. The store keeps its objects."""
        self.denied: set[str] = set()
        """The reported namespaces that have not been listed since."""
        self.watch = watch
        self.instrument_request: Callable[[str, Resource], AbstractContextManager[None]] = lambda *_: nullcontext()
        """Surrounds each `list` and `watch`, for metrics. A list that the fallback replaces does not fail."""
        self._client = client
        self._codec = watch.codec
        self.store.decode = self._codec.decode
        self._namespaces = tuple(dict.fromkeys(namespaces)) if watch.resource.namespaced else (None,)
        self._scope = [namespace for namespace in namespaces if namespace is not None]
        self._unlisted = set(self._namespaces)
        self._position: dict[str | None, str] = dict.fromkeys(self._namespaces, "")
        self._polling = False
        self._page_size = METADATA_PAGE_SIZE
        self._listing = asyncio.Lock()
        self._task: asyncio.Task[None] | None = None

    @property
    def on_change(self) -> list[Callable[[T | None, T | None], None]]:
        """Listeners that receive the old and the new object for each change, or None where it does not exist."""
        return self.store.on_change

    async def run(self) -> None:
        """Run until stopped or cancelled."""
        self._task = asyncio.ensure_future(self._run_all())
        try:
            await asyncio.wait({self._task})
        finally:
            self._task.cancel()
        if not self._task.cancelled():
            self._task.result()

    def stop(self) -> None:
        """Make `run` return. The store keeps its objects."""
        if self._task is not None:
            self._task.cancel()

    async def _run_all(self) -> None:
        async with asyncio.TaskGroup() as group:
            for namespace in self._namespaces:
                group.create_task(self._list_and_watch(namespace))

    async def _list_and_watch(self, namespace: str | None) -> None:
        backoff = Backoff(INITIAL_BACKOFF_SECONDS, MAX_BACKOFF_SECONDS)
        clock = asyncio.get_running_loop().time
        fields = self._log_fields(namespace)
        while True:
            since = clock()
            try:
                if not self._position[namespace]:
                    with self.instrument_request("list", self.watch.resource):
                        await self._list_or_fall_back(namespace)
                if not self._polling and namespace not in self.store.forbidden:
                    with self.instrument_request("watch", self.watch.resource):
                        await self._watch_changes(namespace)
                if clock() - since >= BACKOFF_RESET_SECONDS:
                    backoff.reset()
                    continue
            except Gone:
                self._position[namespace] = ""
                log.info("The watch expired; listing again", extra=fields)
            except (Unreachable, TooManyRequests) as lost:
                log.info("The watch was interrupted; reconnecting", extra=fields | {"error": str(lost)})
            except ApiError as error:
                self._position[namespace] = ""  # events may have been missed
                if namespace not in self.denied:
                    log.warning("The watch failed; listing again", extra=fields | {"error": str(error)})
            except Exception:
                self._position[namespace] = ""
                log.exception("The watch failed; listing again", extra=fields)
            if clock() - since >= BACKOFF_RESET_SECONDS:
                backoff.reset()
            await backoff.next()

    async def _list_or_fall_back(self, namespace: str | None) -> None:
        try:
            await self._list(namespace)
        except Forbidden as error:
            if self.watch.optional:
                self._continue_without(namespace)
                return
            if self.watch.fallback is None or not self._scope:
                self._deny(namespace, error)
                raise
            self._replace(await self._poll(self.watch.fallback))
            if not self._polling:
                log.info(
                    "No permission to list this kind; continuing without a watch", extra=self._log_fields(namespace)
                )
            self._polling = True
            self._mark_listed(None)
        else:
            self._polling = self.store.unknown = False
            self.store.forbidden.discard(namespace)
            self.denied.difference_update(self._scope if namespace is None else [namespace])

    async def _poll(self, fallback: Fallback[T]) -> Sequence[T] | None:
        """A Namespace is read with the Role in it, so each one can be denied by itself."""
        if self.watch.resource != NAMESPACE or self.on_denied is None:
            return await fallback(self._client, self._scope)
        found: list[T] = []
        for name in self._scope:
            try:
                found += await fallback(self._client, [name]) or ()
                self.denied.discard(name)
            except Forbidden as error:
                self._deny(name, error)
                found += filter(None, [self.store.get("", name)])
        return found

    def _deny(self, namespace: str | None, error: Forbidden) -> None:
        if namespace is not None and self.on_denied is not None:
            self.denied.add(namespace)
            self.on_denied(namespace, error)
            if self._unlisted <= self.denied:
                self.answered.set()

    def _continue_without(self, namespace: str | None) -> None:
        if namespace not in self.store.forbidden:
            log.info("No permission to list this optional kind; continuing", extra=self._log_fields(namespace))
        self.store.forbidden.add(namespace)
        self._mark_listed(namespace)

    def _mark_listed(self, namespace: str | None) -> None:
        self._unlisted.discard(namespace)
        if self._unlisted <= self.denied:
            self.answered.set()
        if not self._unlisted:
            self.synced.set()

    def _replace(self, polled: Sequence[T] | None) -> None:
        self.store.unknown = polled is None
        by_name = {found.metadata.name: found for found in polled or ()}
        for cached in self.store.all():
            if cached.metadata.name not in by_name:
                self.store.discard("", cached.metadata.name)
        for name, found in by_name.items():
            if found != self.store.get("", name):
                self.store.put(found)

    async def _list(self, namespace: str | None) -> None:
        existing: dict[str, set[str]] = defaultdict(set)
        version = ""
        async for page in self._pages(namespace):
            for observed in page.items:
                self.store.put(observed)
                existing[observed.metadata.namespace].add(observed.metadata.name)
            for within, name in page.unread:
                existing[within].add(name)
            version = page.resource_version
        missing = [(n, name) for n, name in self.store.names() if namespace in (None, n) and name not in existing[n]]
        for within, name in missing:
            # The store keeps an object that was created after the list, since its version is newer.
            self.store.discard(within, name, version)
        self._mark_listed(namespace)
        self._position[namespace] = version

    async def _pages(self, namespace: str | None) -> AsyncIterator[Listing[T]]:
        """Metadata is watched for kinds that mostly belong to others, so only one small page is held at a time."""
        watch = self.watch
        if not watch.only_metadata:
            yield await self._client.listing(watch.resource, namespace, self._codec, watch.label_selector)
            return
        try:
            async with self._listing:
                size = self._page_size
                async for page in self._client.pages(
                    watch.resource, namespace, self._codec, watch.label_selector, True, size
                ):
                    yield page
        except Gone:
            self._page_size = min(2 * self._page_size, PAGE_SIZE)  # finish before the next token expires
            raise

    async def _watch_changes(self, namespace: str | None) -> None:
        watch = self.watch
        events = self._client.watch(
            watch.resource,
            namespace,
            watch.view,
            self._position[namespace],
            watch.label_selector,
            watch.only_metadata,
            self._codec,
        )
        async with aclosing(events):
            async for event in events:
                if isinstance(event, Bookmark):
                    position = event.resource_version
                else:
                    meta = event.object.metadata
                    position = meta.resource_version
                    if event.type == "DELETED":
                        self.store.discard(meta.namespace, meta.name, position)
                    else:
                        self.store.put(event.object)
                self._position[namespace] = position or self._position[namespace]

    def _log_fields(self, namespace: str | None) -> dict[str, str]:
        return {"resource": self.watch.resource.plural, "namespace": namespace or "*"}


class Backoff:
    """Exponential backoff with jitter, so that clients do not all retry at once."""

    def __init__(self, first: float, longest: float) -> None:
        self._first = self._delay = first
        self._longest = longest

    async def next(self) -> None:
        """Sleep, then double the delay."""
        await asyncio.sleep(self._delay * random.uniform(0.5, 1))  # noqa: S311
        self._delay = min(self._longest, self._delay * 2)

    def reset(self) -> None:
        """Return to the initial delay."""
        self._delay = self._first


async def fallback_unknown(client: Client, namespaces: Sequence[str]) -> None:
    """For kinds that cannot be read in any other way. Readers of the store must check `Store.unknown`."""


async def fallback_namespaces(client: Client, namespaces: Sequence[str]) -> list[Object]:
    """Read the watched namespaces by name, which a Role in each of them can allow."""
    found = [await client.get_as(NAMESPACE, None, name, Object) for name in namespaces]
    return [namespace for namespace in found if namespace is not None]


async def fallback_crds(resources: Sequence[Resource], client: Client, namespaces: Sequence[str]) -> list[Object]:
    """Return the CRDs of the resources that API discovery lists. Only their names are set."""
    return [Object(metadata=ObjectMeta(name=f"{r.plural}.{r.group}")) for r in resources if await client.serves(r)]
