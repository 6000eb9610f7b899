"""The few calls that a snapshot needs of a Prometheus: to one pod, past proxies.

Nothing secret is said, and the data comes from the volume: so any certificate will do. Those of Prometheuses are made
for the names that people use, not for a pod's.
"""

from __future__ import annotations

import ssl
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from typing import Any
from urllib.parse import urlsplit

import msgspec

from common.snapshot.failure import Failure

UNREACHABLE, ADMIN_API_OFF, REFUSED = "PrometheusUnreachable", "AdminAPIOff", "SnapshotRefused"
TIMEOUT_SECONDS = 10.0


class PrometheusClient:
    """One replica, by its URL."""

    def __init__(self, url: str) -> None:
        parts = urlsplit(url)
        self.url = url
        self._tls = _unverified_context() if parts.scheme == "https" else None
        self._host, self._port, self._route = parts.hostname or "", parts.port or 9090, parts.path.rstrip("/")

    def version(self) -> str:
        """Of the program. Raises Failure while it does not answer."""
        status, answer = self._request("GET", "/api/v1/status/buildinfo", TIMEOUT_SECONDS)
        if status != 200:
            raise Failure(UNREACHABLE, f"{self.url} answers {status}: {_error_text(answer)}")
        return str(answer["data"].get("version", ""))

    def is_healthy(self) -> bool:
        """Whether it is there at all; it need not be ready."""
        try:
            return self._request("GET", "/-/healthy", TIMEOUT_SECONDS)[0] < 500
        except Failure:
            return False

    def snapshot(self, timeout: float) -> str:
        """Have it write a snapshot, with what it still has in memory; returns the folder's name below snapshots/."""
        status, answer = self._request("POST", "/api/v1/admin/tsdb/snapshot?skip_head=false", timeout)
        if "admin APIs disabled" in _error_text(answer):
            raise Failure(ADMIN_API_OFF, f"{self.url} takes no snapshots: set spec.enableAdminAPI of the Prometheus")
        if status != 200:
            raise Failure(REFUSED, f"{self.url} answers {status}: {_error_text(answer)}")
        return str(answer["data"]["name"])

    def _request(self, method: str, path: str, timeout: float) -> tuple[int, Any]:
        if self._tls is None:
            connection = HTTPConnection(self._host, self._port, timeout=timeout)
        else:
            connection = HTTPSConnection(self._host, self._port, timeout=timeout, context=self._tls)
        try:
            connection.request(method, self._route + path)
            response = connection.getresponse()
            body = response.read()
        except (OSError, HTTPException) as error:
            raise Failure(UNREACHABLE, f"{self.url} does not answer: {type(error).__name__}: {error}") from None
        finally:
            connection.close()
        try:
            return response.status, msgspec.json.decode(body)
        except msgspec.DecodeError:
            return response.status, {"error": body[:300].decode(errors="replace")}


def _unverified_context() -> ssl.SSLContext:
    context = ssl.create_default_context()
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    return context


def _error_text(answer: Any) -> str:
    return str(answer.get("error", "")) if isinstance(answer, dict) else ""
