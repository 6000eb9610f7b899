"""A cluster on a stage: its operator behind a proxy, its pods started by a kubelet that is played."""

from __future__ import annotations

import asyncio
import re
import sys
from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from contextlib import AsyncExitStack
from functools import partial
from pathlib import Path
from types import TracebackType
from typing import Any, ClassVar, Self

import msgspec

from common.control.job_pods import JOB_NAME
from common.kube.config import Access
from common.kube.resource import (
    CLAIM,
    CONFIG_MAP,
    CRON_JOB,
    DISRUPTION_BUDGET,
    JOB,
    POD,
    SECRET,
    SERVICE,
    STATEFUL_SET,
    Resource,
)  # fmt: skip
from common.resources.kind import Kind
from tests.support.faults.stage import Played, Stage
from tests.support.faults.state import State, Whole, state
from tests.support.faults.vocabulary import Rule
from tests.support.kubelet.kubelet import Kubelet
from tests.support.servers import S3

NAME = "x"
OWNED = (STATEFUL_SET, SERVICE, CONFIG_MAP, DISRUPTION_BUDGET, CLAIM, POD, SECRET, JOB, CRON_JOB)
S3_KEYS = "s3-keys"
ROOT = Path(__file__).parents[3]
PATIENCE = 400.0  # seconds; a restore starts a dozen programs of ours, one after the other


def operators_program(arguments: Sequence[str]) -> Sequence[str]:
    """What their own image runs, from the working tree."""
    own = ["env", f"PYTHONPATH={ROOT}", sys.executable, "-m", *arguments]
    return [*own, "--termination-log=/dev/termination-log"]


def bucket(s3: S3) -> dict[str, Any]:
    """As a destination of snapshots."""
    return {"bucket": s3.bucket, "endpoint": s3.url, "pathStyle": True, "secretName": S3_KEYS}


