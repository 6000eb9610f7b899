"""Read the metrics of a pod's config reloader, and find out whether a pod responds at all.

Certificates are not verified: they rarely name the pod's address, and no secret is sent.
"""

from __future__ import annotations

import asyncio
import errno
import re
from enum import IntEnum
from typing import NamedTuple

lazy import aiohttp

from common.sdk import JsonDict, ResponseTooLarge, StatefulSet
from common.sdk.kube import parse_values, read_body
from common.sdk.workload import decode_spec, find_container
from prom_operator.server.reloads.observation import Reading

CONTAINER = "config-reloader"
TIMEOUT_SECONDS = 3.0
MAX_RESPONSE_BYTES = 8 << 20  # a reloader sends about 10 KiB, and Prometheus from 100 KiB
_LOOPBACK = ("localhost", "127.0.0.1", "[::1]")
_NO_HOST = (errno.EHOSTUNREACH, errno.EHOSTDOWN, errno.ENETUNREACH, errno.ETIMEDOUT)
_METRICS = (
    "reloader_last_reload_successful",
    "reloader_reloads_failed_total",
    "reloader_config_apply_operations_total",
    "reloader_config_apply_operations_failed_total",
)


class Unreachable(Exception):
    """A reloader gave no usable answer. The message never quotes the response."""


class Response(IntEnum):
    """How a pod responds to a request, from the weakest sign of life to the strongest."""

    NONE = 0
    """Its node is off, or a NetworkPolicy drops the request."""
    REFUSED = 1
    """As with listenLocal, or a service mesh that closes the connection."""
    ANSWERED = 2
    """With any HTTP status, so TLS and passwords make no difference."""


class Listener(NamedTuple):
    """How the reloaders of a StatefulSet serve their metrics."""

    port: int
    tls: bool
    """Whether to try HTTPS first. The web configuration file may or may not enable it."""


def find_listener(stateful_set: StatefulSet, *, tls: bool) -> Listener | None:
    """Return None if the reloader does not listen on the pod's address. `tls` is whether the server uses HTTPS.

    The pod template decides, because it may be prometheus-operator's or have the user's own arguments.
    """
    container = find_container(decode_spec(stateful_set, JsonDict)["template"], CONTAINER)
    arguments = " ".join(container.get("args", ()))
    address = re.search(r"--listen-address[= ](\S*):([0-9]{1,5})\b", arguments)
    if address is None or address[1] in _LOOPBACK:
        return None
    return Listener(int(address[2]), tls and "--web-config-file" in arguments)


async def read_reloader(address: str, listener: Listener) -> Reading:
    """Return the metrics of the reloader at a pod's IP address, or raise Unreachable."""
    values = parse_values(await read_metrics(address, listener), _METRICS)
    if not values.keys() >= set(_METRICS):
        raise Unreachable(f"no reloader metrics on port {listener.port}")
    succeeded, *counters = (values[name] for name in _METRICS)
    return Reading(succeeded == 1, *counters)


async def read_metrics(
    address: str,
    listener: Listener,
    path: str = "/metrics",
    seconds: float | None = None,
    max_bytes: int = MAX_RESPONSE_BYTES,
) -> bytes:
    """Return the metrics of a container, or raise Unreachable. During a rollout, it may still use the other scheme."""
    host = _host(address, listener.port)
    first, second = ("https", "http") if listener.tls else ("http", "https")
    try:
        async with asyncio.timeout(seconds or TIMEOUT_SECONDS):
            return await _get(f"{first}://{host}{path}", max_bytes) or await _get(f"{second}://{host}{path}", max_bytes)
    except ResponseTooLarge as error:
        raise Unreachable(str(error)) from None
    except TimeoutError:
        raise Unreachable(f"no answer on port {listener.port}") from None
    except aiohttp.ClientError, OSError:
        raise Unreachable(f"cannot connect to port {listener.port}") from None


async def probe(address: str, port: int) -> Response:
    """Return how the server at a pod's IP address responds."""
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            await _get(f"http://{_host(address, port)}/-/healthy", MAX_RESPONSE_BYTES)
    except Unreachable, ResponseTooLarge:
        return Response.ANSWERED
    except TimeoutError:
        return Response.NONE
    except (aiohttp.ClientError, OSError) as error:
        return Response.NONE if isinstance(error, OSError) and error.errno in _NO_HOST else Response.REFUSED
    return Response.ANSWERED


def _host(address: str, port: int) -> str:
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"


async def _get(url: str, max_bytes: int) -> bytes:
    """Return the response, or nothing if the scheme may be wrong."""
    try:
        async with (
            aiohttp.ClientSession(headers={"Accept-Encoding": "identity"}, auto_decompress=False) as session,
            session.get(url, ssl=False, allow_redirects=False) as response,
        ):
            if response.status == 400:  # Go's answer to plain HTTP on an HTTPS port
                return b""
            if response.status != 200:
                raise Unreachable(f"HTTP status {response.status}")
            return await read_body(response, max_bytes, retained=False)
    except aiohttp.ClientSSLError:
        return b""
