"""One cgroup for each host, so that teardown finds exactly the processes that the host started.

PID files would miss containerd's shims and the pods. Namespaces cannot identify an instance after a crash, because the
kernel reuses their IDs.
"""

from __future__ import annotations

import os
import signal
import time
from contextlib import suppress
from pathlib import Path

from .settings import Host
from .shell import Trouble

MOUNT = Path("/sys/fs/cgroup")
EMPTY_SCANS = 3  # consecutive scans that must find nothing before teardown is complete


def _hierarchies() -> list[Path]:
    """Return all hierarchies, since runc uses them all: one for cgroup v2, or one per controller for v1 and hybrid."""
    if (MOUNT / "cgroup.controllers").exists():
        return [MOUNT]
    return [path for path in sorted(MOUNT.iterdir()) if (path / "cgroup.procs").exists() and not path.is_symlink()]


def _tracking() -> Path:
    """Return the hierarchy that the host's own components are placed in. Pods are in every hierarchy."""
    candidates = [MOUNT, MOUNT / "pids", MOUNT / "memory", MOUNT / "systemd"]
    for path in candidates:
        if (path / "cgroup.procs").exists():
            return path
    raise Trouble("no cgroup hierarchy is mounted at /sys/fs/cgroup; mount cgroup v1 or v2")


def create(host: Host) -> None:
    """Create the host's cgroup with a leaf for its components, since cgroup v2 allows processes only in leaves."""
    for hierarchy in _hierarchies():
        group = hierarchy / host.cgroup
        try:
            (group / "system").mkdir(parents=True, exist_ok=True)
        except OSError as error:
            raise Trouble(f"cannot create cgroup {group}: {error.strerror}") from error
        if hierarchy == MOUNT:
            controllers = (MOUNT / "cgroup.controllers").read_text().split()
            for parent in (MOUNT, group):
                _enable(parent / "cgroup.subtree_control", controllers)
        for name in ("cpuset.cpus", "cpuset.mems"):
            if hierarchy != MOUNT and (hierarchy / name).exists():
                (group / name).write_text((group.parent / name).read_text())


def _enable(control: Path, controllers: list[str]) -> None:
    for controller in controllers:
        try:
            control.write_text(f"+{controller}")
        except OSError:
            continue  # cpu fails while real-time processes run; kubelet reports missing controllers


def entry(host: Host) -> Path:
    """Return the cgroup.procs file that a new component writes its PID to."""
    return _tracking() / host.cgroup / "system" / "cgroup.procs"


def processes(host: Host) -> list[int]:
    """Return the PIDs of the host's components, shims and pods.

    Every hierarchy is read, because a process that moves between cgroups during the scan can be missed in one.
    """
    found: set[int] = set()
    for hierarchy in _hierarchies():
        for folder, _, files in os.walk(hierarchy / host.cgroup):
            if "cgroup.procs" in files:
                found.update(_members(Path(folder, "cgroup.procs")))
    return sorted(found)


def _members(path: Path) -> list[int]:
    try:
        return [int(line) for line in path.read_text().split()]
    except OSError:
        return []  # the cgroup was removed during the scan


def end(host: Host, timeout_seconds: float = 120.0) -> None:
    """Kill all processes of the host and remove its cgroups.

    This repeats until nothing is left, because a starting container can create cgroups while it is being killed.
    """
    deadline = time.monotonic() + timeout_seconds
    empty_scans = 0
    while empty_scans < EMPTY_SCANS:
        pids = processes(host)
        for pid in pids:
            with suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
        busy = [] if pids else _remove(host)
        empty_scans = 0 if pids or busy else empty_scans + 1
        if time.monotonic() > deadline:
            raise Trouble(f"timed out removing processes {pids} and cgroups {[str(path) for path in busy]}")
        time.sleep(0.05)


def _remove(host: Host) -> list[Path]:
    """Remove the empty cgroups, innermost first, and return those that are still busy."""
    groups = [hierarchy / host.cgroup for hierarchy in _hierarchies()]
    for group in groups:
        for folder, _, _ in os.walk(group, topdown=False):
            with suppress(OSError):  # a cgroup stays busy for a moment after its processes exit
                Path(folder).rmdir()
    return [group for group in groups if group.exists()]
