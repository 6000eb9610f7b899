"""What every storage behind a network shares: retries, resumed downloads, repeated writes and paged listings.

A backend sends single requests, and raises Unavailable for one that may succeed later.
"""

from __future__ import annotations

import re
from abc import abstractmethod
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager
from functools import cache, partial
from io import BytesIO
from itertools import chain

from msgspec import Struct

from common.storage import failure
from common.storage.failure import Failure, Unavailable
from common.storage.transfer import multipart
from common.storage.transfer.pages import requested_objects
from common.storage.transfer.retry import PROMPT_SECONDS, Backoff, Retrier
from common.storage.transfer.storage import MAX_ATTEMPTS, PART_BYTES, BucketConfig, Storage, StoredObject

BINARY = "application/octet-stream"
SMALL_BODY_BYTES = 64 << 10
"""urllib3 applies the connect timeout to sending. A larger body may wait for a slow link, so it needs a longer one."""
_CHUNK_BYTES = 1 << 20
_SAMPLE_KEYS = 50
_CONTENT_RANGE = re.compile(r"bytes (\d+)-\d+/(\d+|\*)")


class Download(Struct, frozen=True):
    """The response to a GET."""

    headers: Mapping[str, str]
    """By their names in lower case."""
    read: Callable[[int], bytes]


class PageQuery(Struct, frozen=True):
    """The parameters of a listing."""

    prefix: str
    after: str = ""
    recursive: bool = True
    limit: int = 0
    """Entries per page; 0 for the server's maximum."""


class Page(Struct, frozen=True):
    """One response of a listing, without folder markers."""

    objects: list[StoredObject]
    folders: list[str]
    token: str | None
    """Requests the next page; None for the last one."""


class _Replaced(Failure):
    """The object changed between two requests of a download."""


