"""Moves a rehearsal from step to step, and builds its status. Pure.

A plan that changes the phase has no steps. So each step acts only on what the status already records.
"""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from common.control.plan import Condition, Event, Plan, Reason, Step
from common.features.rehearsal import api
from common.features.rehearsal.api import RehearsalStatus, RehearsalStep
from common.features.rehearsal.observation import RehearsalObservation
from common.text import epoch, format_names, timestamp

RehearsalPlan = Plan[RehearsalStatus]

POLL_SECONDS = 3.0  # the copy is another resource, whose changes do not requeue the rehearsal
SOON_SECONDS = 0.5
MAX_MESSAGE_LENGTH = 4000
MAX_UNCHECKED = 200
RECORD_LOST = Reason("RehearsalInterrupted", "The status was imported or overwritten. Create another rehearsal.")


def recording(observed: RehearsalObservation, **fields: Any) -> RehearsalObservation:
    """Return the observation with these fields in its record."""
    return replace(observed, record=replace(observed.record, **fields))


def reporting(observed: RehearsalObservation, **fields: Any) -> RehearsalObservation:
    """Return the observation with these fields in its status."""
    return replace(observed, status=replace(observed.status, **fields))


def noting(observed: RehearsalObservation, *unchecked: str) -> RehearsalObservation:
    """Return the observation with more entries in `status.unchecked`."""
    entries = list(dict.fromkeys((*observed.status.unchecked, *unchecked)))
    if len(entries) > MAX_UNCHECKED:
        entries[MAX_UNCHECKED:] = ["There are more differences than this list can hold"]
    return reporting(observed, unchecked=entries)


def stay(observed: RehearsalObservation, message: str, *steps: Step) -> RehearsalPlan:
    """Remain in the current phase."""
    message = message[:MAX_MESSAGE_LENGTH]
    phase = observed.status.phase or api.PENDING
    status = replace(observed.status, phase=phase, message=message, record=observed.record.encode())
    return Plan(steps, (Condition("Succeeded", "Unknown", phase, message),), status, requeue_after=POLL_SECONDS)


def enter(observed: RehearsalObservation, phase: str, message: str) -> RehearsalPlan:
    """Start the step of a phase."""
    now = timestamp(observed.now)
    step = RehearsalStep(name=api.STEP_NAMES[phase], result=api.RUNNING, start_time=now)
    steps = [*observed.status.steps, step]
    observed = reporting(observed, phase=phase, steps=steps, start_time=observed.status.start_time or now)
    return replace(stay(recording(observed, faults={}, last_crash=""), message), requeue_after=SOON_SECONDS)


def ended(observed: RehearsalObservation, message: str, result: str = api.SUCCEEDED) -> RehearsalObservation:
    """Return the observation with the result of its running step."""

    def end(step: RehearsalStep) -> RehearsalStep:
        return replace(
            step,
            result=result,
            message=message[:MAX_MESSAGE_LENGTH],
            completion_time=timestamp(observed.now),
            duration_seconds=max(0, int(observed.now - epoch(step.start_time))),
        )

    return reporting(observed, steps=[end(s) if s.result == api.RUNNING else s for s in observed.status.steps])


def clean_up(observed: RehearsalObservation, why_skipped: str = "") -> RehearsalPlan:
    """Record the result, and skip the steps that are left. The next reconcile removes the copy."""
    done = observed.status.steps
    left = list(api.STEP_NAMES.values())[len(done) : -1]
    skipped = [RehearsalStep(name=name, result=api.SKIPPED, message=why_skipped) for name in left]
    return enter(reporting(observed, steps=[*done, *skipped]), api.CLEANING_UP, "Removing the copy")


def fail(observed: RehearsalObservation, code: str, message: str) -> RehearsalPlan:
    """End the running step with a failure."""
    if observed.record.last_crash not in message:
        message = f"{message.rstrip('.')}. {observed.record.last_crash}"
    if observed.status.phase == api.RESTORING:
        message = f"The rehearsal failed before the edit was applied. {message}"
    observed = recording(observed, failure=Reason(code, message[:MAX_MESSAGE_LENGTH]))
    if observed.status.phase in ("", api.PENDING):
        return finish(observed)
    return clean_up(ended(observed, message, api.FAILED), "An earlier step failed")


def finish(observed: RehearsalObservation) -> RehearsalPlan:
    """Report the result of a rehearsal that has no copy."""
    failure = observed.record.failure
    if failure is None and not observed.record.manifest:
        failure = RECORD_LOST
    result = failure or Reason("Rehearsed", _summary(observed))
    status = replace(
        observed.status,
        phase=api.FAILED if failure else api.SUCCEEDED,
        message=result.message,
        record="",
        completion_time=timestamp(observed.now),
    )
    condition = Condition("Succeeded", "False" if failure else "True", result.code, result.message)
    event = Event("Warning" if failure else "Normal", result.code, result.message)
    return Plan(conditions=(condition,), status=status, events=(event,))


def _summary(observed: RehearsalObservation) -> str:
    status = observed.status
    record = observed.record
    if not record.edit:
        return f"Backup {status.backup} was restored. The template has no edit to rehearse."
    is_upgrade = status.from_version != status.to_version
    subject = f"The upgrade from {status.from_version} to {status.to_version}" if is_upgrade else "The edit"
    omitted = f" Not rehearsed: {format_names(record.omitted_fields)}." if record.omitted_fields else ""
    return f"{subject} passed on a copy of backup {status.backup}.{omitted}"
