"""Finds what keeps a copy from running, and how long that may last before the rehearsal fails. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import NamedTuple

from common.control.errors import failures
from common.control.errors.remedies import QUOTA_EXCEEDED
from common.control.reporting.readiness import STALLED
from common.features.rehearsal import api
from common.features.rehearsal.observation import RehearsalObservation
from common.kube.objects import Pod
from common.resources.kind import CustomResource

CONDITION_SECONDS = 15.0
QUOTA_SECONDS = 45.0  # the quota of a replaced pod is not released at once, and its successor is retried every 20 s
START_SECONDS = 90.0  # the kubelet tries to pull an image four times
SCHEDULING_SECONDS = 600.0  # an autoscaler may be adding a node
CRASH_RESTARTS = 2
FIRST_START_CRASH_RESTARTS = 4  # a new member may exit until its peers' names resolve
_PULL_ERRORS = ("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull")
_CREATE_ERRORS = ("CreateContainerConfigError", "CreateContainerError")


class Fault(NamedTuple):
    """A problem, and the seconds for which it is tolerated."""

    code: str
    message: str
    seconds: float = 0.0


def find_faults(observed: RehearsalObservation, failure_reasons: Collection[str]) -> Iterator[Fault]:
    """Yield the faults, the most specific first."""
    is_edited = observed.status.phase != api.RESTORING
    failed = "EditFailed" if is_edited else "RestoreFailed"
    refused = "EditRefused" if is_edited else "RestoreFailed"
    is_checking = observed.status.phase == api.CHECKING
    # No status is recorded while a step of the rehearsal itself is denied, so that cannot be timed.
    for fault in _rejection(observed.resource, "CheckNotStarted" if is_checking else refused):
        yield fault._replace(seconds=0.0)
    yield from (Fault(failed, message) for message in _crashes(observed))
    for shortage, seconds in _shortages_of_original(observed):
        message = f"The copy was removed, because the original may need its quota or nodes. {shortage}"
        yield Fault("OriginalNeedsCapacity", message, seconds)
    for pod in observed.pods:
        is_check = is_checking and pod not in observed.servers
        yield from _start_faults(pod, "CheckNotStarted" if is_check else failed)
    for resource in filter(None, (observed.copy, *observed.restores)):
        yield from _rejection(resource, refused)
        for condition in resource.status.get("conditions") or ():
            is_final = condition.get("type") == STALLED and resource.condition("Accepted").get("status") != "False"
            is_current = condition.get("observedGeneration") == resource.metadata.generation
            if is_current and (is_final or condition.get("reason") in failure_reasons):
                yield Fault(failed, condition.get("message", ""), CONDITION_SECONDS)


def _rejection(resource: CustomResource, code: str) -> Iterator[Fault]:
    """A Job that a cluster cannot create does not reject its spec, but the copy has only Jobs that it needs."""
    for type_, status in (("Accepted", "False"), (failures.RECONCILE_FAILED, "True")):
        condition = resource.condition(type_)
        if condition.get("status") != status:
            continue
        message = condition.get("message", "")
        if QUOTA_EXCEEDED in message:
            remedy = "A copy with fewer members needs less; see spec.members."
            yield Fault("QuotaExceeded", f"The namespace has no quota left. {message} {remedy}", QUOTA_SECONDS)
        elif type_ == "Accepted" and condition.get("observedGeneration") == resource.metadata.generation:
            yield Fault(code, message, CONDITION_SECONDS)
        elif condition.get("reason") in failures.DENIALS and resource.kind.is_cluster:
            yield Fault(code, message, QUOTA_SECONDS)


def _shortages_of_original(observed: RehearsalObservation) -> Iterator[tuple[str, float]]:
    """Yield those that began after the rehearsal. A new pod is unschedulable until its volume is provisioned."""
    start = observed.status.start_time
    for resource in observed.original_resources:
        for condition in resource.status.get("conditions") or ():
            message = condition.get("message", "")
            is_new = (condition.get("lastTransitionTime") or "") >= start
            if condition.get("type") == failures.RECONCILE_FAILED and is_new and QUOTA_EXCEEDED in message:
                yield message, 0.0
    for pod in observed.original_pods:
        unscheduled = pod.condition("PodScheduled", "False")
        if unscheduled and unscheduled.reason == "Unschedulable" and pod.metadata.creation_timestamp >= start:
            yield f"Pod {pod.metadata.name} cannot be scheduled: {unscheduled.message}", CONDITION_SECONDS


def _crashes(observed: RehearsalObservation) -> Iterator[str]:
    """Once the edit has been rolled out, a single crash is one too many."""
    phase = observed.status.phase
    limit = FIRST_START_CRASH_RESTARTS if phase == api.RESTORING else CRASH_RESTARTS
    for exit_ in observed.exits:
        if phase in (api.VERIFYING, api.CHECKING):
            if exit_.is_down or observed.restarts[exit_.pod_uid] > observed.record.restarts.get(exit_.pod_uid, 0):
                yield exit_.message
        elif exit_.is_down and exit_.restarts >= limit:
            yield exit_.message


def _start_faults(pod: Pod, code: str) -> Iterator[Fault]:
    name = pod.metadata.name
    if (unscheduled := pod.condition("PodScheduled", "False")) is not None:
        message = f"Pod {name} cannot be scheduled: {unscheduled.message.rstrip('.')}"
        remedy = "If that lasts, check the StorageClass, add capacity, or lower spec.members."
        yield Fault("Unschedulable", f"{message}. {remedy}", SCHEDULING_SECONDS)
    for container in (*pod.status.init_container_statuses, *pod.status.container_statuses):
        waiting = container.state.waiting
        if waiting is not None and waiting.reason in _PULL_ERRORS:
            yield Fault(
                "ImagePullFailed", f"Pod {name} cannot pull {container.image}: {waiting.message}", START_SECONDS
            )
        elif waiting is not None and waiting.reason in _CREATE_ERRORS:
            yield Fault(code, f"Pod {name} cannot start: {waiting.message}", START_SECONDS)
