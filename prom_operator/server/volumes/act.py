"""Execute the calls of a volume move. A check raises Conflict, which skips the steps after it."""

from __future__ import annotations

from msgspec import Struct, field

from common.sdk import POD, PVC, STATEFUL_SET, Client, Conflict, Object, World
from common.sdk.operations import PodConstraints
from common.sdk.workload import APPLICATION_LABEL, MANAGED_BY_LABEL
from prom_operator.server import calls, names
from prom_operator.server.full_disks.observation import ROOM_APPLICATION
from prom_operator.server.volumes import move_observation

_JOB_APPLICATIONS = (
    names.SNAPSHOT_APPLICATION,
    names.RESTORE_APPLICATION,
    move_observation.APPLICATION,
    ROOM_APPLICATION,
)
_NO_UID = "00000000-0000-0000-0000-000000000000"


class _PodStatus(Struct):
    phase: str = ""
    host_ip: str = field(default="", name="hostIP")


class _Pod(PodConstraints, kw_only=True):
    status: _PodStatus = field(default_factory=_PodStatus)

    @property
    def is_own_job(self) -> bool:
        labels = self.metadata.labels
        return labels.get(MANAGED_BY_LABEL) == names.OPERATOR and labels.get(APPLICATION_LABEL) in _JOB_APPLICATIONS

    @property
    def finished(self) -> bool:
        return self.status.phase in ("Succeeded", "Failed")


async def act_on_move(call: calls.MoveCall, namespace: str, world: World, client: Client) -> None:
    """Execute one call."""
    match call:
        case calls.CreateMoveClaim(claim=pvc):
            # This matches no PVC. It fails now, while the pod still runs, if the operator may not delete PVCs.
            await client.delete(PVC, namespace, pvc["metadata"]["name"], uid=_NO_UID)
            world.remember(PVC, await client.create(pvc))
        case calls.RecordMove(claim=name, resource_version=version, record=record):
            patch = {
                "metadata": {"resourceVersion": version, "annotations": {move_observation.RECORD_ANNOTATION: record}}
            }
            world.remember(PVC, await client.merge_patch(PVC, namespace, name, patch))
        case calls.ConfirmClaim():
            await _confirm_pvc(call, namespace, client)
        case calls.ConfirmUnused():
            await _confirm_unused(call, namespace, client)
        case calls.ReleaseClaim(claim=name):
            for pod in await _pods_using(name, namespace, client):
                if pod.is_own_job and pod.finished:
                    await client.delete(POD, namespace, pod.metadata.name, uid=pod.metadata.uid)


async def _confirm_pvc(call: calls.ConfirmClaim, namespace: str, client: Client) -> None:
    live = await client.get_as(PVC, namespace, call.claim, Object)
    if live is None or live.metadata.uid != call.uid or live.metadata.deletion_timestamp is not None:
        raise Conflict(409, "Changed", f"PVC {call.claim} was deleted")
    if call.record and live.metadata.annotations.get(move_observation.RECORD_ANNOTATION) != call.record:
        raise Conflict(409, "Changed", f"The move that PVC {call.claim} records is in another phase")


async def _confirm_unused(call: calls.ConfirmUnused, namespace: str, client: Client) -> None:
    if call.stateful_set and await client.get(STATEFUL_SET, namespace, call.stateful_set) is not None:
        raise Conflict(409, "Changed", f"StatefulSet {call.stateful_set} exists again")
    for pod in await _pods_using(call.claim, namespace, client):
        # The pod of a scheduled snapshot gets no node until the replica is back.
        idle = pod.is_own_job and (pod.finished or not pod.status.host_ip)
        if not idle and pod.metadata.name != call.except_pod:
            advice = "The move waits for it" if pod.is_own_job else "Delete it to let the move continue"
            raise Conflict(409, "Changed", f"Pod {pod.metadata.name} uses PVC {call.claim}. {advice}")


async def _pods_using(pvc: str, namespace: str, client: Client) -> list[_Pod]:
    pods, _ = await client.list_(POD, namespace, _Pod)
    return [pod for pod in pods if pvc in pod.pvcs]
