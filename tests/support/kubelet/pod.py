"""The lifecycle of one pod: binding, init containers, containers, status updates and termination.

A Job's pod is not restarted. It succeeds or fails by its exit codes, and remains until it is deleted.
"""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import aiohttp

from tests.support.kubelet import pod_spec
from tests.support.kubelet.container import Command, Container, RestartPolicy, always, never, on_failure
from tests.support.kubelet.probe import Prober

if TYPE_CHECKING:
    from tests.support.kubelet.kubelet import FullPod, Kubelet

PROBE_SECONDS = 0.15
SIDECAR_GRACE_SECONDS = 2.0  # counted from the exit of the main containers
RETRY_SECONDS = 0.2


class RunningPod:
    """A pod on the fake kubelet. `live` runs it until it is deleted."""

    def __init__(self, kubelet: Kubelet, seen: FullPod) -> None:
        self.name = seen.metadata.name
        self.uid = seen.metadata.uid
        self.address = kubelet.addresses.of(self.name, seen.spec.get("subdomain", ""))
        self._kubelet = kubelet
        self._seen = seen
        self._spec = seen.spec
        changed = asyncio.Event()
        self._init_specs: list[dict[str, Any]] = self._spec.get("initContainers") or []
        self._inits = [Container(c["name"], c["image"], changed.set) for c in self._init_specs]
        self._beside = [
            c for c, s in zip(self._inits, self._init_specs, strict=True) if s.get("restartPolicy") == "Always"
        ]
        self._finite = self._spec.get("restartPolicy") == "Never"
        self._over = False
        self.containers = [Container(c["name"], c["image"], changed.set) for c in self._spec["containers"]]
        self._changed = changed
        self._terminating = asyncio.Event()
        self._vanished = False

    @property
    def labels(self) -> Mapping[str, str]:
        """The labels that Services select by."""
        return self._seen.metadata.labels

    @property
    def ready(self) -> bool:
        """Whether all containers are ready."""
        return all(c.ready for c in self.containers)

    def terminate(self) -> None:
        """Handle a deletion with a grace period."""
        self._terminating.set()

    def vanish(self) -> None:
        """Handle a forced deletion."""
        self._vanished = True
        self._terminating.set()

    def kill(self) -> None:
        """Kill all containers, which then restart."""
        for container in self.containers:
            container.kill()

    async def live(self) -> None:
        """Run the pod until it is deleted."""
        if not self._spec.get("nodeName"):
            await self._kubelet.api.bind(self._kubelet.namespace, self.name, self._kubelet.node)
        work = [asyncio.create_task(self._run()), asyncio.create_task(self._report())]
        try:
            await self._terminating.wait()
            grace = 0.0 if self._vanished else float(self._spec.get("terminationGracePeriodSeconds", 30))
            await asyncio.gather(*(c.end(grace) for c in (*self._inits, *self.containers)))
        finally:
            for task in work:
                task.cancel()
            await asyncio.gather(*work, return_exceptions=True)
        if not self._vanished:
            if self._finite:
                self._over = True
                await self._kubelet.api.patch_status(self._kubelet.namespace, self.name, self.uid, self._status())
            await self._kubelet.api.delete_now(self._kubelet.namespace, self.name, self.uid)

    async def _run(self) -> None:
        async with asyncio.TaskGroup() as sidecars:
            if await self._initialize(sidecars):
                async with asyncio.TaskGroup() as side_by_side:
                    for container, spec in zip(self.containers, self._spec["containers"], strict=True):
                        again = never if self._finite else always
                        side_by_side.create_task(self._keep_running(container, spec, again))
            for container in reversed(self._beside):
                await container.end(SIDECAR_GRACE_SECONDS)
        self._over = True
        self._changed.set()

    async def _initialize(self, sidecars: asyncio.TaskGroup) -> bool:
        """Run the init containers in order, without waiting for sidecars to exit. Return whether all succeeded."""
        for container, spec in zip(self._inits, self._init_specs, strict=True):
            if container in self._beside:
                sidecars.create_task(self._keep_running(container, spec, always))
                while not container.running:  # noqa: ASYNC110 - the container may restart several times first
                    await asyncio.sleep(PROBE_SECONDS)
            elif await container.run(await self._command(container, spec), never if self._finite else on_failure):
                return False
        return True

    async def _keep_running(self, container: Container, spec: dict[str, Any], again: RestartPolicy) -> None:
        command = await self._command(container, spec)
        probing = asyncio.create_task(self._probe(container, spec))
        try:
            await container.run(command, again)
        finally:
            probing.cancel()

    async def _command(self, container: Container, spec: dict[str, Any]) -> Command:
        """Build a container's command, waiting until everything that it references exists."""
        kubelet = self._kubelet
        while True:
            try:
                metadata = {"name": self.name, "uid": self.uid, "namespace": kubelet.namespace}
                pod = {"metadata": metadata, "spec": {"nodeName": kubelet.node}}
                read = self._read
                environment = await pod_spec.environment(spec, pod, self.address, read)
                whole = {"metadata": {"uid": self.uid}, "spec": self._spec}
                volumes = await pod_spec.volumes(whole, kubelet.folder, read)
            except pod_spec.MissingReference as missing:
                container.wait_for("CreateContainerConfigError", str(missing))
            else:
                words = [pod_spec.expanded(w, environment) for w in (*spec.get("command", ()), *spec.get("args", ()))]
                program = kubelet.programs(spec["image"], words)
                if program is not None:
                    message = kubelet.folder / f"{self.uid}.{container.name}.message"
                    place = partial(pod_spec.translate_to_host, container=spec, volumes=volumes, address=self.address)
                    at = spec["terminationMessagePath"]
                    return Command(
                        [place(word).replace(at, str(message)) for word in program],
                        {name: place(value) for name, value in environment.items()},
                        await self._hosts(),
                        kubelet.folder / f"{self.name}.{container.name}.log",
                        message,
                        spec["terminationMessagePolicy"] == "FallbackToLogsOnError",
                    )
                container.wait_for("ErrImagePull", f"image {spec['image']} not found")
            await asyncio.sleep(RETRY_SECONDS)

    async def _hosts(self) -> Path:
        """Return the hosts file. Members resolve each other; other pods also resolve Services to ready pods."""
        kubelet = self._kubelet
        if self._spec.get("subdomain"):
            return kubelet.addresses.hosts
        services = await kubelet.api.list(kubelet.namespace, "services")
        ready = [(pod.address, pod.labels) for pod in kubelet.pods.values() if pod.ready]
        own = kubelet.folder / f"{self.uid}.hosts"
        own.write_text("\n".join([kubelet.addresses.hosts.read_text(), *pod_spec.service_hosts(services, ready), ""]))
        return own

    async def _read(self, plural: str, name: str) -> dict[str, Any] | None:
        return await self._kubelet.api.read(self._kubelet.namespace, plural, name)

    async def _probe(self, container: Container, spec: dict[str, Any]) -> None:
        """Run the readiness probe. Liveness probes are omitted, because no test here makes a process hang."""
        async with Prober(self.address, spec) as prober:
            while True:
                ready = container.running and await prober.ready()
                if ready != container.ready:
                    container.ready = ready
                    self._changed.set()
                await asyncio.sleep(PROBE_SECONDS)

    async def _report(self) -> None:
        """Write the status whenever it changes."""
        last: dict[str, Any] = {}
        while True:
            status = self._status()
            if status != last:
                with suppress(aiohttp.ClientError):
                    await self._kubelet.api.patch_status(self._kubelet.namespace, self.name, self.uid, status)
                    last = status
            await self._changed.wait()
            self._changed.clear()

    def _status(self) -> dict[str, Any]:
        inits = [c for c in self._inits if c not in self._beside]
        started = all(not c.running for c in inits) and any(c.running for c in self.containers)
        ready = self.ready
        running = started or any("running" in c.status()["state"] or c.status()["lastState"] for c in self.containers)
        conditions = {
            "PodScheduled": True, "Initialized": running, "ContainersReady": ready, "Ready": ready,
        }  # fmt: skip
        return {
            "phase": self._ended() or ("Running" if running else "Pending"),
            "hostIP": "127.0.0.1",
            "podIP": self.address,
            "podIPs": [{"ip": self.address}],
            "conditions": [{"type": type_, "status": str(value)} for type_, value in conditions.items()],
            "initContainerStatuses": [c.status() for c in self._inits],
            "containerStatuses": [c.status() for c in self.containers],
        }

    def _ended(self) -> str:
        """Return the terminal phase, or an empty string if the pod has not finished."""
        if not (self._finite and self._over):
            return ""
        return "Succeeded" if all(c.code == 0 for c in self.containers) else "Failed"
