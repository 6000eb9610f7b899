"""Adds a member through any voter that accepts it."""

from __future__ import annotations

from collections.abc import Sequence

from etcd_operator.client.cluster import UnhealthyClusterError, session
from etcd_operator.observation.live_import import SourceAddress


async def add_member(url: str, voters: Sequence[SourceAddress], *, learner: bool) -> None:
    """Ask the voters in order. Raises UnhealthyClusterError if all of them refuse.

    A voter judges by its own connections. After one failed request to a peer, it considers that peer disconnected until
    a new connection succeeds, which may be never while the existing ones work. Source: etcd, rafthttp, peerStatus.
    """
    for position, voter in enumerate(voters, 1):
        try:
            async with session(voter.host, voter.port, voter.credentials) as member:
                await (member.add_learner(url) if learner else member.add_voter(url))
        except UnhealthyClusterError:
            if position == len(voters):
                raise
        else:
            return
