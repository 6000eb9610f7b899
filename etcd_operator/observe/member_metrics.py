"""Reads a member's Prometheus metrics, which need no login and tell which peers it can reach."""

from __future__ import annotations

import re
import ssl

import aiohttp
from msgspec import Struct

from common.certificates.handshake import load_key_pair
from common.certificates.spec import KeyPair
from common.kube.address import endpoint, timeout_for
from etcd_operator.client.cluster import READ_TIMEOUT_SECONDS
from etcd_operator.observation.tls import Credentials

MAX_METRICS_BYTES = 8 << 20
"""With --metrics=extensive, a member reports less than 1 MB."""
_SAMPLE = re.compile(r'^etcd_(\w+)(?:\{\w+="([^"]*)"\})? ([0-9]+(?:\.[0-9]+)?(?:e[-+][0-9]{1,2})?)$', re.MULTILINE)


class MemberMetrics(Struct, frozen=True, kw_only=True):
    """What a member's metrics say about it."""

    id: int = 0
    version: str = ""
    has_leader: bool = False
    applied_index: int = 0
    revision: int = 0
    reached: frozenset[int] = frozenset()
    """The peers that have answered its probes, which it sends to their peer URLs every few seconds."""
    sent_to: frozenset[int] = frozenset()
    """The peers that it has sent data to. Between followers, that takes a connection that the peer has opened."""


def parse_metrics(text: str) -> MemberMetrics:
    """Parse the text format. Source: etcd, "Metrics", and rafthttp/probing_status.go."""
    samples: dict[str, dict[str, float]] = {}
    for name, label, value in _SAMPLE.findall(text):
        if float(value) > 0:
            samples.setdefault(name, {})[label] = float(value)

    def ids(name: str) -> frozenset[int]:
        return frozenset(int(label, 16) for label in samples.get(name, {}) if re.fullmatch("[0-9a-f]+", label))

    return MemberMetrics(
        id=max(ids("server_id"), default=0),
        version=max(samples.get("server_version", {}), default=""),
        has_leader="server_has_leader" in samples,
        applied_index=int(samples.get("server_proposals_applied_total", {}).get("", 0)),
        revision=int(samples.get("debugging_mvcc_current_revision", {}).get("", 0)),
        reached=ids("network_peer_round_trip_time_seconds_sum"),
        sent_to=ids("network_peer_sent_bytes_total"),
    )


async def read_metrics(address: str, port: int, credentials: Credentials | None = None) -> MemberMetrics | None:
    """Return the metrics that are served on a port, or None if there are none."""
    host, port = endpoint(address, port)
    secured = credentials if credentials is not None and credentials.authorities else None
    url = f"{'https' if secured else 'http'}://{f'[{host}]' if ':' in host else host}:{port}/metrics"
    timeout = aiohttp.ClientTimeout(total=timeout_for(address, READ_TIMEOUT_SECONDS))
    body = bytearray()
    try:
        tls, name = (_context(secured), secured.server_name) if secured else (True, None)
        async with (
            aiohttp.ClientSession(timeout=timeout, raise_for_status=True) as http,
            http.get(url, ssl=tls, server_hostname=name, allow_redirects=False) as response,
        ):
            async for chunk in response.content.iter_any():
                body += chunk
                if len(body) > MAX_METRICS_BYTES:
                    return None
    except (aiohttp.ClientError, OSError, ValueError):
        return None
    metrics = parse_metrics(body.decode(errors="replace"))
    return metrics if metrics.id else None


def _context(credentials: Credentials) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(cadata=credentials.authorities.decode(errors="ignore"))
    if credentials.certificate:
        load_key_pair(context, KeyPair(credentials.certificate, credentials.key))
    return context
