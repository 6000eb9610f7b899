"""The next step of a rehearsal. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.errors import failures
from common.control.plan import Action, Apply, Condition, Plan, Reason, Refused, Step, apply_all
from common.control.reporting.one_shot import FINAL_PHASES
from common.control.verdict import reports_problem
from common.features.rehearsal import api
from common.features.rehearsal.application import RehearsalApplication
from common.features.rehearsal.check import check_job
from common.features.rehearsal.cleanup import remove_copy, with_volumes
from common.features.rehearsal.faults import find_faults
from common.features.rehearsal.network import further_openings, missing_policies, shared_with_copy
from common.features.rehearsal.observation import CreateCopy, EditCopy, PrepareCopy, RehearsalObservation
from common.features.rehearsal.progress import (
    RECORD_LOST,
    SOON_SECONDS,
    RehearsalPlan,
    clean_up,
    ended,
    enter,
    fail,
    noting,
    recording,
    reporting,
    stay,
)
from common.features.rehearsal.record import copy_progress
from common.features.rehearsal.start import pinned
from common.resources.kind import CustomResource
from common.workload.rehearsal_copy import copy_name
from common.workload.start import start_details

_WATCHING = f"Checking that the copy stays healthy for {api.HEALTHY_SECONDS} seconds"


def analyze(app: RehearsalApplication, observed: RehearsalObservation) -> RehearsalPlan:
    """Return the plan of a rehearsal in any phase."""
    phase = observed.status.phase
    if phase in FINAL_PHASES:
        return _keep_result(observed)
    observed = with_volumes(observed)
    if phase == api.CLEANING_UP:
        return remove_copy(observed)
    if observed.seconds_left <= 0:
        limit = f"spec.deadlineSeconds ({observed.resource.spec.deadline_seconds})"
        cause = observed.resource.condition(failures.RECONCILE_FAILED).get("message") or observed.status.message
        message = f"The rehearsal did not finish within {limit}. {cause}"
        return fail(observed, "DeadlineExceeded", message.strip())
    if observed.failure is not None:
        return fail(observed, observed.failure.code, observed.failure.message)
    if phase not in api.STEP_NAMES:
        return _start(app, observed)
    if (interruption := _interruption(observed)) is not None:
        return fail(observed, interruption.code, interruption.message)
    return _supervise(app, observed)


def _keep_result(observed: RehearsalObservation) -> RehearsalPlan:
    status = observed.status
    reason = observed.resource.condition("Succeeded").get("reason", status.phase)
    condition = Condition("Succeeded", "True" if status.phase == api.SUCCEEDED else "False", reason, status.message)
    return Plan(conditions=(condition,), status=status)


def _start(app: RehearsalApplication, observed: RehearsalObservation) -> RehearsalPlan:
    if observed.original is None:
        return _wait(observed)
    try:
        return enter(pinned(app, observed, observed.original), api.RESTORING, "Creating the copy")
    except Refused as refused:
        return fail(observed, refused.reason.code, refused.reason.message)


def _interruption(observed: RehearsalObservation) -> Reason | None:
    """Return why the copy no longer says anything about the edit."""
    record = observed.record
    name = observed.status.copy_name
    if not record.manifest or name != copy_name(observed.resource.metadata.uid):
        return RECORD_LOST
    deleted = Reason("RehearsalInterrupted", f"The copy {name} was deleted. Create another rehearsal.")
    if observed.copy is None:
        return deleted if record.copy_uid else None
    meta = observed.copy.metadata
    if meta.deletion_timestamp is not None or record.copy_uid not in ("", meta.uid):
        return deleted
    if missing := missing_policies(observed):
        message = f"NetworkPolicy {missing[0]['metadata']['name']} of the copy was deleted. Create another rehearsal."
        return Reason("RehearsalInterrupted", message)
    if meta.generation > (2 if copy_progress(meta).edited and "spec" in record.edit else 1):
        return Reason("RehearsalInterrupted", f"Something else has edited the copy {name}. Create another rehearsal.")
    return None


def _supervise(app: RehearsalApplication, observed: RehearsalObservation) -> RehearsalPlan:
    """Continue the current step, unless a fault has lasted too long."""
    if observed.original_changed:
        observed = noting(observed, "The original was edited or deleted after the rehearsal had started")
    faults = list(find_faults(observed, app.failure_reasons))
    since = {fault.code: observed.record.faults.get(fault.code, observed.now) for fault in faults}
    crash = next((exit_.message for exit_ in observed.exits if exit_.is_down), observed.record.last_crash)
    observed = recording(observed, faults=since, last_crash=crash)
    for fault in faults:
        if observed.now - since[fault.code] >= fault.seconds:
            return fail(observed, fault.code, fault.message)
    if missing := missing_policies(observed):
        return _do(observed, Apply(missing[0], recheck=True), "Isolating the copy")
    if observed.copy is None:
        return _do(observed, CreateCopy(observed.status.copy_name), "Creating the copy")
    copy = observed.copy
    if observed.status.phase == api.RESTORING and not observed.record.copy_uid:
        steps = apply_all(shared_with_copy(observed, copy), "Isolating the copy")
        plan = stay(recording(observed, copy_uid=copy.metadata.uid), "Creating the copy", *steps)
        return replace(plan, requeue_after=SOON_SECONDS)
    observed = noting(observed, *further_openings(observed))
    if faults:
        observed = replace(observed, waiting=Reason(faults[0].code, faults[0].message))
    match observed.status.phase:
        case api.RESTORING:
            return _restore(observed, copy)
        case api.APPLYING:
            return _apply(observed, copy)
        case api.VERIFYING:
            return _verify(app, observed, copy)
    return _check(app, observed)


def _do(observed: RehearsalObservation, action: Action, why: str) -> RehearsalPlan:
    return replace(stay(observed, why, Step(action, why)), requeue_after=SOON_SECONDS)


def _wait(observed: RehearsalObservation, default: str = "") -> RehearsalPlan:
    return stay(observed, default if observed.waiting is None else observed.waiting.message)


def _restore(observed: RehearsalObservation, copy: CustomResource) -> RehearsalPlan:
    backup = observed.backup
    if backup is None or observed.waiting is not None:
        return _wait(observed, "Restoring the newest backup")
    observed = reporting(observed, backup=backup.name, backup_time=backup.time)
    if observed.fingerprint is None:
        return _do(observed, PrepareCopy(copy.metadata.name, copy.metadata.uid), "Preparing the copy")
    lacking = (*backup.unchecked, *copy_progress(copy.metadata).unchecked)
    observed = reporting(noting(observed, *lacking), restored_all=not lacking)
    start = start_details(copy.metadata.annotations)
    observed = reporting(observed, layout=start.layout, restore_seconds=start.restore_seconds)
    observed = recording(observed, fingerprint=observed.fingerprint, warnings=tuple(_warnings(copy)))
    return enter(ended(observed, f"Restored {backup.name}"), api.APPLYING, "Applying the edit")


def _apply(observed: RehearsalObservation, copy: CustomResource) -> RehearsalPlan:
    if not copy_progress(copy.metadata).edited:
        return _do(observed, EditCopy(copy.metadata.name, copy.metadata.uid), "Applying the edit")
    if observed.waiting is not None:
        return _wait(observed)
    if observed.record.last_crash:
        observed = noting(observed, f"The copy recovered from a crash during the edit. {observed.record.last_crash}")
    if observed.record.edit:
        observed = ended(observed, "The copy runs the edited spec")
    else:
        observed = ended(observed, "The template equals the current spec", api.SKIPPED)
    observed = recording(observed, restarts=observed.restarts, healthy_since=observed.now)
    return enter(observed, api.VERIFYING, _WATCHING)


def _verify(app: RehearsalApplication, observed: RehearsalObservation, copy: CustomResource) -> RehearsalPlan:
    record = observed.record
    if observed.waiting is not None:
        return _wait(recording(observed, healthy_since=None))
    if record.healthy_since is None:
        message = f"{_WATCHING}. The last attempt ended with: {observed.status.message}"
        return stay(recording(observed, healthy_since=observed.now), message)
    if observed.fingerprint is None or record.fingerprint is None:
        return stay(observed, observed.status.message)
    comparison = app.compare(record.fingerprint, observed.fingerprint)
    warnings = (f"After the edit, the copy reports {text}" for text in _warnings(copy) if text not in record.warnings)
    observed = noting(observed, *comparison.unchecked, *warnings)
    if comparison.matches is None:
        observed = ended(noting(observed, comparison.message), comparison.message, api.SKIPPED)
    elif comparison.matches:
        observed = ended(observed, comparison.message)
    else:
        return fail(observed, "DataChanged", comparison.message)
    if observed.resource.spec.check is None:
        return clean_up(observed, "spec.check is not set")
    return enter(observed, api.CHECKING, "Starting the check")


def _warnings(copy: CustomResource) -> list[str]:
    """Return what a healthy cluster can still report, such as a field that has no effect."""
    conditions = copy.status.get("conditions") or ()
    problems = (c for c in conditions if reports_problem(c["type"], c["status"], c.get("reason", "")))
    return [f"{problem['type']}={problem['status']}: {problem.get('message', '')}" for problem in problems]


def _check(app: RehearsalApplication, observed: RehearsalObservation) -> RehearsalPlan:
    job = observed.check_job
    if job is None:
        return _do(observed, Apply(check_job(app.operator, observed)), "Starting the check")
    name = job.metadata.name
    if job.end is None:
        return _wait(observed, f"Waiting for Job {name}")
    if job.end.type != "Complete" or not job.status.succeeded:
        cause = next((exit_.message for exit_ in observed.check_exits), f"Job {name}: {job.end.message}")
        return fail(observed, "CheckFailed", f"The check failed. {cause}")
    if observed.waiting is not None:
        return _wait(observed)
    return clean_up(ended(observed, f"Job {name} succeeded"))
