"""What a request asks of the API server, read from its method and its path."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec import Struct

WRITES = frozenset({"create", "apply", "patch", "update", "delete", "deletecollection", "call"})
TOLD = "/told/"
"""Under this path a client tells of writes that do not go to the API server: calls of an application's own API."""
_BY_METHOD = {"POST": "create", "PUT": "update", "PATCH": "patch"}
_REVIEWS = ("reviews", "/token")


class Asked(Struct, frozen=True):
    """One request."""

    verb: str
    """In RBAC's words, with `apply` for a server-side apply, and `call` for what was told of."""
    resource: str = ""
    namespace: str = ""
    name: str = ""
    subresource: str = ""

    @property
    def writes(self) -> bool:
        """It changes something."""
        return self.verb in WRITES

    def __str__(self) -> str:
        at = "/".join(part for part in (self.resource, self.name, self.subresource) if part)
        return f"{self.verb} {at}"


def asked_of(method: str, path: str, query: Mapping[str, str], content_type: str = "") -> Asked:
    """Read a request. What is no resource's (discovery, /version) has no resource."""
    if path.startswith(TOLD):
        return Asked("call", name=path.removeprefix(TOLD))
    parts = [part for part in path.split("/") if part]
    rest = parts[2:] if parts[:1] == ["api"] else parts[3:] if parts[:1] == ["apis"] else []
    namespace = ""
    if rest[:1] == ["namespaces"] and len(rest) > 2:
        namespace, rest = rest[1], rest[2:]
    resource, name, subresource = (*rest[:3], "", "", "")[:3]
    return Asked(_verb(method, path, name, query, content_type), resource, namespace, name, subresource)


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
