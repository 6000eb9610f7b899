"""Manages the pods of one namespace from creation to deletion."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Sequence
from pathlib import Path
from types import TracebackType
from typing import Any, Self

from msgspec import field

from common.kube.client import Client
from common.kube.config import ClientConfig
from common.kube.informer import Informer, Watch
from common.kube.objects import Object
from common.kube.resource import POD
from tests.support.kubelet.addresses import Addresses
from tests.support.kubelet.api import Api
from tests.support.kubelet.pod import RunningPod

Programs = Callable[[str, Sequence[str]], Sequence[str] | None]
"""Maps an image and a container's arguments to a command, or to None if the image does not exist."""


class FullPod(Object, kw_only=True):
    """A pod with its full spec."""

    spec: dict[str, Any] = field(default_factory=dict)


class Kubelet:
    """An async context manager that runs the pods of a namespace, and stops all processes on exit."""

    def __init__(self, access: ClientConfig, namespace: str, node: str, folder: Path, programs: Programs) -> None:
        self.namespace = namespace
        self.node = node
        self.programs = programs
        self.folder = folder
        folder.mkdir(parents=True, exist_ok=True)
        self.addresses = Addresses(namespace, folder / "hosts")
        self.api = Api(access)
        self.pods: dict[str, RunningPod] = {}
        """The pods by UID."""
        self._client = Client(access)
        self._tasks: set[asyncio.Task[None]] = set()

    async def __aenter__(self) -> Self:
        await self._client.__aenter__()
        await self.api.open()
        self._informer = Informer(self._client, Watch(POD, FullPod), [self.namespace])
        self._informer.on_change.append(self._changed)
        self._watching = asyncio.create_task(self._informer.run())
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._informer.stop()
        await self._watching
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        await self.api.delete_all_now(self.namespace)
        await self.api.close()
        await self._client.__aexit__(kind, error, trace)

    def find(self, name: str) -> RunningPod | None:
        """Return the running pod with this name."""
        return next((pod for pod in self.pods.values() if pod.name == name), None)

    def _changed(self, old: FullPod | None, new: FullPod | None) -> None:
        seen = new or old
        assert seen is not None
        uid = seen.metadata.uid
        pod = self.pods.get(uid)
        if old is not None and new is not None and old.metadata.uid != uid and old.metadata.uid in self.pods:
            self.pods[old.metadata.uid].vanish()
        if new is None:
            if pod is not None:
                pod.vanish()
        elif new.metadata.deletion_timestamp is not None:
            if pod is not None:
                pod.terminate()
            elif new.spec.get("nodeName"):
                self._start(self._finish(new))
        elif pod is None:
            pod = self.pods[uid] = RunningPod(self, seen)
            self._start(self._manage(pod))

    def _start(self, work: Any) -> None:
        task = asyncio.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def _manage(self, pod: RunningPod) -> None:
        try:
            await pod.live()
        finally:
            del self.pods[pod.uid]

    async def _finish(self, seen: FullPod) -> None:
        """Remove a pod that was deleted before it started."""
        await self.api.delete_now(self.namespace, seen.metadata.name, seen.metadata.uid)
