"""Finds the containers that crashed recently. Between two crashes, a pod is ready and the conditions are good. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, NamedTuple

from common.cli.features.values import mappings, seconds, value
from common.cli.status.state import ReportedCondition, State

if TYPE_CHECKING:
    from common.cli.api import Object

LOOP_SECONDS = 900.0  # the kubelet waits up to 5 minutes, and ends its backoff once a container has run for 10
RECENT_SECONDS = 86400.0
MEMORY_LOOP_RESTARTS = 2
CRASH_RESTARTS = 3  # a new member may exit once or twice before its peers' names resolve
_MILDER_STATES = ("Ready", "Standby", "Progressing", "Paused", "Stale")


class Crashes(NamedTuple):
    """What the pods of a cluster add to its verdict."""

    blockers: tuple[ReportedCondition, ...] = ()
    warnings: tuple[ReportedCondition, ...] = ()

    def applied_to(self, state: State) -> State:
        """Return the state, which a loop makes Degraded at best."""
        if not self.blockers:
            return state
        return State("Degraded" if state.name in _MILDER_STATES else state.name, (*self.blockers, *state.blockers))


def find_crashes(pods: Iterable[Object], now: float) -> Crashes:
    """Judge the last exit of each container. A new pod, such as one with more memory, has none."""
    blockers = []
    warnings = []
    for pod in pods:
        for container, ended in _failed_containers(pod):
            finished = value(ended, str, "finishedAt")
            age = now - seconds(finished)
            restarts = value(container, int, "restartCount")
            subject = f"Container {container['name']} of pod {pod['metadata']['name']}"
            when = f"at {finished} (restarts: {restarts})"
            if remedy := _memory_remedy(pod, container["name"], ended):
                message = f"{subject} ran out of memory {when}; {remedy}"
                if age < LOOP_SECONDS and restarts >= MEMORY_LOOP_RESTARTS:
                    blockers.append(ReportedCondition("OutOfMemoryLoop", message))
                elif age < RECENT_SECONDS:
                    warnings.append(ReportedCondition("RanOutOfMemory", message))
            elif age < LOOP_SECONDS and restarts >= CRASH_RESTARTS:
                warnings.append(
                    ReportedCondition("RepeatedCrashes", f"{subject} exited with code {ended['exitCode']} {when}")
                )
    return Crashes(tuple(blockers), tuple(warnings))


def _failed_containers(pod: Object) -> Iterator[tuple[Object, Object]]:
    """Yield the status and the last exit. An init container that has since succeeded does not count."""
    for field in ("initContainerStatuses", "containerStatuses"):
        for container in mappings(pod, "status", field):
            ended = value(container, dict, "state", "terminated") or value(container, dict, "lastState", "terminated")
            if ended.get("exitCode"):
                yield container, ended


def _memory_remedy(pod: Object, name: str, ended: Object) -> str:
    """Return an empty string if the exit had another cause."""
    if ended.get("reason") != "OOMKilled":
        is_heap_full = "java.lang.OutOfMemoryError" in value(ended, str, "message")
        return "raise its Java heap and its memory limit" if is_heap_full else ""
    containers = (*mappings(pod, "spec", "initContainers"), *mappings(pod, "spec", "containers"))
    container = next((found for found in containers if found["name"] == name), None)
    limit = value(container, str, "resources", "limits", "memory")
    return f"raise its memory limit of {limit}" if limit else "it has no memory limit, so raise its memory request"
