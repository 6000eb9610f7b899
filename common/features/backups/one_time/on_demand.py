"""Plans and status of one-time resources: on-demand snapshots and restores. Pure."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from msgspec.structs import replace

from common.control.admission import Admission, OperationType
from common.control.key import Key
from common.control.outcome import REQUEUE_WAIT_SECONDS
from common.control.plan import Apply, Condition, Plan, Reason, Refused, Step
from common.features.backups.api import Destination
from common.features.backups.schedules.observation import (
    ObservedRun,
    OnDemandObservation,
    OnDemandSnapshot,
    SnapshotEntry,
    SnapshotOutcome,
)
from common.features.backups.schedules.operations import CLUSTER_HIBERNATED, STARTING, run_operation, waiting_reason
from common.features.backups.workloads.jobs import JobTemplate, build_job
from common.resources.kind import MAX_LABEL_LENGTH
from common.storage.failure import stored_failure
from common.text import timestamp

FINAL_PHASES = frozenset({"Succeeded", "Failed"})
POLL_SECONDS = 30.0  # for changes that no watch reports, such as the creation of the cluster


def pending_plan(code: str, message: str, *steps: Step) -> Plan:
    """Return the plan of a resource that has not started yet."""
    return in_progress_plan(code, {"phase": "Pending", "message": message}, steps, POLL_SECONDS)


def waiting_plan(reason: Reason) -> Plan:
    """Return the plan of a resource that waits for its turn. Other operations may be queued behind it."""
    delay = POLL_SECONDS if reason.code == CLUSTER_HIBERNATED else REQUEUE_WAIT_SECONDS
    return replace(pending_plan(reason.code, reason.message), requeue_after=delay)


def in_progress_plan(code: str, status: Mapping[str, object], steps: tuple[Step, ...], requeue_after: float) -> Plan:
    """Return the plan of an unfinished resource, with the message from `status`. `requeue_after` is in seconds."""
    message = str(status["message"])
    return Plan(
        steps=steps,
        conditions=(Condition("Succeeded", "Unknown", code, message),),
        status=status,
        reasons=(Reason(code, message),),
        requeue_after=requeue_after,
    )


def status_with_start_time(before: Mapping[str, object], now: float, phase: str, message: str) -> dict[str, object]:
    """Return a status whose `startTime` is when it was first written, for work that spans several Jobs."""
    return {"phase": phase, "message": message, "startTime": before.get("startTime") or timestamp(now)}


def final_status(observed: OnDemandObservation, failure: Reason | None) -> dict[str, object]:
    """Return the status of a restore that ends now: it succeeded unless there is a failure."""
    phase, message = ("Succeeded", "") if failure is None else ("Failed", f"{failure.code}: {failure.message}")
    status = status_with_start_time(observed.status, observed.now, phase, message)
    return status | {"completionTime": timestamp(observed.now)}


def name_too_long(key: Key) -> Reason | None:
    """Return the failure of a resource whose name does not fit in the labels of its Jobs."""
    message = f"metadata.name must have at most {MAX_LABEL_LENGTH} characters, because it is used as a label value"
    return Reason("NameTooLong", message, "metadata.name") if len(key.name) > MAX_LABEL_LENGTH else None


def missing_secret_message(name: str | None) -> str:
    """Return the message for a Secret that does not exist."""
    return f"Secret {name} does not exist; create it"


def analyze_on_demand_snapshot[T: SnapshotEntry, C](
    observed: OnDemandSnapshot[T, C],
    product: str,
    job_template: Callable[[C, Destination], JobTemplate | Plan],
    extra_status: Callable[[SnapshotOutcome[T], T], Mapping[str, object]],
) -> Plan:
    """Create the Job once, and report it. `job_template` may instead return a plan that has to come first."""
    cluster = observed.spec.cluster_name
    if observed.status.get("phase") in FINAL_PHASES:
        return Plan(status=observed.status, conditions=(snapshot_result_condition(observed.status),))
    if observed.run is not None:
        return snapshot_job_plan(observed.run, extra_status)
    if (problem := name_too_long(observed.key)) is not None:
        raise Refused(problem.code, problem.message)
    if observed.cluster_invalid:
        return pending_plan("ClusterInvalid", f"Cluster {cluster} has an invalid spec; see its conditions")
    operation = run_operation(OperationType.SNAPSHOT, observed.meta)
    if (waiting := waiting_reason(observed.gate, operation, cluster)) is not None:
        return waiting_plan(waiting)
    if observed.source is None:
        return pending_plan("ClusterMissing", f"There is no {product} cluster {cluster} in this namespace")
    if observed.destination is None:
        return pending_plan("NoDestination", f"Set spec.destination, or add a snapshot schedule to {cluster}")
    if observed.missing_secrets:
        return pending_plan("SecretMissing", missing_secret_message(observed.missing_secrets[0]))
    template = job_template(observed.source, observed.destination)
    if isinstance(template, Plan):
        return template
    step = Step(Apply(build_job(observed.job_name, template)), "Taking an on-demand snapshot")
    if observed.cluster is not None:
        step = replace(step, admission=Admission(observed.cluster, operation))
    return pending_plan(STARTING, "Creating the snapshot Job", step)


def running_plan[T: SnapshotEntry](run: ObservedRun[T], started: float) -> Plan:
    """Report a snapshot Job that is running, or whose pod does not start."""
    code, message = ("DoesNotStart", run.complaint) if run.complaint else ("Running", f"Job {run.name} is running")
    return Plan(
        conditions=(Condition("Succeeded", "Unknown", code, message),),
        status={"phase": "Running", "startTime": timestamp(started), "message": run.complaint},
        reasons=(Reason(code, message),),
    )


def snapshot_job_plan[T: SnapshotEntry](
    run: ObservedRun[T], extra_status: Callable[[SnapshotOutcome[T], T], Mapping[str, object]]
) -> Plan:
    """Report the progress or result of a snapshot Job. `extra_status` adds the application's own fields."""
    if run.running:
        return running_plan(run, run.started)
    status: dict[str, object] = {"startTime": timestamp(run.started), "completionTime": timestamp(run.ended)}
    if not run.succeeded:
        status |= {"phase": "Failed", "message": f"{run.reason}: {run.message}"}
        return Plan(status=status, conditions=(Condition("Succeeded", "False", run.reason, run.message),))
    taken = run.taken
    status |= {"phase": "Succeeded", "message": "" if taken else "The Job's pod was deleted before its result was read"}
    if taken is not None and run.outcome is not None:
        status |= {
            "bucket": run.outcome.bucket,
            "key": taken.key,
            "size": taken.size,
            **extra_status(run.outcome, taken),
        }
    return Plan(status=status, conditions=(snapshot_result_condition(status),))


def snapshot_result_condition(status: Mapping[str, object]) -> Condition:
    """Return the Succeeded condition of a finished snapshot."""
    key = status.get("key", "")
    return final_condition(status, "Verified", f"{key}, {status.get('size', 0)} bytes" if key else "")


def final_condition(status: Mapping[str, object], reason: str, message: str) -> Condition:
    """Return the Succeeded condition: the given reason and message on success, otherwise those in the status."""
    if status["phase"] == "Succeeded":
        return Condition("Succeeded", "True", reason, message)
    failure = stored_failure(str(status.get("message", "")))
    return Condition("Succeeded", "False", failure.reason, failure.message)
