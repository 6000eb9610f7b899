"""Plans a PrometheusRestore: restore the volumes first, then create the Prometheus that uses them."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Apply, Condition, JsonDict, Key, Manifest, OperationType, Plan, Reason, Step, admitted_steps
from common.sdk.backups import (
    FINAL_PHASES,
    build_job,
    create_cluster_call,
    final_condition,
    final_status,
    in_progress_plan,
    missing_secret_message,
    name_too_long,
    on_demand_job_name,
    run_operation,
    status_with_start_time,
    waiting_reason,
)
from common.sdk.workload import MAX_NAME_LENGTH
from prom_operator.api.v1 import KIND, PROMETHEUS
from prom_operator.config.version import parse
from prom_operator.prometheus.replica import Replica, volume_blocker
from prom_operator.restore.backfill_objects import backfill_job
from prom_operator.restore.objects import restore_pvc, restore_task
from prom_operator.restore.observation import (
    MAX_VOLUMES,
    CreateClaim,
    RestoreObservation,
    RestoreRun,
    SnapshotLocation,
)
from prom_operator.restore.own_history import await_own_history, has_own_history, server_metadata
from prom_operator.restore.rules import restored_message, restored_status
from prom_operator.server import names

POLL_SECONDS = 3.0
RETRY_SECONDS = 10.0  # for changes that no watch reports


def analyze_restore(observed: RestoreObservation) -> Plan:
    """Return the plan for a PrometheusRestore.

    Jobs restore the data, because an init container would stay in the pods and need the bucket for every new volume.
    """
    if observed.status.get("phase") in FINAL_PHASES:
        return Plan(status=observed.status, conditions=(_final_condition(observed.status),))
    if observed.created_by == observed.meta.uid:
        return _finished(observed)
    if (problem := _permanent_failure(observed)) is not None:
        return _finished(observed, problem)
    if (searching := await_own_history(observed)) is not None:
        reason, steps = searching
        return replace(_in_progress(observed, reason), steps=steps)
    if has_own_history(observed):
        step = _create_server(observed, "to recover its own backups")
        return replace(_in_progress(observed, Reason("Restoring", step.why)), steps=(step,))
    if isinstance(observed.location, str):
        return _in_progress(observed, Reason("SourceMissing", observed.location))
    if observed.missing_secret:
        return _in_progress(observed, Reason("SecretMissing", missing_secret_message(observed.missing_secret)))
    started = bool(observed.runs) or observed.status.get("phase") == "Restoring"
    operation = run_operation(OperationType.RESTORE, observed.meta, started=started)
    target = Key(KIND.key, observed.key.namespace, observed.spec.prometheus_name)
    if (waiting := waiting_reason(observed.gate, operation, target.name)) is not None:
        return _in_progress(observed, waiting)
    plan = _restore(observed, observed.location)
    # Otherwise the Prometheus does not exist yet, so there is nothing to read live.
    return replace(plan, steps=admitted_steps(plan.steps, target, operation)) if observed.initial else plan


def _permanent_failure(observed: RestoreObservation) -> Reason | None:
    """Return a failure that waiting cannot resolve."""
    name = observed.spec.prometheus_name
    template = observed.template
    if (too_long := name_too_long(observed.key)) is not None:
        return too_long
    if observed.created_by is not None and not observed.initial:
        return Reason("PrometheusExists", f"Prometheus {name} already exists; set spec.prometheusName to a new name")
    if isinstance(template, str):
        return Reason("InvalidTemplate", template.replace("spec", "spec.template", 1))
    if (reason := volume_blocker(name, template)) is not None:
        return reason
    if len(names.SERVER.stateful_set(name, max(1, template.shards) - 1)) > MAX_NAME_LENGTH:
        return Reason("NameTooLong", f"spec.prometheusName: {name} is too long for its pods' revision label")
    if len(observed.spec.source.keys) not in (0, shards := max(1, template.shards)):
        return Reason("InvalidTemplate", f"spec.source.keys: must have one key for each of the {shards} shards")
    if not observed.replicas and observed.is_backfill:
        return Reason("PodsNotReady", f"Prometheus {name} was stopped")
    if not observed.replicas:
        return Reason("InvalidTemplate", f"spec.template: shards times replicas must not exceed {MAX_VOLUMES}")
    return next((Reason(r.result.reason, r.result.message) for r in observed.runs if r.ended and not r.succeeded), None)


def _restore(observed: RestoreObservation, location: SnapshotLocation) -> Plan:
    """Create a PVC and a Job for each replica, and the Prometheus once all Jobs have succeeded."""
    runs = {run.name: run for run in observed.runs}
    desired = {on_demand_job_name(observed.meta, f"promrestore-{r.shard}-{r.number}"): r for r in observed.replicas}
    restored = {name for name, run in runs.items() if run.succeeded}  # the cache omits PVCs without our labels
    missing = [r for name, r in desired.items() if r.pvc_name not in observed.claims and name not in restored]
    if observed.is_backfill:
        missing = []  # the StatefulSet creates them
    steps = [Step(CreateClaim(restore_pvc(r, observed)), "Creating a PVC to restore to") for r in missing]
    for name, replica in desired.items():
        if name not in runs:
            steps.append(Step(Apply(_job(name, replica, location, observed)), "Restoring a snapshot to a PVC"))
    if steps:
        return _in_progress(observed, Reason("Restoring", "Restoring the volumes"), *steps)
    pending = [run for run in runs.values() if not run.ended]
    if pending:
        return _in_progress(observed, _waiting_for(pending))
    if observed.initial:
        return _finished(observed)
    step = _create_server(observed, "on the restored volumes")
    return _in_progress(observed, Reason("Restoring", f"Creating Prometheus {observed.spec.prometheus_name}"), step)


def _create_server(observed: RestoreObservation, how: str) -> Step:
    name = observed.spec.prometheus_name
    meta = observed.meta
    spec = _server_spec(observed)
    metadata = server_metadata(observed)
    call = create_cluster_call(PROMETHEUS, meta.namespace, name, meta.uid, spec, metadata, observed.new_copy)
    return Step(call, f"Creating Prometheus {name} {how}")


def _job(name: str, replica: Replica, location: SnapshotLocation, observed: RestoreObservation) -> Manifest:
    if observed.is_backfill:
        return backfill_job(name, replica, location, observed)
    return build_job(name, restore_task(replica, location, observed))


def _server_spec(observed: RestoreObservation) -> dict[str, object]:
    """Return the template. Unless it chooses a version or an image, the version is the one that took the snapshot."""
    template = dict(observed.spec.template)
    taken_by = max(filter(None, (parse(run.result.version) for run in observed.runs)), default=None)
    if taken_by is None or any(template.get(field) for field in ("version", "image", "tag", "sha")):
        return template
    return {**template, "version": f"v{taken_by}"}


def _waiting_for(pending: list[RestoreRun]) -> Reason:
    stuck = next((run for run in pending if run.start_error), None)
    if stuck is not None:
        return Reason("DoesNotStart", f"Job {stuck.name} cannot start: {stuck.start_error}")
    return Reason("Restoring", f"Restoring the volumes: {len(pending)} remaining")


def _in_progress(observed: RestoreObservation, reason: Reason, *steps: Step) -> Plan:
    started = bool(steps or observed.runs)
    phase = "Restoring" if started else "Pending"
    status = status_with_start_time(observed.status, observed.now, phase, reason.message)
    return in_progress_plan(reason.code, status, steps, POLL_SECONDS if started else RETRY_SECONDS)


def _finished(observed: RestoreObservation, problem: Reason | None = None) -> Plan:
    keys = sorted({run.result.key for run in observed.runs if run.result.key})
    status = final_status(observed, problem) | {"keys": keys}
    if problem is None:
        status |= restored_status(observed)
    return Plan(status=status, conditions=(_final_condition(status),))


def _final_condition(status: JsonDict) -> Condition:
    return final_condition(status, "Restored", restored_message(status))
