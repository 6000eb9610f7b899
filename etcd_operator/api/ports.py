"""The ports that etcd members listen on."""

from __future__ import annotations

CLIENT_PORT = 2379
PEER_PORT = 2380
METRICS_PORT = 2381
