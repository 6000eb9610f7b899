"""`python3 -m deploy.local check`: verify that teardown leaves nothing behind.

It starts a uniquely named cluster, runs a pod, deletes the cluster, and compares the machine with its prior state.
"""

from __future__ import annotations

import os
import re
import shutil
import time
from collections.abc import Callable
from pathlib import Path

from . import cgroups, disks, kubectl, settings
from .down import down
from .images import programs
from .progress import duration, say
from .settings import Instance
from .shell import Trouble, run
from .up import chosen_nodes, chosen_parts, up

# Directories in which container runtimes tend to leave files.
WATCHED_FOLDERS = ("/run", "/run/netns", "/var/lib/cni", "/var/log", "/var/lib/kubelet", "/var/lib/containerd")
COUNTERS = re.compile(r"\[\d+:\d+\]")
GROUP = re.compile(r"triad-[^/\n]+")
POD = f"""
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{name: check}}
spec: {{accessModes: [ReadWriteOnce], resources: {{requests: {{storage: 1Mi}}}}}}
---
apiVersion: v1
kind: Pod
metadata: {{name: check}}
spec:
  containers:
  - name: shell
    image: {programs.BUSYBOX}
    command: [sh, -c, "echo started > /data/log; cat /data/log; exec sleep 1000"]
    volumeMounts: [{{name: data, mountPath: /data}}]
  securityContext: {{runAsUser: 65532, fsGroup: 65532}}
  volumes:
  - name: data
    persistentVolumeClaim: {{claimName: check}}
"""


def check() -> None:
    """Raise Trouble if the cluster does not work or leaves something behind."""
    name = f"check-{os.getpid()}"
    os.environ["CLUSTER"] = name
    before = machine_state()
    parts = chosen_parts()
    nodes = chosen_nodes()
    try:
        seconds = _timed(lambda: up(parts, nodes))
        say(f"up: {duration(seconds)}")
        say(f"up again: {duration(_timed(lambda: up(parts, nodes)))}")
        instance = settings.find(name)
        if instance and "node" in parts:
            _run_test_pod(instance)
    finally:
        say(f"down: {duration(_timed(lambda: down(name)))}")
    leaked = {line for line in machine_state() - before if not _belongs_to_other_cluster(line, name)}
    if leaked:
        raise Trouble("teardown left these behind:\n" + "\n".join(sorted(f"  {line}" for line in leaked)))
    say("nothing was left behind")


def machine_state() -> set[str]:
    """List the machine's network settings, mounts, loop devices, cgroups, files and processes."""
    state = {f"link {line.split(': ')[1].split('@')[0]}" for line in run(["ip", "-o", "link"]).splitlines()}
    state |= {f"address {' '.join(line.split()[1:4])}" for line in run(["ip", "-o", "address"]).splitlines()}
    state |= {f"route {line.strip()}" for line in run(["ip", "route"]).splitlines()}
    for program in ("iptables-save", "ip6tables-save"):
        rules = run([program]).splitlines() if shutil.which(program) else []
        state |= {f"{program} {COUNTERS.sub('', line)}" for line in rules if not line.startswith("#")}
    state |= {f"mount {line}" for line in Path("/proc/self/mounts").read_text().splitlines()}
    state |= {f"loop device {name}" for name in disks.attached()}
    state |= {f"cgroup {path}" for path in cgroups.MOUNT.glob("*/*") if path.is_dir()}
    state |= {f"file {path}" for folder in WATCHED_FOLDERS for path in Path(folder).glob("*")}
    return state | {f"process {line}" for line in _processes()}


def _run_test_pod(instance: Instance) -> None:
    """Run a pod with a volume, and test logs, exec and DNS."""
    run(kubectl.words(instance, "apply", "-f", "-"), stdin=POD)
    seconds = _timed(
        lambda: run(kubectl.words(instance, "wait", "--for=condition=Ready", "--timeout=60s", "pod/check"))
    )
    say(f"a pod with a volume: {duration(seconds)}")
    if run(kubectl.words(instance, "logs", "check")) != "started\n":
        raise Trouble("kubectl logs did not return the test pod's output")
    resolved = run(kubectl.words(instance, "exec", "check", "--", "nslookup", "kubernetes.default.svc.cluster.local"))
    if str(instance.services[1]) not in resolved:
        raise Trouble(f"DNS lookup failed in the test pod:\n{resolved}")


def _processes() -> list[str]:
    found = []
    for folder in Path("/proc").glob("[0-9]*"):
        try:
            command = (folder / "cmdline").read_bytes().replace(b"\0", b" ").decode(errors="replace")
            group = (folder / "cgroup").read_text()
        except FileNotFoundError, ProcessLookupError:
            continue
        if command and (cgroup := GROUP.search(group)):  # a zombie has no command line
            found.append(f"{folder.name} {cgroup[0]} {command}")
    return found


def _belongs_to_other_cluster(line: str, name: str) -> bool:
    """Return whether a line belongs to another cluster that was started during the check."""
    others = [instance for instance in settings.every() if instance.name != name]
    marks = {mark for other in others for mark in (other.interface, other.cgroup, str(other.pods), str(other.folder))}
    return any(re.search(rf"{re.escape(mark)}(?![-\w])", line) for mark in marks)


def _timed(work: Callable[[], object]) -> float:
    started = time.monotonic()
    work()
    return time.monotonic() - started
