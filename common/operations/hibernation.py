"""Hibernation: stops a cluster's pods, keeps its volumes and suspends its schedules. Pure.

A stopped StatefulSet records its replica count, which `StatefulSet.resumed_replicas` returns. The rules therefore see a
resuming cluster as one whose pods were all deleted, and their ordinary Apply starts it again.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from msgspec import Struct
from msgspec.structs import replace

from common.control.admission import Exemption, Operation, OperationType
from common.control.outcome import REQUEUE_WAIT_SECONDS, format_names
from common.control.plan import Apply, Condition, Manifest, Plan, Reason, SpecFinding, Step
from common.control.verdict import HIBERNATED, HIBERNATION_REFUSED, failing
from common.kube.json_types import JsonDict
from common.kube.objects import HIBERNATED_REPLICAS
from common.kube.resource import CRON_JOB, DEPLOYMENT, JOB, STATEFUL_SET
from common.operations.gate import Gate
from common.workload.pvc import ObservedPVC

HIBERNATING = "Hibernating"
REQUEUE_HIBERNATED_SECONDS = 3600.0
"""Certificates are still renewed."""
RESUMING = "Resuming"
VOLUMES_MISSING = "VolumesMissing"
_NO_PVCS = "persistent storage"


class Hibernation(Struct, frozen=True, kw_only=True):
    """Whether a cluster should be stopped, and whether it is."""

    requested: bool = False
    stopped: bool = False
    """True if hibernation has scaled one of its StatefulSets to zero. Pods may still be terminating."""
    resuming: bool = False
    """True from a resume until the status has reported that the cluster serves."""


def resume_operation(hibernation: Hibernation, *, serving: bool) -> Operation | None:
    """Return the start of the pods. It goes on while another hibernation waits for its turn."""
    if hibernation.stopped and hibernation.requested:
        return None
    starting = hibernation.stopped or (hibernation.resuming and not serving)
    return Operation(OperationType.RESUME, "the start after hibernation", started=True) if starting else None


def hibernation_operation(
    hibernation: Hibernation,
    pvcs: Iterable[ObservedPVC],
    *,
    persistent: bool,
    obstacle: str = "",
    start_failed: bool = False,
) -> Operation | None:
    """Return the hibernation, if one is requested. `pvcs` are those of the pods that it would stop."""
    if not hibernation.requested:
        return None
    obstacle = (_terminating(pvcs) or obstacle) if persistent else _NO_PVCS
    exemptions = (Exemption.START_FAILED,) if start_failed else ()
    return Operation(OperationType.HIBERNATE, "hibernation", hibernation.stopped, obstacle, exemptions)


def hibernation_blocker(gate: Gate) -> Reason | None:
    """Return why the pods of a cluster that should hibernate must not stop yet."""
    operation = gate.find(OperationType.HIBERNATE)
    if operation is None:
        return None
    blocker = gate.blocker(operation)
    awaited = operation.obstacle if blocker is None else blocker.description
    return stop_blocker((), persistent=operation.obstacle != _NO_PVCS, busy=awaited)


def _terminating(pvcs: Iterable[ObservedPVC]) -> str:
    names = [pvc.name for pvc in pvcs if pvc.terminating]
    return f"PVC {format_names(names)}, which is being deleted; see the AtRisk condition" if names else ""


def stop_blocker(pvcs: Iterable[ObservedPVC], *, persistent: bool, busy: str = "") -> Reason | None:
    """Return why the pods must not stop yet. `busy` is a noun phrase for an operation that has to finish first."""
    if not persistent:
        message = "Not hibernating: the pods have no PVCs, so stopping them would delete the data"
        return Reason(HIBERNATION_REFUSED, message)
    busy = busy or _terminating(pvcs)
    return Reason(HIBERNATING, f"Waiting to hibernate for {busy}") if busy else None


def with_stop_blocker(plan: Plan, blocker: Reason) -> Plan:
    """Add the Hibernated condition to the plan of a cluster that keeps running although it should hibernate."""
    refused = blocker.code == HIBERNATION_REFUSED
    condition = failing(HIBERNATED, [SpecFinding(blocker.code, blocker.message, error=refused)])
    delay = plan.requeue_after if refused else min(plan.requeue_after or REQUEUE_WAIT_SECONDS, REQUEUE_WAIT_SECONDS)
    return replace(plan, conditions=(*plan.conditions, condition), requeue_after=delay)


def stopped_steps(steps: Iterable[Step]) -> tuple[Step, ...]:
    """Rewrite the steps that apply a cluster's objects, so that nothing runs. Other steps are kept."""
    found = []
    for step in steps:
        if not isinstance(step.action, Apply):
            found.append(step)
        elif (manifest := step.action.object)["kind"] in (STATEFUL_SET.kind, DEPLOYMENT.kind, CRON_JOB.kind):
            action = replace(step.action, object=_stopped(manifest))
            found.append(replace(step, action=action, why="Hibernating: stopping the pods and the schedules"))
        elif manifest["kind"] != JOB.kind:
            found.append(step)
    return tuple(found)


