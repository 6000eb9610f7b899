"""Access to the local cluster's components, container processes and pod networks.

This works on a local cluster only. Any other cluster is disrupted through its API alone.
"""

from __future__ import annotations

import os
import signal
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from deploy.local import processes, settings
from deploy.local.settings import Instance


class Node:
    """The node of a local cluster, which is this machine."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance

    @classmethod
    def of(cls, kubeconfig: str) -> Node | None:
        """Return the node of a kubeconfig, or None if the cluster is not local."""
        path = Path(kubeconfig).resolve()
        return next((cls(each) for each in settings.every() if each.kubeconfig.resolve() == path), None)

    def component(self, name: str) -> int:
        """Return the PID of a component. Raises ProcessLookupError if it is not running."""
        pid = processes.running(self.instance, name)
        if pid is None:
            raise ProcessLookupError(f"{name} is not running")
        return pid

    @property
    def volumes(self) -> Path:
        """The directory of the pods' volumes."""
        return self.instance.folder


def container_process(container_id: str) -> int:
    """Return the PID of a container's first process. `container_id` has the form containerd://<id>."""
    wanted = container_id.rpartition("/")[2]
    found = [int(p.name) for p in Path("/proc").iterdir() if p.name.isdigit() and wanted and _is_in(p, wanted)]
    if not found:
        raise ProcessLookupError(f"no process of container {wanted[:12]}")
    return min(found)


def _is_in(process: Path, container: str) -> bool:
    try:
        return container in (process / "cgroup").read_text()
    except FileNotFoundError, ProcessLookupError, PermissionError:
        return False


def freeze(pid: int) -> None:
    """Suspend a process."""
    os.kill(pid, signal.SIGSTOP)


def thaw(pid: int) -> None:
    """Resume a process if it still exists."""
    if Path(f"/proc/{pid}").exists():
        os.kill(pid, signal.SIGCONT)


class PodNetwork:
    """A handle on a pod's network namespace that stays valid when the container restarts."""

    def __init__(self, pid: int) -> None:
        self._namespace = os.open(f"/proc/{pid}/ns/net", os.O_RDONLY)
        if os.fstat(self._namespace).st_ino == Path("/proc/self/ns/net").stat().st_ino:
            self.close()
            raise ProcessLookupError("that process is not in a pod's network")

    def iptables(self, *words: str) -> None:
        """Run iptables in the pod's network namespace. Nothing outside the pod is affected."""
        enter = ["nsenter", f"--net=/proc/self/fd/{self._namespace}", "--", "iptables", "-w", "5"]
        subprocess.run([*enter, *words], check=True, capture_output=True, pass_fds=[self._namespace], timeout=30)

    def close(self) -> None:
        """Release the handle."""
        os.close(self._namespace)


def add_filter_rules(pid: int, rules: Sequence[Sequence[str]]) -> PodNetwork:
    """Add packet filter rules to the pod of a process. `clear_filter_rules` removes them."""
    network = PodNetwork(pid)
    for rule in rules:
        network.iptables("-A", *rule)
    return network


def clear_filter_rules(network: PodNetwork) -> None:
    """Remove all packet filter rules."""
    network.iptables("-F", "INPUT")
    network.iptables("-F", "OUTPUT")
    network.close()


@contextmanager
def busy_disk(folder: Path, megabytes: int = 64) -> Iterator[None]:
    """Keep the disk of `folder` busy with synchronous writes for the duration of the block."""
    file = folder / "chaos-busy-disk"
    script = 'while :; do dd if=/dev/zero of="$1" bs=1M count="$2" oflag=dsync conv=notrunc 2>/dev/null; done'
    writing = subprocess.Popen(["sh", "-c", script, "sh", file, str(megabytes)], start_new_session=True)
    try:
        yield
    finally:
        os.killpg(writing.pid, signal.SIGKILL)
        writing.wait()
        file.unlink(missing_ok=True)
