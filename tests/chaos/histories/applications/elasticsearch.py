"""Elasticsearch in a history. A restore copies the index to another name in the same cluster."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Mapping

from deploy.install.elastic import Login
from tests.chaos.histories.actions import Desired
from tests.chaos.histories.applications.application import NAME, PASSWORD_SECRET, Application, Json
from tests.chaos.histories.checks import CLASS_STAYS
from tests.chaos.writer import Writer
from tests.e2e.es.rest_client import PlainWriter, RequestError, RestClient

INDEX = "items"
ARCHIVE = "archive"
"""A second index with its own writer, which only the regular schedule saves."""
MAX_ITEMS = 100_000
SETTINGS = {"number_of_shards": 2, "auto_expand_replicas": "0-1", "max_result_window": MAX_ITEMS}


class Elasticsearch(Application):
    kind = "ElasticsearchCluster"
    deployment = "es-operator"
    versions = ("7.17.29", "8.19.0")
    images = tuple(f"elasticsearch-{version}" for version in versions)
    stateful_set = f"{NAME}-es-all"
    ca_secret = f"{NAME}-es-ca"
    remedies: Mapping[str, tuple[str, ...]] = {CLASS_STAYS: ("move", "5s", "move")}

    def spec(self, desired: Desired) -> Json:
        nodes = {
            **self.member_spec(desired),
            "name": "all",
            "count": desired.size,
            "heap": "256m",
            "javaOptions": "-XX:TieredStopAtLevel=1",
            "resources": {
                "requests": {"cpu": f"{desired.millicores}m", "memory": "512Mi"},
                "limits": {"memory": "1Gi"},
            },
            "config": {"node.attr.configuration": str(desired.configurations)},
        }
        spec = {**self.common_spec(desired), "nodeSets": [nodes]}
        if not desired.tls:
            spec["tls"] = {"mode": "Disabled"}
        if desired.users:
            user = {"roles": ["monitoring_user"], "passwordSecret": PASSWORD_SECRET}
            spec["auth"] = {"users": [{"name": f"user-{n}", **user} for n in range(desired.users)]}
        return spec

    def writers(self, desired: Desired) -> list[str]:
        return [NAME, ARCHIVE] if self.recovers else [NAME]

    def schedules(self, desired: Desired) -> list[Json]:
        regular, *others = super().schedules(desired)
        return [regular, *({**one, "destination": self.destination.spec, "indices": [INDEX]} for one in others)]

    def covered_parts(self, schedule: str, desired: Desired) -> list[str]:
        return self.writers(desired) if schedule == "regular" else [NAME]

    def restore_spec(self, name: str, snapshot: str, desired: Desired) -> Json:
        rename = {"pattern": INDEX, "replacement": name}
        return {"clusterName": NAME, "source": {"snapshotName": snapshot}, "indices": [INDEX], "rename": rename}

    def stored_backups(self) -> set[str]:
        """Return the snapshots in the newest generation of each repository."""
        matches = (
            re.fullmatch(r"(.*)/index-(\d+)", key) for key in self.destination.objects() if "/indices/" not in key
        )
        newest = {match[1]: match[0] for match in sorted(filter(None, matches), key=lambda match: int(match[2]))}
        return {one["name"] for key in newest.values() for one in json.loads(self.destination.read(key))["snapshots"]}

    def client(self, writer: str, restore: str = "") -> Writer:
        return IndexWriter(self._rest, restore or (ARCHIVE if writer == ARCHIVE else INDEX))

    def _rest(self) -> RestClient:
        address = self.recorder.address(f"{NAME}-es")
        if "tls" not in self.options:
            return RestClient(address, None)
        ca = self.recorder.secret(f"{NAME}-es-http-tls", "ca.crt").decode()
        password = self.recorder.secret(f"{NAME}-es-elastic-user", "password").decode()
        return RestClient(address, Login(ca, password, f"{NAME}-es.{self.recorder.namespace}.svc"))


class IndexWriter(PlainWriter):
    """Creates its index, and looks up the address and the CA for each new connection."""

    def __init__(self, locate: Callable[[], RestClient], index: str) -> None:
        super().__init__(RestClient("", None), index)
        self._locate = locate

    async def open(self) -> None:
        if self._session is None:
            self._rest = self._locate()

    async def write(self, number: int) -> None:
        await self.open()
        if self._session is None:  # a recovery does not restore the templates
            template = {"index_patterns": [self._index], "template": {"settings": SETTINGS}}
            await self._send("PUT", f"/_index_template/{self._index}", json.dumps(template))
        await super().write(number)

    async def stored(self) -> set[int]:
        """An index that is missing has no items, but one with an unavailable shard cannot be read."""
        await self.open()
        shards = (await self._send("POST", f"/{self._index}/_refresh?ignore_unavailable=true", ""))["_shards"]
        if shards["successful"] < shards["total"]:
            raise RequestError(f"not all shards are refreshed: {shards}")
        path = f"/{self._index}/_search?ignore_unavailable=true&allow_partial_search_results=false"
        found = await self._send("POST", path, json.dumps({"size": MAX_ITEMS}))
        return {hit["_source"]["number"] for hit in found["hits"]["hits"]}
