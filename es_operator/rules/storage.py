"""Expands volumes, recreates StatefulSets for a new volume size, and protects and deletes PVCs."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

import msgspec

from common.control.outcome import format_names, step
from common.control.plan import Plan, Reason, Step
from common.control.storage import GrowClaim, await_expansion
from common.kube.quantity import to_bytes
from es_operator.objects.storage import group_pvcs, volume_bytes
from es_operator.observation import calls
from es_operator.observation.cluster import Observation
from es_operator.observation.workloads import Pod, Pvc, Workload
from es_operator.rules.scaling import desired_workloads
from es_operator.rules.upgrade import target_release

EXPANSION_POLL_SECONDS = 15.0  # a claim that has grown brings a look at once
_RESIZE_ERROR = "ResizeError"
"""Ends the type of a claim's condition where its driver, or the machine, failed. Others come with each growth."""
GROWTH_FACTOR = 1.5  # times; some clouds let a volume grow only a few times a day
MIN_FILESYSTEM_RATIO = 0.8  # of a volume; a file system that is smaller has yet to follow its last growth
MIB = 1 << 20
PVC_TERMINATING = "PVCTerminating"


def expand_volumes(observed: Observation) -> Plan | None:
    """Expand one PVC of each group, and the others once that has succeeded.

    This waits for no other rule, because a full disk may be what keeps the cluster red. A stuck expansion is no longer
    waited for once the previous size is restored.
    """
    claims = ((c, volume_bytes(group)) for group in observed.layout.groups for c in group_pvcs(observed, group))
    growing = [c for c, desired in claims if c.growing and c.capacity < desired]
    if growing:
        failed = any(_RESIZE_ERROR in c.complaint for c in growing)
        return await_expansion(growing, EXPANSION_POLL_SECONDS, "VolumesDoNotGrow" if failed else "GrowingVolumes")
    steps: list[Step] = []
    for group in observed.layout.groups:
        desired = volume_bytes(group)
        small = [c for c in group_pvcs(observed, group) if c.may_grow(desired)]
        if not small or small[0].storage_class in observed.around.unexpandable_classes:
            continue
        proven = any(c.capacity >= desired for c in group_pvcs(observed, group))
        size = str(group.node_set.storage.size)
        for claim in small if proven else small[:1]:
            why = f"Expanding PVC {claim.name} to {size}"
            steps.append(Step(GrowClaim(claim.name, claim.uid, size), why, alone=True))
    return Plan(tuple(steps), requeue_after=EXPANSION_POLL_SECONDS) if steps else None


def retention_policy_steps(observed: Observation, after: Plan) -> tuple[Step, ...]:
    """Reset the `whenScaled: Delete` that 0.1.0 set during a scale-down, once the drained nodes have gone.

    Whether they have gone is asked of the API server: after a start the cache may not know of the pod that is going,
    and Kubernetes leaves its volume where the policy changes under it. `after`: a plan that removes the next node
    resets the policy itself.
    """
    goes_on = {s.action.workload for s in after.steps if isinstance(s.action, calls.LowerReplicas)}
    return tuple(
        Step(
            calls.KeepVolumes(w.name, w.uid, w.resource_version, w.replicas), "the drained nodes have gone",
            quiet=True, healing=True,
        )
        for w in observed.workloads
        if w.parting and w.replicas and not w.leaving and w.name not in goes_on
        and not scale_down_in_progress(w.name, w.replicas, observed.pods, observed.claims)
    )  # fmt: skip


def scale_down_in_progress(workload: str, replicas: int, pods: Iterable[Pod], claims: Iterable[Pvc]) -> bool:
    """Whether a node of a StatefulSet is still going, or its volume is."""
    return any(p.group == workload and p.ordinal >= replicas for p in pods) or any(
        c.group == workload and c.of_pod for c in claims
    )


def recreate_stateful_set(observed: Observation) -> Plan | None:
    """The claim template of a StatefulSet can never be changed: it is deleted without its pods, and made anew.

    Or the next node would start on a small volume. Only when every claim that is there asks for the new size, and when
    nothing else is under way: meanwhile nobody would make a pod anew.
    Source: Kubernetes, "Delete a StatefulSet": --cascade=orphan.
    """
    if observed.leaving or observed.outdated or observed.missing or any(not p.ready for p in observed.pods):
        return None
    if any(claim.drained for claim in observed.claims):
        return None  # the next StatefulSet would start a node for each PVC that it finds
    for group in observed.layout.groups:
        existing, desired = observed.workload_for(group), volume_bytes(group)
        if (
            existing is None
            or existing.leaving
            or not existing.storage_size
            or to_bytes(existing.storage_size) >= desired
            or not existing.update_revision
        ):
            continue
        if existing.replicas == group.count and all(c.requested >= desired for c in group_pvcs(observed, group)):
            renew = calls.RenewStatefulSet(
                existing.name, existing.uid, existing.resource_version, _replacement_manifest(observed, existing)
            )
            return step(renew, why=f"Recreating StatefulSet {existing.name} for the new size; its pods keep running")
    return None


