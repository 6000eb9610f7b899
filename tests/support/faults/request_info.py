"""Parses the verb and the resource of an API request from its method and path."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

WRITES = frozenset({"create", "apply", "patch", "update", "delete", "deletecollection", "call"})
REPORT_PATH = "/told/"
"""The path at which a client reports writes that bypass the API server, such as calls to an application's API."""
_BY_METHOD = {"POST": "create", "PUT": "update", "PATCH": "patch"}
_REVIEWS = ("reviews", "/token")


class RequestInfo(Struct, frozen=True):
    """The attributes of one request."""

    verb: str
    """The RBAC verb, or `apply` for server-side apply, or `call` for a reported application call."""
    resource: str = ""
    namespace: str = ""
    name: str = ""
    subresource: str = ""
    dry_run: bool = False

    @property
    def writes(self) -> bool:
        """Whether the request is a write."""
        return self.verb in WRITES

    def __str__(self) -> str:
        at = "/".join(part for part in (self.resource, self.name, self.subresource) if part)
        return f"{self.verb} {at}"


def parse_request(method: str, path: str, query: Mapping[str, str], content_type: str = "") -> RequestInfo:
    """Parse a request. Non-resource requests, such as discovery and /version, have an empty resource."""
    if path.startswith(REPORT_PATH):
        return RequestInfo("call", name=path.removeprefix(REPORT_PATH))
    parts = [part for part in path.split("/") if part]
    rest = parts[2:] if parts[:1] == ["api"] else parts[3:] if parts[:1] == ["apis"] else []
    namespace = ""
    if rest[:1] == ["namespaces"] and len(rest) > 2:
        namespace = rest[1]
        rest = rest[2:]
    resource, name, subresource = (*rest[:3], "", "", "")[:3]
    verb = _verb(method, path, name, query, content_type)
    return RequestInfo(verb, resource, namespace, name, subresource, "dryRun" in query)


def _verb(method: str, path: str, name: str, query: Mapping[str, str], content_type: str) -> str:
    match method:
        case "GET" if query.get("watch") in ("1", "true"):
            return "watch"
        case "GET":
            return "get" if name else "list"
        case "POST" if path.endswith(_REVIEWS):
            return "review"
        case "PATCH" if "apply-patch" in content_type:
            return "apply"
        case "DELETE":
            return "delete" if name else "deletecollection"
    return _BY_METHOD.get(method, method.lower())
