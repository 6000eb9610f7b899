"""Requests of the v2 API in the raft log, which the next minors cannot read.

Nobody has to have used that API. Until 3.4.28 each probe of `/health` is such a request, and 3.6 panics on one
("detected disallowed v2 WAL"); until 3.5 each member of a new cluster makes itself known by one, and 3.7 panics on any
("unmarshal should never fail"). A member reads its log from its last raft snapshot on, and takes one every 100,000
entries (3.5) or 10,000 (3.6): a quiet cluster carries the old requests along for years, into the minor that ends on
them. Seen with 3.4.23 -> 3.5.35 -> 3.6.16, and with 3.5.35 -> 3.6.16 -> 3.7.3 (etcdserver/apply_v2.go).

So the log is turned on until each member has taken a snapshot behind them, before the first one goes; and what comes
from 3.4 runs 3.5 with raft snapshots close together.
"""

from __future__ import annotations

import msgspec

from etcd_operator.api.v1 import EtcdOptions
from etcd_operator.api.versions import (
    NO_V2_WRITES_SINCE,
    V2_LOG_UNREADABLE_SINCE,
    V2_STORE_REMOVED_IN,
    MinorVersion,
    Version,
)
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.state import V2_LOG_STILL_WRITTEN, ClusterRecord

FREQUENT_SNAPSHOT_COUNT = 1000
"""Entries between raft snapshots of 3.5 where the cluster comes from 3.4."""
DEFAULT_SNAPSHOT_COUNT = 10_000
"""Entries between raft snapshots of 3.6, as etcd has it."""
MARGIN_ENTRIES = 500
"""Entries more, for the batch in which a snapshot falls due, and for the moment until it is written."""


def last_v2_entry(observed: Observation) -> int | None:
    """The raft index below which the log may hold such requests, for the record; None where it holds none."""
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
    """The members speak 3.6 since the record was written.

    That is seen once: the record will say 3.6 from now on, even where a member is away and its log cannot be asked.
    `slowest` is known only where nobody is away: who is may come back at 3.5, and write such requests again.
    """
    cluster_minor = observed.record.line if observed.record is not None else None
    agreed = observed.reported_minor is not None and observed.reported_minor >= V2_STORE_REMOVED_IN
    return (
        cluster_minor is not None and cluster_minor < V2_STORE_REMOVED_IN and (agreed or oldest == V2_STORE_REMOVED_IN)
    )


def with_frequent_snapshots(version: Version, options: EtcdOptions, record: ClusterRecord) -> EtcdOptions:
    """The user's options, with raft snapshots close together where the log of 3.4 has to be got rid of."""
    if record.v2_log is None or version.line != NO_V2_WRITES_SINCE:
        return options
    return msgspec.structs.replace(
        options, snapshot_count=min(options.snapshot_count or FREQUENT_SNAPSHOT_COUNT, FREQUENT_SNAPSHOT_COUNT)
    )


def v2_free_index(observed: Observation, oldest: Version) -> int:
    """The raft index from which on each member has taken a snapshot after the last such request; 0 for none."""
    last = last_v2_entry(observed)
    if last is None:
        return 0
    apart = observed.spec.etcd.snapshot_count or DEFAULT_SNAPSHOT_COUNT
    return last + MARGIN_ENTRIES + (min(apart, FREQUENT_SNAPSHOT_COUNT) if oldest.line == NO_V2_WRITES_SINCE else apart)
