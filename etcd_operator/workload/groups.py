"""The cluster in the workload model: one group."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from common.sdk.engine import Group, VolumeFields, group_members, once_per_observation
from common.sdk.kube import to_bytes
from common.sdk.volumes import VolumeSpec, recorded_moves
from etcd_operator.api import v1
from etcd_operator.api.versions import LEARNERS_SINCE
from etcd_operator.cluster.observation import Observation


def groups(observed: Observation) -> Sequence[Group]:
    """Declare the workload to the shared features."""
    return (member_group(observed),)


@once_per_observation
def member_group(observed: Observation) -> Group:
    """Return the group of all members."""
    volume = None if observed.ephemeral else _volume(observed.spec.storage)
    ordinals = {*range(observed.spec.size), *(p.ordinal for p in observed.pods), *(c.ordinal for c in observed.claims)}
    is_empty = observed.never_had_volumes or not observed.claims
    return Group(
        name=observed.key.name,
        count=observed.spec.size,
        members=group_members(observed.key.name, ordinals, observed.pods, observed.pvc_of),
        volume=volume,
        max_size=to_bytes(observed.spec.storage.max_size or 0),
        needs_majority=True,
        fields=_fields(observed),
        template=template_volume(observed),
        movable=can_move(observed),
        may_shrink=is_empty or (can_move(observed) and not observed.shrinking_refused),
        previous=None if volume is None else _volume_before_edit(observed, volume),
        recorded_move=recorded_moves(observed.meta.annotations).get(observed.key.name),
        edited=observed.storage_before_edit is not None,
    )


def _volume(storage: v1.Storage) -> VolumeSpec | None:
    return VolumeSpec.if_valid(v1.pvc_spec(storage))


def _fields(observed: Observation) -> VolumeFields:
    if observed.key.kind != v1.KIND.key:
        claim = "spec.pod.persistentVolumeClaimSpec"
    elif observed.spec.storage.claim_spec is not None:
        claim = "spec.storage.claimSpec"
    else:
        return VolumeFields()
    return VolumeFields(size=f"{claim}.resources.requests.storage", storage_class=f"{claim}.storageClassName")


def can_move(observed: Observation) -> bool:
    """Whether an edit may replace the volumes. Without learners, an empty member would count toward the quorum."""
    release = observed.template_release
    supported = observed.key.kind == v1.KIND.key and (release is None or release[0] >= LEARNERS_SINCE)
    ephemeral = observed.ephemeral or observed.spec.storage.ephemeral
    return supported and not (ephemeral or observed.never_had_volumes or observed.is_standby)


def template_volume(observed: Observation) -> VolumeSpec | None:
    """Return what the StatefulSet's PVC template was created for."""
    live = observed.stateful_set
    return (
        None if live is None or live.claim_spec is None else VolumeSpec.of(live.requested_claim_spec or live.claim_spec)
    )


def deployed_volume(observed: Observation, desired: VolumeSpec) -> VolumeSpec | None:
    """Return the template, but with any other class than the desired one that a PVC has, as after a lost record."""
    template = template_volume(observed)
    classes = (pvc.storage_class for pvc in observed.claims if not pvc.terminating)
    other = next((name for name in classes if name != desired.storage_class), None)
    return template if template is None or other is None else replace(template, storage_class=other)


def _volume_before_edit(observed: Observation, desired: VolumeSpec) -> VolumeSpec | None:
    """The template may be missing, or lag behind an expansion."""
    accepted = None if observed.storage_before_edit is None else _volume(observed.storage_before_edit)
    if accepted is None:
        return None
    deployed = deployed_volume(observed, desired) or accepted
    return replace(deployed, size=max(accepted.size, deployed.size))
