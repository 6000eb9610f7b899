"""The base harness for a cluster whose operator runs behind the fault proxy and whose pods run on the fake kubelet."""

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

from common.features.backups.recovery import search
from common.features.backups.schedules.observe import JOB_NAME
from common.kube.config import ClientConfig
from common.kube.resource import (
    CONFIG_MAP,
    CRON_JOB,
    DISRUPTION_BUDGET,
    JOB,
    POD,
    PVC,
    SECRET,
    SERVICE,
    STATEFUL_SET,
    Resource,
)
from common.resources.kind import Kind
from tests.support.faults.harness import Harness, Outcome
from tests.support.faults.rules import Rule
from tests.support.faults.state import FullObject, State, state
from tests.support.kubelet.kubelet import Kubelet
from tests.support.servers import S3

NAME = "x"
OWNED = (STATEFUL_SET, SERVICE, CONFIG_MAP, DISRUPTION_BUDGET, PVC, POD, SECRET, JOB, CRON_JOB)
S3_KEYS = "s3-keys"
ROOT = Path(__file__).parents[3]
TIMEOUT_SECONDS = 400.0  # a restore starts about a dozen Python processes in sequence


def operator_command(arguments: Sequence[str]) -> Sequence[str]:
    """Return the command that runs the operator image's entry point from the working tree."""
    own = ["env", f"PYTHONPATH={ROOT}", sys.executable, "-m", *arguments]
    return [*own, "--termination-log=/dev/termination-log"]


def bucket(s3: S3) -> dict[str, Any]:
    """Return a snapshot destination in the S3 server."""
    return {"bucket": s3.bucket, "endpoint": s3.url, "pathStyle": True, "secretName": S3_KEYS}


