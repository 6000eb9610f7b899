"""The Prometheus API calls of snapshots and drills, sent directly to one pod without a proxy.

Certificates are not verified: they rarely include pod names, no secret is sent, and the data is read from the volume.
"""

from __future__ import annotations

from collections.abc import Mapping
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from typing import Any
from urllib.parse import urlencode, urlsplit

import msgspec

from common.sdk import Failure
from common.sdk.certificates import Cause, find_handshake_error
from common.sdk.kube import parse_values, unverified_context

UNREACHABLE = "PrometheusUnreachable"
TIMEOUT_SECONDS = 10.0
_NO_CLIENT_CERTIFICATE = "Snapshot Jobs have none; set spec.web.tlsConfig.clientAuthType to VerifyClientCertIfGiven"


class PrometheusClient:
    """A client for one replica."""

    def __init__(self, url: str) -> None:
        parts = urlsplit(url)
        self.url = url
        self._tls = unverified_context() if parts.scheme == "https" else None
        self._host = parts.hostname or ""
        self._port = parts.port or 9090
        self._route = parts.path.rstrip("/")

    def version(self) -> str:
        """Return the Prometheus version. Raise Failure if the server is unavailable."""
        return str(self.get("/api/v1/status/buildinfo").get("version", ""))

    def get(self, path: str, parameters: Mapping[str, object] | None = None, timeout: float = TIMEOUT_SECONDS) -> Any:
        """Return the `data` of an API response. Raise Failure if the server is not ready or reports an error."""
        status, answer = self._request(f"{path}?{urlencode(parameters)}" if parameters else path, timeout)
        if status != 200 or "data" not in answer:
            raise Failure(UNREACHABLE, f"{self.url} returned HTTP {status}: {_error_text(answer)}")
        return answer["data"]

    def metrics(self, *names: str) -> dict[str, float]:
        """Return these unlabeled metrics of the server, which serves them before it is ready. Raises Failure."""
        status, body = self._exchange("/metrics", TIMEOUT_SECONDS)
        if status != 200:
            raise Failure(UNREACHABLE, f"{self.url} returned HTTP {status} for /metrics")
        return parse_values(body, names)

    def is_healthy(self) -> bool:
        """Whether the server is running, even if it is not ready."""
        try:
            return self._request("/-/healthy", TIMEOUT_SECONDS)[0] < 500
        except Failure:
            return False

    def _request(self, path: str, timeout: float) -> tuple[int, Any]:
        status, body = self._exchange(path, timeout)
        try:
            return status, msgspec.json.decode(body)
        except msgspec.DecodeError:
            return status, {"error": body[:300].decode(errors="replace")}

    def _exchange(self, path: str, timeout: float) -> tuple[int, bytes]:
        if self._tls is None:
            connection = HTTPConnection(self._host, self._port, timeout=timeout)
        else:
            connection = HTTPSConnection(self._host, self._port, timeout=timeout, context=self._tls)
        try:
            connection.request("GET", self._route + path)
            response = connection.getresponse()
            body = response.read()
        except (OSError, HTTPException) as error:
            if (failed := find_handshake_error(error)) is not None:
                remedy = _NO_CLIENT_CERTIFICATE if failed.cause is Cause.REJECTED else ""
                raise Failure(UNREACHABLE, failed.describe(self.url, remedy)) from None
            raise Failure(UNREACHABLE, f"Cannot reach {self.url}: {type(error).__name__}: {error}") from None
        finally:
            connection.close()
        return response.status, body


def _error_text(answer: object) -> str:
    return str(answer.get("error", "")) if isinstance(answer, dict) else ""
