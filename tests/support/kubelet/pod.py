"""One pod: bound, its containers run one after the other and then side by side, its status, its end.

One that is never started again, a Job's, succeeds or fails by its containers' exit codes, and stays until it goes.
"""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import aiohttp

from tests.support.kubelet import wanted
from tests.support.kubelet.container import Again, Command, Container, always, never, on_failure
from tests.support.kubelet.probe import Prober

if TYPE_CHECKING:
    from tests.support.kubelet.kubelet import Kubelet, SeenPod

PROBE_SECONDS = 0.15
SIDECAR_GRACE = 2.0  # seconds that those beside have when the others have ended
TRY_AGAIN_SECONDS = 0.2


class RunningPod:
    """Made when the pod is first seen; `live` ends with it."""

    def __init__(self, kubelet: Kubelet, seen: SeenPod) -> None:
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
        """By which Services find it."""
        return self._seen.metadata.labels

    @property
    def ready(self) -> bool:
        """All of its containers are."""
        return all(c.ready for c in self.containers)

    def terminate(self) -> None:
        """It was deleted, and has its grace period."""
        self._terminating.set()

    def vanish(self) -> None:
        """It was deleted without one."""
        self._vanished = True
        self._terminating.set()

    def kill(self) -> None:
        """All containers die at once, and are started again."""
        for container in self.containers:
            container.kill()

    async def live(self) -> None:
        """Everything, until the pod is gone."""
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
                await self._kubelet.api.say(self._kubelet.namespace, self.name, self.uid, self._status())
            await self._kubelet.api.delete_now(self._kubelet.namespace, self.name, self.uid)

    async def _run(self) -> None:
        async with asyncio.TaskGroup() as beside:
            if await self._initialize(beside):
                async with asyncio.TaskGroup() as side_by_side:
                    for container, spec in zip(self.containers, self._spec["containers"], strict=True):
                        again = never if self._finite else always
                        side_by_side.create_task(self._keep_running(container, spec, again))
            for container in reversed(self._beside):
                await container.end(SIDECAR_GRACE)
        self._over = True
        self._changed.set()

    async def _initialize(self, beside: asyncio.TaskGroup) -> bool:
        """One after the other; those that stay beside have only to be started. Whether all went well."""
        for container, spec in zip(self._inits, self._init_specs, strict=True):
            if container in self._beside:
                beside.create_task(self._keep_running(container, spec, always))
                while not container.running:  # noqa: ASYNC110 - it may be started several times until then
                    await asyncio.sleep(PROBE_SECONDS)
            elif await container.run(await self._command(container, spec), never if self._finite else on_failure):
                return False
        return True

    async def _keep_running(self, container: Container, spec: dict[str, Any], again: Again) -> None:
        command = await self._command(container, spec)
        probing = asyncio.create_task(self._probe(container, spec))
        try:
            await container.run(command, again)
        finally:
            probing.cancel()

    async def _command(self, container: Container, spec: dict[str, Any]) -> Command:
        """Wait until all that it needs is there."""
        kubelet = self._kubelet
        while True:
            try:
                metadata = {"name": self.name, "uid": self.uid, "namespace": kubelet.namespace}
                pod = {"metadata": metadata, "spec": {"nodeName": kubelet.node}}
                read = self._read
                environment = await wanted.environment(spec, pod, self.address, read)
                whole = {"metadata": {"uid": self.uid}, "spec": self._spec}
                volumes = await wanted.volumes(whole, kubelet.folder, read)
            except wanted.NotThere as missing:
                container.wait_for("CreateContainerConfigError", str(missing))
            else:
                words = [wanted.expanded(w, environment) for w in (*spec.get("command", ()), *spec.get("args", ()))]
                program = kubelet.programs(spec["image"], words)
                if program is not None:
                    message = kubelet.folder / f"{self.uid}.{container.name}.message"
                    place = partial(wanted.placed, container=spec, volumes=volumes, address=self.address)
                    at = spec["terminationMessagePath"]
                    return Command(
                        [place(word).replace(at, str(message)) for word in program],
                        {name: place(value) for name, value in environment.items()},
                        await self._hosts(),
                        kubelet.folder / f"{self.name}.{container.name}.log",
                        message,
                        spec["terminationMessagePolicy"] == "FallbackToLogsOnError",
                    )
                container.wait_for("ErrImagePull", f"there is no image {spec['image']}")
            await asyncio.sleep(TRY_AGAIN_SECONDS)

    async def _hosts(self) -> Path:
        """Members know each other. Another's names lead through Services too: to the pods that are ready now."""
        kubelet = self._kubelet
        if self._spec.get("subdomain"):
            return kubelet.addresses.hosts
        services = await kubelet.api.list(kubelet.namespace, "services")
        ready = [(pod.address, pod.labels) for pod in kubelet.pods.values() if pod.ready]
        own = kubelet.folder / f"{self.uid}.hosts"
        own.write_text("\n".join([kubelet.addresses.hosts.read_text(), *wanted.service_hosts(services, ready), ""]))
        return own

    async def _read(self, plural: str, name: str) -> dict[str, Any] | None:
        return await self._kubelet.api.read(self._kubelet.namespace, plural, name)

    async def _probe(self, container: Container, spec: dict[str, Any]) -> None:
        """The readiness probe alone: a process that hangs is a fault of its own, which nobody asks for here."""
        async with Prober(self.address, spec) as prober:
            while True:
                ready = container.running and await prober.ready()
                if ready != container.ready:
                    container.ready = ready
                    self._changed.set()
                await asyncio.sleep(PROBE_SECONDS)

    async def _report(self) -> None:
        """Write the status whenever it changed."""
        last: dict[str, Any] = {}
        while True:
            status = self._status()
            if status != last:
                with suppress(aiohttp.ClientError):
                    await self._kubelet.api.say(self._kubelet.namespace, self.name, self.uid, status)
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
        """The phase of one that is through and is not started again; else empty."""
        if not (self._finite and self._over):
            return ""
        return "Succeeded" if all(c.code == 0 for c in self.containers) else "Failed"
