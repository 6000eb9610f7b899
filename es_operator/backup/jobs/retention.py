"""Selects the snapshots that a schedule deletes, and those that it must keep although they have expired."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from itertools import pairwise

from common.sdk import Failure
from common.sdk.backups import expired_snapshots
from common.sdk.jobs import Owner
from common.sdk.recovery import Coverage, Part, Piece, irreplaceable
from common.sdk.storage import OBJECT_MISSING, Lock, Storage
from es_operator.backup.jobs.coverage import CoveredSnapshot, failed_indices, unsaved_among
from es_operator.backup.jobs.ownership import owner_of
from es_operator.client.snapshots import SnapshotInfo
from es_operator.repositories.jobs.storage_errors import BUCKET_FULL
from es_operator.restore.jobs import safety
from es_operator.restore.observation import Inventory, is_user_index


def last_copies(
    found: Sequence[SnapshotInfo], owned: Sequence[SnapshotInfo], live: Inventory, owner: Owner, released_until: float
) -> list[Piece[CoveredSnapshot]]:
    """Return the older snapshots of a schedule that have the newest copy of an index that nobody has deleted.

    `found` has those of the whole repository, oldest first. The cluster itself shows what was deleted, so this needs no
    recorded scope.
    """
    lost = lost_indices(found, owner, live)
    names = {name for name in live.indices if is_user_index(name)} | lost
    parts = {name: Part(name) for name in names}
    covered = []
    for one in reversed(found):
        if one.state in ("SUCCESS", "PARTIAL") and not one.snapshot.startswith(safety.PREFIX):
            namesakes = lost if (one.metadata or {}).get("cluster") == owner.cluster_id else set()
            saved = sorted(names.intersection(one.indices) - failed_indices(one) - namesakes)
            covered.append(CoveredSnapshot(one, Coverage(parts=tuple(parts[name] for name in saved))))
    older = {one.snapshot for one in owned[:-1]}
    # The annotation has whole seconds.
    pieces = (piece for piece in irreplaceable(covered) if int(piece.backup.taken) > released_until)
    return [piece for piece in pieces if piece.backup.info.snapshot in older]


def lost_indices(oldest_first: Sequence[SnapshotInfo], owner: Owner, live: Inventory) -> set[str]:
    """Return the indices and data streams that vanished with the cluster's state, and have not been restored since.

    As long as a cluster keeps its UUID, an index disappears only if it is deleted. A client's next write creates a lost
    index again, but only a restored one is older than its snapshot.
    """
    last_runs: dict[object, SnapshotInfo] = {}
    since = []
    for one in oldest_first:
        theirs = owner_of(one)
        if theirs is None or one.state != "SUCCESS":
            continue
        if theirs.cluster_id == owner.cluster_id:
            since.append(one)
        elif theirs.uid == owner.uid:
            last_runs[theirs.cluster_id, (one.metadata or {}).get("schedule")] = one
    by_age = sorted(last_runs.values(), key=lambda one: one.taken)
    last_saved = {name: one.taken for one in by_age for name in (*one.indices, *one.data_streams)}
    lost = {
        name for name, taken in last_saved.items() if name not in live.indices or live.indices[name].created > taken
    }
    for one in since:
        present = lost.intersection(one.indices)
        lost.difference_update(present - unsaved_among(one, present), one.data_streams)
    return set(filter(is_user_index, lost))


def snapshots_to_delete(
    owned: Sequence[SnapshotInfo], count: int | None, max_age: float | None, now: float
) -> list[SnapshotInfo]:
    """Select the expired and the obsolete incomplete snapshots from those of one schedule, given oldest first.

    An empty snapshot does not count against those that have data.
    """
    if all(s.empty or s.state == "FAILED" for s in owned):
        return _superseded(owned, count, max_age, now)
    successful = [s for s in owned if s.state == "SUCCESS"]
    empty = [s for s in expired_snapshots(successful, count, max_age, now) if s.empty]
    return _superseded([s for s in owned if not s.empty], count, max_age, now) + empty


def _superseded(
    owned: Sequence[SnapshotInfo], count: int | None, max_age: float | None, now: float
) -> list[SnapshotInfo]:
    """Apply the policy to snapshots that can replace each other.

    While an index is red, every snapshot is PARTIAL, possibly for months. Successful snapshots are then kept, because
    only they contain that index. Retention applies to the partial ones separately, so that the bucket does not fill up.
    A snapshot that failed only because the bucket is full shows no loss of data, so successful ones still expire.
    """
    good = [s for s in owned if s.state == "SUCCESS"]
    newest = max((s.taken for s in good), default=0.0)
    incomplete = [s for s in owned if s.state in ("FAILED", "PARTIAL")]
    since = [s for s in incomplete if s.taken >= newest]
    if not since:
        return expired_snapshots(good, count, max_age, now) + incomplete
    partial = [s for s in since if s.state == "PARTIAL"]
    last_of_a_shard = {one.snapshot for one, after in pairwise(partial) if _failed_shards(after) - _failed_shards(one)}
    gone = [s for s in expired_snapshots(partial, count, max_age, now) if s.snapshot not in last_of_a_shard]
    return expired_snapshots(good, count, max_age, now) + gone if all(map(_lacked_only_room, since)) else gone


def _lacked_only_room(one: SnapshotInfo) -> bool:
    return all(re.search(BUCKET_FULL, reason) for reason in [f.reason for f in one.failures] or [one.reason])


def _failed_shards(one: SnapshotInfo) -> set[tuple[str, int]]:
    return {(failure.index, failure.shard_id) for failure in one.failures}


def locked_snapshots(bucket: Storage, path: str, snapshots: Iterable[SnapshotInfo], now: float) -> dict[str, Lock]:
    """Return the Object Locks by snapshot name. Elasticsearch would hide locked files behind delete markers.

    A snapshot's own file is written after its data, so a default retention ends last for that file.
    """
    locks = {}
    for snapshot in snapshots:
        try:
            lock = bucket.lock(f"{path}/snap-{snapshot.uuid}.dat".lstrip("/"), now)
        except Failure as failed:
            if failed.reason != OBJECT_MISSING:
                raise
            continue
        if lock is not None:
            locks[snapshot.snapshot] = lock
    return locks
