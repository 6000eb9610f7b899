"""Queries all members for their status, the member list, KV hashes and the cluster version.

A CORRUPT alarm may not identify the corrupt member: before 3.5.5 the leader blames the other side, and a corrupt leader
may name no member (3.5.35). The members' KV hashes are compared instead, at a revision that cannot advance because the
alarm blocks writes.
"""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress

from msgspec import Struct
from msgspec.structs import replace

from common.sdk.certificates import HandshakeError
from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.api.versions import AUTH_LOG_CHANGED_IN, REPORTS_DOWNGRADE_SINCE, parse_version
from etcd_operator.client.cluster import EtcdError, Session, fetch_statuses, session
from etcd_operator.client.responses import MemberListEntry, MemberStatus
from etcd_operator.membership.observation import CORRUPT, Alarm, ClusterProtocol
from etcd_operator.tls.observation import Credentials

type Query[T] = Callable[[Session], Awaitable[T]]
KvHash = tuple[int, int]
"""The hash and the compact revision. Hashes are comparable only at the same compact revision."""


class ClusterReport(Struct, frozen=True):
    """The responses of one cluster's members."""

    answers: Mapping[str, MemberStatus] = {}
    """The status by pod name, for members of this cluster only."""
    foreign: tuple[str, ...] = ()
    """Pods that belong to another cluster."""
    denying: tuple[str, ...] = ()
    """Pods that denied the status request because the operator is not root."""
    cluster_id: int = 0
    listed: tuple[MemberListEntry, ...] = ()
    """The member list; empty without a quorum."""
    local_lists: Mapping[str, tuple[MemberListEntry, ...]] = {}
    """Each voter's local member list by pod name, queried only without a quorum."""
    alarms: tuple[Alarm, ...] = ()
    diverged_members: tuple[int, ...] | None = None
    """During a CORRUPT alarm, the members whose hash differs from the majority's; None if there is no majority."""
    majority_members: tuple[int, ...] = ()
    """During a CORRUPT alarm, the members of that majority."""
    protocol: ClusterProtocol = ClusterProtocol()
    handshake_errors: Mapping[str, HandshakeError] = {}
    """The failed TLS handshakes by pod name."""


async def query_cluster(
    addresses: Mapping[str, str],
    known_cluster: int = 0,
    port: int = CLIENT_PORT,
    credentials: Credentials | None = None,
    *,
    may_authenticate: bool = False,
) -> ClusterReport:
    """Query the members at these addresses, which are keyed by pod name, and read the member list.

    Without a `known_cluster` ID, the most common ID counts. A member before 3.5 logs the query for its auth status, so
    that query is made only if `may_authenticate` is set.
    """
    response = await fetch_statuses(addresses.values(), port, credentials)
    statuses = {pod: response[address] for pod, address in addresses.items() if address in response}
    denying = tuple(sorted(pod for pod, member_status in statuses.items() if member_status.denied))
    failed = {pod: answer.handshake_error for pod, answer in statuses.items() if answer.handshake_error is not None}
    statuses = {pod: answer for pod, answer in statuses.items() if not answer.denied and pod not in failed}
    if not statuses:
        return ClusterReport(denying=denying, handshake_errors=failed)
    ids = Counter(a.cluster_id for a in statuses.values())
    cluster = known_cluster or ids.most_common(1)[0][0]
    own = {pod: a for pod, a in statuses.items() if a.cluster_id == cluster}
    foreign = tuple(sorted(statuses.keys() - own.keys()))
    result = await _query_quorum(own, port, credentials, may_authenticate=may_authenticate)
    lists = {} if result.listed else await _ask_voters(own, port, credentials, lambda m: m.local_members())
    cluster_id = cluster if own else 0
    return replace(
        result,
        answers=own,
        local_lists=lists,
        foreign=foreign,
        denying=denying,
        cluster_id=cluster_id,
        handshake_errors=failed,
    )


