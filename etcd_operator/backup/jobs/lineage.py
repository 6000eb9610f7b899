"""Gives etcd's continuous backups and promotion records their place in the lineage. All functions raise Failure."""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from msgspec.structs import replace

from common.sdk import format_names, timestamp
from common.sdk.jobs import Catalog, Manifest, Owner, RecoverableWindow, StoredSnapshot, describe_manifest
from common.sdk.recovery import (
    LINEAGE_FOLDER,
    Ancestry,
    Branch,
    Fork,
    Inventory,
    Lineage,
    decide_latest,
    describe_source,
    read_inventory,
)
from etcd_operator.stream.jobs.format.store import StreamStore
from etcd_operator.stream.report import Promotion

INITIAL_REVISION = 1
"""The revision of a cluster that has never had a key."""


class OtherBranches(NamedTuple):
    """What a restore of the latest data passes over."""

    excluded: frozenset[str] = frozenset()
    """The IDs of the clusters whose backups are not the latest, even if their time says so."""
    warning: str = ""


def stream_inventory(
    store: StreamStore, snapshots: Iterable[StoredSnapshot], windows: Iterable[RecoverableWindow] = ()
) -> Inventory:
    """Return the listed snapshots and the ends of the listed windows, with all records of the prefix."""
    listed = (*snapshots, *_window_ends(store, windows))
    backups = (replace(backup, empty=backup.revision == INITIAL_REVISION) for backup in listed)
    return read_inventory(store.bucket, store.prefix, backups, _promoted_branches(store.promotions()))


def _window_ends(store: StreamStore, windows: Iterable[RecoverableWindow]) -> Iterator[StoredSnapshot]:
    last = {window.timeline: window for window in sorted(windows, key=lambda window: window.last_revision)}
    for timeline, window in last.items():
        for base in store.bases(timeline)[-1:]:
            start = describe_manifest(base.manifest, store.prefix)
            yield replace(
                start, name="", key="", timeline=timeline, time=window.last_time, revision=window.last_revision
            )


def _promoted_branches(promotions: Mapping[str, Promotion]) -> Iterator[Branch]:
    for primary, promotion in promotions.items():
        namespace, _, name = promotion.cluster.partition("/")
        ancestry = Ancestry(forks=(Fork((primary,), "", promotion.revision),), time=promotion.time, promoted=True)
        yield Branch(owner=Owner(uid="", namespace=namespace, name=name), ancestry=ancestry)


def _snapshots(store: StreamStore) -> list[StoredSnapshot]:
    catalog = Catalog.directly_under(store.bucket, store.prefix)
    return [describe_manifest(manifest, store.prefix) for manifest in catalog.readable()]


def other_branches(store: StreamStore, own_id: str) -> OtherBranches:
    """Ask the lineage whose backups are the latest. The cluster with `own_id` gets its own, if it has any."""
    snapshots = _snapshots(store)
    if len({snapshot.owner_uid for snapshot in snapshots}) <= 1:
        return OtherBranches()
    windows = [window for timeline in store.timeline_ids() for window in store.windows(timeline)]
    inventory = stream_inventory(store, snapshots, windows)
    decision = decide_latest(inventory, own_id)
    if not decision.sources:
        return OtherBranches()
    lineage = Lineage(inventory)
    selected = decision.sources[0].ids
    since = lineage.backups_of(selected)[-1].taken
    later = (lineage.cluster_of(backup.writer) for backup in inventory.backups if backup.taken >= since)
    excluded = frozenset[str]().union(*later) - selected
    if not decision.left_out:
        return OtherBranches(excluded)
    left_out = format_names([describe_source(source) for source in decision.left_out], 2)
    return OtherBranches(excluded, f"The data in {left_out} is not restored")


def ancestry_of(
    store: StreamStore, manifest: Manifest, until: str = "", revision: int = 0, *, parent_only: bool = False
) -> Ancestry:
    """Return the ancestry of a cluster that starts from a snapshot, or from a later revision of its timeline."""
    snapshot = describe_manifest(manifest, store.prefix)
    point = replace(snapshot, time=until or snapshot.time, revision=revision or snapshot.revision)
    inventory = Inventory(backups=(point,)) if parent_only else read_inventory(store.bucket, store.prefix, [point])
    return Lineage(inventory).ancestry_from(point, timestamp(time.time()))


def may_be_test(store: StreamStore, manifest: Manifest, original: Owner) -> bool:
    """Whether a snapshot is of a cluster that was restored from the original in another Kubernetes cluster."""
    inventory = read_inventory(store.bucket, store.prefix, [describe_manifest(manifest, store.prefix)])
    return Lineage(inventory, owners=[original]).may_be_test(manifest.owner, original)


class PromotionWatch:
    """Finds the promotion that has superseded a running cluster. It reads the lineage only if a record has changed."""

    def __init__(self, store: StreamStore) -> None:
        self._store = store
        self._listed: object = None
        self._found: Promotion | None = None

    def superseding(self, owner: Owner) -> Promotion | None:
        """Return the last promotion in the owner's lineage, unless the owner has the promoted cluster's data."""
        store = self._store
        promotions = store.promotions()
        records = [stored.key for stored in store.bucket.scan(f"{store.prefix}/{LINEAGE_FOLDER}")]
        listed = (owner, promotions, records)
        if listed != self._listed:
            self._found = self._read(owner, promotions.values()) if promotions or records else None
            self._listed = listed
        return self._found

    def _read(self, owner: Owner, promotions: Iterable[Promotion]) -> Promotion | None:
        lineage = Lineage(stream_inventory(self._store, _snapshots(self._store)), owners=[owner])
        branch = lineage.superseding(lineage.cluster_of(owner))
        if branch is None:
            return None
        ancestry = branch.ancestry
        timeline = next((promotion.timeline for promotion in promotions if promotion.time == ancestry.time), "")
        revision = ancestry.forks[0].revision
        return Promotion(cluster=str(branch.owner), timeline=timeline, revision=revision, time=ancestry.time)
