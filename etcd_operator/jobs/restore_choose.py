"""The `choose` and `drill` steps, which select the data through the lineage."""

from __future__ import annotations

import argparse
import logging
from datetime import datetime
from typing import NamedTuple

from msgspec.structs import replace

from common.sdk import Failure
from common.snapshot.failure import PERMANENT_REASONS
from common.snapshot.lineage.store import hand_over_prefix
from common.snapshot.programs.catalog import hold_snapshot
from common.snapshot.programs.entrypoint import owner_from
from common.snapshot.transfer.storage import Storage
from etcd_operator.jobs.lineage import OtherBranches, ancestry_of, other_branches
from etcd_operator.jobs.replay.target import Target, target_from
from etcd_operator.jobs.restore_select import (
    SnapshotQuery,
    read_manifest,
    select_snapshot,
    with_warning,
)
from etcd_operator.jobs.stream.store import StreamStore
from etcd_operator.observation.restore_result import SelectedSnapshot

log = logging.getLogger(__name__)


class _Request(NamedTuple):
    query: SnapshotQuery
    target: Target | None
    warning: str


def choose(bucket: Storage, options: argparse.Namespace) -> SelectedSnapshot:
    """Select and verify the data of a restore, and protect it from retention. Raises Failure."""
    request = _request(bucket, options)
    if request.target is None:
        selected = select_snapshot(bucket, request.query)
    else:
        from etcd_operator.jobs.replay.choose import select_point  # only a replay needs to load gRPC

        selected = select_point(bucket, request.query, request.target, best_effort=options.best_effort)
    if not options.read_only:
        hold_snapshot(bucket, selected.key)
    store = StreamStore(bucket, selected.key.rpartition("/")[0])
    selected = _with_ancestry(store, selected)
    if options.owner_uid:
        hand_over_prefix(bucket, store.prefix, owner_from(options))
    return with_warning(selected, request.warning)


def choose_for_drill(bucket: Storage, options: argparse.Namespace) -> SelectedSnapshot:
    """Select the data that a restore of the latest backup would. Raises Failure, also for damage that it would skip."""
    from etcd_operator.jobs.replay.choose import ContinuousBackup

    request = _request(bucket, options)
    if request.target is None:
        return select_snapshot(bucket, request.query)
    return ContinuousBackup(bucket, options.prefix).select(request.target, request.query.version, newest_base_only=True)


def _request(bucket: Storage, options: argparse.Namespace) -> _Request:
    """A key, time, revision or timeline means what it names, whichever cluster wrote it."""
    target = target_from(options, options.key)
    names_snapshot = options.key or options.before or options.before_revision is not None
    names_point = target is not None and (target.timeline or not target.latest)
    others = OtherBranches()
    if not names_snapshot and not names_point:
        others = other_branches(StreamStore(bucket, options.prefix), options.backups_of)
    query = SnapshotQuery(
        prefix=options.prefix,
        key=options.key,
        before=datetime.fromisoformat(options.before).timestamp() if options.before else None,
        before_revision=options.before_revision,
        version=options.etcd_version,
        excluded=others.excluded,
    )
    return _Request(query, target and replace(target, excluded=others.excluded), others.warning)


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
