"""Reports volumes that are full. Their data is intact, so no rule deletes one.

On a full volume, etcd exits with "failed to commit tx" and "no space left on device", and does so again at every start
until there is space.
"""

from __future__ import annotations

from common.control.outcome import join_names
from common.control.plan import Reason
from etcd_operator.api import v1
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.members import Member


def is_out_of_space(observed: Observation, member: Member) -> bool:
    """Whether the member is down because its PVC is full."""
    pod = observed.pod(member.pod)
    return not member.alive and not observed.ephemeral and pod is not None and pod.volume_is_full


def warn_volume_full(observed: Observation) -> Reason | None:
    """Report full volumes."""
    full = [pod.name for pod in observed.pods if pod.volume_is_full]
    if not full:
        return None
    if observed.ephemeral:
        message = f"The emptyDir of {join_names(full)} is full. Free space on the node, or raise the volume's sizeLimit"
        return Reason("VolumeFull", message)
    pvcs = [pvc.name for pvc in observed.claims if pvc.pod in full]
    return Reason(
        "VolumeFull",
        f"PVC {join_names(pvcs or full)} is full, and its data is kept. Increase {size_field(observed)}; the kubelet "
        "restarts the member within five minutes of the expansion",
    )


def size_field(observed: Observation) -> str:
    """Return what sets the size of the volumes."""
    if observed.ephemeral:
        return "the limit on the emptyDir"
    if observed.key.kind != v1.KIND.key:
        return "the size in spec.pod.persistentVolumeClaimSpec"
    return "spec.storage.size" if observed.spec.storage.claim_spec is None else "the size in spec.storage.claimSpec"
