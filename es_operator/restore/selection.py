"""Decides which indices, data streams and feature states a restore takes from a snapshot.

A new node is not empty. Elasticsearch creates `.geoip_databases`, `ilm-history-*` and its deprecation log, OpenSearch's
plugins create `.opensearch-observability` and others, and Kibana adds more when it connects. A snapshot has the same
names, and one conflict makes the server reject the whole restore. Sources: RestoreService and SnapshotUtils in both.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence

from common.sdk.recovery import in_scope
from es_operator.api.snapshots import ALL_FEATURE_STATES, NO_FEATURE_STATES
from es_operator.api.versions import Version
from es_operator.auth.observation import SECURITY_INDEX
from es_operator.restore.cluster_bound import ACTING_FEATURES, ACTING_INDICES
from es_operator.restore.observation import INTERNAL_PREFIXES, Inventory, Selection, SnapshotContents, data_stream_of

FIRST_WITH_FEATURE_STATES_ONLY = Version(8, 0, 0)
"""From this version on, a system index cannot be restored by name."""
IN_CLUSTER = "the cluster has its own"
PROTECTED = "protected by the security plugin"
NOT_IN_SNAPSHOT = "not in the snapshot"
GLOBAL_STATE = "global state"


def select(
    snapshot: SnapshotContents,
    live: Inventory,
    version: Version,
    patterns: Sequence[str] = (),
    features: Sequence[str] = (),
    *,
    renames: bool = False,
    protect_plugins: bool = False,
    parts: Collection[str] | None = None,
    new_cluster: bool = False,
) -> Selection:
    """Return what to restore. `protect_plugins` also skips the system indices of OpenSearch's plugins.

    Only wildcards skip anything. An index that is asked for by name is restored, or the server rejects it.
    Given `parts`, it takes only those, because the others come from other snapshots. A `new_cluster` gets the jobs
    that act on other systems only by name.
    """
    terms = _terms(patterns)
    feature_of = {index: name for name, indices in snapshot.features.items() for index in indices}
    everything = not renames and selects_everything(patterns)
    restored_features = _features(snapshot, live, terms, features, everything=everything)
    restored_features = tuple(name for name in restored_features if parts is None or feature_part(name) in parts)
    unwanted = set(ACTING_FEATURES).difference(features) if new_cluster else set()
    restored_features = tuple(name for name in restored_features if name not in unwanted)
    conflicts = _Conflicts(live)
    skipped = {t: NOT_IN_SNAPSHOT for t in terms if not t.startswith("-") and not _matches_any(t, snapshot)}
    indices: list[str] = []
    excluded = [name for name in sorted(snapshot.data_streams) if (_deciding_term(terms, name) or "").startswith("-")]
    excluded += snapshot.vanished_streams
    for index in snapshot.indices:
        stream = data_stream_of(index) if data_stream_of(index) in snapshot.data_streams else None
        name = stream or index
        term = _deciding_term(terms, index, stream)
        if term is None:
            continue
        named = "*" not in term or (term.startswith(".") and index != SECURITY_INDEX)
        if parts is not None and (feature_part(feature_of[index]) if index in feature_of else name) not in parts:
            excluded += [name, index]
        elif term.startswith("-") or feature_of.get(index) in restored_features:
            excluded.append(index)  # given `*,-logs`, the server would still restore the data stream's backing indices
        elif index in feature_of and not (named and version < FIRST_WITH_FEATURE_STATES_ONLY):
            excluded.append(index)
            skipped[index] = f"add {feature_of[index]} to featureStates to restore it"
        elif new_cluster and not named and in_scope(index, ACTING_INDICES):
            excluded.append(index)
            skipped[index] = "its jobs would act on other systems; name it in indices to restore it"
        elif why := "" if named else _skip_reason(name, conflicts, protect_plugins=protect_plugins):
            excluded += [name, index]
            skipped[name] = why
        else:
            indices.append(index)
    # The server still resolves the patterns, because only it knows which data streams are system data streams.
    # Exclusions come last, where OpenSearch would move them anyway.
    included = [term for term in terms if not term.startswith("-") and term not in excluded]
    expression = [*included, *(f"-{name}" for name in dict.fromkeys(excluded))]
    return Selection(
        expression=",".join(expression) if indices else "-*",
        indices=tuple(indices),
        features=restored_features,
        skipped=skipped,
    )


def selects_everything(patterns: Sequence[str]) -> bool:
    """Whether the patterns select all indices, apart from exclusions."""
    return all(term == "*" or term.startswith("-") for term in _terms(patterns))


def is_selected(patterns: Sequence[str], name: str) -> bool:
    """Whether the patterns select an index or a data stream."""
    return in_scope(name, _terms(patterns))


def part_of(index: str, data_streams: Collection[str]) -> str:
    """Return the part of a snapshot that an index belongs to: its data stream if the snapshot has that, or itself."""
    stream = data_stream_of(index)
    return stream if stream is not None and stream in data_streams else index


def feature_part(feature: str) -> str:
    """Return the name of a feature state as a part."""
    return f"feature state {feature}"


def is_state(part: str) -> bool:
    """Whether a part is the global state or a feature state. The name of an index has no space."""
    return " " in part


def _terms(patterns: Sequence[str]) -> list[str]:
    """Split the patterns. A list that is empty or starts with an exclusion starts from all indices."""
    terms = ["*" if t == "_all" else t.removeprefix("+") for pattern in patterns for t in pattern.split(",") if t]
    return terms if terms and not terms[0].startswith("-") else ["*", *terms]


def _matches(term: str, name: str) -> bool:
    """Match as the server does: `*` is the only wildcard, and it includes hidden indices."""
    return re.fullmatch(".*".join(map(re.escape, term.removeprefix("-").split("*"))), name) is not None


def _matches_any(term: str, snapshot: SnapshotContents) -> bool:
    return term == "*" or any(_matches(term, name) for name in (*snapshot.indices, *snapshot.data_streams))


def _deciding_term(terms: Sequence[str], index: str, stream: str | None = None) -> str | None:
    """Return the last term that matches. A selected data stream is restored with all of its backing indices."""
    of_stream = _deciding_term(terms, stream) if stream else None
    if of_stream is not None and not of_stream.startswith("-"):
        return of_stream
    return next((t for t in reversed(terms) if t == of_stream or _matches(t, index)), None)


def _features(
    snapshot: SnapshotContents, live: Inventory, terms: Sequence[str], requested: Sequence[str], *, everything: bool
) -> tuple[str, ...]:
    """Return the requested feature states. By default, a restore of everything takes those that replace nothing."""
    if ALL_FEATURE_STATES in map(str.lower, requested):
        return tuple(name for name in snapshot.features if name in live.features)
    if requested:
        return tuple(dict.fromkeys(name for name in requested if name.lower() != NO_FEATURE_STATES))
    if not everything:
        return ()
    return tuple(
        name
        for name, indices in snapshot.features.items()
        if name in live.features
        and not live.features[name]
        and all(_deciding_term(terms, index) == "*" for index in indices)
    )


class _Conflicts:
    """The names that an internal index of the snapshot would conflict with."""

    def __init__(self, live: Inventory) -> None:
        opened = {name: index for name, index in live.indices.items() if not index.closed}
        self._names = {*opened, *map(data_stream_of, opened), *(a for index in opened.values() for a in index.aliases)}
        self._aliased = {_series(name) for name, index in opened.items() if index.aliases}

    def __contains__(self, name: str) -> bool:
        # A snapshot does not list its aliases. But .kibana_2 has the alias of a live .kibana_1, and an alias with two
        # write indices fails the restore.
        return name in self._names or _series(name) in self._aliased


def _series(name: str) -> str:
    """Return the name without its version, date and generation."""
    return name.rstrip("0123456789-_.")


def _skip_reason(name: str, conflicts: _Conflicts, *, protect_plugins: bool) -> str:
    if name == SECURITY_INDEX:
        return PROTECTED
    if name.startswith(INTERNAL_PREFIXES) and name in conflicts:
        return IN_CLUSTER
    return PROTECTED if protect_plugins and name.startswith(".") and not name.startswith(".kibana") else ""
