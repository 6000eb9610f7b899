"""Requests to the API server through the official client, with the user's credentials. Objects are plain JSON."""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from email.utils import parsedate_to_datetime
from typing import Any
from urllib.parse import quote, urlencode, urlsplit
lazy import asyncio

import msgspec
import urllib3
from kubernetes.client.configuration import Configuration
from kubernetes.client.exceptions import ApiException
from kubernetes.client.rest import RESTClientObject, should_bypass_proxies

from common.json_types import JsonDict, JsonMapping
from common.kube.config import ClientConfig
from common.kube.errors import NotFound, Unreachable, error_from_response
from common.kube.resource import Resource
from common.storage.transfer.tls import shared_by_threads
from common.version import VERSION

Object = JsonDict

FIELD_MANAGER = "triad-cli"  # Flux reverts the fields of managers whose names start with kubectl
JSON = "application/json"
MERGE_PATCH = "application/merge-patch+json"
PAGE_SIZE = 500
MAX_CONNECTIONS = 16
MAX_CLOCK_SKEW_SECONDS = 5.0  # the Date header has whole seconds, and arrives late


class Api:
    """A client for one API server, safe to share between threads. Raises the exceptions of common.kube.errors."""

    def __init__(self, access: ClientConfig, timeout: float | None) -> None:
        self.access = access
        self.timeout = timeout
        self.warnings: list[str] = []
        """The Warning headers of all responses."""
        self._lock = threading.Lock()
        self._clients: dict[bytes | None, RESTClientObject] = {}
        self._clock_skew = 0.0

    def close(self) -> None:
        """Close the pooled connections."""
        for client in self._clients.values():
            client.close()

    def now(self) -> float:
        """Return the Unix time on the API server's clock, for comparison with the timestamps of objects."""
        return time.time() - self._clock_skew

    def get(self, resource: Resource, namespace: str | None, name: str) -> Object | None:
        """Return the object, or None if it or its kind does not exist."""
        try:
            return self.json("GET", resource.path(namespace, quote(name, safe=":")))
        except NotFound:
            return None

    def list_(self, resource: Resource, namespace: str | None, labels: str = "", fields: str = "") -> list[Object]:
        """List the objects of a namespace, or of all. A kind that is not served has none."""
        query = {"limit": str(PAGE_SIZE), "labelSelector": labels, "fieldSelector": fields}
        items: list[Object] = []
        while True:
            try:
                page = self.json("GET", resource.path(namespace), query=query)
            except NotFound:
                return []
            items += page["items"] or ()
            query["continue"] = page["metadata"].get("continue", "")
            if not query["continue"]:
                return items

    def create(self, resource: Resource, manifest: JsonMapping, *, dry_run: bool = False) -> Object:
        """Create an object. A field that the server does not know is an error."""
        path = resource.path(manifest["metadata"].get("namespace"))
        return self.json("POST", path, manifest, query=_write_query(dry_run))

    def patch(
        self, resource: Resource, namespace: str, name: str, patch: Mapping[str, object], *, dry_run: bool = False
    ) -> Object:
        """Send a JSON merge patch. A field that the server does not know is an error."""
        path = resource.path(namespace, name)
        return self.json("PATCH", path, patch, query=_write_query(dry_run), content_type=MERGE_PATCH)

    def delete(self, resource: Resource, namespace: str, name: str, uid: str) -> None:
        """Delete the object with this UID and its dependents, unless it is already gone."""
        options = {"preconditions": {"uid": uid}, "propagationPolicy": "Background"}
        with suppress(NotFound):
            self.request("DELETE", resource.path(namespace, name), options)

    def served(self, resource: Resource) -> set[str]:
        """Return the plurals that API discovery lists for the resource's group and version. Every user may ask."""
        with suppress(NotFound):
            listed = self.json("GET", msgspec.structs.replace(resource, plural="").path())["resources"]
            return {entry["name"] for entry in listed}
        return set()

    def may(self, verb: str, resource: Resource, namespace: str | None, subresource: str = "") -> bool:
        """Whether RBAC allows the user a request."""
        attributes = {"verb": verb, "group": resource.group, "resource": resource.plural, "subresource": subresource}
        review = {"spec": {"resourceAttributes": {**attributes, "namespace": namespace or ""}}}
        answer = self.json("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", review)
        return bool(answer["status"]["allowed"])

    def json(self, method: str, path: str, body: object = None, **options: Any) -> Object:
        """Send a request and decode the response."""
        return msgspec.json.decode(self.request(method, path, body, **options), type=Object)

    def request(
        self,
        method: str,
        path: str,
        body: object = None,
        *,
        query: Mapping[str, str] | None = None,
        content_type: str = JSON,
        accept: str = f"{JSON}, */*",
    ) -> bytes:
        """Send a request and return the response body. Empty values of `query` are omitted."""
        headers = {"Content-Type": content_type, "Accept": accept, "Accept-Encoding": "gzip"}
        with self._connection_errors():
            return bytes(self._send(method, path, query, headers, body, self.timeout).data)

    def lines(self, path: str, query: Mapping[str, str], timeout: float | None = None) -> Iterator[bytes]:
        """Yield the lines of a watch or a log as they arrive. `timeout` limits the silence between two."""
        with self._connection_errors():
            response = self._send("GET", path, query, {"Accept": f"{JSON}, */*"}, None, timeout)
            try:
                pending = b""
                for chunk in response.stream(decode_content=True):
                    *complete, pending = (pending + chunk).split(b"\n")
                    yield from complete
                if pending:
                    yield pending
            finally:
                response.close()

    def credentials(self) -> list[tuple[str, str]]:
        """Return the headers for authentication and impersonation, after running the exec plugin if it is due."""
        with self._lock:
            if self.access.plugin is not None:
                with ThreadPoolExecutor(1) as pool:  # the calling thread may be running an event loop
                    pool.submit(asyncio.run, self.access.authenticate()).result()
            return [*self.access.headers().items(), *(("Impersonate-Group", group) for group in self.access.groups)]

    def _send(
        self,
        method: str,
        path: str,
        query: Mapping[str, str] | None,
        headers: Mapping[str, str],
        body: object,
        timeout: float | None,
    ) -> urllib3.BaseHTTPResponse:
        parameters = urlencode({name: value for name, value in (query or {}).items() if value})
        url = f"{self.access.server}{path}?{parameters}".removesuffix("?")
        for renewed in (False, True):
            sent = urllib3.HTTPHeaderDict([*headers.items(), ("User-Agent", f"triad/{VERSION}"), *self.credentials()])
            limits = (self.timeout or timeout, timeout) if timeout else None
            answer = self._client().request(method, url, headers=sent, body=body, _request_timeout=limits)
            response: urllib3.BaseHTTPResponse = answer.response
            if response.status != 401 or renewed:
                break
            response.drain_conn()
            self.access.invalidate()
        self._read_headers(response.headers)
        if response.status >= 300:
            raise error_from_response(response.status, response.data, secret=method != "GET" and "/secrets" in path)
        return response

    def _read_headers(self, headers: urllib3.HTTPHeaderDict) -> None:
        if date := headers.get("Date"):
            skew = time.time() - parsedate_to_datetime(date).timestamp()
            self._clock_skew = skew if abs(skew) > MAX_CLOCK_SKEW_SECONDS else 0.0
        texts = (value.split(" ", 2)[-1] for value in headers.getlist("Warning"))
        self.warnings += (text[1:-1].replace('\\"', '"') for text in texts)

    def _client(self) -> RESTClientObject:
        """Return the client for the current client certificate, which an exec plugin can replace."""
        with self._lock:
            if self.access.certificate not in self._clients:
                self._clients[self.access.certificate] = _rest_client(self.access)
            return self._clients[self.access.certificate]

    @contextmanager
    def _connection_errors(self) -> Iterator[None]:
        try:
            yield
        except (urllib3.exceptions.HTTPError, ApiException) as error:
            cause = getattr(error, "reason", None) or error
            detail = getattr(cause, "__cause__", None) or cause
            raise Unreachable(f"Cannot reach the API server at {self.access.server}: {detail}") from None


