"""Records Kubernetes Events for executed steps, changed conditions and the events of a plan."""

from __future__ import annotations

import asyncio
import logging
import socket
import time
from collections import OrderedDict, deque
from collections.abc import Sequence
from typing import Literal

from common.control.condition import changed_conditions
from common.control.errors.failures import DENIALS, REQUEST_FAILED, STEP_FAILED
from common.control.plan import Apply, Call, Condition, Delete, Plan, Step
from common.control.reporting.status import plan_conditions
from common.control.verdict import INFORMATIONAL, OPERATIONS_IN_PROGRESS
from common.kube.client import Client
from common.kube.errors import ApiError
from common.kube.objects import ObjectMeta
from common.kube.resource import EVENT, Resource
from common.resources.kind import CustomResource
from common.text import timestamp

log = logging.getLogger(__name__)

DEDUPLICATION_SECONDS = 600.0  # an identical event about the same object is dropped for this long
MAX_RECENT_EVENTS = 4096
MAX_NOTE_BYTES = 1024  # the API server rejects longer notes
MAX_CONCURRENT_WRITES = 2  # events must not starve other API requests


def event_manifest(
    reporter: str, resource: Resource, meta: ObjectMeta, level: str, reason: str, action: str, note: str, at: float
) -> dict[str, object]:
    """Return the manifest of an Event about an object. `at` is in seconds since the epoch."""
    namespace = meta.namespace or "default"  # where Kubernetes keeps the events of cluster-scoped objects
    return {
        "apiVersion": EVENT.api_version,
        "kind": EVENT.kind,
        "metadata": {"name": f"{meta.name[:200]}.{time.time_ns():x}", "namespace": namespace},
        "eventTime": f"{timestamp(at)[:-1]}.{int(at % 1 * 1e6):06d}Z",
        "reportingController": reporter,
        "reportingInstance": socket.gethostname()[:128],
        "type": level,
        "reason": reason,
        "action": action,
        "note": _truncate(note),
        "regarding": {
            "apiVersion": resource.api_version,
            "kind": resource.kind,
            "namespace": meta.namespace,
            "name": meta.name,
            "uid": meta.uid,
        },
    }


def _truncate(note: str) -> str:
    encoded = note.encode()
    if len(encoded) <= MAX_NOTE_BYTES:
        return note
    return encoded[: MAX_NOTE_BYTES - len("…".encode())].decode(errors="ignore") + "…"


class EventRecorder:
    """Writes events in the background. An event that cannot be written is logged and dropped."""

    def __init__(self, client: Client, reporter: str) -> None:
        self._client = client
        self._reporter = reporter
        self._recent: OrderedDict[int, float] = OrderedDict()
        self._pending: deque[tuple[Resource, ObjectMeta, str, str, str, str, float]] = deque()
        self._writers: list[asyncio.Task[None]] = []

    def record(
        self, about: CustomResource, level: Literal["Normal", "Warning"], reason: str, action: str, note: str
    ) -> None:
        """Write an event about a custom resource, unless an identical one was written recently."""
        identity = hash((about.metadata.uid, reason, note))
        now = time.monotonic()
        if now - self._recent.get(identity, -DEDUPLICATION_SECONDS) < DEDUPLICATION_SECONDS:
            return
        self._recent[identity] = now
        self._recent.move_to_end(identity)
        while len(self._recent) > MAX_RECENT_EVENTS:
            self._recent.popitem(last=False)
        note = note[: MAX_NOTE_BYTES + 1]  # it may quote a pod, and wait for long
        self._pending.append((about.kind.resource, about.metadata, level, reason, action, note, time.time()))
        self._writers = [writer for writer in self._writers if not writer.done()]
        if len(self._writers) < MAX_CONCURRENT_WRITES:
            self._writers.append(asyncio.create_task(self._write_pending()))

    async def close(self) -> None:
        """Wait for pending events to be written."""
        await asyncio.gather(*self._writers, return_exceptions=True)

    async def _write_pending(self) -> None:
        """Thousands of events may be waiting, so none has a manifest or a task of its own until its turn."""
        while self._pending:
            event = event_manifest(self._reporter, *self._pending.popleft())
            try:
                await self._client.create(event)
            except (ApiError, OSError, TimeoutError) as error:
                log.warning("Cannot write an event", extra={"reason": event["reason"], "error": str(error)})


