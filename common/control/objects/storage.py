"""Plans for changing PVCs and recreating StatefulSets. Each operator decides when they are safe.

Expand one PVC first, so that a StorageClass that allows expansion but cannot perform it affects only that PVC.
Source: Kubernetes, "Expanding Persistent Volumes Claims" and "Delete a StatefulSet".
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from common.control.outcome import format_names, proceed, wait
from common.control.plan import Call, Delete, Manifest, Plan, Reason
from common.kube.resource import POD, PVC, STATEFUL_SET
from common.workload.pvc import ObservedPVC


class GrowClaim(Call, frozen=True):
    """Raise the storage request of a PVC to the quantity `size`. This cannot be undone."""

    claim: str
    uid: str
    size: str


class AnnotateClaim(Call, frozen=True):
    """Record on a PVC which data it holds."""

    claim: str
    uid: str
    annotations: Mapping[str, str]


def start_expansion(pvc: ObservedPVC, size: str, requeue_after: float) -> Plan:
    """Request a larger size for one PVC."""
    call = GrowClaim(pvc.name, pvc.uid, size)
    return proceed("GrowingVolumes", f"Expanding PVC {pvc.name} to {size}", call, requeue_after=requeue_after)


def await_expansion(pvcs: Sequence[ObservedPVC], requeue_after: float, code: str = "GrowingVolumes") -> Plan:
    """Wait for PVCs that are being expanded, and report their conditions."""
    details = "".join(f"; {pvc.name}: {pvc.complaint}" for pvc in pvcs if pvc.complaint)
    return wait(code, f"Waiting for PVC {format_names([pvc.name for pvc in pvcs])} to expand{details}", requeue_after)


def expansion_unsupported(field: str, pvc: ObservedPVC, note: str = "") -> Reason:
    """Return the reason for a larger size in `field` that the PVC's StorageClass does not allow."""
    advice = "Set its allowVolumeExpansion if the driver supports it, or restore the previous size"
    message = f"{field}: StorageClass {pvc.storage_class} does not allow volume expansion. {advice}. {note}"
    return Reason("VolumesCannotGrow", message.strip())


def delete_unbound_pvc(namespace: str, pvc: ObservedPVC, pod: str, pod_uid: str) -> tuple[Delete, ...]:
    """Delete a PVC unless it has changed, then its Pending pod if `pod_uid` is set. The StatefulSet recreates both.

    The StatefulSet controller does not watch PVCs. With the pod left in place, it would notice only when the scheduler
    next updates that pod, up to five minutes later.
    """
    delete = Delete(PVC.api_version, PVC.kind, namespace, pvc.name, pvc.uid, pvc.resource_version)
    return (delete, Delete(POD.api_version, POD.kind, namespace, pod, pod_uid)) if pod_uid else (delete,)


def orphan_stateful_set(
    namespace: str, name: str, uid: str, resource_version: str | None = None, successor: Manifest | None = None
) -> Delete:
    """Delete a StatefulSet but not its pods, which its successor adopts. Until then, nothing replaces a lost pod."""
    kind = STATEFUL_SET
    return Delete(kind.api_version, kind.kind, namespace, name, uid, resource_version, "Orphan", successor)
