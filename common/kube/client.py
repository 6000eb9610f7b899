"""Kubernetes API client: get, list, watch, create, server-side apply, patch and delete.

A request is retried only if the server asks for it (429, Retry-After), a pooled connection was closed, credentials were
renewed, or a status patch met a conflict. For other failures, the next reconcile is the retry.
"""

from __future__ import annotations

import copy
import random
import re
import time
from collections.abc import AsyncGenerator, AsyncIterator, Callable, Iterator, Mapping
from contextlib import aclosing, contextmanager, suppress
from typing import Literal, Self

import msgspec

from common.kube.codec import Bookmark, Codec, WatchEvent, codec_for
from common.kube.compare import Manifest
from common.kube.config import ClientConfig
from common.kube.errors import Conflict, Gone, Invalid, NotFound
from common.kube.objects import Object, ObjectMeta
from common.kube.resource import POD, Resource, resource_of
from common.kube.store import HasMeta
from common.kube.transport import Transport

PAGE_SIZE = 500  # as in kubectl and client-go
STATUS_PATCH_ATTEMPTS = 5  # as in client-go's RetryOnConflict
WATCH_SECONDS = (180, 300)  # a random timeout keeps watches from reconnecting all at once

APPLY_PATCH = "application/apply-patch+yaml"
MERGE_PATCH = "application/merge-patch+json"
STRATEGIC_PATCH = "application/strategic-merge-patch+json"
PARTIAL_METADATA = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1"
PARTIAL_METADATA_LIST = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"

Propagation = Literal["Background", "Foreground", "Orphan"]


class Listing[T: HasMeta](msgspec.Struct):
    """A consistent list. `unread` names the objects that exist but do not fit the projection."""

    items: list[T]
    resource_version: str
    unread: set[tuple[str, str]]


