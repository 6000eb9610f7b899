"""The observed state of a pod, and why it does not start. An application subclasses it for its own facts."""

from __future__ import annotations

from msgspec import Struct

from common.kube.objects import ContainerStatus, Pod
from common.text import epoch
from common.workload.full_volumes import exited_on_full_volume

MAX_REASON_LENGTH = 300
_STARTING_REASONS = frozenset({"ContainerCreating", "PodInitializing", ""})
"""The kubelet gives no reason between creating a container and starting it."""
_START_FAILURE_REASONS = frozenset({"StartError", "ContainerCannotRun"})


class ObservedPod(Struct, frozen=True, kw_only=True, order=True):
    """The parts of a pod that rules use. Pods sort by ordinal. Times are in seconds since the epoch."""

    ordinal: int
    """-1 if its name has none."""
    name: str
    uid: str
    resource_version: str = ""
    revision: str = ""
    created: float = 0.0
    node_name: str = ""
    address: str = ""
    ready: bool = False
    started: bool = True
    """Whether the application has ever started in it, however briefly."""
    terminating: bool = False
    termination_deadline: float = 0.0
    """When its termination grace period expires; 0 unless it is terminating."""
    failure_reason: str = ""
    """Why it is not running, such as Unschedulable or CrashLoopBackOff; empty if it is running or starting."""
    out_of_space: bool = False
    """Whether the application last exited on a full volume, and is not ready again."""

    @property
    def stateful_set(self) -> str:
        """The name of its StatefulSet, which may not exist."""
        return self.name.rpartition("-")[0]

    @property
    def crash_looping(self) -> bool:
        """Whether it is not running because a container keeps exiting."""
        return self.failure_reason.startswith("CrashLoopBackOff")


def observe_pod(pod: Pod, container: str) -> ObservedPod:
    """Summarize a pod whose application runs in `container`."""
    meta = pod.metadata
    suffix = meta.name.rpartition("-")[2]
    ready = pod.ready
    return ObservedPod(
        ordinal=int(suffix) if suffix.isdecimal() else -1,
        name=meta.name,
        uid=meta.uid,
        resource_version=meta.resource_version,
        revision=pod.revision,
        created=epoch(meta.creation_timestamp),
        node_name=pod.spec.node_name,
        address=pod.status.pod_ip,
        ready=ready,
        started=_has_run(pod.container(container)),
        terminating=meta.deletion_timestamp is not None,
        termination_deadline=epoch(meta.deletion_timestamp),
        failure_reason=start_error(pod),
        out_of_space=not ready and exited_on_full_volume(pod, container),
    )


def _has_run(container: ContainerStatus) -> bool:
    """One that could not be created also has a terminated state. After a reboot, only the restart count may remain."""
    if container.state.running is not None:
        return True
    ended = container.last_exit
    return container.restart_count > 0 if ended is None else ended.reason not in _START_FAILURE_REASONS


def failing_container(pod: Pod) -> ContainerStatus | None:
    """Return the first container that waits because of an error."""
    containers = (*pod.status.init_container_statuses, *pod.status.container_statuses)
    return next((c for c in containers if c.state.waiting and c.state.waiting.reason not in _STARTING_REASONS), None)


def start_error(pod: Pod) -> str:
    """Return why a pod does not start, according to the kubelet or the scheduler; empty if neither reports an error."""
    container = failing_container(pod)
    if container is not None and (waiting := container.state.waiting) is not None:
        ended = container.last_state.terminated
        exit_code = f" (exit code {ended.exit_code})" if ended is not None and ended.exit_code else ""
        return f"{waiting.reason}{exit_code}: {waiting.message}"[:MAX_REASON_LENGTH]
    unscheduled = pod.condition("PodScheduled", "False")
    return "" if unscheduled is None else f"{unscheduled.reason}: {unscheduled.message}"[:MAX_REASON_LENGTH]
