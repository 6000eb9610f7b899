"""Diagnoses member pods from their container statuses and termination messages.

The patterns match the output of 3.5.35, 3.6.16 and 3.7.3 on damaged files. The kubelet keeps only the last 2 KiB of the
log, which after a panic is mostly the stack trace, so the frames of bbolt's page checks also count as corruption.
Its other frames do not: they also appear when the volume or the memory is full.
"""

from __future__ import annotations

import re

from msgspec import Struct

from common.sdk import ContainerState, Pod
from common.sdk.control import describe_stranded, is_overdue
from common.sdk.resources import epoch
from common.sdk.volumes import OUT_OF_SPACE
from common.sdk.workload import MAX_REASON_LENGTH, decode_or_none, failing_container, start_error
from etcd_operator.api.versions import MinorVersion
from etcd_operator.membership.observation import CONTAINER_CREATION_TIMEOUT_SECONDS, DataFault

MIN_RESTARTS = 2
"""The number of restarts after which a crashing member is not expected to recover by itself."""
PANIC_EXIT_CODE = 2
_VOLUME_UNUSABLE = re.compile(r"read-only file system|input/output error|structure needs cleaning")
_DATA_CORRUPT = re.compile(
    r"found data inconsistency with peers"  # the initial corruption check, since 3.6
    r"|crc mismatch|wal: file not found|max entry size limit exceeded"
    r"|failed to find database snapshot file|snapshot file doesn't exist|failed to recover v3 backend"
    r"|Was the raft log corrupted, truncated, or lost"
    r"|\"error\":\"invalid database\"|checksum error|failed to get all reachable pages"
    r"|Page expected to be|self identifies as|invalid page type|unexpected page type|already freed"
)
_VOLUME_EMPTY = re.compile(r"couldn't find local name .*in the initial cluster configuration")
_NOT_A_MEMBER = re.compile(r"member count is unequal|permanently removed from the cluster")
_VERSION_TOO_OLD = re.compile(
    r"determined[- ]cluster[- ]version\"?: ?\"?(\d+)\.(\d+)"  # from the Raft log: 3.5 on data of 3.6
    r"|version \\?\"(\d+)\.(\d+)\.0\\?\" is not supported"  # from the storage version: 3.6 on data of 3.7
)
_BBOLT_CHECK_FRAME = re.compile(r"go\.etcd\.io/bbolt\S*\.(?:freepages|recursivelyCheck|[fF]astCheck)")


def pod_problem(pod: Pod, now: float) -> str:
    """Return why a pod is not running, in etcd's own words if it has exited; empty if it is running or starting."""
    if is_stuck_terminating(pod, now):
        return f"it is {describe_stranded(pod.spec.node_name)}"
    container = failing_container(pod)
    if container and container.state.waiting and (last := _termination_reason(container.last_state.terminated)):
        return f"{container.state.waiting.reason}: {last}"[:MAX_REASON_LENGTH]
    return start_error(pod) or _stuck_creation(pod, now)


def _stuck_creation(pod: Pod, now: float) -> str:
    containers = (*pod.status.init_container_statuses, *pod.status.container_statuses)
    is_creating = any(c.state.waiting and c.state.waiting.reason == "ContainerCreating" for c in containers)
    if not is_creating or _seconds_since_scheduled(pod, now) < CONTAINER_CREATION_TIMEOUT_SECONDS:
        return ""
    command = f"kubectl -n {pod.metadata.namespace} describe pod {pod.metadata.name}"
    return f"its container is stuck in ContainerCreating; see {command}"


def unready_seconds(pod: Pod, now: float) -> float:
    """Return how long the pod has not been ready; 0 if it is, or if that is unknown."""
    condition = pod.condition("Ready", "False")
    return now - epoch(condition.last_transition_time) if condition and condition.last_transition_time else 0.0


def is_stuck_terminating(pod: Pod, now: float) -> bool:
    """Whether the pod is past its termination deadline and its node has not confirmed that it stopped."""
    return is_overdue(epoch(pod.metadata.deletion_timestamp), now)


def _seconds_since_scheduled(pod: Pod, now: float) -> float:
    scheduled = pod.condition("PodScheduled", "True")
    return now - epoch((scheduled and scheduled.last_transition_time) or pod.metadata.creation_timestamp)


def _termination_reason(ended: ContainerState | None) -> str:
    """Return why the container last exited. After an OOM kill, its log is irrelevant."""
    if ended is None:
        return ""
    if ended.reason == "OOMKilled":
        return "OOMKilled: it needs more memory than its limit allows"
    return last_log_message(ended.message)


def last_log_message(log: str) -> str:
    """Return the panic line or the last line of a log. A JSON line is reduced to its message and error."""
    lines = log.rstrip().splitlines() or [""]
    line = next((entry for entry in reversed(lines) if entry.startswith("panic: ")), lines[-1])
    if line.startswith("\t"):  # the tail of a truncated stack trace
        return "it panicked; see its log"
    report = decode_or_none(line, _LogLine)
    return line if report is None else ": ".join(part for part in (report.msg, report.error) if part)


class _LogLine(Struct):
    msg: str
    error: str = ""


def data_fault(pod: Pod) -> DataFault:
    """Return the data or volume fault that a crash-looping member reports."""
    text, exit_code = _crash_output(pod)
    if OUT_OF_SPACE.search(text):
        return DataFault.FULL
    if _VOLUME_UNUSABLE.search(text):
        return DataFault.UNUSABLE
    if _VOLUME_EMPTY.search(text):
        return DataFault.EMPTY
    if _DATA_CORRUPT.search(text):
        return DataFault.BROKEN
    crashed = exit_code == PANIC_EXIT_CODE and _BBOLT_CHECK_FRAME.search(text) is not None
    return DataFault.BROKEN if crashed else DataFault.NONE


def last_start_found_no_data(pod: Pod) -> bool:
    """Whether the member's last exit reported an empty volume, also if the kubelet is starting it again right now."""
    ended = pod.container("etcd").last_exit
    return ended is not None and _VOLUME_EMPTY.search(ended.message) is not None


def lost_initial_data(pod: Pod) -> bool:
    """Whether an initial member keeps exiting on an empty volume, because a peer remembers its first start."""
    return "has already been bootstrapped" in _crash_output(pod)[0]


def exited_as_nonmember(log: str) -> bool:
    """Whether etcd exited because its member was removed or not added yet, as happens while it is replaced."""
    return bool(_NOT_A_MEMBER.search(log) or _VOLUME_EMPTY.search(log))


def required_minor(pod: Pod) -> MinorVersion | None:
    """Return the minor that the member's data requires, if the member exited because it is older.

    This is a lower bound, because the member exits at the first log entry that it cannot apply.
    """
    found = _VERSION_TOO_OLD.search(_crash_output(pod)[0])
    if found is None:
        return None
    major, minor = (int(number) for number in found.groups() if number is not None)
    return major, minor


def _crash_output(pod: Pod) -> tuple[str, int | None]:
    """Return the termination message and exit code of a crash-looping member, or empty values for any other."""
    container = pod.container("etcd")
    ended = container.last_exit
    if container.state.running is not None or ended is None or container.restart_count < MIN_RESTARTS:
        return "", 0
    return ended.message, ended.exit_code
