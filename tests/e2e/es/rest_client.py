"""Plain HTTP clients for Elasticsearch versions that the official client rejects, and a health monitor."""

from __future__ import annotations

import json
import ssl
import threading
import time
import urllib.request
from collections import Counter
from dataclasses import dataclass
from functools import cached_property
from typing import Any
from urllib.error import HTTPError, URLError

import aiohttp

from deploy.install.elastic import Login
from tests.chaos.writer import REQUEST_SECONDS, Writer

PAGE = 5000


class RequestError(Exception):
    """Elasticsearch returned an error."""

    def __init__(self, message: str, status: int = 0) -> None:
        super().__init__(message)
        self.status = status


@dataclass(frozen=True)
class RestClient:
    """A client for one cluster address. It uses TLS only if it has a login."""

    address: str
    login: Login | None

    @property
    def url(self) -> str:
        """The base URL."""
        return f"{'https' if self.login else 'http'}://{self.address}:9200"

    @property
    def headers(self) -> dict[str, str]:
        """The request headers, including the credentials."""
        return self.login.headers if self.login else {}

    @cached_property
    def trusted(self) -> ssl.SSLContext | None:
        """The TLS context. It verifies only the CA, because no certificate lists the IP address."""
        if self.login is None:
            return None
        context = self.login.context()
        context.check_hostname = False
        return context

    def ask(self, method: str, path: str, body: Any = None, timeout: float = 10.0) -> Any:
        """Return the JSON response. Raises RequestError for an error response and OSError if there is no response."""
        request = urllib.request.Request(
            self.url + path, method=method, data=None if body is None else json.dumps(body).encode(),
            headers={"content-type": "application/json", **self.headers},
        )  # fmt: skip
        try:
            with urllib.request.urlopen(request, timeout=timeout, context=self.trusted) as answer:
                return json.load(answer)
        except HTTPError as error:
            raise RequestError(f"{method} {path}: {error.code} {error.read()[:300]!r}", error.code) from error

    def documents(self, index: str) -> set[int]:
        """Return the numbers of all documents, fetched page by page."""
        self.ask("POST", f"/{index}/_refresh", timeout=60)
        found: set[int] = set()
        after: list[int] | None = None
        while True:
            query = {"size": PAGE, "sort": [{"number": "asc"}], **({"search_after": after} if after else {})}
            hits = self.ask("POST", f"/{index}/_search", query, timeout=60)["hits"]["hits"]
            if not hits:
                return found
            found |= {int(hit["_id"]) for hit in hits if int(hit["_id"]) == hit["_source"]["number"]}
            after = hits[-1]["sort"]


class PlainWriter(Writer):
    """Writes one document per request to an existing index."""

    def __init__(self, rest: RestClient, index: str) -> None:
        super().__init__()
        self._rest = rest
        self._index = index
        self._session: aiohttp.ClientSession | None = None

    async def open(self) -> None:
        """Nothing to prepare."""

    async def write(self, number: int) -> None:
        """Index one document with its number as the ID."""
        await self._send("PUT", f"/{self._index}/_doc/{number}", json.dumps({"number": number}))

    async def _send(self, method: str, path: str, body: str) -> Any:
        """Return the JSON response. Raises RequestError for an error response."""
        if self._session is None:
            self._session = aiohttp.ClientSession(
                self._rest.url, headers={"content-type": "application/json", **self._rest.headers},
                timeout=aiohttp.ClientTimeout(REQUEST_SECONDS),
            )  # fmt: skip
        async with self._session.request(method, path, data=body, ssl=self._rest.trusted or True) as answer:
            if answer.status >= 400:
                raise RequestError(f"{answer.status} {(await answer.text())[:100]}")
            return await answer.json()

    async def reconnect(self) -> None:
        """Open a new connection, which may reach another node."""
        await self.close()

    async def stored(self) -> set[int]:
        """Return the numbers of all stored documents."""
        return self._rest.documents(self._index)

    async def close(self) -> None:
        """Close the connections."""
        if self._session is not None:
            await self._session.close()
            self._session = None


class BulkWriter(PlainWriter):
    """Writes each item as one bulk request, as busy applications do."""

    def __init__(self, rest: RestClient, index: str, documents: int, per_second: float) -> None:
        super().__init__(rest, index)
        self.documents = documents
        """The number of documents per request."""
        self.period = documents / per_second

    async def write(self, number: int) -> None:
        """Index the next batch of documents. Raises RequestError if any is rejected."""
        lines = "".join(f'{{"index":{{"_id":"{n}"}}}}\n{{"number":{n}}}\n' for n in self._within(number))
        response = await self._send("POST", f"/{self._index}/_bulk?filter_path=errors,items.*.error.reason", lines)
        if response["errors"]:
            raise RequestError(str(response["items"])[:200])

    async def stored(self) -> set[int]:
        """Return the numbers of the requests whose documents all exist."""
        found = await super().stored()
        return {n for n in range(max(found, default=-1) // self.documents + 1) if found.issuperset(self._within(n))}

    def _within(self, number: int) -> range:
        return range(number * self.documents, (number + 1) * self.documents)


class HealthMonitor(threading.Thread):
    """Polls the cluster's health, node count and UUID every second."""

    def __init__(self, rest: RestClient) -> None:
        super().__init__(daemon=True)
        self._rest = rest
        self._over = threading.Event()
        self.colours: Counter[str] = Counter()
        self.uuids: set[str] = set()
        self.fewest_nodes = 1 << 30
        self.reds: list[str] = []

    def run(self) -> None:
        while not self._over.wait(1.0):
            try:
                health = self._rest.ask("GET", "/_cluster/health?timeout=1s", timeout=3)
                state = self._rest.ask("GET", "/_cluster/state/version", timeout=3)
            except RequestError, URLError, OSError:
                self.colours["no answer"] += 1
                continue
            self.colours[health["status"]] += 1
            self.uuids.add(state["cluster_uuid"])
            self.fewest_nodes = min(self.fewest_nodes, health["number_of_nodes"])
            if health["status"] == "red":
                self.reds.append(f"{time.strftime('%X')} {json.dumps(health)}")

    def end(self) -> None:
        """Stop polling."""
        self._over.set()
        self.join(10)
