"""Access to the API server for the cluster's own controllers."""

from __future__ import annotations

import http.client
import json
import ssl
from collections.abc import Iterator, Mapping
from typing import Any

from .settings import Instance

Body = Mapping[str, Any]


class Api:
    """A minimal API server client that uses only the standard library."""

    def __init__(self, instance: Instance) -> None:
        folder = instance.folder / "pki"
        self._context = ssl.create_default_context(cafile=str(folder / "ca.crt"))
        self._context.load_cert_chain(folder / "admin.crt", folder / "admin.key")
        self._address = str(instance.address)

    def request(self, method: str, path: str, body: Body | None = None) -> Body:
        """Send a request. 404 and 409 count as success, since the object is already deleted or created."""
        connection = http.client.HTTPSConnection(self._address, 6443, timeout=30, context=self._context)
        try:
            kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
            connection.request(method, path, json.dumps(body) if body else None, {"Content-Type": kind})
            response = connection.getresponse()
            content: Body = json.loads(response.read() or b"{}")
            if response.status >= 300 and response.status not in (404, 409):
                raise OSError(f"{method} {path}: {response.status} {content.get('message')}")
            return content
        finally:
            connection.close()

    def list_and_watch(self, path: str) -> Iterator[Body]:
        """List the objects, then yield their changes until the API server closes the watch."""
        listed = self.request("GET", path)
        yield from listed["items"]
        version = listed["metadata"]["resourceVersion"]
        connection = http.client.HTTPSConnection(self._address, 6443, timeout=600, context=self._context)
        try:
            connection.request("GET", f"{path}?watch=1&timeoutSeconds=300&resourceVersion={version}")
            for line in connection.getresponse():
                event = json.loads(line)
                if event["type"] in ("ADDED", "MODIFIED"):
                    yield event["object"]
                elif event["type"] == "ERROR":
                    return
        finally:
            connection.close()
