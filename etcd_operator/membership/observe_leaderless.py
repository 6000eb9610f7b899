"""Observes members that have no leader and do not answer on their client port.

etcd serves clients only once it has seen a quorum since it started, and it needs a quorum to issue a token. A rebuild
still has to know how much data each survivor has, which the metrics and the peer API report.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress

import msgspec
from msgspec import Struct, field
from msgspec.structs import replace

from etcd_operator.api.ports import METRICS_PORT, PEER_PORT
from etcd_operator.client.cluster import READ_TIMEOUT_SECONDS
from etcd_operator.client.http import http_get
from etcd_operator.client.members import ClusterReport
from etcd_operator.client.responses import MemberListEntry, MemberStatus
from etcd_operator.membership.observe_metrics import read_metrics
from etcd_operator.tls.observation import PeerCredentials

MAX_LIST_BYTES = 1 << 20
REPLAY_CHECK_SECONDS = 1.0
"""How long a member's applied index must stay the same for its log to count as replayed."""


class _Peer(Struct):
    id: int
    peer_urls: tuple[str, ...] = field(default=(), name="peerURLs")
    client_urls: tuple[str, ...] = field(default=(), name="clientURLs")
    learner: bool = field(default=False, name="isLearner")


async def with_leaderless_members(
    report: ClusterReport,
    running: Mapping[str, str],
    known_cluster: int,
    peer_credentials: Callable[[], Awaitable[PeerCredentials]],
) -> ClusterReport:
    """Without a quorum, add the members of the known cluster that did not answer. `running` has addresses by pod.

    If no cluster is known, the members count only if they all belong to the same one.
    """
    silent = [pod for pod in running if pod not in report.answers and pod not in report.foreign]
    if not silent or report.listed or report.denying:
        return report
    credentials = await peer_credentials()
    results = await asyncio.gather(*(read_leaderless(running[pod], credentials) for pod in silent))
    clusters = {found[0].cluster_id for found in results if found is not None}
    cluster = known_cluster or report.cluster_id or (clusters.pop() if len(clusters) == 1 else 0)
    answers = dict(report.answers)
    lists = dict(report.local_lists)
    for pod, found in zip(silent, results, strict=True):
        if found is not None and found[0].cluster_id == cluster:
            answers[pod], lists[pod] = found
    return replace(report, answers=answers, local_lists=lists, cluster_id=cluster if answers else 0)


async def read_leaderless(
    address: str, credentials: PeerCredentials, metrics_port: int = METRICS_PORT, peer_port: int = PEER_PORT
) -> tuple[MemberStatus, tuple[MemberListEntry, ...]] | None:
    """Return the member's status and its own member list, or None if it has a leader or does not respond.

    A member counts as not responding if it would understate its data: while it replays its log, or if it is too old to
    report its revision.
    """
    first = await read_metrics(address, metrics_port)
    if first is None or first.has_leader or not (first.applied_index and first.revision):
        return None
    listed = await _read_member_list(address, peer_port, credentials)
    if listed is None:
        return None
    await asyncio.sleep(REPLAY_CHECK_SECONDS)
    metrics = await read_metrics(address, metrics_port)
    if metrics is None or metrics.has_leader or (metrics.id, metrics.applied_index) != (first.id, first.applied_index):
        return None
    cluster_id, peers = listed
    status = MemberStatus(
        address=address,
        member_id=metrics.id,
        cluster_id=cluster_id,
        leader_id=0,
        version=metrics.version,
        raft_index=metrics.applied_index,
        revision=metrics.revision,
        learner=any(peer.learner for peer in peers if peer.id == metrics.id),
    )
    return status, tuple(MemberListEntry(p.id, p.peer_urls, p.learner, bool(p.client_urls)) for p in peers)


async def _read_member_list(address: str, port: int, credentials: PeerCredentials) -> tuple[int, list[_Peer]] | None:
    """Return the cluster ID and the members from the peer API."""
    for each in credentials:
        response = await http_get(
            address, port, "/members", seconds=READ_TIMEOUT_SECONDS, max_bytes=MAX_LIST_BYTES, credentials=each
        )
        if response is not None:
            with suppress(ValueError, msgspec.DecodeError):
                cluster_id = int(response.headers.get("X-Etcd-Cluster-ID", ""), 16)
                return cluster_id, msgspec.json.decode(response.body, type=list[_Peer])
    return None
