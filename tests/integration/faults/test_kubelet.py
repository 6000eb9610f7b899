"""The fake kubelet runs Job pods like a real one, as judged by the real Job controller."""

from __future__ import annotations

import asyncio
import uuid
from collections.abc import AsyncIterator, Sequence
from pathlib import Path
from typing import Any

import msgspec
import pytest

from common.kube.client import Client
from common.kube.config import ClientConfig
from common.kube.resource import JOB, NAMESPACE, POD, SECRET
from tests.support.faults.state import FullObject
from tests.support.kubelet.kubelet import Kubelet

IMAGE = "shell"
TIMEOUT_SECONDS = 30.0
VOLUMES: list[dict[str, Any]] = [
    {"name": "shared", "emptyDir": {}}, {"name": "keys", "secret": {"secretName": "keys"}},
]  # fmt: skip
MOUNTS = [{"name": "shared", "mountPath": "/shared"}, {"name": "keys", "mountPath": "/keys"}]


def program(image: str, arguments: Sequence[str]) -> Sequence[str] | None:
    return ["sh", "-c", *arguments] if image == IMAGE else None


class Jobs:
    def __init__(self, client: Client, namespace: str) -> None:
        self.client = client
        self._namespace = namespace

    async def run(self, main: str, *inits: dict[str, Any], **spec: Any) -> tuple[str, FullObject]:
        """Run a Job until it finishes, and return its final condition and its last pod."""
        containers = [container("main", main)]
        pod = {"restartPolicy": "Never", "initContainers": inits, "containers": containers, "volumes": VOLUMES}
        manifest = {
            "apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "job", "namespace": self._namespace},
            "spec": {"template": {"spec": pod}, **spec},
        }  # fmt: skip
        await self.client.create(manifest, JOB)
        async with asyncio.timeout(TIMEOUT_SECONDS):
            while not (ended := await self._ended()):  # noqa: ASYNC110 - polls another process
                await asyncio.sleep(0.1)
        pods, _ = await self.client.list_(POD, self._namespace, FullObject)
        return ended, max(pods, key=lambda p: (p.metadata.creation_timestamp, p.metadata.name))

    async def pods(self) -> int:
        return len((await self.client.list_(POD, self._namespace, FullObject))[0])

    async def _ended(self) -> str:
        raw = await self.client.get(JOB, self._namespace, "job")
        status = msgspec.json.decode(raw)["status"] if raw is not None else {}
        over = [c["type"] for c in status.get("conditions") or [] if c["status"] == "True"]
        return next((word for word in over if word in ("Complete", "Failed")), "")


def container(name: str, script: str, **more: Any) -> dict[str, Any]:
    return {"name": name, "image": IMAGE, "args": [script], "volumeMounts": MOUNTS, **more}


@pytest.fixture
async def jobs(access: ClientConfig, node: str, tmp_path: Path) -> AsyncIterator[Jobs]:
    namespace = f"kubelet-{uuid.uuid4().hex[:8]}"
    async with Client(access) as client:
        await client.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
        keys = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "keys", "namespace": namespace}}
        await client.create(keys | {"stringData": {"key": "sesame"}}, SECRET)
        async with Kubelet(access, namespace, node, tmp_path / "pods", program):
            yield Jobs(client, namespace)
        await client.delete(NAMESPACE, None, namespace)


def terminated(pod: FullObject, name: str, of: str = "containerStatuses") -> dict[str, Any]:
    found: dict[str, Any] = next(c["state"]["terminated"] for c in pod.status[of] if c["name"] == name)
    return found


async def test_containers_run_in_order_share_volumes_and_report_termination_message(jobs: Jobs) -> None:
    first = container("first", "cat /keys/key > /shared/word")
    ended, pod = await jobs.run("cat /shared/word > /dev/termination-log", first)
    assert (ended, pod.status["phase"]) == ("Complete", "Succeeded")
    assert terminated(pod, "main")["message"] == "sesame"
    assert terminated(pod, "first", "initContainerStatuses")["exitCode"] == 0


async def test_sidecar_starts_first_and_stops_with_the_main_container(jobs: Jobs) -> None:
    beside = container("beside", "touch /shared/here; exec sleep 1000", restartPolicy="Always")
    ended, pod = await jobs.run("until [ -e /shared/here ]; do sleep 0.1; done", beside)
    assert (ended, pod.status["phase"]) == ("Complete", "Succeeded")
    assert "terminated" in next(iter(pod.status["initContainerStatuses"]))["state"]


async def test_nonzero_exit_code_fails_the_pod_without_restart(jobs: Jobs) -> None:
    ended, pod = await jobs.run("echo no such luck; exit 1", backoffLimit=0)
    assert (ended, pod.status["phase"], await jobs.pods()) == ("Failed", "Failed", 1)
    assert terminated(pod, "main")["exitCode"] == 1
    assert "message" not in terminated(pod, "main")


async def test_failed_init_container_fails_the_pod_and_falls_back_to_its_log(
    jobs: Jobs,
) -> None:
    policy = {"rules": [{"action": "FailJob", "onExitCodes": {"operator": "In", "values": [2]}}]}
    failing = container("first", "echo hopeless; exit 2", terminationMessagePolicy="FallbackToLogsOnError")
    ended, pod = await jobs.run("exit 0", failing, podFailurePolicy=policy, backoffLimit=3)
    assert (ended, pod.status["phase"], await jobs.pods()) == ("Failed", "Failed", 1)
    assert terminated(pod, "first", "initContainerStatuses")["message"] == "hopeless\n"
