"""Reconciles an ElasticsearchConfig against a real or fake node, without Kubernetes."""

from contextlib import asynccontextmanager

import msgspec

from common.control.key import Key
from common.control.operator import World
from common.resources.decode import decode
from es_operator.api.v1_config import KIND
from es_operator.client.config import ConfigClient
from es_operator.config import act as acting
from es_operator.config import observe as observing
from es_operator.config.rules import analyze
from es_operator.operator import OPERATOR


class Config:
    """One resource. It also stands in for the API server, whose only write is that of the ledger."""

    def __init__(self, world, name):
        self.world = world
        self.key = Key(KIND.key, "ns", name)
        metadata = {"name": name, "namespace": "ns", "uid": name, "generation": 1, "annotations": {}}
        self.document = {"apiVersion": "data.triad.dev/v1", "kind": KIND.resource.kind, "metadata": metadata}
        self.version = 0

    def encoded(self):
        self.version += 1
        self.document["metadata"]["resourceVersion"] = str(self.version)
        return msgspec.json.encode(self.document)

    async def merge_patch(self, resource, namespace, name, patch):
        self.document["metadata"]["annotations"] |= patch["metadata"]["annotations"]
        return self.encoded()

    async def observe(self):
        return await observing.observe(self.key, self.world.resource(self.key), self.world)

    async def plan(self):
        return analyze(await self.observe())

    async def warning(self):
        return "".join(c.message for c in (await self.plan()).conditions if c.type == "AtRisk")

    def recreate(self):
        self.document["metadata"]["annotations"] = {}

    def edit(self, **spec):
        self.document["spec"] = {"clusterName": "c", **spec}
        self.world.custom[KIND.key].put(decode(KIND, self.encoded()))

    async def apply(self, **spec):
        """Reconcile once, and return the reason of each item that is then reported."""
        self.edit(**spec)
        for step in (await self.plan()).steps:
            await acting.act(step.action, self.key, self.world, self)
        return {item["field"]: item["reason"] for item in (await self.plan()).status["items"]}


def config_for(server, monkeypatch):
    """Return a resource whose cluster is this server."""

    @asynccontextmanager
    async def connected(resource, world):
        yield ConfigClient(server, opensearch=server.opensearch), server.uuid

    monkeypatch.setattr(acting, "config_client", connected)
    monkeypatch.setattr(observing, "config_client", connected)
    return Config(World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 0.0), "app")
