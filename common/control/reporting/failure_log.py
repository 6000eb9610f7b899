"""Remembers what keeps failing for each resource, and records an event for each failure."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import NamedTuple

from common.control.errors.failures import RECONCILE_FAILED, Failure, summarize
from common.control.key import Key
from common.control.operator import World
from common.control.plan import Step
from common.control.reporting.events import EventRecorder, step_object, step_reason

TRANSIENT_SECONDS = 15.0  # longer than an election, or than etcd's pause between two changes of membership


class Subject(NamedTuple):
    """What a failure is about."""

    source: str
    name: str = ""


STEP = "step"
POD = "pod"
RECORD = "record"
RETENTION = "retention"
RECONCILE = Subject("reconcile")
"""Whatever a reconcile does besides its steps, such as observing."""


def subject_of(step: Step) -> Subject:
    """Return the subject of a step, which is the same in each reconcile that repeats it."""
    return Subject(STEP, step_object(step) or step_reason(step))


class _Entry(NamedTuple):
    reason: str
    since: float
    reported: Failure | None


class FailureLog:
    """A failure stays until its subject succeeds or is no longer attempted. Another error does not resolve it."""

    def __init__(self, world: World, recorder: EventRecorder) -> None:
        self._world = world
        self._recorder = recorder
        self._entries: dict[Key, dict[Subject, _Entry]] = {}

    def __contains__(self, key: Key) -> bool:
        return key in self._entries

    def record(self, key: Key, subject: Subject, failure: Failure, seconds: float = 0.0) -> None:
        """Record a failure that took `seconds`. It is reported at once unless it is transient."""
        if (resource := self._world.resource(key)) is None:
            return
        now = self._world.now
        restarted = key not in self and bool(resource.condition(RECONCILE_FAILED))
        before = self._entries.setdefault(key, {}).get(subject, _Entry("", now, None))
        since = before.since if before.reason == failure.reason else now - seconds
        if restarted:  # the status must not clear while the new process waits for the failure to last
            since -= TRANSIENT_SECONDS
        lasting = not failure.transient or now - since >= TRANSIENT_SECONDS
        self._entries[key][subject] = _Entry(failure.reason, since, failure if lasting else before.reported)
        if lasting:
            self._recorder.record(resource, "Warning", failure.reason, "Act", summarize([failure]).message)

    def resolve(self, key: Key, subject: Subject) -> None:
        """Drop the failure of a subject that has succeeded."""
        self._keep(key, lambda other: other != subject)

    def retain(self, key: Key, source: str, pending: Iterable[Subject] = ()) -> None:
        """Drop the failures of a source, except those that are still `pending`."""
        if key in self:
            kept = set(pending)
            self._keep(key, lambda subject: subject.source != source or subject in kept)

    def forget(self, key: Key) -> None:
        """Drop the failures of a resource."""
        self._entries.pop(key, None)

    def reported(self, key: Key, without: Subject | None = None) -> list[Failure]:
        """Return the failures that belong in the status."""
        entries = self._entries.get(key, {}).items()
        return [entry.reported for subject, entry in entries if entry.reported is not None and subject != without]

    def _keep(self, key: Key, keeps: Callable[[Subject], bool]) -> None:
        if kept := {subject: entry for subject, entry in self._entries.pop(key, {}).items() if keeps(subject)}:
            self._entries[key] = kept
