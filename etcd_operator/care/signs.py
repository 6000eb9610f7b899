"""What a member that keeps ending said last: whether it is its data, its volume or its version that cannot be used.

Seen with 3.5.35, 3.6.16 and 3.7.3 whose files were broken on purpose. The kubelet keeps the end of the log only (2 KiB
of it), which after a crash is mostly the stack: so the frames of the database's own package count as well.
"""

from __future__ import annotations

import re
from enum import Enum

from common.kube.objects import ContainerStatus, Pod
from etcd_operator.versions import Line

ENOUGH = 2
"""Restarts after which a member that ends in this way is believed not to come back by itself."""
CRASHED = 2
"""What a Go program exits with after a panic."""


class Sign(Enum):
    """What is wrong."""

    NONE = ""
    BROKEN = "its data is broken"
    UNUSABLE = "its volume cannot be written to"
    FULL = "its volume is full"
    EMPTY = "it found no data on its volume"
    """Proof that there is none: a member that has a log never reads the list in which it does not find itself."""


_FULL = re.compile(r"no space left on device|disk quota exceeded")
_UNUSABLE = re.compile(r"read-only file system|input/output error|structure needs cleaning")
_BROKEN = re.compile(
    r"found data inconsistency with peers"  # the check before it serves, from 3.6 on
    r"|crc mismatch|wal: file not found|max entry size limit exceeded"
    r"|failed to find database snapshot file|snapshot file doesn't exist|failed to recover v3 backend"
    r"|Was the raft log corrupted, truncated, or lost"
    r"|\"error\":\"invalid database\"|checksum error|failed to get all reachable pages"
    r"|Page expected to be|self identifies as|invalid page type|unexpected page type|already freed"
)
_EMPTY = re.compile(r"couldn't find local name .*in the initial cluster configuration")
_TOO_OLD = re.compile(
    r"determined[- ]cluster[- ]version\"?: ?\"?(\d+)\.(\d+)"  # by the log; seen with 3.5.21 and 3.5.35 on data of 3.6
    r"|version \\?\"(\d+)\.(\d+)\.0\\?\" is not supported"  # by the form of the data; seen with 3.6.16 on data of 3.7
)
_DATABASE_FRAME = re.compile(r"go\.etcd\.io/bbolt\.")


def sign_of(pod: Pod) -> Sign:
    """What the pod's member says is wrong with its data, where it ended again and again."""
    words, exit_code = _last_words(pod)
    if _FULL.search(words):
        return Sign.FULL
    if _UNUSABLE.search(words):
        return Sign.UNUSABLE
    if _EMPTY.search(words):
        return Sign.EMPTY
    if _BROKEN.search(words):
        return Sign.BROKEN
    crashed = exit_code == CRASHED and _DATABASE_FRAME.search(words) is not None
    return Sign.BROKEN if crashed else Sign.NONE


def last_start_found_no_data(pod: Pod) -> bool:
    """Whether the member's last exit reported an empty volume, also if the kubelet is starting it again right now."""
    container = _container(pod)
    ended = container.state.terminated or container.last_state.terminated
    return ended is not None and _EMPTY.search(ended.message) is not None


def needed_by(pod: Pod) -> Line | None:
    """The least minor that knows what the pod's member has on its volume, where it ended because it is older.

    It may be more: a member ends at the first entry of its log that it is too old for.
    """
    found = _TOO_OLD.search(_last_words(pod)[0])
    if found is None:
        return None
    major, minor = (int(number) for number in found.groups() if number is not None)
    return major, minor


def _last_words(pod: Pod) -> tuple[str, int | None]:
    """And with what the member exited. Nothing where it runs, or did not end often enough."""
    container = _container(pod)
    ended = container.state.terminated or container.last_state.terminated
    if container.state.running is not None or ended is None or container.restart_count < ENOUGH:
        return "", 0
    return ended.message, ended.exit_code


def _container(pod: Pod) -> ContainerStatus:
    return next((c for c in pod.status.container_statuses if c.name == "etcd"), ContainerStatus("etcd"))
