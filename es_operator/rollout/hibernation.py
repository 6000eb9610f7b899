"""Decides when a cluster may hibernate, and what precedes stopping and starting its nodes."""

from __future__ import annotations

from common.sdk import Call, Gate, Plan, Step, format_names
from common.sdk.control import record_pvcs, recorded_pvcs
from common.sdk.operations import hibernation_operation, start_has_failed
from common.sdk.workload import as_mappings, find_container
from es_operator.cluster.calls import ConfirmStop, EnableAllocation, Flush
from es_operator.cluster.observation import Observation
from es_operator.cluster.validation import has_data_role
from es_operator.operations.admission import base_gate, versions_in_use
from es_operator.tls.rules import certificate_steps, expires_before_start
from es_operator.upgrade.rules import target_release
from es_operator.workload.layout import NodeGroup
from es_operator.workload.names import CONTAINER
from es_operator.workload.observation import Pvc, Workload


def hibernation_gate(observed: Observation) -> Gate:
    """Return the base gate with a requested hibernation. Once that has begun, only a PVC can keep a pod running."""
    state = observed.operations.hibernation
    gate = base_gate(observed)
    if not state.requested:
        return gate
    stateful = (g for g in observed.layout.groups if g.count and (g.node_set.master or g.node_set.data))
    operation = hibernation_operation(
        state,
        pvcs_lost_by_stopping(observed),
        persistent=state.stopped or all(_keeps_data(observed, group) for group in stateful),
        obstacle="" if state.stopped else _needed_for_resume(observed) or _verification(observed, gate),
        start_failed=_first_start_failed(observed),
    )
    return gate.including(operation)


def pvcs_lost_by_stopping(observed: Observation) -> list[Pvc]:
    """Return the terminating PVCs whose pods have not been told to stop."""
    running = {pod.name for pod in observed.pods if not pod.terminating}
    return [pvc for pvc in observed.terminating_pvcs if pvc.node in running]


def missing_pvcs(observed: Observation) -> list[str]:
    """Return the PVCs that the master and data nodes of the StatefulSets lack."""
    present = {pvc.node for pvc in observed.claims if not pvc.terminating}
    names = []
    for group in observed.layout.groups:
        workload = observed.workload_for(group)
        if workload is not None and (group.node_set.master or group.node_set.data):
            nodes = (workload.node(ordinal) for ordinal in range(workload.replicas))
            names += [f"{observed.layout.claim_of(group)}-{node}" for node in nodes if node not in present]
    return names


def _keeps_data(observed: Observation, group: NodeGroup) -> bool:
    """Whether the data directory is on the PVC. A podTemplate can mount another volume there."""
    mounts = as_mappings(find_container(group.node_set.pod_template, CONTAINER).get("volumeMounts"))
    claim = observed.layout.claim_of(group)
    at_data_path = (mount for mount in mounts if mount.get("mountPath") == observed.layout.data_path)
    return all(mount.get("name", claim) == claim for mount in at_data_path)


def _first_start_failed(observed: Observation) -> bool:
    has_failing_pod = any(pod.failure_reason or pod.exit_error for pod in observed.pods)
    return not observed.cluster_uuid and start_has_failed(observed.operations.outage, has_failing_pod=has_failing_pod)


def _needed_for_resume(observed: Observation) -> str:
    """Name what goes first even if it is not under way, because the nodes could not all start without it."""
    if not observed.cluster_uuid:
        return "" if _first_start_failed(observed) else "the first master election"
    if drained := observed.draining or [w.name for w in observed.workloads if _needs_drain(observed, w)]:
        return f"the drain of {format_names(drained)}"
    if observed.move.group and (awaited := missing_pvcs(observed)):
        return f"the creation of PVC {format_names(awaited)}"
    return "the upgrade to finish" if versions_in_use(observed) - {target_release(observed).version} else ""


def _verification(observed: Observation, gate: Gate) -> str:
    """Name a Job that verifies a repository. It would fail, and the schedule would be reported as broken."""
    snapshots = {operation.identity for operation in gate.operations}
    jobs = (run.name for run in observed.snapshots.runs if run.running and not run.complaint)
    return next((f"Job {name}" for name in jobs if name not in snapshots), "")


def _needs_drain(observed: Observation, workload: Workload) -> bool:
    """Whether a workload is no longer in the spec, or has nodes that would not start without their data role."""
    group = observed.layout.group(workload.name)
    configs = {workload.config, *(pod.config for pod in observed.pods if pod.group == workload.name)}
    return group is None or (not group.node_set.data and any(has_data_role(observed, group.name, c) for c in configs))


def stays_stopped(observed: Observation) -> bool:
    """Whether a resuming cluster first needs certificates with which its nodes accept each other."""
    return expires_before_start(observed) and bool(certificate_steps(observed))


def preparation_steps(observed: Observation) -> tuple[Step, ...]:
    """Return the calls that precede the stop.

    With allocation limited, no replica is rebuilt while the nodes stop and start at different times.
    `enable_allocation` resets it once they are back. Source: Elasticsearch, "Full-cluster restart".
    """
    if not observed.operations.hibernation.requested or all(w.stopped for w in observed.workloads):
        return ()
    cluster = observed.cluster
    calls = list[Call]()
    if cluster is not None and cluster.formed and not observed.operations.hibernation.stopped:
        limits = cluster.allocation == "all" and not cluster.read_only
        calls += [EnableAllocation("primaries"), Flush()] if limits else [Flush()]
    return tuple(Step(call, "Preparing the nodes to hibernate", alone=True) for call in (*calls, ConfirmStop()))


def lost_pvcs(observed: Observation) -> list[str]:
    """Return the PVCs that held data of the stopped nodes, and are gone."""
    missing = missing_pvcs(observed) if observed.operations.hibernation.stopped else []
    listed = recorded_pvcs(observed.meta.annotations)
    # An earlier release also counted the nodes that were added during hibernation, which never had a PVC.
    return missing if listed is None else [name for name in missing if name in listed]


def complete_inventory(observed: Observation) -> Plan | None:
    """Record all PVCs. The core lists them only while the cluster is available, but a red one stores data too."""
    return record_pvcs(observed.meta.annotations, (pvc.name for pvc in observed.claims if not pvc.terminating))
