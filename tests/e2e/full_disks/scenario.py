"""Fills real volumes under an application, and checks what its status says and what data it keeps.

The tests need the production profile of the local cluster, whose volumes are small file systems.
"""

import contextlib
import errno
import os
import subprocess
import sys
import time
from abc import ABC, abstractmethod
from pathlib import Path

from deploy.install.waiting import State, eventually
from deploy.local import processes, settings

REPORTED_WITHIN_SECONDS = 120  # twice the promised time, which is printed
RECOVERED_WITHIN_SECONDS = 480  # the kubelet's restart backoff grows to 300 s
LARGER = "1Gi"


class Volume:
    """The file system of a PVC."""

    def __init__(self, cluster, namespace, pvc):
        instance = settings.instance_of(cluster.kubeconfig)
        assert instance is not None and instance.production, "run `make cluster PROFILE=production` first"
        name = cluster.get("v1", "PersistentVolumeClaim", namespace, pvc)["spec"]["volumeName"]
        path = cluster.get("v1", "PersistentVolume", None, name)["spec"]["local"]["path"]
        self._ballast = Path(f"/proc/{processes.running(instance, 'namespaces')}/root{path}/.ballast")

    def fill(self):
        """Take all the space that is free now."""
        with self._ballast.open("ab") as file:
            for size in (64 << 20, 1 << 20, 4096):
                try:
                    while True:
                        os.posix_fallocate(file.fileno(), os.fstat(file.fileno()).st_size, size)
                except OSError as error:
                    if error.errno != errno.ENOSPC:
                        raise

    def release(self, size):
        """Give this many bytes back."""
        os.truncate(self._ballast, self._ballast.stat().st_size - size)

    def free(self):
        self._ballast.unlink(missing_ok=True)


class Application(ABC):
    """A small deployment, with a client that records which writes were acknowledged."""

    api_version: str
    kind: str
    name: str
    pvcs: dict[str, str]
    """By pod."""
    errors: tuple[type[Exception], ...]
    """Those of a write that is not acknowledged."""

    def __init__(self, cluster, namespace):
        self.cluster = cluster
        self.namespace = namespace
        self.acknowledged = set()
        self._written = 0

    @abstractmethod
    def write(self, number):
        """Return only if the write was acknowledged."""

    @abstractmethod
    def stored(self):
        """The numbers that the application has."""

    @abstractmethod
    def expand(self):
        """Edit the spec to ask for LARGER volumes."""

    def try_write(self):
        self._written += 1
        with contextlib.suppress(*self.errors):
            self.write(self._written)
            self.acknowledged.add(self._written)
        return self._written in self.acknowledged

    def volume(self, pod):
        return Volume(self.cluster, self.namespace, self.pvcs[pod])

    def pvc_uids(self):
        return {pvc["metadata"]["uid"] for pvc in self.cluster.list_("v1", "PersistentVolumeClaim", self.namespace)}

    def conditions(self):
        found = self.cluster.get(self.api_version, self.kind, self.namespace, self.name)
        return {c["type"]: c for c in found.get("status", {}).get("conditions", ())}

    def triad_status(self):
        command = [sys.executable, "-m", "common.cli", "status", "-n", self.namespace]
        return subprocess.run(command, capture_output=True, text=True, timeout=120, check=False).stdout

    def fill(self, *pods, seconds=REPORTED_WITHIN_SECONDS):
        """Keep the volumes full and keep writing, until the status names them all."""
        volumes = [self.volume(pod) for pod in pods]
        began = time.monotonic()

        def reported():
            for volume in volumes:
                volume.fill()
            self.try_write()
            conditions = self.conditions().values()
            named = " ".join(c["message"] for c in conditions if c["reason"] == "VolumeFull")
            return State(all(self.pvcs[pod] in named for pod in pods), _describe(conditions))

        state = eventually(reported, seconds, f"VolumeFull for {pods}")
        print(f"{self.kind}: {pods} reported {time.monotonic() - began:.0f} s after the volumes filled: {state.text}")
        shown = self.triad_status()
        assert "Ready" not in shown.split(), shown
        assert "full" in shown, shown

    def restart(self, *pods):
        """Recreate pods on their full volumes, and wait until each has failed to start and is reported again."""
        before = {pod: self.cluster.get("v1", "Pod", self.namespace, pod)["metadata"]["uid"] for pod in pods}
        for pod in pods:
            self.cluster.delete("v1", "Pod", self.namespace, pod)

        def exited():
            for pod in pods:
                self.volume(pod).fill()  # a process frees some space as it stops
            self.try_write()
            found = {pod: self.cluster.get("v1", "Pod", self.namespace, pod) for pod in pods}
            new = [p["status"] for pod, p in found.items() if p and p["metadata"]["uid"] != before[pod]]
            crashed = [s for s in new if any(c["restartCount"] for c in s.get("containerStatuses", ()))]
            return State(len(crashed) == len(pods), f"{len(crashed)} have exited")

        eventually(exited, RECOVERED_WITHIN_SECONDS, "the new pods to exit")
        self.fill(*pods)

    def recover(self):
        """Wait until it is Ready and accepts writes, and check that every acknowledged one is there."""
        began = time.monotonic()

        def ready():
            if not self.try_write():
                return State(False, f"writes fail; {_describe(self.conditions().values())}")
            shown = self.triad_status()
            return State("Ready" in shown.split(), shown)

        eventually(ready, RECOVERED_WITHIN_SECONDS, "recovery")
        print(f"{self.kind}: Ready after {time.monotonic() - began:.0f} s, with {len(self.acknowledged)} writes")
        assert self.acknowledged - self.stored() == set()


def _describe(conditions):
    return "; ".join(f"{c['type']}={c['status']} {c['reason']}: {c['message']}" for c in conditions)


def one_volume_fills_until_a_file_is_deleted(application, pod):
    application.recover()
    uids = application.pvc_uids()
    application.fill(pod)
    application.volume(pod).free()
    application.recover()
    assert application.pvc_uids() == uids


def all_volumes_fill_until_they_are_expanded(application):
    application.recover()
    uids = application.pvc_uids()
    application.fill(*application.pvcs)
    application.restart(*application.pvcs)
    application.expand()
    application.recover()
    assert application.pvc_uids() == uids