def _replacement_manifest(observed: Observation, existing: Workload) -> str:
    """What will be applied when it has gone."""
    after = msgspec.structs.replace(observed, workloads=tuple(w for w in observed.workloads if w is not existing))
    manifest = next(
        m for m in desired_workloads(after, target_release(observed)) if m["metadata"]["name"] == existing.name
    )
    return msgspec.json.encode(observed.around.registry.manifest(manifest), order="sorted").decode()


def unexpandable_pvc(observed: Observation) -> Pvc | None:
    """The first claim that is too small and whose class does not let it grow."""
    return next(
        (
            claim
            for group in observed.layout.groups
            for claim in group_pvcs(observed, group)
            if claim.may_grow(volume_bytes(group)) and claim.storage_class in observed.around.unexpandable_classes
        ),
        None,
    )


def expand_full_volumes(observed: Observation) -> Plan | None:
    """A disk above the low watermark gets no further shard, and ten points later its indices take no writes.

    Source: Elasticsearch, "Disk-based shard allocation settings".
    """
    steps = tuple(
        Step(GrowClaim(claim.name, claim.uid, f"{size // MIB}Mi"), f"{claim.name} is nearly full: it grows", alone=True)
        for claim, size in nearly_full_pvcs(observed)
        if _can_expand(observed, claim, size) and not claim.growing
    )
    return Plan(steps, requeue_after=EXPANSION_POLL_SECONDS) if steps else None


def pvcs_at_max_size(observed: Observation) -> list[str]:
    """Claims that are nearly full and do not grow any further."""
    return [
        claim.name
        for claim, size in nearly_full_pvcs(observed)
        if not claim.growing and not _can_expand(observed, claim, size)
    ]


def nearly_full_pvcs(observed: Observation) -> Iterator[tuple[Pvc, int]]:
    """Claims with a `maxSize` whose disks are above the low watermark, each with its next size in bytes."""
    if observed.cluster is None:
        return
    full = {
        d.node: d.total for d in observed.cluster.disks if not observed.cluster.watermark.free_bytes(d.used, d.total)
    }
    for group in observed.layout.groups:
        most = group.node_set.storage.max_size
        if most is None:
            continue
        for claim in group_pvcs(observed, group):
            if full.get(claim.node, 0) > MIN_FILESYSTEM_RATIO * claim.capacity and claim.requested >= volume_bytes(
                group
            ):
                yield claim, min(int(claim.capacity * GROWTH_FACTOR), to_bytes(most)) // MIB * MIB


def _can_expand(observed: Observation, claim: Pvc, size: int) -> bool:
    return (
        size > claim.capacity
        and claim.may_grow(size)
        and claim.storage_class not in observed.around.unexpandable_classes
    )


def terminating_pvc_blocker(observed: Observation) -> Reason | None:
    """Block restarts and scale-downs while a node that stays has a terminating PVC.

    Its volume goes as soon as its pod stops. So it must not restart, and it is no place for another node's last copy
    of a shard or of the cluster state.
    """
    names = [claim.name for claim in observed.terminating_claims if claim.node not in observed.leaving]
    if not names:
        return None
    return Reason(
        PVC_TERMINATING,
        f"No node is restarted or removed while PVC {format_names(names)} is being deleted. See the AtRisk condition.",
    )


def record_cluster_on_pvcs(observed: Observation) -> Plan | None:
    """Keep the cluster's identity and version with its data.

    After the CRD was deleted, nothing else says which version wrote the volumes, and a version in Git that was refused
    until then would be started on them.
    """
    known = observed.record
    if known is None or not (known.cluster_uuid and known.version and known.image):
        return None
    record = f"{known.cluster_uuid} {known.version} {known.image}"
    outdated = tuple(
        (c.name, c.uid) for c in observed.claims if c.record != record and not (c.terminating or c.drained)
    )
    why = "Recording the cluster UUID and version on the PVCs"
    return Plan((Step(calls.RecordOnClaims(outdated, record), why, quiet=True),)) if outdated else None


def delete_drained_pvcs(observed: Observation) -> Plan | None:
    """Delete the PVC of a node that was drained and removed, and unmark one whose node is wanted again.

    The StatefulSet's `whenScaled: Delete` is not used: if it is left behind, a manual scale-down deletes volumes that
    were never drained.
    """
    steps: list[Step] = []
    for claim in (claim for claim in observed.claims if claim.drained and not claim.terminating):
        if claim.node in observed.layout.nodes:
            steps.append(
                Step(calls.KeepClaim(claim.name, claim.uid), f"Keeping PVC {claim.name}: its node is wanted again")
            )
        elif (
            claim.node not in observed.leaving
            and observed.pod(claim.node) is None
            and _is_redundant(observed, claim.node)
        ):
            why = f"Deleting PVC {claim.name}: its node was drained and removed"
            steps.append(Step(calls.DeleteDrainedClaim(claim.name, claim.uid, claim.node), why))
    return Plan(tuple(steps)) if steps else None


def _is_redundant(observed: Observation, node: str) -> bool:
    return (
        observed.cluster is not None
        and observed.cluster.is_complete_without(node)
        and terminating_pvc_blocker(observed) is None
    )