class RemoteStorage(Storage):
    """A bucket or container. `about` names it in messages."""

    _parts_in_flight = 1

    def __init__(self, config: BucketConfig, about: str, retry_seconds: float | None = None) -> None:
        super().__init__(config)
        self._config = config
        self._about = about
        self._retrier = Retrier(retry_seconds)
        self._prompt_retrier = Retrier(PROMPT_SECONDS)
        self._folder_page = self._requested_page

    @abstractmethod
    def _get(self, key: str, extent: str) -> AbstractContextManager[Download]:
        """Request an object. `extent` is the Range header, or empty."""

    @abstractmethod
    def _put(self, key: str, body: bytes, *, only_new: bool, content_type: str) -> bool:
        """Send an object, and return False if the server refuses it because of `only_new`."""

    @abstractmethod
    def _page(self, query: PageQuery, token: str) -> Page:
        """Request a page; the first one if the token is empty."""

    @abstractmethod
    def begin(self, key: str) -> str:
        """Start a multipart upload and return its ID."""

    @abstractmethod
    def put_part(self, key: str, upload: str, number: int, body: BytesIO, md5: str) -> dict[str, object]:
        """Upload one part, and return its entry for `complete`."""

    @abstractmethod
    def complete(self, key: str, upload: str, parts: list[dict[str, object]]) -> None:
        """Complete a multipart upload atomically."""

    def _sorts_by_key(self, prefix: str, first_page: list[StoredObject]) -> bool:
        """Whether later pages have only later keys."""
        return True

    def scan(self, prefix: str, after: str = "", *, recursive: bool = True) -> Iterator[StoredObject]:
        """Lazily yield the objects whose keys start with the prefix and sort after `after`, in that order."""
        pages = self._object_pages(PageQuery(prefix, after, recursive))
        return requested_objects(pages, prefix, after, recursive=recursive)

    def _object_pages(self, query: PageQuery) -> Iterator[list[StoredObject]]:
        """Yield the pages of a listing, or all of it as one if a later page may have earlier keys."""
        pages = self._pages(query)
        first = next(pages)
        rest = (page.objects for page in pages)
        if first.token is not None and first.objects and not self._sorts_by_key(query.prefix, first.objects):
            yield list(chain(first.objects, *rest))
        else:
            yield first.objects
            yield from rest

    @contextmanager
    def listing_once(self) -> Iterator[None]:
        """Remember the pages of each folder's own listing."""
        before = self._folder_page
        self._folder_page = cache(before)
        try:
            yield
        finally:
            self._folder_page = before

    def _requested_page(self, query: PageQuery, token: str) -> Page:
        return self._retrier.call(partial(self._page, query, token))

    def _pages(self, query: PageQuery) -> Iterator[Page]:
        token = ""
        while True:
            page = (self._requested_page if query.recursive else self._folder_page)(query, token)
            yield page
            if page.token is None:
                return
            if page.token in ("", token):
                raise Failure(failure.STORAGE_ERROR, f"{self._about} does not continue the listing of {query.prefix}")
            token = page.token

    def folders(self, prefix: str) -> list[str]:
        """Return the common prefixes under a prefix that contain objects, each with its trailing slash."""
        listed = {folder for page in self._pages(PageQuery(prefix, recursive=False)) for folder in page.folders}
        below = sorted(folder for folder in listed if folder.startswith(prefix) and folder != prefix)
        return list(filter(self._has_objects, below))

    def _has_objects(self, folder: str) -> bool:
        """Servers also list a folder that is empty, or that has only a folder marker or delete markers."""
        return any(page.objects for page in self._pages(PageQuery(folder, limit=_SAMPLE_KEYS)))

    def read(self, key: str, first: int | None = None, length: int = 0) -> bytes:
        """Return an object, or up to `length` bytes of it from offset `first`."""
        if first is not None and length == 0:
            return b""
        download = partial(self._download, key, first or 0, None if first is None else first + length, _CHUNK_BYTES)
        for _ in range(MAX_ATTEMPTS - 1):
            try:
                return b"".join(download())
            except _Replaced:
                continue
        return b"".join(download())

    def stream(self, key: str, chunk: int = _CHUNK_BYTES) -> Iterator[bytes]:
        """Yield one version of an object in chunks. After an interruption, continue at the same byte."""
        return self._download(key, 0, None, chunk)

    def _download(self, key: str, first: int, stop: int | None, chunk: int) -> Iterator[bytes]:
        position = first
        version: object = None
        backoff = Backoff(self._retrier)
        while True:
            try:
                with self._get(key, _range_header(position, stop)) as download:
                    self._retrier.record_answer()
                    if position > first and _version(download) != version:
                        raise _Replaced(failure.STORAGE_ERROR, f"{self._about}: {key} was replaced during its download")
                    version = _version(download)
                    for data in self._body(key, download, position, stop, chunk):
                        position += len(data)
                        backoff = Backoff(self._retrier)
                        yield data
            except Unavailable as unavailable:
                backoff.wait(unavailable)
            except Failure:
                self._retrier.record_answer()
                raise
            else:
                return

    def _body(self, key: str, download: Download, first: int, stop: int | None, chunk: int) -> Iterator[bytes]:
        """Yield the requested bytes of a response, which has the whole object if a proxy has ignored the range."""
        position, size = _extent(download)
        if position > first:
            raise Failure(failure.STORAGE_ERROR, f"{self._about} sent another range of {key} than was requested")
        end = min((limit for limit in (stop, size) if limit is not None), default=None)
        while position != end and (data := download.read(chunk if end is None else min(chunk, end - position))):
            skipped = max(0, first - position)
            position += len(data)
            if position > first:
                yield data[skipped:]
        if size is not None and position != end:
            message = f"{self._about} closed the connection at byte {position} of {key}; check the network"
            raise Unavailable(failure.ENDPOINT_UNREACHABLE, message)

    def write(self, key: str, body: bytes, *, only_new: bool = False, content_type: str = "application/json") -> bool:
        """Write a small object. With `only_new`, return False if it already exists.

        If an answer is lost, the condition or a lock refuses the repeated write. The stored body then decides.
        """
        attempts = 0

        def put() -> bool:
            nonlocal attempts
            attempts += 1
            return self._put(key, body, only_new=only_new, content_type=content_type)

        try:
            return self._retrier.call(put) or (attempts > 1 and self._has_stored(key, body))
        except Failure as refused:
            if refused.reason == failure.OBJECT_LOCKED and attempts > 1 and self._has_stored(key, body):
                return True
            raise

    def _has_stored(self, key: str, body: bytes) -> bool:
        return self.size(key) == len(body) and self.read(key) == body and not self.lacks_encryption(key)

    def upload(self, key: str, chunks: Iterable[bytes], part_bytes: int = PART_BYTES) -> int:
        """Upload a stream in parts, or in one request if it is smaller than a part."""
        rest = iter(chunks)
        head: deque[bytes] = deque()
        size = 0
        while size < part_bytes and (chunk := next(rest, None)) is not None:
            head.append(chunk)
            size += len(chunk)
        if size < part_bytes:
            body = b"".join(head)
            head.clear()
            self.write(key, body, content_type=BINARY)
            return size

        def all_chunks() -> Iterator[bytes]:
            while head:
                yield head.popleft()
            yield from rest

        return multipart.upload(self, key, all_chunks(), part_bytes, self._parts_in_flight)


def _range_header(first: int, stop: int | None) -> str:
    if stop is not None:
        return f"bytes={first}-{stop - 1}"
    return f"bytes={first}-" if first else ""


def _extent(download: Download) -> tuple[int, int | None]:
    """Return the offset of a response's first byte, and the object's size if the response has it."""
    if found := _CONTENT_RANGE.fullmatch(download.headers.get("content-range", "")):
        return int(found[1]), None if found[2] == "*" else int(found[2])
    length = download.headers.get("content-length")
    return 0, None if length is None else int(length)


def _version(download: Download) -> object:
    """Comparing responses needs no support for If-Match, and no permission to read an object by its version ID."""
    return download.headers.get("etag") or (download.headers.get("last-modified"), _extent(download)[1])
