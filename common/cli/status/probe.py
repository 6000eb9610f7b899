"""Short HTTP requests to a pod through a forwarded port, for facts that no status holds."""

from __future__ import annotations

import base64
import ssl
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from typing import TYPE_CHECKING

from common.cli.connection.endpoint import Endpoint
from common.cli.errors import CommandError
from common.cli.tunnel import LOOPBACK, Tunnel
from common.limits.metrics import parse_values

if TYPE_CHECKING:
    from common.cli.api import Api, Object


TIMEOUT_SECONDS = 3.0
MAX_RESPONSE_BYTES = 16 << 20
MAX_CONCURRENT_PODS = 16


def get_from_pod(
    api: Api,
    namespace: str,
    pod: str,
    endpoint: Endpoint,
    path: str,
    timeout: float = TIMEOUT_SECONDS,
    max_bytes: int = MAX_RESPONSE_BYTES,
) -> bytes:
    """Return the body of a response. Raises CommandError."""
    errors: list[str] = []
    credentials = base64.b64encode(f"{endpoint.user}:".encode() + endpoint.password).decode()
    headers = {"Authorization": f"Basic {credentials}"} if endpoint.user else {}
    with Tunnel(api, namespace, lambda: pod, endpoint.port, on_error=errors.append) as tunnel:
        try:
            with closing(_connection(endpoint, tunnel.local_port, timeout)) as connection:
                connection.request("GET", endpoint.path.rstrip("/") + path, headers=headers)
                response = connection.getresponse()
                body = response.read(max_bytes)
        except (OSError, HTTPException) as error:
            raise CommandError(errors[0] if errors else f"Pod {pod} does not answer: {error}") from None
    if response.status != 200:
        raise CommandError(f"Pod {pod} answers {path.partition('?')[0]} with HTTP {response.status}")
    return body


def scrape(api: Api, pods: Sequence[Object], endpoint: Endpoint, names: Sequence[str]) -> dict[str, dict[str, float]]:
    """Return the values of these unlabeled metrics, by pod. Raises CommandError if no pod answers."""

    def one(pod: Object) -> dict[str, float] | CommandError:
        try:
            page = get_from_pod(api, pod["metadata"]["namespace"], pod["metadata"]["name"], endpoint, "/metrics")
        except CommandError as error:
            return error
        return parse_values(page, names)

    with ThreadPoolExecutor(MAX_CONCURRENT_PODS) as pool:
        results = dict(zip((pod["metadata"]["name"] for pod in pods), pool.map(one, pods), strict=True))
    errors = [result for result in results.values() if isinstance(result, CommandError)]
    if errors and len(errors) == len(results):
        raise errors[0]
    return {name: result for name, result in results.items() if isinstance(result, dict)}


def _connection(endpoint: Endpoint, port: int, timeout: float) -> HTTPConnection:
    if not endpoint.tls:
        return HTTPConnection(LOOPBACK, port, timeout=timeout)
    # The API server has authenticated the pod, and no certificate names a forwarded port.
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    return HTTPSConnection(LOOPBACK, port, timeout=timeout, context=context)
