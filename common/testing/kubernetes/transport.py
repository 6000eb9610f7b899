"""Answers the requests of the REST API from the fake API server, and connects a real Client to it."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from typing import Any, NamedTuple

import msgspec

from common.json_types import JsonDict
from common.kube.client import APPLY_PATCH, STRATEGIC_PATCH, Client
from common.kube.config import ClientConfig
from common.kube.errors import NotFound
from common.kube.resource import Resource
from common.kube.transport import JSON, Transport
from common.testing.kubernetes.api import Actor, Api
from common.testing.kubernetes.documents import copied, name_of, namespace_of, selects, selects_fields

ACCESS = ClientConfig(server="https://kubernetes.invalid")


class Request(NamedTuple):
    """A request other than a watch."""

    method: str
    resource: Resource
    namespace: str | None
    name: str | None
    subresource: str | None
    query: Mapping[str, str]
    body: Any
    content_type: str
    accept: str | None

    def selects(self, found: JsonDict) -> bool:
        """Whether an object matches the namespace and the selectors."""
        return (
            (not self.resource.namespaced or self.namespace in (None, namespace_of(found)))
            and selects(self.query.get("labelSelector", ""), found)
            and selects_fields(self.query.get("fieldSelector", ""), found)
        )

    def view(self, found: JsonDict) -> JsonDict:
        """Return an object in the form that was asked for."""
        return only_metadata(found) if "as=PartialObjectMetadata" in (self.accept or "") else found


def respond(api: Api, request: Request) -> JsonDict:
    """Execute a request, and return the response body. A list is not paginated. Raises ApiError."""
    resource = request.resource
    namespace = request.namespace or ""
    name = request.name
    body = request.body
    dry_run = "dryRun" in request.query
    if name is None:
        return _list(api, request) if request.method == "GET" else api.create(body, resource, dry_run=dry_run)
    if request.method == "GET":
        return api.require(resource, name, namespace)
    if request.method == "DELETE":
        grace = body.get("gracePeriodSeconds")
        api.delete(resource, name, body["propagationPolicy"], body["preconditions"], namespace, grace)
        return {"kind": "Status", "status": "Success"}
    if request.content_type == APPLY_PATCH:
        force = request.query.get("force") == "true"
        return api.apply(body, request.query["fieldManager"], resource, dry_run=dry_run, force=force)
    if request.subresource == "resize" and request.content_type == STRATEGIC_PATCH:
        return api.resize(name, body, namespace)
    return api.patch(resource, name, body, request.subresource, namespace)


def _list(api: Api, request: Request) -> JsonDict:
    items = list(filter(request.selects, api.all(request.resource, request.namespace)))
    items.sort(key=lambda found: f"{namespace_of(found)}/{name_of(found)}")
    return {"metadata": {"resourceVersion": str(api.version)}, "items": list(map(request.view, items))}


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
        if not resource.plural:
            raise NotFound(404, "NotFound", f"The fake does not serve {resource.path(namespace, name)}")
        sent = msgspec.json.decode(body) if isinstance(body, bytes) else copied(body)
        request = Request(method, resource, namespace, name, subresource, query or {}, sent, content_type, accept)
        with self._api.acting_as(self._actor):
            return msgspec.json.encode(respond(self._api, request))
