"""Executes maintenance calls: compaction, defragmentation, disarming alarms and PVC expansion."""

from __future__ import annotations

import logging
import time

from common.control.storage import GrowClaim
from common.kube.client import Client
from common.kube.objects import PersistentVolumeClaim
from common.kube.store import Store
from common.workload.pvc_expansion import expand_pvc
from etcd_operator.client.cluster import EtcdError, session
from etcd_operator.observation import calls
from etcd_operator.observation.cluster import Observation

log = logging.getLogger(__name__)


async def act_maintenance(
    call: calls.CareCall | GrowClaim, observed: Observation, client: Client, pvcs: Store[PersistentVolumeClaim]
) -> None:
    """Execute one call. Raises EtcdError if the member that it concerns has no running pod."""
    credentials = observed.credentials
    match call:
        case calls.Compact(revision=revision):
            async with session(_pod_address(observed, _leader_pod(observed)), credentials=credentials) as leader:
                await leader.compact(revision)
        case calls.Disarm(alarm=alarm):
            async with session(_pod_address(observed, _leader_pod(observed)), credentials=credentials) as leader:
                await leader.disarm(alarm)
        case calls.ConfirmNoVolume() | calls.ConfirmClaimsStay() | calls.ConfirmNothingLeft():
            return
        case GrowClaim(claim=name, uid=uid, size=size):
            await expand_pvc(client, pvcs, observed.key.namespace, name, uid, size)
        case calls.Defragment(pod=pod):
            began = time.monotonic()
            async with session(_pod_address(observed, pod), credentials=credentials) as member:
                await member.defragment()
            seconds = round(time.monotonic() - began, 2)
            log.info("Defragmented a member", extra={"pod": pod, "seconds_without_service": seconds})


def _leader_pod(observed: Observation) -> str:
    return observed.leader.pod if observed.leader is not None else ""


def _pod_address(observed: Observation, pod: str) -> str:
    found = observed.pod(pod)
    if found is None or not found.address:
        raise EtcdError(f"{pod or 'the leader'} has no running pod")
    return found.address
