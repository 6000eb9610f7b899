"""Carrying out the calls of care."""

from __future__ import annotations

import logging
import time

from common.kube.client import Client
from common.kube.objects import Claim
from common.kube.store import Store
from common.workload.volumes import ask_for_more
from etcd_operator.care.calls import (
    CareCall,
    Compact,
    ConfirmClaimsStay,
    ConfirmNothingLeft,
    ConfirmNoVolume,
    Defragment,
    Disarm,
    GrowClaim,
)
from etcd_operator.client import Unanswered, session
from etcd_operator.observation import Observation

log = logging.getLogger(__name__)


async def carry_out(call: CareCall, seen: Observation, client: Client, claims: Store[Claim]) -> None:
    """Make one call, at the member that it concerns. Raises Unanswered where it has no pod to ask."""
    credentials = seen.credentials
    match call:
        case Compact(revision=revision):
            async with session(_address(seen, _leader(seen)), credentials=credentials) as leader:
                await leader.compact(revision)
        case Disarm(alarm=alarm):
            async with session(_address(seen, _leader(seen)), credentials=credentials) as leader:
                await leader.disarm(alarm)
        case ConfirmNoVolume() | ConfirmClaimsStay() | ConfirmNothingLeft():
            return
        case GrowClaim(claim=name, uid=uid, size=size):
            await ask_for_more(client, claims, seen.key.namespace, name, uid, size)
        case Defragment(pod=pod):
            began = time.monotonic()
            async with session(_address(seen, pod), credentials=credentials) as member:
                await member.defragment()
            seconds = round(time.monotonic() - began, 2)
            log.info("A member was defragmented", extra={"pod": pod, "seconds_without_service": seconds})


def _leader(seen: Observation) -> str:
    return seen.leader.pod if seen.leader is not None else ""


def _address(seen: Observation, pod: str) -> str:
    found = seen.pod(pod)
    if found is None or not found.address:
        raise Unanswered(f"{pod or 'the leader'} has no pod")
    return found.address