async def _ask_voters[T](
    statuses: Mapping[str, MemberStatus], port: int, credentials: Credentials | None, ask: Query[T]
) -> dict[str, T]:
    """Return the answer of each voter that gives one."""

    async def query(member_status: MemberStatus) -> T | None:
        with suppress(EtcdError):
            async with session(member_status.address, port, credentials) as member:
                return await ask(member)
        return None

    voters = {pod: member_status for pod, member_status in statuses.items() if not member_status.learner}
    answers = await asyncio.gather(*map(query, voters.values()))
    return {pod: answer for pod, answer in zip(voters, answers, strict=True) if answer}


async def _query_quorum(
    statuses: Mapping[str, MemberStatus], port: int, credentials: Credentials | None, *, may_authenticate: bool
) -> ClusterReport:
    """Query the leader, or else a member that has a leader. Learners do not serve these requests."""
    led = [a for a in statuses.values() if a.leader_id and not a.learner]
    for member_status in sorted(led, key=lambda a: (a.cut_off, a.member_id != a.leader_id))[:2]:
        try:
            async with session(member_status.address, port, credentials) as member:
                # Status reports alarms only as free text.
                alarms = await member.alarms() if member_status.errors else ()
                listed = await member.members()
                diverged: tuple[int, ...] | None = None
                majority: tuple[int, ...] = ()
                if any(a.name == CORRUPT for a in alarms):
                    hashes = await fetch_kv_hashes(statuses, port, credentials)
                    voters = sum(not m.learner for m in listed)
                    diverged = diverged_members(hashes, voters)
                    majority = majority_members(hashes, voters)
                protocol = await query_protocol(member, member_status, may_authenticate=may_authenticate)
                return ClusterReport(
                    listed=listed,
                    alarms=alarms,
                    diverged_members=diverged,
                    majority_members=majority,
                    protocol=protocol,
                )
        except EtcdError:
            continue
    return ClusterReport()


def majority_members(hashes: Mapping[int, KvHash], voters: int) -> tuple[int, ...]:
    """Return the members that share a hash and are a majority of all voters, if there are such members."""
    found = Counter(hashes.values()).most_common(1)
    if not found or found[0][1] < voters // 2 + 1:
        return ()
    return tuple(sorted(i for i, h in hashes.items() if h == found[0][0]))


def diverged_members(hashes: Mapping[int, KvHash], voters: int) -> tuple[int, ...] | None:
    """Return the members whose hash differs from the majority's, or None if there is no majority."""
    majority = majority_members(hashes, voters)
    if not majority:
        return None
    agreed = hashes[majority[0]]
    return tuple(sorted(i for i, h in hashes.items() if h[1] == agreed[1] and h[0] != agreed[0]))


async def fetch_kv_hashes(
    statuses: Mapping[str, MemberStatus], port: int, credentials: Credentials | None
) -> dict[int, KvHash]:
    """Return the KV hash of each responding voter, by member ID."""
    revision = min((a.revision for a in statuses.values() if not a.learner), default=0)
    hashes = await _ask_voters(statuses, port, credentials, lambda member: member.hash_kv(revision))
    return {statuses[pod].member_id: found for pod, found in hashes.items()}


async def query_protocol(member: Session, member_status: MemberStatus, *, may_authenticate: bool) -> ClusterProtocol:
    """Return the cluster version and downgrade state, or an empty result if the member does not report them.

    During an upgrade the cluster version advances at most four seconds after the last member starts. After that, only a
    downgrade can lower it.
    """
    version = parse_version(member_status.version)
    if version is None:
        return ClusterProtocol()
    try:
        if version.line < AUTH_LOG_CHANGED_IN:
            return ClusterProtocol(authenticates=may_authenticate and await member.auth_enabled())
        for line in (version.line, (version.major, version.minor - 1)):
            is_current, downgrading = await member.probe_cluster_version(line)
            if not is_current:
                continue
            if version.line < REPORTS_DOWNGRADE_SINCE:
                return ClusterProtocol(line, line if downgrading else None)
            target = parse_version(member_status.downgrade_to)
            return ClusterProtocol(line, target.line if target is not None and downgrading else None)
    except EtcdError:
        pass
    return ClusterProtocol()
