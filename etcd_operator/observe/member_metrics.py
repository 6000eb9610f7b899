"""Reads a member's Prometheus metrics, which need no login and tell which peers it can reach."""

from __future__ import annotations

import re

from msgspec import Struct

from etcd_operator.client.cluster import READ_TIMEOUT_SECONDS
from etcd_operator.client.http import MAX_METRICS_BYTES, http_get
from etcd_operator.observation.tls import Credentials

_NUMBER = r"[0-9]+(?:\.[0-9]+)?(?:e[-+][0-9]{1,2})?"
_SAMPLE = re.compile(rf'^(?:etcd|process)_(\w+)(?:\{{\w+="([^"]*)"\}})? ({_NUMBER})$', re.MULTILINE)
_WATCH_STREAMS = "debugging_mvcc_watch_stream_total"


class MemberMetrics(Struct, frozen=True, kw_only=True):
    """What a member's metrics say about it."""

    id: int = 0
    version: str = ""
    has_leader: bool = False
    applied_index: int = 0
    revision: int = 0
    resident_bytes: int = 0
    watch_streams: int | None = None
    """None if it does not report them."""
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

    watch_streams = int(samples.get(_WATCH_STREAMS, {}).get("", 0))
    return MemberMetrics(
        id=max(ids("server_id"), default=0),
        version=max(samples.get("server_version", {}), default=""),
        has_leader="server_has_leader" in samples,
        applied_index=int(samples.get("server_proposals_applied_total", {}).get("", 0)),
        revision=int(samples.get("debugging_mvcc_current_revision", {}).get("", 0)),
        resident_bytes=int(samples.get("resident_memory_bytes", {}).get("", 0)),
        watch_streams=watch_streams if _WATCH_STREAMS in text else None,
        reached=ids("network_peer_round_trip_time_seconds_sum"),
        sent_to=ids("network_peer_sent_bytes_total"),
    )


async def read_metrics(address: str, port: int, credentials: Credentials | None = None) -> MemberMetrics | None:
    """Return the metrics that are served on a port, or None if there are none."""
    response = await http_get(
        address, port, "/metrics", seconds=READ_TIMEOUT_SECONDS, max_bytes=MAX_METRICS_BYTES, credentials=credentials
    )
    if response is None:
        return None
    metrics = parse_metrics(response.body.decode(errors="replace"))
    return metrics if metrics.id else None