def environment_proxy(server: str) -> str | None:
    """Return the proxy that HTTPS_PROXY and NO_PROXY select. As with kubectl, a server on loopback has none."""

    def variable(name: str) -> str:
        return os.environ.get(name.upper()) or os.environ.get(name, "")

    proxy = variable(f"{urlsplit(server).scheme}_proxy")
    if not proxy or should_bypass_proxies(server, f"localhost,127.0.0.0/8,::1,{variable('no_proxy')}"):
        return None
    return proxy if "://" in proxy else f"http://{proxy}"


def _write_query(dry_run: bool) -> dict[str, str]:
    return {"fieldManager": FIELD_MANAGER, "fieldValidation": "Strict", "dryRun": "All" if dry_run else ""}


def _rest_client(access: ClientConfig) -> RESTClientObject:
    """Configure the official client with the connection settings as kubectl reads them.

    Its own loader ignores impersonation, and writes keys to temporary files that stay until the process exits.
    """
    configuration = Configuration(host=access.server, connection_pool_maxsize=MAX_CONNECTIONS)
    configuration.verify_ssl = not access.insecure
    configuration.tls_server_name = access.server_name
    # Only reads are repeated, and credentials never follow a redirect.
    configuration.retries = urllib3.Retry(
        3, connect=0, other=0, redirect=False, allowed_methods={"GET"}, raise_on_status=False
    )
    configuration.proxy = access.proxy
    configuration.no_proxy = ""
    if configuration.proxy and (credentials := urllib3.util.parse_url(configuration.proxy).auth):
        configuration.proxy_headers = urllib3.make_headers(proxy_basic_auth=credentials)
    if access.insecure:
        urllib3.disable_warnings(urllib3.exceptions.InsecureRequestWarning)
    client = RESTClientObject(configuration)
    if (context := access.ssl_context()) is not None:
        client.pool_manager.connection_pool_kw["ssl_context"] = shared_by_threads(context)
    return client
