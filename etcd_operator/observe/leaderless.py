"""Observes a member that asks for a token while there is no quorum to issue one.

A rebuild has to know how much data each survivor has. The metrics and the peer API tell without a login.
"""

from __future__ import annotations

import asyncio
from collections.abc import Mapping

import msgspec
from msgspec import Struct, field

from etcd_operator.api.ports import CLIENT_PORT, METRICS_PORT, PEER_PORT
from etcd_operator.client.cluster import READ_TIMEOUT_SECONDS, MemberListEntry, MemberStatus, fetch_statuses
from etcd_operator.client.http import http_get
from etcd_operator.client.members import ClusterReport
from etcd_operator.observation.login import PasswordCredentials
from etcd_operator.observation.tls import Credentials
from etcd_operator.observe.member_metrics import read_metrics

MAX_LIST_BYTES = 1 << 20


class _Peer(Struct):
    id: int
    peer_urls: tuple[str, ...] = field(default=(), name="peerURLs")
    client_urls: tuple[str, ...] = field(default=(), name="clientURLs")
    learner: bool = field(default=False, name="isLearner")


async def with_leaderless_members(
    report: ClusterReport, running: Mapping[str, str], known_cluster: int, credentials: Credentials | None
) -> ClusterReport:
    """Add the members of the known cluster that only lack a token. `running` has the addresses by pod.

    A member that does not even ask for a token may still be replaying its log, and would understate its data.
    """
    if not isinstance(credentials, PasswordCredentials) or not known_cluster or report.listed or report.denying:
        return report
    silent = {pod: address for pod, address in running.items() if pod not in report.answers}
    anonymous = await fetch_statuses(silent.values(), CLIENT_PORT, credentials.without_login())
    asking = [pod for pod, address in silent.items() if address in anonymous and anonymous[address].denied]
    answers, lists = dict(report.answers), dict(report.local_lists)
    for pod, found in zip(asking, await asyncio.gather(*(read_leaderless(silent[p]) for p in asking)), strict=True):
        if found is not None and found[0].cluster_id == known_cluster:
            answers[pod], lists[pod] = found
    return msgspec.structs.replace(
        report, answers=answers, local_lists=lists, cluster_id=known_cluster if answers else 0
    )


async def read_leaderless(
    address: str, metrics_port: int = METRICS_PORT, peer_port: int = PEER_PORT
) -> tuple[MemberStatus, tuple[MemberListEntry, ...]] | None:
    """Return the member's status and its own member list. None if it has a leader, or its peer port uses TLS."""
    metrics = await read_metrics(address, metrics_port)
    if metrics is None or metrics.has_leader:
        return None
    response = await http_get(address, peer_port, "/members", seconds=READ_TIMEOUT_SECONDS, max_bytes=MAX_LIST_BYTES)
    if response is None:
        return None
    try:
        cluster_id = int(response.headers.get("X-Etcd-Cluster-ID", ""), 16)
        peers = msgspec.json.decode(response.body, type=list[_Peer])
    except (ValueError, msgspec.DecodeError):
        return None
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