NEGATIVE_POLARITY = frozenset(
    {
        "Degraded",
        "AtRisk",
        "ClientRestartRequired",
        "QuorumLost",
        "DataLost",
        "DrillFailed",
        "FieldsNotActedOn",
        "Stalled",
        "EarlierBackupsIgnored",
    }
)
"""Condition types that report a problem when True. All others do so when False."""
OUTAGE_CONDITIONS = ("DataLost", "QuorumLost", "Available", "Degraded")
"""Conditions that describe the same incident, the most severe first."""
_HAVE_OWN_EVENT = frozenset({*DENIALS, REQUEST_FAILED, STEP_FAILED})


def step_reason(step: Step) -> str:
    """Return the event reason for a step, such as `Applied`, `Deleted` or `RemoveMember`."""
    match step.action:
        case Apply():
            return "Applied"
        case Delete():
            return "Deleted"
        case Call() as call:
            return call.printed_name


def step_object(step: Step) -> str:
    """Return the object of a step as kind/name, or "" for a call."""
    match step.action:
        case Apply(object=manifest):
            return f"{manifest['kind']}/{manifest['metadata']['name']}"
        case Delete(kind=kind, name=name):
            return f"{kind}/{name}"
        case _:
            return ""


def record_steps(recorder: EventRecorder, resource: CustomResource, group: Sequence[Step]) -> None:
    """Record one event for each distinct reason and message among the steps, listing their objects."""
    grouped: dict[tuple[str, str], list[str]] = {}
    for step in group:
        if not step.quiet:
            grouped.setdefault((step_reason(step), step.why), []).append(step_object(step))
    for (reason, why), objects in grouped.items():
        named = ", ".join(o for o in objects if o)
        recorder.record(resource, "Normal", reason, reason, f"{why}: {named}" if named else why)


def record_conditions(recorder: EventRecorder, resource: CustomResource, plan: Plan) -> None:
    """Record an event for each changed condition, except Accepted=True and those that repeat a failure."""
    known = resource.status.get("conditions") or []
    before = {c.get("type"): c.get("status") for c in known}
    changed = changed_conditions(known, plan_conditions(plan))
    worsened = {c.type for c in changed if is_warning(c, before.get(c.type)) and before.get(c.type) != c.status}
    most_severe = next((type_ for type_ in OUTAGE_CONDITIONS if type_ in worsened), None)
    for condition in changed:
        if (condition.type == "Accepted" and condition.status == "True") or condition.reason in _HAVE_OWN_EVENT:
            continue
        if condition.type == OPERATIONS_IN_PROGRESS:  # their steps have events
            continue
        bad = is_warning(condition, before.get(condition.type))
        if condition.type in OUTAGE_CONDITIONS:  # one Warning when an incident begins or gets worse
            bad = condition.type == most_severe
        if not known and not bad:
            continue
        level: Literal["Normal", "Warning"] = "Warning" if bad else "Normal"
        note = f"{condition.type} is {condition.status}" + (f": {condition.message}" if condition.message else "")
        recorder.record(resource, level, condition.reason, condition.type, note)


def record_plan_events(recorder: EventRecorder, resource: CustomResource, plan: Plan) -> None:
    """Record the events of a plan."""
    for event in plan.events:
        recorder.record(resource, event.level, event.reason, event.reason, event.note)


def is_warning(condition: Condition, before: str | None) -> bool:
    """Whether a condition warrants a Warning event. Available=False does so only if it was True before."""
    if condition.type in NEGATIVE_POLARITY:
        return condition.status == "True"
    if condition.type == "Available":
        return condition.status == "False" and before == "True"
    return condition.status == "False" and condition.type not in ("Progressing", *INFORMATIONAL)
