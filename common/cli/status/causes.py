"""What Kubernetes knows about why pods, volumes and Jobs do not work. Pure."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple

from common.cli.clusters import MEMBER_LABEL, is_ready
from common.cli.features.values import mappings, seconds, value
from common.control.errors.remedies import terminating_pvc_remedy

if TYPE_CHECKING:
    from common.cli.api import Object

MAX_LOG_LINE_LENGTH = 400
_STARTING = frozenset({"ContainerCreating", "PodInitializing"})
_NO_ANSWER = frozenset({"NoLeader", "NotAnswering", "WaitingForMembers"})
_ERROR_LINE = re.compile(r"error|fatal|panic|exception", re.IGNORECASE)
_RESIZE_ERRORS = ("ControllerResizeError", "NodeResizeError")
_VOLUME_AFFINITY = re.compile(r"volume node affinity conflict|didn't match PersistentVolume's node affinity")
_VOLUME_AFFINITY_REMEDY = (
    "Its volume is tied to a node or zone. Bring that back, uncordon it, or make room there. Only if it is gone for "
    "good, delete the PVC and then the pod, which starts on an empty volume."
)
_PULL = "Check the image name and version, the registry and the pull secrets."
_REMEDIES = {
    "Unschedulable": "Check the resource requests, node selectors, affinity and volumes against the nodes.",
    "ErrImagePull": _PULL,
    "ImagePullBackOff": _PULL,
    "ErrImageNeverPull": _PULL,
    "InvalidImageName": _PULL,
    "CreateContainerConfigError": "Create the Secret or ConfigMap that the message names, or correct the spec.",
    "FailedMount": "Check that the Secret, ConfigMap or volume exists.",
    "OOMKilled": "Raise the memory limit.",
    "FailedCreate": "Raise the quota, or change the spec so that the admission policy allows it.",
    "ClaimPending": "Check that the StorageClass exists and that its provisioner runs.",
    "ProvisioningFailed": "Check that the StorageClass exists and that its provisioner runs.",
    "Forbidden": "Raise the quota, or ask an administrator about the policy or permission. The operator retries.",
    "Invalid": "Correct the field of the spec that results in this value.",
}


class Cause(NamedTuple):
    """A problem of one object."""

    object: str
    reason: str
    message: str
    remedy: str = ""


class Events:
    """The events of a namespace."""

    def __init__(self, events: Iterable[Object]) -> None:
        self._by_uid: dict[str, list[Object]] = defaultdict(list)
        for event in events:
            self._by_uid[value(event, str, "involvedObject", "uid")].append(event)

    def about(self, subject: Object) -> list[Object]:
        """Return the events of an object, newest first. Those of a former object with its name do not count."""
        return oldest_first(self._by_uid.get(subject["metadata"]["uid"], ()))[::-1]


def oldest_first(events: Iterable[Object]) -> list[Object]:
    """Sort events. Those of one second keep the order of the list, in which an object's first event comes first."""
    return sorted(events, key=lambda event: seconds(event_time(event)))


def event_time(event: Object) -> str:
    """Return when an event last occurred. The two event APIs store that in different fields."""
    last = value(event, str, "series", "lastObservedTime") or event.get("lastTimestamp") or event.get("eventTime")
    return last or value(event, str, "metadata", "creationTimestamp")


def edit_time(resource: Object) -> str:
    """Return when the spec of a resource was last written."""
    managers = mappings(resource, "metadata", "managedFields")
    edits = (entry.get("time", "") for entry in managers if "f:spec" in entry.get("fieldsV1", {}))
    return str(max((resource["metadata"]["creationTimestamp"], *edits)))


def is_member(pod: Object) -> bool:
    """Whether a pod belongs to a StatefulSet, as opposed to a Job."""
    return MEMBER_LABEL in pod["metadata"].get("labels", {})


def claim_names(pod: Object) -> list[str]:
    """Return the PVCs that a pod mounts."""
    names = (value(volume, str, "persistentVolumeClaim", "claimName") for volume in mappings(pod, "spec", "volumes"))
    return list(filter(None, names))


def pod_status(pod: Object) -> str:
    """Return one word, like the STATUS column of `kubectl get pods`."""
    if is_ready(pod):
        return "Ready"
    if "deletionTimestamp" in pod["metadata"]:
        return "Terminating"
    waiting = (value(container, str, "state", "waiting", "reason") for container in _containers(pod))
    phase = value(pod, str, "status", "phase")
    return next(filter(None, waiting), "NotReady" if phase == "Running" else phase)


