"""Tracks v2 API requests in the Raft log, which later minors cannot read.

They exist even if no client uses that API. Until 3.4.28 each `/health` probe writes one, on which 3.6 panics ("detected
disallowed v2 WAL"). Until 3.5 each new member publishes itself with one, on which 3.7 panics ("unmarshal should never
fail"). A member replays its log from the last Raft snapshot, taken every 100,000 entries (3.5) or 10,000 (3.6), so an
idle cluster keeps these requests for years. Source: etcdserver/apply_v2.go.

Before an upgrade, the log is therefore advanced until every member has a later snapshot. A cluster upgraded from 3.4
runs 3.5 with frequent snapshots.
"""

from __future__ import annotations

from msgspec.structs import replace

from etcd_operator.api.v1 import EtcdOptions
from etcd_operator.api.versions import (
    NO_V2_WRITES_SINCE,
    V2_LOG_UNREADABLE_SINCE,
    V2_STORE_REMOVED_IN,
    MinorVersion,
    Version,
)
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.state import V2_LOG_STILL_WRITTEN, ClusterRecord

FREQUENT_SNAPSHOT_COUNT = 1000
"""The snapshot count of 3.5 in a cluster that was upgraded from 3.4."""
DEFAULT_SNAPSHOT_COUNT = 10_000
"""The default snapshot count of 3.6."""
MARGIN_ENTRIES = 500
"""Extra entries that cover the batch in which a snapshot becomes due, and the time to write it."""


def last_v2_entry(observed: Observation) -> int | None:
    """Return the Raft index below which the log may hold v2 requests, or None if it holds none."""
    before = observed.record.v2_log if observed.record is not None else None
    versions = observed.versions()
    if any(v.line < NO_V2_WRITES_SINCE for v in versions):
        return V2_LOG_STILL_WRITTEN
    whole = bool(versions) and all(m.alive for m in observed.members)
    oldest = min(versions).line if whole else None
    if before is None and _just_upgraded_from_3_5(observed, oldest):
        before = V2_LOG_STILL_WRITTEN
    if oldest is None or observed.leader is None:
        return before
    if oldest >= V2_LOG_UNREADABLE_SINCE:
        return None
    return observed.leader.raft_index if before == V2_LOG_STILL_WRITTEN else before


def _just_upgraded_from_3_5(observed: Observation, oldest: MinorVersion | None) -> bool:
    """Whether the cluster version reached 3.6 since the record was written, which is observed only once.

    `oldest` is known only if all members respond, because an absent one may return at 3.5 and write v2 requests again.
    """
    cluster_minor = observed.record.line if observed.record is not None else None
    agreed = observed.reported_minor is not None and observed.reported_minor >= V2_STORE_REMOVED_IN
    was_older = cluster_minor is not None and cluster_minor < V2_STORE_REMOVED_IN
    return was_older and (agreed or oldest == V2_STORE_REMOVED_IN)


def with_frequent_snapshots(version: Version, options: EtcdOptions, record: ClusterRecord) -> EtcdOptions:
    """Return the user's options, with frequent Raft snapshots while the log holds entries from 3.4."""
    if record.v2_log is None or version.line != NO_V2_WRITES_SINCE:
        return options
    snapshot_count = min(options.snapshot_count or FREQUENT_SNAPSHOT_COUNT, FREQUENT_SNAPSHOT_COUNT)
    return replace(options, snapshot_count=snapshot_count)


def v2_free_index(observed: Observation, oldest: Version) -> int:
    """Return the Raft index at which every member has a snapshot after the last v2 request; 0 if there is none."""
    last = last_v2_entry(observed)
    if last is None:
        return 0
    apart = observed.spec.etcd.snapshot_count or DEFAULT_SNAPSHOT_COUNT
    return last + MARGIN_ENTRIES + (min(apart, FREQUENT_SNAPSHOT_COUNT) if oldest.line == NO_V2_WRITES_SINCE else apart)
