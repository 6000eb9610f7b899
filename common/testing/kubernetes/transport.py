"""Connects a real Client to the fake API server."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping

import msgspec

from common.kube.client import APPLY_PATCH, STRATEGIC_PATCH, Client
from common.kube.config import ClientConfig
from common.kube.errors import NotFound
from common.kube.json_types import JsonDict
from common.kube.resource import Resource
from common.kube.transport import JSON, Transport
from common.testing.kubernetes.api import NAMESPACE, Actor, Api
from common.testing.kubernetes.documents import at, copied, selects

ACCESS = ClientConfig(server="https://kubernetes.invalid")


def connect[ClientT: Client](client: ClientT, api: Api, actor: Actor) -> ClientT:
    """Give a client the fake's transport and clock."""
    vars(client).update(_transport=_FakeTransport(api, actor), now=api.now)
    return client


def only_metadata(found: JsonDict) -> JsonDict:
    """Return an object as PartialObjectMetadata."""
    return {"metadata": found["metadata"]}


class _FakeTransport(Transport):
    def __init__(self, api: Api, actor: Actor) -> None:
        super().__init__(ACCESS, None)
        self._api = api
        self._actor = actor

    async def request(
        self,
        method: str,
        resource: Resource,
        namespace: str | None,
        name: str | None = None,
        subresource: str | None = None,
        *,
        query: Mapping[str, str] | None = None,
        body: object = None,
        content_type: str = JSON,
        accept: str | None = None,
    ) -> bytes:
        await asyncio.sleep(0)  # concurrent reconciles interleave at each request
        self._url(resource, namespace, name, subresource, query)  # rejects an invalid name
        if not resource.plural or (resource.namespaced and namespace not in (None, NAMESPACE)):
            raise NotFound(404, "NotFound", f"The fake does not serve {resource.path(namespace, name)}")
        api = self._api
        query = query or {}
        if method == "GET":
            return msgspec.json.encode(api.require(resource, name) if name else self._list(resource, query, accept))
        sent = msgspec.json.decode(body) if isinstance(body, bytes) else copied(body)
        response: JsonDict = {}
        with api.acting_as(self._actor):
            if name is None:
                response = api.create(sent, resource, dry_run="dryRun" in query)
            elif method == "DELETE":
                api.delete(resource, name, sent["propagationPolicy"], sent["preconditions"])
            elif content_type == APPLY_PATCH:
                response = api.apply(sent, query["fieldManager"], resource, dry_run="dryRun" in query)
            elif subresource == "resize" and content_type == STRATEGIC_PATCH:
                response = api.resize(name, sent)
            else:
                response = api.patch(resource, name, sent, subresource)
        return msgspec.json.encode(response)

    def _list(self, resource: Resource, query: Mapping[str, str], accept: str | None) -> JsonDict:
        items = [found for found in self._api.all(resource) if selects(query.get("labelSelector", ""), found)]
        for term in filter(None, query.get("fieldSelector", "").split(",")):
            path, _, value = term.partition("=")
            items = [found for found in items if at(found, *path.split(".")) == value]
        if accept:
            items = list(map(only_metadata, items))
        return {"metadata": {"resourceVersion": str(self._api.version)}, "items": items}
