"""Where a restore Job reads from, what it finds in the snapshot and the cluster, and what it reports."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping

from msgspec import Struct

from common.sdk import BaseResult, Destination
from es_operator.api.snapshots import IndexSchedule

INTERNAL_PREFIXES = (".", "ilm-history-", "security-auditlog-", "top_queries-")
"""The names that servers, their plugins and Kibana use. A restore skips those that conflict with a live index."""
# ILM puts a prefix such as shrink-abcd- before the name, and the reindexing for a major upgrade inserts `migrated-`.
# OpenSearch puts no date in it.
_BACKING_INDEX = re.compile(r"(?:.*?-)??\.(?:migrated-)*[df]s-(.+?)(?:-\d{4}\.\d\d\.\d\d)?-\d{6}")


def data_stream_of(index: str) -> str | None:
    """Return the data stream that an index is named after, or None."""
    found = _BACKING_INDEX.fullmatch(index)
    return found[1] if found else None


def is_user_index(name: str) -> bool:
    """Whether an index, or the data stream that it backs, is not one that even an unused cluster can have."""
    return not (data_stream_of(name) or name).startswith(INTERNAL_PREFIXES)


class RestoreResult(BaseResult, frozen=True, kw_only=True):
    """The result of one restore. `key` is the name of the selected snapshot."""

    key: str = ""
    indices: int = 0
    safety_snapshot: str = ""
    """The snapshot of what the restore overwrote."""
    safety_prefix: str = ""
    """The path of its repository, if that is in the destination of the source."""
    unprotected: bool = False
    """Whether it may have overwritten data without taking a safety snapshot."""
    feature_states: tuple[str, ...] = ()
    skipped: tuple[str, ...] = ()
    """What the patterns matched but was not restored, each with the reason; as many as fit."""
    parts: tuple[str, ...] = ()
    """What a recovery took from each snapshot; as many as fit."""
    ancestry: str = ""
    verified: str = ""
    """What a drill has proved."""
    unchecked: str = ""
    """The data that a drill could not restore, or not write to."""


class RestoreReport(Struct, frozen=True, kw_only=True):
    """What the ElasticsearchRestore of a new cluster says in its status."""

    name: str = ""
    parts: tuple[str, ...] = ()
    skipped: tuple[str, ...] = ()
    ancestry: str = ""


class SnapshotLocation(Struct, frozen=True, kw_only=True):
    """The location of the snapshots to restore from."""

    destination: Destination
    base_path: str = ""
    below: str = ""
    """If the exact path is unknown, the prefix under which to find the newest repository."""
    key: str = ""
    earlier_paths: bool = False
    """`base_path` ends in the resource's UID, so the same cluster may have snapshots under earlier ones."""
    cluster_id: str = ""
    """The UUID of the cluster that took the snapshots, if that still exists."""
    schedules: tuple[IndexSchedule, ...] = ()
    """The schedules that took them, as far as they are known."""


class SourceRepository(Struct, frozen=True, omit_defaults=True):
    """One repository of a recovery."""

    path: str
    until: str = ""
    """Later snapshots of an ancestor are not part of the data."""
    destination: Destination | None = None
    """None for the bucket of the Job."""
    client: str = ""


class Recovery(Struct, frozen=True, kw_only=True):
    """What a restore Job needs to know to fill a cluster that has never been open to clients, or to refresh one."""

    closed_since: str
    is_refresh: bool = False
    sources: tuple[SourceRepository, ...] = ()
    ancestry: str = ""
    left_out: tuple[str, ...] = ()
    rehearsal: bool = False
    fewer_nodes: bool = False


class SnapshotContents(Struct, frozen=True, kw_only=True):
    """The names in a snapshot."""

    indices: tuple[str, ...] = ()
    """Includes system indices and the backing indices of data streams."""
    data_streams: frozenset[str] = frozenset()
    vanished_streams: tuple[str, ...] = ()
    features: Mapping[str, tuple[str, ...]] = {}
    """The system indices of each feature state."""


class LiveIndex(Struct, frozen=True, kw_only=True):
    """An index of the target cluster."""

    closed: bool = False
    aliases: tuple[str, ...] = ()
    created: float = 0.0
    """Seconds since the epoch; 0 if unknown. A restored index keeps the time of its original."""


class Inventory(Struct, frozen=True, kw_only=True):
    """What the target cluster of a restore already has."""

    indices: Mapping[str, LiveIndex] = {}
    features: Mapping[str, frozenset[str]] = {}
    """The installed features, each with the system indices that restoring its state may delete."""

    @property
    def closed(self) -> set[str]:
        """The closed indices. A restore fails on an open index, but silently replaces a closed one."""
        return {name for name, index in self.indices.items() if index.closed}

    def without(self, names: Collection[str]) -> Inventory:
        """Return the inventory without these indices."""
        gone = frozenset(names)
        return Inventory(
            indices={name: index for name, index in self.indices.items() if name not in gone},
            features={name: indices - gone for name, indices in self.features.items()},
        )


class Selection(Struct, frozen=True, kw_only=True):
    """What a restore takes from a snapshot."""

    expression: str
    """The `indices` of the restore request."""
    indices: tuple[str, ...]
    """The indices that the expression matches."""
    features: tuple[str, ...]
    skipped: Mapping[str, str]
    """The reason, by index, data stream or pattern."""


class RecoverySource(Struct, frozen=True):
    """Where a shard is recovered from. The repository is empty unless that is a snapshot."""

    repository: str = ""
    snapshot: str = ""


class _Size(Struct, frozen=True):
    total_in_bytes: int = 0
    recovered_in_bytes: int = 0


class _Files(Struct, frozen=True):
    size: _Size = _Size()


class _Shard(Struct, frozen=True):
    source: RecoverySource = RecoverySource()
    index: _Files = _Files()


class Recoveries(Struct, frozen=True):
    """One index in the response of `_recovery`."""

    shards: tuple[_Shard, ...] = ()
