"""gRPC channel options and etcd error texts that the operator and its Jobs share."""

from __future__ import annotations

BASE_CHANNEL_OPTIONS = (
    ("grpc.enable_http_proxy", 0),  # pod addresses are never behind a proxy
    ("grpc.enable_retries", 0),
)
"""Retries are left to the caller. gRPC's transparent retries (gRFC A6) have no limit or delay and keep each attempt's
memory: one call to a member that sends GOAWAY during the handshake can allocate 300 MB per second.
"""
HEALTH_KEY = b"health"
"""The key that `etcdctl endpoint health` reads. It need not exist."""
EMPTY_USER_ERROR = "user name is empty"
"""etcd's error for a request without credentials while authentication is enabled."""
PERMISSION_DENIED_ERROR = "etcdserver: permission denied"
"""etcd's error for a user other than root. Since 3.5.28, 3.6.9 and 3.7, even Status requires root."""
WRONG_PASSWORD_ERROR = "authentication failed"  # noqa: S105 - an error text
AUTH_DISABLED_ERROR = "authentication is not enabled"
_DENIALS = (
    EMPTY_USER_ERROR,
    PERMISSION_DENIED_ERROR,
    "auth: permission denied",
    "user name not found",  # the common name of the client certificate is no user
    "auth: user not found",
    "invalid auth token",
    "revision of auth store is old",
    "auth: revision in header is old",
)
"""Some calls of 3.4 and 3.5 return the auth store's own errors with the code UNKNOWN, so only the text tells."""


def is_denial(details: str) -> bool:
    """Whether etcd rejected a call, without executing it, for a missing, expired or insufficient identity."""
    return any(text in details for text in _DENIALS)


def token_metadata(token: str) -> tuple[tuple[str, str], ...]:
    """Return the call metadata for an auth token. etcd prefers a token to the name in a client certificate."""
    return (("token", token),) if token else ()
