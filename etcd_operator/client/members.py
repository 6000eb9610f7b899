"""Queries all members for their status, the member list, KV hashes and the cluster version.

Whose data differs: a vote of the members' own hashes. etcd's alarm does not always name the right member: before 3.5.5
the leader blames the other one, and a leader that is itself corrupt may leave it open whose it is (seen with 3.5.35).
So while CORRUPT is raised the members are asked for the hash of all keys at one revision; it cannot move, since nothing
is written meanwhile.
"""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Iterable, Mapping

import msgspec
from msgspec import Struct

from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.api.versions import AUTH_LOG_CHANGED_IN, REPORTS_DOWNGRADE_SINCE, parse_version
from etcd_operator.client.cluster import EtcdError, MemberListEntry, MemberStatus, Session, fetch_statuses, session
from etcd_operator.observation.members import CORRUPT, Alarm, ClusterProtocol
from etcd_operator.observation.tls import Credentials

KvHash = tuple[int, int]
"""Hash, and the revision that the history was compacted at: only hashes of one compaction can be compared."""


class ClusterReport(Struct, frozen=True):
    """What the members of one cluster said at one moment."""

    answers: Mapping[str, MemberStatus] = {}
    """By pod; those of the cluster only."""
    foreign: tuple[str, ...] = ()
    """Pods that belong to another cluster."""
    denying: tuple[str, ...] = ()
    """Pods whose members are there, and tell only root how they are."""
    cluster_id: int = 0
    listed: tuple[MemberListEntry, ...] = ()
    """The member list; empty where no quorum answered."""
    local_lists: Mapping[str, tuple[MemberListEntry, ...]] = {}
    """By pod: the list as each member that votes has it; asked for only where no quorum answered."""
    alarms: tuple[Alarm, ...] = ()
    outvoted: tuple[int, ...] | None = None
    """While CORRUPT is raised: whose data differs from a majority's; None where there is none."""
    alike: tuple[int, ...] = ()
    """While CORRUPT is raised: that majority."""
    protocol: ClusterProtocol = ClusterProtocol()


async def query_cluster(
    addresses: Mapping[str, str],
    known_cluster: int = 0,
    port: int = CLIENT_PORT,
    credentials: Credentials | None = None,
    *,
    may_authenticate: bool = False,
) -> ClusterReport:
    """Ask the members at these addresses (by pod), and one of them for the member list.

    Which cluster it is, the record knows; before there is one the most common answer counts. Whether a member before
    3.5 authenticates is only asked where it `may_authenticate` and that matters: it logs the question.
    """
    response = await fetch_statuses(addresses.values(), port, credentials)
    statuses = {pod: response[address] for pod, address in addresses.items() if address in response}
    denying = tuple(sorted(pod for pod, member_status in statuses.items() if member_status.denied))
    statuses = {pod: member_status for pod, member_status in statuses.items() if not member_status.denied}
    if not statuses:
        return ClusterReport(denying=denying)
    ids = Counter(a.cluster_id for a in statuses.values())
    cluster = known_cluster or ids.most_common(1)[0][0]
    own = {pod: a for pod, a in statuses.items() if a.cluster_id == cluster}
    foreign = tuple(sorted(statuses.keys() - own.keys()))
    result = await _query_quorum(own, port, credentials, may_authenticate=may_authenticate)
    lists = {} if result.listed else await _local_member_lists(own, port, credentials)
    cluster_id = cluster if own else 0
    return msgspec.structs.replace(
        result, answers=own, local_lists=lists, foreign=foreign, denying=denying, cluster_id=cluster_id
    )


async def _local_member_lists(
    statuses: Mapping[str, MemberStatus], port: int, credentials: Credentials | None
) -> dict[str, tuple[MemberListEntry, ...]]:
    """Of each voter that answers. Who says nothing is left out."""

    async def asked(member_status: MemberStatus) -> tuple[MemberListEntry, ...]:
        try:
            async with session(member_status.address, port, credentials) as member:
                return await member.local_members()
        except EtcdError:
            return ()

    voters = {pod: member_status for pod, member_status in statuses.items() if not member_status.learner}
    lists = await asyncio.gather(*map(asked, voters.values()))
    return {pod: listed for pod, listed in zip(voters, lists, strict=True) if listed}


