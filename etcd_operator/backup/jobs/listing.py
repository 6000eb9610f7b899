"""`python -m etcd_operator list-snapshots`: lists the snapshots and recoverable windows under a prefix."""

from __future__ import annotations

import argparse
import re
from collections.abc import Sequence

from msgspec.structs import replace

from common.sdk import timestamp
from common.sdk.jobs import (
    COMPLETE,
    HOLD_SUFFIX,
    LATEST,
    MANIFEST_SUFFIX,
    Listing,
    ListRequest,
    StoredSnapshot,
    described_snapshots,
    index_objects,
    list_parser,
    newest_first,
    request_from,
    run_list_program,
    select_snapshot,
)
from common.sdk.recovery import Inventory
from common.sdk.storage import ACCESS_DENIED, Ignoring, Storage, StoredObject
from etcd_operator.backup.jobs.lineage import OtherBranches, other_branches, stream_inventory
from etcd_operator.restore.jobs.replay.target import Target, add_target_options, target_from
from etcd_operator.restore.jobs.replay.timelines import may_be_ahead_of_snapshots, read_timelines
from etcd_operator.stream.jobs.format.store import StreamStore
lazy from etcd_operator.restore.jobs.replay.choose import preview_point

_SAFETY = r"/before-restore-[^/]+"
_COREOS_NAME = re.compile(r"|_v(?P<decimal>\d+)_[\d:-]+|/(?P<version>[\d.]+)_(?P<hex>[0-9a-f]{16})_etcd\.backup")
"""What follows the prefix in the keys of coreos/etcd-operator, which wrote no manifests."""
_OUR_NAME = re.compile(rf"({_SAFETY})?/[^/]+|{_COREOS_NAME.pattern}")
"""Other keys below or next to the prefix belong to other clusters."""


def read_snapshots(bucket: Storage, request: ListRequest) -> list[StoredSnapshot]:
    """Return all snapshots, or the selected one."""
    prefix = request.prefix
    listed = (o for o in _objects(bucket, prefix) if not o.key.endswith(HOLD_SUFFIX))
    index = index_objects(
        [o for o in listed if _OUR_NAME.fullmatch(o.key.removesuffix(MANIFEST_SUFFIX)[len(prefix) :])]
    )
    found = [
        replace(snapshot, safety=re.match(_SAFETY + "/", snapshot.key[len(prefix) :]) is not None)
        for snapshot in described_snapshots(bucket, index, prefix)
    ]
    without_manifest = (o for key, o in index.objects.items() if key + MANIFEST_SUFFIX not in index.objects)
    found += filter(None, (_coreos_backup(stored, prefix) for stored in without_manifest))
    if request.select == LATEST:
        excluded = other_branches(StreamStore(bucket, prefix), request.owner_uid).excluded
        found = [snapshot for snapshot in found if snapshot.owner_uid not in excluded]
    return list(filter(None, [select_snapshot(found, request.select)])) if request.select else newest_first(found)


def _objects(bucket: Storage, prefix: str) -> Sequence[StoredObject]:
    """The keys of coreos/etcd-operator can be next to the folder, where a clone's credentials may not list."""
    with Ignoring(ACCESS_DENIED):
        return bucket.list_(prefix)
    return bucket.list_(f"{prefix}/")


def _coreos_backup(stored: StoredObject, prefix: str) -> StoredSnapshot | None:
    name = _COREOS_NAME.fullmatch(stored.key[len(prefix) :])
    if name is None or not stored.size:
        return None
    return StoredSnapshot(
        name=stored.key.removeprefix(f"{prefix}/"),
        prefix=prefix,
        key=stored.key,
        time=timestamp(stored.modified),
        state=COMPLETE,
        size=stored.size,
        version=name["version"] or "",
        revision=int(name["hex"], 16) if name["hex"] else int(name["decimal"] or 0) or None,
    )


def _with_continuous_backup(bucket: Storage, options: argparse.Namespace, listing: Listing) -> Listing:
    """Add the recoverable windows, or else resolve the requested target as a restore would."""
    store = StreamStore(bucket, options.prefix)
    target = target_from(options)
    is_default = options.most_recent and options.select == LATEST
    if target is None and not is_default:
        timelines = () if options.select else read_timelines(store)
        windows = [window for timeline in timelines for window in timeline.windows]
        return Listing(snapshots=listing.snapshots, windows=tuple(reversed(windows)))
    target = target or Target()
    others = OtherBranches()
    if target.latest and not target.timeline:
        others = other_branches(store, options.owner_uid)
    if is_default and not may_be_ahead_of_snapshots(store, others.excluded):
        return listing
    target = replace(target, excluded=others.excluded)
    key, point = preview_point(bucket, options.prefix, target, best_effort=is_default)
    point = replace(point, warning=". ".join(filter(None, (point.warning, others.warning))))
    snapshots: Sequence[StoredSnapshot] = listing.snapshots
    if all(snapshot.key != key for snapshot in snapshots):  # it is not the latest, or was written after the listing
        snapshots = read_snapshots(bucket, request_from(ListRequest, options, select=""))
    return Listing(snapshots=tuple(s for s in snapshots if s.key == key), target=point)


def _inventory(bucket: Storage, prefix: str, listing: Listing) -> Inventory:
    return stream_inventory(StreamStore(bucket, prefix), listing.snapshots, listing.windows)


def main(arguments: Sequence[str]) -> int:
    """Run the command and return its exit code."""
    parser = list_parser("etcd-operator")
    add_target_options(parser)
    text = "with --select latest, go on to the last reachable revision of the continuous backup"
    parser.add_argument("--most-recent", action="store_true", help=text)
    return run_list_program(parser, arguments, read_snapshots, _with_continuous_backup, _inventory)
