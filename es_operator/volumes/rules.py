"""Recreates StatefulSets for a new volume size, and protects and deletes PVCs."""

from __future__ import annotations

from collections.abc import Iterable

import msgspec
from msgspec.structs import replace

from common.sdk import Plan, Reason, Step, format_names, step
from common.sdk.control import REQUEUE_SOON_SECONDS
from common.sdk.volumes import has_outdated_template
from es_operator.cluster import calls
from es_operator.cluster.observation import Observation
from es_operator.membership.scaling import desired_workloads
from es_operator.operations.admission import base_gate, cleanup_operation
from es_operator.upgrade.rules import target_release
from es_operator.workload.groups import member_group
from es_operator.workload.observation import Pod, Pvc, Workload

PVC_TERMINATING = "PVCTerminating"


def scale_down_in_progress(workload: str, replicas: int, pods: Iterable[Pod], claims: Iterable[Pvc]) -> bool:
    """Whether a removed node of the StatefulSet, or its volume, is still being deleted."""
    return any(p.group == workload and p.ordinal >= replicas for p in pods) or any(
        c.group == workload and c.of_pod for c in claims
    )


def recreate_stateful_set(observed: Observation) -> Plan | None:
    """Recreate a StatefulSet, keeping its pods, so that new nodes get the volumes in the spec.

    Volume claim templates are immutable. This waits until every PVC requests the new size and nothing else is in
    progress, because no pod is recreated in the meantime. Source: Kubernetes, "Delete a StatefulSet", --cascade=orphan.
    """
    for group in observed.layout.groups if may_recreate(observed) else ():
        existing = observed.workload_for(group)
        if existing is None or existing.terminating or not existing.storage_size or not existing.update_revision:
            continue
        if existing.replicas == group.count and has_outdated_template(member_group(observed, group)):
            renew = renew_stateful_set(observed, existing)
            return step(
                renew, why=f"Recreating StatefulSet {existing.name} for the edited volumes; its pods keep running"
            )
    return None


def may_recreate(observed: Observation) -> bool:
    """Whether nothing depends on a StatefulSet now. Its successor would start a node for each drained PVC."""
    busy = observed.leaving or observed.outdated or observed.missing or any(pvc.drained for pvc in observed.claims)
    return not busy and all(pod.ready for pod in observed.pods)


def renew_stateful_set(observed: Observation, existing: Workload) -> calls.RecreateStatefulSet:
    """Return the call that deletes a StatefulSet, with the manifest to apply afterwards."""
    after = replace(observed, workloads=tuple(w for w in observed.workloads if w is not existing))
    manifest = next(
        m for m in desired_workloads(after, target_release(observed)) if m["metadata"]["name"] == existing.name
    )
    successor = msgspec.json.encode(observed.environment.registry.manifest(manifest), order="sorted").decode()
    return calls.RecreateStatefulSet(existing.name, existing.uid, existing.resource_version, successor)


def terminating_pvc_blocker(observed: Observation) -> Reason | None:
    """Block restarts and scale-downs while a remaining node has a terminating PVC.

    Its volume is deleted as soon as its pod stops, so it must not restart or receive the last copy of a shard or of the
    cluster state.
    """
    names = [pvc.name for pvc in observed.terminating_pvcs if pvc.node not in observed.departing]
    if not names:
        return None
    return Reason(
        PVC_TERMINATING,
        f"No node is restarted or removed while PVC {format_names(names)} is being deleted. See the AtRisk condition.",
    )


def record_cluster_on_pvcs(observed: Observation) -> Plan | None:
    """Record the cluster's UUID, version and image on its PVCs.

    If the CRD is deleted, nothing else says which version wrote the volumes, and a version in Git that was refused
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
    """Delete the PVC of a node that was drained and removed, and unmark one that the spec needs or retains again.

    The StatefulSet's `whenScaled: Delete` is not used: if it is left behind, a manual scale-down deletes volumes that
    were never drained.
    """
    steps: list[Step] = []
    for pvc in (
        pvc for pvc in observed.claims if pvc.drained and not pvc.terminating and pvc not in observed.replacing
    ):
        if pvc.node in observed.layout.nodes:
            why = f"Keeping PVC {pvc.name}: its node is back in the spec"
            steps.append(Step(calls.RemoveDeletionMark(pvc.name, pvc.uid), why))
        elif _is_retained(observed, pvc):
            why = f"Keeping PVC {pvc.name}: storage.whenScaledDown is now Retain"
            steps.append(Step(calls.RemoveDeletionMark(pvc.name, pvc.uid), why))
    if (unused := deletable_pvc(observed)) is not None and base_gate(observed).admits(cleanup_operation(observed)):
        # One in each plan, because the executor would stop at a PVC that has gone since the observation.
        why = f"Deleting PVC {unused.name}: its node was drained and removed"
        steps.append(Step(calls.DeleteDrainedClaim(unused.name, unused.uid, unused.node), why))
        return Plan(tuple(steps), requeue_after=REQUEUE_SOON_SECONDS)
    return Plan(tuple(steps)) if steps else None


def deletable_pvc(observed: Observation) -> Pvc | None:
    """Return a drained PVC whose node has gone, and that neither the spec nor the cluster needs."""
    for pvc in observed.claims:
        if not pvc.drained or pvc.terminating or pvc.node in observed.layout.nodes or _is_retained(observed, pvc):
            continue
        if pvc.node in observed.leaving or observed.pod(pvc.node) or terminating_pvc_blocker(observed):
            continue
        if observed.cluster is not None and observed.cluster.is_complete_without(pvc.node):
            return pvc
    return None


def _is_retained(observed: Observation, pvc: Pvc) -> bool:
    """Whether the policy keeps the PVC of a removed node. That of a move's extra node is always deleted."""
    group = observed.layout.group(pvc.group)
    if group is not None and observed.move.group == group.name and pvc.node == group.node(group.spec_count):
        return False
    if group is not None and group.node_set.storage.when_scaled_down == "Retain":
        return True
    remaining = {other.node_set.storage.when_scaled_down for other in observed.layout.groups if not other.ephemeral}
    if group is None and remaining == {"Retain"}:
        return True  # a removed node set follows the others, also in a forecast, where its StatefulSet is not updated
    workload = observed.workload(pvc.group)
    return workload is not None and not workload.deletes_drained_pvcs
