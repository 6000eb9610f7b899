"""Turns a standby's copy into a member's data directory, without reading or copying the whole database.

`etcdutl snapshot restore` creates the WAL and the membership from a small snapshot that lacks the keys. Its result is
then joined with the key log. The copy stays usable until the data directory is in place.
"""

from __future__ import annotations

import os
import shutil
import zlib
from collections.abc import Callable
from itertools import takewhile

from common.sdk import Failure
from common.sdk.storage import OBJECT_MISSING, Storage, fsync_path, remove_path
from etcd_operator.backup.jobs.snapshot_file import COMPACT_REVISION_KEYS, BoltReader, translate_format_errors
from etcd_operator.restore.jobs.replay.bolt_writer import write_snapshot
from etcd_operator.restore.jobs.replay.database import lease_bucket, main_revision, revision_key
from etcd_operator.restore.jobs.volume import MemberDataDir
from etcd_operator.restore.result import Replay
from etcd_operator.standby.jobs.local_copy import LocalCopy, track_lease
from etcd_operator.stream.jobs.format.store import StreamStore
from etcd_operator.stream.report import CHAIN_BROKEN


def seal(volume: MemberDataDir, open_bucket: Callable[[], Storage], base_key: str, target: Replay) -> None:
    """Bring the copy to the target, and write the small snapshot. A copy that has the target needs no bucket."""
    copy = LocalCopy(volume.folder)
    if not _can_reach(copy, target) or (leased := _leases_at(copy, open_bucket, target)) is None:
        _reload(copy, StreamStore(open_bucket(), target.prefix), base_key, target)
        leased = _leases_at(copy, open_bucket, target)
    if leased is None:
        raise Failure(
            CHAIN_BROKEN, f"Timeline {target.timeline} has changed since revision {target.revision} was chosen"
        )
    generation, head = copy.current()
    # etcd drops the history between the two at its start, so that it is the same on all members.
    finished, scheduled = COMPACT_REVISION_KEYS
    compacted = {finished: revision_key(generation.floor), scheduled: revision_key(target.revision)}
    buckets = generation.buckets | {
        b"key": [(revision_key(target.revision), b"")],  # --bump-revision counts from the last entry
        b"lease": lease_bucket(set(leased.values()), head.ttls),
        b"meta": sorted((dict(generation.buckets[b"meta"]) | compacted).items()),
    }
    write_snapshot(volume.snapshot, sorted(buckets.items()), generation.page_bytes)
    volume.sealed.write_text(str(target.revision))


def _can_reach(copy: LocalCopy, target: Replay) -> bool:
    if copy.state is None:
        return False
    generation = copy.state[0]
    same = (generation.base.timeline, generation.settings_digest) == (target.timeline, target.settings_digest)
    return same and generation.floor <= target.revision


def _reload(copy: LocalCopy, store: StreamStore, base_key: str, target: Replay) -> None:
    """Load the snapshot that the other members have their users from, or if that has expired, an equivalent one."""
    bases = [base for base in reversed(store.bases(target.timeline)) if base.revision <= target.revision]
    for base in sorted(bases, key=lambda base: base.manifest.key != base_key)[:1]:
        copy.load(store.bucket, base, target.cluster_id)
    if not _can_reach(copy, target):
        raise Failure(
            OBJECT_MISSING, f"{store.bucket.name}/{base_key} is no longer a base of timeline {target.timeline}"
        )


def _leases_at(copy: LocalCopy, open_bucket: Callable[[], Storage], target: Replay) -> dict[bytes, int] | None:
    """Return the lease of each key at the target, or None if the copy has another history than the target's."""
    if copy.current()[1].revision < target.revision:
        copy.extend(StreamStore(open_bucket(), target.prefix), target.revision)
    generation, head = copy.current()
    leased = dict(generation.leased)
    digest = target.digest
    for revision, encoded in copy.log.elements(generation.floor_pages):
        if main_revision(revision) <= target.revision:
            track_lease(leased, revision, encoded)
        else:
            digest = zlib.crc32(encoded, digest)
    return leased if digest == head.digest else None


def join(volume: MemberDataDir) -> None:
    """Replace the restored small database with the key log, completed by its other buckets."""
    database = volume.database
    log = LocalCopy(volume.folder).log
    if not database.exists() or database.samefile(log.file):
        return
    target = int(volume.sealed.read_text())
    with database.open("rb") as opened, translate_format_errors():
        small = BoltReader(lambda first, length: os.pread(opened.fileno(), length, first))
        reached = list(takewhile(lambda leaf: main_revision(leaf.first_key) <= target, log.leaves()))
        # The last leaf is written again, because it may go past the target. etcd reuses the pages that are left out.
        last = [element for leaf in reached[-1:] for element in log._replace(pages=leaf.end).elements(leaf.start)]
        rest = [element for element in last if main_revision(element[0]) <= target]
        rest += (element for element in small.items(b"key") if main_revision(element[0]) > target)
        with log.writer() as writer:
            keys = writer.branches([(leaf.first_key, leaf.start) for leaf in reached[:-1]] + writer.leaves(rest))
            writer.finish([(n, keys if n == b"key" else writer.tree(small.items(n))) for n in small.bucket_names()])
    part = database.with_suffix(".part")
    remove_path(part)
    try:
        part.hardlink_to(log.file)
    except OSError:  # the file system has no hard links
        shutil.copyfile(log.file, part)
        fsync_path(part)
    part.replace(database)
    fsync_path(database.parent)
