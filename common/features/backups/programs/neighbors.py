"""Finds the backups of deleted clusters beside those of a cluster that exists, for `triad backups -A`."""

from collections.abc import Collection, Iterator
from itertools import islice

from common.features.backups.formats.gone import GoneHistory
from common.features.backups.lineage.store import OWNER_MARKER, read_owner
from common.features.backups.retirement.measure import MAX_MEASURED_OBJECTS, split_history
from common.features.backups.retirement.records import in_effect
from common.features.backups.retirement.store import read_retirements
from common.storage.transfer.storage import Storage


def find_neighbors(bucket: Storage, folder: str, known: Collection[str]) -> Iterator[GoneHistory]:
    """Yield the other prefixes in a folder that have an owner, each with its key as `url`. Raises Failure."""
    for prefix in (one.removesuffix("/") for one in bucket.folders(f"{folder}/".lstrip("/"))):
        if prefix not in known and (marker := _marker(bucket, prefix)):
            owner = read_owner(bucket, marker)
            objects = list(islice(bucket.scan(f"{prefix}/"), MAX_MEASURED_OBJECTS))
            whole = GoneHistory(namespace=owner.namespace, name=owner.name, url=prefix)
            yield from split_history(whole, objects, in_effect(read_retirements(bucket, prefix)))


def _marker(bucket: Storage, prefix: str) -> str:
    """Shards and the repositories of Elasticsearch have theirs one level down."""
    keys = (folder + OWNER_MARKER for folder in (f"{prefix}/", *bucket.folders(f"{prefix}/")))
    return next((key for key in keys if bucket.size(key)), "")
