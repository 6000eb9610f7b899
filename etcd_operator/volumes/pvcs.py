"""Recreates the StatefulSet or unbound PVCs when immutable fields change."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Delete, Plan, proceed, wait
from common.sdk.control import REQUEUE_SOON_SECONDS
from common.sdk.volumes import has_outdated_template, orphan_stateful_set
from etcd_operator.api.v1 import pvc_spec
from etcd_operator.cluster.calls import ConfirmNoVolume
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.record import desired_replicas, next_record
from etcd_operator.membership.bootstrap import delete_pod
from etcd_operator.membership.observation import ObservedStatefulSet
from etcd_operator.upgrade.rules import UPGRADE_REFUSED, target_release
from etcd_operator.volumes.size import (
    pvc_size,
    recovery_bytes,
)
from etcd_operator.workload.groups import member_group
from etcd_operator.workload.objects import ClusterObjects, is_superset

_RECREATE_PVCS_MESSAGE = "Recreating the PVCs from the current spec: none was ever bound"


def recreate_stateful_set(observed: Observation) -> Plan | None:
    """Recreate the StatefulSet to change an immutable field. Its pods keep running and are adopted (orphan deletion).

    This is only done for fields that an older release set differently, and for an outdated PVC template. The
    latter waits for a stable cluster: during the gap no pod is recreated, and the pod template is lost.
    """
    stateful_set = observed.stateful_set
    if stateful_set is None:
        return None
    message = f"Recreating StatefulSet {observed.key.name}; its pods keep running"
    if stateful_set.terminating:
        return wait("RenewingStatefulSet", message, REQUEUE_SOON_SECONDS)
    is_outdated = not observed.spec.storage.ephemeral and has_outdated_template(member_group(observed))
    if observed.leader is None or not (immutable_fields_differ(observed) or (is_outdated and _is_stable(observed))):
        return None
    return proceed("RenewingStatefulSet", message, orphan_delete(observed, stateful_set))


def enlarge_pvc_template(observed: Observation) -> Plan | None:
    """Recreate a StatefulSet that has no pods yet, if the data to restore comes from volumes that had grown."""
    stateful_set = observed.stateful_set
    if stateful_set is None or observed.recovery_state.phase != "Stopping" or observed.replicas or observed.pods:
        return None
    size = recovery_bytes(observed)
    if size <= (pvc_size(stateful_set.claim_spec or {}) or 0):
        return None
    message = f"Recreating StatefulSet {observed.key.name} with volumes of {size >> 20}Mi for the restored data"
    if stateful_set.terminating:
        return wait("RenewingStatefulSet", message, REQUEUE_SOON_SECONDS)
    return proceed("RenewingStatefulSet", message, orphan_delete(observed, stateful_set))


def orphan_delete(observed: Observation, stateful_set: ObservedStatefulSet) -> Delete:
    """Delete the StatefulSet but not its pods, provided that the API server would accept its replacement."""
    after = replace(observed, stateful_set=None)
    release = target_release(observed)
    objects = ClusterObjects(after, next_record(after), desired_replicas(after), release.version, release.image)
    key = observed.key
    successor = objects.stateful_set()
    return orphan_stateful_set(key.namespace, key.name, stateful_set.uid, stateful_set.resource_version, successor)


def immutable_fields_differ(observed: Observation) -> bool:
    """Whether the API server would reject every update of the StatefulSet until it is recreated."""
    stateful_set = observed.stateful_set
    return stateful_set is not None and (
        stateful_set.service_name not in ("", observed.key.name) or stateful_set.pod_management not in ("", "Parallel")
    )


def _is_stable(observed: Observation) -> bool:
    """Whether nothing else is in progress, and the template has the target version.

    A refused upgrade does not count: it lasts until the spec is edited, and the record keeps the current version.
    """
    stateful_set = observed.stateful_set
    release = target_release(observed)
    if stateful_set is None or not stateful_set.settled or release.version != stateful_set.version:
        return False
    if release.blocked_by is not None and release.blocked_by.code != UPGRADE_REFUSED:
        return False
    if any(p.outdated or p.terminating or not p.ready for p in observed.pods):
        return False
    return all(m.alive and not m.learner for m in observed.members)


def recreate_unbound_pvcs(observed: Observation) -> Plan | None:
    """Recreate PVCs that were never bound, after their StorageClass or size was corrected.

    Unbound PVCs and the PVC template are immutable, so the StatefulSet is deleted first, then the pods and PVCs. Each
    is deleted only if unchanged, so a PVC that ever had a volume stays. Unbound PVCs that a deleted resource left
    behind are removed too.
    """
    if not observed.never_had_volumes:
        return None
    stateful_set = observed.stateful_set
    if stateful_set is not None:
        if not _pvc_spec_changed(observed, stateful_set):
            return None
        if stateful_set.terminating:
            return wait("Creating", _RECREATE_PVCS_MESSAGE, REQUEUE_SOON_SECONDS)
        return proceed(
            "Creating", _RECREATE_PVCS_MESSAGE, ConfirmNoVolume(stateful_set.uid), orphan_delete(observed, stateful_set)
        )
    if not observed.claims:
        return None
    pods = [delete_pod(observed, p) for p in observed.pods if not p.terminating]
    pvcs = [
        Delete("v1", "PersistentVolumeClaim", observed.key.namespace, c.name, c.uid, c.resource_version or None)
        for c in observed.claims
        if not c.terminating
    ]
    if not pods and not pvcs:
        return wait("Creating", _RECREATE_PVCS_MESSAGE, REQUEUE_SOON_SECONDS)
    return proceed("Creating", _RECREATE_PVCS_MESSAGE, ConfirmNoVolume(""), *pods, *pvcs)


def _pvc_spec_changed(observed: Observation, stateful_set: ObservedStatefulSet) -> bool:
    """Compare with the original request, not with the live template, which a webhook may have changed."""
    if stateful_set.claim_spec is None or stateful_set.requested_claim_spec is None:
        return False
    if observed.spec.storage.ephemeral:
        return True
    desired = pvc_spec(observed.spec.storage)
    return not (
        is_superset(stateful_set.requested_claim_spec, desired)
        and is_superset(desired, stateful_set.requested_claim_spec)
    )
