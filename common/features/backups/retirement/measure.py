"""Describes the backups in a prefix whose cluster is gone, from a listing of its objects."""

import math
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.features.backups.formats.gone import GoneHistory
from common.features.backups.retirement.records import RETIREMENTS_FOLDER, RetirementRecord
from common.storage.transfer.storage import STREAM_FOLDER, StoredObject
from common.text import epoch, timestamp

MAX_MEASURED_OBJECTS = 20_000


def split_history(
    whole: GoneHistory, objects: Sequence[StoredObject], retirements: Sequence[RetirementRecord], in_use_since: str = ""
) -> Iterator[GoneHistory]:
    """Yield what each owner of a name has left, given when the present one was created, if there is one.

    The times of the objects tell the owners apart well enough for a listing. An expiry reads the backups themselves.
    """
    whole = replace(whole, is_larger=len(objects) >= MAX_MEASURED_OBJECTS)
    end = epoch(in_use_since) or math.inf
    left = [stored for stored in objects if stored.modified < end and f"/{RETIREMENTS_FOLDER}" not in stored.key]
    for record in (one for one in retirements if not one.expired):
        until = epoch(record.gone_since) or math.inf
        own = [stored for stored in left if stored.modified <= until]
        if not record.uids and any(_is_record(one) and one.modified > epoch(record.time) for one in own):
            problem = f"Its cluster may have been created after {record.time}; retire it with a later time"
            whole = replace(whole, message=problem)
            continue
        left = [stored for stored in left if stored.modified > until]
        expiry = "" if record.expires_at is None else timestamp(record.expires_at)
        yield from _measured(replace(whole, retired_time=record.time, expiry_time=expiry, message=""), own)
        whole = replace(whole, message="")
    if not in_use_since:
        yield from _measured(whole, left)


def _measured(history: GoneHistory, objects: Sequence[StoredObject]) -> Iterator[GoneHistory]:
    if backups := [stored for stored in objects if not _is_record(stored)]:
        newest = timestamp(max(stored.modified for stored in backups))
        yield replace(history, size_bytes=sum(stored.size for stored in backups), newest_time=newest)


def _is_record(stored: StoredObject) -> bool:
    """triad's records start with a dot. A cluster writes them when it begins to use a prefix, and they never expire."""
    return any(segment.startswith(".") and f"{segment}/" != STREAM_FOLDER for segment in stored.key.split("/"))
