"""A real Client in one namespace, and the objects that the contract tests write."""

import asyncio
import json
import uuid

from common.kube import resource as kinds
from common.kube.resource import Resource
from common.testing.kubernetes.documents import is_terminating, merged

WIDGET = Resource("contract.example.com", "v1", "Widget", "widgets")
"""A custom resource with any fields and a status subresource."""
HOLD = "contract.example.com/hold"
"""A finalizer that no controller removes."""
POD_SPEC = {"containers": [{"name": "main", "image": "example.invalid/main:1"}], "schedulerName": "none"}
CLAIM_SPEC = {"accessModes": ["ReadWriteOnce"], "storageClassName": "", "resources": {"requests": {"storage": "2Gi"}}}
STATEFUL_SET_SPEC = {
    "serviceName": "db",
    "replicas": 0,
    "selector": {"matchLabels": {"app": "db"}},
    "template": {"metadata": {"labels": {"app": "db"}}, "spec": POD_SPEC},
    "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": CLAIM_SPEC}],
}


class Session:
    """`pause` gives the controllers time to act. In memory it runs them, and fails if they have nothing to do."""

    def __init__(self, client, namespace, pause):
        self.client = client
        self.namespace = namespace
        self.pause = pause
        self._cluster_scoped = []

    def within(self, namespace):
        return Session(self.client, namespace, self.pause)

    def manifest(self, resource, name, **fields):
        metadata = {"name": name, "namespace": self.namespace if resource.namespaced else None}
        return merged(
            {}, merged(fields, {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata})
        )

    async def create(self, resource, name, dry_run=False, **fields):
        return json.loads(await self.client.create(self.manifest(resource, name, **fields), resource, dry_run=dry_run))

    async def create_cluster_scoped(self, resource, **fields):
        """Create an object with a unique name, which `close` deletes, and return that name."""
        name = f"contract-{uuid.uuid4().hex[:8]}"
        await self.create(resource, name, **fields)
        self._cluster_scoped.append((resource, name))
        return name

    async def apply(self, resource, name, manager="operator", force=True, dry_run=False, **fields):
        manifest = self.manifest(resource, name, **fields)
        return json.loads(await self.client.apply(manifest, manager, force, resource, dry_run))

    async def patch(self, resource, name, subresource=None, **fields):
        return json.loads(await self.client.merge_patch(resource, self.namespace, name, fields, subresource))

    async def get(self, resource, name):
        found = await self.client.get(resource, self.namespace, name)
        return found and json.loads(found)

    async def delete(self, resource, name, **options):
        return await self.client.delete(resource, self.namespace, name, **options)

    async def until(self, resource, name, condition=bool, timeout=30):
        """Wait until a condition holds for an object, which is None while it is absent, and return the object."""
        async with asyncio.timeout(timeout):
            while not condition(found := await self.get(resource, name)):
                await self.pause()
        return found

    async def until_gone(self, resource, name, **options):
        await self.until(resource, name, lambda found: found is None, **options)

    async def until_terminating(self, resource, name):
        return await self.until(resource, name, is_terminating)

    async def await_garbage_collection(self):
        """Wait until the garbage collector has deleted an object that became garbage after all earlier writes."""
        owner = await self.create(kinds.CONFIG_MAP, "marker-owner")
        await self.create(kinds.CONFIG_MAP, "marker", metadata=owned_by(owner))
        await self.delete(kinds.CONFIG_MAP, "marker-owner")
        await self.until_gone(kinds.CONFIG_MAP, "marker")

    async def close(self):
        for resource, name in self._cluster_scoped:
            await self.delete(resource, name)


def uid_of(found):
    return found["metadata"]["uid"]


def version_of(found):
    return found["metadata"]["resourceVersion"]


def owner_uids(found):
    return {owner["uid"] for owner in found["metadata"].get("ownerReferences", ())}


def owned_by(*owners, **flags):
    """Return metadata with references to the owners."""
    references = [
        {"apiVersion": one["apiVersion"], "kind": one["kind"], "name": one["metadata"]["name"], "uid": uid_of(one)}
        for one in owners
    ]
    return {"ownerReferences": [reference | flags for reference in references]}
