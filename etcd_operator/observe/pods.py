"""Diagnoses member pods from their container statuses and termination messages.

What the status does not say somebody looks for at night with `kubectl describe`, in the wrong place first.

What a member that keeps ending said last: whether it is its data, its volume or its version that cannot be used. Seen
with 3.5.35, 3.6.16 and 3.7.3 whose files were broken on purpose. The kubelet keeps the end of the log only (2 KiB of
it), which after a crash is mostly the stack: so the frames of the database's own package count as well.
"""

from __future__ import annotations

import re

import msgspec
from msgspec import Struct

from common.control.condition import epoch
from common.kube.objects import ContainerState, ContainerStatus, Pod
from etcd_operator.api.versions import MinorVersion
from etcd_operator.observation.members import CONTAINER_CREATION_TIMEOUT_SECONDS, DataFault

_STARTING_REASONS = frozenset({"ContainerCreating", "PodInitializing"})
TERMINATION_OVERDUE_SECONDS = 60.0
"""Seconds after which a pod that should have ended never will by itself: nobody is there who could end it."""
_MAX_MESSAGE_LENGTH = 300
MIN_RESTARTS = 2
"""Restarts after which a member that ends in this way is believed not to come back by itself."""
PANIC_EXIT_CODE = 2
"""What a Go program exits with after a panic."""
_VOLUME_FULL = re.compile(r"no space left on device|disk quota exceeded")
_VOLUME_UNUSABLE = re.compile(r"read-only file system|input/output error|structure needs cleaning")
_DATA_CORRUPT = re.compile(
    r"found data inconsistency with peers"  # the check before it serves, from 3.6 on
    r"|crc mismatch|wal: file not found|max entry size limit exceeded"
    r"|failed to find database snapshot file|snapshot file doesn't exist|failed to recover v3 backend"
    r"|Was the raft log corrupted, truncated, or lost"
    r"|\"error\":\"invalid database\"|checksum error|failed to get all reachable pages"
    r"|Page expected to be|self identifies as|invalid page type|unexpected page type|already freed"
)
_VOLUME_EMPTY = re.compile(r"couldn't find local name .*in the initial cluster configuration")
_VERSION_TOO_OLD = re.compile(
    r"determined[- ]cluster[- ]version\"?: ?\"?(\d+)\.(\d+)"  # by the log; seen with 3.5.21 and 3.5.35 on data of 3.6
    r"|version \\?\"(\d+)\.(\d+)\.0\\?\" is not supported"  # by the form of the data; seen with 3.6.16 on data of 3.7
)
_BBOLT_FRAME = re.compile(r"go\.etcd\.io/bbolt\.")


def pod_problem(pod: Pod, now: float) -> str:
    """Empty where there is nothing to say."""
    if is_stuck_terminating(pod, now):
        return _stuck_terminating_message(pod.spec.node_name)
    for container in (*pod.status.init_container_statuses, *pod.status.container_statuses):
        waiting = container.state.waiting
        if waiting is not None and waiting.reason not in _STARTING_REASONS:
            last = _termination_reason(container.last_state.terminated)
            return ": ".join(part for part in (waiting.reason, last or waiting.message) if part)[:_MAX_MESSAGE_LENGTH]
        if (
            waiting is not None
            and waiting.reason == "ContainerCreating"
            and _seconds_since_scheduled(pod, now) >= CONTAINER_CREATION_TIMEOUT_SECONDS
        ):
            return f"its container waits to be created; kubectl describe pod {pod.metadata.name} says for what"
    for condition in pod.status.conditions:
        if condition.type == "PodScheduled" and condition.status == "False":
            return f"{condition.reason}: {condition.message}"[:_MAX_MESSAGE_LENGTH]
    return ""


def is_stuck_terminating(pod: Pod, now: float) -> bool:
    """It should have ended, and nobody on its node says that it has."""
    ends = pod.metadata.deletion_timestamp
    return ends is not None and now - epoch(ends) >= TERMINATION_OVERDUE_SECONDS


def _stuck_terminating_message(node: str) -> str:
    """Source: Kubernetes, "Non-graceful node shutdown handling"."""
    if not node:
        return "it should have ended by now"
    return (
        f"it should have ended by now; if its node {node} is off for good: kubectl taint nodes {node} "
        "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, or delete the Node, and the pod goes"
    )


def _seconds_since_scheduled(pod: Pod, now: float) -> float:
    since = (c.last_transition_time for c in pod.status.conditions if c.type == "PodScheduled" and c.status == "True")
    return now - epoch(next(since, None) or pod.metadata.creation_timestamp)


def _termination_reason(ended: ContainerState | None) -> str:
    """Why it ended the last time. What it logged has nothing to do with that where it was killed for its memory."""
    if ended is None:
        return ""
    if ended.reason == "OOMKilled":
        return "OOMKilled: it needs more memory than its limit allows"
    return _last_log_message(ended.message)


def _last_log_message(log: str) -> str:
    """The last line that it logged; of a structured one the sentence and the error."""
    lines = log.rstrip().splitlines() or [""]
    line = next((entry for entry in reversed(lines) if entry.startswith("panic: ")), lines[-1])
    if line.startswith("\t"):  # the end of a stack whose beginning did not fit
        return "it panicked; its log says why"
    try:
        report = msgspec.json.decode(line, type=_LogLine)
    except msgspec.DecodeError:
        return line
    return ": ".join(part for part in (report.msg, report.error) if part)


class _LogLine(Struct):
    msg: str
    error: str = ""


def data_fault(pod: Pod) -> DataFault:
    """What the pod's member says is wrong with its data, where it ended again and again."""
    text, exit_code = _crash_output(pod)
    if _VOLUME_FULL.search(text):
        return DataFault.FULL
    if _VOLUME_UNUSABLE.search(text):
        return DataFault.UNUSABLE
    if _VOLUME_EMPTY.search(text):
        return DataFault.EMPTY
    if _DATA_CORRUPT.search(text):
        return DataFault.BROKEN
    crashed = exit_code == PANIC_EXIT_CODE and _BBOLT_FRAME.search(text) is not None
    return DataFault.BROKEN if crashed else DataFault.NONE


def last_start_found_no_data(pod: Pod) -> bool:
    """Whether the member's last exit reported an empty volume, also if the kubelet is starting it again right now."""
    container = _etcd_container(pod)
    ended = container.state.terminated or container.last_state.terminated
    return ended is not None and _VOLUME_EMPTY.search(ended.message) is not None


def required_minor(pod: Pod) -> MinorVersion | None:
    """The least minor that knows what the pod's member has on its volume, where it ended because it is older.

    It may be more: a member ends at the first entry of its log that it is too old for.
    """
    found = _VERSION_TOO_OLD.search(_crash_output(pod)[0])
    if found is None:
        return None
    major, minor = (int(number) for number in found.groups() if number is not None)
    return major, minor


def _crash_output(pod: Pod) -> tuple[str, int | None]:
    """And with what the member exited. Nothing where it runs, or did not end often enough."""
    container = _etcd_container(pod)
    ended = container.state.terminated or container.last_state.terminated
    if container.state.running is not None or ended is None or container.restart_count < MIN_RESTARTS:
        return "", 0
    return ended.message, ended.exit_code


def _etcd_container(pod: Pod) -> ContainerStatus:
    return next((c for c in pod.status.container_statuses if c.name == "etcd"), ContainerStatus("etcd"))
