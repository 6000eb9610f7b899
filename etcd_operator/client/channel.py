"""gRPC channel options and etcd error texts that the operator and its Jobs share."""

from __future__ import annotations

BASE_CHANNEL_OPTIONS = (
    ("grpc.enable_http_proxy", 0),  # pod addresses are never behind a proxy
    ("grpc.enable_retries", 0),
)
"""Retries are left to the caller. gRPC's transparent retries (gRFC A6) have no limit or delay and keep each attempt's
memory: one call to a member that sends GOAWAY during the handshake can allocate 300 MB per second.
"""
EMPTY_USER_ERROR = "user name is empty"
"""etcd's error for a request without credentials while authentication is enabled."""
PERMISSION_DENIED_ERROR = "etcdserver: permission denied"
"""etcd's error for a user other than root. Since 3.5.28, 3.6.9 and 3.7, even Status requires root."""
