"""Expand PVCs, validate their size, decide which to replace, and keep a pod running while its PVC is Terminating.

Kubernetes deletes such a PVC as soon as its pod is gone, and replicas do not copy data from each other.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from msgspec.structs import replace

from common.control.objects.storage import await_expansion, expansion_unsupported, start_expansion
from common.operations.moves import next_move, resumed_move
from common.sdk import POD, STATEFUL_SET, Apply, Delete, Manifest, Plan, Reason, Refused, Step
from common.workload.manifests import json_digest
from common.workload.move_record import Move, VolumeSpec, recorded_moves
from prom_operator.server.names import TEMPLATE_ANNOTATION
from prom_operator.server.observation.calls import (
    ConfirmClaims,
    PatchAdoptedStatefulSet,
    PauseRollout,
    ResumeRollout,
    ScaleShard,
)
from prom_operator.server.observation.shards import is_on_delete
from prom_operator.server.observation.workload import STORAGE_SHRINKS, Workload, requested_bytes
from prom_operator.server.rules.full_rollouts import confirm_replicas, full_stateful_sets

EXPANSION_POLL_SECONDS = 15.0
PVC_TERMINATING = "PVCTerminating"


def refuse_shrinking(observed: Workload) -> None:
    """Raise Refused if the storage request is missing, or is smaller without an edit that asks for a volume move.

    A request that a volume never reached, such as a typo or an unsupported expansion, can be reverted.
    """
    desired = observed.pvc_template
    if desired is None:
        return
    requested = requested_bytes(desired)
    if requested is None:
        path = "spec.storage.volumeClaimTemplate.spec.resources.requests.storage"
        raise Refused.at("InvalidSpec", path, "Required; set a size such as 50Gi")
    # The accepted spec is recorded in two writes, and is unknown between them. The move is recorded before both.
    recorded = any(move.target.size == requested for move in recorded_moves(observed.meta.annotations).values())
    if recorded or (observed.accepted_pvc_template is not None and not observed.shrinking_refused):
        return
    if any(pvc.capacity == 0 or pvc.requested <= requested for pvc in observed.claims):
        return
    for shard in observed.shards:
        for present in shard.claim_templates:
            configured = requested_bytes(present)
            same = present.get("metadata", {}).get("name") == desired["metadata"]["name"]
            if same and configured is not None and requested < configured:
                advice = (
                    "edit the spec again" if observed.accepted_pvc_template else "lower it again once that is accepted"
                )
                raise Refused.at(
                    STORAGE_SHRINKS,
                    "spec.storage",
                    f"{requested} bytes are less than the {configured} of StatefulSet {shard.name}. "
                    f"Restore the previous size. To move the data to smaller volumes, {advice}",
                )


def expand_pvcs(observed: Workload) -> Plan | None:
    """Expand the PVCs one at a time while the pods run. prometheus-operator never expands them.

    A full one waits for no other, whose expansion may need a restart to complete.
    """
    replaced = replaced_pvcs(observed)
    pvcs = [pvc for pvc in observed.claims if pvc.uid not in replaced]
    desired = requested_bytes(observed.pvc_template)
    undersized = [c for c in pvcs if desired is not None and c.may_grow(desired)]
    full = {observed.pvc_name(pod) for pod in (*observed.pods_needing_room, *observed.out_of_space)}
    urgent = [c for c in undersized if c.name in full and not c.growing]
    if not urgent and (growing := [c for c in pvcs if c.growing]):
        return await_expansion(growing, EXPANSION_POLL_SECONDS)
    small = next(iter(urgent or undersized), None)
    if small is None:
        return None
    if observed.expandable is False:
        return Plan(reasons=(expansion_unsupported("spec.storage", small, "New replicas get the larger size."),))
    return start_expansion(small, str(desired), EXPANSION_POLL_SECONDS)


def desired_moves(observed: Workload) -> dict[str, Move]:
    """Return the moves by StatefulSet name. The core records them before it records the edit as accepted."""
    template = observed.pvc_template
    before = observed.accepted_pvc_template
    recorded = recorded_moves(observed.meta.annotations)
    is_interrupted = any(pvc.pending_move for pvc in observed.owned_claims)
    if template is None or not (recorded or before != template or is_interrupted):
        return {}
    if before is None or before["metadata"]["name"] != template["metadata"]["name"]:
        before = template
    moves = {}
    for name in observed.stateful_sets:
        pvcs = (pvc for pvc in observed.owned_claims if pvc.name.rpartition("-")[0] == observed.pvc_name(name))
        if name in recorded:
            move = next_move(recorded[name], _deployed_volume(observed, name, before), _volume(template), pvcs)
        elif before == template:
            move = resumed_move(_deployed_volume(observed, name, before), _volume(template), pvcs)
        else:
            move = next_move(None, _volume(before), _volume(template), pvcs)
        if move is not None:
            moves[name] = move
    return moves


def _deployed_volume(observed: Workload, name: str, accepted: Manifest) -> VolumeSpec | None:
    """A StatefulSet creates PVCs from its old template until it is recreated. Return None in the middle of that.

    A replica's move deletes the StatefulSet too. Its new PVC must not move again if a policy has changed the class.
    """
    shard = observed.shard_named(name)
    if shard is None:
        moves_replica = observed.move is not None and observed.move.record.stateful_set == name
        return _volume(accepted) if moves_replica else None
    if shard.pvc_digest in ("", json_digest(observed.pvc_template)):
        return _volume(accepted)
    return _volume(next(iter(shard.claim_templates), accepted))


def pvcs_of_other_classes(observed: Workload) -> list[str]:
    """Return the PVCs that lack the desired class and that no move replaces, as after a recreation in mid-move."""
    desired = observed.pvc_template and _volume(observed.pvc_template).storage_class
    others = [pvc for pvc in observed.claims if desired and pvc.storage_class not in ("", desired)]
    replaced = replaced_pvcs(observed) if others else ()
    return [pvc.name for pvc in others if pvc.uid not in replaced]


def replaced_pvcs(observed: Workload) -> set[str]:
    """Return the UIDs of the PVCs that are still to be replaced."""
    return {uid for move in desired_moves(observed).values() for uid in move.pvcs}


def _volume(template: Manifest) -> VolumeSpec:
    return VolumeSpec(str(template["spec"].get("storageClassName") or ""), requested_bytes(template) or 0)


def protect_terminating_pvcs(observed: Workload, plan: Plan) -> Plan:
    """Remove the steps that change a StatefulSet with a Terminating PVC, and pause its rollout.

    Any other step that can stop a pod is preceded by a live read of its PVCs, because the cache may be stale.
    """
    blocked = observed.blocked_stateful_sets
    steps = list(_pause_rollouts(observed))
    for step in (*_resume_rollouts(observed), *plan.steps):
        name = stateful_set_of(step)
        if name in blocked:
            continue
        if name and _may_stop_pods(observed, name, step) and (pvcs := _pvc_names(observed, name)):
            steps += confirm_replicas(observed, name)
            steps.append(Step(ConfirmClaims(pvcs), f"Checking that no PVC of {name} is being deleted", quiet=True))
        steps.append(step)
    message = f"StatefulSet {', '.join(sorted(blocked))} is not changed while a PVC is being deleted; see AtRisk"
    reasons = [Reason(PVC_TERMINATING, message)] if blocked else []
    return replace(plan, steps=tuple(steps), reasons=(*reasons, *plan.reasons))


def _pause_rollouts(observed: Workload) -> Iterator[Step]:
    """Raise the partition above every ordinal, or the StatefulSet controller would continue a started rollout."""
    for shard in observed.shards:
        pods = max(shard.desired, shard.replicas)
        rolls = not is_on_delete(shard.update_strategy) and not shard.deleting
        if shard.name in observed.blocked_stateful_sets and rolls and shard.partition < pods:
            call = PauseRollout(shard.name, shard.uid, shard.resource_version, pods, shard.own_partition)
            yield Step(call, f"Pausing rollouts of StatefulSet {shard.name}: one of its PVCs is being deleted")


def _resume_rollouts(observed: Workload) -> Iterator[Step]:
    full = full_stateful_sets(observed)
    for shard in observed.shards:
        if shard.partition_before_pause is not None and not shard.deleting and shard.name not in full:
            partition = None if is_on_delete(shard.update_strategy) else shard.partition_before_pause
            call = ResumeRollout(shard.name, shard.uid, shard.resource_version, partition)
            yield Step(call, f"Resuming rollouts of StatefulSet {shard.name}")


def without_stateful_sets(plan: Plan, names: Collection[str]) -> Plan:
    """Remove the steps that change these StatefulSets or delete their pods."""
    return replace(plan, steps=tuple(step for step in plan.steps if stateful_set_of(step) not in names))


def stateful_set_of(step: Step) -> str:
    """Return the StatefulSet that a step changes or deletes a pod of, or an empty string."""
    match step.action:
        case Apply(object={"kind": STATEFUL_SET.kind, "metadata": metadata}):
            return str(metadata["name"])
        case Delete(kind=STATEFUL_SET.kind, name=name):
            return name
        case PatchAdoptedStatefulSet() | ResumeRollout() | ScaleShard() as call:
            return call.stateful_set
        case Delete(kind=POD.kind, name=name):
            return name.rpartition("-")[0]
        case _:
            return ""


def _may_stop_pods(observed: Workload, name: str, step: Step) -> bool:
    shard = observed.shard_named(name)
    if shard is None:  # a new StatefulSet adopts orphaned pods, and may replace them
        return any(pod.name.rpartition("-")[0] == name for pod in observed.pods)
    match step.action:
        case Apply(object=manifest):
            template = manifest["metadata"]["annotations"][TEMPLATE_ANNOTATION]
            return bool(template != shard.template_digest or manifest["spec"]["replicas"] < shard.desired)
        case PatchAdoptedStatefulSet(replicas=replicas):
            return replicas is not None and replicas < shard.desired
        case _:
            return True


def _pvc_names(observed: Workload, name: str) -> tuple[str, ...]:
    """Return the names of the PVCs that the pods of a StatefulSet use."""
    shard = observed.shard_named(name)
    templates = shard.claim_templates if shard is not None else [observed.pvc_template] if observed.pvc_template else []
    pods = {pod.name for pod in observed.pods if pod.name.rpartition("-")[0] == name}
    if shard is not None:
        pods.update(f"{name}-{ordinal}" for ordinal in range(shard.replicas))
    return tuple(f"{template['metadata']['name']}-{pod}" for template in templates for pod in sorted(pods))
