"""A server in the workload model: one group for each shard."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence

from common.sdk import Manifest, ObservedPVC
from common.sdk.engine import Group, GroupMember, VolumeFields, group_members, once_per_observation
from common.sdk.operations import MAX_SIZE_ANNOTATION
from common.sdk.volumes import Move, VolumeSpec, recorded_moves
from common.sdk.workload import json_digest
from prom_operator.server.observation import Workload, requested_bytes

CLAIM_SPEC_FIELD = "spec.storage.volumeClaimTemplate.spec"
_FIELDS = VolumeFields(
    size=f"{CLAIM_SPEC_FIELD}.resources.requests.storage",
    storage_class=f"{CLAIM_SPEC_FIELD}.storageClassName",
    max_size=f"metadata.annotations['{MAX_SIZE_ANNOTATION}']",
)


@once_per_observation
def groups(observed: Workload) -> Sequence[Group]:
    """Declare the workload to the shared features.

    An edit is the difference to the last accepted spec, because a webhook may have changed the StatefulSet.
    """
    desired = observed.pvc_template
    members = _members(observed)
    if desired is None:
        return [Group(name=name, count=observed.spec.replicas, members=own) for name, own in members.items()]
    accepted = observed.accepted_pvc_template
    if accepted is None or accepted["metadata"]["name"] != desired["metadata"]["name"]:
        accepted = desired
    recorded = recorded_moves(observed.meta.annotations)
    volume = VolumeSpec.if_valid(desired["spec"])
    previous = VolumeSpec.if_valid(accepted["spec"])
    may_shrink = _may_shrink(observed, recorded.values(), desired)
    # A StatefulSet of prometheus-operator has no digest, and only its template can show a larger size.
    digests = {json_digest(desired), ""} if may_shrink else {json_digest(desired)}
    return [
        Group(
            name=name,
            count=observed.spec.replicas,
            members=own,
            volume=volume,
            max_size=observed.operations.max_size,
            fields=_FIELDS,
            template=_deployed_volume(observed, name, digests, accepted),
            movable=True,
            may_shrink=may_shrink,
            previous=previous,
            recorded_move=recorded.get(name),
            edited=accepted != desired and not (observed.move is not None and observed.move.is_stranded),
        )
        for name, own in members.items()
    ]


def _may_shrink(observed: Workload, recorded: Iterable[Move], desired: Manifest) -> bool:
    """The accepted spec is recorded in two writes, and is unknown between them. The move is recorded before both."""
    if observed.accepted_pvc_template is not None and not observed.shrinking_refused:
        return True
    if any(move.target.size == requested_bytes(desired) for move in recorded):
        return True
    names = {template["metadata"]["name"] for shard in observed.shards for template in shard.claim_templates}
    return desired["metadata"]["name"] not in names or not all(pvc.capacity for pvc in observed.claims)


def _members(observed: Workload) -> dict[str, tuple[GroupMember, ...]]:
    """Return the members by StatefulSet. A removed replica counts while it has a PVC, which it gets back later."""
    pvcs = {pvc.name: pvc for pvc in (*observed.owned_claims, *observed.claims)}
    ordinals: dict[str, set[int]] = defaultdict(set)
    for stem, _, ordinal in (name.rpartition("-") for name in pvcs):
        if ordinal.isdecimal():
            ordinals[stem].add(int(ordinal))
    desired = range(observed.spec.replicas)

    def pvc_of(pod: str) -> ObservedPVC | None:
        return pvcs.get(observed.pvc_name(pod))

    return {
        name: group_members(name, ordinals[observed.pvc_name(name)].union(desired), observed.all_pods, pvc_of)
        for name in observed.stateful_sets
    }


def _deployed_volume(observed: Workload, name: str, current_digests: set[str], accepted: Manifest) -> VolumeSpec | None:
    """A StatefulSet creates PVCs from its old template until it is recreated. Return None in the middle of that.

    Stopping a replica deletes the StatefulSet too. Its new PVC must not move again if a policy has changed the class.
    """
    shard = observed.shard_named(name)
    if shard is None:
        move = observed.move
        has_stopped_replica = move is not None and move.record.stateful_set == name and move.record.attempt > 0
        return VolumeSpec.if_valid(accepted["spec"]) if has_stopped_replica else None
    is_current = shard.pvc_digest in current_digests
    template = accepted if is_current else next(iter(shard.claim_templates), accepted)
    return VolumeSpec.if_valid(template["spec"])