def _stopped(manifest: Manifest) -> Manifest:
    spec: JsonDict = dict(manifest["spec"])
    if manifest["kind"] == CRON_JOB.kind:
        return {**manifest, "spec": {**spec, "suspend": True}}
    if manifest["kind"] == DEPLOYMENT.kind:
        return {**manifest, "spec": {**spec, "replicas": 0}}
    # Explicit even if unset, so that the apply overrides a Delete from another field manager.
    policy = spec.get("persistentVolumeClaimRetentionPolicy") or {}
    spec["persistentVolumeClaimRetentionPolicy"] = {**policy, "whenScaled": "Retain"}
    annotations = {**manifest["metadata"].get("annotations", {}), HIBERNATED_REPLICAS: str(spec.get("replicas", 1))}
    metadata = {**manifest["metadata"], "annotations": annotations}
    return {**manifest, "metadata": metadata, "spec": {**spec, "replicas": 0}}


def with_hibernation(
    plan: Plan, hibernation: Hibernation, pods: Sequence[str], missing_pvcs: Sequence[str] = ()
) -> Plan:
    """Replace the health in the plan of a stopped cluster, whose remaining pods are `pods`.

    Its metrics are dropped, so that no alert fires for old snapshots. `missing_pvcs` held data and are gone: no pod
    delays the deletion of a stopped member's PVC.
    """
    settled = hibernation.requested and hibernation.stopped and not pods
    if settled:
        code = HIBERNATED
        message = "All pods are stopped, and the volumes are kept. To start them, run `triad resume`"
    elif hibernation.requested:
        code = HIBERNATING
        message = f"Stopping {format_names(pods) or 'the pods'}"
    else:
        code = RESUMING
        message = "Preparing to start the pods"
    health = {
        "Available": Condition("Available", "False", code, message),
        "Progressing": Condition("Progressing", "False" if settled else "True", code, message),
        "Degraded": Condition("Degraded", "False", code, message),
    }
    finding = () if settled else (SpecFinding(code, message, error=False),)
    own = Condition(HIBERNATED, "True" if settled else "False", code, message, finding)
    plan = replace(
        plan,
        conditions=(*(health.get(condition.type, condition) for condition in plan.conditions), own),
        reasons=() if settled else (Reason(code, message),),
        requeue_after=REQUEUE_HIBERNATED_SECONDS if settled else REQUEUE_WAIT_SECONDS,
        metrics={"cluster_hibernated": 1.0},
        unready_pods=(),
    )
    return _with_missing_pvcs(plan, missing_pvcs) if missing_pvcs else plan


def _with_missing_pvcs(plan: Plan, names: Sequence[str]) -> Plan:
    message = (
        f"PVC {format_names(names)} was deleted. If its PersistentVolume was retained, recreate the PVC. Otherwise "
        "resume the cluster, and restore a backup unless the other members have the data"
    )
    others = (condition for condition in plan.conditions if condition.type != "Degraded")
    return replace(
        plan,
        conditions=(*others, Condition("Degraded", "True", VOLUMES_MISSING, message)),
        reasons=(*plan.reasons, Reason(VOLUMES_MISSING, message)),
    )
