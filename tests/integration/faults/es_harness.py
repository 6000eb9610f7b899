"""The fault harness for Elasticsearch. The operator, objects and processes are real; the nodes' API is faked."""

from __future__ import annotations

import re
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any, Self

from common.features.backups.schedules.observe import job_image
from common.kube.config import ClientConfig
from es_operator.api import v1_restore, v1_snapshot
from es_operator.api.v1 import KIND
from tests.integration.faults.cluster_harness import ClusterHarness, operator_command, progressing
from tests.support.es.fake_nodes.nodes import PROCESS, Nodes
from tests.support.faults.harness import Outcome
from tests.support.faults.rules import Rule
from tests.support.faults.state import State
from tests.support.servers import S3

SETTINGS = "/usr/share/elasticsearch/config/elasticsearch.yml"
DATA = "/usr/share/elasticsearch/data"
NORMALIZATIONS = {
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


class ElasticsearchHarness(ClusterHarness):
    """An Elasticsearch cluster that holds an index with a replica."""

    module = "es_operator.operator"
    kind = KIND
    snapshot = v1_snapshot.KIND
    restore = v1_restore.KIND
    replacements = NORMALIZATIONS

    def __init__(self, access: ClientConfig, node: str, folder: Path, s3: S3 | None = None) -> None:
        super().__init__(access, node, folder, s3)
        self.nodes = Nodes()

    async def __aenter__(self) -> Self:
        await self._stack.enter_async_context(self.nodes)
        return await super().__aenter__()

    async def create(self, rules: Sequence[Rule] = (), lasting: float | None = None, **spec: Any) -> Outcome:
        outcome = await super().create(rules, lasting, **spec)
        await self.nodes.create_index(replicas=1)
        return outcome

    def pods_of(self, spec: dict[str, Any]) -> int:
        return sum(one["count"] for one in spec["nodeSets"])

    def pending_in_status(self, spec: dict[str, Any], status: dict[str, Any]) -> str:
        if status.get("phase") != "Running" or status.get("pendingNodes"):
            return f"{status.get('phase')}, pending: {status.get('pendingNodes')}"
        if (going := progressing(status)).get("status") != "False":
            return f"{going.get('reason')}: {going.get('message')}"
        if status.get("health") != "green":
            return f"health is {status.get('health')}"
        if (truth := self.nodes.state()["health"]["status"]) != "green":
            return f"health is {truth}, which the restarted operator has not reported yet"
        size = self.pods_of(spec)
        return "" if status.get("ready") == f"{size}/{size}" else f"{status.get('ready')} nodes are ready"

    async def state(self) -> State:
        found = await super().state()
        for one in found.values():
            # A real kubelet refreshes mounted Secrets within a minute, even without a notification.
            one["metadata"]["annotations"].pop("triad.dev/keystore", None)
        return {**found, "Elasticsearch": self.nodes.state()}

    def program(self, image: str, arguments: Sequence[str]) -> Sequence[str] | None:
        """Map containers to fake nodes. The first init container only copies files that are not needed here."""
        if image == job_image():
            return operator_command(arguments)
        found = _IMAGE.fullmatch(image)
        if found is None:
            return None
        outcome = [sys.executable, "-I", "-S", str(PROCESS), str(self.nodes.port), found[1], SETTINGS, DATA]
        return ["true"] if arguments else outcome