async def _query_quorum(
    statuses: Mapping[str, MemberStatus], port: int, credentials: Credentials | None, *, may_authenticate: bool
) -> ClusterReport:
    """What the quorum says: from the leader, else from another member that knows one. Learners do not serve this."""
    led = [a for a in statuses.values() if a.leader_id and not a.learner]
    for member_status in sorted(led, key=lambda a: a.member_id != a.leader_id)[:2]:
        try:
            async with session(member_status.address, port, credentials) as member:
                # Status only says that something is wrong, and whose alarm it is in a text for people.
                alarms = await member.alarms() if member_status.errors else ()
                listed = await member.members()
                odd: tuple[int, ...] | None = None
                majority: tuple[int, ...] = ()
                if any(a.name == CORRUPT for a in alarms):
                    hashes = await fetch_kv_hashes(statuses.values(), port, credentials)
                    voters = sum(not m.learner for m in listed)
                    odd, majority = diverged_members(hashes, voters), majority_members(hashes, voters)
                protocol = await query_protocol(member, member_status, may_authenticate=may_authenticate)
                return ClusterReport(listed=listed, alarms=alarms, outvoted=odd, alike=majority, protocol=protocol)
        except EtcdError:
            continue
    return ClusterReport()


def majority_members(hashes: Mapping[int, KvHash], voters: int) -> tuple[int, ...]:
    """The members whose data is the same and who are a majority of all voters; none where there is no majority."""
    found = Counter(hashes.values()).most_common(1)
    if not found or found[0][1] < voters // 2 + 1:
        return ()
    return tuple(sorted(i for i, h in hashes.items() if h == found[0][0]))


def diverged_members(hashes: Mapping[int, KvHash], voters: int) -> tuple[int, ...] | None:
    """The members whose data differs from that of a majority of all voters; None where there is no such majority."""
    majority = majority_members(hashes, voters)
    if not majority:
        return None
    agreed = hashes[majority[0]]
    return tuple(sorted(i for i, h in hashes.items() if h[1] == agreed[1] and h[0] != agreed[0]))


async def fetch_kv_hashes(
    statuses: Iterable[MemberStatus], port: int, credentials: Credentials | None
) -> dict[int, KvHash]:
    """Ask all voters at once, by ID. Who does not answer has no vote."""
    voters = [a for a in statuses if not a.learner]
    revision = min((a.revision for a in voters), default=0)
    response = await asyncio.gather(*(_fetch_kv_hash(a, revision, port, credentials) for a in voters))
    return {a.member_id: h for a, h in zip(voters, response, strict=True) if h is not None}


async def _fetch_kv_hash(
    member_status: MemberStatus, revision: int, port: int, credentials: Credentials | None
) -> KvHash | None:
    try:
        async with session(member_status.address, port, credentials) as member:
            return await member.hash_kv(revision)
    except EtcdError:
        return None


async def query_protocol(member: Session, member_status: MemberStatus, *, may_authenticate: bool) -> ClusterProtocol:
    """What one member knows of it; nothing where it does not answer, or may not be asked.

    While an upgrade is under way the members speak the older minor, and the last one moves them to the newer at most
    four seconds after it came up: from then on there is no way back but a downgrade.
    """
    version = parse_version(member_status.version)
    if version is None:
        return ClusterProtocol()
    try:
        if version.line < AUTH_LOG_CHANGED_IN:
            return ClusterProtocol(authenticates=may_authenticate and await member.auth_enabled())
        for line in (version.line, (version.major, version.minor - 1)):
            speaks, downgrading = await member.probe_cluster_version(line)
            if not speaks:
                continue
            if (
                version.line < REPORTS_DOWNGRADE_SINCE
            ):  # it says that there is one, and can itself only be where it leads
                return ClusterProtocol(line, line if downgrading else None)
            target = parse_version(member_status.downgrade_to)
            return ClusterProtocol(line, target.line if target is not None and downgrading else None)
    except EtcdError:
        pass
    return ClusterProtocol()
