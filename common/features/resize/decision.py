"""Decides for each pod whether it is resized in place, restarted or left alone, and what the next call is. Pure."""

from __future__ import annotations

import re
from collections.abc import Sequence
from decimal import Decimal

from msgspec.structs import replace

from common.control.plan import Reason
from common.features.resize import causes, sizes
from common.features.resize.application import ResizeApplication
from common.features.resize.namespace import Admission, format_amount
from common.features.resize.observation import (
    RESIZED,
    Candidate,
    FinishResize,
    Record,
    RecordMemoryUse,
    RequestResize,
    Verdict,
    WithdrawResize,
)
from common.features.resize.sizes import Setting
from common.json_types import JsonMapping

MEMORY_IN_USE = "MemoryInUse"
NOT_ADMITTED = "ResourcesNotAdmitted"
RESIZE_BLOCKED_REASONS = (MEMORY_IN_USE, NOT_ADMITTED)
TIMEOUT_SECONDS = 60.0
STALE_CONDITION_SECONDS = 5.0
"""For this long, a pod's condition may still be about an earlier request."""
HEADROOM_PERCENT = 10
MAX_MESSAGE_LENGTH = 300
_TOLERANCE = {sizes.CPU: Decimal("0.001"), sizes.MEMORY: Decimal(1)}
_MIN_CPU = Decimal("0.01")
"""The kubelet rounds to millicores and bytes, and raises a lower CPU limit to this."""
_NAMESPACE_REFUSAL = re.compile(r"(exceeded|failed) quota|(usage|ratio) per (Container|Pod)")


def decide(
    app: ResizeApplication, candidates: Sequence[Candidate], admission: Admission | None, now: float
) -> dict[str, Verdict]:
    """Return the verdicts by pod. `admission` is None if the namespace's quotas and LimitRanges cannot be read."""
    verdicts = {}
    for candidate in candidates:
        verdict = _verdict(app, candidate, admission, now)
        if candidate.revision:
            verdicts[candidate.name] = verdict
        elif verdict.in_place:
            verdicts[candidate.name] = Verdict()
    return verdicts


def _verdict(app: ResizeApplication, candidate: Candidate, admission: Admission | None, now: float) -> Verdict:
    record = candidate.record
    is_attempted = record.revision == candidate.revision != ""
    failure = record.failure if is_attempted else ""
    is_pending = is_attempted and record.sent and not failure
    cause = candidate.refusal or ("" if is_pending else causes.restart_cause(app, candidate))
    missing = sizes.differing(candidate.live_changes, candidate.requested)
    if not cause and (is_pending or not missing) and not _unapplied(candidate):
        return Verdict(call=_finish(app, candidate))
    if is_pending:
        failure = _kubelet_failure(candidate.pod, now - record.since)
    cause = cause or failure
    if (blocker := _memory_blocker(app, candidate)) is not None:
        return Verdict(cause, blocker, _withdrawal(candidate, failure) or _memory_record(candidate))
    if is_pending and not cause:
        return Verdict(progress=_kubelet_message(candidate.pod))
    blocker = _admission_blocker(app, candidate, admission, cause)
    if cause or blocker:
        return Verdict(cause, blocker, _withdrawal(candidate, failure))
    return Verdict(call=_request(candidate, missing))


def _request(candidate: Candidate, missing: sizes.Sizes) -> RequestResize:
    original = {setting: candidate.requested.get(setting, "") for setting in missing} | dict(candidate.record.original)
    record = Record(candidate.revision, original=tuple(original.items()))
    return RequestResize(*_identity(candidate), record, sizes.spec_patch(candidate.pod, missing))


def _memory_record(candidate: Candidate) -> RecordMemoryUse | None:
    """Each write causes another reconcile, so a small rise is not recorded."""
    if candidate.used_memory <= _with_headroom(candidate.record.used_memory) or candidate.refusal:
        return None
    return RecordMemoryUse(*_identity(candidate), replace(candidate.record, used_memory=candidate.used_memory))


def _identity(candidate: Candidate) -> tuple[str, str, str, str]:
    metadata = candidate.metadata
    return candidate.name, metadata.uid, metadata.resource_version, candidate.revision


def _unapplied(candidate: Candidate) -> list[Setting]:
    """Return the changed settings for which the kubelet does not report what the pod's spec asks for."""
    settings = dict(candidate.record.original) | candidate.live_changes
    return [setting for setting in settings if setting.resource in _TOLERANCE and not _is_applied(candidate, setting)]


