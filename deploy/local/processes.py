"""Start and track the cluster's components, each with a log file and a PID file."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path

from . import cgroups
from .settings import TREE, Host, Instance
from .shell import Trouble

PROC = Path("/proc")
# The shell joins the cgroup before exec, so that no child process escapes it. It also raises the open file limit, which
# containers inherit.
ENTER = """
echo $$ > "$1" || exit
shift
{ ulimit -n 1048576 || ulimit -n "$(ulimit -H -n)"; } 2>/dev/null
exec "$@"
"""


def start(
    host: Host,
    name: str,
    command: Sequence[str | Path],
    *,
    inside: bool = True,
    env: Mapping[str, str] | None = None,
) -> None:
    """Start a component unless it is running. It runs in the host's namespaces unless `inside` is false."""
    if running(host, name):
        return
    argv = [str(argument) for argument in command]
    if inside:
        argv = [*nsenter_command(host), *argv]
    with (host.logs / f"{name}.log").open("ab") as log:
        child = subprocess.Popen(
            ["/bin/sh", "-c", ENTER, "sh", str(cgroups.entry(host)), *argv],
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            start_new_session=True,
            cwd="/",
            env={**_environment(), **(env or {})},
        )
    _pid_file(host, name).parent.mkdir(exist_ok=True)
    _pid_file(host, name).write_text(f"{child.pid} {_start_time(child.pid)}\n")


def start_module(instance: Instance, name: str, *, inside: bool) -> None:
    """Start a module of this package as a component."""
    command = [sys.executable, "-m", f"deploy.local.{name}", instance.name]
    environment = {"PYTHONPATH": str(TREE), "PYTHONDONTWRITEBYTECODE": "1", "TRIAD_STATE": str(instance.folder.parent)}
    start(instance, name, command, inside=inside, env=environment)


def _environment() -> dict[str, str]:
    """Return a clean environment, because the user's proxy settings or KUBECONFIG would affect the components."""
    return {"PATH": f"{os.environ.get('PATH', '')}:/usr/local/sbin:/usr/sbin:/sbin:/usr/bin:/bin", "HOME": "/root"}


def nsenter_command(host: Host) -> list[str]:
    """Return the command prefix that enters the host's namespaces.

    `ip netns exec` would remount /sys, which hides the cgroups from kubelet.
    """
    pid = running(host, "namespaces")
    if not pid:
        raise Trouble(f"the cluster {host.cluster.name} is not running; start it with `make cluster`")
    return ["nsenter", f"--net=/proc/{pid}/ns/net", f"--mount=/proc/{pid}/ns/mnt", "--"]


def running(host: Host, name: str) -> int | None:
    """Return the component's PID if it is running. The start time is compared too, because PIDs are reused."""
    try:
        pid, started = _pid_file(host, name).read_text().split()
    except FileNotFoundError, ValueError:
        return None
    return int(pid) if started and _start_time(int(pid)) == started else None


def started(host: Host) -> list[str]:
    """Return the names of all components that have a PID file."""
    return sorted(path.stem for path in (host.folder / "pid").glob("*.pid"))


def log_tail(host: Host, name: str, lines: int = 12) -> str:
    """Return the last lines of a component's log, for error messages."""
    try:
        text = (host.logs / f"{name}.log").read_text(errors="replace")
    except FileNotFoundError:
        return "(no log)"
    return "\n".join("  " + line for line in text.splitlines()[-lines:])


def _pid_file(host: Host, name: str) -> Path:
    return host.folder / "pid" / f"{name}.pid"


def _start_time(pid: int) -> str:
    """Return a process's start time in clock ticks since boot, or an empty string if it has exited."""
    try:
        fields = Path(PROC, str(pid), "stat").read_text().rsplit(")", 1)[1].split()
    except FileNotFoundError, ProcessLookupError:
        return ""
    return "" if fields[0] in "ZX" else fields[19]
