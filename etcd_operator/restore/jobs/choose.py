"""The `choose` and `drill` steps, which select the data through the lineage."""

from __future__ import annotations

import argparse
import logging
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import Failure
from common.sdk.jobs import Catalog, hold_snapshot, owner_from
from common.sdk.recovery import hand_over_prefix
from common.sdk.resources import epoch
from common.sdk.storage import PERMANENT_REASONS, Storage
from etcd_operator.backup.jobs.lineage import OtherBranches, ancestry_of, other_branches
from etcd_operator.restore.jobs.replay.target import Target, target_from
from etcd_operator.restore.jobs.replay.timelines import may_be_ahead_of_snapshots
from etcd_operator.restore.jobs.select import (
    SnapshotQuery,
    read_manifest,
    select_snapshot,
    with_warning,
)
from etcd_operator.restore.result import SelectedSnapshot
from etcd_operator.stream.jobs.format.store import StreamStore

log = logging.getLogger(__name__)


class SourceQuery(Struct, frozen=True):
    """What the source of a restore names."""

    query: SnapshotQuery
    target: Target | None
    backups_of: str = ""
    """An ID of the cluster whose backups count as the latest, if the prefix has those of several."""


class _Request(NamedTuple):
    query: SnapshotQuery
    target: Target | None
    warning: str
    is_default: bool
    """Whether nothing was named, so that the most recent data is wanted."""


def source_from(options: argparse.Namespace) -> SourceQuery:
    """Return what the options name. Raises Failure."""
    query = SnapshotQuery(
        prefix=options.prefix,
        key=options.key,
        before=datetime.fromisoformat(options.before).timestamp() if options.before else None,
        before_revision=options.before_revision,
        version=options.etcd_version,
    )
    return SourceQuery(query, target_from(options, options.key), options.backups_of)


def select_source(bucket: Storage, source: SourceQuery, *, best_effort: bool = False) -> SelectedSnapshot:
    """Select and verify the data of a restore. Raises Failure, and changes nothing."""
    with bucket.listing_once():
        return _select(bucket, source, best_effort=best_effort)


def _select(bucket: Storage, source: SourceQuery, *, best_effort: bool) -> SelectedSnapshot:
    request = _request(bucket, source)
    best_effort = best_effort or request.is_default
    if request.target is None:
        selected = select_snapshot(bucket, request.query)
    else:
        from etcd_operator.restore.jobs.replay.choose import select_point  # only a replay needs to load gRPC

        selected = select_point(bucket, request.query, request.target, best_effort=best_effort)
    if best_effort:
        selected = with_warning(selected, _truncated_warning(bucket, source.query.prefix, selected))
    return with_warning(selected, request.warning)


def choose(bucket: Storage, options: argparse.Namespace) -> SelectedSnapshot:
    """Select and verify the data of a restore, and protect it from retention. Raises Failure."""
    selected = select_source(bucket, source_from(options), best_effort=options.best_effort)
    if not options.read_only and not hold_snapshot(bucket, selected.key):
        selected = replace(selected, hold_failed=True)
    store = StreamStore(bucket, selected.key.rpartition("/")[0])
    selected = _with_ancestry(store, selected)
    if options.owner_uid:
        hand_over_prefix(bucket, store.prefix, owner_from(options))
    return selected


def choose_for_drill(bucket: Storage, options: argparse.Namespace, file: Path) -> SelectedSnapshot:
    """Download what a restore of the latest backup would. Raises Failure, also for damage that it would skip."""
    from etcd_operator.restore.jobs.replay.choose import select_for_drill

    request = _request(bucket, source_from(options))
    query = replace(request.query, keep=file)
    if request.target is None:
        return select_snapshot(bucket, query)
    return select_for_drill(bucket, query, request.target)


def _truncated_warning(bucket: Storage, prefix: str, selected: SelectedSnapshot) -> str:
    newest = next(Catalog.directly_under(bucket, prefix).corrupt(), None)
    if newest is None or newest.taken <= epoch(selected.restored_time):
        return ""
    return f"Skipped the newer snapshot {newest.key}, which does not have its recorded size"


def _request(bucket: Storage, source: SourceQuery) -> _Request:
    """A key, time, revision or timeline means what it names, whichever cluster wrote it."""
    query = source.query
    target = source.target
    names_snapshot = query.key or query.before is not None or query.before_revision is not None
    names_point = target is not None and (target.timeline or not target.latest)
    others = OtherBranches()
    store = StreamStore(bucket, query.prefix)
    if not names_snapshot and not names_point:
        others = other_branches(store, source.backups_of)
    is_default = not names_snapshot and target is None
    if is_default and may_be_ahead_of_snapshots(store, others.excluded):
        target = Target()
    query = replace(query, excluded=others.excluded)
    return _Request(query, target and replace(target, excluded=others.excluded), others.warning, is_default)


def _with_ancestry(store: StreamStore, selected: SelectedSnapshot) -> SelectedSnapshot:
    manifest = read_manifest(store.bucket, selected.key)
    if manifest is None:
        return selected
    until = selected.replay.time if selected.replay is not None else ""
    revision = selected.restored_revision
    try:
        return replace(selected, ancestry=ancestry_of(store, manifest, until, revision))
    except Failure as failure:
        if failure.reason not in PERMANENT_REASONS:
            raise
        # Credentials that can read only the named snapshot are enough to restore it.
        log.warning("Cannot read the lineage", extra={"error": failure.message})
        parent = ancestry_of(store, manifest, until, revision, parent_only=True)
        warning = f"Cannot read the lineage ({failure.reason}), so earlier restores and promotions are not recorded"
        return with_warning(replace(selected, ancestry=parent), warning)
