"""Reads a member's Prometheus metrics, which need no login and tell which peers it can reach."""

from __future__ import annotations

import re

from msgspec import Struct

from common.sdk.kube import parse_samples
from etcd_operator.client.cluster import READ_TIMEOUT_SECONDS
from etcd_operator.client.http import MAX_METRICS_BYTES, http_get
from etcd_operator.tls.observation import Credentials

_ID = "etcd_server_id"
_VERSION = "etcd_server_version"
_HAS_LEADER = "etcd_server_has_leader"
_APPLIED_INDEX = "etcd_server_proposals_applied_total"
_REVISION = "etcd_debugging_mvcc_current_revision"
_MEMORY = "process_resident_memory_bytes"
_WATCH_STREAMS = "etcd_debugging_mvcc_watch_stream_total"
_ROUND_TRIPS = "etcd_network_peer_round_trip_time_seconds_sum"
_SENT_BYTES = "etcd_network_peer_sent_bytes_total"
_METRICS = (_ID, _VERSION, _HAS_LEADER, _APPLIED_INDEX, _REVISION, _MEMORY, _WATCH_STREAMS, _ROUND_TRIPS, _SENT_BYTES)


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


def parse_metrics(page: bytes) -> MemberMetrics:
    """Parse the text format. Source: etcd, "Metrics", and rafthttp/probing_status.go."""
    samples = [sample for sample in parse_samples(page, _METRICS) if sample.value >= 0]
    values = {sample.name: int(sample.value) for sample in samples if not sample.labels}

    def labels(name: str, label: str) -> list[str]:
        return [sample.labels.get(label, "") for sample in samples if sample.name == name and sample.value > 0]

    def ids(name: str, label: str) -> frozenset[int]:
        return frozenset(int(text, 16) for text in labels(name, label) if re.fullmatch("[0-9a-f]+", text))

    return MemberMetrics(
        id=max(ids(_ID, "server_id"), default=0),
        version=max(labels(_VERSION, "server_version"), default=""),
        has_leader=values.get(_HAS_LEADER, 0) > 0,
        applied_index=values.get(_APPLIED_INDEX, 0),
        revision=values.get(_REVISION, 0),
        resident_bytes=values.get(_MEMORY, 0),
        watch_streams=values.get(_WATCH_STREAMS),
        reached=ids(_ROUND_TRIPS, "To"),
        sent_to=ids(_SENT_BYTES, "To"),
    )


async def read_metrics(address: str, port: int, credentials: Credentials | None = None) -> MemberMetrics | None:
    """Return the metrics that are served on a port, or None if there are none."""
    response = await http_get(
        address, port, "/metrics", seconds=READ_TIMEOUT_SECONDS, max_bytes=MAX_METRICS_BYTES, credentials=credentials
    )
    if response is None:
        return None
    metrics = parse_metrics(response.body)
    return metrics if metrics.id else None
