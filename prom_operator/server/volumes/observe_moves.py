"""Observe the volume moves of a server: the edit that starts one, the staging PVC and the Jobs."""

from __future__ import annotations

import msgspec
from msgspec.structs import replace

from common.sdk import POD, PVC, CustomResource, Key, PersistentVolumeClaim, World
from common.sdk.control import spec_before_edit, stored_spec
from common.sdk.volumes import observe_pvc, was_shrinking_refused
from prom_operator.server.observation import Workload, pvc_template
from prom_operator.server.volumes import move_observation
from prom_operator.server.volumes.move_observation import MoveRecord, ReplicaMove
from prom_operator.server.volumes.observe_jobs import observe_jobs


def observe_moves(observed: Workload, resource: CustomResource, world: World) -> Workload:
    """Add the moves to the observation. The PVCs that a move deletes do not count as Terminating."""
    key = observed.key
    pvcs: list[PersistentVolumeClaim] = world.owned(key, PVC)
    move = observe_move(key, world)
    replaced = () if move is None else (move.staging.name, move.record.pvc if move.record.phase == "Copied" else "")
    before = spec_before_edit(resource) or resource.spec
    template = pvc_template(before.storage, observed.names.database_volume(key.name))
    return replace(
        observed,
        move=move,
        move_jobs=observe_jobs(key, world, move_observation.APPLICATION, with_pods=move is not None),
        owned_claims=tuple(observe_pvc(pvc) for pvc in pvcs if pvc.metadata.deletion_timestamp is None),
        terminating_claims=tuple(name for name in observed.terminating_claims if name not in replaced),
        accepted_pvc_template=template if stored_spec(resource) else None,
        shrinking_refused=was_shrinking_refused(resource),
    )


def observe_move(key: Key, world: World) -> ReplicaMove | None:
    """Return the move that is in progress."""
    return next(filter(None, (_observe_move(pvc, world) for pvc in world.owned(key, PVC))), None)


def _observe_move(staging: PersistentVolumeClaim, world: World) -> ReplicaMove | None:
    meta = staging.metadata
    try:
        record = msgspec.json.decode(meta.annotations[move_observation.RECORD_ANNOTATION], type=MoveRecord)
    except KeyError, msgspec.MsgspecError:
        return None
    if meta.name != move_observation.staging_name(record.pvc):
        return None
    current = world.store(PVC).get(meta.namespace, record.pvc)
    pod = world.store(POD).get(meta.namespace, record.pod)
    return ReplicaMove(
        record=record,
        staging=observe_pvc(staging),
        current=None if current is None else observe_pvc(current),
        origin="" if current is None else current.metadata.annotations.get(move_observation.ORIGIN_ANNOTATION, ""),
        pod_uid="" if pod is None else pod.metadata.uid,
        pod_terminating=pod is not None and pod.metadata.deletion_timestamp is not None,
    )
