"""One object with the manifests of a large folder, so that a recovery does not read thousands of them.

An entry counts only while the listing shows its manifest with the same size and time. A cache that is missing,
outdated or unreadable therefore costs only time.
"""

from __future__ import annotations

import logging
import zlib
from collections import Counter
from collections.abc import Iterable, Mapping
from weakref import WeakKeyDictionary

import msgspec

from common.features.backups.formats.manifest import Manifest
from common.limits.compression import decompress
from common.storage.failure import Failure, Unavailable
from common.storage.transfer.storage import Storage, StoredObject

log = logging.getLogger(__name__)

CACHE_NAME = ".manifests.zlib"
MIN_MANIFESTS = 100
"""A folder with fewer has no cache, and a cache is written again only when it lacks this many."""
_MAX_BYTES = 32 << 20
Entries = Mapping[StoredObject, Manifest]
_DECODER = msgspec.json.Decoder(list[tuple[StoredObject, Manifest]])
_LOADED: WeakKeyDictionary[Storage, dict[str, dict[StoredObject, Manifest]]] = WeakKeyDictionary()


def folder_of(stored: StoredObject) -> str:
    """Return the folder of an object, with its trailing slash."""
    return stored.key[: stored.key.rfind("/") + 1]


def caches_of(bucket: Storage, manifests: Iterable[StoredObject]) -> dict[str, dict[StoredObject, Manifest]]:
    """Return the known manifests of each large folder. What the caller adds is remembered in this process."""
    loaded = _LOADED.setdefault(bucket, {})
    large = [folder for folder, count in Counter(map(folder_of, manifests)).items() if count >= MIN_MANIFESTS]
    for folder in large:
        if folder not in loaded:
            loaded[folder] = dict(read_cache(bucket, folder))
    return {folder: loaded[folder] for folder in large}


def read_cache(bucket: Storage, folder: str) -> Entries:
    """Return the stored entries. Raises Failure only if the destination is unavailable."""
    try:
        return dict(_DECODER.decode(decompress(bucket.read(folder + CACHE_NAME, 0, _MAX_BYTES), _MAX_BYTES)))
    except Unavailable:
        raise
    except (Failure, zlib.error, msgspec.MsgspecError) as error:
        log.debug("No usable cache of manifests", extra={"folder": folder, "error": str(error)})
        return {}


def write_cache(bucket: Storage, folder: str, entries: Entries) -> None:
    """Replace the stored entries, unless they are too large to be read. Raises Failure."""
    encoded = msgspec.json.encode(list(entries.items()))
    if len(encoded) <= _MAX_BYTES:
        bucket.write(folder + CACHE_NAME, zlib.compress(encoded), content_type="application/octet-stream")
