"""The coverage of a snapshot: its indices, data streams and states, and the deletions that it proves.

A snapshot lists what it has, but not what it was asked for, so its metadata records that.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

import msgspec

from common.sdk.recovery import Coverage, Part, in_scope
from es_operator.client.snapshots import SnapshotInfo
from es_operator.restore.cluster_bound import ACTING_FEATURES, ACTING_INDICES
from es_operator.restore.observation import Inventory, data_stream_of
from es_operator.restore.selection import GLOBAL_STATE, feature_part, part_of

MAX_METADATA_BYTES = 1024
"""Source: Elasticsearch, CreateSnapshotRequest."""
NO_STATES = "-* *"
"""Takes the states out of a scope. Their names have a space, which that of an index cannot have."""
_NEVER_PROVEN = tuple(f"-{name}" for name in (*ACTING_INDICES, *map(feature_part, ACTING_FEATURES)))
"""A recovery skips these, so the snapshots after it lack them although nobody has deleted them."""
_NAME = re.compile(r"\d{8}t\d{6}z-(.+)|(snapshot)_\d{4}(?:-\d\d){5}")


class CoveredSnapshot(NamedTuple):
    """A snapshot with its coverage."""

    info: SnapshotInfo
    covers: Coverage
    repository: str = ""

    @property
    def taken(self) -> float:
        """Seconds since the epoch."""
        return self.info.taken


def label_of(name: str) -> str:
    """Return the schedule or ElasticsearchSnapshot that a snapshot is named after; empty if triad did not name it."""
    found = _NAME.fullmatch(name)
    return found[1] or found[2] if found else ""


def schedule_of(snapshot: SnapshotInfo) -> str:
    """Return the schedule that took a snapshot, if any. Before 7.3, only its name tells."""
    if snapshot.metadata is None:
        return label_of(snapshot.snapshot)
    return str(snapshot.metadata.get("schedule", ""))


def scope_of(patterns: Iterable[str]) -> list[str]:
    """Return the scope of a schedule's `indices`. What an exclusion with date math stood for is unknown."""
    terms = [term for pattern in patterns for term in pattern.split(",") if term] or ["*"]
    return ["*" if term == "_all" else "-*" if term.startswith("-<") else term for term in terms]


def with_scope(
    metadata: Mapping[str, str], patterns: Sequence[str], live: Inventory, lost: Collection[str]
) -> dict[str, str]:
    """Add the patterns of a snapshot that is about to start, and the indices that it may lack without a deletion.

    Before Elasticsearch 8, and in OpenSearch, a wildcard skips closed indices. To fit, their names become ever shorter
    prefixes, which prove fewer deletions.
    """
    scope = scope_of(patterns)
    scope += [f"-{name}" for name in _indirectly_excluded(scope, live)]
    unsaved = [name for name in (*live.closed, *lost) if _is_requested(name, scope, live)]
    for recorded in ({"indices": ",".join(scope)}, {}):
        for length in range(max(map(len, unsaved), default=0), -1, -1):
            prefixes = {name if len(name) <= length else f"{name[:length]}*" for name in unsaved}
            extended = {**metadata, **recorded, "unsaved": ",".join(sorted(prefixes))}
            if len(msgspec.json.encode(extended)) <= MAX_METADATA_BYTES:
                return extended
    return dict(metadata)


def requested_indices(patterns: Sequence[str], live: Inventory) -> list[str]:
    """Return the live indices that a schedule's `indices` select."""
    scope = scope_of(patterns)
    return [name for name in live.indices if _is_requested(name, scope, live)]


def _is_requested(name: str, scope: Sequence[str], live: Inventory) -> bool:
    aliases = live.indices[name].aliases if name in live.indices else ()
    return any(in_scope(one, scope) for one in (data_stream_of(name) or name, *aliases))


def _indirectly_excluded(scope: Sequence[str], live: Inventory) -> list[str]:
    """Return what an exclusion can remove by the name of an alias or of a backing index."""
    exclusions = [term[1:] for term in scope if term.startswith("-")]
    matched = {
        data_stream_of(name) or name
        for name, index in live.indices.items()
        if any(in_scope(other, exclusions) for other in (name, *index.aliases))
    }
    return sorted(name for name in matched if in_scope(name, scope))


