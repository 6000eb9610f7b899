"""Reads from the HTTP endpoints of members and streamers."""

from __future__ import annotations

import ssl
from collections.abc import Mapping
from functools import partial
from typing import NamedTuple

from yarl import URL
lazy import aiohttp

from common.sdk.certificates import KeyPair, load_key_pair
from common.sdk.kube import host_and_port, read_body, timeout_for
from etcd_operator.tls.observation import Credentials

MAX_METRICS_BYTES = 4 << 20
"""With --metrics=extensive, a member reports less than 1 MB."""


class Response(NamedTuple):
    """A complete response with status 200."""

    headers: Mapping[str, str]
    body: bytes


async def http_get(
    address: str, port: int, path: str, *, seconds: float, max_bytes: int, credentials: Credentials | None = None
) -> Response | None:
    """Return None if the request fails or is redirected. Raises ResponseTooLarge. A CA selects HTTPS."""
    host, port = host_and_port(address, port)
    secured = credentials if credentials is not None and credentials.ca_bundle else None
    timeout = aiohttp.ClientTimeout(total=timeout_for(address, seconds))
    try:
        url = URL.build(scheme="https" if secured else "http", host=host, port=port, path=path)
        tls, name = (_context(secured), secured.server_name) if secured else (True, None)
        async with (
            aiohttp.ClientSession(timeout=timeout) as session,
            session.get(url, ssl=tls, server_hostname=name, allow_redirects=False) as response,
        ):
            if response.status != 200:
                return None
            return Response(response.headers, await read_body(response, max_bytes))
    except aiohttp.ClientError, OSError, ValueError:
        return None


async def fails_health_check(address: str, port: int, seconds: float, credentials: Credentials | None = None) -> bool:
    """Whether a member fails /health, which is the only linearizable read that every learner serves.

    An alarm also fails it. The result is False for a port that serves no HTTP, as with --listen-client-http-urls.
    """
    get = partial(http_get, address, port, seconds=seconds, max_bytes=MAX_METRICS_BYTES, credentials=credentials)
    return await get("/health") is None and await get("/metrics") is not None


def _context(credentials: Credentials) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(cadata=credentials.ca_bundle.decode(errors="ignore"))
    if credentials.certificate:
        load_key_pair(context, KeyPair(credentials.certificate, credentials.key))
    return context
