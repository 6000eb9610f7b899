"""Makes the changes of a key restore, within etcd's limits on transactions, requests and the size of its database."""

from __future__ import annotations

import time
from collections.abc import Container, Iterable, Iterator, Sequence

from common.sdk import Failure
from etcd_operator.api.v1_keys import Outcome
from etcd_operator.keys.changes import Change, has_same_value
from etcd_operator.keys.jobs.live import LeaseMissing, LiveKeys, TooLarge
from etcd_operator.keys.result import QUOTA_TOO_SMALL

MAX_BATCH_KEYS = 128
"""etcd's default for --max-txn-ops. A batch that exceeds a lower limit is halved."""
MAX_BATCH_BYTES = 256 << 10
MAX_BYTES_PER_SECOND = 16 << 20
"""The continuous backup must keep up with the writes."""
MAX_QUOTA_USE = 0.95
QUOTA_CHECK_BYTES = 1 << 20
KEY_OVERHEAD_BYTES = 64
PAGE_FACTOR = 2
"""At worst, half of each page of the database stays empty."""
Result = tuple[Change, Outcome]


def growth(change: Change) -> int:
    """Return the most bytes that a change adds to the database. Until a compaction, even a deletion adds some."""
    return PAGE_FACTOR * (change.size + KEY_OVERHEAD_BYTES)


def require_room(live: LiveKeys, quota: int, needed: int) -> None:
    """Raise Failure if the writes could fill the quota, after which etcd rejects those of all clients."""
    status = live.status()
    used = status.dbSizeInUse or status.dbSize
    if needed and used + needed > MAX_QUOTA_USE * quota:
        problem = f"The keys need up to {needed} bytes, and the database uses {used} of its quota of {quota}"
        raise Failure(QUOTA_TOO_SMALL, f"{problem}. Raise spec.etcd.quotaBackend, or restore fewer keys")


def write_changes(
    live: LiveKeys, changes: Iterable[Change], quota: int, written: Container[bytes]
) -> Iterator[list[Result]]:
    """Yield the changes in consecutive batches, each with what became of it. Raises Failure.

    The keys in `written` are known to have changed since they were read, so they are only counted.
    """
    unchecked = 0
    for batch in _batches(changes):
        unchecked += sum(map(growth, batch))
        if unchecked >= QUOTA_CHECK_BYTES:
            require_room(live, quota, sum(map(growth, batch)))
            unchecked = 0
        earliest_next = time.monotonic() + sum(change.size for change in batch) / MAX_BYTES_PER_SECOND
        yield list(_write_except(live, batch, [change for change in batch if change.key in written]))
        time.sleep(max(0, earliest_next - time.monotonic()))


def _batches(changes: Iterable[Change]) -> Iterator[list[Change]]:
    batch: list[Change] = []
    size = 0
    for change in changes:
        is_full = len(batch) == MAX_BATCH_KEYS or size + change.size > MAX_BATCH_BYTES
        if batch and (is_full or change.needs_own_revision or batch[0].needs_own_revision):
            yield batch
            batch = []
            size = 0
        batch.append(change)
        size += change.size
    if batch:
        yield batch


def _write(live: LiveKeys, batch: Sequence[Change]) -> Iterator[Result]:
    try:
        outdated = live.commit(batch)
    except (TooLarge, LeaseMissing) as refusal:
        if len(batch) == 1:
            yield batch[0], "SkipTooLarge" if isinstance(refusal, TooLarge) else "SkipExpired"
        else:
            yield from _write(live, batch[: len(batch) // 2])
            yield from _write(live, batch[len(batch) // 2 :])
        return
    if not outdated:
        yield from ((change, change.outcome) for change in batch)
        return
    yield from _write_except(live, batch, outdated)


def _write_except(live: LiveKeys, batch: Sequence[Change], outdated: Sequence[Change]) -> Iterator[Result]:
    for change in outdated:  # an earlier attempt may have made it
        yield change, change.outcome if has_same_value(change.after, live.get(change.key)) else "SkipConflict"
    outdated_keys = {change.key for change in outdated}
    if rest := [change for change in batch if change.key not in outdated_keys]:
        yield from _write(live, rest)