def unsaved_patterns(snapshot: SnapshotInfo) -> list[str]:
    """Return the indices that were closed or lost when a snapshot was taken."""
    return [name for name in str((snapshot.metadata or {}).get("unsaved", "")).split(",") if name]


def unsaved_among(snapshot: SnapshotInfo, names: Iterable[str]) -> set[str]:
    """Return the names that were closed or lost. The snapshot may have a new index with the name of a lost one."""
    patterns = unsaved_patterns(snapshot)
    return {name for name in names if in_scope(name, patterns)} if patterns else set()


def proven_scope(snapshot: SnapshotInfo, derived: Sequence[str]) -> tuple[str, ...]:
    """Return the scope that a snapshot has recorded, or else the derived one, without what it could not save."""
    own = snapshot.metadata if snapshot.metadata is not None and "owner" in snapshot.metadata else {}
    scope = str(own["indices"]).split(",") if "indices" in own else derived
    features = [feature_part("*")] if own and snapshot.state == "SUCCESS" else []  # triad always saves all of them
    return (*scope, *(f"-{name}" for name in unsaved_patterns(snapshot)), NO_STATES, *features)


def failed_indices(snapshot: SnapshotInfo) -> set[str]:
    """Return the indices that lack a shard. If the failures do not name them, any index may."""
    if snapshot.state == "SUCCESS":
        return set()
    failed = {failure.index for failure in snapshot.failures}
    return failed if failed and failed <= set(snapshot.indices) else {*failed, *snapshot.indices}


def state_parts(snapshot: SnapshotInfo, failed: Collection[str] = ()) -> list[str]:
    """Return the states that a snapshot has in full."""
    features = (state for state in snapshot.feature_states if set(state.indices).isdisjoint(failed))
    names = [feature_part(state.feature_name) for state in features]
    return [GLOBAL_STATE, *names] if snapshot.include_global_state else names


def covered_snapshots(
    repositories: Mapping[str, Sequence[SnapshotInfo]], schedules: Mapping[str, Sequence[str]]
) -> list[CoveredSnapshot]:
    """Return the usable snapshots of these repositories, newest first. Each gives its own oldest first.

    One without a recorded scope has the patterns that its schedule has now. If those are unknown too, it proves only
    the deletion of what the schedule's previous snapshot had.
    """
    states = (state for found in repositories.values() for snapshot in found for state in snapshot.feature_states)
    system = {index for state in states for index in state.indices}
    # An index that is known to be closed may have been so before anything was recorded.
    closed = sorted({f"-{name}" for found in repositories.values() for one in found for name in unsaved_patterns(one)})
    parts: dict[str, Part] = {}
    covered = []
    for repository, found in repositories.items():
        previous: dict[str, set[str]] = {}
        for snapshot in (one for one in found if one.state in ("SUCCESS", "PARTIAL")):
            streams = set(snapshot.data_streams)
            names = {part_of(index, streams) for index in snapshot.indices if index not in system}
            failed = failed_indices(snapshot)
            missing = {part_of(index, streams) for index in failed}
            series = schedule_of(snapshot) or str((snapshot.metadata or {}).get("policy", ""))
            derived = (
                scope_of(schedules[series]) if series in schedules else sorted(previous.get(series, set()) - names)
            )
            if series:
                previous[series] = names
            whole = (*sorted(names - missing), *state_parts(snapshot, failed))
            coverage = Coverage(
                parts=tuple(parts.setdefault(name, Part(name)) for name in whole),
                scope=(*proven_scope(snapshot, [*derived, *closed]), *_NEVER_PROVEN),
                # The server may leave a data stream out of the list if one of its indices has failed.
                missing=tuple(sorted({*missing, *filter(None, map(data_stream_of, failed))})),
            )
            covered.append(CoveredSnapshot(snapshot, coverage, repository))
    return sorted(covered, key=lambda one: one.taken, reverse=True)