def pod_causes(pod: Object, events: Events, now: float) -> Iterator[Cause]:
    """Yield why a pod is not ready."""
    if is_ready(pod) or pod["status"].get("phase") == "Succeeded":
        return
    name = f"pod/{pod['metadata']['name']}"
    if deadline := pod["metadata"].get("deletionTimestamp"):
        if seconds(deadline) < now:
            remedy = "Check that its node responds, and that no finalizer holds it."
            yield Cause(name, "Terminating", "The pod still exists after its grace period", remedy)
        return
    scheduled = next((c for c in mappings(pod, "status", "conditions") if c["type"] == "PodScheduled"), {})
    if scheduled.get("status") == "False":
        yield _cause(name, scheduled)
    elif "reason" in pod["status"]:  # such as Evicted
        yield _cause(name, pod["status"])
    elif found := [cause for container in _containers(pod) for cause in _container_causes(pod, container)]:
        yield from found
    elif warning := next((e for e in events.about(pod) if _is_pod_warning(e)), None):
        yield _cause(name, warning)
    elif not value(pod, str, "spec", "nodeName"):
        yield Cause(name, "Pending", "No scheduler has assigned the pod to a node")


def connection_causes(name: str, reason: str, members: Sequence[Object]) -> Iterator[Cause]:
    """Yield a hint if the operator gets no answer although the kubelet does."""
    if reason in _NO_ANSWER and members and all(map(is_ready, members)):
        remedy = "Check that the NetworkPolicies of the namespace allow the operator, and that it is not overloaded."
        yield Cause(name, "PodsAreReady", "All pods are ready, so the operator may be unable to reach them", remedy)


def claim_causes(claim: Object, events: Events) -> Iterator[Cause]:
    """Yield why a PVC is not bound, or does not grow."""
    name = f"pvc/{claim['metadata']['name']}"
    phase = value(claim, str, "status", "phase")
    recent = events.about(claim)
    if phase == "Lost":
        yield Cause(name, "ClaimLost", "Its PersistentVolume no longer exists")
    elif phase == "Pending":
        if warning := next((event for event in recent if event.get("type") == "Warning"), None):
            yield _cause(name, warning)
        elif not recent or recent[0].get("reason") not in ("WaitForFirstConsumer", "WaitForPodScheduled"):
            message = recent[0].get("message") if recent else "Not bound"
            yield _cause(name, {"reason": "ClaimPending", "message": message})
    yield from (
        _cause(name, {**c, "reason": c["type"]})
        for c in mappings(claim, "status", "conditions")
        if c["type"] in _RESIZE_ERRORS
    )


def creation_causes(kind: str, owner: Object, events: Events) -> Iterator[Cause]:
    """Yield why a StatefulSet or Job cannot create a pod, unless it has created them since."""
    if kind == "job":
        complete = any(value(owner, int, "status", count) for count in ("active", "succeeded", "failed"))
    else:
        complete = value(owner, int, "status", "replicas") >= value(owner, int, "spec", "replicas")
    failures = [event for event in events.about(owner) if event.get("reason") == "FailedCreate"]
    if failures and not complete:
        yield _cause(f"{kind}/{owner['metadata']['name']}", failures[0])


def _is_pod_warning(event: Object) -> bool:
    return event.get("type") == "Warning" and event.get("reason") != "FailedScheduling"


def _cause(name: str, source: Object) -> Cause:
    reason = value(source, str, "reason")
    message = value(source, str, "message").strip()
    if _VOLUME_AFFINITY.search(message):
        return Cause(name, reason, message, _VOLUME_AFFINITY_REMEDY)
    return Cause(name, reason, message, terminating_pvc_remedy(message) or _REMEDIES.get(reason, ""))


def _containers(pod: Object) -> Sequence[Object]:
    return [*mappings(pod, "status", "initContainerStatuses"), *mappings(pod, "status", "containerStatuses")]


def _container_causes(pod: Object, container: Object) -> Iterator[Cause]:
    name = pod["metadata"]["name"]
    waiting = value(container, dict, "state", "waiting")
    if container.get("ready") or waiting.get("reason") in _STARTING:
        return
    if waiting and waiting.get("reason") != "CrashLoopBackOff":
        yield _cause(f"pod/{name}", waiting)
        return
    current = value(container, dict, "state", "terminated")
    ended = current or value(container, dict, "lastState", "terminated")
    if not waiting and not ended.get("exitCode"):
        return
    reason = "OOMKilled" if ended.get("reason") == "OOMKilled" else "CrashLoopBackOff" if waiting else "Error"
    message = f"Container {container['name']} exited with code {ended.get('exitCode', 0)}"
    if line := _error_line(ended.get("message", "")):
        message += f": {line}"
    logs = f"kubectl -n {pod['metadata']['namespace']} logs {name} -c {container['name']}{'' if current else ' -p'}"
    yield Cause(f"pod/{name}", reason, message, _REMEDIES.get(reason, f"Read `{logs}`."))


def _error_line(message: str) -> str:
    """Return one line of a termination message, which is often the end of a log with a stack trace or usage text."""
    lines = [line.strip() for line in message.splitlines() if line.strip()]
    errors = [line for line in lines if _ERROR_LINE.search(line) and not line.startswith("at ")]
    line = (errors or lines or [""])[-1]
    return line if len(line) <= MAX_LOG_LINE_LENGTH else line[: MAX_LOG_LINE_LENGTH - 3] + "..."