class ClusterStage(ABC):
    """One cluster, from nothing; an async context manager."""

    module: ClassVar[str]
    """The operator's program."""
    kind: ClassVar[Kind]
    snapshot: ClassVar[Kind]
    restore: ClassVar[Kind]
    alike: ClassVar[Mapping[str, str]]
    """Patterns of what differs from run to run, and what to call it."""

    def __init__(self, access: Access, node: str, folder: Path, s3: S3 | None = None) -> None:
        watched = (*OWNED, *(kind.resource for kind in (self.kind, self.snapshot, self.restore)))
        self.stage = Stage(access, self.module, watched, folder, self.called, PATIENCE)
        pods = folder / "pods" / self.stage.namespace
        self.kubelet = Kubelet(access, self.stage.namespace, node, pods, self.program)
        self._s3 = s3
        self._stack = AsyncExitStack()

    async def __aenter__(self) -> Self:
        # The kubelet goes last: a pod that it does not let go keeps its namespace.
        await self._stack.enter_async_context(self.kubelet)
        await self._stack.enter_async_context(self.stage)
        if self._s3 is not None:
            keys = {file.name: file.read_text() for file in self._s3.keys.iterdir()}
            metadata = {"name": S3_KEYS, "namespace": self.stage.namespace}
            secret = {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": keys}
            await self.stage.client.create(secret, SECRET)
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        await self._stack.aclose()

    @abstractmethod
    def program(self, image: str, arguments: Sequence[str]) -> Sequence[str] | None:
        """What a container of this image runs; None for an image that there is not."""

    @abstractmethod
    def pods_of(self, spec: dict[str, Any]) -> int:
        """How many pods a cluster has that is so wished for."""

    @abstractmethod
    def unsaid(self, spec: dict[str, Any], status: dict[str, Any]) -> str:
        """What is left to do by the resource's own words, which have seen the last edit."""

    def called(self, name: str) -> str:
        """A name without what is of one run."""
        for pattern, word in self.alike.items():
            name = re.sub(pattern, word, name)
        return name

    async def state(self) -> State:
        """All that there is, so that it can be compared with another run's, at a moment when nothing is left to do.

        On a busy machine a probe fails now and then, and is told.
        """
        kinds = (*OWNED, self.kind.resource, self.restore.resource)
        async with asyncio.timeout(PATIENCE):
            while True:
                before = await self.unsettled()
                found = await state(self.stage.client, self.stage.namespace, kinds, self.alike)
                if not before and not await self.unsettled():
                    return found
                await asyncio.sleep(0.2)

    def unrolled(self, stateful_set: dict[str, Any]) -> str:
        """What is left to do until all pods are as the StatefulSet wants them."""
        spec, status = stateful_set["spec"], stateful_set.get("status", {})
        if status.get("observedGeneration", 0) < stateful_set["metadata"]["generation"]:
            return "the StatefulSet was not looked at"
        if status.get("updatedReplicas", 0) != spec["replicas"]:
            return f"{status.get('updatedReplicas')} pods are of the present template"
        if status.get("availableReplicas", 0) != spec["replicas"]:  # its controller learns of a ready pod late
            return f"the StatefulSet counts {status.get('availableReplicas')} available pods"
        return ""

    async def create(self, rules: Sequence[Rule] = (), lasting: float | None = None, **spec: Any) -> Played:
        """A new cluster, until it is ready."""
        manifest = self._manifest(self.kind, NAME, {"tls": {"mode": "Off"}, **spec})
        create = partial(self.stage.client.create, manifest, self.kind.resource)
        return await self.stage.during(rules, create, self.unsettled, lasting)

    async def ask(self, kind: Kind, name: str, rules: Sequence[Rule] = (), **spec: Any) -> Played:
        """Something that is done once, a snapshot or a restore, until it has succeeded."""
        create = partial(self.stage.client.create, self._manifest(kind, name, spec), kind.resource)

        async def undone() -> str:
            status = (await self._get(kind.resource, name) or {}).get("status", {})
            if status.get("phase") != "Succeeded":
                return f"{name}: {status.get('phase')}: {status.get('message')}"
            return await self.unsettled()

        return await self.stage.during(rules, create, undone)

    async def edit(self, rules: Sequence[Rule] = (), lasting: float | None = None, **spec: Any) -> Played:
        """Another wish, until it is so."""

        async def change() -> None:
            await self.stage.client.merge_patch(self.kind.resource, self.stage.namespace, NAME, {"spec": spec})

        return await self.stage.during(rules, change, self.unsettled, lasting)

    async def unsettled(self) -> str:
        """What is left to do, by the resource's own words and by the objects'."""
        seen = await self._get(self.kind.resource, NAME)
        if seen is None:
            return "there is no cluster"
        status = seen.get("status") or {}
        if status.get("observedGeneration") != seen["metadata"]["generation"]:
            return "the last edit was not seen"
        return self.unsaid(seen["spec"], status) or await self._unmade(self.pods_of(seen["spec"]))

    async def _unmade(self, size: int) -> str:
        client, namespace = self.stage.client, self.stage.namespace
        pods = [p for p in (await client.list_(POD, namespace, Whole))[0] if JOB_NAME not in p.metadata.labels]
        if len(pods) != size:
            return f"there are {len(pods)} pods"
        if unready := [p.metadata.name for p in pods if not _ready(p)]:
            return f"{', '.join(unready)} not ready"
        claims, _ = await client.list_(CLAIM, namespace, Whole)
        if going := [c.metadata.name for c in claims if c.metadata.deletion_timestamp]:
            return f"{', '.join(going)} are still being deleted"
        sets, _ = await client.list_(STATEFUL_SET, namespace, Whole)
        return next(filter(None, (self.unrolled(msgspec.to_builtins(one)) for one in sets)), "")

    async def _get(self, resource: Resource, name: str) -> dict[str, Any] | None:
        raw = await self.stage.client.get(resource, self.stage.namespace, name)
        return None if raw is None else msgspec.json.decode(raw)

    def _manifest(self, kind: Kind, name: str, spec: dict[str, Any]) -> dict[str, Any]:
        return {
            "apiVersion": kind.resource.api_version, "kind": kind.resource.kind,
            "metadata": {"name": name, "namespace": self.stage.namespace}, "spec": spec,
        }  # fmt: skip


def progressing(status: dict[str, Any]) -> dict[str, Any]:
    """The condition that says what goes on; empty before there is one."""
    conditions: list[dict[str, Any]] = status.get("conditions") or []
    return next((c for c in conditions if c["type"] == "Progressing"), {})


def _ready(pod: Whole) -> bool:
    return any(c["type"] == "Ready" and c["status"] == "True" for c in pod.status.get("conditions", ()))
