"""An etcd cluster on a stage: its members are real, started by a kubelet that is played."""

from __future__ import annotations

import asyncio
import re
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import grpc
from aetcd import rpc

from common.workload.image import operators_image
from deploy.local.builds import BUILDS
from etcd_operator.api import v1_restore, v1_snapshot
from etcd_operator.api.v1 import KIND
from etcd_operator.dial import ONCE
from etcd_operator.flags import CLIENT_PORT
from etcd_operator.record import V2_LOG
from tests.integration.faults.stages import NAME, ClusterStage, operators_program, progressing
from tests.support.faults.state import State

OLDER, BEFORE, NEWEST = VERSIONS = ("3.5.35", "3.6.8", "3.6.16")
_IMAGE = re.compile(r"quay\.io/coreos/etcd:v(.+)")
ALIKE = {
    # Who leads is the members' own affair.
    r"^(Leader|Follower)$": "<voter>",
    r"(?<=-etcdsnapshot-)[0-9a-f]{8}\b": "<id>",
    r"(?<=-before-\d-\d-)\d+-1\b": "<id>",  # for which edit
    r"(?<=<id>)-[a-z0-9]{5}$": "-<pod>",
    # Of a snapshot: its key, and the file that etcd made this time.
    r"\b\d{8}T\d{6}Z": "<time>",
    r"\b[0-9a-f]{64}\b": "<sha256>",
    r'"size":\d+': '"size":"<bytes>"',
    r'(?<="<time>",\d,)\d+': '"<bytes>"',
}
_RUN = re.compile(r"\b[0-9a-f]{12}\b")


class EtcdStage(ClusterStage):
    """An etcd cluster."""

    module = "etcd_operator.operator"
    kind, snapshot, restore = KIND, v1_snapshot.KIND, v1_restore.KIND
    alike = ALIKE

    def program(self, image: str, arguments: Sequence[str]) -> Sequence[str] | None:
        """By the builds of the local cluster; the operators' own image is the working tree."""
        if image == operators_image():
            return operators_program(arguments)
        found = _IMAGE.fullmatch(image)
        build = BUILDS.get(f"etcd-{found[1]}") if found else None
        if build is None:
            return None
        command = Path(arguments[0]).name
        binary = build.output / ("server" if command == "etcd" else command)
        without_sync = ["--unsafe-no-fsync"] if command == "etcd" else []
        return [str(binary), *arguments[1:], *without_sync]

    def called(self, name: str) -> str:
        return super().called(_RUN.sub("<id>", name))  # of a restore

    def pods_of(self, spec: dict[str, Any]) -> int:
        return int(spec["size"])

    def unsaid(self, spec: dict[str, Any], status: dict[str, Any]) -> str:
        if (going := progressing(status)).get("reason") != "Settled":
            return f"{going.get('reason')}: {going.get('message')}"
        if not status.get("clusterVersion"):
            return "the members have not agreed on their version"
        if status.get("readyMembers") != spec["size"] or len(status.get("members", ())) != spec["size"]:
            return f"{status.get('readyMembers')} of {spec['size']} members are ready"
        return ""

    def unrolled(self, stateful_set: dict[str, Any]) -> str:
        """The template that restores is there for a while only."""
        restores = stateful_set["spec"]["template"]["spec"].get("initContainers")
        return super().unrolled(stateful_set) or ("pods still start with a restore" if restores else "")

    async def state(self) -> State:
        found = await super().state()
        record = found.get(f"ConfigMap/{NAME}-members", {}).get("data", {})
        if V2_LOG in record:
            record[V2_LOG] = "<index>"  # how far the log had come when somebody looked
        for one in found[f"{KIND.resource.kind}/{NAME}"]["status"].get("snapshots", ()):
            one["size"] = "<bytes>"
        return found

    async def put(self, key: str) -> None:
        """Write a key, as a client does."""
        await asyncio.to_thread(self._call, lambda kv: kv.Put(rpc.PutRequest(key=key.encode()), timeout=10))

    async def keys(self) -> list[str]:
        """All that there are."""
        everything = rpc.RangeRequest(key=b"\0", range_end=b"\0", keys_only=True)
        said = await asyncio.to_thread(self._call, lambda kv: kv.Range(everything, timeout=10))
        return [pair.key.decode() for pair in said.kvs]

    def _call(self, call: Callable[[Any], Any]) -> Any:
        address = self.kubelet.addresses.of(f"{NAME}-0", NAME)
        with grpc.insecure_channel(f"{address}:{CLIENT_PORT}", options=ONCE) as channel:
            return call(rpc.KVStub(channel))