class Client:
    """An async context manager for requests to one API server. Raises the exceptions of common.kube.errors.

    `on_request(method, code)` is called after each request, for `rest_client_requests_total`.
    """

    def __init__(self, access: ClientConfig, on_request: Callable[[str, str], None] | None = None) -> None:
        self.access = access
        self._transport = Transport(access, on_request)
        self._rewrite: Callable[[Manifest], Manifest] = lambda manifest: manifest

    def rewriting(self, rewrite: Callable[[Manifest], Manifest]) -> Self:
        """Return a client on the same connections that rewrites each manifest before it is created or applied."""
        client = copy.copy(self)
        client._rewrite = rewrite
        return client

    async def __aenter__(self) -> Self:
        await self._transport.open()
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._transport.close()

    def now(self) -> float:
        """Return the Unix time on the API server's clock, for comparison with the timestamps of objects."""
        return time.time() - self._transport.clock_skew

    async def get(self, resource: Resource, namespace: str | None, name: str) -> bytes | None:
        """Return the object as JSON, or None if it does not exist."""
        try:
            return await self._transport.request("GET", resource, namespace, name)
        except NotFound:
            return None

    async def get_as[X](self, resource: Resource, namespace: str | None, name: str, type_: type[X]) -> X | None:
        """Return the decoded object, or None if it does not exist."""
        found = await self.get(resource, namespace, name)
        return None if found is None else msgspec.json.decode(found, type=type_)

    async def serves(self, resource: Resource) -> bool:
        """Whether API discovery lists the resource. This needs no RBAC permission beyond authentication."""
        try:
            found = await self._transport.request("GET", msgspec.structs.replace(resource, plural=""), None)
        except NotFound:
            return False
        return any(listed["name"] == resource.plural for listed in msgspec.json.decode(found)["resources"])

    async def serves_group(self, group: str) -> bool:
        """Whether an API group is registered, even if the server behind it is down."""
        try:
            await self._transport.request("GET", Resource(group, "", "", ""), None)
        except NotFound:
            return False
        return True

    async def list_[T: HasMeta](
        self,
        resource: Resource,
        namespace: str | None,
        type_: type[T],
        label_selector: str = "",
        only_metadata: bool = False,
    ) -> tuple[list[T], str]:
        """Return all objects and the list's resourceVersion. Objects that do not fit the type are
        logged and skipped.
        """
        listing = await self.listing(resource, namespace, codec_for(type_), label_selector, only_metadata)
        return listing.items, listing.resource_version

    async def select[T: HasMeta](
        self, resource: Resource, namespace: str, type_: type[T], field_selector: str
    ) -> list[T]:
        """Return the objects that match a field selector, which must be few."""
        found = await self._transport.request("GET", resource, namespace, query={"fieldSelector": field_selector})
        return codec_for(type_).page(found)[0]

    async def listing[T: HasMeta](
        self,
        resource: Resource,
        namespace: str | None,
        codec: Codec[T],
        label_selector: str = "",
        only_metadata: bool = False,
    ) -> Listing[T]:
        """List all objects in pages, or in a single request if the continue token expires.

        This avoids resourceVersion=0, which can return older state than the process has already seen
        (kubernetes/kubernetes#59848).
        """
        try:
            return await _joined(self.pages(resource, namespace, codec, label_selector, only_metadata, PAGE_SIZE))
        except Gone:
            return await _joined(self.pages(resource, namespace, codec, label_selector, only_metadata, 0))

    async def pages[T: HasMeta](
        self,
        resource: Resource,
        namespace: str | None,
        codec: Codec[T],
        label_selector: str,
        only_metadata: bool,
        limit: int,
    ) -> AsyncIterator[Listing[T]]:
        """Yield a consistent list page by page, or whole if `limit` is 0. Raises Gone if the continue token expires."""
        query = _selector_query(label_selector)
        if limit:
            query["limit"] = str(limit)
        accept = PARTIAL_METADATA_LIST if only_metadata else None
        while True:
            items, meta, unread = codec.page(
                await self._transport.request("GET", resource, namespace, query=query, accept=accept)
            )
            yield Listing(items, meta.resource_version, unread)
            if not meta.continue_:
                return
            query["continue"] = meta.continue_

    async def watch[T: HasMeta](
        self,
        resource: Resource,
        namespace: str | None,
        type_: type[T],
        resource_version: str,
        label_selector: str = "",
        only_metadata: bool = False,
        codec: Codec[T] | None = None,
    ) -> AsyncGenerator[WatchEvent[T] | Bookmark]:
        """Yield the changes after `resource_version` until the server ends the watch, which takes a few minutes.

        Raises Gone if that version is too old, and another ApiError if the watch fails.
        """
        reader = codec or codec_for(type_)
        seconds = random.randint(*WATCH_SECONDS)  # noqa: S311 - spreads load
        query = _selector_query(label_selector) | {
            "watch": "1",
            "allowWatchBookmarks": "true",
            "resourceVersion": resource_version,
            "timeoutSeconds": str(seconds),
        }
        lines = self._transport.lines(
            resource, namespace, query=query, accept=PARTIAL_METADATA if only_metadata else None, seconds=seconds
        )
        async with aclosing(lines):
            async for batch in lines:
                for line in batch:
                    yield reader.event(line)

    async def create(self, manifest: Manifest, resource: Resource | None = None, *, dry_run: bool = False) -> bytes:
        """Create the object. Raises Conflict if it already exists."""
        resource = resource or resource_of(manifest)
        namespace = manifest["metadata"].get("namespace")
        query = {"dryRun": "All"} if dry_run else None
        return await self._transport.request("POST", resource, namespace, query=query, body=self._rewrite(manifest))

    async def apply(
        self,
        manifest: Manifest,
        field_manager: str,
        force: bool = True,
        resource: Resource | None = None,
        dry_run: bool = False,
    ) -> bytes:
        """Create or update the object by server-side apply. With `dry_run`, return the result without storing it."""
        resource = resource or resource_of(manifest)
        manifest = self._rewrite(manifest)
        metadata = manifest["metadata"]
        query = {"fieldManager": field_manager, "force": "true" if force else "false"}
        if dry_run:
            query["dryRun"] = "All"
        with _conflict_if_replaced(resource, metadata["name"]):
            return await self._transport.request(
                "PATCH",
                resource,
                metadata.get("namespace"),
                metadata["name"],
                query=query,
                body=yaml_safe(msgspec.json.encode(manifest)),
                content_type=APPLY_PATCH,
            )

    async def merge_patch(
        self,
        resource: Resource,
        namespace: str | None,
        name: str,
        patch: Mapping[str, object],
        subresource: str | None = None,
    ) -> bytes:
        """Send a JSON merge patch. Raises Conflict if the patch has an outdated metadata.uid or resourceVersion."""
        with _conflict_if_replaced(resource, name):
            return await self._transport.request(
                "PATCH", resource, namespace, name, subresource, body=patch, content_type=MERGE_PATCH
            )

    async def patch_status(self, resource: Resource, meta: ObjectMeta, status: Mapping[str, object]) -> bytes:
        """Merge fields into the status of an object. Raises Conflict if it was replaced or keeps changing.

        The API server ignores the UID in a custom resource's status patch, so the resourceVersion stands in for it.
        """

        async def send(version: str) -> bytes:
            patch = {"metadata": {"resourceVersion": version}, "status": status}
            return await self.merge_patch(resource, meta.namespace, meta.name, patch, "status")

        version = meta.resource_version
        for _ in range(STATUS_PATCH_ATTEMPTS - 1):
            try:
                return await send(version)
            except Conflict:
                live = await self.get_as(resource, meta.namespace, meta.name, Object)
                if live is None or live.metadata.uid != meta.uid or live.metadata.resource_version == version:
                    raise
                version = live.metadata.resource_version
        return await send(version)

    async def resize_pod(self, namespace: str, name: str, patch: Mapping[str, object]) -> None:
        """Change the resources of a pod's containers, which the patch identifies by name."""
        with _conflict_if_replaced(POD, name):
            await self._transport.request(
                "PATCH", POD, namespace, name, "resize", body=patch, content_type=STRATEGIC_PATCH
            )

    async def delete(
        self,
        resource: Resource,
        namespace: str | None,
        name: str,
        uid: str | None = None,
        resource_version: str | None = None,
        propagation: Propagation = "Background",
        grace_seconds: int | None = None,
    ) -> bool:
        """Delete the object and return whether it existed. Raises Conflict if `uid` or `resource_version` differs."""
        preconditions = {"uid": uid, "resourceVersion": resource_version}
        options = {
            "apiVersion": "v1",
            "kind": "DeleteOptions",
            "propagationPolicy": propagation,
            "preconditions": {k: v for k, v in preconditions.items() if v},
            **({} if grace_seconds is None else {"gracePeriodSeconds": grace_seconds}),
        }
        try:
            await self._transport.request("DELETE", resource, namespace, name, body=options)
        except NotFound:
            return False
        return True