def _is_applied(candidate: Candidate, setting: Setting) -> bool:
    requested = sizes.amount(candidate.requested, setting)
    actual = sizes.amount(candidate.actual, setting)
    is_raised = setting.section == sizes.LIMITS and 0 < requested < actual == _MIN_CPU
    return is_raised or abs(actual - requested) < _TOLERANCE[setting.resource]


def _finish(app: ResizeApplication, candidate: Candidate) -> FinishResize:
    desired = candidate.new["metadata"].get("annotations", {})
    annotations = {name: desired[name] for name in app.annotations if name in desired}
    if candidate.changes:
        annotations[RESIZED] = "true"
    return FinishResize(*_identity(candidate), annotations)


def _withdrawal(candidate: Candidate, failure: str) -> WithdrawResize | None:
    """Ask for what is in effect, and not for the original: the memory limit may have been raised since."""
    record = candidate.record
    if not record.sent or candidate.refusal:
        return None
    actual = {one: candidate.actual[one] for one, _ in record.original if one in candidate.actual}
    is_guaranteed = sizes.qos_class(candidate.pod, candidate.requested) == sizes.GUARANTEED
    for limit in [setting for setting in actual if setting.section == sizes.LIMITS]:
        request = limit._replace(section=sizes.REQUESTS)  # the kubelet may report the new one already
        if is_guaranteed or sizes.amount(actual, request) > sizes.amount(actual, limit):
            actual[request] = actual[limit]
    record = replace(record, revision=record.revision if failure else "", failure=failure)
    patch = sizes.spec_patch(candidate.pod, sizes.differing(actual, candidate.requested))
    return WithdrawResize(*_identity(candidate), record, patch)


def _kubelet_message(pod: JsonMapping) -> str:
    for type_ in ("PodResizePending", "PodResizeInProgress"):
        for condition in pod["status"].get("conditions") or ():
            if condition["type"] == type_ and condition["status"] == "True" and condition.get("reason"):
                return f"{condition['reason']}: {condition.get('message', '')}"[:MAX_MESSAGE_LENGTH]
    return ""


def _kubelet_failure(pod: JsonMapping, seconds: float) -> str:
    message = _kubelet_message(pod)
    if seconds < (STALE_CONDITION_SECONDS if message.startswith("Infeasible") else TIMEOUT_SECONDS):
        return ""
    if message:
        return f"the kubelet reports {message}"
    return f"the kubelet has not applied the resize within {TIMEOUT_SECONDS:.0f} seconds"


def _with_headroom(used: int) -> int:
    return used * (100 + HEADROOM_PERCENT) // 100


def _memory_blocker(app: ResizeApplication, candidate: Candidate) -> Reason | None:
    """A restart is no way out: the new process would load the same data, and be killed."""
    limit = Setting(app.container, sizes.LIMITS, sizes.MEMORY)
    used = candidate.used_memory or candidate.record.used_memory
    needed = _with_headroom(used)
    if limit not in candidate.lowered_memory or needed <= sizes.amount(candidate.changes, limit):
        return None
    if candidate.old is None:
        return None  # an autoscaler may have raised the limit, and would again
    if causes.application_cause(app, candidate, limit):
        return None  # the new process sizes itself for the limit
    field = f"{app.field}.limits.memory"
    message = (
        f"{candidate.name} uses {format_amount(used, sizes.MEMORY)} of memory, which is too much for a limit of "
        f"{candidate.changes[limit]}. Set {field} to at least {format_amount(needed, sizes.MEMORY)}"
    )
    return Reason(MEMORY_IN_USE, message, field)


def _admission_blocker(
    app: ResizeApplication, candidate: Candidate, admission: Admission | None, cause: str
) -> Reason | None:
    if admission is None:
        rejection = cause if _NAMESPACE_REFUSAL.search(cause) else ""
        remedy = "raise that limit and allow the operator to list resourcequotas and limitranges"
    else:
        rejection = admission.rejection(candidate.name, recreated=bool(cause))
        remedy = "have that policy changed"
    if not rejection:
        return None
    message = (
        f"{candidate.name} could not be recreated with the new resources: {rejection}. Change {app.field}, or {remedy}"
    )
    return Reason(NOT_ADMITTED, message, app.field)
