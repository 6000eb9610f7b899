"""The fault harness for etcd. The members are real etcd processes that the fake kubelet starts."""

from __future__ import annotations

import asyncio
import re
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import grpc
from aetcd import rpc

from common.features.backups.schedules.observe import job_image
from deploy.local.builds import BUILDS
from etcd_operator.api import v1_restore, v1_snapshot
from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.api.v1 import KIND
from etcd_operator.client.channel import BASE_CHANNEL_OPTIONS
from etcd_operator.cluster.state import V2_LOG_KEY
from tests.integration.faults.cluster_harness import NAME, ClusterHarness, operator_command, progressing
from tests.support.faults.state import State

OLDER, BEFORE, NEWEST = VERSIONS = ("3.5.35", "3.6.8", "3.6.16")
_IMAGE = re.compile(r"quay\.io/coreos/etcd:v(.+)")
NORMALIZATIONS = {
    # Any member may be the leader.
    r"^(Leader|Follower)$": "<voter>",
    r"(?<=-etcdsnapshot-)[0-9a-f]{8}\b": "<id>",
    r"(?<=-before-\d-\d-)\d+-1\b": "<id>",  # the generation of the edit
    r"(?<=<id>)-[a-z0-9]{5}$": "-<pod>",
    # The key and the file of a snapshot differ in every run.
    r"\b\d{8}T\d{6}Z": "<time>",
    r"\b[0-9a-f]{64}\b": "<sha256>",
    r'"size":\d+': '"size":"<bytes>"',
    r'(?<="<time>",\d,)\d+': '"<bytes>"',
}
_RUN = re.compile(r"\b[0-9a-f]{12}\b")


class EtcdHarness(ClusterHarness):
    """An etcd cluster under fault injection."""

    module = "etcd_operator.operator"
    kind = KIND
    snapshot = v1_snapshot.KIND
    restore = v1_restore.KIND
    replacements = NORMALIZATIONS

    def program(self, image: str, arguments: Sequence[str]) -> Sequence[str] | None:
        """Map images to the local cluster's builds, and the operator image to the working tree."""
        if image == job_image():
            return operator_command(arguments)
        found = _IMAGE.fullmatch(image)
        build = BUILDS.get(f"etcd-{found[1]}") if found else None
        if build is None:
            return None
        command = Path(arguments[0]).name
        binary = build.output / ("server" if command == "etcd" else command)
        without_sync = ["--unsafe-no-fsync"] if command == "etcd" else []
        return [str(binary), *arguments[1:], *without_sync]

    def called(self, name: str) -> str:
        return super().called(_RUN.sub("<id>", name))  # removes the ID of a restore

    def pods_of(self, spec: dict[str, Any]) -> int:
        return int(spec["size"])

    def pending_in_status(self, spec: dict[str, Any], status: dict[str, Any]) -> str:
        if (going := progressing(status)).get("reason") != "Settled":
            return f"{going.get('reason')}: {going.get('message')}"
        if not status.get("clusterVersion"):
            return "the members have not agreed on their version"
        if status.get("readyMembers") != spec["size"] or len(status.get("members", ())) != spec["size"]:
            return f"{status.get('readyMembers')} of {spec['size']} members are ready"
        return ""

    def pending_rollout(self, stateful_set: dict[str, Any]) -> str:
        """Also wait until the temporary restore template has been replaced."""
        restores = stateful_set["spec"]["template"]["spec"].get("initContainers")
        return super().pending_rollout(stateful_set) or (
            ("the pod template still contains the restore step") if restores else ""
        )

    async def state(self) -> State:
        found = await super().state()
        record = found.get(f"ConfigMap/{NAME}-members", {}).get("data", {})
        if V2_LOG_KEY in record:
            record[V2_LOG_KEY] = "<index>"  # depends on when the status was read
        for one in found[f"{KIND.resource.kind}/{NAME}"]["status"].get("snapshots", ()):
            one["size"] = "<bytes>"
        return found

    async def put(self, key: str) -> None:
        """Write a key as a client."""
        await asyncio.to_thread(self._call, lambda kv: kv.Put(rpc.PutRequest(key=key.encode()), timeout=10))

    async def keys(self) -> list[str]:
        """Return all keys."""
        everything = rpc.RangeRequest(key=b"\0", range_end=b"\0", keys_only=True)
        response = await asyncio.to_thread(self._call, lambda kv: kv.Range(everything, timeout=10))
        return [pair.key.decode() for pair in response.kvs]

    def _call(self, call: Callable[[Any], Any]) -> Any:
        address = self.kubelet.addresses.of(f"{NAME}-0", NAME)
        with grpc.insecure_channel(f"{address}:{CLIENT_PORT}", options=BASE_CHANNEL_OPTIONS) as channel:
            return call(rpc.KVStub(channel))
