"""Executes maintenance calls: compaction, defragmentation, disarming alarms and hash checks."""

from __future__ import annotations

import asyncio
import logging
import time

from common.sdk import Conflict
from etcd_operator.client.cluster import EtcdError, session
from etcd_operator.cluster import calls
from etcd_operator.cluster.observation import Observation

log = logging.getLogger(__name__)


async def act_maintenance(call: calls.MaintenanceCall, observed: Observation) -> None:
    """Execute one call. Raises EtcdError if the member that it concerns has no running pod."""
    credentials = observed.credentials
    leader_pod = observed.leader.pod if observed.leader is not None else ""
    match call:
        case calls.Compact(revision=revision):
            async with session(_pod_address(observed, leader_pod), credentials=credentials) as leader:
                await leader.compact(revision)
        case calls.DisarmAlarm(alarm=alarm):
            async with session(_pod_address(observed, leader_pod), credentials=credentials) as leader:
                await leader.disarm(alarm)
        case calls.ConfirmNoVolume() | calls.ConfirmClaimsNotDeleted() | calls.ConfirmNoEarlierCluster():
            return
        case calls.VerifyCopies():
            await _compare_hashes(observed)
        case calls.Defragment(pod=pod):
            began = time.monotonic()
            async with session(_pod_address(observed, pod), credentials=credentials) as member:
                await member.defragment()
            seconds = round(time.monotonic() - began, 2)
            log.info("Defragmented a member", extra={"pod": pod, "seconds_without_service": seconds})


async def _compare_hashes(observed: Observation) -> None:
    """Raise EtcdError unless all voters have the same keys and history up to a common revision."""
    revision = min(member.revision for member in observed.own_voters)

    async def hash_of(pod: str) -> tuple[int, int]:
        async with session(_pod_address(observed, pod), credentials=observed.credentials) as member:
            return await member.hash_kv(revision)

    pods = [member.pod for member in observed.own_voters]
    hashes = await asyncio.gather(*map(hash_of, pods))
    if len({compacted for _, compacted in hashes}) > 1:
        raise Conflict(409, "Unmet", "the members are being compacted, so their hashes cannot be compared")
    if len(set(hashes)) > 1:
        found = ", ".join(f"{pod} has {hash_:x}" for pod, (hash_, _) in zip(pods, hashes, strict=True))
        raise EtcdError(f"No volume is replaced, because the members' hashes differ at revision {revision}: {found}")


def _pod_address(observed: Observation, pod: str) -> str:
    found = observed.pod(pod)
    if found is None or not found.address:
        raise EtcdError(f"{pod or 'the leader'} has no running pod")
    return found.address
