"""Reduces an inventory to what `decide` needs, so that it fits in a search Job's termination message. Pure."""

from __future__ import annotations

import base64
import zlib
from collections import defaultdict
from collections.abc import Sequence
from functools import partial

import msgspec
from msgspec.structs import replace

from common.features.backups.coverage import assemble
from common.features.backups.formats.listing import (
    COMPLETE,
    LATEST,
    PARTIAL,
    StoredSnapshot,
    newest_first,
    select_snapshot,
)
from common.features.backups.lineage.graph import Lineage
from common.features.backups.lineage.model import Branch, Inventory
from common.limits.compression import decompress
from common.text import epoch

MAX_SUMMARY_BYTES = 3300
MAX_UNPACKED_BYTES = 1 << 20


def summarize(inventory: Inventory) -> Inventory:
    """Keep the first and the last backups of each owner and prefix, without their contents."""
    groups: dict[object, list[StoredSnapshot]] = defaultdict(list)
    for backup in newest_first(inventory.backups):
        groups[backup.owner_uid, backup.cluster_id, backup.prefix, backup.safety].append(backup)
    kept: list[StoredSnapshot] = []
    for group in groups.values():
        complete = [backup for backup in group if backup.state == COMPLETE]
        streams = [backup for backup in group if backup.timeline]
        # Every shard gets the same size of volume, so the largest counts.
        shards = {backup.shard: backup for backup in reversed(complete) if backup.name}.values()
        # After the loss of a disk, an older snapshot has the history.
        series = (backup for backup in complete if backup.shard is not None)
        needed = (*shards, *(piece.backup for piece in assemble(series)))
        size = max((backup.size or 0 for backup in needed), default=0)
        volume_bytes = max((backup.volume_bytes for backup in needed), default=0)
        best = select_snapshot(group, LATEST) or next((backup for backup in group if backup.state == PARTIAL), None)
        for backup in filter(None, (group[0], best, *streams[:1], *complete[-1:], group[-1])):
            brief = replace(backup, key="", coverage=None, indices=(), samples_from="", samples_until="")
            kept.append(replace(brief, size=size, volume_bytes=volume_bytes))
    return replace(inventory, backups=tuple(dict.fromkeys(kept)))


def pack(inventory: Inventory) -> tuple[str, str]:
    """Return the summary as text, and the time of the newest backup that had to be dropped for it to fit, if any."""
    summary = summarize(_without_shard_ids(inventory))
    dropped = ""
    indispensable = select_snapshot(summary.backups, LATEST)
    while len(text := base64.b85encode(zlib.compress(msgspec.json.encode(summary), 9))) > MAX_SUMMARY_BYTES:
        backups = sorted(newest_first(summary.backups), key=lambda backup: backup != indispensable)
        branches = sorted(summary.branches, key=partial(_relevant_at, backups), reverse=True)
        if branches and (len(backups) <= 1 or _relevant_at(backups, branches[-1]) < backups[-1].taken):
            summary = replace(summary, branches=tuple(branches[:-1]))
        else:
            dropped = backups[-1].time
            remote = {backup.owner_uid for backup in backups[:-1]}.intersection(summary.remote)
            summary = replace(summary, backups=tuple(backups[:-1]), remote=tuple(sorted(remote)))
    return text.decode(), dropped


def _relevant_at(backups: Sequence[StoredSnapshot], branch: Branch) -> float:
    """A record without a time, such as that of a former UID, is as recent as the backups under its UIDs."""
    uids = (branch.owner.uid, *branch.former_uids)
    times = (backup.taken for backup in backups if backup.owner_uid in uids)
    return epoch(branch.ancestry.time) or max(times, default=0.0)


def unpack(text: str) -> Inventory | None:
    """Return the inventory that `pack` has encoded; None if the text is damaged."""
    try:
        return msgspec.json.decode(decompress(base64.b85decode(text), MAX_UNPACKED_BYTES), type=Inventory)
    except ValueError, zlib.error, msgspec.MsgspecError:
        return None


def _without_shard_ids(inventory: Inventory) -> Inventory:
    """Omit the IDs of the shards' volumes, which grow with the shard count, and record the UIDs that they link."""
    if all(backup.shard is None for backup in inventory.backups):
        return inventory
    lineage = Lineage(inventory)
    owners = {backup.owner_uid: replace(backup.writer, cluster_id="") for backup in inventory.backups}
    links = [
        Branch(owner=owner, former_uids=tuple(sorted(others)))
        for uid, owner in owners.items()
        if (others := (lineage.cluster(uid) & owners.keys()) - {uid})
    ]
    backups = tuple(replace(backup, cluster_id="") for backup in inventory.backups)
    return replace(inventory, backups=backups, branches=(*inventory.branches, *links))