class ClusterHarness(ABC):
    """An async context manager that manages one cluster in a new namespace."""

    module: ClassVar[str]
    """The operator's module."""
    kind: ClassVar[Kind]
    snapshot: ClassVar[Kind]
    restore: ClassVar[Kind]
    replacements: ClassVar[Mapping[str, str]]
    """Patterns of values that differ between runs, and their placeholders."""

    def __init__(self, access: ClientConfig, node: str, folder: Path, s3: S3 | None = None) -> None:
        watched = (*OWNED, *(kind.resource for kind in (self.kind, self.snapshot, self.restore)))
        self.harness = Harness(access, self.module, watched, folder, self.called, TIMEOUT_SECONDS)
        pods = folder / "pods" / self.harness.namespace
        self.kubelet = Kubelet(access, self.harness.namespace, node, pods, self.program)
        self._s3 = s3
        self._stack = AsyncExitStack()

    async def __aenter__(self) -> Self:
        # Stop the kubelet last: a pod that it has not finalized blocks the deletion of the namespace.
        await self._stack.enter_async_context(self.kubelet)
        await self._stack.enter_async_context(self.harness)
        if self._s3 is not None:
            keys = {file.name: file.read_text() for file in self._s3.keys.iterdir()}
            metadata = {"name": S3_KEYS, "namespace": self.harness.namespace}
            secret = {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": keys}
            await self.harness.client.create(secret, SECRET)
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        await self._stack.aclose()

    @abstractmethod
    def program(self, image: str, arguments: Sequence[str]) -> Sequence[str] | None:
        """Return the command for a container of this image, or None if the image does not exist."""

    @abstractmethod
    def pods_of(self, spec: dict[str, Any]) -> int:
        """Return the number of pods that the spec requires."""

    @abstractmethod
    def pending_in_status(self, spec: dict[str, Any], status: dict[str, Any]) -> str:
        """Return what is still pending according to a status that has observed the latest generation."""

    def called(self, name: str) -> str:
        """Return a name without its run-specific parts."""
        for pattern, word in self.replacements.items():
            name = re.sub(pattern, word, name)
        return name

    async def state(self) -> State:
        """Return the normalized state of all objects, taken while the cluster is settled.

        On a busy machine a probe occasionally fails, which shows in the status.
        """
        kinds = (*OWNED, self.kind.resource, self.restore.resource)
        async with asyncio.timeout(TIMEOUT_SECONDS):
            while True:
                before = await self.unsettled()
                found = await state(self.harness.client, self.harness.namespace, kinds, self.replacements)
                if not before and not await self.unsettled():
                    return found
                await asyncio.sleep(0.2)

    def pending_rollout(self, stateful_set: dict[str, Any]) -> str:
        """Return what is still pending in the StatefulSet's rollout."""
        spec = stateful_set["spec"]
        status = stateful_set.get("status", {})
        if status.get("observedGeneration", 0) < stateful_set["metadata"]["generation"]:
            return "the StatefulSet controller has not observed the latest generation"
        if status.get("updatedReplicas", 0) != spec["replicas"]:
            return f"{status.get('updatedReplicas')} pods have the current template"
        if status.get("availableReplicas", 0) != spec["replicas"]:  # the controller notices ready pods with a delay
            return f"the StatefulSet counts {status.get('availableReplicas')} available pods"
        return ""

    async def create(self, rules: Sequence[Rule] = (), lasting: float | None = None, **spec: Any) -> Outcome:
        """Create the cluster and wait until it is ready."""
        manifest = self._manifest(self.kind, NAME, {"tls": {"mode": "Off"}, **spec})
        create = partial(self.harness.client.create, manifest, self.kind.resource)
        return await self.harness.during(rules, create, self.unsettled, lasting)

    async def ask(self, kind: Kind, name: str, rules: Sequence[Rule] = (), **spec: Any) -> Outcome:
        """Create a snapshot or restore resource and wait until it succeeds."""
        create = partial(self.harness.client.create, self._manifest(kind, name, spec), kind.resource)

        async def undone() -> str:
            status = (await self._get(kind.resource, name) or {}).get("status", {})
            if status.get("phase") != "Succeeded":
                return f"{name}: {status.get('phase')}: {status.get('message')}"
            return await self.unsettled()

        return await self.harness.during(rules, create, undone)

    async def edit(self, rules: Sequence[Rule] = (), lasting: float | None = None, **spec: Any) -> Outcome:
        """Change the spec and wait until the cluster has converged."""

        async def change() -> None:
            await self.harness.client.merge_patch(self.kind.resource, self.harness.namespace, NAME, {"spec": spec})

        return await self.harness.during(rules, change, self.unsettled, lasting)

    async def unsettled(self) -> str:
        """Return what is still pending according to the status and the owned objects."""
        seen = await self._get(self.kind.resource, NAME)
        if seen is None:
            return "the cluster does not exist"
        status = seen.get("status") or {}
        if status.get("observedGeneration") != seen["metadata"]["generation"]:
            return "the latest generation has not been observed"
        if any(
            (c["type"], c["status"]) == (search.EARLIER_BACKUPS_IGNORED, "Unknown")
            for c in status.get("conditions", ())
        ):
            return "the search for earlier backups has not finished"
        return self.pending_in_status(seen["spec"], status) or await self._pending_objects(self.pods_of(seen["spec"]))

    async def _pending_objects(self, size: int) -> str:
        client = self.harness.client
        namespace = self.harness.namespace
        pods, _ = await client.list_(POD, namespace, FullObject)
        if any(p.metadata.labels.get(JOB_NAME, "").startswith(f"{NAME}-search-") for p in pods):
            return "the search Job's pod has not been deleted"
        pods = [p for p in pods if JOB_NAME not in p.metadata.labels]
        if len(pods) != size:
            return f"there are {len(pods)} pods"
        if unready := [p.metadata.name for p in pods if not _ready(p)]:
            return f"{', '.join(unready)} not ready"
        claims, _ = await client.list_(PVC, namespace, FullObject)
        if going := [c.metadata.name for c in claims if c.metadata.deletion_timestamp]:
            return f"{', '.join(going)} are still being deleted"
        sets, _ = await client.list_(STATEFUL_SET, namespace, FullObject)
        return next(filter(None, (self.pending_rollout(msgspec.to_builtins(one)) for one in sets)), "")

    async def _get(self, resource: Resource, name: str) -> dict[str, Any] | None:
        raw = await self.harness.client.get(resource, self.harness.namespace, name)
        return None if raw is None else msgspec.json.decode(raw)

    def _manifest(self, kind: Kind, name: str, spec: dict[str, Any]) -> dict[str, Any]:
        return {
            "apiVersion": kind.resource.api_version, "kind": kind.resource.kind,
            "metadata": {"name": name, "namespace": self.harness.namespace}, "spec": spec,
        }  # fmt: skip


def progressing(status: dict[str, Any]) -> dict[str, Any]:
    """Return the Progressing condition, or an empty dict if there is none yet."""
    conditions: list[dict[str, Any]] = status.get("conditions") or []
    return next((c for c in conditions if c["type"] == "Progressing"), {})


def _ready(pod: FullObject) -> bool:
    return any(c["type"] == "Ready" and c["status"] == "True" for c in pod.status.get("conditions", ()))
