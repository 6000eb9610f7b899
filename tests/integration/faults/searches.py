"""An Elasticsearch cluster on a stage: operator, objects and processes are real; what the nodes say is played."""

from __future__ import annotations

import re
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any, Self

from common.kube.config import Access
from common.workload.image import operators_image
from es_operator.api import v1_restore, v1_snapshot
from es_operator.api.v1 import KIND
from tests.integration.faults.stages import ClusterStage, operators_program, progressing
from tests.support.es.fake_nodes.nodes import PROCESS, Nodes
from tests.support.faults.stage import Played
from tests.support.faults.state import State
from tests.support.faults.vocabulary import Rule
from tests.support.servers import S3

SETTINGS, DATA = "/usr/share/elasticsearch/config/elasticsearch.yml", "/usr/share/elasticsearch/data"
ALIKE = {
    r"\buuid-\d+\b": "<cluster>",
    r"(?<=-essnapshot-)[0-9a-f]{8}\b": "<id>",
    r"(?<=-esrestore-)[0-9a-f]{8}\b": "<id>",
    r"(?<=<id>)-[a-z0-9]{5}$": "-<pod>",
    r"\b\d{8}t\d{6}z": "<time>",
    r"(?<=snaps-)[0-9a-f]{8}\b": "<cluster>",
    r"(?<=s3-keys-)[0-9a-f]{8}\b": "<keys>",
    r'(?<="version":")\d+': "<version>",
}
_IMAGE = re.compile(r"docker\.elastic\.co/elasticsearch/elasticsearch:(.+)")


class SearchStage(ClusterStage):
    """An Elasticsearch cluster that holds an index with a replica."""

    module = "es_operator.operator"
    kind, snapshot, restore = KIND, v1_snapshot.KIND, v1_restore.KIND
    alike = ALIKE

    def __init__(self, access: Access, node: str, folder: Path, s3: S3 | None = None) -> None:
        super().__init__(access, node, folder, s3)
        self.nodes = Nodes()

    async def __aenter__(self) -> Self:
        await self._stack.enter_async_context(self.nodes)
        return await super().__aenter__()

    async def create(self, rules: Sequence[Rule] = (), lasting: float | None = None, **spec: Any) -> Played:
        played = await super().create(rules, lasting, **spec)
        await self.nodes.create_index(replicas=1)
        return played

    def pods_of(self, spec: dict[str, Any]) -> int:
        return sum(one["count"] for one in spec["nodeSets"])

    def unsaid(self, spec: dict[str, Any], status: dict[str, Any]) -> str:
        if status.get("phase") != "Running" or status.get("pendingNodes"):
            return f"{status.get('phase')}, pending: {status.get('pendingNodes')}"
        if (going := progressing(status)).get("status") != "False":
            return f"{going.get('reason')}: {going.get('message')}"
        if status.get("health") != "green":
            return f"it is {status.get('health')}"
        if (truth := self.nodes.state()["health"]["status"]) != "green":
            return f"it is {truth}, which an operator that has just started has yet to say"
        size = self.pods_of(spec)
        return "" if status.get("ready") == f"{size}/{size}" else f"{status.get('ready')} nodes are ready"

    async def state(self) -> State:
        found = await super().state()
        for one in found.values():
            # A kubelet that nobody has told of changed keys looks by itself within a minute.
            one["metadata"]["annotations"].pop("triad.dev/keystore", None)
        return {**found, "Elasticsearch": self.nodes.state()}

    def program(self, image: str, arguments: Sequence[str]) -> Sequence[str] | None:
        """The first container of a pod only copies files that nobody needs here."""
        if image == operators_image():
            return operators_program(arguments)
        found = _IMAGE.fullmatch(image)
        if found is None:
            return None
        played = [sys.executable, "-I", "-S", str(PROCESS), str(self.nodes.port), found[1], SETTINGS, DATA]
        return ["true"] if arguments else played
