"""A fake API server with the discovery endpoints that kopf needs to watch the toy operator's Boxes."""

from __future__ import annotations

from typing import Any

from aiohttp import web

from tests.support.kube.api_server import ApiServer

VERSION = {"groupVersion": "toy.triad.dev/v1", "version": "v1"}


def resource(kind: str, plural: str, *, namespaced: bool) -> dict[str, Any]:
    verbs = ["create", "delete", "get", "list", "patch", "update", "watch"]
    return {"name": plural, "singularName": kind.lower(), "kind": kind, "namespaced": namespaced, "verbs": verbs}


SERVED: dict[str, Any] = {
    "/api": {"versions": ["v1"]},
    "/api/v1": {"resources": [resource("Namespace", "namespaces", namespaced=False)]},
    "/apis": {"groups": [{"name": "toy.triad.dev", "versions": [VERSION], "preferredVersion": VERSION}]},
    "/apis/toy.triad.dev/v1": {"resources": [resource("Box", "boxes", namespaced=True)]},
}


class Discoverable(ApiServer):
    """Also answers API discovery requests."""

    async def _serve(self, request: web.Request) -> web.StreamResponse:
        document = SERVED.get(request.path)
        return await super()._serve(request) if document is None else web.json_response(document)
