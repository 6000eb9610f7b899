"""Decodes list and watch responses directly into projections, skipping the fields that the operators do not read."""

from __future__ import annotations

import functools
import logging
from collections.abc import Callable
from contextlib import suppress
from typing import Any

import msgspec
from msgspec import Raw, Struct, field

from common.kube.errors import error_from_response
from common.kube.store import HasMeta

log = logging.getLogger(__name__)


class ListMeta(Struct, rename="camel", frozen=True):
    """The resourceVersion and continue token of a list."""

    resource_version: str = ""
    continue_: str = field(default="", name="continue")


class Page[X](Struct, frozen=True):
    """One page of a list."""

    metadata: ListMeta
    items: list[X] | None = None


class WatchEvent[X](Struct, frozen=True):
    """An ADDED, MODIFIED or DELETED event."""

    type: str
    object: X


class Bookmark(Struct, frozen=True):
    """Marks that all changes up to this resourceVersion have been delivered."""

    resource_version: str


class MinimalMeta(Struct, rename="camel", frozen=True):
    """Metadata that can be decoded from any object, including a bookmark."""

    name: str = ""
    namespace: str = ""
    resource_version: str = ""


class MinimalObject(Struct, frozen=True):
    """Identifies an object whose other fields may be malformed."""

    metadata: MinimalMeta


_RAW_EVENT = msgspec.json.Decoder(WatchEvent[Raw])
_RAW_PAGE = msgspec.json.Decoder(Page[Raw])
_NAMED = msgspec.json.Decoder(MinimalObject)


class Codec[T: HasMeta]:
    """Decodes one projection.

    An object that does not fit is logged and skipped, so that it cannot hide all others. The informer keeps its last
    known state.
    """

    def __init__(self, view: type[T], decode: Callable[[Raw | bytes], T] | None = None) -> None:
        self.view = view
        self.decode: Callable[[Raw | bytes], T] = decode or msgspec.json.Decoder(view).decode
        self._event = None if decode else msgspec.json.Decoder(_parametrized(WatchEvent, view))
        self._page = None if decode else msgspec.json.Decoder(_parametrized(Page, view))

    def event(self, line: bytes) -> WatchEvent[T] | Bookmark:
        """Decode one line of a watch. Raises ApiError for an ERROR event."""
        if self._event is not None and not line.startswith((b'{"type":"BOOKMARK"', b'{"type":"ERROR"')):
            try:
                event: WatchEvent[T] = self._event.decode(line)
            except msgspec.ValidationError:
                pass  # decoded in two steps below
            else:
                if event.type in ("ADDED", "MODIFIED", "DELETED"):
                    return event
        raw = _RAW_EVENT.decode(line)
        if raw.type == "ERROR":
            raise error_from_response(0, raw.object)
        named = _NAMED.decode(raw.object).metadata
        if raw.type != "BOOKMARK":
            observed = self._try(raw.object)
            if observed is not None:
                return WatchEvent(raw.type, observed)
        return Bookmark(named.resource_version)

    def page(self, body: bytes) -> tuple[list[T], ListMeta, set[tuple[str, str]]]:
        """Decode a list page into its objects, its metadata, and the names of the objects that do not fit."""
        if self._page is not None:
            with suppress(msgspec.ValidationError):  # decoded one by one below
                page: Page[T] = self._page.decode(body)
                return page.items or [], page.metadata, set()
        raw = _RAW_PAGE.decode(body)
        items = [(item, self._try(item)) for item in raw.items or ()]
        unread = (_NAMED.decode(item).metadata for item, found in items if found is None)
        return [found for _, found in items if found is not None], raw.metadata, {(m.namespace, m.name) for m in unread}

    def _try(self, raw: Raw) -> T | None:
        try:
            return self.decode(raw)
        except msgspec.ValidationError as error:
            named = _NAMED.decode(raw).metadata
            log.warning(
                "Skipping an object that cannot be decoded",
                extra={"view": self.view.__name__, "object": f"{named.namespace}/{named.name}", "error": str(error)},
            )
            return None


def _parametrized(generic: Any, view: type) -> Any:
    return generic[view]


@functools.cache
def codec_for[T: HasMeta](view: type[T]) -> Codec[T]:
    """Return the shared codec of a projection."""
    return Codec(view)
