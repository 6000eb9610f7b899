"""Snapshots and restores as operations of their cluster. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from common.control.admission import Operation, OperationType
from common.control.errors.failures import RECONCILE_FAILED
from common.control.plan import Reason
from common.features.backups.schedules.observation import ObservedRun, SnapshotEntry
from common.kube.objects import ObjectMeta
from common.operations.gate import Gate, waiting_message
from common.operations.report import OPERATION_WAITS
from common.resources.kind import CustomResource
from common.text import epoch

CLUSTER_HIBERNATED = "ClusterHibernated"
STARTING = "Starting"
FIRST_STATUS_TIMEOUT_SECONDS = 60.0
"""A request that no controller has answered by then no longer delays other operations."""


def run_operation(type_: OperationType, meta: ObjectMeta, *, started: bool = False, obstacle: str = "") -> Operation:
    """Return the operation of a snapshot or restore resource. The oldest resource goes first."""
    identity = f"{meta.creation_timestamp} {meta.name}"
    return Operation(type_, f"{type_.lower()} {meta.name}", started, obstacle, identity=identity)


def snapshot_operations[T: SnapshotEntry](
    runs: Iterable[ObservedRun[T]], requests: Iterable[CustomResource], now: float
) -> Iterator[Operation]:
    """Yield a cluster's running snapshot Jobs, and its on-demand snapshots that have no Job yet."""
    with_job = set()
    for run in runs:
        with_job.add(run.by_hand)
        if run.running:
            description = f"snapshot {run.by_hand}" if run.by_hand else f"snapshot Job {run.name}"
            obstacle = "its pod to start" if run.complaint else ""
            yield Operation(OperationType.SNAPSHOT, description, not obstacle, obstacle, identity=run.name)
    for request in requests:
        if request.metadata.name not in with_job and request.status.get("phase", "Pending") == "Pending":
            yield run_operation(OperationType.SNAPSHOT, request.metadata, obstacle=reported_obstacle(request, now))


def reported_obstacle(request: CustomResource, now: float) -> str:
    """Return what keeps a snapshot or restore resource from starting, apart from its turn, by its own status."""
    reason = request.condition("Succeeded").get("reason")
    failing = request.condition(RECONCILE_FAILED) or request.condition("Accepted").get("status") == "False"
    if failing or reason not in (None, STARTING, OPERATION_WAITS, CLUSTER_HIBERNATED):
        return "a precondition that its own status names"
    if reason is None and now > epoch(request.metadata.creation_timestamp) + FIRST_STATUS_TIMEOUT_SECONDS:
        return "its first reconcile"
    return ""


def waiting_reason(gate: Gate, operation: Operation, cluster: str) -> Reason | None:
    """Return why a snapshot or restore may not start in the named cluster, or None if it may."""
    blocker = gate.blocker(operation)
    if blocker is None:
        return None
    if blocker.type is OperationType.HIBERNATE:
        message = f"Cluster {cluster} is hibernated; the {operation.type.lower()} waits until it resumes"
        return Reason(CLUSTER_HIBERNATED, message)
    return Reason(OPERATION_WAITS, f"{waiting_message(operation, blocker.description)} (cluster {cluster})")