@contextmanager
def _conflict_if_replaced(resource: Resource, name: str) -> Iterator[None]:
    """Raise Conflict for a patch with another object's UID, which the API server rejects as an immutable field."""
    try:
        yield
    except Invalid as error:
        if "metadata.uid: " not in error.message:
            raise
        raise Conflict(409, "Changed", f"{resource.kind} {name} was replaced") from None


async def _joined[T: HasMeta](pages: AsyncIterator[Listing[T]]) -> Listing[T]:
    listing: Listing[T] = Listing([], "", set())
    async for page in pages:
        listing.items += page.items
        listing.unread |= page.unread
        listing.resource_version = page.resource_version
    return listing


_NOT_IN_YAML = re.compile(rb"\x7f|\xc2[\x80-\x9f]|\xe2\x80[\xa8\xa9]|\xef\xbb\xbf|\xef\xbf[\xbe\xbf]")


def yaml_safe(text: bytes) -> bytes:
    """Escape the characters that would change when the API server parses this JSON as YAML, as it does for an apply.

    YAML folds a literal U+0085, U+2028 or U+2029 into a space, even inside quotes, and rejects DEL and C1 controls.
    Escaping all non-ASCII characters would not work, because YAML has no surrogate pairs.
    """
    if text.isascii() and b"\x7f" not in text:
        return text
    return _NOT_IN_YAML.sub(lambda found: b"\\u%04x" % ord(found[0].decode()), text)


def _selector_query(label_selector: str) -> dict[str, str]:
    return {"labelSelector": label_selector} if label_selector else {}


async def annotate_pod(client: Client, namespace: str, name: str, uid: str, annotations: Mapping[str, str]) -> None:
    """Annotate a pod unless it was deleted or replaced. A replacement already starts with the current files."""
    patch = {"metadata": {"uid": uid, "annotations": dict(annotations)}}
    with suppress(NotFound, Conflict):
        await client.merge_patch(POD, namespace, name, patch)
