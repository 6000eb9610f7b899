"""Decides when a cluster may hibernate, and what precedes stopping and starting its nodes."""

from __future__ import annotations

from common.operations.hibernation import stop_blocker
from common.sdk import Call, Reason, Step, format_names
from common.workload.pod_template import as_mappings, find_container
from es_operator.objects.names import CONTAINER
from es_operator.observation.calls import ConfirmStop, EnableAllocation, Flush
from es_operator.observation.cluster import Observation
from es_operator.observation.layout import NodeGroup
from es_operator.observation.workloads import Pvc, Workload
from es_operator.rules.tls import certificate_steps, expires_before_start
from es_operator.rules.upgrade import target_release
from es_operator.rules.validation import has_data_role


def hibernation_blocker(observed: Observation) -> Reason | None:
    """Return why a cluster that should hibernate keeps running. Once it has begun to stop, only a PVC can do that."""
    hibernation = observed.operations.hibernation
    if not hibernation.requested:
        return None
    if hibernation.stopped:
        return stop_blocker(pvcs_lost_by_stopping(observed), persistent=True)
    stateful = (g for g in observed.layout.groups if g.count and (g.node_set.master or g.node_set.data))
    persistent = all(_keeps_data(observed, group) for group in stateful)
    return stop_blocker(pvcs_lost_by_stopping(observed), persistent=persistent, busy=_operation_to_finish(observed))


def pvcs_lost_by_stopping(observed: Observation) -> list[Pvc]:
    """Return the terminating PVCs whose pods have not been told to stop."""
    running = {pod.name for pod in observed.pods if not pod.leaving}
    return [pvc for pvc in observed.terminating_pvcs if pvc.node in running]


def _keeps_data(observed: Observation, group: NodeGroup) -> bool:
    """Whether the data directory is on the PVC. A podTemplate can mount another volume there."""
    mounts = as_mappings(find_container(group.node_set.pod_template, CONTAINER).get("volumeMounts"))
    claim = observed.layout.claim_of(group)
    at_data_path = (mount for mount in mounts if mount.get("mountPath") == observed.layout.data_path)
    return all(mount.get("name", claim) == claim for mount in at_data_path)


def _operation_to_finish(observed: Observation) -> str:
    """Name an operation that would fail, or leave nodes unable to start, if all of them stopped now."""
    drained = observed.draining or [w.name for w in observed.workloads if _needs_drain(observed, w)]
    started = (*observed.running_versions, *(pod.version for pod in observed.stale_pods if not observed.hub.image))
    versions = {*filter(None, started), *(w.version for w in observed.workloads), target_release(observed).version}
    snapshots = observed.cluster.snapshots if observed.cluster else ()
    operations = {
        "the first master election": not observed.cluster_uuid,
        "the takeover to be committed": observed.taking_over,
        f"the drain of {format_names(drained)}": drained,
        "the upgrade to finish": len(versions - {None}) > 1,
        "the restore to finish": observed.is_restoring,
        f"snapshot {format_names(snapshots)} to finish": snapshots,
    }
    return next((name for name, in_progress in operations.items() if in_progress), "")


def _needs_drain(observed: Observation, workload: Workload) -> bool:
    """Whether a workload is no longer in the spec, or has nodes that would not start without their data role."""
    group = observed.layout.group(workload.name)
    configs = {workload.config, *(pod.config for pod in observed.pods if pod.group == workload.name)}
    return group is None or (not group.node_set.data and any(has_data_role(observed, group.name, c) for c in configs))


def stays_stopped(observed: Observation) -> bool:
    """Whether no pod may run. A resuming cluster first gets certificates with which its nodes accept each other."""
    renewing = expires_before_start(observed) and bool(certificate_steps(observed))
    return observed.operations.hibernation.requested or renewing


def preparation_steps(observed: Observation) -> tuple[Step, ...]:
    """Return the calls that precede the stop.

    With allocation limited, no replica is rebuilt while the nodes stop and start at different times.
    `enable_allocation` resets it once they are back. Source: Elasticsearch, "Full-cluster restart".
    """
    if not observed.operations.hibernation.requested or all(w.stopped for w in observed.workloads):
        return ()
    cluster, calls = observed.cluster, list[Call]()
    if cluster is not None and cluster.formed and not observed.operations.hibernation.stopped:
        calls += [EnableAllocation("primaries"), Flush()] if cluster.allocation == "all" else [Flush()]
    return tuple(Step(call, "Preparing the nodes to hibernate", alone=True) for call in (*calls, ConfirmStop()))
